namespace MesosMock.Observing.Lint;

internal sealed class SlowReader : FrameworkRule
{
    private static readonly TimeSpan Limit = Seconds(10);

    private TimeSpan? _reportedStall;

    // Reported in HubSpot/Singularity#1622.
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SLOW-READER",
        Severity = Severity.Warning,
        Fires = "A framework does not read its healthy stream for 10 s, so that the socket is "
            + "full, but still makes calls.",
        Spares = "A fault affects the stream; the process is stopped, as in a debugger, and makes "
            + "no calls.",
        Remedy = "Read the stream in one thread or task, and handle the events in another.",
        Source = "seen in Singularity",
        DependsOnTime = true,
    };

    public override bool IsWaiting(SeenStream stream) => stream.StalledSince is not null;

    public override void OnTick(SeenStream stream)
    {
        if (stream.WasDisturbed || stream.StalledSince is not { } since || since == _reportedStall)
        {
            return;
        }

        var stillMakesCalls = Framework.LastCallAt is { } lastCallAt
            && lastCallAt > since + WatchedFramework.InFlight;
        if (stillMakesCalls && Now - since >= Limit)
        {
            _reportedStall = since;
            var message = $"{Name} has not read its stream for {Text(Now - since)}";
            Report(new Claim(NoSubject, message, stream.SubscribedEntry) { Waited = Limit });
        }
    }
}
