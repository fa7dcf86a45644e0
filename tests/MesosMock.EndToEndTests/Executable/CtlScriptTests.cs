using System.Diagnostics;
using System.Text;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests <c>mesosmock ctl</c> with lines from a file or from standard input.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class CtlScriptTests
{
    private const string Lines =
        """
        # An agent is cut off, and comes back.

        agents partition agent(S1) --detect 0s   # at once
        wait count(agent(state=unreachable)) == 1 --timeout 2m
          mesosmock ctl undo
        mesosmock ctl wait 'count(agent(state=registered)) == 2'
        agents list --limit 1
        state --only clock
        """;

    [LinuxTheory(Linux.Processes)]
    [InlineData("utf-8", "\n")]
    [InlineData("utf-8", "\r\n")]
    [InlineData("utf-16", "\r\n")]
    public async Task A_ctl_script_runs_whatever_its_encoding_and_line_endings(
        string encoding, string lineEnd)
    {
        await using var mock = await OwnMaster.StartInRealTimeAsync();
        using var file = new TemporaryFile();
        await File.WriteAllTextAsync(
            file.Path, Lines.ReplaceLineEndings(lineEnd), Encoding.GetEncoding(encoding));

        var (exitCode, output, errors) = await RunAsync(mock, $"--file {file.Path}");

        Assert.Equal((0, ""), (exitCode, errors));
        Assert.Matches("(?s)S1 partitioned.*is met.*is met.*clock: ", output);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("")]
    [InlineData("-")]
    [InlineData("--file -")]
    public async Task A_ctl_script_can_be_read_from_standard_input(string arguments)
    {
        await using var mock = await OwnMaster.StartInRealTimeAsync();

        var (exitCode, output, _) = await RunAsync(mock, arguments, Lines);

        Assert.Equal(0, exitCode);
        Assert.Matches("(?s)S1 partitioned.*is met.*is met.*clock: ", output);
    }

    [LinuxFact(Linux.Processes)]
    public async Task All_errors_in_a_ctl_script_are_reported_and_nothing_runs()
    {
        await using var mock = await OwnMaster.StartInRealTimeAsync();
        using var file = new TemporaryFile(
            "time pause\nagents kil all\n\nwait cont(task(*)) == 1\nstat\n"
                + "fault add update.duplicat\nwait “event(ERROR)”\ntasks list\n");

        var (exitCode, output, errors) = await RunAsync(mock, $"--file={file.Path}");

        Assert.Equal((2, ""), (exitCode, output));
        Assert.Matches(
            $"^{file.Path}:2: .*\"kill\".*\n{file.Path}:4: .*\"count\".*\n"
                + $"{file.Path}:5: .*\"state\".*\n{file.Path}:6: .*\"update.duplicate\".*\n"
                + $"{file.Path}:7: .*curly quotes.*\n$",
            errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_ctl_script_stops_at_the_first_refused_command()
    {
        await using var mock = await OwnMaster.StartInRealTimeAsync();

        var (exitCode, output, errors) = await RunAsync(
            mock, "-", "time pause\nagents kill agent:S9\ntime resume\n");

        Assert.Equal(1, exitCode);
        Assert.StartsWith("standard input:2: ", errors);
        Assert.Matches(@"^\d+: [^\n]*\nto undo: [^\n]*\n$", output);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_wait_in_a_ctl_script_sees_what_the_preceding_action_caused()
    {
        await using var mock = await OwnMaster.StartInRealTimeAsync();
        using var framework = await Subscriber.SubscribeAsync(mock.Port);

        var (exitCode, _, _) = await RunAsync(
            mock, "-", "frameworks error all \"no # comment\"\nwait event(ERROR)\n");
        var (_, journal) = await mock.Control.ReadAsync("journal?kind=action");

        Assert.Equal(0, exitCode);
        Assert.Contains("no # comment", journal);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData(@"frameworks error all \344x\n", "the text is not UTF-8")]
    [InlineData(@"heal # first\ragents kill all\r", "the lines end with CR alone")]
    public async Task Standard_input_that_is_no_usual_text_is_refused_with_the_cause(
        string bytes, string cause)
    {
        await using var mock = await OwnMaster.StartInRealTimeAsync();
        var script = $"printf '{bytes}' | \"$0\" ctl --port {mock.Port} -";

        var (exitCode, _, errors) =
            await Programs.RunAsync(new("sh", ["-c", script, MockProgram.Path]), "");

        Assert.Equal(2, exitCode);
        Assert.StartsWith($"standard input:1: {cause}", errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_ctl_script_without_commands_is_an_error_with_exit_code_2()
    {
        using var file = new TemporaryFile("# nothing\n");

        var (exitCode, _, errors) = await MockCommand.RunAsync("ctl", "--file", file.Path);

        Assert.Equal(2, exitCode);
        Assert.Contains("has no line", errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_error_for_a_missing_ctl_script_names_the_file()
    {
        var (exitCode, _, errors) = await MockCommand.RunAsync("ctl", "--file", "no/lines.txt");

        Assert.Equal(
            (2, "no/lines.txt: cannot be read: there is no such file\n"), (exitCode, errors));
    }

    private static Task<(int ExitCode, string Output, string Errors)> RunAsync(
        OwnMaster mock, string arguments, string input = "") => Programs.RunAsync(
            new ProcessStartInfo(MockProgram.Path, $"ctl --port {mock.Port} {arguments}"), input);
}
