using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Simulation;

/// <summary>A ratio has an effect wherever it is set.</summary>
public sealed class RatioEffectTests
{
    private const int Tasks = 4;

    private static readonly TaskStateOptions AllFail = new() { RatioTaskFailed = 1 };

    private static ClusterOptions OfServices =>
        TestCluster.Options().KeepingTasksRunning().StartingTasksQuickly();

    [Theory]
    [InlineData("task_failed", TaskState.Failed)]
    [InlineData("task_dropped", TaskState.Dropped)]
    [InlineData("task_lost", TaskState.Lost)]
    [InlineData("task_gone", TaskState.Gone)]
    [InlineData("task_gone_by_operator", TaskState.GoneByOperator)]
    [InlineData("task_unreachable", TaskState.Unreachable)]
    internal void A_ratio_of_a_line_hits_services_at_once_and_every_10_seconds(
        string ratio, TaskState state)
    {
        var cluster = Start(OfServices, out var framework);

        cluster.Act($"ratio set {ratio}=0.5 for 30s");
        cluster.Advance(9);
        var atOnce = Count(framework, state);
        cluster.Advance(2);

        Assert.Equal((2, 3), (atOnce, Count(framework, state)));
    }

    [Fact]
    public void A_ratio_of_the_configuration_hits_services()
    {
        var tasks = OfServices.TaskState with { RatioTaskFailed = 1 };
        var cluster = Start(OfServices with { TaskState = tasks }, out var framework);

        cluster.Advance(10);

        Assert.Equal(Tasks, Count(framework, TaskState.Failed));
    }

    [Fact]
    public void The_configured_ratio_of_TASK_DROPPED_hits_only_launches()
    {
        var tasks = OfServices.TaskState with { RatioTaskDropped = 0.3 };
        var cluster = Start(OfServices with { TaskState = tasks }, out var framework);
        var atLaunch = Count(framework, TaskState.Dropped);

        cluster.Advance(60);

        Assert.InRange(atLaunch, 0, Tasks - 1);
        Assert.Equal(atLaunch, Count(framework, TaskState.Dropped));
    }

    [Fact]
    public void A_ratio_of_a_reloaded_configuration_hits_services()
    {
        var cluster = Start(OfServices, out var framework);

        var reloaded = LiveOptions.Of(OfServices) with { TaskState = AllFail };
        cluster.Apply(new Command.Reconfigure(reloaded));
        cluster.Advance(1);

        Assert.Equal(Tasks, Count(framework, TaskState.Failed));
    }

    [Fact]
    public void A_ratio_of_the_configuration_hits_services_beside_a_job()
    {
        var job = new TaskRuleOptions
        {
            Match = "task(t0)",
            RunFor = DurationDistribution.Constant(TimeSpan.FromSeconds(30)),
        };
        var options = OfServices with
        {
            TaskState = OfServices.TaskState with { RatioTaskFailed = 1 },
            TaskRules = [job, .. OfServices.TaskRules],
        };
        var cluster = Start(options, out var framework);

        cluster.Advance(60);

        Assert.Equal(Tasks, Count(framework, TaskState.Failed));
    }

    [Theory]
    [InlineData("", "", 4)]
    [InlineData("every_task_failed = '20s'", "", 2)]
    [InlineData("every_task_failed = 'never'", "", 0)]
    [InlineData("every_task_failed = 'never'", "ratio set task_failed=0.9", 0)]
    [InlineData("every_task_failed = 'never'", "ratio set task_failed=1 --every 5s", 4)]
    public void The_interval_of_the_file_holds_unless_an_action_gives_one(
        string key, string line, int hits)
    {
        using var file = new TemporaryFile(
            $"like_mesos = true\n[emulation.task_state]\nratio_task_failed = 0.5\n{key}");
        var tasks = ConfigurationLoader.Load(file.Path, []).Settings!.Cluster.TaskState;
        var cluster = Start(OfServices with { TaskState = tasks }, out var framework);

        cluster.Act(line is "" ? "agents add" : line);
        cluster.Advance(35);

        Assert.Equal(hits, Count(framework, TaskState.Failed));
    }

    [Fact]
    public void A_ratio_hits_the_jobs_that_have_become_services()
    {
        var jobs = TestCluster.Options().StartingTasksQuickly() with
        {
            TaskRules = [RunTimes.RuleOf(DurationDistribution.Constant(TimeSpan.FromMinutes(5)))],
        };
        var cluster = Start(jobs, out var framework);
        cluster.Act("ratio set task_failed=1");
        cluster.Advance(20);
        var asJobs = Count(framework, TaskState.Failed);

        cluster.Act("expect set run_for=never");
        cluster.Advance(1);

        Assert.Equal((0, Tasks), (asJobs, Count(framework, TaskState.Failed)));
    }

    [Fact]
    public void Without_a_rule_a_ratio_only_decides_how_a_task_ends_however_long_it_runs()
    {
        var hours = DurationDistribution.Constant(TimeSpan.FromHours(2));
        var tasks = AllFail with { DelayTaskNextState = hours };
        var cluster = Start(TestCluster.Options() with { TaskState = tasks }, out var framework);

        cluster.Advance(TimeSpan.FromHours(3.9).TotalSeconds);
        var early = Count(framework, TaskState.Failed);
        cluster.Advance(TimeSpan.FromHours(0.2).TotalSeconds);

        Assert.Equal((0, Tasks), (early, Count(framework, TaskState.Failed)));
    }

    [Fact]
    public void With_every_never_a_ratio_spares_services_also_after_an_undo()
    {
        var cluster = Start(OfServices, out var framework);
        cluster.Act("ratio set task_failed=1 --every never");
        cluster.Act("ratio set task_failed=0");

        cluster.Act("undo");
        cluster.Advance(60);

        Assert.Equal(1, cluster.Simulator.Ratios.RatioTaskFailed);
        Assert.Equal(0, Count(framework, TaskState.Failed));
    }

    [Fact]
    public void Heal_ends_a_ratio_that_hits_services()
    {
        var cluster = Start(OfServices, out var framework);
        cluster.Act("ratio set task_failed=0.25");
        cluster.Advance(1);

        cluster.Act("heal");
        cluster.Advance(60);

        Assert.Equal(1, Count(framework, TaskState.Failed));
    }

    [Fact]
    public void A_ratio_of_tasks_that_ends_before_the_next_draw_draws_at_once()
    {
        var cluster = Start(OfServices, out var framework);
        cluster.Act("ratio set task_failed=0.25");
        cluster.Advance(1);

        cluster.Act("ratio set task_failed=1 for 5s");
        cluster.Advance(1);

        Assert.Equal(Tasks, Count(framework, TaskState.Failed));
    }

    [Theory]
    [InlineData("30s")]
    [InlineData("1m")]
    public void A_ratio_of_agents_that_ends_before_the_next_draw_draws_at_once(string length)
    {
        var cluster = Start(OfServices, out var framework);

        cluster.Act($"ratio set agent_gone=1 for {length}");
        cluster.Advance(1);

        Assert.Equal(Tasks, Count(framework, TaskState.GoneByOperator));
    }

    [Fact]
    public void A_ratio_of_resources_that_ends_before_the_next_draw_draws_at_once()
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: CapacityMode.Finite));

        cluster.Act("ratio set resources_lost=1 for 30s");
        cluster.Advance(1);
        var framework = cluster.Subscribe("late");
        cluster.Advance(10);
        var duringLoss = framework.Offers.Count();
        cluster.Advance(60);

        Assert.Equal(0, duringLoss);
        Assert.NotEmpty(framework.Offers);
    }

    [Theory]
    [InlineData(Bug.None, "Pass")]
    [InlineData(Bug.IgnoresFailed, "Fail")]
    public async Task A_ratio_in_a_scenario_tests_a_framework_of_services(Bug bug, string expected)
    {
        const string Scenario =
            """
            step = [
              { wait = "steady" },
              { do = "ratio set task_failed=0.5 for 30s" },
              { after = "30s", expect = "steady", within = "60s" },
            ]
            """;

        var result = await HandRun.PlayAsync(Scenario, bug);

        Assert.Equal(expected, $"{result.Judgement.Verdict}");
    }

    [Theory]
    [InlineData(Bug.None, false)]
    [InlineData(Bug.IgnoresFailed, true)]
    public void A_ratio_of_the_configuration_tests_a_framework_of_services(Bug bug, bool fails)
    {
        var tasks = OfServices.TaskState with { RatioTaskFailed = 1 };
        var options = new MasterServerOptions { Cluster = OfServices with { TaskState = tasks } };

        var run = new HandRun(new(bug), options, seconds: 200);

        var story = Assert.Single(run.Stories);
        Assert.NotEmpty(story.Hits);
        Assert.Equal(fails, story.Verdict == Verdict.Fail);
    }

    private static int Count(TestFramework framework, TaskState state) =>
        framework.Updates.Count(update => update.State == state);

    private static TestCluster Start(ClusterOptions options, out TestFramework framework)
    {
        var cluster = new TestCluster(options);
        framework = cluster.Subscribe(
            "web", roles: null, FrameworkInfoCapabilityType.PartitionAware);
        framework.Acknowledges = true;
        var offer = framework.Offers.Last();
        var tasks = Enumerable.Range(0, Tasks).Select(i => TestFramework.TaskOf(offer, $"t{i}"));
        framework.Accept(offer, TestFramework.LaunchOf([.. tasks]));
        cluster.Advance(2);
        return cluster;
    }
}
