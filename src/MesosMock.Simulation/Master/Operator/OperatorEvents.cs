using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Creates the events of operators' streams (src/internal/evolve.cpp, protobuf::master::event).
/// </summary>
internal static class OperatorEvents
{
    /// <summary>
    /// The first event of an operator's stream, as a whole. Create it outside the simulator;
    /// <see cref="LargeAnswers.Subscribed"/> has it in parts.
    /// </summary>
    /// <param name="cluster">The snapshot with which the stream began.</param>
    /// <param name="format">How the stream is encoded.</param>
    public static Event Subscribed(ClusterView cluster, WireFormat format)
    {
        return new()
        {
            Type = EventType.Subscribed,
            Subscribed = new()
            {
                GetState = OperatorAnswers.State(cluster, format),
                HeartbeatIntervalSeconds = cluster.Options.HeartbeatInterval.TotalSeconds,
            },
        };
    }

    internal static Event TaskAdded(ClusterTask task) => new()
    {
        Type = EventType.TaskAdded,
        TaskAdded = new() { Task = task.View.Record },
    };

    internal static Event TaskUpdated(ClusterTask task, TaskStatusInfo status) => new()
    {
        Type = EventType.TaskUpdated,
        TaskUpdated = new()
        {
            FrameworkId = task.Framework.Id,
            Status = status,
            State = task.State,
        },
    };

    /// <summary>
    /// The AGENT_ADDED event. It shows even a deactivated agent as active, since Mesos reapplies
    /// the deactivation only after this event (src/master/master.cpp, Master::__reregisterSlave).
    /// </summary>
    internal static Event AgentAdded(Agent agent, ClusterOptions options) => new()
    {
        Type = EventType.AgentAdded,
        AgentAdded = new()
        {
            Agent = AgentMessage.ForEvent(agent.View, options) with { Active = agent.IsConnected },
        },
    };

    internal static Event AgentRemoved(Agent agent) => new()
    {
        Type = EventType.AgentRemoved,
        AgentRemoved = new() { AgentId = agent.Id },
    };

    internal static Event FrameworkAdded(Framework framework) => new()
    {
        Type = EventType.FrameworkAdded,
        FrameworkAdded = new() { Framework = FrameworkMessage.ForEvent(framework) },
    };

    internal static Event FrameworkUpdated(Framework framework) => new()
    {
        Type = EventType.FrameworkUpdated,
        FrameworkUpdated = new() { Framework = FrameworkMessage.ForEvent(framework) },
    };

    internal static Event FrameworkRemoved(Framework framework) => new()
    {
        Type = EventType.FrameworkRemoved,
        FrameworkRemoved = new() { FrameworkInfo = framework.Info },
    };
}
