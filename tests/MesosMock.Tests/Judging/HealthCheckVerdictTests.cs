using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>There is no plain pass while a task fails its health check.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class HealthCheckVerdictTests
{
    private const string Flap = "tasks flap-health all period=1h --max 3";
    private const string Sicken = "tasks unhealthy all";
    private const string AllWell = "healthy = 'count(task(healthy=true)) >= 3'";
    private const string Counted = "healthy = 'count(task(state=RUNNING)) == 3'";

    [SampledTheory(1)]
    [InlineData(RollingBug.None, Flap, "", "Pass")]
    [InlineData(RollingBug.None, Sicken, "", "Pass")]
    [InlineData(RollingBug.None, Sicken, AllWell, "Pass")]
    [InlineData(RollingBug.KeepsUnhealthy, Flap, "", "Unclear")]
    [InlineData(RollingBug.KeepsUnhealthy, Sicken, "", "Unclear")]
    [InlineData(RollingBug.KeepsUnhealthy, Sicken, AllWell, "Fail")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_framework_that_keeps_unhealthy_tasks_does_not_pass_however_it_is_judged(
        RollingBug bug, string failure, string statement, string expected)
    {
        var design = new RollingDesign(bug);
        var run = design.Start(20, statement);

        var story = run.Act(failure, 140);
        var replay = await HandRun.PlayAsync(run.Export(story.Sequence), design.Traits);
        var test = design.Start(20, statement).ExpectRecovery(120, failure);

        Verdict[] verdicts = [story.Verdict, replay.Verdict, test.Verdict];
        Assert.All(verdicts, verdict => Assert.Equal(expected, $"{verdict}"));
        Assert.Contains(story.Steps, step => step.Text.Contains("3 tasks RUNNING, unhealthy"));
    }

    [Theory]
    [InlineData("", "^Unclear 3 tasks are unhealthy. Does it keep unhealthy tasks by design\\?$")]
    [InlineData(Counted, "^Pass .*healthy as stated; 3 tasks are unhealthy")]
    public void The_line_of_the_verdict_names_the_unhealthy_tasks(string statement, string expected)
    {
        var run = new RollingDesign(RollingBug.KeepsUnhealthy).Start(20, statement);

        var story = run.Act(Sicken, 60);

        Assert.Matches(expected, $"{story.Verdict} {story.Summary}");
    }

    [Fact]
    public async Task An_export_that_undoes_the_failure_passes_once_the_tasks_are_replaced()
    {
        var run = new RollingDesign(RollingBug.KeepsUnhealthy).Start(20);
        run.Act(Sicken, 12);
        run.Act("undo", 10);
        var export = run.Export();

        var result = await HandRun.PlayAsync(export, new RollingDesign(RollingBug.None).Traits);

        Assert.Contains("undo {", export);
        Assert.Equal(Verdict.Pass, result.Verdict);
    }

    [Fact]
    public void The_board_shows_an_unhealthy_task_also_after_the_verdict()
    {
        var run = new RollingDesign(RollingBug.KeepsUnhealthy).Start(20);

        run.Act(Sicken, 200);

        var health = run.Cluster.Observers.ObserveHealth()[0];
        Assert.Equal(HealthState.Recovering, health.State);
        Assert.Contains("3 tasks unhealthy", HealthText.Of(health, run.Cluster.View));
    }

    [Theory]
    [InlineData(Sicken, 3, "Pass")]
    [InlineData(Sicken, int.MaxValue, "Unclear")]
    [InlineData(Flap, int.MaxValue, "Unclear")]
    public void A_verdict_waits_for_a_rare_check_and_for_the_kill_by_the_executor(
        string failure, uint failures, string expected)
    {
        var design = new RollingDesign(RollingBug.KeepsUnhealthy)
        {
            CheckInterval = 10,
            ConsecutiveFailures = failures,
        };
        var run = design.Start(12);

        var test = run.ExpectRecovery(120, failure);

        Assert.Equal(expected, $"{test.Verdict}");
        Assert.Contains(run.Stories[0].Steps, step => step.Text.Contains("unhealthy"));
    }

    [SampledTheory(1)]
    [InlineData(RollingBug.KeepsUnhealthy, "tasks flap-health all period=3s --for 3m", true)]
    [InlineData(RollingBug.StopsLaunchingAtFailure, "tasks force task:{task} FAILED", false)]
    [Trait(Tier.Name, Tier.Fast)]
    public void Flapping_health_fails_no_framework_and_hides_no_missing_task(
        RollingBug bug, string failure, bool recovers)
    {
        var run = new RollingDesign(bug).Start(20);
        run.Act("tasks flap-health all period=3s --for 3m", 0);

        var story = run.Act(failure, 220);

        // The framework's short filters earn a warning of the linter in so long a failure.
        Assert.Contains(recovers ? "recovered" : "still missing", story.End);
        Assert.Equal(recovers, story.Judgement is { HasRecovered: true, Difference: null });
    }
}
