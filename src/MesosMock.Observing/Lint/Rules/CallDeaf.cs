namespace MesosMock.Observing.Lint;

internal sealed class CallDeaf : FrameworkRule
{
    private const int CallsMin = 5;

    private static readonly TimeSpan SpanMin = Seconds(15);

    private Repeats _refused;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "CALL-DEAF",
        Severity = Severity.Error,
        Fires = "5 calls over at least 15 s get 403 \"Framework is not subscribed\", with no "
            + "SUBSCRIBE between them.",
        Spares = "Calls that were in flight when the stream ended.",
        Remedy = "Subscribe again at once after that 403.",
        Source = HttpApi,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Refusal;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Reply.Status != 403 || seen.IsIntercepted)
        {
            return;
        }

        var knowsOfEnd = Framework.LastStream.EndedAt is { } endedAt
            && Now - endedAt > WatchedFramework.InFlight;
        if (!knowsOfEnd)
        {
            return;
        }

        var hasTriedToSubscribe = Framework.Caller.LastAttemptAt >= _refused.First;
        if (hasTriedToSubscribe || !Observers.TimeLimits.WereOnFor(Now - _refused.First))
        {
            _refused = default;
        }

        _refused = _refused.Increment(Now, seen.Entry, window: TimeSpan.MaxValue);
        if (_refused.Count >= CallsMin && _refused.Span >= SpanMin)
        {
            var claim = new Claim(
                NoSubject,
                $"{Name} has made {_refused.Count} calls in {Text(_refused.Span)} without a "
                    + "subscription",
                _refused.FirstEntry,
                seen.Entry);
            Report(claim with { Waited = _refused.Span });
            _refused = default;
        }
    }
}
