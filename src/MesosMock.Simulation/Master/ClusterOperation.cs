using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>An offer operation other than a launch, as the master tracks it.</summary>
internal sealed class ClusterOperation
{
    private OperationView? _view;
    private bool _isReported;

    /// <summary>The master's own key of the operation: a UUID in text form.</summary>
    public required string Key { get; init; }

    /// <summary>The master's own key of the operation, as `Operation.uuid` carries it.</summary>
    public required Bytes Uuid { get; init; }

    public required Framework Framework { get; init; }

    public required Agent Agent { get; init; }

    public required OfferOperation Info { get; init; }

    /// <summary>The status that the operation's agent reports.</summary>
    public required OperationStatus Result { get; init; }

    /// <summary>The status that the master has: OPERATION_PENDING until the agent has reported
    /// (src/master/master.cpp, Master::_apply).</summary>
    public OperationStatus LatestStatus => _isReported
        ? Result
        : new() { OperationId = Info.Id, State = OperationState.Pending, AgentId = Agent.Id };

    public OperationView View => _view ??= new(this);

    /// <summary>
    /// The uuid of the status that waits for its acknowledgement; null if none does.
    /// </summary>
    public Bytes? StatusUuid { get; set; }

    public OperationResendTimer? Resend { get; set; }

    /// <summary>The operation's result reaches the master.</summary>
    public void OnReported()
    {
        _isReported = true;
        _view = null;
        Agent.Changed();
    }
}
