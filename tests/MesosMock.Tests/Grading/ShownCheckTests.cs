namespace MesosMock.Tests.Grading;

/// <summary>The file that <c>grade --show</c> prints is no milder than its check.</summary>
public sealed class ShownCheckTests
{
    [Theory]
    [InlineData("agent-dies", Bug.WaitsForUnreachable, 4)]
    [InlineData("agent-dies", Bug.None, 0)]
    [InlineData("launch-lost", Bug.HasNoLaunchTimeout, 1)]
    [InlineData("launch-lost", Bug.None, 0)]
    internal async Task A_task_that_stays_missing_is_no_reason_to_skip_the_file(
        string id, Bug bug, int exitCode)
    {
        var plan = SimulatedGrade.Only(id);
        var text = new CheckFile(plan.Checks[0], FrameworkFacts.Typical, plan).Show();
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario!;

        var result = await new SimulatedRunner(scenario.Server, new FrameworkTraits(bug))
            .PlayAsync(scenario, CancellationToken.None);

        var grade = await SimulatedGrade.RunAsync(new(bug), plan);
        Assert.Equal(exitCode, grade.Outcome.ExitCode);
        Assert.Equal(exitCode, ScenarioOutcome.Of([result]).ExitCode);
    }
}
