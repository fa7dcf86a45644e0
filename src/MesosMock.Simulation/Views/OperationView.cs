using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>An operation on resources that the master tracks. Immutable.</summary>
internal sealed class OperationView
{
    internal OperationView()
    {
    }

    [SetsRequiredMembers]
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
    public required string Key { get; init; }

    /// <summary>The framework that requested the operation; null if an operator did.</summary>
    public required FrameworkId? FrameworkId { get; init; }

    /// <summary>The agent that carries out the operation.</summary>
    public required AgentId AgentId { get; init; }

    /// <summary>The operation itself, with the id that the framework gave it.</summary>
    public required OfferOperation Info { get; init; }

    /// <summary>The operation's latest status.</summary>
    public required OperationStatus LatestStatus { get; init; }

    /// <summary>The master's UUID of the operation, as a v1 message.</summary>
    public required Uuid Uuid { get; init; }
}
