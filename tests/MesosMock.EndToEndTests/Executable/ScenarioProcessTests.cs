using MesosMock.Scenarios.Supervision;
using MesosMock.Server.Common;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>How scenarios start programs, end them, and count their time.</summary>
[Trait(Tier.Name, Tier.Fast)]
[Trait(Tier.Name, Tier.Native)]
public sealed class ScenarioProcessTests
{
    private const string Awkward = "/tmp/a b/$(echo x)'\"`;.pem";

    [LinuxFact(Linux.Processes)]
    public async Task A_placeholder_value_in_a_shell_command_stays_literal_in_any_quoting()
    {
        const string Line = """printf '%s\n' {ca_file} "<{ca_file}>" \' '<{ca_file}>' '{json}'"""
            + " \"$(printf %s {ca_file})\"";

        var (_, output, _) = await Programs.RunAsync(
            ProgramStart.OfShell(Line, place => place == "{ca_file}" ? Awkward : place));

        Assert.Equal($"{Awkward}\n<{Awkward}>\n'\n<{Awkward}>\n{{json}}\n{Awkward}\n", output);
    }

    [Fact]
    public void A_path_with_a_space_in_a_Windows_shell_command_gets_one_pair_of_quotes()
    {
        var line = ProgramStart.Fill("x {file} \"{file}\"", _ => @"C:\a b", isOfWindows: true);

        Assert.Equal("x \"C:\\a b\" \"C:\\a b\"", line);
    }

    [Fact]
    public void On_Windows_the_program_search_finds_a_cmd_script_without_its_extension()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder.PathOf("npm"), "");
        File.WriteAllText(folder.PathOf("npm.cmd"), "");

        Assert.Equal(folder.PathOf("npm.cmd"), Find("npm", "", folder.Path));
        Assert.Equal(folder.PathOf("npm.cmd"), Find("./npm", folder.Path));
        Assert.Null(Find("./npm", "", folder.Path));

        static string? Find(string name, string start, params string[] path) =>
            ProgramFinder.Find(name, start, path, [".exe", ".cmd"]);
    }
}
