using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Lint;

internal sealed class CallRepeated() : RepeatRule(CallsMin)
{
    private const int CallsMin = 10;

    private static readonly TimeSpan Window = Seconds(15);

    // A framework may poll for an answer that the master does not have yet.
    private static readonly TimeSpan WindowOfReconcile = Seconds(4);

    // Each occasion excuses one call of each type. So the usual call costs only a comparison.
    private readonly long[] _excused = new long[Enum.GetValues<CallType>().Length];
    private long _occasions;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "CALL-REPEATED",
        Severity = Severity.Warning,
        Fires = "The master accepts the same call, such as SUPPRESS or ACKNOWLEDGE, 10 times "
            + "within 15 s; a reconciliation 10 times within 4 s.",
        Spares = "One call of each type for each offer, other event or REVIVE; refused or lost "
            + "calls; growing pauses; MESSAGE; KILL and REVIVE, which have their own rules.",
        Remedy = "Remember that a call was sent. If it has to be repeated, use backoff.",
        Source = HttpApi,
    };

    public override Traffic Watches => Traffic.Call | Traffic.Update | Traffic.OtherEvent;

    public override void OnEvent(in SeenEvent seen)
    {
        // The answer to RECONCILE_OPERATIONS is no reason to ask again.
        var isAnswer = seen.Event.UpdateOperationStatus is { Status.Uuid: null };
        if (!isAnswer && seen.Event.Type != EventType.Heartbeat)
        {
            _occasions += seen.Event.Offers?.Offers.Count ?? 1;
        }
    }

    public override void OnCall(in SeenCall seen)
    {
        if (!seen.IsAccepted || seen.HasFaultFired
            || seen.Call.Type is not { } type || type is CallType.Kill or CallType.Message)
        {
            return;
        }

        if (type == CallType.Revive)
        {
            _occasions++;
        }
        else if (_excused[(int)type] < _occasions)
        {
            _excused[(int)type]++;
        }
        else
        {
            // Only a hash is kept, since a call has any size.
            var key = $"{type} {seen.Call.GetHashCode()}";
            var isPoll = type is CallType.Reconcile or CallType.ReconcileOperations;
            Count(seen.TypeName, seen.Entry, isPoll ? WindowOfReconcile : Window, key);
        }
    }

    protected override string Describe(string subject) =>
        $"sent the same {subject} {CallsMin} times";
}
