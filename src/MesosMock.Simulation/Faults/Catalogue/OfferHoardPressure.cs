namespace MesosMock.Simulation.Faults;

internal sealed class OfferHoardPressure : Fault, IOfferFault
{
    // How often the set of withheld agents changes.
    private static readonly TimeSpan Turn = TimeSpan.FromSeconds(10);

    private static readonly TypedParameter<bool> Competes = Parameter.Flag(
        "competitor", byDefault: true, "Whether the simulated framework takes its fair share.");

    private static readonly TypedParameter<double> Scarcity = Parameter.Ratio(
        "scarcity", 0.5, "Share of the agents that is not offered at any time.");

    private static readonly TypedParameter<DurationDistribution?> OfferTimeout =
        Parameter.DurationOrNever(
            "offer_timeout", "never", "Age at which an unused offer is rescinded.");

    private BackgroundFramework? _competitor;
    private bool _isWithholding;

    private readonly OfferLifetimes _lifetimes = new();

    // Reported in jenkinsci/mesos-plugin#183 and d2iq-archive/marathon#1931.
    public override FaultDefinition Definition => new()
    {
        Id = "offer.hoard-pressure",
        Rank = 16,
        Title = "Resources are scarce and contended",
        Keywords = "resource shortage, noisy neighbour, noisy neighbor, contention",
        Target = FaultTargetKind.Framework,
        Does = "Resources are scarce. A changing share of the agents is not offered, and with "
            + "finite capacity a simulated framework takes all that it is offered.",
        Must = "Decline unneeded offers at once with a long filter, or suppress when idle. Never "
            + "hold unused offers.",
        Heals = "The competitor leaves with its tasks, and all agents are offered again.",
        Parameters = [Competes, Scarcity, OfferTimeout],
        Ignored = [.. IgnoredParameters.AfterHealing(OfferTimeout)],
        NeedsFiniteCapacity = "its competitor",
    };

    public override bool MayLinger => true;

    public override Blocks BlocksWhenFiring => _lifetimes.Blocks;

    public override void OnArmed()
    {
        _isWithholding = !Rule.Options.DryRun;
        if (Rule.Options.DryRun)
        {
            return;
        }

        if (Value(Competes) && Simulator.Options.Capacity == CapacityMode.Finite)
        {
            var name = $"hoard-pressure-{Rule.Number}";
            _competitor = new BackgroundFramework(
                name,
                cpus: BackgroundFramework.Unlimited,
                memory: BackgroundFramework.Unlimited,
                Simulator);
            _competitor.Subscribe();
        }

        NextTurn();
    }

    public override void Heal()
    {
        _isWithholding = false;
        _competitor?.Leave();
        Simulator.Faults.ReconsiderOffers();
    }

    public bool Withholds(RoleSubscription subscription, Agent agent)
    {
        if (!_isWithholding)
        {
            return false;
        }

        var subject = FaultSubject.Of(subscription.Framework) with { Agent = agent };
        if (!Rule.Concerns(subject))
        {
            return false;
        }

        var elapsed = Simulator.Now - Simulator.Started;
        var turn = elapsed.Ticks / Turn.Ticks;
        var draw = Simulator.Random.Uniform(Rule.Key, (ulong)agent.Index, turn);
        return draw < Value(Scarcity);
    }

    public void OnOffered(Offer offer)
    {
        var subject = FaultSubject.Of(offer);
        var mayFire = _isWithholding || Rule.Options.DryRun;
        if (mayFire && Value(OfferTimeout) is not null && TryFire(subject))
        {
            var timeout = DrawOrNever(OfferTimeout, subject);
            _lifetimes.Note(timeout ?? TimeSpan.MaxValue, Simulator);
            After(timeout, () => Simulator.Faults.RescindIfOpen(offer, OfferOutcome.Expired));
        }
    }

    private void NextTurn()
    {
        Simulator.Faults.ReconsiderOffers();

        // The periods of withholding agents count from the start of the cluster, so a fault rule's
        // first period is shorter.
        var elapsed = Simulator.Now - Simulator.Started;
        After(Turn - TimeSpan.FromTicks(elapsed.Ticks % Turn.Ticks), NextTurn);
    }
}
