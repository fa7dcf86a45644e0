namespace MesosMock.Observing.Lint;

internal sealed class OfferTwice : FrameworkRule
{
    private const int DeclinesMin = 3;

    private readonly RecentMap<int> _lateDeclines = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-TWICE",
        Severity = Severity.Error,
        Fires = "An ACCEPT uses an offer that was already accepted or declined. The third "
            + "DECLINE of such an offer is a warning.",
        Spares = "The first call was refused, or got no answer.",
        Remedy = "Answer each offer once. Repeat the answer only if the call has failed.",
        Source = MasterValidation,
    };

    public override Traffic Watches => Traffic.Accept | Traffic.Decline;

    protected override bool ExplainsRefusedLaunch => true;

    public override void OnCall(in SeenCall seen)
    {
        foreach (var id in seen.OfferIds)
        {
            if (Framework.Offers.Find(id)
                is not { State: SeenOfferState.Accepted or SeenOfferState.Declined } offer
                || offer.IsDisturbed)
            {
                continue;
            }

            var name = Short(id.Value);
            var after = offer.State == SeenOfferState.Accepted
                ? "after it had accepted it"
                : "after it had declined it";
            if (seen.Accept is not null)
            {
                Report(name, $"{Name} used offer {name} {after}", offer.StateEntry, seen.Entry);
            }
            else if (seen.IsAccepted && CountDecline(id.Value) == DeclinesMin)
            {
                var message = $"{Name} declined offer {name} {DeclinesMin} times {after}";
                Report(new Claim(NoSubject, message, offer.StateEntry, seen.Entry)
                {
                    Severity = Severity.Warning,
                });
            }
        }
    }

    private int CountDecline(string id)
    {
        var count = _lateDeclines.Find(id) + 1;
        _lateDeclines.Set(id, count);
        return count;
    }
}
