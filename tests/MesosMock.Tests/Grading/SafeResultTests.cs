namespace MesosMock.Tests.Grading;

/// <summary>The result of a long <c>grade</c> or <c>explore</c> run is not lost, and overwrites
/// none of the user's files.</summary>
public sealed class SafeResultTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("grade")]
    [InlineData("explore")]
    public async Task An_output_folder_that_cannot_be_created_is_a_usage_error_at_the_start(
        string command)
    {
        File.WriteAllText(_folder.PathOf("afile"), "");

        var answer = await CommandLineHarness.InvokeAsync(
            [command, "--output", _folder.PathOf("afile/out"), "--", "x"]);

        Assert.Equal((2, ""), (answer.Code, answer.Output));
        Assert.StartsWith("--output: ", answer.Error);
    }

    [Fact]
    public void Explore_overwrites_or_deletes_only_unedited_files_that_it_just_wrote()
    {
        File.WriteAllText(_folder.PathOf("burst-4.toml"), "older");
        var files = new FindingFolder(_folder.Path, TextWriter.Null);

        File.WriteAllText(files.Write(4, Named("long"))!, "edited");
        files.Delete(4);
        files.Write(4, Named("shorter"));
        files.Write(4, Named("shortest"));
        files.Write(5, Named("does not repeat"));
        files.Delete(5);

        Assert.Equal(
            ["edited", "older", Named("shortest")],
            Directory.GetFiles(_folder.Path).Select(File.ReadAllText).Order());

        static string Named(string name) => $"step = [{{ expect = 'steady' }}] # {name}";
    }

    [Fact]
    public async Task Grading_reports_a_failed_check_before_the_next_check_starts()
    {
        List<GradeResult> interim = [];
        var plan = SimulatedGrade.Only("scheduler-restart", "stream-closed");

        await SimulatedGrade.RunAsync(new(Bug.ForgetsItsId), plan, interim.Add);

        Assert.Equal(
            [Verdict.Fail, Verdict.Skipped], interim[0].Checks.Select(check => check.Verdict));
    }
}
