using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Actions;

/// <summary>Tests forecasts of what an action line will do.</summary>
public sealed class ForecastTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options(agents: 2) with
    {
        Agent = new()
        {
            DelayAgentDetected = DurationDistribution.Constant(TimeSpan.FromSeconds(1)),
        },
        TaskState = new()
        {
            SendTaskStaging = false,
            DelayTaskStarting = DurationDistribution.Constant(TimeSpan.Zero),
            DelayTaskNextState = DurationDistribution.Constant(TimeSpan.FromHours(1)),
        },
    });

    private readonly TestFramework _web;

    public ForecastTests()
    {
        _web = Subscribe("web", checkpoint: true, FrameworkInfoCapabilityType.PartitionAware);
        Launch(_web, 4);
        Launch(Subscribe("db", checkpoint: false), 1);
        _cluster.Advance(1);
    }

    [Theory]
    [InlineData(
        "agents partition agent:S0",
        "partitions S0: 4 tasks of web become TASK_UNREACHABLE, 1 task of db becomes TASK_LOST "
            + "after 1 s; back after 60 s")]
    [InlineData(
        "agents partition agent:S0 --detect 90s --return-after never",
        "partitions S0: 4 tasks of web become TASK_UNREACHABLE, 1 task of db becomes TASK_LOST "
            + "after 90 s")]
    [InlineData(
        "agents partition agent:S0 --detect 9s --return-after 5s",
        "partitions S0 for 5 s: no task is lost")]
    [InlineData(
        "agents kill agent:S0",
        "kills S0: 1 task of db becomes TASK_LOST at once; 4 tasks of web become "
            + "TASK_UNREACHABLE after 1 s")]
    [InlineData("agents kill agent:S1", "kills S1: no task runs there")]
    [InlineData(
        "agents restart agent:S0",
        "restarts S0: 1 task of db becomes TASK_LOST at once; 4 tasks run on")]
    [InlineData(
        "agents new-id agent:S0",
        "brings S0 back under a new id: 1 task of db becomes TASK_LOST at once; 4 tasks of web "
            + "become TASK_LOST after 5 s")]
    [InlineData(
        "agents gone agent:S0",
        "marks S0 gone: 4 tasks of web become TASK_GONE_BY_OPERATOR, 1 task of db becomes "
            + "TASK_LOST at once")]
    [InlineData(
        "agents remove all",
        "removes 2 agents: 4 tasks of web become TASK_LOST, 1 task of db becomes TASK_LOST at "
            + "once")]
    [InlineData("agents drain agent:S0", "drains S0: 1 offer taken back, 5 tasks killed")]
    [InlineData(
        "agents deactivate agent:S1", "offers S1 to nobody: 2 offers taken back, tasks run on")]
    [InlineData(
        "offers withhold agent:S1",
        "offers S1 to nobody from now on; outstanding offers stay")]
    [InlineData("offers rescind offer(framework=db)", "takes offer O3 back from db and says so")]
    [InlineData(
        "offers rescind all --silent", "takes 3 offers back from 2 frameworks without a word")]
    [InlineData(
        "offers expire offer(framework=web) --after 10s",
        "takes 2 offers back from web after 10 s unless answered")]
    [InlineData("frameworks disconnect framework:db", "disconnects and removes db: 1 task killed")]
    [InlineData(
        "frameworks reset framework:web", "disconnects web: 4 tasks killed unless back in 60 s")]
    [InlineData("frameworks remove framework:web", "removes web for good: 4 tasks killed")]
    [InlineData(
        "frameworks no-offers framework:web", "offers web nothing new; outstanding offers stay")]
    [InlineData("tasks kill task:web-1", "ends web-1 as TASK_KILLED")]
    [InlineData("tasks force task:web-* FAILED", "reports 4 tasks as TASK_FAILED")]
    public void The_mock_predicts_the_effect_of_a_control_action_before_it_runs(
        string line, string expected) =>
        Assert.Equal(expected, Forecast(line));

    [Theory]
    [InlineData("agents kill agent:S9")]
    [InlineData("agents kil agent:S0")]
    [InlineData("agents heal agent:S0")]
    [InlineData("agents kill all --mode 1")]
    [InlineData("agents reactivate agent:S0")]
    [InlineData("heal")]
    public void No_effect_is_predicted_for_a_control_action_that_is_refused_or_random(
        string line) =>
        Assert.Null(Forecast(line));

    [Fact]
    public void The_predicted_effect_of_tasks_kill_counts_tasks_that_match_a_task_rule()
    {
        var cluster = new Stories.HandRun().Cluster;

        Assert.Equal(["ends 3 tasks as TASK_KILLED"], cluster.Forecast(["tasks kill all"]));
    }

    [Fact]
    public void No_effect_is_predicted_for_a_partition_with_a_random_detection_delay()
    {
        _cluster.Simulator.AgentRatios = _cluster.Simulator.AgentRatios with
        {
            DelayAgentDetected = DurationDistribution.Uniform(
                TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(99)),
        };

        Assert.Null(Forecast("agents partition agent:S0"));
        Assert.EndsWith(
            " when the master gives it up",
            Forecast("agents partition agent:S0 --return-after never"));
    }

    [Fact]
    public void The_predicted_effect_of_tasks_force_mentions_a_pending_acknowledgement()
    {
        _web.Acknowledges = false;
        Launch(_web, 1, "late");
        _cluster.Advance(1);

        Assert.Equal(
            "reports late-0 as TASK_FAILED once web has acknowledged TASK_STARTING",
            Forecast("tasks force task:late-0 FAILED"));
        Assert.Equal("reports late-0 as TASK_LOST", Forecast("tasks force task:late-0 LOST"));
    }

    [Fact]
    public void The_predicted_effect_of_an_agent_partition_matches_its_actual_effect()
    {
        var words = Forecast("agents partition agent:S0");
        _cluster.Act("agents partition agent:S0");
        _cluster.Advance(1);

        Assert.StartsWith("partitions S0: 4 tasks of web become TASK_UNREACHABLE", words);
        var lost = _cluster.Cluster.View.FindUnreachableTasks(_cluster.AgentId(0));
        Assert.Equal(4, lost.Count(task => task.State == TaskState.Unreachable));
        Assert.Equal(1, lost.Count(task => task.State == TaskState.Lost));
        Assert.Empty(_cluster.Cluster.View.FindUnreachableTasks(_cluster.AgentId(1)));
    }

    private TestFramework Subscribe(
        string name, bool checkpoint, params FrameworkInfoCapabilityType[] capabilities)
    {
        var framework = _cluster.Subscribe(TestCluster.InfoOf(name, null, capabilities) with
        {
            Checkpoint = checkpoint,
            FailoverTimeout = checkpoint ? 60 : 0,
        });
        framework.Acknowledges = true;
        return framework;
    }

    private void Launch(TestFramework framework, int count, string? name = null)
    {
        var offer = framework.Offers.Last(offer => offer.AgentId == _cluster.AgentId(0));
        framework.Accept(
            [offer.Id],
            [
                TestFramework.LaunchOf([.. Enumerable.Range(0, count).Select(i =>
                    TestFramework.TaskOf(
                        offer, $"{name ?? framework.Record.Info.Name}-{i}", "cpus:0.1;mem:1"))]),
            ],
            refuseSeconds: name is null && framework == _web ? 0 : 1000);
    }

    private string? Forecast(string line) => Assert.Single(_cluster.Cluster.Forecast([line]));
}
