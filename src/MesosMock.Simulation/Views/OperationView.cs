using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>An operation on resources that the master tracks. Immutable.</summary>
internal sealed partial class OperationView
{
    internal OperationView(ClusterOperation operation)
    {
        Key = operation.Key;
        FrameworkId = operation.Framework.Id;
        AgentId = operation.Agent.Id;
        Info = operation.Info;
        LatestStatus = operation.LatestStatus;
        Uuid = new(operation.Uuid);
    }

    /// <summary>The master's own key of the operation: a UUID in text form.</summary>
    public string Key { get; }

    /// <summary>The framework that requested the operation; null if an operator did.</summary>
    public FrameworkId? FrameworkId { get; }

    /// <summary>The agent that carries out the operation.</summary>
    public AgentId AgentId { get; }

    /// <summary>The operation itself, with the id that the framework gave it.</summary>
    public OfferOperation Info { get; }

    /// <summary>The operation's latest status.</summary>
    public OperationStatus LatestStatus { get; }

    /// <summary>The master's UUID of the operation, as a v1 message.</summary>
    public Uuid Uuid { get; }
}
