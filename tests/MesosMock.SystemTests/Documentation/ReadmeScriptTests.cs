namespace MesosMock.SystemTests.Documentation;

/// <summary>Tests the scripts of docs/guides/CONTAINERS.md and docs/guides/CONTROL.md, in a plain
/// shell.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class ReadmeScriptTests
{
    private static readonly CodeBlock[] Blocks =
        [.. Pages.Blocks.Where(block => block.OtherTest == nameof(ReadmeScriptTests))];

    [Fact]
    public void Each_code_block_of_the_readme_has_a_test() => Assert.Equal(2, Blocks.Length);

    [FactWith("sh", "python3")]
    public Task Failures_injected_as_in_the_readme_expose_a_lost_task_and_a_forgotten_id() =>
        Task.WhenAll(
            RecipeRun.AssertFindsAsync(SampleBug.ReplacesNoTask, run => BreakAsync(run, "90s")),
            RecipeRun.AssertFindsAsync(SampleBug.ForgetsId, run => BreakAsync(run, "2m")));

    /// <summary>A process that the script leaves running would keep the output open, and this test
    /// would not return.</summary>
    [FactWith("sh", "python3")]
    public Task The_readme_script_fails_a_framework_that_forgets_its_id_and_cleans_up() =>
        RecipeRun.AssertFindsAsync(
            SampleBug.ForgetsId,
            run => run.RunAsync("sh", "-c", run.Shorten(Blocks[0].Text, "2m", "15s")));

    private static async Task<(int ExitCode, string Output)> BreakAsync(
        RecipeRun run, string timeoutThatExpires)
    {
        string[] options = ["--like-mesos"];
        Assert.Contains($"`mesosmock {string.Join(' ', options)}`", Recipe.TextOf(Blocks[1].Page));
        await using var mock = await MockProcess.StartAsync(options);
        var script = $"""
            export MESOSMOCK_URL=http://127.0.0.1:{mock.Port}
            trap 'kill $! || true; wait' EXIT
            {Blocks[1].Text.ReplaceOnce("5050", $"{mock.Port}")}
            """;
        return await run.RunAsync("sh", "-ec", run.Shorten(script, timeoutThatExpires, "30s"));
    }
}
