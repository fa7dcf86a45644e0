namespace MesosMock.Simulation.Lint;

internal sealed class OfferRescinded : FrameworkRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "OFFER-RESCINDED",
        Severity = Severity.Error,
        Fires = "ACCEPT uses an offer whose RESCIND was sent more than 2 s before.",
        Spares = "No RESCIND was sent; the call was in flight, or repeats one that a fault "
            + "refused; DECLINE.",
        Remedy = "Forget an offer at RESCIND.",
        Source = HttpApi,
    };

    public override LintRuleInfo Info => Definition;

    public override Traffic Watches => Traffic.Use;

    public override void OnCall(in SeenCall seen)
    {
        foreach (var id in seen.Use?.OfferIds ?? [])
        {
            if (Framework.Offers.Find(id) is { Fate: OfferFate.Rescinded } offer
                && Framework.Knows(offer.FateAt))
            {
                var name = Short(id.Value);
                Report(
                    name,
                    $"{Name} used offer {name}, rescinded {Text(Now - offer.FateAt)} before",
                    offer.FateEntry,
                    seen.Entry);
            }
        }
    }
}
