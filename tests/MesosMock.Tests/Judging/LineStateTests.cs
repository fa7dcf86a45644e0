using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Judging;

/// <summary>When a framework's line calls it recovered, failing or silent.</summary>
public sealed class LineStateTests
{
    [Fact]
    public void A_framework_that_has_always_held_offers_may_hold_them_after_a_failed_story()
    {
        var run = new ScriptedRun("timeout = '10s'").Play("launch a.1 b.1; hold-offers");
        Watch(seconds: 15);
        run.Play("fail a.1");
        Watch(seconds: 20);
        Assert.Equal("Fail WorkMissing", run.Outcome);

        run.Play("launch a.2; reconnect");

        Assert.Equal([HealthState.Steady], Watch(seconds: 10).Skip(2).Distinct());

        List<HealthState> Watch(int seconds) =>
            [.. Enumerable.Range(0, seconds).Select(_ => run.Play("wait 1").Line.State)];
    }

    [Theory]
    [InlineData("1s", true)]
    [InlineData("60s", false)]
    public void An_outage_ends_in_a_recovery_only_if_the_master_has_noticed_it(
        string detect, bool isRecovery)
    {
        var run = new ScriptedRun().Play("launch web.1; wait 20");
        run.Play($"agents partition task:web.1 --detect {detect} --return-after 4s; wait 2");
        Assert.NotNull(run.Line.Problem);

        run.Play("wait 15");

        Assert.Equal(HealthState.Steady, run.Line.State);
        Assert.Equal(isRecovery, run.Line.RecoveredIn is not null);
    }

    [Fact]
    public void After_a_failed_story_a_problem_that_ends_by_itself_is_not_shown_as_failing()
    {
        var run = new ScriptedRun("timeout = '20s'").Play(
            "launch web.1 api.1; wait 20; fail web.1; wait 40",
            "agents deactivate task:api.1; agents partition task:api.1 --detect 60s; wait 1");
        Assert.Equal(HealthState.Failing, run.Line.State);

        run.Play("launch web.2");

        Assert.Equal(ProblemKind.AgentAway, run.Line.Problem?.Kind);
        Assert.Equal(HealthState.Recovering, run.Line.State);
    }

    [Fact]
    public void The_stated_replicas_are_not_expected_of_a_bystander()
    {
        var cluster = CreateCluster();
        cluster.Act("expect set replicas=3");

        StartService(cluster, "tested");
        cluster.Subscribe("bystander");

        Assert.Equal([3, 0], cluster.Cluster.ViewForConsole().Health.Select(line => line.Expected));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_unacknowledged_update_is_a_silence_only_if_no_call_follows_it(bool calls)
    {
        var cluster = CreateCluster();
        var framework = StartService(cluster, "a");
        framework.Acknowledges = false;
        cluster.Act("tasks force task:web FAILED");
        cluster.Advance(1);
        if (calls)
        {
            framework.Send(CallType.Revive);
        }

        var lines = Enumerable.Range(0, 8).Select(_ =>
        {
            cluster.Advance(1);
            return cluster.Cluster.ViewForConsole().Health[0];
        });

        Assert.Equal(calls, lines.All(line => line.SilentFor is null));
    }

    private static TestCluster CreateCluster() =>
        new(TestCluster.Options().KeepingTasksRunning(), new KeptJournal());

    private static TestFramework StartService(TestCluster cluster, string name)
    {
        var framework = cluster.Subscribe(name);
        framework.Acknowledges = true;
        cluster.Advance(1);
        framework.Launch(framework.Offers.First(), "web");
        cluster.Advance(20);
        return framework;
    }
}
