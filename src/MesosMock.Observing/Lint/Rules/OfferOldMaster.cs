namespace MesosMock.Observing.Lint;

internal sealed class OfferOldMaster : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-OLD-MASTER",
        Severity = Severity.Error,
        Fires = "More than 2 s after a new SUBSCRIBED, an ACCEPT uses an older offer.",
        Spares = "The call was in flight; a DECLINE.",
        Remedy = "Drop all offers when SUBSCRIBED arrives.",
        Source = Reconciliation,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Accept;

    protected override bool ExplainsRefusedLaunch => true;

    public override void OnCall(in SeenCall seen)
    {
        foreach (var id in seen.Accept?.OfferIds ?? [])
        {
            if (Framework.Offers.Find(id) is { State: SeenOfferState.Void } offer
                && Framework.Stream is { } stream
                && stream.Id == seen.StreamId
                && Framework.HasReceived(stream.SubscribedAt))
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
