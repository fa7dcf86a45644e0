using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests each way to stop an agent, with outages one second shorter and longer than each
/// timeout.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class AgentTimeoutTests
{
    private const string Pings = "health check timed out";
    private const string Late = "agent did not reregister within 10mins after disconnecting";
    private const string Restart = "agents restart all --down 1h";
    private const string Reconfigure = "agents reconfigure all --down 1h";
    private const string Reboot = "agents reconfigure all --reboot --down 1h";
    private const string NewId = "agents new-id all --down 1h";
    private const string Kill = "agents kill all";
    private const string Partition = "agents partition all --return-after never";
    private const string RestartFault = "fault add agent.restart mode=all down=1h";
    private const string NewIdFault = "fault add agent.return-new-id mode=all return_after=1h";

    /// <summary>Each action that stops an agent, and whether tasks outlive an outage of 14:59 and
    /// of 15:01 minutes.</summary>
    public static TheoryData<string, bool, bool> Stops => new()
    {
        { Restart, true, false },
        { Reconfigure, true, false },
        { Reboot, false, false },
        { NewId, true, false },
        { RestartFault, true, false },
        { NewIdFault, true, false },
        { Kill, true, false },
        { Partition, true, true },
    };

    [Theory]
    [MemberData(nameof(Stops))]
    [Trait(Tier.Name, Tier.Fast)]
    public void Ping_reregistration_and_recovery_timeouts_apply_to_each_agent_outage(
        string action, bool livesBelow, bool livesAbove)
    {
        AssertUnreachableAfter(action, "15s", 75, Pings);
        AssertUnreachableAfter(action, "2s", 10, Pings);
        AssertUnreachableAfter(action, "unset", action is Kill or Partition ? 1 : 75, Pings);
        var (seconds, message) = action == Partition ? (750, Pings) : (600, Late);
        AssertUnreachableAfter(action, "150s", seconds, message);
        AssertNewMasterWaits(action, seconds: 600);

        Assert.Equal((livesBelow, livesAbove), (Outlives(action, 899), Outlives(action, 901)));
    }

    [Theory]
    [InlineData("24hrs", 20 * 60, true)]
    [InlineData("30s", 29, true)]
    [InlineData("30s", 31, false)]
    public void Tasks_outlive_their_agent_for_its_recovery_timeout(
        string timeout, int seconds, bool expected)
    {
        var keys = $"[[agents]]\nrecovery_timeout = '{timeout}'";

        Assert.Equal(expected, Outlives(Restart, seconds, keys));
        Assert.Equal(expected, Outlives(Kill, seconds, keys));
    }

    [Theory]
    [InlineData("5s", 3)]
    [InlineData("1mins", 58)]
    [InlineData("1s", 0)]
    public void A_command_task_ends_within_the_executor_shutdown_grace_period(
        string period, int seconds)
    {
        var keys = $"[[agents]]\nexecutor_shutdown_grace_period = '{period}'";
        var (cluster, _) = Launch("15s", moreKeys: keys);
        var task = Assert.Single(cluster.Simulator.AgentTable.All[0].Tasks);

        Assert.Equal(TimeSpan.FromSeconds(seconds), KillGrace.OfShutdown(task));
    }

    [Theory]
    [InlineData(Restart, 59, TaskState.Running)]
    [InlineData(Restart, 61, TaskState.Failed)]
    [InlineData(Partition, 59, TaskState.Running)]
    [InlineData(Partition, 61, TaskState.Failed)]
    [InlineData(Reboot, 59, TaskState.Failed)]
    internal void The_executor_registration_timeout_keeps_running_during_an_agent_outage(
        string action, int pullSeconds, TaskState expected)
    {
        var rule =
            $"executor_rule = [{{ match = 'task(web)', register_after = '{pullSeconds}s' }}]";
        var (cluster, framework) = Launch("15s", moreKeys: rule);

        cluster.Act(action);
        cluster.Advance(20);
        cluster.Act("agents heal all");
        cluster.Advance(60);

        Assert.Equal(expected, framework.Updates.Last().State);
    }

    [Fact]
    public void Killing_an_agent_that_is_already_down_does_not_reset_its_outage_timeouts()
    {
        var (cluster, framework) = Launch("15s");
        cluster.Act(Restart);
        cluster.Advance(70);
        cluster.Act(Kill);
        cluster.Advance(6);
        Assert.Equal(TaskState.Unreachable, framework.Updates.Last().State);

        cluster.Advance(825);
        cluster.Act("agents heal all");

        Assert.Equal(TaskState.Failed, framework.Updates.Last().State);
    }

    [Theory]
    [InlineData("master failover")]
    [InlineData("agents partition all --return-after 10s")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_master_drops_a_task_that_its_agent_never_got_once_that_agent_is_back(
        string action)
    {
        var (cluster, _) = Launch("unset", "fault add launch.lost known_to_master=true");
        Assert.Single(cluster.Cluster.View.Frameworks.SelectMany(one => one.Tasks));

        cluster.Act(action);
        cluster.Advance(60);

        Assert.Empty(cluster.Cluster.View.Frameworks.SelectMany(one => one.Tasks));
    }

    [Fact]
    public void One_long_clock_advance_gives_the_same_result_as_many_short_ones()
    {
        Assert.Equal(Play(steps: 100), Play(steps: 1));

        static string Play(int steps)
        {
            var (cluster, framework) = Launch("15s");
            framework.Decline(framework.Offers.Last(), refuseSeconds: 50_000.5);
            for (var step = 0; step < steps; step++)
            {
                var span = TimeSpan.FromSeconds(100_000 / steps);
                cluster.Cluster.AdvanceTo(cluster.Now + span);
            }

            var offer = cluster.Cluster.View.Frameworks[0].Offers.Single();
            return $"{cluster.Simulator.Metrics.AllocationRuns} {offer.Id} {offer.MadeAt}";
        }
    }

    private static void AssertUnreachableAfter(
        string action, string ping, int seconds, string message)
    {
        var (cluster, framework) = Launch(ping);
        cluster.Act(action);

        cluster.Advance(seconds - 1);
        Assert.Equal(TaskState.Running, framework.Updates.Last().State);
        cluster.Advance(2);

        var last = framework.Updates.Last();
        Assert.Equal((TaskState.Unreachable, message), (last.State, last.Message));
    }

    /// <summary>A new master sends no pings to an agent that it has not seen.</summary>
    private static void AssertNewMasterWaits(string action, int seconds)
    {
        var (cluster, _) = Launch("15s");
        var agent = cluster.Simulator.AgentTable.All[0];
        cluster.Act(action);
        cluster.Advance(30);
        cluster.Act("master failover --gap 0s");

        cluster.Advance(seconds - 1);
        Assert.Equal(AgentStatus.Awaited, agent.Status);
        cluster.Advance(2);

        Assert.Equal(AgentStatus.Unreachable, agent.Status);
    }

    private static bool Outlives(string action, int seconds, string moreKeys = "")
    {
        var (cluster, framework) = Launch("15s", moreKeys: moreKeys);
        cluster.Act(action);
        cluster.Advance(seconds);
        cluster.Act("agents heal all");
        cluster.Advance(60);

        var state = framework.Updates.Last().State;
        Assert.True(state is TaskState.Running or TaskState.Failed, $"{state}");
        return state == TaskState.Running;
    }

    private static (TestCluster, TestFramework) Launch(
        string ping, string? fault = null, string moreKeys = "")
    {
        var text = "like_mesos = true\nseed = 1\nmesos.agent_count = 1\n"
            + $"master.agent_ping_timeout = '{ping}'\n{moreKeys}";
        var loaded = ConfigurationLoader.Read("config.toml", Encoding.UTF8.GetBytes(text), []);
        var cluster = new TestCluster(loaded.Settings!.Cluster);
        var info = TestCluster.InfoOf("demo", null, FrameworkInfoCapabilityType.PartitionAware);
        var framework = cluster.Subscribe(info with { Checkpoint = true });
        framework.Acknowledges = true;
        if (fault is not null)
        {
            cluster.Act(fault);
        }

        framework.Launch(framework.Offers.First(), "web");
        cluster.Advance(10);
        return (cluster, framework);
    }
}
