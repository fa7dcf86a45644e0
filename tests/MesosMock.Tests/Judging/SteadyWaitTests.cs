using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests the wait condition <c>steady</c> outside a scenario.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SteadyWaitTests
{
    private const string Kill = "agents kill agent({agent}) --detect 20s";

    [SampledTheory(1)]
    [InlineData(Bug.None, true, "")]
    [InlineData(Bug.None, false, "")]
    [InlineData(Bug.WaitsForUnreachable, true, "did not run again")]
    [InlineData(Bug.WaitsForUnreachable, false, "did not run again")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_steady_wait_holds_only_after_a_failure_was_detected_and_repaired(
        Bug bug, bool waitsBefore, string unmet)
    {
        var run = new HandRun(new FrameworkTraits(bug), agents: 4);
        Assert.Equal("", waitsBefore ? Wait(run, 6) : "");
        run.Act(Kill, 0);

        var early = Wait(run, 19);
        var late = Wait(run, 300);

        Assert.Contains("unclear: the master still waits for S0", early);
        Assert.Matches(unmet is "" ? "^$" : unmet, late);
    }

    [Theory]
    [InlineData(Bug.IgnoresFailed, "tasks force task({task}) FAILED", "2 tasks running, not 3")]
    [InlineData(Bug.DropsIdAtSilence, "frameworks silence all", "new id")]
    [InlineData(Bug.KillsTasksWhenSubscribed, "frameworks disconnect all", "healthy task")]
    public void An_unrepaired_failure_still_fails_a_steady_wait_after_a_later_action(
        Bug bug, string line, string unmet)
    {
        var run = new HandRun(bug);
        run.Act(line, 200);

        run.Act("agents add", 20);

        Assert.Contains(unmet, Wait(run, 60));
    }

    [Theory]
    [InlineData(Bug.DropsIdAtSilence, "frameworks silence all", true)]
    [InlineData(Bug.KillsTasksWhenSubscribed, "frameworks disconnect all", true)]
    [InlineData(Bug.IgnoresFailed, "tasks force task({task}) FAILED", false)]
    [InlineData(Bug.None, "frameworks remove all", false)]
    [InlineData(Bug.None, "master failover", false)]
    public void A_steady_wait_fails_early_only_if_the_framework_cannot_recover(
        Bug bug, string line, bool failsEarly)
    {
        var run = new HandRun(bug);
        Assert.Equal("", Wait(run, 6));
        Assert.True(WaitExpression.TryParse("steady", out var steady, out _));

        run.Act(line, 0);
        for (var i = 0; !steady!.IsMet(run.Cluster.Observers) && !steady.HasFailed && i < 200; i++)
        {
            run.Wait(1);
        }

        Assert.Equal(failsEarly, steady.HasFailed);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_steady_wait_lasts_until_a_starting_framework_has_launched_all_replicas()
    {
        var run = new HandRun(new() { Ramp = 8 }, seconds: 0);

        Assert.Equal("", Wait(run, 60));

        Assert.Equal(3, run.Cluster.View.Frameworks.Single().Tasks.Count);
    }

    [Fact]
    public void A_steady_wait_holds_again_once_a_removed_framework_has_come_back()
    {
        var run = new HandRun();
        Assert.Equal("", Wait(run, 6));

        run.Act("frameworks remove all", 0);

        Assert.NotEqual("", Wait(run, 6));
        Assert.Equal("", Wait(run, 30));
    }

    [Theory]
    [InlineData(Bug.None, "^$")]
    [InlineData(Bug.RelaunchesWhenSubscribed, "the same work twice")]
    public void A_steady_wait_judges_short_lived_tasks_if_a_framework_has_no_other_tasks(
        Bug bug, string unmet)
    {
        var server = SimulatedGrade.Full().Server;
        var minutes = DurationDistribution.Constant(TimeSpan.FromMinutes(10));
        var cluster = server.Cluster with
        {
            TaskRules = [new() { Match = "task(*)", RunFor = minutes }],
        };
        var run = new HandRun(new(bug), server with { Cluster = cluster });
        Assert.Equal("", Wait(run, 12));

        run.Act("frameworks disconnect all", 0);

        Assert.Matches(unmet, Wait(run, 30));
    }

    [Fact]
    public void A_framework_without_tasks_is_not_steady() => Assert.Equal(
        "not steady: no task runs", Wait(new(new FrameworkTraits(Purpose: Purpose.Idle)), 60));

    /// <returns>What was missing at the end; empty if the framework was steady.</returns>
    private static string Wait(HandRun run, int seconds)
    {
        Assert.True(WaitExpression.TryParse("steady", out var steady, out _));
        for (var i = 0; !steady!.IsMet(run.Cluster.Observers) && i < 4 * seconds; i++)
        {
            run.Wait(0.25);
        }

        return string.Concat(steady.DescribeUnmet());
    }
}
