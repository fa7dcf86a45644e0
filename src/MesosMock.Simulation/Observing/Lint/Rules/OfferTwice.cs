namespace MesosMock.Simulation.Lint;

internal sealed class OfferTwice : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-TWICE",
        Severity = Severity.Error,
        Fires = "An ACCEPT uses an offer that was already accepted or declined.",
        Spares = "The first call was refused, or got no answer.",
        Remedy = "Remove the offer from your list when you send the call.",
        Source = MasterValidation,
    };

    public override Traffic Watches => Traffic.Accept;

    public override void OnCall(in SeenCall seen)
    {
        foreach (var id in seen.Accept?.OfferIds ?? [])
        {
            if (Framework.Offers.Find(id)
                is { State: SeenOfferState.Accepted or SeenOfferState.Declined } offer
                && !offer.IsDisturbed)
            {
                var name = Short(id.Value);
                var verb = offer.State == SeenOfferState.Accepted ? "accepted" : "declined";
                Report(
                    name,
                    $"{Name} used offer {name} after it had {verb} it",
                    offer.StateEntry,
                    seen.Entry);
            }
        }
    }
}
