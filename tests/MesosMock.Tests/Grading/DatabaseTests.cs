namespace MesosMock.Tests.Grading;

/// <summary>Tests <c>grade</c> on a framework with reservations and persistent volumes.</summary>
public sealed class DatabaseTests
{
    [Fact]
    public async Task Grading_finds_a_task_that_abandons_its_volume_on_a_healthy_agent()
    {
        var traits = new FrameworkTraits(Bug.MovesToEmptyVolume)
        {
            Design = Design.Database,
            IdOf = (work, launch) => $"{work}.k{launch}x",
        };

        // The stream-closed check ends by failing a task, which this framework relaunches away from
        // its volume.
        var grade = await SimulatedGrade.RunAsync(traits, SimulatedGrade.Only("stream-closed"));

        Assert.Equal("VOLUME-ABANDONED", grade.Checks[0].Rule);
    }

    [Fact]
    public async Task A_database_framework_that_waits_for_its_volume_gets_no_lint_finding()
    {
        var grade = await RunAsync(
            Bug.None, "agent-drained", "agent-dies", "agent-gone", "agent-new-id", "crash-loop");

        Assert.Equal("", SimulatedGrade.NotPassed(grade));
        Assert.Empty(grade.Checks.SelectMany(check => check.Findings));
    }

    [SampledTheory(1)]
    [InlineData(Bug.MovesToEmptyVolume, "agent-drained", "VOLUME-ABANDONED")]
    [InlineData(Bug.MovesToEmptyVolume, "agent-dies", "VOLUME-ABANDONED")]
    [InlineData(Bug.LeaksReservations, "crash-loop", "RESERVATION-LEAK")]
    public async Task Each_bug_of_a_database_framework_is_reported_by_the_expected_lint_rule(
        Bug bug, string check, string rule)
    {
        var grade = await RunAsync(bug, check);

        Assert.Equal(rule, grade.Checks.Single(result => result.Check.Id == check).Rule);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task Abandoning_a_volume_passes_with_the_lint_ignore_that_the_verdict_suggests()
    {
        const string Declaration = "lint.ignore = [\"VOLUME-ABANDONED\"]";
        using var file = new TemporaryFile(Declaration);
        var server = GradeCluster.ServerOf(GradeCluster.Load(file.Path, null));
        var traits = new FrameworkTraits { Design = Design.Database, Patience = 10 };
        var plan =
            SimulatedGrade.Only("agent-returns", "agent-dies", "half-the-agents", "kill-lost");

        var blamed = await SimulatedGrade.RunAsync(traits, plan);
        var declared = await SimulatedGrade.RunAsync(traits, plan with { Server = server });

        var summary = string.Join(' ', GradeText.Summary(blamed).Select(line => line.Trim()));
        Assert.Contains(Declaration, summary);
        Assert.Equal((1, ""), (blamed.Outcome.ExitCode, SimulatedGrade.NotPassed(declared)));
    }

    private static Task<GradeResult> RunAsync(Bug bug, params string[] checks) =>
        SimulatedGrade.RunAsync(new(bug) { Design = Design.Database }, SimulatedGrade.Only(checks));
}
