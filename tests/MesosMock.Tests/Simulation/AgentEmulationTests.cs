using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests random agent failures, and agents that join the cluster one after the
/// other.</summary>
public sealed class AgentEmulationTests
{
    private static readonly DurationDistribution FiveSeconds =
        DurationDistribution.Constant(TimeSpan.FromSeconds(5));

    [Fact]
    public void Without_agent_failure_ratios_all_agents_stay_connected()
    {
        var (cluster, framework) = Start(new());

        cluster.Advance(3600);

        Assert.All(cluster.Simulator.AgentTable.All, agent => Assert.True(agent.IsConnected));
        Assert.Empty(framework.Rescinded);
    }

    [Fact]
    public void An_agent_killed_by_a_failure_ratio_never_comes_back()
    {
        var (cluster, framework) = Start(new() { RatioAgentKilled = 1 });

        cluster.Advance(62);
        Assert.Equal(4, framework.Events.Count(message => message.Type == EventType.Failure));
        cluster.Advance(3600);

        Assert.All(
            cluster.Simulator.AgentTable.All,
            agent => Assert.Equal(AgentStatus.Unreachable, agent.Status));
    }

    [Fact]
    public void An_agent_partitioned_by_a_failure_ratio_is_detected_late_and_returns()
    {
        var (cluster, _) = Start(new()
        {
            RatioAgentPartitioned = 1,
            DelayAgentDetected = FiveSeconds,
            DelayAgentReturn = DurationDistribution.Constant(TimeSpan.FromSeconds(20)),
        });
        var agent = cluster.Simulator.AgentTable[0];

        cluster.Advance(64);
        Assert.Equal((AgentStatus.Registered, true), (agent.Status, agent.IsPartitioned));
        cluster.Advance(1);
        Assert.Equal(AgentStatus.Unreachable, agent.Status);
        cluster.Advance(15);
        Assert.Equal((AgentStatus.Registered, false), (agent.Status, agent.IsPartitioned));
    }

    [Fact]
    public void An_agent_restarted_by_a_failure_ratio_returns_before_it_is_unreachable()
    {
        var (cluster, framework) = Start(
            new() { RatioAgentRestarted = 1, DelayAgentReturn = FiveSeconds });

        cluster.Advance(60);
        Assert.Equal(4, framework.Rescinded.Count());
        cluster.Advance(5);

        Assert.All(cluster.Simulator.AgentTable.All, agent => Assert.True(agent.IsConnected));
        Assert.DoesNotContain(framework.Events, message => message.Type == EventType.Failure);
    }

    [Fact]
    public void The_failure_ratio_for_new_ids_brings_each_host_back_with_a_new_agent_id()
    {
        var (cluster, _) = Start(
            new() { RatioAgentNewId = 1, DelayAgentReturn = FiveSeconds });

        cluster.Advance(66);

        var agents = cluster.Simulator.AgentTable.All;
        Assert.Equal(8, agents.Count);
        Assert.Equal(
            agents.Take(4).Select(agent => agent.Hostname).Order(),
            agents.Skip(4).Select(agent => agent.Hostname).Order());
        Assert.All(agents.Take(4), agent => Assert.Equal(AgentStatus.Removed, agent.Status));
        var removals = cluster.Metrics();
        Assert.Equal(4, removals["master/slave_removals"]);
        Assert.Equal(4, removals["master/slave_removals/reason_registered"]);
        Assert.Equal(0, removals["master/slave_removals/reason_unhealthy"]);
    }

    [Fact]
    public void A_gone_ratio_of_1_marks_every_agent_gone()
    {
        var (cluster, _) = Start(new() { RatioAgentGone = 1 });

        cluster.Advance(60);

        Assert.All(
            cluster.Simulator.AgentTable.All, agent => Assert.Equal(
                AgentStatus.Gone, agent.Status));
    }

    [Fact]
    public void Agents_fail_independently_and_in_shares_that_match_the_failure_ratios()
    {
        var options = TestCluster.Options(agents: 1000) with
        {
            Agent = new() { RatioAgentGone = 0.1, RatioAgentKilled = 0.2 },
        };
        var cluster = new TestCluster(options);

        cluster.Advance(60.5);

        var agents = cluster.Simulator.AgentTable.All;
        Assert.InRange(agents.Count(agent => agent.Status == AgentStatus.Gone), 70, 130);
        Assert.InRange(agents.Count(agent => agent.Outage is not null), 150, 250);
    }

    [Fact]
    public void An_agent_failure_ratio_set_at_run_time_takes_effect_from_then_on()
    {
        var (cluster, _) = Start(new());
        cluster.Advance(1000);

        cluster.Simulator.AgentRatios = cluster.Simulator.AgentRatios with { RatioAgentGone = 1 };
        cluster.Advance(60);

        Assert.All(
            cluster.Simulator.AgentTable.All, agent => Assert.Equal(
                AgentStatus.Gone, agent.Status));
    }

    [Fact]
    public void With_a_random_registration_delay_agents_register_at_different_times()
    {
        var (cluster, framework) = Start(new()
        {
            DelayAgentRegistration = DurationDistribution.Uniform(
                TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(9)),
        });
        Assert.Empty(framework.Offers);

        cluster.Advance(5);
        var early = cluster.Simulator.AgentTable.CountEver;
        cluster.Advance(5);

        Assert.InRange(early, 1, 3);
        Assert.Equal(4, cluster.Simulator.AgentTable.CountEver);
        Assert.Equal(
            [0, 1, 2, 3], cluster.Simulator.AgentTable.All.Select(agent => agent.Index));
        Assert.Equal(4, cluster.Simulator.AgentTable.All.Select(agent => agent.Hostname).Distinct()
            .Count());
        Assert.Equal(4, framework.Offers.Count());
    }

    private static (TestCluster Cluster, TestFramework Framework) Start(
        AgentEmulationOptions agents)
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 4) with { Agent = agents });
        return (cluster, cluster.Subscribe(
            "demo", null, FrameworkInfoCapabilityType.PartitionAware));
    }
}
