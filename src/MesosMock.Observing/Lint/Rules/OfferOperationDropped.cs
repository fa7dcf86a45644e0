using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class OfferOperationDropped : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-OPERATION-DROPPED",
        Severity = Severity.Hint,
        Fires = "The master drops an operation such as CREATE or RESERVE for its content. The "
            + "operation has no id, so the framework is not told.",
        Spares = "An operation with an id; one on an offer that is no longer valid.",
        Remedy = "Correct the operation as the message says. Give it an id to get its status.",
        Source = "Apache Mesos, docs/persistent-volume.md",
    };

    public override Traffic Watches => Traffic.Accept;

    public override void OnCall(in SeenCall seen)
    {
        var dropped = seen.Dropped;
        if (dropped is null || dropped.Operation.Id is not null || seen.HasFaultFired)
        {
            return;
        }

        var type = dropped.Operation.Type ?? OfferOperationType.Unknown;
        var typeName = EnumNames<OfferOperationType>.Name(type);
        Report(typeName, $"a {typeName} of {Name} was dropped: \"{dropped.Why}\"", seen.Entry);
    }
}
