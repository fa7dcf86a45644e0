using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class OfferRescindRace : Fault, IOfferFault, ICallFault
{
    private static readonly TypedParameter<DurationDistribution> RescindAfter = Parameter.Duration(
        "rescind_after", "uniform(0s,2s)", "Age at which the offer is rescinded.");

    private static readonly TypedParameter<RaceKind> Race = Parameter.Choice(
        "race", RaceKind.BeforeAccept, "With silent, no RESCIND event is sent.");

    private readonly OfferLifetimes _lifetimes = new();

    // Reported in HubSpot/Singularity#1008 and d2iq-archive/dcos-commons#864.
    public override FaultDefinition Definition => new()
    {
        Id = "offer.rescind-race",
        Rank = 7,
        Title = "A RESCIND crosses the ACCEPT",
        Keywords = "race condition, stale offer, invalid offer",
        Target = FaultTargetKind.Offer,
        Does = "An offer is rescinded soon after it was made, or just as its ACCEPT arrives. Tasks "
            + "launched on it get TASK_DROPPED (TASK_LOST) with REASON_INVALID_OFFERS.",
        Must = "Forget a rescinded offer at once. Launch again with a new task id, and do not "
            + "count a task failure.",
        Heals = "Pending rescinds are cancelled.",
        Evidence = ["a scheduler of dcos-commons exited at a RESCIND"],
        Parameters = [RescindAfter, Race],
        Ignored =
        [
            IgnoredParameters.With(Race, race => race == RaceKind.OnAccept, RescindAfter),
            .. IgnoredParameters.AfterHealing(RescindAfter),
        ],
    };

    public override Blocks BlocksWhenFiring =>
        Value(Race) == RaceKind.OnAccept ? Blocks.Launches : _lifetimes.Blocks;

    private enum RaceKind
    {
        BeforeAccept,
        OnAccept,
        Silent,
    }

    public void OnOffered(Offer offer)
    {
        var subject = FaultSubject.Of(offer);
        if (Value(Race) != RaceKind.OnAccept && TryFire(subject))
        {
            var age = _lifetimes.Note(Draw(RescindAfter, subject), Simulator);
            After(age, () => Rescind(offer));
        }
    }

    public CallVerdict OnCall(Framework framework, Call call)
    {
        if (Value(Race) == RaceKind.OnAccept)
        {
            foreach (var id in call.Accept?.OfferIds ?? [])
            {
                if (Simulator.Offers.TryFind(id, out var offer) && TryFire(FaultSubject.Of(offer)))
                {
                    Simulator.Offers.Rescind(offer);
                }
            }
        }

        return CallVerdict.Pass;
    }

    private void Rescind(Offer offer)
    {
        if (Value(Race) != RaceKind.Silent)
        {
            Simulator.Faults.RescindIfOpen(offer, OfferOutcome.Rescinded);
        }
        else if (Simulator.Offers.TryFind(offer.Id, out _))
        {
            Simulator.Offers.Discard(offer);
        }
    }
}
