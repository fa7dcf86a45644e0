namespace MesosMock.Simulation.Lint;

internal sealed class SlowReader : FrameworkRule
{
    private TimeSpan? _reported;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SLOW-READER",
        Severity = Severity.Warning,
        Fires = "A framework does not read its healthy stream for 10 s, so that the socket is "
            + "full, but still makes calls.",
        Spares = "A fault affects the stream; the process is stopped, as in a debugger, and makes "
            + "no calls.",
        Remedy = "Read the stream in one thread or task, and handle the events in another.",
        Source = "HubSpot/Singularity#1622",
    };

    public override void OnTick(SeenStream stream)
    {
        if (stream is { StalledSince: { } since, WasDisturbed: false }
            && since != _reported
            && Now - since >= Seconds(10)
            && Framework.LastCallAt > since + WatchedFramework.InFlight)
        {
            _reported = since;
            var message = $"{Name} has not read its stream for {Text(Now - since)}";
            Report("", message, stream.SubscribedEntry);
        }
    }
}
