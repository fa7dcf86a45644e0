namespace MesosMock.Simulation.Master;

/// <summary>The agents to which a scenario limits the offers, so that tasks share one. To a
/// framework the other agents look busy, so this is no failure and has no story.</summary>
internal sealed class SteeredOffers(Simulator simulator)
{
    /// <summary>The real time in which a framework answers an offer that it does not hold.
    /// </summary>
    public static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(2);

    // The indexes of the agents that are offered; null for all.
    private HashSet<int>? _offered;

    public bool Withholds(Framework framework, Agent agent) =>
        _offered is not null && !_offered.Contains(agent.Index) && !framework.IsPhantom;

    /// <summary>Whether the framework keeps an offer for later.</summary>
    public bool IsHeld(Offer offer) =>
        simulator.Now - offer.MadeAt > AnswerTime * simulator.Clock.Speed;

    /// <summary>The held offers of withheld agents. A younger one is left alone, since its ACCEPT
    /// may be on the way.</summary>
    public IEnumerable<Offer> FindOffersToRescind() => simulator.AgentTable.All
        .SelectMany(agent => agent.Offers)
        .Where(offer => Withholds(offer.Framework, offer.Agent) && IsHeld(offer));

    public void Apply(Command.SteerOffers command)
    {
        _offered = command.Agents?.ToHashSet();
        foreach (var offer in FindOffersToRescind().ToList())
        {
            simulator.Offers.Rescind(offer);
        }

        simulator.Allocator.ReconsiderAll();
        if (_offered is null)
        {
            // The scenario waits for the answers before it hits a job, which may be over soon.
            simulator.Allocator.Run();
        }
    }
}
