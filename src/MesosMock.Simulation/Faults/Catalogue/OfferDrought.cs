namespace MesosMock.Simulation.Faults;

internal sealed class OfferDrought : Fault, IActiveFault, IOfferFault
{
    private static readonly TypedParameter<DurationDistribution?> For = Parameter.DurationOrNever(
        "for", "10m", "How long there are no offers.");

    private readonly HashSet<Framework> _dry = [];

    public override FaultDefinition Definition => new()
    {
        Id = "offer.drought",
        Rank = 56,
        Title = "No offers for a while, then many",
        Target = FaultTargetKind.Framework,
        Does = "The framework gets no new offers, and keeps those that it has. Afterwards "
            + "everything is offered at once.",
        Must = "Wait without reviving in a tight loop, and cope with the flood.",
        Heals = "Everything is offered again.",
        Evidence = ["d2iq-archive/marathon#1935", "jenkinsci/mesos-plugin#161"],
        Parameters = [For],
    };

    public override void Heal()
    {
        _dry.Clear();
        Simulator.Faults.ReconsiderOffers();
    }

    public bool CanAct(in FaultSubject target) =>
        target.Framework is { } framework && !_dry.Contains(framework);

    public void Act(in FaultSubject target)
    {
        var framework = target.Framework!; // set for this target kind
        _dry.Add(framework);
        After(DrawOrNever(For, target), () => Rain(framework));
    }

    public bool Withholds(RoleSubscription subscription, Agent agent) =>
        _dry.Contains(subscription.Framework);

    private void Rain(Framework framework)
    {
        _dry.Remove(framework);
        Simulator.Faults.ReconsiderOffers();
    }
}
