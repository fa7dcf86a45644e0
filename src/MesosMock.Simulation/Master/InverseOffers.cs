using MesosMock.Protocol.V1.Allocator;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// The inverse offers that ask frameworks to release agents, and the answers
/// (src/master/master.cpp, Master::inverseOffer; src/master/allocator/mesos/hierarchical.cpp,
/// generateInverseOffers and updateInverseOffer).
/// </summary>
internal sealed class InverseOffers(Simulator simulator)
{
    private readonly Dictionary<(Framework, Agent), Instant> _refusedUntil = [];
    private readonly Dictionary<Agent, List<InverseOfferStatus>> _answers = [];
    private readonly List<Agent> _unavailable = [];

    /// <summary>An agent got or lost a maintenance window; earlier answers to its inverse offers
    /// are forgotten.</summary>
    public void Track(Agent agent)
    {
        if (agent.Unavailability is null)
        {
            _unavailable.Remove(agent);
        }
        else if (!_unavailable.Contains(agent))
        {
            _unavailable.Add(agent);
        }

        // Clear the filters, so that frameworks that already answered get a new inverse offer
        // (hierarchical.cpp, updateUnavailability).
        ClearFilters(agent);
        _answers.Remove(agent);
    }

    /// <summary>When the next inverse offer filter ends; null if none is active. These filters have
    /// no timers.</summary>
    public Instant? FindNextFilterEnd() =>
        _refusedUntil.Values.Where(until => until > simulator.Now).Min(until => (Instant?)until);

    public void Offer()
    {
        if (_unavailable.Count == 0)
        {
            return;
        }

        foreach (var framework in simulator.FrameworkTable.Known.Where(known => known.IsConnected))
        {
            OfferTo(framework);
        }
    }

    /// <summary>Records a framework's answer to an inverse offer, and filters that inverse offer
    /// for some time.</summary>
    public void Answer(
        InverseOffer offer, InverseOfferStatusStatus answer, TimeSpan refused)
    {
        simulator.Offers.RemoveInverse(offer);
        _refusedUntil[(offer.Framework, offer.Agent)] = simulator.Now + refused;
        if (!_answers.TryGetValue(offer.Agent, out var answers))
        {
            answers = [];
            _answers.Add(offer.Agent, answers);
        }

        answers.RemoveAll(earlier => earlier.FrameworkId == offer.Framework.Id);
        answers.Add(new()
        {
            Status = answer,
            FrameworkId = offer.Framework.Id,
            Timestamp = simulator.Now.ToTimeInfo(),
        });
    }

    /// <summary>Each framework's last answer to an agent's inverse offers, oldest first.</summary>
    public IReadOnlyList<InverseOfferStatus> AnswersOf(Agent agent) =>
        _answers.TryGetValue(agent, out var answers) ? answers : [];

    /// <summary>The number of inverse offer filters, including any that have expired.</summary>
    public int FilterCount => _refusedUntil.Count;

    public void ClearFilters(Framework framework) => Clear(key => key.Framework == framework);

    public void ClearFilters(Agent agent) => Clear(key => key.Agent == agent);

    private void Clear(Predicate<(Framework Framework, Agent Agent)> matches)
    {
        foreach (var key in _refusedUntil.Keys.Where(key => matches(key)).ToArray())
        {
            _refusedUntil.Remove(key);
        }
    }

    private void OfferTo(Framework framework)
    {
        var offers = new List<InverseOffer>();
        foreach (var agent in _unavailable)
        {
            if (agent.IsOfferable && NeedsInverseOffer(framework, agent))
            {
                offers.Add(simulator.Offers.AddInverse(framework, agent));
            }
        }

        if (offers.Count > 0)
        {
            var records = offers.Select(offer => offer.View.Record);
            simulator.Send(framework, new()
            {
                Type = EventType.InverseOffers,
                InverseOffers = new() { InverseOffers = [.. records] },
            });
        }
    }

    private bool NeedsInverseOffer(Framework framework, Agent agent)
    {
        if (agent.InverseOffers.Any(open => open.Framework == framework))
        {
            return false;
        }

        if (_refusedUntil.TryGetValue((framework, agent), out var until) && until > simulator.Now)
        {
            return false;
        }

        return agent.Tasks.Any(task => task.Framework == framework && task.HoldsResources)
            || agent.Executors.Any(executor => executor.Framework == framework)
            || agent.Offers.Any(offer => offer.Framework == framework);
    }
}
