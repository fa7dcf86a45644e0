namespace MesosMock.Simulation.Lint;

internal sealed class HbHasty : FrameworkRule
{
    private static readonly TimeSpan Tolerance = Seconds(0.25);

    private (TimeSpan At, TimeSpan Silence, long Entry)? _last;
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
    };

    public override void OnSubscribed(SeenStream stream)
    {
        if (Framework.Streams is not
            [.., { IsEndedByClient: true, WasDisturbed: false, EndedAt: { } ended } left, _]
            || Now - ended > Seconds(5))
        {
            return;
        }

        var silence = SilenceOf(left, ended);
        if (_last is var (at, before, entry) && Now - at < Seconds(300) && silence >= Seconds(1)
            && (silence - before).Duration() < Tolerance && _longestSilence < silence + Tolerance)
        {
            Report(
                "",
                $"{Name} gives its master up after {Text(silence)} of silence; heartbeats come "
                    + $"every {Text(Simulator.Options.HeartbeatInterval)}",
                entry,
                left.EndEntry);
        }

        _last = (Now, silence, left.EndEntry);
    }

    public override void OnTick(SeenStream stream)
    {
        var silence = SilenceOf(stream, Now);
        _longestSilence = silence > _longestSilence ? silence : _longestSilence;
    }

    private TimeSpan SilenceOf(SeenStream stream, TimeSpan at)
    {
        // The server sends heartbeats by itself, from SUBSCRIBED on.
        var interval = Simulator.Options.HeartbeatInterval;
        var sinceBeat = (at - stream.SubscribedAt).Ticks % interval.Ticks;
        return TimeSpan.FromTicks(Math.Min(sinceBeat, (at - stream.LastEventAt).Ticks));
    }
}
