namespace MesosMock.Simulation.Lint;

internal sealed class HbIgnored : FrameworkRule
{
    private (TimeSpan? Since, Severity Severity) _reported;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "HB-IGNORED",
        Severity = Severity.Error,
        Fires = "A framework keeps a stream without heartbeats for 5 intervals plus 5 s. This is a "
            + "warning until 90 s have passed.",
        Spares = "Heartbeats arrive; the framework has closed the stream, or tries to subscribe.",
        Remedy = "Subscribe again after 5 missed heartbeats; SUBSCRIBED has "
            + "heartbeat_interval_seconds.",
        Source = HttpApi,
    };

    private TimeSpan Limit => (5 * Simulator.Options.HeartbeatInterval) + Seconds(5);

    public override Owed? FindOwed(SeenStream stream) =>
        Now - stream.SilentSince is { } silence && silence <= Limit
            ? new(
                stream.SilenceEntry,
                $"{Name} has not noticed the silence yet, {Progress(silence, Limit)}")
            : null;

    public override void OnTick(SeenStream stream)
    {
        var silence = Now - stream.SilentSince ?? TimeSpan.Zero;
        var severity = silence > Seconds(90) ? Severity.Error : Severity.Warning;
        if (silence <= Limit || _reported == (stream.SilentSince, severity)
            || Framework.Caller.LastAttemptAt > stream.SilentSince)
        {
            return;
        }

        _reported = (stream.SilentSince, severity);
        var message = $"{Name} has not noticed in {Text(silence)} that its stream is dead";
        Report(new("", message, stream.SilenceEntry) { Severity = severity });
    }
}
