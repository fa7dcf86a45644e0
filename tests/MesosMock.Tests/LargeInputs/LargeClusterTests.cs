using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Journal;
using MesosMock.Tests.ScenarioFiles;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Tests.LargeInputs;

/// <summary>The mock's own work on a large cluster neither holds a framework up, nor counts against
/// it.</summary>
public sealed class LargeClusterTests
{
    private const int TasksPerAgent = 10;
    private const string Running = "count(task(state=RUNNING))";

    [Theory]
    [InlineData(1000, 0)]
    [InlineData(2000, 100)]
    [InlineData(21_000, 1000)]
    public void The_pause_of_conditions_grows_with_the_tasks_up_to_a_second(int tasks, int pause)
    {
        var pauses = Fill(tasks).Cluster.Observers.Pauses;

        Assert.Equal(TimeSpan.FromMilliseconds(pause), pauses.OfConditions);
    }

    [Theory]
    [InlineData(1000, true)]
    [InlineData(2000, false)]
    public void A_long_wait_counts_the_tasks_after_each_turn_only_in_a_small_cluster(
        int tasks, bool isMetAtOnce)
    {
        var cluster = Fill(tasks).Cluster;
        var real = cluster.Observers.RealTime;
        real.Now = TimeSpan.Zero;
        using var journal = new JournalStore(10, null, TimeProvider.System);
        var waits = new PendingWaits(journal);
        Assert.True(WaitExpression.TryParse($"{Running} < {tasks}", out var fewer, out _));
        var wait = waits.Add(fewer!, after: null)!;
        for (var turn = 0; turn <= PendingWait.UnpausedPolls; turn++)
        {
            waits.AfterTurn(cluster.Cluster);
        }

        cluster.Act("tasks force task(web-0) FAILED");
        waits.AfterTurn(cluster.Cluster);

        Assert.Equal(isMetAtOnce, wait.Met.IsCompleted);
        real.Now += TimeSpan.FromSeconds(1);
        waits.AfterTurn(cluster.Cluster);
        Assert.True(wait.Met.IsCompleted);
    }

    [Theory]
    [InlineData("false", 200)]
    [InlineData("true", 408)]
    public async Task A_state_that_comes_just_before_the_timeout_decides_a_long_wait(
        string never, int status)
    {
        var cluster = Fill(tasks: 2000).Cluster;
        var time = new FakeTimeProvider();
        using var endpoints = new EndpointHarness(cluster, time: time);
        var request = $$"""{"expr":"{{Running}} < 2000","timeout":"10ms","never":{{never}}}""";
        var answer = endpoints.AskAsAsync("test", "/mesosmock/v1/wait", request);
        await TakeTurnsAsync(PendingWait.UnpausedPolls);

        cluster.Act("tasks force task(web-0) FAILED");
        await TakeTurnsAsync(1);
        time.Advance(TimeSpan.FromMilliseconds(10));

        Assert.Equal(status, (await answer.WaitAsync(Patience.Max)).Status);

        async Task TakeTurnsAsync(int count)
        {
            for (var turn = 0; turn < count; turn++)
            {
                await endpoints.AskAsync("/mesosmock/v1/stories");
            }
        }
    }

    [Theory]
    [InlineData(2000, 200, false, "")]
    [InlineData(2000, 200, true, "it held after 13.0 s, not within 8250ms")]
    [InlineData(2000, 0, false, "it held after 13.0 s, not within 8250ms")]
    [InlineData(1000, 200, false, "it held after 13.0 s, not within 8250ms")]
    public void A_late_recovery_is_weak_unless_the_long_turns_of_a_large_cluster_explain_it(
        int tasks, int turnMilliseconds, bool areOwnCalls, string weakness)
    {
        var host = new TestHost(
            """
            { wait = "steady" },
            { do = "tasks force task(web-0) LOST" },
            { expect = "steady" },
            """,
            "framework.timeout = '25s'\nframework.calm_time = '2s'\n"
                + "cluster.emulation.task_state.delay_task_next_state = 0.0\n"
                + $"cluster.mesos.agent_count = {tasks / TasksPerAgent}");
        var world = Fill(host.World);
        var time = new FakeTimeProvider();
        using var driver = new RealTimeDriver(
            world.Cluster.Observers.RealTime, time, detectsStalls: true);
        while (host.Done is [])
        {
            PassSecond(TimeSpan.Zero);
        }

        for (var second = 0; second < 9; second++)
        {
            PassSecond(TimeSpan.FromMilliseconds(turnMilliseconds));
        }

        world.Framework.Send(CallType.Revive);
        PassSecond(TimeSpan.Zero);
        var offer = world.Framework.Offers.Last();
        world.Framework.Accept(offer, TestFramework.LaunchOf(TaskOf(offer, 0, attempt: 1)));
        while (host.Result is null)
        {
            PassSecond(TimeSpan.Zero);
        }

        Assert.Equal(weakness, string.Concat(host.Result.Steps[^1].Details));
        Assert.Equal(weakness is "" ? "pass pass pass: 0" : "pass pass weak: 0", host.Finish());

        void PassSecond(TimeSpan turnLength)
        {
            for (var turn = 0; turn < 4; turn++)
            {
                time.Advance(TimeSpan.FromMilliseconds(250) - turnLength);
                driver.BeginTurn();
                if (areOwnCalls)
                {
                    driver.BeginCall();
                }

                time.Advance(turnLength);
                driver.EndCall();
                driver.EndTurn(needsTurns: true, () => { });
            }

            host.Pass(1);
        }
    }

    [Fact]
    public async Task The_waits_after_a_call_do_not_count_against_its_framework()
    {
        var world = Fill(tasks: 2000);
        var cluster = world.Cluster;
        var real = cluster.Observers.RealTime;
        var time = new FakeTimeProvider();
        var waitLength = TimeSpan.FromMilliseconds(40);
        using var journal = new JournalStore(10, null, TimeProvider.System);
        var waits = new PendingWaits(journal) { Observer = _ => time.Advance(waitLength) };
        var clock = new SimulationClock(new FakeTimeProvider(), cluster.Now, 1);
        using var loop =
            new ClusterLoop(cluster.Cluster, clock, new(NullLogger.Instance), new(), null, waits)
            {
                RealTime = new(real, time, detectsStalls: true),
            };
        var revive = new Call { Type = CallType.Revive, FrameworkId = world.Framework.Id };

        for (var call = 0; call < 3; call++)
        {
            await loop.PostAsync(new Command.Scheduler(world.Framework.StreamId, revive));
        }

        // A turn's length is recorded when the next turn begins.
        Assert.Equal(2 * waitLength, real.Starved);
    }

    [Fact]
    public void The_search_for_spare_agents_grows_with_the_cluster()
    {
        var excess = Growth.FindExcess(count: 500, tasks =>
        {
            // The first rack is idle, so its agents are the emptiest, and of no use to the others.
            var agents = tasks / TasksPerAgent;
            var options = TestCluster.Options().KeepingTasksRunning() with
            {
                Agents =
                [
                    new() { Count = agents, Attributes = "rack:a" },
                    new() { Count = agents + 1, Attributes = "rack:b" },
                ],
            };
            var world = new WorkWorld(options);
            var used = Enumerable.Range(agents + 1, agents).Select(world.Cluster.AgentId);
            Fill(world, used.ToHashSet().Contains);
            return () => Assert.True(
                SpareAgents.Exist(world.Framework.Record.Tasks, world.Cluster.Observers));
        });

        Assert.Null(excess);
    }

    private static WorkWorld Fill(int tasks) =>
        Fill(new WorkWorld(TestCluster.Options(tasks / TasksPerAgent).KeepingTasksRunning()));

    private static WorkWorld Fill(WorkWorld world, Predicate<AgentId>? isUsed = null)
    {
        var framework = world.Framework;
        world.Cluster.Advance(1);
        var next = 0;
        foreach (var offer in framework.Offers.ToList())
        {
            if (isUsed?.Invoke(offer.AgentId) ?? true)
            {
                var numbers = Enumerable.Range(next, TasksPerAgent);
                var launch = TestFramework.LaunchOf([.. numbers.Select(one => TaskOf(offer, one))]);
                framework.Accept([offer.Id], [launch], refuseSeconds: 3600);
                next += TasksPerAgent;
            }
        }

        world.Cluster.Advance(7);
        return world;
    }

    private static TaskInfo TaskOf(Offer offer, int number, int attempt = 0)
    {
        var task = TestFramework.TaskOf(offer, $"web-{number}.{attempt}", "cpus:0.1;mem:32");
        return task with { Name = $"web-{number}" };
    }
}
