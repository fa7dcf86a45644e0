namespace MesosMock.Simulation.Lint;

internal sealed class CallDeaf : FrameworkRule
{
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
    };

    public override Traffic Watches => Traffic.Refusal;

    public override void OnCall(in SeenCall seen)
    {
        if (seen is not { Reply.Status: 403, IsIntercepted: false }
            || !(Now - Framework.Streams[^1].EndedAt > WatchedFramework.InFlight))
        {
            return;
        }

        _refused = (Framework.Caller.LastAttemptAt >= _refused.First ? default : _refused)
            .With(Now, seen.Entry, TimeSpan.MaxValue);
        if (_refused.Count >= 5 && _refused.Span >= Seconds(15))
        {
            Report(
                "",
                $"{Name} has made {_refused.Count} calls in {Text(_refused.Span)} without a "
                    + "subscription",
                _refused.FirstEntry,
                seen.Entry);
            _refused = default;
        }
    }
}
