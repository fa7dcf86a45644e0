namespace MesosMock.Simulation.Faults;

internal sealed class OfferDrought : Fault, IActiveFault, IOfferFault
{
    private static readonly TypedParameter<DurationDistribution?> For = Parameter.DurationOrNever(
        "for", "10m", "How long there are no offers.");

    private readonly HashSet<Framework> _withheld = [];

    // Reported in d2iq-archive/marathon#1935 and jenkinsci/mesos-plugin#161.
    public override FaultDefinition Definition => new()
    {
        Id = "offer.drought",
        Rank = 56,
        Title = "No offers for a while, then many",
        Keywords = "offer starvation",
        Target = FaultTargetKind.Framework,
        Does = "The framework gets no new offers, but keeps its outstanding ones. Afterwards all "
            + "resources are offered at once.",
        Must = "Do not revive in a tight loop, and cope with many offers at once.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [For],
        Ignored = [.. IgnoredParameters.AfterHealing(For)],
    };

    public override bool IsActing => _withheld.Count > 0;

    public override void Heal()
    {
        _withheld.Clear();
        Simulator.Faults.ReconsiderOffers();
    }

    public bool CanAct(in FaultSubject target) =>
        target.Framework is { } framework && !_withheld.Contains(framework);

    public void Act(in FaultSubject target)
    {
        var framework = target.Framework!; // set for this target kind
        _withheld.Add(framework);
        After(DrawOrNever(For, target), () => EndDrought(framework));
    }

    public bool Withholds(RoleSubscription subscription, Agent agent) =>
        _withheld.Contains(subscription.Framework);

    private void EndDrought(Framework framework)
    {
        _withheld.Remove(framework);
        Simulator.Faults.ReconsiderOffers();
    }
}
