namespace MesosMock.Observing.Lint;

internal sealed class HbIgnored : FrameworkRule
{
    private const int MissedHeartbeatsMax = 5;

    private static readonly TimeSpan Grace = Seconds(5);
    private static readonly TimeSpan ErrorAfter = Seconds(90);

    private (TimeSpan? Since, Severity Severity) _reported;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "HB-IGNORED",
        Severity = Severity.Error,
        Fires = "A framework keeps its stream open although no heartbeat has come for 5 intervals "
            + "plus 5 s. The finding is a warning at first, and an error after 90 s.",
        Spares = "Heartbeats arrive; the framework has closed the stream, or tries to subscribe.",
        Remedy = "Subscribe again after 5 missed heartbeats; SUBSCRIBED has "
            + "heartbeat_interval_seconds.",
        Source = HttpApi,
        DependsOnTime = true,
    };

    private TimeSpan Limit => (MissedHeartbeatsMax * Cluster.Options.HeartbeatInterval) + Grace;

    public override Owed? FindOwed(SeenStream stream)
    {
        if (stream.SilentSince is not { } silentSince || Now - silentSince > Limit)
        {
            return null;
        }

        var progress = Progress(Now - silentSince, Limit);
        return new Owed(stream.SilenceEntry, $"{Name} has not noticed the silence yet, {progress}");
    }

    public override TimeSpan? FindTimeToError(SeenStream stream)
    {
        var isOver = Framework.Caller.LastAttemptAt > stream.SilentSince
            || _reported == (stream.SilentSince, Severity.Error);
        return isOver ? null : Durations.Max(Limit, ErrorAfter) - (Now - stream.SilentSince);
    }

    public override bool IsWaiting(SeenStream stream) => stream.SilentSince is not null;

    public override void OnTick(SeenStream stream)
    {
        if (stream.SilentSince is not { } silentSince)
        {
            return;
        }

        var silence = Now - silentSince;
        var severity = silence > ErrorAfter ? Severity.Error : Severity.Warning;
        var isReported = _reported == (silentSince, severity);
        var hasTriedToSubscribe = Framework.Caller.LastAttemptAt > silentSince;
        if (silence <= Limit || isReported || hasTriedToSubscribe)
        {
            return;
        }

        _reported = (silentSince, severity);
        var message = $"{Name} has not noticed in {Text(silence)} that its stream is dead";
        Report(new Claim(NoSubject, message, stream.SilenceEntry)
        {
            Severity = severity,
            Waited = silence,
        });
    }
}
