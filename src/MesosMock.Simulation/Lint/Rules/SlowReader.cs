namespace MesosMock.Simulation.Lint;

internal sealed class SlowReader : FrameworkRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "SLOW-READER",
        Severity = Severity.Warning,
        Fires = "The socket of a healthy stream has taken no more bytes for 10 s, while the "
            + "framework makes calls.",
        Spares = "A fault is on the stream; the process is stopped, as in a debugger, and makes "
            + "no call either.",
        Remedy = "Read the stream in one place, and work in another.",
        Source = "HubSpot/Singularity#1622",
    };

    private TimeSpan? _reported;

    public override LintRuleInfo Info => Definition;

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
