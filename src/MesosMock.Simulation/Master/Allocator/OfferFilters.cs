using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>The allocator's per-agent state for one role of one framework: offer filters, and
/// whether the next allocation run considers the agent. Unchanged agents cost nothing.</summary>
internal sealed class AgentSlots
{
    private const int PageSize = 32;

    private readonly List<Agent> _candidates = [];

    // The slots by agent index. They are in pages, so that those of former agents can be freed.
    private Slot[]?[] _pages = [];

    public int FilterCount { get; private set; }

    public int CandidateCount => _candidates.Count;

    public void MarkAll(IReadOnlyList<Agent> agents)
    {
        for (var i = 0; i < agents.Count; i++)
        {
            Mark(agents[i]);
        }
    }

    public void Mark(Agent agent)
    {
        ref var slot = ref At(agent.Index);
        if (!slot.IsCandidate)
        {
            slot.IsCandidate = true;
            _candidates.Add(agent);
        }
    }

    /// <summary>Takes all agents that are marked for the next allocation run, in the order in which
    /// they were marked.</summary>
    public void TakeCandidates(List<Agent> into)
    {
        into.AddRange(_candidates);
        foreach (var agent in _candidates)
        {
            At(agent.Index).IsCandidate = false;
        }

        _candidates.Clear();
    }

    public bool HasOffer(Agent agent) => Read(agent.Index).HasOffer;

    public void SetOffer(Agent agent, bool hasOffer) => At(agent.Index).HasOffer = hasOffer;

    public OfferFilter? Filter(Agent agent) => Read(agent.Index).Filter;

    public bool IsFiltered(Agent agent, ResourceSet resources) =>
        Filter(agent) is { } filter && filter.Blocks(resources);

    public void AddFilter(Agent agent, OfferFilter filter)
    {
        ref var slot = ref At(agent.Index);
        slot.Filter = filter with { Next = slot.Filter };
        FilterCount++;
    }

    /// <summary>Removes one offer filter; returns whether it still existed.</summary>
    public bool RemoveFilter(Agent agent, ResourceSet refused, FilterExpiry expiry)
    {
        ref var slot = ref At(agent.Index);
        for (var filter = slot.Filter; filter is not null; filter = filter.Next)
        {
            if (ReferenceEquals(filter.Refused, refused) && ReferenceEquals(filter.Expiry, expiry))
            {
                slot.Filter = slot.Filter!.Without(filter); // the chain holds at least this one
                FilterCount--;
                return true;
            }
        }

        return false;
    }

    public void ClearFilters(Agent agent) => Clear(ref At(agent.Index));

    public void ClearFilters()
    {
        foreach (var page in _pages)
        {
            foreach (ref var slot in page.AsSpan())
            {
                Clear(ref slot);
            }
        }
    }

    /// <summary>Lets go of forgotten agents, and frees the pages that say nothing.</summary>
    public void Trim()
    {
        foreach (var agent in _candidates.Where(agent => agent.IsForgotten))
        {
            At(agent.Index).IsCandidate = false;
        }

        _candidates.RemoveAll(agent => agent.IsForgotten);
        foreach (ref var page in _pages.AsSpan())
        {
            if (page is not null && Array.TrueForAll(page, slot => slot.IsEmpty))
            {
                page = null;
            }
        }
    }

    private void Clear(ref Slot slot)
    {
        for (var filter = slot.Filter; filter is not null; filter = filter.Next)
        {
            filter.Expiry.OnFilterCleared();
            FilterCount--;
        }

        slot.Filter = null;
    }

    private Slot Read(int index)
    {
        var number = index / PageSize;
        return number < _pages.Length && _pages[number] is { } page
            ? page[index % PageSize]
            : default;
    }

    private ref Slot At(int index)
    {
        var number = index / PageSize;
        if (number >= _pages.Length)
        {
            var sparePages = number / 8;
            Array.Resize(ref _pages, number + 1 + sparePages);
        }

        var page = _pages[number] ??= new Slot[PageSize];
        return ref page[index % PageSize];
    }

    private struct Slot
    {
        public OfferFilter? Filter;
        public bool HasOffer;
        public bool IsCandidate;

        public readonly bool IsEmpty => Filter is null && !HasOffer && !IsCandidate;
    }
}

/// <summary>Expires the offer filters that one call made for one role. They share a timer, because
/// a call may decline ten thousand offers. It is set only while one of them is left.</summary>
internal sealed class FilterExpiry(RoleSubscription subscription, TimerQueue timers) : Timer
{
    private readonly List<(Agent Agent, ResourceSet Refused)> _refused = [];
    private int _activeFilters;

    public Instant SetAt { get; init; }

    /// <summary>How the offers that led to these offer filters ended, such as by a
    /// DECLINE.</summary>
    public OfferOutcome Origin { get; init; }

    public void Add(Agent agent, ResourceSet refused)
    {
        _refused.Add((agent, refused));
        _activeFilters++;
        subscription.Slots.AddFilter(agent, new OfferFilter(refused, this));
    }

    /// <summary>Notes that one of this timer's offer filters was cleared before it
    /// expired.</summary>
    public void OnFilterCleared()
    {
        _activeFilters--;
        if (_activeFilters == 0)
        {
            timers.Cancel(this);
        }
    }

    public override void Fire(Simulator simulator)
    {
        foreach (var (agent, refused) in _refused)
        {
            if (subscription.Slots.RemoveFilter(agent, refused, this))
            {
                simulator.Allocator.Reconsider(subscription, agent);
            }
        }
    }
}

/// <summary>An offer filter: resources of one agent that a framework has temporarily refused for
/// one role.</summary>
/// <param name="Refused">The refused resources; more or other resources are not blocked.</param>
/// <param name="Expiry">The timer that ends the filter.</param>
internal sealed record OfferFilter(ResourceSet Refused, FilterExpiry Expiry)
{
    public OfferFilter? Next { get; init; }

    /// <summary>Whether this filter or an older one blocks an offer.</summary>
    public bool Blocks(ResourceSet offered)
    {
        for (var filter = this; filter is not null; filter = filter.Next)
        {
            if (filter.Covers(offered))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>The last to expire of the filters that block an offer; null for none.</summary>
    public FilterExpiry? FindLastExpiry(ResourceSet offered)
    {
        FilterExpiry? last = null;
        for (var filter = this; filter is not null; filter = filter.Next)
        {
            if (filter.Covers(offered) && (last is null || filter.Expiry.Due > last.Due))
            {
                last = filter.Expiry;
            }
        }

        return last;
    }

    public OfferFilter? Without(OfferFilter expired)
    {
        if (ReferenceEquals(this, expired))
        {
            return Next;
        }

        var olderFilters = Next?.Without(expired);
        return this with { Next = olderFilters };
    }

    private bool Covers(ResourceSet offered) =>
        ReferenceEquals(Refused, offered) || Refused.Contains(offered);
}

/// <summary>How long `Filters.refuse_seconds` blocks offers.</summary>
internal static class RefusalPeriod
{
    /// <summary>Mesos's default of <c>refuse_seconds</c>, also used for negative values.</summary>
    private const double SecondsDefault = 5;

    /// <summary>Mesos limits a filter to 365 days.</summary>
    private const double SecondsMax = 365 * 24 * 60 * 60;

    /// <param name="filters">The filters of a call; null means the default.</param>
    public static TimeSpan Of(Filters? filters)
    {
        var seconds = filters?.RefuseSeconds ?? SecondsDefault;
        return TimeSpan.FromSeconds(seconds switch
        {
            >= 0 and <= SecondsMax => seconds,
            > SecondsMax => SecondsMax,
            _ => SecondsDefault,
        });
    }
}

/// <summary>
/// Whether a framework may be offered an agent, and which of its resources
/// (src/master/allocator/mesos/hierarchical.cpp, __generateAllocations and its helpers).
/// </summary>
internal static class Eligibility
{
    public static bool IsOpen(RoleSubscription subscription) => FindCause(subscription) is null;

    /// <summary>Why a role is offered no agent's resources at all; null if it may get
    /// offers.</summary>
    public static NoOfferCause? FindCause(RoleSubscription subscription) => subscription switch
    {
        { Framework.IsStarved: true } => NoOfferCause.OffersStopped,
        { Framework.IsConnected: false } => NoOfferCause.Disconnected,
        { IsSuppressed: true } => NoOfferCause.Suppressed,
        _ => null,
    };

    /// <summary>Why an agent may not be offered to a framework's role; null if it may.</summary>
    public static NoOfferCause? FindCause(
        RoleSubscription subscription, Agent agent, Simulator simulator)
    {
        if (FindMismatch(subscription, agent, simulator.Options) is { } mismatch)
        {
            return mismatch;
        }

        var rule = FaultInjector.FindWithholding(simulator.Faults.Offers, subscription, agent);
        return rule is null ? null : NoOfferCause.Fault;
    }

    /// <summary>The capability or constraint that excludes an agent; null for none.</summary>
    public static NoOfferCause? FindMismatch(
        RoleSubscription subscription, Agent agent, ClusterOptions options)
    {
        var framework = subscription.Framework;
        if (agent.HasGpus
            && options.FilterGpuResources
            && !framework.Has(Capabilities.GpuResources))
        {
            return NoOfferCause.LacksGpuResources;
        }

        // An agent is remote only if the master has a region, too.
        if (!framework.Has(Capabilities.RegionAware) && agent.IsRemote)
        {
            return NoOfferCause.LacksRegionAware;
        }

        var isExcluded = framework.Constraints.IsExcluded(subscription.Role, agent.Info);
        return isExcluded ? NoOfferCause.Constraint : null;
    }

    /// <summary>The part of some resources that the framework's capabilities allow.</summary>
    public static ResourceSet Strip(RoleSubscription subscription, ResourceSet resources)
    {
        var framework = subscription.Framework;
        if (!framework.Has(Capabilities.RevocableResources))
        {
            resources = resources.NonRevocable;
        }

        if (!framework.Has(Capabilities.SharedResources))
        {
            resources = resources.NonShared;
        }

        return framework.Has(Capabilities.ReservationRefinement) ? resources : resources.Unrefined;
    }
}
