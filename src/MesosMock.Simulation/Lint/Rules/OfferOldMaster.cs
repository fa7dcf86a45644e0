namespace MesosMock.Simulation.Lint;

internal sealed class OfferOldMaster : FrameworkRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "OFFER-OLD-MASTER",
        Severity = Severity.Error,
        Fires = "ACCEPT uses an offer from before the newest SUBSCRIBED, 2 s after that event.",
        Spares = "The call was in flight; DECLINE.",
        Remedy = "Drop all offers at SUBSCRIBED.",
        Source = Reconciliation,
    };

    public override LintRuleInfo Info => Definition;

    public override Traffic Watches => Traffic.Use;

    public override void OnCall(in SeenCall seen)
    {
        foreach (var id in seen.Use?.OfferIds ?? [])
        {
            if (Framework.Offers.Find(id) is { Fate: OfferFate.Void } offer
                && Framework.Stream is { } stream
                && stream.Id == seen.StreamId
                && Framework.Knows(stream.SubscribedAt))
            {
                var name = Short(id.Value);
                Report(
                    name,
                    $"{Name} used offer {name} of a former subscription",
                    offer.Entry,
                    stream.SubscribedEntry,
                    seen.Entry);
            }
        }
    }
}
