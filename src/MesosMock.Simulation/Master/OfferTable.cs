using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>The outstanding offers and inverse offers. Each is removed exactly once.</summary>
internal sealed class OfferTable(Simulator simulator) : IOfferFacts
{
    private readonly Dictionary<long, Offer> _offers = [];
    private readonly Dictionary<long, InverseOffer> _inverseOffers = [];

    public int Count => _offers.Count;

    public OfferHistory History { get; } = new();

    IdGenerator IOfferFacts.Ids => simulator.Ids;

    public Offer Add(RoleSubscription subscription, Agent agent, ResourceSet resources)
    {
        var offer = new Offer(simulator.Ids, subscription, agent, resources)
        {
            MadeAt = simulator.Now,
        };
        _offers.Add(offer.Number, offer);
        offer.PageSlot = offer.Framework.Offers.Add(offer);
        agent.Offers.Add(offer);
        simulator.Metrics.Offer(offer.Role, resources, sign: 1);
        OnChanged(offer.Framework, agent);
        if (simulator.Options.OfferTimeout is { } age)
        {
            ExpireAfter(offer, age);
        }

        FaultInjector.Offered(simulator.Faults.Offers, offer);
        return offer;
    }

    public bool TryFind(OfferId id, [NotNullWhen(true)] out Offer? offer)
    {
        offer = null;
        return simulator.Ids.TryReadOfferNumber(id, out var number)
            && _offers.TryGetValue(number, out offer);
    }

    /// <summary>Removes an offer from the list; the caller handles its resources.</summary>
    public void Remove(
        Offer offer, OfferOutcome outcome, TimeSpan? filter = null, OfferUse? use = null)
    {
        offer.Outcome = outcome;
        if (!offer.Framework.IsPhantom)
        {
            History.Add(offer, simulator.Now, filter, use);
        }

        var wasRemoved = _offers.Remove(offer.Number);
        Invariant.Holds(wasRemoved);
        offer.Framework.Offers.Remove(offer.PageSlot);
        offer.PageSlot = default;
        offer.Agent.Offers.Remove(offer);
        simulator.Metrics.Offer(offer.Role, offer.Resources, sign: -1);
        OnChanged(offer.Framework, offer.Agent);
        simulator.Timers.Cancel(offer.Timeout);
    }

    public InverseOffer AddInverse(Framework framework, Agent agent)
    {
        var number = simulator.Ids.NewOfferNumber();
        var offer = new InverseOffer(number, simulator.Ids.OfferIdOf(number), framework, agent)
        {
            MadeAt = simulator.Now,
        };
        _inverseOffers.Add(number, offer);
        framework.InverseOffers.AddLast(offer.InFramework);
        agent.InverseOffers.AddLast(offer.InAgent);
        OnChanged(framework, agent);
        if (simulator.Options.OfferTimeout is { } age)
        {
            offer.Timeout = new InverseOfferTimeout(offer);
            simulator.Timers.Set(offer.Timeout, simulator.Now + age);
        }

        return offer;
    }

    public bool TryFindInverse(OfferId id, [NotNullWhen(true)] out InverseOffer? offer)
    {
        offer = null;
        return simulator.Ids.TryReadOfferNumber(id, out var number)
            && _inverseOffers.TryGetValue(number, out offer);
    }

    public void RemoveInverse(InverseOffer offer)
    {
        var wasRemoved = _inverseOffers.Remove(offer.Number);
        Invariant.Holds(wasRemoved);
        offer.Framework.InverseOffers.Remove(offer.InFramework);
        offer.Agent.InverseOffers.Remove(offer.InAgent);
        OnChanged(offer.Framework, offer.Agent);
        simulator.Timers.Cancel(offer.Timeout);
    }

    ResourceSet IOfferFacts.FreeOf(Agent agent) => simulator.Allocator.FreeOf(agent);

    NoOfferCause? IOfferFacts.FindCause(RoleSubscription role, Agent agent) =>
        simulator.Allocator.FindCause(role, agent);

    OfferReasons IOfferFacts.Explain(
        Func<Framework, IEnumerable<FrameworkRefusal>> findRefusals) =>
        new(simulator, findRefusals);

    private sealed class OfferTimeout(Offer offer) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            simulator.Offers.Rescind(offer, outcome: OfferOutcome.Expired);
            simulator.Observers.OnOfferUnused(offer);
        }
    }

    private sealed class InverseOfferTimeout(InverseOffer offer) : Timer
    {
        public override void Fire(Simulator simulator) => simulator.Offers.RescindInverse(offer);
    }

    /// <summary>
    /// The master rescinds an offer and sends RESCIND (src/master/master.cpp, rescindOffer).
    /// </summary>
    /// <param name="offer">The offer.</param>
    /// <param name="refusal">How long the framework is not offered these resources again; null for
    /// no filter.</param>
    /// <param name="outcome">The outcome that the offer history records.</param>
    public void Rescind(
        Offer offer, TimeSpan? refusal = null, OfferOutcome outcome = OfferOutcome.Rescinded)
    {
        Remove(offer, outcome, refusal);
        offer.Framework.Metrics.OffersRescinded++;
        simulator.Send(offer.Framework, new()
        {
            Type = Protocol.V1.Scheduler.EventType.Rescind,
            Rescind = new() { OfferId = offer.Id },
        });
        simulator.Allocator.Recover(offer, offer.Resources, refusal);
    }

    /// <summary>The master takes an offer back without sending RESCIND.</summary>
    public void Discard(Offer offer)
    {
        Remove(offer, OfferOutcome.Discarded);
        simulator.Allocator.Recover(offer, offer.Resources);
    }

    public void ExpireAfter(Offer offer, TimeSpan age)
    {
        offer.Timeout ??= new OfferTimeout(offer);
        simulator.Timers.Set(offer.Timeout, simulator.Now + age);
    }

    public void RescindInverse(InverseOffer offer)
    {
        RemoveInverse(offer);
        simulator.Send(offer.Framework, new()
        {
            Type = Protocol.V1.Scheduler.EventType.RescindInverseOffer,
            RescindInverseOffer = new() { InverseOfferId = offer.Id },
        });
    }

    public void RescindAll(Agent agent)
    {
        while (agent.Offers.First is { } offer)
        {
            Rescind(offer);
        }

        while (agent.InverseOffers.First is { } node)
        {
            RescindInverse(node.Value);
        }
    }

    /// <summary>Removes a framework's offers and inverse offers without sending events.</summary>
    public void DiscardAll(Framework framework)
    {
        while (framework.Offers.First is { } offer)
        {
            Discard(offer);
        }

        while (framework.InverseOffers.First is { } node)
        {
            RemoveInverse(node.Value);
        }
    }

    private static void OnChanged(Framework framework, Agent agent)
    {
        framework.Changed();
        agent.Changed();
    }
}
