using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class OfferInvalid : FrameworkRule
{
    private const string Consequence = "so the master refused it";

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "OFFER-INVALID",
        Severity = Severity.Error,
        Fires = "An ACCEPT names no offer, one offer twice, or an id that the framework was not "
            + "offered.",
        Spares = "An ACCEPT without operations; an offer that may come from a fault or from an "
            + "earlier mock.",
        Remedy = "Copy the id of each offer into offer_ids once, however many tasks use it.",
        Source = MasterValidation,
    };

    public override Traffic Watches => Traffic.Accept;

    protected override bool ExplainsRefusedLaunch => true;

    public override void OnCall(in SeenCall seen)
    {
        if (!seen.IsAccepted || !seen.UsesOffers)
        {
            return;
        }

        if (seen.OfferIds.IsEmpty)
        {
            Report(NoSubject, $"an ACCEPT of {Name} names no offer, {Consequence}", seen.Entry);
            return;
        }

        HashSet<OfferId>? named = seen.OfferIds.Count > 1 ? [] : null;
        foreach (var id in seen.OfferIds)
        {
            var offer = Framework.Offers.Find(id);
            if (offer is null && WasNotOffered(id))
            {
                Report(
                    NoSubject,
                    $"an ACCEPT of {Name} names \"{Short(id.Value)}\", which is none of its "
                        + $"offers, {Consequence}",
                    seen.Entry);
                return;
            }

            if (offer is { IsDisturbed: false, Entry: var offered } && named?.Add(id) is false)
            {
                Report(
                    NoSubject,
                    $"an ACCEPT of {Name} names offer {Short(id.Value)} twice, {Consequence}",
                    offered,
                    seen.Entry);
                return;
            }
        }
    }

    private bool WasNotOffered(OfferId unknown)
    {
        if (Framework.Stream is not { } stream || Framework.Streams.Any(one => one.IsCorrupted))
        {
            return false;
        }

        var looksLikeOffer = unknown.Value.Contains("-O", StringComparison.Ordinal);
        if (!looksLikeOffer)
        {
            return true;
        }

        // An earlier mock with the same seed has made the same ids.
        var mayBeOfEarlierMock =
            Framework.HasUnseenHistory || !Framework.HasReceived(stream.SubscribedAt);
        return !mayBeOfEarlierMock && Framework.Offers.WouldRemember(unknown);
    }
}
