using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests when executors register, exit and die, as determined by their ids, by executor
/// rules and by Mesos labels.</summary>
public sealed class ExecutorLifeTests
{
    [Theory]
    [InlineData("thermos-t", true)]
    [InlineData("marathon-t", true)]
    [InlineData("t", true)]
    [InlineData("t.executor", true)]
    [InlineData("e", false)]
    [InlineData("t1", false)]
    [InlineData("test", false)]
    public void An_executor_named_after_its_first_task_exits_when_that_task_ends(
        string executor, bool ends)
    {
        // src/slave/slave.cpp, Slave::executorTerminated; src/master/master.cpp, exitedExecutor
        var story = Launch(executor).Advance(300);

        Assert.Equal(TaskState.Finished, story.Last.State);
        var failures = FailuresOf(story).ToArray();
        if (ends)
        {
            var failure = Assert.Single(failures);
            Assert.Equal((executor, 0), (failure.ExecutorId!.Value.Value, failure.Status!.Value));
            story.AssertAllFree();
        }
        else
        {
            Assert.Empty(failures);
            Assert.Single(story.Agent.Executors);
        }
    }

    [Fact]
    [Trait("Fact", "P-127")]
    public void An_acknowledging_framework_gets_task_updates_before_the_executor_exit()
    {
        // src/launcher/default_executor.cpp, received (ACKNOWLEDGED) and _shutdown
        var story = Group([TaskStory.Killing], "a", "b").Advance(TaskStory.UntilRunning);
        story.Clear();

        story.Framework.Kill("a");
        story.Advance(10);

        Assert.Equal(EventType.Failure, WithoutOffers(story).Last().Type);
        Assert.Equal(
            [TaskState.Killing, TaskState.Killed, TaskState.Killing, TaskState.Killed],
            story.States);
    }

    [Fact]
    [Trait("Fact", "P-133")]
    public void A_task_group_sent_to_a_default_executor_that_has_just_exited_fails()
    {
        // src/launcher/default_executor.cpp: the executor has exited after its last task, so it
        // cannot take the new task group.
        var story = Group([], "a").Advance(201.01);
        Assert.Equal(TaskState.Finished, story.Last.State);
        var offer = story.Framework.Offers.Last(offer => offer.AgentId == story.AgentId);
        story.Clear();

        story.Framework.Accept(offer, GroupOf(story, offer, "b"));
        story.Advance(1);

        Assert.Equal(
            [EventType.Failure, EventType.Update],
            WithoutOffers(story).Select(message => message.Type!.Value));
        Assert.Equal(
            (TaskState.Failed, TaskStatusReason.ExecutorTerminated, "Executor terminated"),
            (story.Last.State, story.Last.Reason, story.Last.Message));
    }

    [Theory]
    [Trait("Fact", "P-133")]
    [InlineData(true, TaskState.Starting)]
    [InlineData(false, TaskState.Dropped)]
    internal void A_default_executor_id_is_reusable_once_it_exited_and_updates_are_acked(
        bool acknowledges, TaskState first)
    {
        var story = new TaskStory([TaskStory.Aware]);
        var earlier = story.Framework.Offers.First(offer => offer.AgentId == story.AgentId);
        story.Framework.Accept(earlier, GroupOf(story, earlier, "a"));
        story.Advance(200);
        story.Framework.Acknowledges = acknowledges;
        story.Advance(1.1);
        var offer = story.Framework.Offers.Last(offer => offer.AgentId == story.AgentId);
        story.Clear();

        story.Framework.Accept(offer, GroupOf(story, offer, "b", "c"), GroupOf(story, offer, "d"));
        story.Advance(2);

        Assert.Equal([first, first, first], story.States);
        Assert.Equal(
            acknowledges ? [] : [-1],
            story.Framework.Events.Select(one => one.Failure?.Status).OfType<int>());
    }

    [Theory]
    [InlineData(TaskState.Failed, TaskState.Killed)]
    [InlineData(TaskState.Killed, TaskState.Killed)]
    [InlineData(TaskState.Finished, TaskState.Running)]
    [Trait("Fact", "P-134")]
    internal void Forcing_a_task_to_FAILED_or_KILLED_kills_its_group_but_FINISHED_does_not(
        TaskState forced, TaskState other)
    {
        // src/launcher/default_executor.cpp, waited
        var story = Group([], "a", "b").Advance(TaskStory.UntilRunning);
        var offer = story.Framework.Offers.Last(offer => offer.AgentId == story.AgentId);
        story.Framework.Accept(offer, GroupOf(story, offer, "c"));
        story.Advance(50);

        story.Cluster.Act($"tasks force task(a) {forced}");
        story.Advance(5);

        Assert.Equal(forced, StateOf(story, "a"));
        Assert.Equal(other, StateOf(story, "b"));
        Assert.Equal(TaskState.Starting, StateOf(story, "c"));
    }

    [Fact]
    [Trait("Fact", "P-134")]
    public void The_rest_of_a_killed_task_group_is_killed_after_the_default_grace_period()
    {
        var story = Group([], "a", "b").Advance(TaskStory.UntilRunning);
        Task(story, "b").ExitAfterKill = TimeSpan.FromHours(1);

        story.Framework.Kill("a");
        story.Advance(2.9);
        Assert.Equal(TaskState.Running, StateOf(story, "b"));
        story.Advance(0.1);

        Assert.Equal(TaskState.Killed, StateOf(story, "b"));
    }

    [Fact]
    [Trait("Fact", "P-141")]
    public void The_default_executor_ignores_a_second_KILL_of_the_same_task()
    {
        // src/launcher/default_executor.cpp, killTask; unlike it, the command executor lets a
        // second KILL shorten the grace period.
        var story = Group([], "a").Advance(TaskStory.UntilRunning);
        Task(story, "a").ExitAfterKill = TimeSpan.FromHours(1);

        story.Framework.Call(
            """
            {"type":"KILL","kill":{"task_id":{"value":"a"},
            "kill_policy":{"grace_period":{"nanoseconds":60000000000}}}}
            """);
        story.Framework.Kill("a");
        story.Advance(59);
        Assert.Equal(TaskState.Running, StateOf(story, "a"));
        story.Advance(1);

        Assert.Equal(TaskState.Killed, StateOf(story, "a"));
    }

    [Fact]
    public void The_TASK_DROPPED_ratio_drops_a_task_group_as_a_whole_or_not_at_all()
    {
        // src/slave/slave.cpp, Slave::__run
        var options = TaskStory.Options();
        var story = new TaskStory([TaskStory.Aware], options: options with
        {
            TaskState = options.TaskState with { RatioTaskDropped = 0.5 },
        });
        for (var i = 0; i < 20; i++)
        {
            var offer = story.Framework.Offers.Last(offer => offer.AgentId == story.AgentId);
            story.Framework.Accept(offer, GroupOf(story, offer, $"a{i}", $"b{i}"));
            story.Advance(10);
        }

        var fates = Enumerable.Range(0, 20)
            .Select(i => (StateOf(story, $"a{i}"), StateOf(story, $"b{i}"))).ToArray();
        Assert.All(fates, fate => Assert.Equal(fate.Item1, fate.Item2));
        Assert.InRange(fates.Count(fate => fate.Item1 == TaskState.Dropped), 1, 19);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Fact", "P-145")]
    public void An_executor_survives_an_agent_restart_only_with_checkpointing(bool checkpoint)
    {
        var story = new TaskStory([], checkpoint: checkpoint).Launch(TaskStory.WithExecutor)
            .Advance(TaskStory.UntilRunning);
        story.Clear();

        story.Cluster.Act("agents restart agent(S0)");
        story.Advance(20);

        Assert.Equal(checkpoint ? [] : [TaskState.Lost], story.States);
        Assert.Equal(checkpoint ? 1 : 0, story.Agent.Executors.Count);
    }

    [Fact]
    public void An_executor_is_shut_down_if_its_first_tasks_are_killed_before_delivery()
    {
        // src/slave/slave.cpp, Slave::subscribe: the executor was never sent a task.
        var story = Launch("e");
        story.Framework.Kill("t");
        Assert.Equal(TaskStatusReason.TaskKilledDuringLaunch, story.Last.Reason);

        story.Advance(5);

        Assert.Equal(9, Assert.Single(FailuresOf(story)).Status);
        story.AssertAllFree();
    }

    [Fact]
    [Trait("Fact", "P-137")]
    public void An_idle_executor_exits_after_its_idle_timeout_unless_it_gets_a_new_task()
    {
        var story = Launch("e", Idling(TimeSpan.FromSeconds(30))).Advance(220);
        var offer = story.Framework.Offers.Last(offer => offer.AgentId == story.AgentId);
        Assert.Equal([new ExecutorId("e")], offer.ExecutorIds);
        story.Framework.Accept(offer, TestFramework.LaunchOf(
            WithExecutor(TestFramework.TaskOf(offer, "u"), "e")));

        story.Advance(201 + 30);
        Assert.Equal(TaskState.Finished, StateOf(story, "u"));
        Assert.Empty(FailuresOf(story));
        story.Advance(1);

        Assert.Equal(0, Assert.Single(FailuresOf(story)).Status);
        story.AssertAllFree();
    }

    [Fact]
    public void An_executor_rule_can_keep_alive_an_executor_that_is_named_after_its_task()
    {
        var story = Launch("thermos-t", Idling(ExecutorRuleOptions.Never));

        story.Advance(1000);

        Assert.Empty(FailuresOf(story));
        Assert.Single(story.Agent.Executors);
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 256)]
    [Trait("Fact", "P-138")]
    public void An_executor_that_is_configured_to_exit_or_crash_also_ends_its_tasks(
        bool isOrderly, int status)
    {
        var after = DurationDistribution.Constant(TimeSpan.FromSeconds(150));
        var story = Launch("e", new ExecutorRuleOptions
        {
            Match = "framework(demo)",
            RunFor = isOrderly ? after : null,
            CrashAfter = isOrderly ? null : after,
        });

        story.Advance(149);
        Assert.Equal(TaskState.Running, story.Last.State);
        story.Advance(1);

        Assert.Equal(status, Assert.Single(FailuresOf(story)).Status);
        Assert.Equal(
            (TaskState.Failed, TaskStatusReason.ExecutorTerminated),
            (story.Last.State, story.Last.Reason));
        story.AssertAllFree();
    }

    [Fact]
    public void Tasks_wait_for_an_executor_that_is_slow_to_register()
    {
        var story = Launch("e", Registering(40)).Advance(39);
        Assert.Empty(story.Framework.Updates);

        story.Advance(1);

        Assert.Equal([TaskState.Starting], story.States);
    }

    [Fact]
    [Trait("Fact", "P-120")]
    public void Executor_that_does_not_register_in_time_is_killed()
    {
        // src/slave/slave.cpp, Slave::registerExecutorTimeout
        var story = Launch("e", Registering(61)).Advance(59);
        Assert.Empty(story.Framework.Updates);

        story.Advance(1);

        Assert.Equal(9, Assert.Single(FailuresOf(story)).Status);
        Assert.Equal(
            (TaskState.Failed, TaskStatusSource.Agent, TaskStatusReason.ExecutorRegistrationTimeout,
                "Executor did not register within 1mins"),
            (story.Last.State, story.Last.Source, story.Last.Reason, story.Last.Message));
        story.AssertAllFree();
    }

    [Fact]
    public void Mesos_labels_of_an_executor_and_its_first_task_override_executor_rules()
    {
        var story = Story(Idling(ExecutorRuleOptions.Never));
        story.Launch(task => WithExecutor(task, "e", LabelsOf("idle_timeout", "2s")) with
        {
            Labels = LabelsOf("idle_timeout", "10s"),
        });

        story.Advance(211);
        Assert.Empty(FailuresOf(story));
        story.Advance(1);

        Assert.Single(FailuresOf(story));
        Assert.Empty(story.Cluster.Warnings);
    }

    [Fact]
    public void An_invalid_mesosmock_label_for_an_executor_is_ignored_with_a_warning()
    {
        var story = Story();

        story.Launch(task => WithExecutor(task, "e") with { Labels = LabelsOf("idle", "2s") });

        Assert.StartsWith(
            "Ignoring label mesosmock.executor_idle=2s of executor e: allowed are executor_idle_",
            Assert.Single(story.Cluster.Warnings));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void Framework_with_an_executor_for_each_task_runs_for_days_on_small_agents()
    {
        var cluster = new TestCluster(TestCluster.Options(
            agents: 2, resources: "cpus:8;mem:8192", capacity: CapacityMode.Finite) with
        {
            CompletedTasksPerFrameworkMax = 10,
        });
        var framework = cluster.Subscribe();
        framework.Acknowledges = true;
        var launched = 0;

        var timers = 0;
        for (var hour = 0; hour < 72; hour++)
        {
            for (var i = 0; i < 6; i++)
            {
                LaunchAll();
                cluster.Advance(600);
            }

            cluster.Advance(60);
            Assert.Empty(framework.Record.Tasks);
            Assert.Empty(framework.Record.Executors);
            Assert.All(cluster.Simulator.AgentTable.All, agent => Assert.Empty(agent.Executors));
            timers = hour == 0 ? cluster.Simulator.Timers.Count : timers;
            Assert.InRange(cluster.Simulator.Timers.Count, 0, timers + 2);
        }

        // Seven tasks fill an agent, and each round offers the full resources of two agents.
        Assert.InRange(launched, 72 * 6 * 10, int.MaxValue);

        void LaunchAll()
        {
            var offers = framework.Offers.ToArray();
            framework.Events.Clear();
            cluster.Effects.Clear();
            foreach (var offer in offers)
            {
                var tasks = Enumerable.Range(0, 7).Select(_ => OneOf(offer, $"job-{launched++}"));
                framework.Accept([offer.Id], [TestFramework.LaunchOf([.. tasks])], 0);
            }
        }

        TaskInfo OneOf(WireOffer offer, string id) => WithExecutor(
            TestFramework.TaskOf(offer, id, "cpus:0.1;mem:32"), $"thermos-{id}", cpus: 1);
    }

    private static ExecutorRuleOptions Idling(TimeSpan timeout) =>
        new() { Match = "all", IdleTimeout = timeout };

    private static ExecutorRuleOptions Registering(double seconds) => new()
    {
        Match = "all",
        RegisterAfter = DurationDistribution.Constant(TimeSpan.FromSeconds(seconds)),
    };

    private static IEnumerable<Event> WithoutOffers(TaskStory story) =>
        story.Framework.Events.Where(message => message.Offers is null);

    private static IEnumerable<FailureEvent> FailuresOf(TaskStory story) =>
        story.Framework.Events.Select(message => message.Failure).OfType<FailureEvent>();

    private static TaskState StateOf(TaskStory story, string task) =>
        story.Framework.Updates.Last(status => status.TaskId.Value == task).State;

    private static ClusterTask Task(TaskStory story, string id) =>
        story.Framework.Record.Tasks.Find(new(id))!; // launched

    private static Labels LabelsOf(string name, string value) => new()
    {
        Items = [new() { Key = $"mesosmock.executor_{name}", Value = value }],
    };

    private static TaskInfo WithExecutor(
        TaskInfo task, string executor, Labels? labels = null, double cpus = 0.1) => task with
        {
            Command = null,
            Executor = TaskStory.CustomExecutor with
            {
                ExecutorId = new(executor),
                Labels = labels,
                Resources = TestFramework.ResourcesOf(FormattableString.Invariant(
                    $"cpus:{cpus};mem:32")),
            },
        };

    private static TaskStory Story(params ExecutorRuleOptions[] rules) => new(
        [], options: TaskStory.Options(CapacityMode.Finite) with
        {
            ExecutorRules = rules,
            AllowTaskDirectives = true,
        });

    private static TaskStory Launch(string executor, params ExecutorRuleOptions[] rules) =>
        Story(rules).Launch(task => WithExecutor(task, executor));

    private static TaskStory Group(
        FrameworkInfoCapabilityType[] capabilities, params string[] tasks)
    {
        var story = new TaskStory(capabilities, options: TaskStory.Options(CapacityMode.Finite));
        var offer = story.Framework.Offers.First(offer => offer.AgentId == story.AgentId);
        story.Framework.Accept(offer, GroupOf(story, offer, tasks));
        return story;
    }

    private static OfferOperation GroupOf(
        TaskStory story, WireOffer offer, params string[] tasks) => new()
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = new()
                {
                    Type = ExecutorInfoType.Default,
                    ExecutorId = new("pod"),
                    FrameworkId = story.Framework.Id,
                    Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
                },
                TaskGroup = new()
                {
                    Tasks = [.. tasks.Select(id => TestFramework.TaskOf(offer, id))],
                },
            },
        };
}
