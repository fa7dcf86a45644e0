namespace MesosMock.Simulation.Faults;

internal sealed class MasterBadRedirect : MasterFault
{
    private static readonly TypedParameter<BadLocation> Location = Parameter.Choice(
        "location", BadLocation.Loop, "The flaw of the Location header.");

    private static readonly TypedParameter<int> Status = Parameter.Integer(
        "status",
        byDefault: 307,
        min: 301,
        max: 308,
        "HTTP status; after 302, many clients send a GET.");

    // Reported in prometheus-junkyard/mesos_exporter#12 and opentable/nagios-mesos#3.
    public override FaultDefinition Definition => new()
    {
        Id = "master.bad-redirect",
        Rank = 38,
        Title = "Redirects loop or have an invalid location",
        Keywords = "redirect loop, 307, DNS failure",
        Target = FaultTargetKind.Master,
        Does = "With location = loop, every master, even the leader, redirects to the next one; a "
            + "single master redirects to itself. The other values corrupt the redirects of "
            + "followers and of /redirect. Open streams stay open.",
        Must = "Follow only a few redirects in a row, then pause and try another master.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [DurationParameter, Location, Status],
        Ignored = [.. IgnoredParameters.AfterHealing(DurationParameter)],
    };

    public override Blocks BlocksNow(Framework framework) =>
        IsActing && Simulator.Masters.RefusesCallsOf(framework) ? Blocks.All : Blocks.Nothing;

    protected override Action Begin(in FaultSubject target)
    {
        var redirect = new BadRedirect(Value(Location), Value(Status));
        HttpFaults = HttpFaults with { Redirects = HttpFaults.Redirects.Add(redirect) };
        return Undo;

        void Undo() =>
            HttpFaults = HttpFaults with { Redirects = HttpFaults.Redirects.Remove(redirect) };
    }
}
