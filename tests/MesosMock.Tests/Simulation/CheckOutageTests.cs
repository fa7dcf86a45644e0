using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Checks and their updates while an agent's process is down.</summary>
[Trait("Fact", "P-145")]
public sealed class CheckOutageTests
{
    private const string Restart = "agents restart all --down 12s";
    private const string Stop = "agents restart all --down 1h";
    private const string Reboot = "agents reconfigure all --reboot";
    private const string Sicken = "tasks unhealthy all";

    private static readonly DurationDistribution NoDelay =
        DurationDistribution.Constant(TimeSpan.Zero);

    private static readonly DurationDistribution Day =
        DurationDistribution.Constant(TimeSpan.FromDays(1));

    [Theory]
    [InlineData(true, Restart, "12 14 16")]
    [InlineData(true, "agents kill all; 12s; agents heal all", "12 14 16")]
    [InlineData(true, "agents restart all --down 1s", "1 3 5")]
    [InlineData(true, "agents partition all --return-after 12s", "2 4 6")]
    [InlineData(false, "agents restart all --down 5s", "2 4 6")]
    public void Only_a_default_executor_pauses_its_health_checks_while_its_agent_is_down(
        bool isGroup, string outage, string secondsOfFailures)
    {
        var story = Start(isGroup, task => WithHealthCheck(task, failures: 3));
        var start = story.Now.UnixSeconds;

        Play(story, $"{Sicken}; {outage}; 20s");

        var failures = UpdatesOf(story, TaskStatusReason.TaskHealthCheckStatusUpdated);
        Assert.Equal(
            secondsOfFailures, string.Join(' ', failures.Select(one => one.Timestamp - start)));
        Assert.Equal(TaskState.Killed, story.Last.State);
    }

    [Theory]
    [InlineData("5s", 12)]
    [InlineData("20s", 20)]
    public void A_paused_check_reports_only_a_changed_result(string unreadyFor, double readyAt)
    {
        var story = Start(isGroup: true, WithCheck);
        var start = story.Now.UnixSeconds;

        Play(story, $"tasks unready all --for {unreadyFor}; {Restart}; 30s");

        var results = UpdatesOf(story, TaskStatusReason.TaskCheckStatusUpdated);
        Assert.Equal([0, readyAt], results.Select(one => one.Timestamp - start));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_checks_of_a_real_task_group_pause_too(bool areRunning)
    {
        var options = Options() with { RunsTasks = true, WorkDirectory = "/sandboxes" };
        var story = Start(isGroup: true, task => WithCheck(WithHealthCheck(task, 1)), options);
        var checks = story.Cluster.Effects.OfType<Effect.RunCheck>();
        story.Apply(new Command.ProcessStarted(1, 4711));
        var running = areRunning ? 2 : 0;
        story.Advance(seconds: running);

        Play(story, $"{Restart}; 1s");
        checks.ToList().ForEach(check => story.Apply(new Command.CheckDone(check.Check, 1)));
        story.Advance(10);
        var during = checks.Count();
        story.Advance(1);

        Assert.Equal((running, running + 2), (during, checks.Count()));
        Assert.Equal((TaskState.Running, null), (story.Last.State, story.Last.Reason));
    }

    [Theory]
    [InlineData(1000, $"{Stop}; {Sicken}; 5s; {Reboot}", 0)]
    [InlineData(1000, $"{Stop}; {Sicken}; 16m; heal", 0)]
    [InlineData(1000, $"{Stop}; {Sicken}; 5s; tasks crash all; 2s; heal", 0)]
    [InlineData(2, $"{Restart}; {Sicken}", 0)]
    [InlineData(1000, $"agents partition all; {Sicken}; 5s; agents kill all; 5s; {Reboot}", 2)]
    public void An_executor_dies_with_the_updates_that_its_agent_has_not_received(
        uint failures, string lines, int received)
    {
        var story = Start(isGroup: false, task => WithHealthCheck(task, failures));

        Play(story, $"{lines}; 20s");

        Assert.Equal(
            received, UpdatesOf(story, TaskStatusReason.TaskHealthCheckStatusUpdated).Count());
        Assert.DoesNotContain(TaskState.Killing, story.States);
        Assert.Equal(TaskState.Failed, story.Last.State);
    }

    private static IEnumerable<TaskStatusInfo> UpdatesOf(TaskStory story, TaskStatusReason why) =>
        story.Framework.Updates.Where(one => one.Reason == why).DistinctBy(one => one.Uuid);

    private static TaskInfo WithHealthCheck(TaskInfo task, uint failures) => task with
    {
        HealthCheck = new()
        {
            Type = HealthCheckType.Tcp,
            Tcp = new() { Port = 80 },
            DelaySeconds = 2,
            IntervalSeconds = 2,
            GracePeriodSeconds = 0,
            ConsecutiveFailures = failures,
        },
    };

    private static TaskInfo WithCheck(TaskInfo task) => task with
    {
        Check = new()
        {
            Type = CheckInfoType.Tcp,
            Tcp = new() { Port = 80 },
            DelaySeconds = 2,
            IntervalSeconds = 2,
        },
    };

    private static void Play(TaskStory story, string lines)
    {
        foreach (var line in lines.Split("; "))
        {
            if (DurationText.TryParse(line, out TimeSpan pause, out _))
            {
                story.Advance(pause.TotalSeconds);
            }
            else
            {
                story.Cluster.Act(line);
            }
        }
    }

    private static ClusterOptions Options() => TaskStory.Options() with
    {
        TaskState = new()
        {
            DelayTaskStaging = NoDelay,
            DelayTaskStarting = NoDelay,
            DelayTaskNextState = NoDelay,
        },
        TaskRules = [new() { Match = "task(*)", RunFor = Day }],
    };

    private static TaskStory Start(
        bool isGroup, Func<TaskInfo, TaskInfo> change, ClusterOptions? options = null)
    {
        var story = new TaskStory(
            [TaskStory.Aware, TaskStory.Killing], options: options ?? Options());
        var offer = story.Framework.Offers.First();
        var task = change(TestFramework.TaskOf(offer, "t"));
        var executor = new ExecutorInfo
        {
            Type = ExecutorInfoType.Default,
            ExecutorId = new("pod"),
            FrameworkId = story.Framework.Id,
            Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
        };
        var group = new OfferOperation
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new() { Executor = executor, TaskGroup = new() { Tasks = [task] } },
        };
        story.Framework.Accept(offer, isGroup ? group : TestFramework.LaunchOf(task));
        story.Advance(options is { RunsTasks: true } ? 0 : 2).Clear();
        return story;
    }
}
