using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class AckMissing : AcknowledgementRule
{
    public const string Id = "ACK-MISSING";

    public override LintRuleInfo Info => field ??= new()
    {
        Id = Id,
        Severity = Severity.Warning,
        Fires = "An update with a uuid is not acknowledged for 10 s. This is an error after 30 s.",
        Spares = "require_acknowledgement is false; the stream is blocked.",
        Remedy = "Acknowledge each update that has a uuid.",
        Source = HttpApi,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Update | Traffic.Acknowledgement;

    public override void OnEvent(in SeenEvent seen)
    {
        if (Cluster.Options.RequireAcknowledgement
            && seen.GenuineStatus is { Uuid: { } uuid, AgentId: not null } status)
        {
            var state = EnumNames<TaskState>.Name(status.State);
            OnStatusSent(status.TaskId.Value, uuid, state, seen.Entry);
        }
    }

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Call.Acknowledge is { } acknowledge)
        {
            OnAcknowledged(acknowledge.TaskId.Value, acknowledge.Uuid);
        }
    }
}
