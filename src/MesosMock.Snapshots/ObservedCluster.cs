namespace MesosMock.Snapshots;

/// <summary>A cluster together with its observers, as every host runs it. Only here do the two
/// meet: the simulator notifies the observers, and snapshots read both.</summary>
internal sealed class ObservedCluster : Cluster
{
    // With more agents than this, the console's board shows no agent cards.
    private const int CardsMax = 300;

    /// <summary>Creates a cluster whose agents are registered from the start.</summary>
    /// <param name="options">The settings of the cluster; must be valid.</param>
    /// <param name="start">The start of simulated time.</param>
    /// <param name="journal">Stores the journal; null for none.</param>
    public ObservedCluster(ClusterOptions options, Instant start, IJournal? journal = null)
        : base(options, start, journal, static facts => new Observers(facts))
    {
        Observers = (Observers)Simulator.Observers;
    }

    public Observers Observers { get; }

    public override ObservedView View => ObservedView.Of(Simulator, Observers);

    /// <summary>A snapshot that also has the timeline, the ended offers, and the reasons why
    /// frameworks get no offers.</summary>
    /// <param name="described">The id of the agent or framework to describe; null for none.</param>
    public ObservedView ViewForConsole(string? described = null)
    {
        // The health comes first, so that the stories show the same poll.
        var health = Observers.ObserveHealth();
        return View with
        {
            OfferReport = ReportOffers(described),
            Timeline = Observers.Timeline?.Read(),
            Tested = Observers.ObserveTested(),
            Health = health,
            NextUndo = KeyActions.FindNextUndo(this),
        };
    }

    /// <param name="described">The id of the agent or framework to describe; null for none.</param>
    public OfferReport ReportOffers(string? described)
    {
        var reasons = Observers.ExplainOffers();
        var agents = reasons.Agents.Take(CardsMax + 1).ToArray();
        return new()
        {
            Ended = Simulator.Offers.History.TakeViews(),
            Agents = agents.Length > CardsMax ? [] : [.. agents.Select(reasons.Abbreviate)],
            Warnings = [.. new LaunchReasons(reasons, Observers).FindWarnings()],
            Description = described is null ? null : reasons.Describe(described),
        };
    }
}
