using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

internal sealed class CallRepeated() : RepeatRule(CallsMin)
{
    private const int CallsMin = 10;

    private static readonly TimeSpan Window = Seconds(15);

    // A framework may retry a refused call, and poll for an answer that the master lacks so far.
    private static readonly TimeSpan WindowOfRetries = Seconds(4);

    // Each occasion excuses one call of each type. So the usual call costs only a comparison.
    private readonly long[] _excused = new long[Enum.GetValues<CallType>().Length];
    private long _occasions;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "CALL-REPEATED",
        Severity = Severity.Warning,
        Fires = "A framework sends the same call, such as SUPPRESS or ACKNOWLEDGE, 10 times within "
            + "15 s. A reconciliation, or a call that the master refuses, must come 10 times "
            + "within 4 s.",
        Spares = "Calls that follow an offer, another event or a REVIVE, each of which excuses one "
            + "call of each type; calls with growing pauses; MESSAGE; SUBSCRIBE, KILL and REVIVE, "
            + "which have their own rules.",
        Remedy = "Remember that a call was sent. If it has to be repeated, use backoff.",
        Source = HttpApi,
        DependsOnTime = true,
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
        if (seen.Call.Type is not { } type
            || type is CallType.Subscribe or CallType.Kill or CallType.Message)
        {
            return;
        }

        var isRetry = !seen.IsAccepted || seen.HasFaultFired;
        if (type == CallType.Revive)
        {
            _occasions++;
        }
        else if (!isRetry && _excused[(int)type] < _occasions)
        {
            _excused[(int)type]++;
        }
        else
        {
            // Only a hash is kept, since a call has any size.
            var key = $"{type} {isRetry} {seen.Call.GetHashCode()}";
            var mayRepeat = isRetry || type is CallType.Reconcile or CallType.ReconcileOperations;
            Count(seen.TypeName, seen.Entry, mayRepeat ? WindowOfRetries : Window, key);
        }
    }

    protected override string Describe(string subject) =>
        $"sent the same {subject} {CallsMin} times";
}
