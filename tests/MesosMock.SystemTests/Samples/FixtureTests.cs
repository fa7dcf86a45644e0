namespace MesosMock.SystemTests.Samples;

/// <summary>The fixtures for other languages, each with its first test.</summary>
public sealed class FixtureTests
{
    private static readonly SampleBug ReplacesNoTaskInJavaScript = SampleBug.ReplacesNoTask with
    {
        Sample = "samples/javascript/framework.mjs",
        Condition = "if (slot && ENDED.has(state))",
        Replacement = "if (false)",
    };

    [Fact]
    public void The_manual_shows_the_test_for_pytest() => Assert.Equal(
        Recipe.TextOf("samples/python/test_framework.py").TrimEnd(),
        Pages.Blocks.Single(block => block.OtherTest == nameof(FixtureTests)).Text);

    [FactWith("pytest")]
    public Task The_test_for_pytest_fails_a_framework_that_replaces_no_task() =>
        RecipeRun.AssertFindsAsync(SampleBug.ReplacesNoTask, run =>
        {
            Copy(run, "python", "conftest.py", "test_framework.py");
            return run.RunAsync("pytest");
        });

    [FactWith("node")]
    public Task The_test_for_node_fails_a_framework_that_replaces_no_task() =>
        RecipeRun.AssertFindsAsync(ReplacesNoTaskInJavaScript, run =>
        {
            Copy(run, "javascript", "mock.mjs", "framework.test.mjs");
            return run.RunAsync("node", "--test", "framework.test.mjs");
        });

    private static void Copy(RecipeRun run, string language, string fixture, string test)
    {
        var code = Recipe.TextOf($"samples/{language}/{test}");
        run.Save(fixture, Recipe.TextOf($"samples/{language}/{fixture}"));
        run.Save(test, run.Shorten(code, "(error)\", \"60s", "(error)\", \"10s"));
    }
}
