namespace MesosMock.Observing.Lint;

internal sealed class HbHasty : FrameworkRule
{
    private static readonly TimeSpan Window = Seconds(300);
    private static readonly TimeSpan ReconnectTimeMax = Seconds(5);
    private static readonly TimeSpan SilenceMin = Seconds(1);
    private static readonly TimeSpan Tolerance = Seconds(0.25);

    private (TimeSpan At, TimeSpan Silence, long Entry)? _lastClose;
    private TimeSpan _longestSilence;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "HB-HASTY",
        Severity = Severity.Warning,
        Fires = "Twice in 5 min, a framework closes a healthy stream after the same short silence "
            + "and subscribes again within 5 s.",
        Spares = "The silences differ, as with process restarts; the framework has already "
            + "tolerated a longer silence; a fault affected the stream.",
        Remedy = "Wait for 5 missed heartbeats before you close a stream.",
        Source = HttpApi,
        DependsOnTime = true,
    };

    public override void OnSubscribed(SeenStream stream)
    {
        if (Framework.Streams.Count < 2)
        {
            return;
        }

        var previous = Framework.Streams[^2];
        if (!previous.IsEndedByClient || previous.WasDisturbed)
        {
            return;
        }

        if (previous.EndedAt is not { } endedAt || Now - endedAt > ReconnectTimeMax)
        {
            return;
        }

        var silence = SilenceOf(previous, endedAt);
        if (_lastClose is { } earlierClose
            && Now - earlierClose.At < Window
            && LooksLikeTimeout(silence, earlierClose.Silence))
        {
            Report(
                NoSubject,
                $"{Name} closes its stream after {Text(silence)} of silence; heartbeats come "
                    + $"every {Text(Cluster.Options.HeartbeatInterval)}",
                earlierClose.Entry,
                previous.EndEntry);
        }

        _lastClose = (Now, silence, previous.EndEntry);
    }

    public override void OnTick(SeenStream stream) =>
        _longestSilence = Durations.Max(_longestSilence, SilenceOf(stream, Now));

    private bool LooksLikeTimeout(TimeSpan silence, TimeSpan lastSilence)
    {
        var isSameAsLast = (silence - lastSilence).Duration() < Tolerance;
        var hasToleratedLonger = _longestSilence >= silence + Tolerance;
        return silence >= SilenceMin && isSameAsLast && !hasToleratedLonger;
    }

    private TimeSpan SilenceOf(SeenStream stream, TimeSpan at)
    {
        // Compute the time of the last heartbeat, since the HTTP server sends heartbeats by itself,
        // at a fixed interval from SUBSCRIBED on.
        var interval = Cluster.Options.HeartbeatInterval;
        var sinceBeat = (at - stream.SubscribedAt).Ticks % interval.Ticks;
        var sinceEvent = (at - stream.LastEventAt).Ticks;
        return TimeSpan.FromTicks(Math.Min(sinceBeat, sinceEvent));
    }
}
