namespace MesosMock.Simulation.Master;

/// <summary>
/// One allocation run with quotas: first the guarantees, then the rest by fair sharing, within
/// limits and without the resources that guarantees still need
/// (src/master/allocator/mesos/hierarchical.cpp, both stages of __generateOffers).
/// </summary>
internal sealed class QuotaAllocation
{
    private readonly Simulator _simulator;
    private readonly DrfSorter _shares;
    private readonly Dictionary<string, ResourceQuantities> _consumed = [];
    private readonly Dictionary<(RoleSubscription, Agent), int> _grantIndexes = [];
    private readonly List<(RoleSubscription Subscription, Agent Agent, ResourceSet Resources)>
        _grants = [];

    // The headroom that guarantees still need, and the headroom that is available.
    private ResourceQuantities _requiredHeadroom;
    private ResourceQuantities _availableHeadroom = ResourceQuantities.None;

    public QuotaAllocation(Simulator simulator, DrfSorter shares)
    {
        _simulator = simulator;
        _shares = shares;
        List<ResourceQuantity> missing = [];
        foreach (var (role, quota) in simulator.Roles.Quotas.Where(entry => !entry.Value.IsDefault))
        {
            _consumed[role] = SumConsumption(role);
            missing.AddRange(quota.Guarantees.Subtract(_consumed[role]).Items);
        }

        _requiredHeadroom = ResourceQuantities.Of(missing);
        foreach (var agent in simulator.AgentTable.All.Where(agent => agent.IsRegistered))
        {
            var free = simulator.ResourcePressure.LeftOf(agent);
            _availableHeadroom = _availableHeadroom.Add(Chargeable(free).Quantities);
        }
    }

    /// <summary>The granted resources, one entry per agent and role of a framework.</summary>
    public IReadOnlyList<(RoleSubscription Subscription, Agent Agent, ResourceSet Resources)>
        Grants => _grants;

    /// <summary>First stage of an allocation with quotas: grants roles their unmet
    /// guarantees.</summary>
    public void Guarantee(IReadOnlyList<Agent> agents) => Visit(agents, GrantGuarantee);

    /// <summary>Second stage of an allocation with quotas: fair sharing of what the guarantees
    /// leave.</summary>
    public void Share(IReadOnlyList<Agent> agents) => Visit(agents, GrantShare);

    /// <summary>What both stages of an allocation with quotas would decide if they came to this
    /// role and agent first.</summary>
    public OfferDecision Decide(RoleSubscription subscription, Agent agent)
    {
        if (_simulator.Allocator.FindCause(subscription, agent) is { } cause)
        {
            return new(cause);
        }

        var policy = _simulator.Allocator.Policy;
        var available = AvailableTo(subscription, agent);
        if (!policy.IsAllocatable(subscription, available))
        {
            return new(NoOfferCause.TooLittleFree, available);
        }

        var share = PlanShare(subscription.Role, available);
        var decision = policy.Decide(subscription, agent, share.Resources);
        if (PlanGuarantee(subscription.Role, available) is { } guarantee)
        {
            var first = policy.Decide(subscription, agent, guarantee.Resources);
            decision = first.Cause > decision.Cause ? first : decision;
        }

        if (decision.Cause != NoOfferCause.TooLittleFree)
        {
            return decision;
        }

        var withinLimits = share.OutsideQuota.Add(WithinLimits(subscription.Role, available));
        return policy.IsAllocatable(subscription, withinLimits)
            ? new(NoOfferCause.QuotaGuarantee)
            : new(NoOfferCause.QuotaLimit);
    }

    private void Visit(IReadOnlyList<Agent> agents, Action<RoleSubscription, Agent> stage)
    {
        foreach (var agent in agents.Where(_simulator.Allocator.Policy.MayOffer))
        {
            foreach (var subscription in _shares.SmallestFirst())
            {
                stage(subscription, agent);
            }
        }
    }

    private void GrantGuarantee(RoleSubscription subscription, Agent agent)
    {
        var role = subscription.Role;
        if (PlanGuarantee(role, AvailableTo(subscription, agent)) is { } plan
            && TryGrant(subscription, agent, plan.Resources))
        {
            var consumed = plan.Guaranteed.Add(plan.Extra).Quantities;
            _consumed[role] = Consumed(role).Add(consumed);
            _requiredHeadroom = _requiredHeadroom.Subtract(plan.Guaranteed.Quantities);
            _availableHeadroom = _availableHeadroom.Subtract(consumed);
        }
    }

    /// <returns>Null if these resources add nothing to the role's guarantee.</returns>
    private GrantPlan? PlanGuarantee(string role, ResourceSet available)
    {
        var quota = _simulator.Roles.QuotaOf(role);
        var missing = quota.Guarantees.Subtract(Consumed(role));
        if (missing.IsEmpty || available.IsEmpty)
        {
            return null;
        }

        var chargeable = Chargeable(available);
        var guaranteed = chargeable.ShrinkTo(name => missing[name]);
        if (guaranteed.IsEmpty)
        {
            return null;
        }

        var consumedWithGuarantee = Consumed(role).Add(guaranteed.Quantities);
        var remainingLimits = quota.Limits.Subtract(consumedWithGuarantee);
        var beyondGuarantee = chargeable.Subtract(guaranteed);
        var withinLimits = beyondGuarantee.ShrinkTo(remainingLimits.Find);
        var extra = LeaveHeadroom(withinLimits);
        var uncharged = available.Subtract(chargeable).Items.ToArray();
        var outsideQuota = ResourceSet.Of(uncharged.Where(
            item => item.Key.ReservationRole is null || item.Key.ReservationRole == role));
        return new(guaranteed, outsideQuota, extra);
    }

    private void GrantShare(RoleSubscription subscription, Agent agent)
    {
        var role = subscription.Role;
        var quota = _simulator.Roles.QuotaOf(role);
        var available = AvailableTo(subscription, agent);
        if (available.IsEmpty)
        {
            return;
        }

        var plan = PlanShare(role, available);
        if (TryGrant(subscription, agent, plan.Resources))
        {
            if (!quota.IsDefault)
            {
                _consumed[role] = Consumed(role).Add(plan.Extra.Quantities);
            }

            _availableHeadroom = _availableHeadroom.Subtract(plan.Extra.Quantities);
        }
    }

    private GrantPlan PlanShare(string role, ResourceSet available)
    {
        var outsideQuota = available.Subtract(Chargeable(available));
        return new(ResourceSet.Empty, outsideQuota, LeaveHeadroom(WithinLimits(role, available)));
    }

    /// <summary>The part of some resources that counts for quotas and that the role's quota limits
    /// still allow.</summary>
    private ResourceSet WithinLimits(string role, ResourceSet available)
    {
        var remainingLimits = _simulator.Roles.QuotaOf(role).Limits.Subtract(Consumed(role));
        return Chargeable(available).ShrinkTo(remainingLimits.Find);
    }

    /// <summary>The resources of an agent that the role may be offered; may be empty.</summary>
    private ResourceSet AvailableTo(RoleSubscription subscription, Agent agent)
    {
        if (_simulator.Allocator.FindCause(subscription, agent) is not null)
        {
            return ResourceSet.Empty;
        }

        var available = _simulator.Allocator.FreeOf(agent).AllocatableTo(subscription.Role);
        return _simulator.Allocator.Policy.IsAllocatable(subscription, available)
            ? Eligibility.Strip(subscription, available)
            : ResourceSet.Empty;
    }

    /// <summary>The part of the given resources that is not needed as headroom for quota
    /// guarantees.</summary>
    private ResourceSet LeaveHeadroom(ResourceSet resources)
    {
        if (_requiredHeadroom.IsEmpty || resources.IsEmpty)
        {
            return resources;
        }

        var spare = _availableHeadroom.Subtract(_requiredHeadroom);
        return resources.ShrinkTo(name => spare[name]);
    }

    private bool TryGrant(RoleSubscription subscription, Agent agent, ResourceSet resources)
    {
        if (!_simulator.Allocator.Policy.Decide(subscription, agent, resources).IsOffer)
        {
            return false;
        }

        _simulator.Allocator.Take(
            subscription.Framework, subscription.Role, agent, resources);
        if (_grantIndexes.TryGetValue((subscription, agent), out var index))
        {
            var granted = _grants[index];
            _grants[index] = granted with { Resources = granted.Resources.Add(resources) };
        }
        else
        {
            _grantIndexes.Add((subscription, agent), _grants.Count);
            _grants.Add((subscription, agent, resources));
        }

        return true;
    }

    private ResourceQuantities Consumed(string role) =>
        _consumed.GetValueOrDefault(role, ResourceQuantities.None);

    /// <summary>A role's consumed quota: its reservations, used or not, and all else that it uses
    /// or is offered.</summary>
    private ResourceQuantities SumConsumption(string role)
    {
        var usage = new RoleUsage(_simulator, role);
        var sum = ResourceQuantities.None;
        foreach (var agent in _simulator.AgentTable.All.Where(agent => agent.IsRegistered))
        {
            var reserved = agent.Total.Items.ToArray().Where(
                item => item.Key.ReservationRole is { } holder && usage.Includes(holder));
            var usedOrOffered = agent.UsedByRole
                .Concat(agent.Offers.Select(offer => (offer.Role, offer.Resources)))
                .Where(used => usage.Includes(used.Role));
            sum = sum.Add(ResourceQuantities.From(reserved));
            foreach (var used in usedOrOffered)
            {
                sum = sum.Add(Chargeable(used.Resources).Quantities);
            }
        }

        return sum;
    }

    /// <summary>The resources that count for quotas: unreserved scalars that are not
    /// revocable.</summary>
    private static ResourceSet Chargeable(ResourceSet resources) => ResourceSet.Of(
        resources.Unreserved.NonRevocable.Items.ToArray()
            .Where(item => item.Key.Kind == Protocol.V1.ValueKind.Scalar));

    /// <summary>The resources that one stage of an allocation with quotas would grant.</summary>
    /// <param name="Guaranteed">The part that meets the role's guarantee.</param>
    /// <param name="OutsideQuota">The part that counts for no quota.</param>
    /// <param name="Extra">The part beyond the guarantee, within the role's limits.</param>
    private sealed record GrantPlan(
        ResourceSet Guaranteed, ResourceSet OutsideQuota, ResourceSet Extra)
    {
        public ResourceSet Resources => Guaranteed.Add(OutsideQuota).Add(Extra);
    }
}
