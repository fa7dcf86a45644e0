namespace MesosMock.Simulation.Master;

/// <summary>
/// Decides which framework is offered which resources, and tracks the free ones
/// (src/master/allocator/mesos/hierarchical.cpp). Runs at an interval over what changed since the
/// last run, and at once where Mesos does.
/// </summary>
internal abstract class Allocator(Simulator simulator)
{
    private readonly CycleTimer _cycle = new();
    private readonly List<(RoleSubscription Subscription, FilterExpiry Expiry)> _newExpiries = [];

    public OfferPolicy Policy { get; } = new(simulator);

    public SteeredOffers Steering { get; } = new(simulator);

    public Instant NextRun => _cycle.Due;

    protected Simulator Simulator { get; } = simulator;

    protected OfferBatch Batch { get; } = new(simulator);

    public static Allocator For(Simulator simulator) =>
        simulator.Options.Capacity == CapacityMode.Finite
        ? new FiniteAllocator(simulator)
        : new InfiniteAllocator(simulator);

    public void Start()
    {
        Simulator.Timers.Set(_cycle, Simulator.Now + Simulator.Options.AllocationInterval);
        SetFirstWeights();
        if (Simulator.Options.Weights.Count > 0)
        {
            Simulator.WarnOfInfiniteCapacity("A weight");
        }
    }

    /// <summary>After an allocation run without an offer, skips further runs until something can
    /// change.</summary>
    public void SkipIdleRuns(Instant end)
    {
        var due = _cycle.Due;
        var interval = Simulator.Options.AllocationInterval;
        Simulator.Timers.Cancel(_cycle);
        var filterEnd = Simulator.Maintenance.InverseOffers.FindNextFilterEnd();
        Instant[] changes = [end, Simulator.Timers.NextDue ?? end, filterEnd ?? end];
        var runs = Math.Max(0, (changes.Min() - due).Ticks / interval.Ticks);
        Simulator.Metrics.AllocationRuns += runs;
        Simulator.Timers.Set(_cycle, due + TimeSpan.FromTicks(runs * interval.Ticks));
    }

    /// <summary>Tells the allocator that a new leader has recovered its registry
    /// (src/master/master.cpp, _recover).</summary>
    public void OnElected()
    {
        SetFirstWeights();
        Policy.AwaitAgents();
    }

    public virtual void Add(Agent agent) => Policy.OnAdded();

    /// <summary>Removes an agent; none of its resources may be in use.</summary>
    public virtual void Remove(Agent agent)
    {
        Policy.OnRemoved();
        ClearFilters(agent);
    }

    public void ClearFilters(Agent agent)
    {
        foreach (var framework in Simulator.FrameworkTable.Known)
        {
            foreach (var subscription in framework.Roles)
            {
                subscription.Slots.ClearFilters(agent);
            }
        }
    }

    /// <summary>Offers a new or changed agent at once instead of in the next allocation
    /// run.</summary>
    public abstract void RunFor(Agent agent);

    public abstract void Add(RoleSubscription subscription);

    /// <summary>Removes one role of a framework from the allocator; the role's offers are already
    /// removed.</summary>
    public virtual void Remove(RoleSubscription subscription) =>
        subscription.Slots.ClearFilters();

    /// <summary>Marks a changed agent for the next allocation run.</summary>
    public abstract void Reconsider(Agent agent);

    /// <summary>Marks all agents for the next allocation run.</summary>
    public void ReconsiderAll()
    {
        foreach (var agent in Simulator.AgentTable.All)
        {
            Reconsider(agent);
        }
    }

    /// <summary>Marks one agent for the next allocation run, for one role of a framework.</summary>
    public abstract void Reconsider(RoleSubscription subscription, Agent agent);

    /// <summary>Marks all agents for the next allocation run, for one role of a
    /// framework.</summary>
    public abstract void Reconsider(RoleSubscription subscription);

    public void Reconsider(Framework framework)
    {
        foreach (var subscription in framework.Roles)
        {
            Reconsider(subscription);
        }
    }

    /// <summary>Runs an allocation over the agents and roles that changed. Sends one OFFERS event
    /// per framework with new offers.</summary>
    public abstract void Run();

    /// <summary>Whether the given resources are neither offered nor used, ignoring those that
    /// cannot run out.</summary>
    public bool IsFree(Agent agent, ResourceSet resources) =>
        agent.Unallocated.Contains(Exhaustible(resources));

    /// <summary>Whether resources would be free if the agent's offers were rescinded.</summary>
    public bool IsObtainable(Agent agent, ResourceSet resources)
    {
        var obtainable = agent.Unallocated;
        foreach (var offer in agent.Offers)
        {
            obtainable = obtainable.Add(HeldBack(offer.Resources));
        }

        return obtainable.Contains(Exhaustible(resources));
    }

    /// <summary>Allocates an agent's resources to a framework directly, without an offer.</summary>
    public void Take(Framework framework, string role, Agent agent, ResourceSet resources)
    {
        agent.Unallocated = agent.Unallocated.Subtract(Exhaustible(resources));
        Charge(framework, role, resources);
    }

    /// <summary>Resources of an agent are no longer used. The next allocation run offers them
    /// again.</summary>
    public void Release(Framework framework, string role, Agent agent, ResourceSet resources)
    {
        var exhaustible = Exhaustible(resources);
        if (!exhaustible.IsEmpty)
        {
            agent.Unallocated = agent.Unallocated.Add(exhaustible);
            Refund(framework, role, resources);
            Reconsider(agent);
        }
    }

    /// <summary>An operation changes resources of an agent that are offered or in use.</summary>
    public void Convert(Agent agent, ResourceSet consumed, ResourceSet converted)
    {
        agent.Total = agent.Total.Subtract(Owned(consumed)).Add(Owned(converted));
        agent.Unallocated = agent.Unallocated.Subtract(consumed.Shared).Add(converted.Shared);
    }

    public virtual void SetWeight(string role, double weight)
    {
    }

    /// <summary>The resources of an agent that can be offered now, in the order that offers
    /// use.</summary>
    public abstract ResourceSet FreeOf(Agent agent);

    /// <summary>An operation changes free resources of an agent; the next allocation run offers
    /// them.</summary>
    public void ConvertFree(Agent agent, ResourceSet consumed, ResourceSet converted)
    {
        Convert(agent, consumed, converted);
        agent.Unallocated =
            agent.Unallocated.Subtract(Exhaustible(consumed)).Add(Exhaustible(converted));
        Reconsider(agent);
    }

    /// <summary>An agent loses resources that are neither offered nor used.</summary>
    public virtual void Shrink(Agent agent, ResourceSet lost)
    {
        agent.Total = agent.Total.Subtract(lost);
        agent.Unallocated = agent.Unallocated.Subtract(Exhaustible(lost));
        Reconsider(agent);
    }

    /// <summary>Gives an agent its temporarily lost resources back. An absent agent has them when
    /// it re-registers.</summary>
    public virtual void Grow(Agent agent, ResourceSet found)
    {
        agent.Total = agent.Total.Add(found);
        if (agent.IsRegistered)
        {
            agent.Unallocated = agent.Unallocated.Add(Exhaustible(found));
            Reconsider(agent);
        }
    }

    /// <summary>Gives the unused resources of an offer back to the allocator.</summary>
    /// <param name="offer">The offer, already removed from the list.</param>
    /// <param name="unused">The part that is not used.</param>
    /// <param name="refusal">How long the framework refuses the unused resources; null for no
    /// filter.</param>
    public void Recover(Offer offer, ResourceSet unused, TimeSpan? refusal = null)
    {
        OnOfferEnded(offer);
        if (!unused.IsEmpty)
        {
            // An offer holds all its limited resources exclusively only once an ACCEPT has used one
            // of them.
            var freed = offer.IsClaimed ? Exhaustible(unused) : HeldBack(unused);
            offer.Agent.Unallocated = offer.Agent.Unallocated.Add(freed);
            Refund(offer.Framework, offer.Role, unused);
            if (!freed.IsEmpty && !freed.Reserved.IsEmpty)
            {
                // Even with infinite capacity reservations are exclusive, so the role's other
                // frameworks may be waiting for them.
                Reconsider(offer.Agent);
            }

            if (refusal is { } duration && duration > TimeSpan.Zero)
            {
                var expiry = GetOrStartExpiry(offer, duration);
                expiry.Add(offer.Agent, Refused(offer, unused));
            }
        }

        Reconsider(offer.Subscription, offer.Agent);
    }

    /// <summary>
    /// The resources of an offer that others have used since it was made. An ACCEPT that needs
    /// them is treated as if the offer had been rescinded.
    /// </summary>
    public virtual ResourceSet LostSince(Offer offer) => ResourceSet.Empty;

    /// <summary>Records that an ACCEPT uses or converts resources of an offer.</summary>
    /// <param name="offer">The offer, already removed from the list.</param>
    /// <param name="offered">The resources that were left in the offer when it was
    /// accepted.</param>
    /// <param name="used">The resources that are used or created.</param>
    public virtual void Claim(Offer offer, ResourceSet offered, ResourceSet used)
    {
    }

    /// <summary>Closes a batch of offer filters: those made since this method was last called
    /// expire together, role by role.</summary>
    public void EndFilterBatch() => _newExpiries.Clear();

    /// <summary>Clears the filters of a role, as REVIVE and disconnection do.</summary>
    public void ClearFilters(RoleSubscription subscription)
    {
        subscription.Slots.ClearFilters();
        Reconsider(subscription);
    }

    /// <summary>An allocation run outside the interval, such as for a new framework or a
    /// REVIVE.</summary>
    public abstract void RunFor(Framework framework);

    /// <summary>The part of the given resources that is limited on an agent, and so must be
    /// accounted for.</summary>
    public abstract ResourceSet Owned(ResourceSet resources);

    /// <summary>The resources that no other framework is offered as long as an offer holds
    /// them.</summary>
    public virtual ResourceSet HeldBack(ResourceSet offered) => Exhaustible(offered);

    /// <summary>Returns a function that predicts the next allocation run's decisions without making
    /// offers. It is valid until the cluster changes.</summary>
    public virtual Func<RoleSubscription, Agent, OfferDecision> StartDryRun() => Decide;

    /// <summary>The first cause that prevents an offer regardless of the free resources; null for
    /// none.</summary>
    public NoOfferCause? FindCause(RoleSubscription subscription, Agent agent) =>
        Policy.FindCause(agent)
        ?? Eligibility.FindCause(subscription, agent, Simulator)
        ?? Eligibility.FindCause(subscription)
        ?? (Steering.Withholds(subscription.Framework, agent) ? NoOfferCause.Withheld : null);

    /// <summary>Decides whether to offer an agent to a framework's role, by all criteria except
    /// quota.</summary>
    protected OfferDecision Decide(RoleSubscription subscription, Agent agent)
    {
        if (FindCause(subscription, agent) is { } cause)
        {
            return new(cause);
        }

        // Only the allocator for infinite capacity marks that a role already has an offer of an
        // agent.
        if (subscription.Slots.HasOffer(agent))
        {
            return new(NoOfferCause.Unanswered);
        }

        var resources = Eligibility.Strip(
            subscription, FreeOf(agent).AllocatableTo(subscription.Role));
        return Policy.Decide(subscription, agent, resources);
    }

    /// <summary>The resources that an offer filter must block when a framework leaves this part of
    /// an offer unused.</summary>
    protected virtual ResourceSet Refused(Offer offer, ResourceSet unused) => unused;

    protected virtual void Charge(Framework framework, string role, ResourceSet resources)
    {
    }

    protected virtual void Refund(Framework framework, string role, ResourceSet resources)
    {
    }

    protected virtual void OnOfferEnded(Offer offer)
    {
    }

    /// <summary>Creates an offer from resources that the allocator has just marked as
    /// allocated.</summary>
    protected void Announce(RoleSubscription subscription, Agent agent, ResourceSet resources)
    {
        Batch.Add(Simulator.Offers.Add(subscription, agent, resources));
    }

    /// <summary>Sets the roles' initial weights. Those in the registry override those of
    /// <c>--weights</c>.</summary>
    private void SetFirstWeights()
    {
        if (!Simulator.Roles.Weights.IsEmpty)
        {
            return;
        }

        foreach (var (role, weight) in Simulator.Options.Weights)
        {
            Simulator.Roles = Simulator.Roles.With(role, weight);
            SetWeight(role, weight);
        }
    }

    /// <summary>The resources that are not free once they are allocated: all but shared
    /// resources.</summary>
    private ResourceSet Exhaustible(ResourceSet resources) => Owned(resources).NonShared;

    private FilterExpiry GetOrStartExpiry(Offer offer, TimeSpan duration)
    {
        var subscription = offer.Subscription;
        foreach (var (owner, startedExpiry) in _newExpiries)
        {
            if (ReferenceEquals(owner, subscription))
            {
                return startedExpiry;
            }
        }

        // An offer filter shorter than the allocation interval would expire before it could block
        // an offer.
        var interval = Simulator.Options.AllocationInterval;
        var expiry = new FilterExpiry(subscription, Simulator.Timers)
        {
            SetAt = Simulator.Now,
            Origin = offer.Outcome,
        };
        var lifetime = duration > interval ? duration : interval;
        Simulator.Timers.Set(expiry, Simulator.Now + lifetime);
        _newExpiries.Add((subscription, expiry));
        return expiry;
    }

    private sealed class CycleTimer : Timer
    {
        public override bool IsRegular => true;

        public override void Fire(Simulator simulator)
        {
            simulator.Metrics.AllocationRuns++;
            simulator.Allocator.Run();
            simulator.Maintenance.InverseOffers.Offer();
            simulator.Timers.Set(this, simulator.Now + simulator.Options.AllocationInterval);
        }
    }
}
