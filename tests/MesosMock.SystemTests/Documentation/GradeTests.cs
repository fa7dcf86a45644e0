namespace MesosMock.SystemTests.Documentation;

/// <summary>Runs the example command in docs/guides/GRADE.md, in real time.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class GradeTests
{
    /// <summary>The code block of docs/guides/GRADE.md in a given language.</summary>
    public static string BlockOf(string language) => Pages.Blocks.Single(block =>
        block is { Page: "docs/guides/GRADE.md", OtherTest: nameof(GradeTests) }
        && block.Language == language).Text;

    [FactWith("python3", "sh")]
    public Task Grading_fails_the_sample_framework_only_if_it_forgets_its_id() =>
        RecipeRun.AssertFindsAsync(SampleBug.ForgetsId, GradeAsync);

    private static async Task<(int ExitCode, string Output)> GradeAsync(RecipeRun run)
    {
        var command = run.Shorten(BlockOf("sh"), "--jobs 35", "--only stream-closed");
        var (exitCode, output) = await run.RunAsync("sh", "-c", command);
        if (!run.IsBroken && exitCode == 0)
        {
            Assert.Contains("sample-python is a service: keeps 3 tasks running", output);
            Assert.Contains("survived  35 of 35   35 passed\n", output);
            Assert.Contains("TASK_LOST", Read("grade-output/task-lost.log"));
            Assert.Contains("<h2>agent-returns", Read("report.html"));
            Assert.Contains("<h2>stream-closed", Read("report.html"));
        }

        return (exitCode, output);

        string Read(string name) => File.ReadAllText(run.Folder.PathOf(name));
    }
}
