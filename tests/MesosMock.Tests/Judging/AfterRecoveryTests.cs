using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Judging;

/// <summary>Tests changes that come in the instant after a wait for <c>steady</c> has passed. The
/// failure's story polls less often than the wait, so it has no verdict yet.</summary>
public sealed class AfterRecoveryTests
{
    private const double StepSeconds = 0.05;

    private readonly TestCluster _cluster;
    private readonly TestFramework _framework;

    public AfterRecoveryTests()
    {
        // This calm time ends between two polls of the story.
        var design = new FrameworkDesign { CalmTime = TimeSpan.FromSeconds(1.1) };
        var options = TestCluster.Options(agents: 5).KeepingTasksRunning() with { Design = design };
        _cluster = new(options, new KeptJournal());
        _framework = _cluster.Subscribe();
        _framework.Acknowledges = true;
        Pass(1);
        Launch("web.1", offer: 0);
        Launch("api.1", offer: 1);
        Assert.Equal("", AwaitSteady());
        _cluster.Act("tasks force task(web.1) FAILED");
        Launch("web.2", offer: 2);
    }

    [Fact]
    public void A_task_that_is_added_right_after_a_recovery_is_a_new_workload()
    {
        Assert.Equal("", AwaitSteady());

        Launch("db.1", offer: 3);

        Assert.Equal("", AwaitSteady());
        Assert.Equal(StoryOutcome.Recovered, _cluster.Cluster.View.Stories[0].Outcome);
    }

    [Fact]
    public void Another_app_that_is_added_before_the_recovery_is_a_difference()
    {
        Launch("db.1", offer: 3);

        Assert.Contains("the new app db runs 1 task", AwaitSteady());
    }

    [Theory]
    [InlineData(0.2)]
    [InlineData(0.9)]
    public void A_task_that_is_added_after_a_wait_is_not_blamed_on_a_fault_that_fired_during_it(
        double firesAfter)
    {
        Assert.Equal("", AwaitSteady());
        _cluster.Act("fault add call.status-noise --max 1 call=revive");
        var steady = WaitExpression.Of(new SteadyQuestion());
        Assert.False(steady.IsMet(_cluster.Cluster.Observers));
        Pass(firesAfter);
        Assert.False(_framework.Send(CallType.Revive).IsSuccess);
        Assert.Equal("", AwaitSteady(steady));

        Launch("db.1", offer: 3);

        Assert.Equal("", AwaitSteady());
    }

    [Fact]
    public void A_teardown_right_after_a_recovery_is_not_blamed_on_the_failure()
    {
        Assert.Equal("", AwaitSteady());

        _framework.Send(CallType.Teardown);
        Pass(5);

        Assert.Equal(StoryOutcome.Recovered, _cluster.Cluster.View.Stories[0].Outcome);
    }

    [Fact]
    public void A_failure_right_after_a_recovery_must_be_repaired_too()
    {
        Assert.Equal("", AwaitSteady());

        _cluster.Act("tasks force task(api.1) FAILED");

        Assert.Contains("1 task running, not 2", AwaitSteady());
    }

    [Fact]
    public async Task A_story_has_its_verdict_as_soon_as_a_scenario_finds_the_framework_steady()
    {
        const string Text = """
            framework.calm_time = "1.1s"
            step = [
              { wait = "steady", within = "1m" },
              { do = "tasks force task(*) FAILED" },
              { expect = "steady", within = "1m" },
            ]
            """;
        var loaded = ScenarioReader.Read("a.toml", Text, ScenarioOverrides.None);
        var scenario = Assert.IsType<Scenario>(loaded.Scenario);
        var runner = new SimulatedRunner(scenario.Server, new FrameworkTraits());

        await runner.PlayAsync(scenario, default);

        Assert.Equal(StoryOutcome.Recovered, runner.Cluster.View.Stories[0].Outcome);
    }

    private void Launch(string id, int offer)
    {
        var used = _framework.Offers.ElementAt(offer);
        var task = TestFramework.TaskOf(used, id) with { Name = id.Split('.')[0] };
        _framework.Accept(used, TestFramework.LaunchOf(task));
    }

    private void Pass(double seconds)
    {
        _cluster.Observers.RealTime.Now += TimeSpan.FromSeconds(seconds);
        _cluster.Advance(seconds);
    }

    /// <returns>What was missing after 30 s; empty if the framework was steady.</returns>
    private string AwaitSteady(WaitExpression? steady = null)
    {
        steady ??= WaitExpression.Of(new SteadyQuestion());
        for (var i = 0; !steady.IsMet(_cluster.Cluster.Observers) && i < 30 / StepSeconds; i++)
        {
            Pass(StepSeconds);
        }

        return string.Concat(steady.DescribeUnmet());
    }
}
