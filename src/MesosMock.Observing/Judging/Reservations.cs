using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The dynamic reservations and the volumes in a framework's roles at one moment.
/// </summary>
internal sealed class Reservations
{
    private static readonly Held None = new(ResourceSet.Empty, ResourceSet.Empty);

    private readonly Dictionary<AgentHost, Held> _byHost = [];
    private readonly long _operations;

    public Reservations(Framework framework, IClusterFacts cluster)
    {
        _operations = CountOperations(framework);
        foreach (var agent in cluster.AgentTable.All.Where(agent => agent.Host.Agent == agent))
        {
            if (Find(framework, agent) is { Total.IsEmpty: false } held)
            {
                _byHost[agent.Host] = held;
            }
        }
    }

    /// <summary>The persistent volumes of a task and of its executor.</summary>
    public static IEnumerable<(AgentHost Host, string Id)> VolumesOf(ClusterTask task) =>
        VolumesOf(task.Agent, task.Resources.Add(task.Executor?.Resources ?? ResourceSet.Empty));

    public static IEnumerable<(AgentHost Host, string Id)> VolumesOf(Agent agent, ResourceSet of) =>
        of.PersistentVolumes.Items.ToArray()
            .Select(item => (agent.Host, item.Key.Disk?.Persistence?.Id ?? ""));

    /// <summary>Finds what the framework has reserved in addition since this moment, and leaves
    /// unused. It can release nothing on an agent that makes no offers, so such an agent does not
    /// count.</summary>
    /// <returns>Null for nothing.</returns>
    public LeakedResources? FindLeak(Framework framework, IClusterFacts cluster)
    {
        // An operator, or another framework in the same role, may reserve without a principal.
        if (CountOperations(framework) == _operations)
        {
            return null;
        }

        var hosts = cluster.AgentTable.All.Where(agent => agent.IsOfferable)
            .Select(agent => (
                Agent: agent,
                Now: Find(framework, agent),
                Before: _byHost.GetValueOrDefault(agent.Host, None)))
            .ToList();
        var grown = Sum(hosts.Select(host => host.Now.Total))
            .Subtract(Sum(hosts.Select(host => host.Before.Total)));
        var idle = Sum(hosts.Select(host => host.Now.Unused))
            .Subtract(Sum(hosts.Select(host => host.Before.Unused)));
        var leaked = idle.Subtract(idle.Subtract(grown));
        var holders = hosts.Where(host => !host.Before.Unused.Contains(host.Now.Unused)).ToList();
        return leaked.IsEmpty || holders is []
            ? null
            : new(leaked, holders[0].Agent, holders[0].Now.Unused, holders.Count);

        static ResourceQuantities Sum(IEnumerable<ResourceSet> sets) => ResourceQuantities.Of(
            sets.SelectMany(set => ResourceQuantities.CountOf(set).Items));
    }

    private static long CountOperations(Framework framework) =>
        framework.Metrics.OperationsOf(OfferOperationType.Reserve)
        + framework.Metrics.OperationsOf(OfferOperationType.Create);

    private static Held Find(Framework framework, Agent agent)
    {
        var all = agent.Total.Checkpointed;
        if (all.IsEmpty)
        {
            return None;
        }

        var own = ResourceSet.Of(all.Items.ToArray().Where(
            item => framework.FindRole(item.Key.ReservationRole ?? "") is not null
                && MayBeOwn(item.Key.Reservations[^1].Principal)));
        return new(own, own.Subtract(ResourceSet.Sum(agent.Used)));

        bool MayBeOwn(string? principal) => principal is null
            || framework.Info.Principal is null || principal == framework.Info.Principal;
    }

    private readonly record struct Held(ResourceSet Total, ResourceSet Unused);
}

/// <summary>Reserved resources that no task uses.</summary>
/// <param name="Amounts">Their sum.</param>
/// <param name="Agent">The first agent that has some.</param>
/// <param name="OnAgent">The unused resources of that agent.</param>
/// <param name="Agents">How many agents have some.</param>
internal sealed record LeakedResources(
    ResourceQuantities Amounts, Agent Agent, ResourceSet OnAgent, int Agents);
