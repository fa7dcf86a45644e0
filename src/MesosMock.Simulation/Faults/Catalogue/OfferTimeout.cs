namespace MesosMock.Simulation.Faults;

internal sealed class OfferTimeout : Fault, IOfferFault
{
    private static readonly TypedParameter<DurationDistribution> Timeout = Parameter.Duration(
        "timeout", "5s", "Age at which an offer is rescinded.");

    private static readonly TypedParameter<DurationDistribution> Jitter = Parameter.Duration(
        "jitter", "0s", "Largest random deviation from that age.");

    private readonly OfferLifetimes _lifetimes = new();

    // Reported in HubSpot/Singularity#1622 and jenkinsci/mesos-plugin#183.
    public override FaultDefinition Definition => new()
    {
        Id = "offer.timeout",
        Rank = 33,
        Title = "Offers that are held too long are rescinded",
        Keywords = "offer expiry, stale offer",
        Target = FaultTargetKind.Offer,
        Does = "Offers that are neither accepted nor declined in time are rescinded, as with "
            + "--offer_timeout.",
        Must = "Answer offers promptly, and treat a RESCIND as normal.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Timeout, Jitter],
        Ignored = [.. IgnoredParameters.AfterHealing(Timeout)],
    };

    public override Blocks BlocksWhenFiring => _lifetimes.Blocks;

    public void OnOffered(Offer offer)
    {
        var subject = FaultSubject.Of(offer);
        if (TryFire(subject))
        {
            var age = _lifetimes.Note(AgeOf(subject), Simulator);
            After(age, () => Simulator.Faults.RescindIfOpen(offer, OfferOutcome.Expired));
        }
    }

    private TimeSpan AgeOf(in FaultSubject subject)
    {
        var age = Draw(Timeout, subject);
        var jitter = Draw(Jitter, subject);
        if (jitter > TimeSpan.Zero)
        {
            // The draw is from 0 to 1, so the factor is from -1 to 1.
            var factor = (2 * Rule.Draw("shift", subject.Key)) - 1;
            age += jitter * factor;
        }

        return age > TimeSpan.Zero ? age : TimeSpan.Zero;
    }
}
