namespace MesosMock.Tests.Grading;

/// <summary>Tests <c>grade</c> on a framework with reservations and persistent volumes.</summary>
public sealed class DatabaseTests
{
    private const string Moves = "framework.apps.'*'.moves_data = true";
    private const string Ignored = "lint.ignore = ['VOLUME-ABANDONED']";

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

        var result = grade.Checks.Single(one => one.Check.Id == check);
        Assert.Contains(result.Findings, proven => proven.Finding.Rule == rule);
        Assert.NotEqual(0, grade.Outcome.ExitCode);
    }

    [Theory]
    [Trait(Tier.Name, Tier.Verdicts)]
    [InlineData("", false)]
    [InlineData(Ignored, false)]
    [InlineData(Moves, false)]
    [InlineData($"{Moves}\n{Ignored}", false)]
    [InlineData($"{Moves}\n{Ignored}\nframework.apps.'*'.versions = 'mixed'", true)]
    public async Task A_move_that_leaves_its_old_volume_passes_only_if_both_are_allowed(
        string statement, bool passes)
    {
        using var file = new TemporaryFile(statement);
        var server = GradeCluster.ServerOf(GradeCluster.Load(file.Path, null));
        var traits = new FrameworkTraits { Design = Design.Database, Patience = 10 };
        var plan = SimulatedGrade.Only("agent-returns") with { Server = server };

        var grade = await SimulatedGrade.RunAsync(traits, plan);

        Assert.True(passes == (grade.Outcome.ExitCode == 0), SimulatedGrade.NotPassed(grade));
    }

    private static Task<GradeResult> RunAsync(Bug bug, params string[] checks) =>
        SimulatedGrade.RunAsync(new(bug) { Design = Design.Database }, SimulatedGrade.Only(checks));
}
