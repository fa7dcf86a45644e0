using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MasterEventType = MesosMock.Protocol.V1.Master.EventType;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests what a new master knows after a failover, and from whom (src/master/master.cpp,
/// _recover).</summary>
public sealed class MasterFailoverTests
{
    private readonly TaskStory _story =
        new([TaskStory.Aware], options: TaskStory.Options(CapacityMode.Finite));

    [Fact]
    [Trait("Fact", "O-053")]
    [Trait("Fact", "O-144")]
    [Trait("Fact", "P-061")]
    [Trait("Fact", "P-065")]
    public void After_a_failover_agents_are_listed_as_recovered_until_they_reregister()
    {
        _story.Launch().Advance(TaskStory.UntilStarting);
        _story.Cluster.Act("master failover");
        _story.Advance(5);
        var before = _story.Cluster.Cluster.View;
        _story.Cluster.Watch();

        _story.Advance(60);

        Assert.Empty(before.Agents);
        Assert.Equal(2, before.AwaitedAgents.Count);
        Assert.Empty(before.Frameworks);
        Assert.True(Assert.Single(_story.Cluster.Cluster.View.Frameworks).IsRecovered);
        Assert.Empty(_story.Cluster.Cluster.View.AwaitedAgents);
        Assert.Equal(
            [
                MasterEventType.AgentAdded, MasterEventType.FrameworkAdded,
                MasterEventType.TaskAdded,
            ],
            _story.Cluster.Published.Select(message => message.Type!.Value).Take(3));
    }

    [Fact]
    public void A_framework_that_resubscribes_before_its_agents_reregister_is_added_once()
    {
        _story.Launch().Advance(TaskStory.UntilStarting);
        var info = _story.Framework.Record.Info;
        _story.Cluster.Act("master failover --gap 1s --agents-back 30s");
        _story.Advance(2);
        Assert.Equal(400, _story.Framework.Send(CallType.Revive).Status);
        _story.Cluster.Watch();

        var framework = _story.Cluster.Subscribe(info);
        _story.Advance(60);

        Assert.Equal(
            [
                MasterEventType.FrameworkAdded, MasterEventType.FrameworkUpdated,
                MasterEventType.AgentAdded, MasterEventType.TaskAdded,
            ],
            _story.Cluster.Published.Select(message => message.Type!.Value).Take(4));
        Assert.Single(framework.Record.Tasks);
    }

    [Fact]
    public async Task A_master_failover_resets_the_registration_times_of_agents_and_frameworks()
    {
        // src/master/master.cpp, Master::__reregisterSlave; src/master/framework.cpp, constructor
        // for RECOVERED.
        _story.Launch().Advance(TaskStory.UntilRunning);
        var failure = _story.Now;
        _story.Cluster.Act("master failover");
        _story.Advance(60);
        using var endpoints = new EndpointHarness(_story.Cluster);

        var (_, body) = await endpoints.AskAsync("/frameworks");

        Assert.True(_story.Agent.RegisteredAt > failure);
        Assert.Equal(_story.Agent.RegisteredAt, _story.Agent.ReregisteredAt);
        Assert.Contains("\"registered_time\":0.0,", body, StringComparison.Ordinal);
        Assert.DoesNotContain("\"reregistered_time\"", body, StringComparison.Ordinal);
    }

    [Fact]
    public void A_master_failover_frees_resources_of_a_task_that_never_reached_its_agent()
    {
        _story.Cluster.Act("agents partition agent:S0");
        _story.Launch();

        _story.Cluster.Act("master failover");
        _story.Advance(120);

        Assert.Equal(AgentStatus.Registered, _story.Agent.Status);
        Assert.Equal(_story.Agent.Total, _story.Agent.Unallocated);
    }

    [Fact]
    public void The_old_id_of_a_replaced_agent_does_not_reregister_after_a_failover()
    {
        _story.Launch().Advance(TaskStory.UntilStarting);
        _story.Cluster.Act("agents new-id agent:S0 --down 2s");

        _story.Cluster.Act("master failover");
        _story.Advance(60);
        var reply = _story.Cluster.Apply(new Command.Act("agents heal all"));

        Assert.Equal("agent S0 has come back under a new id", reply.Body);
        Assert.NotEqual(AgentStatus.Registered, _story.Agent.Status);
        Assert.Equal(2, _story.Cluster.Cluster.View.Agents.Count);
    }

    [Fact]
    public void A_task_forced_unreachable_is_active_again_after_a_master_failover()
    {
        _story.Launch().Advance(TaskStory.UntilStarting);
        _story.Cluster.Act("tasks force task:t UNREACHABLE");

        _story.Cluster.Act("master failover --gap 1s");
        _story.Advance(10);
        var framework = _story.Resubscribe();

        Assert.Equal(TaskState.Starting, Assert.Single(framework.Record.Tasks).AgentState);
    }
}
