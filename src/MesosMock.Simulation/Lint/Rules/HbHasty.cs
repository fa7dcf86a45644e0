namespace MesosMock.Simulation.Lint;

internal sealed class HbHasty : FrameworkRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "HB-HASTY",
        Severity = Severity.Warning,
        Fires = "Twice in 5 min a framework leaves a healthy stream after the same short silence, "
            + "and subscribes again within 5 s.",
        Spares = "The silences differ, as when its process is restarted; a fault was on the "
            + "stream.",
        Remedy = "Wait for 5 missing heartbeats before you give a stream up.",
        Source = HttpApi,
    };

    private (TimeSpan At, TimeSpan Silence, long Entry)? _last;

    public override LintRuleInfo Info => Definition;

    public override void OnSubscribed(SeenStream stream)
    {
        if (Framework.Streams is not
            [.., { IsEndedByClient: true, WasDisturbed: false, EndedAt: { } ended } left, _]
            || Now - ended > Seconds(5))
        {
            return;
        }

        // The server sends heartbeats by itself, from SUBSCRIBED on.
        var interval = Simulator.Options.HeartbeatInterval;
        var sinceBeat = TimeSpan.FromTicks((ended - left.SubscribedAt).Ticks % interval.Ticks);
        var sinceEvent = ended - left.LastEventAt;
        var silence = sinceEvent < sinceBeat ? sinceEvent : sinceBeat;
        if (_last is var (at, before, entry) && Now - at < Seconds(300) && silence >= Seconds(1)
            && (silence - before).Duration() < Seconds(0.25))
        {
            Report(
                "",
                $"{Name} gives its master up after {Text(silence)} of silence; heartbeats come "
                    + $"every {Text(interval)}",
                entry,
                left.EndEntry);
        }

        _last = (Now, silence, left.EndEntry);
    }
}
