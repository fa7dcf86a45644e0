namespace MesosMock.Simulation.Master;

/// <summary>
/// Offers free resources, whole agents at a time, to the role and framework with the smallest share
/// (src/master/allocator/mesos/hierarchical.cpp, the second stage of __generateAllocations).
/// Considers an agent only after something about it changed.
/// </summary>
internal sealed class FiniteAllocator(Simulator simulator) : Allocator(simulator)
{
    private readonly DrfSorter _shares = new(simulator.Options.FairSharingExcludedResourceNames);
    private readonly List<Agent> _changed = [];
    private readonly HashSet<int> _changedIndexes = [];

    public override void Add(Agent agent)
    {
        base.Add(agent);
        agent.Unallocated = agent.Total;
        _shares.AddCapacity(agent.Total.Quantities);
        Reconsider(agent);
    }

    public override void Remove(Agent agent)
    {
        base.Remove(agent);
        Invariant.Holds(agent.Unallocated.Equals(agent.Total));
        _shares.RemoveCapacity(agent.Total.Quantities);
    }

    public override void Shrink(Agent agent, ResourceSet lost)
    {
        base.Shrink(agent, lost);
        _shares.RemoveCapacity(lost.Quantities);
    }

    public override void Grow(Agent agent, ResourceSet found)
    {
        base.Grow(agent, found);
        if (agent.IsRegistered)
        {
            _shares.AddCapacity(found.Quantities);
        }
    }

    public override void RunFor(Agent agent)
    {
        if (_changedIndexes.Remove(agent.Index))
        {
            _changed.Remove(agent);
        }

        if (Simulator.Roles.HasQuota)
        {
            RunUnderQuota([agent]);
            return;
        }

        OfferByShare(agent);
        Batch.Send();
    }

    public override void Add(RoleSubscription subscription)
    {
        _shares.Add(subscription);
        Reconsider(subscription);
    }

    public override void Remove(RoleSubscription subscription)
    {
        base.Remove(subscription);
        _shares.Remove(subscription);
    }

    public override void Reconsider(Agent agent)
    {
        if (_changedIndexes.Add(agent.Index))
        {
            _changed.Add(agent);
        }
    }

    public override void Reconsider(RoleSubscription subscription, Agent agent) =>
        Reconsider(agent);

    public override void Reconsider(RoleSubscription subscription) => ReconsiderAll();

    public override void SetWeight(string role, double weight) => _shares.SetWeight(role, weight);

    public override void Run()
    {
        if (Simulator.Roles.HasQuota)
        {
            // With quotas, allocate over all agents and not only changed ones, since the headroom
            // kept on one depends on all others.
            _changed.Clear();
            _changedIndexes.Clear();
            RunUnderQuota([.. Simulator.AgentTable.All]);
            return;
        }

        if (_changed.Count == 0)
        {
            return;
        }

        Agent[] agents = [.. _changed];
        _changed.Clear();
        _changedIndexes.Clear();
        Shuffle(agents);
        foreach (var agent in agents)
        {
            OfferByShare(agent);
        }

        Batch.Send();
    }

    public override void RunFor(Framework framework) => Run();

    public override ResourceSet FreeOf(Agent agent) =>
        Simulator.ResourcePressure.LeftOf(agent).InOrderOf(agent.Total.InOfferOrder);

    public override ResourceSet Owned(ResourceSet resources) => resources;

    public override Func<RoleSubscription, Agent, OfferDecision> StartDryRun() =>
        Simulator.Roles.HasQuota ? new QuotaAllocation(Simulator, _shares).Decide : Decide;

    protected override void Charge(Framework framework, string role, ResourceSet resources) =>
        _shares.Charge(framework, role, resources.Quantities);

    protected override void Refund(Framework framework, string role, ResourceSet resources) =>
        _shares.Refund(framework, role, resources.Quantities);

    private void RunUnderQuota(Agent[] agents)
    {
        var run = new QuotaAllocation(Simulator, _shares);
        Shuffle(agents);
        run.Guarantee(agents);
        run.Share(agents);
        foreach (var (subscription, agent, resources) in run.Grants)
        {
            Announce(subscription, agent, resources);
        }

        Batch.Send();
    }

    private void OfferByShare(Agent agent)
    {
        if (!Policy.MayOffer(agent) || agent.Unallocated.IsEmpty)
        {
            return;
        }

        foreach (var subscription in _shares.SmallestFirst())
        {
            OfferIfEligible(subscription, agent);
            if (agent.Unallocated.IsEmpty)
            {
                return;
            }
        }
    }

    private void OfferIfEligible(RoleSubscription subscription, Agent agent)
    {
        if (Eligibility.IsOpen(subscription)
            && Decide(subscription, agent) is (NoOfferCause.None, var resources))
        {
            Take(subscription.Framework, subscription.Role, agent, resources);
            Announce(subscription, agent, resources);
        }
    }

    /// <summary>
    /// Shuffles the agents for an allocation run, as Mesos does. Here an agent's random sort key
    /// changes only with a launch on it, so the order does not depend on the number of REVIVE and
    /// DECLINE calls.
    /// </summary>
    private void Shuffle(Agent[] agents)
    {
        var sortKeys = Array.ConvertAll(
            agents,
            agent => Simulator.Random.Bits("allocation", (ulong)agent.Index, agent.Launches));
        Array.Sort(sortKeys, agents);
    }
}
