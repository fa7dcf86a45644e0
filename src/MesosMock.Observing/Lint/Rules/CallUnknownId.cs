namespace MesosMock.Observing.Lint;

internal sealed class CallUnknownId : FrameworkRule
{
    private const int CallsMin = 3;

    private static readonly TimeSpan Grace = Seconds(10);

    private Repeats _refused;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "CALL-UNKNOWN-ID",
        Severity = Severity.Error,
        Fires = "3 calls have a framework id that the master does not know.",
        Spares = "Calls within 10 s of a TEARDOWN, a removal, a failover or a SUBSCRIBE.",
        Remedy = "Subscribe first, and use the id from SUBSCRIBED.",
        Source = "Apache Mesos, src/master/http.cpp, Master::Http::scheduler",
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Refusal;

    public override void OnCall(in SeenCall seen)
    {
        var id = seen.Call.FrameworkId?.Value ?? "";
        if (seen.Reply.Body != SchedulerCalls.UnknownFramework || !IsGraceOver())
        {
            return;
        }

        _refused = _refused.Increment(Now, seen.Entry, window: TimeSpan.MaxValue);
        if (_refused.Count >= CallsMin)
        {
            Report(
                id,
                $"{Name} calls with the id \"{id}\", which is not subscribed here",
                _refused.FirstEntry,
                seen.Entry);
        }
    }

    public override void OnSubscribed(SeenStream stream) => _refused = default;

    private bool IsGraceOver()
    {
        if (Framework.Stream is { } stream)
        {
            return Framework.HasReceived(stream.SubscribedAt);
        }

        return Framework.LastStream.EndedAt is { } endedAt
            && Now - endedAt > Grace
            && Now - Framework.Caller.LastAttemptAt > Grace
            && Observers.TimeLimits.WereOnFor(Grace);
    }
}
