namespace MesosMock.Simulation.Faults;

internal sealed class ConnRefused : MasterFault
{
    public const string Id = "conn.refused";

    // The fault that refuses connections expires by default, since it may lock out the client that
    // would heal it.
    private static readonly TypedParameter<DurationDistribution?> Lasts =
        Parameter.DurationOrNever("lasts", "5s", "Time until the ports open again.");

    public override FaultDefinition Definition => new()
    {
        Id = Id,
        Rank = 75,
        Title = "Connections are refused",
        Keywords = "connection refused, ECONNREFUSED, master down, master outage",
        Target = FaultTargetKind.Master,
        Does = "The ports of all masters refuse new connections, and a request on an old one gets "
            + "a reset. Open streams stay open. New connections of ctl are refused, too, so give "
            + "the control API a port of its own if time is paused.",
        Must = "Retry with backoff. A call whose connection was refused was not carried out.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["docs/scheduler-http-api.md, Disconnections"],
        Parameters = [Lasts],
        Ignored = [.. IgnoredParameters.AfterHealing(Lasts)],
    };

    protected override TypedParameter<DurationDistribution?> Duration => Lasts;

    public static bool IsEndless(FaultOptions rule) => rule.For is null && rule.Parameters
        .Any(given => given.Key == "lasts" && DurationText.IsNone(given.Value));

    public override Blocks BlocksNow(Framework framework) =>
        IsActing ? Blocks.All : Blocks.Nothing;

    protected override Action Begin(in FaultSubject target)
    {
        HttpFaults = HttpFaults with { PortOutages = HttpFaults.PortOutages + 1 };
        return Undo;

        void Undo() => HttpFaults = HttpFaults with { PortOutages = HttpFaults.PortOutages - 1 };
    }
}
