namespace MesosMock.Simulation.Faults;

internal sealed class TlsExpire : MasterFault
{
    private static readonly TypedParameter<CertificateFlaw> Flaw = Parameter.Choice(
        "flaw", CertificateFlaw.Expired, "The flaw of the certificate.");

    public override FaultDefinition Definition => new()
    {
        Id = "tls.expire",
        Rank = 72,
        Title = "The TLS certificate expires",
        Keywords = "expired certificate, SSL error, handshake failure",
        Target = FaultTargetKind.Master,
        Does = "New connections to masters and agents get an expired or otherwise invalid "
            + "certificate. Open connections stay open, so a framework may notice much later.",
        Must = "Refuse the connection, tell your operator why, and retry with backoff.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["docs/ssl.md"],
        Parameters = [DurationParameter, Flaw],
        Ignored = [.. IgnoredParameters.AfterHealing(DurationParameter)],
        FindMissingRequirement = options => options.HasTls ? null : "it needs [tls] enabled = true",
    };

    public override Blocks BlocksNow(Framework framework) =>
        IsActing && Simulator.Masters.RefusesCallsOf(framework) ? Blocks.All : Blocks.Nothing;

    protected override Action Begin(in FaultSubject target)
    {
        var flaw = Value(Flaw);
        HttpFaults = HttpFaults with { Certificates = HttpFaults.Certificates.Add(flaw) };
        return Undo;

        void Undo() =>
            HttpFaults = HttpFaults with { Certificates = HttpFaults.Certificates.Remove(flaw) };
    }
}
