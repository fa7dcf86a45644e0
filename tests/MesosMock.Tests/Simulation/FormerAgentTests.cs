using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests what a cluster keeps of agents that can never come back.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class FormerAgentTests
{
    private const int Agents = 100;
    private const int Rounds = 20;

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Agents_that_were_replaced_long_ago_are_freed()
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));
        var framework = cluster.Subscribe();
        framework.Send(CallType.Suppress);
        cluster.Act("agents new-id agent:S0 --down 1s");
        cluster.Advance(1);
        var agent = Watch(cluster, Agents);

        ReplaceAgents(cluster);

        GC.Collect();
        Assert.False(agent.IsAlive);
        Assert.InRange(cluster.Cluster.View.AllAgents.Count, 1_000 + Agents, 1_500);
    }

    [Fact]
    public void Each_agent_is_offered_and_found_by_its_id_after_others_were_forgotten()
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));
        ReplaceAgents(cluster);
        var framework = cluster.Subscribe();
        cluster.Advance(1);

        var offers = framework.Offers.ToList();
        offers.ForEach(offer => framework.Launch(offer, $"on-{offer.AgentId.Value}"));

        var expected = Enumerable.Range(Agents * Rounds, Agents).Select(cluster.AgentId);
        Assert.Equal(expected, framework.Record.Tasks.Select(task => task.Agent.Id));
        Assert.Equal(expected, offers.Select(offer => cluster.Simulator.AgentTable.TryFind(
            offer.AgentId, out var agent) ? agent.Id : default));
    }

    [Theory]
    [InlineData("agents gone agent:S0", TaskState.GoneByOperator)]
    [InlineData("agents new-id agent:S0 --down 5m", TaskState.Unreachable)]
    [InlineData("agents new-id agent:S0 --down 1s", TaskState.Unknown)]
    internal void Reconciliation_and_metrics_are_the_same_after_an_agent_is_forgotten(
        string action, TaskState expected)
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));
        var framework = SubscribeIdle(cluster);
        cluster.Act(action);
        cluster.Advance(300);
        var before = Reconcile(cluster, framework);
        var unreachable = cluster.Metrics()[$"master/{WireNames.Agents}_unreachable"];

        ReplaceAgents(cluster);

        var after = Reconcile(cluster, framework);
        Assert.False(cluster.Simulator.AgentTable.TryFind(cluster.AgentId(0), out _));
        Assert.Equal(expected, after.State);
        Assert.Equal(before with { Timestamp = after.Timestamp }, after);
        Assert.Equal(unreachable, cluster.Metrics()[$"master/{WireNames.Agents}_unreachable"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_agent_that_was_unreachable_long_ago_can_be_marked_gone(bool hasTask)
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));
        var framework = SubscribeIdle(cluster);
        if (hasTask)
        {
            framework.Launch(framework.Offers.First(), "t");
        }

        cluster.Act("agents new-id agent:S0 --down 5m");
        cluster.Advance(300);
        ReplaceAgents(cluster);
        Assert.Equal(hasTask ? 1 : 0, framework.Record.UnreachableTasks.Count);

        var agent = $$"""{"agent_id":{"value":"{{cluster.AgentId(0).Value}}"} }""";
        var reply = cluster.Operate($$"""{"type":"MARK_AGENT_GONE","mark_agent_gone":{{agent}}}""");

        Assert.True(reply.IsSuccess);
        Assert.Empty(framework.Record.UnreachableTasks);
        Assert.Equal(TaskState.GoneByOperator, Reconcile(cluster, framework).State);
    }

    [Theory]
    [InlineData("DRAIN_AGENT")]
    [InlineData("DEACTIVATE_AGENT")]
    public void An_agent_that_was_unreachable_long_ago_is_still_known(string type)
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));
        cluster.Act("agents new-id agent:S0 --down 5m");
        cluster.Advance(300);
        ReplaceAgents(cluster);

        var member = type.ToLowerInvariant();
        var agent = $$"""{"agent_id":{"value":"{{cluster.AgentId(0).Value}}"} }""";
        var reply = cluster.Operate($$"""{"type":"{{type}}","{{member}}":{{agent}}}""");

        Assert.Empty(cluster.Cluster.View.UnreachableAgents);
        Assert.Equal(1, cluster.Cluster.View.CountUnreachableAgents());
        Assert.True(reply.IsSuccess, reply.Body);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_new_agent_has_a_history_in_the_console_however_many_others_were_lost()
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));
        ReplaceAgents(cluster);
        var history = new AgentHistory();
        var line = new TextLine();

        history.Watch(cluster.Cluster.View);
        history.Write(cluster.Cluster.View.Agents[^1], line);

        Assert.Equal("·", line.ToString().Trim());
    }

    [Fact]
    public void A_killed_agent_can_return_however_many_others_were_lost()
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));
        cluster.Act("agents kill agent:S0");
        cluster.Advance(300);
        ReplaceAgents(cluster);

        cluster.Act("heal");

        Assert.True(cluster.Simulator.AgentTable[0].IsConnected);
    }

    // Not inlined, so that the test's own stack frame does not keep the agent alive.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference Watch(TestCluster cluster, int index) =>
        new(cluster.Simulator.AgentTable[index]);

    private static TestFramework SubscribeIdle(TestCluster cluster)
    {
        var info = TestCluster.InfoOf("demo", null, FrameworkInfoCapabilityType.PartitionAware);
        var framework = cluster.Subscribe(info with { Checkpoint = true });
        cluster.Advance(1);
        framework.Send(CallType.Suppress);
        return framework;
    }

    /// <summary>Gives each connected agent a new id, many times.</summary>
    private static void ReplaceAgents(TestCluster cluster)
    {
        for (var round = 0; round < Rounds; round++)
        {
            foreach (var agent in cluster.Simulator.AgentTable.All.Where(one => one.IsConnected))
            {
                cluster.Simulator.AgentOutages.LoseId(agent, TimeSpan.FromSeconds(1));
            }

            cluster.Advance(1);
        }
    }

    private static TaskStatusInfo Reconcile(TestCluster cluster, TestFramework framework)
    {
        framework.Call(new Call
        {
            Type = CallType.Reconcile,
            Reconcile = new()
            {
                Tasks = [new() { TaskId = new("t"), AgentId = cluster.AgentId(0) }],
            },
        });
        return framework.Updates.Last();
    }
}
