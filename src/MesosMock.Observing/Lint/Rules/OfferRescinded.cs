namespace MesosMock.Observing.Lint;

internal sealed class OfferRescinded : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-RESCINDED",
        Severity = Severity.Error,
        Fires = "An ACCEPT uses an offer more than 2 s after its RESCIND was sent.",
        Spares = "No RESCIND was sent; the call was in flight, or retries one that a fault "
            + "refused; a DECLINE.",
        Remedy = "Forget an offer when its RESCIND arrives.",
        Source = HttpApi,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Accept;

    protected override bool ExplainsRefusedLaunch => true;

    public override void OnCall(in SeenCall seen)
    {
        foreach (var id in seen.Accept?.OfferIds ?? [])
        {
            if (Framework.Offers.Find(id) is { State: SeenOfferState.Rescinded } offer
                && Framework.HasReceived(offer.StateAt))
            {
                var name = Short(id.Value);
                Report(
                    name,
                    $"{Name} used offer {name}, rescinded {Text(Now - offer.StateAt)} before",
                    offer.StateEntry,
                    seen.Entry);
            }
        }
    }
}
