namespace MesosMock.Simulation.Master;

/// <summary>
/// Offers every agent to every framework as if it were alone: one offer per agent, framework and
/// role at a time. Differs from Mesos on purpose: no framework can starve another. CPUs, memory and
/// divisible disks are offered in full whoever uses them. Ports and other names, and disks that are
/// taken whole, are not offered while somebody uses them. Reserved resources are offered only once.
/// </summary>
internal sealed class InfiniteAllocator(Simulator simulator) : Allocator(simulator)
{
    private readonly List<Agent> _candidates = [];

    public override void Add(Agent agent)
    {
        base.Add(agent);
        agent.Unallocated = agent.Total.Limited;
        Reconsider(agent);
    }

    public override void RunFor(Agent agent)
    {
        foreach (var framework in Simulator.FrameworkTable.Known)
        {
            foreach (var subscription in framework.Roles)
            {
                if (Eligibility.IsOpen(subscription))
                {
                    OfferIfEligible(subscription, agent);
                }
            }
        }

        Batch.Send();
    }

    public override void Add(RoleSubscription subscription) => Reconsider(subscription);

    public override void Reconsider(Agent agent)
    {
        foreach (var framework in Simulator.FrameworkTable.Known)
        {
            foreach (var subscription in framework.Roles)
            {
                subscription.Slots.Mark(agent);
            }
        }
    }

    public override void Reconsider(RoleSubscription subscription, Agent agent) =>
        subscription.Slots.Mark(agent);

    public override void Reconsider(RoleSubscription subscription) =>
        subscription.Slots.MarkAll(Simulator.AgentTable.All);

    public override void Run()
    {
        foreach (var framework in Simulator.FrameworkTable.Known)
        {
            OfferCandidates(framework);
        }

        Batch.Send();
    }

    public override void RunFor(Framework framework)
    {
        OfferCandidates(framework);
        Batch.Send();
    }

    public override ResourceSet FreeOf(Agent agent)
    {
        // An agent's free resources are cached, because offers that share one ResourceSet object
        // are encoded only once.
        if (ReferenceEquals(agent.FreeCache.Unallocated, agent.Unallocated))
        {
            return agent.FreeCache.Resources;
        }

        var total = agent.Total.InOfferOrder;
        var isAllFree = agent.Total.Limited.Equals(agent.Unallocated);
        var free = isAllFree
            ? total
            : agent.Unallocated.Add(agent.Total.Unlimited).InOrderOf(total);
        agent.FreeCache = (agent.Unallocated, free);
        return free;
    }

    public override ResourceSet LostSince(Offer offer)
    {
        if (ReferenceEquals(offer.Resources, FreeOf(offer.Agent)))
        {
            return ResourceSet.Empty;
        }

        var limited = offer.Resources.Limited.Unreserved;
        return offer.Agent.Unallocated.Contains(limited)
            ? ResourceSet.Empty
            : limited.Subtract(offer.Agent.Unallocated);
    }

    // The first use of a limited resource allocates all limited resources of the offer. Most tasks
    // use only unlimited ones, and need no bookkeeping.
    public override void Claim(Offer offer, ResourceSet offered, ResourceSet used)
    {
        if (!offer.IsClaimed && !used.Limited.IsEmpty)
        {
            offer.IsClaimed = true;
            offer.Agent.Unallocated = offer.Agent.Unallocated.Subtract(offered.Limited.Unreserved);
        }
    }

    public override ResourceSet Owned(ResourceSet resources) => resources.Limited;

    public override ResourceSet HeldBack(ResourceSet offered) => offered.Reserved.NonShared;

    // With infinite capacity the used part of an offer is offered again at once, so the filter must
    // cover the whole offer.
    protected override ResourceSet Refused(Offer offer, ResourceSet unused) => offer.Resources;

    protected override void OnOfferEnded(Offer offer) =>
        offer.Subscription.Slots.SetOffer(offer.Agent, hasOffer: false);

    private void OfferCandidates(Framework framework)
    {
        foreach (var subscription in framework.Roles)
        {
            if (!Eligibility.IsOpen(subscription) || subscription.Slots.CandidateCount == 0)
            {
                continue;
            }

            _candidates.Clear();
            subscription.Slots.TakeCandidates(_candidates);
            foreach (var agent in _candidates)
            {
                OfferIfEligible(subscription, agent);
            }
        }
    }

    private void OfferIfEligible(RoleSubscription subscription, Agent agent)
    {
        if (Decide(subscription, agent) is (NoOfferCause.None, var resources))
        {
            subscription.Slots.SetOffer(agent, hasOffer: true);
            agent.Unallocated = agent.Unallocated.Subtract(HeldBack(resources));
            Announce(subscription, agent, resources);
        }
    }
}
