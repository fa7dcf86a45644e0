using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class OpAckMissing : AcknowledgementRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OP-ACK-MISSING",
        Severity = Severity.Warning,
        Fires = "An operation status with a uuid is not acknowledged for 10 s. This is an error "
            + "after 30 s.",
        Spares = "The status has no uuid; the stream is blocked.",
        Remedy = "Answer each such status with ACKNOWLEDGE_OPERATION_STATUS.",
        Source = HttpApi,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.OtherEvent | Traffic.OperationAcknowledgement;

    public override void OnEvent(in SeenEvent seen)
    {
        var status = seen.Event.UpdateOperationStatus?.Status;
        if (seen.IsGenuine && status is { Uuid: { } uuid, OperationId: { } id })
        {
            var state = EnumNames<OperationState>.Name(status.State);
            OnStatusSent(id.Value, uuid.Value, state, seen.Entry);
        }
    }

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Call.AcknowledgeOperationStatus is { } acknowledge)
        {
            OnAcknowledged(acknowledge.OperationId.Value, acknowledge.Uuid);
        }
    }
}
