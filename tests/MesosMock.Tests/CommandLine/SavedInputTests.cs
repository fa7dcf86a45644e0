using System.IO.Pipes;
using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.CommandLine;

/// <summary>A printed command must work after the input of its run is gone.</summary>
public sealed class SavedInputTests : IDisposable
{
    private const string Configuration = "[mesos]\nagent_count = 7\n";
    private const string Failing = "step = [{ expect = 'count(agent(*)) == 9', within = '0s' }]";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [LinuxFact("It runs sh.")]
    public async Task The_rerun_command_of_grade_names_a_copy_of_standard_input()
    {
        var report = Path.Combine(_folder.Path, "grade.json");

        await CommandLineHarness.InvokeAsync(
            [
                "grade", "-c", "-", "--only", "baseline", "--output", _folder.Path,
                "--json-file", report, "--", "sh", "-c", "exit 1",
            ],
            Configuration);

        var path = Regex.Match(File.ReadAllText(report), @"--config (\S+)").Groups[1].Value;
        Assert.Equal(_folder.Path, Path.GetDirectoryName(path));
        Assert.Equal(Configuration, File.ReadAllText(path));
    }

    [Fact]
    public void A_configuration_with_a_relative_path_is_saved_where_that_path_holds()
    {
        var acls = Path.Combine(_folder.Path, "acls.json");
        File.WriteAllText(acls, "{}");
        var text = $"[master]\nacls = '{Path.GetRelativePath(".", acls)}'\n";
        using var input = new MemoryStream(Encoding.UTF8.GetBytes(text));
        var context = new CommandContext(
            () => input, TextWriter.Null, TextWriter.Null, (_, _) => Task.FromResult(0));

        var path = new SavedInput(context).Keep("-", "no/such/output");

        var loaded = ConfigurationLoader.Load(path, []);
        File.Delete(path);
        Assert.Empty(loaded.Problems);
    }

    [LinuxFact("It needs /dev/fd.")]
    public async Task The_rerun_command_of_a_scenario_names_copies_of_its_pipes()
    {
        using var pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        using var readEnd = pipe.ClientSafePipeHandle;
        var scenario = $"/dev/fd/{pipe.GetClientHandleAsString()}";
        pipe.Write(Encoding.UTF8.GetBytes(Failing));
        pipe.SafePipeHandle.Dispose();

        var answer = await CommandLineHarness.InvokeAsync(
            ["scenario", "run", scenario, "-c", "-", "--", "sh", "-c", "exit 1"], Configuration);

        var paths = Regex.Matches(answer.Output, @"scenario-output/\S+").Select(path => path.Value);
        Assert.Equal([Failing, Configuration], paths.Distinct().Select(File.ReadAllText));
        Directory.Delete("scenario-output", recursive: true);
    }
}
