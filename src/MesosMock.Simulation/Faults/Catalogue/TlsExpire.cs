namespace MesosMock.Simulation.Faults;

internal sealed class TlsExpire : MasterFault
{
    private static readonly TypedParameter<CertificateFlaw> Flaw = Parameter.Choice(
        "flaw", CertificateFlaw.Expired, "What is wrong with the certificate.");

    public override FaultDefinition Definition => new()
    {
        Id = "tls.expire",
        Rank = 72,
        Title = "The certificate runs out",
        Target = FaultTargetKind.Master,
        Does = "New connections to masters and agents get a certificate that has expired, or has "
            + "another flaw. Open connections stay, so a framework may notice it much later.",
        Must = "Refuse the connection, tell its operator why, and try again with backoff.",
        Heals = "New connections get the sound certificate.",
        Evidence = ["docs/ssl.md"],
        Parameters = [DurationParameter, Flaw],
        FindMissingRequirement = options => options.HasTls ? null : "it needs [tls] enabled = true",
    };

    protected override Action Begin(in FaultSubject target)
    {
        var flaw = Value(Flaw);
        HttpFaults = HttpFaults with { Certificates = HttpFaults.Certificates.Add(flaw) };
        return () =>
            HttpFaults = HttpFaults with { Certificates = HttpFaults.Certificates.Remove(flaw) };
    }
}
