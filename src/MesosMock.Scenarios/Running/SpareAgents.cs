using MesosMock.Simulation;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Resources;

namespace MesosMock.Scenarios.Running;

/// <summary>Finds out whether a framework needs a new agent when it loses one.</summary>
internal static class SpareAgents
{
    /// <summary>
    /// Whether the tasks of each agent would fit on the other agents with its attributes. The
    /// framework may have constraints, so tasks fit together only as it was seen to place them.
    /// </summary>
    public static bool Exist(IEnumerable<ClusterTask> running, Simulator simulator)
    {
        var tasks = running.ToLookup(task => task.Agent);
        var sorts = running.ToLookup(task => task.Agent, task => TaskSorts.Of(task, simulator));
        var active = simulator.AgentTable.All.Where(agent => agent.IsOfferable).ToList();
        return sorts.All(lost => lost.CountBy(sort => sort).All(
            needed => CountPlaces(needed.Key, lost.Key) >= needed.Value));

        int CountPlaces(TaskSort sort, Agent lost)
        {
            var homes = sorts.Where(home => home.Contains(sort)).ToList();
            var countMax = homes.Max(home => home.Count(sort.Equals));
            var neighbours = homes.SelectMany(home => home).ToHashSet();
            return active
                .Where(other => other != lost && neighbours.IsSupersetOf(sorts[other]))
                .Where(other => CanHold(other, lost, tasks[lost]))
                .Sum(other => countMax - sorts[other].Count(sort.Equals));
        }
    }

    private static bool CanHold(Agent agent, Agent lost, IEnumerable<ClusterTask> tasks)
    {
        var needed = tasks.SelectMany(task => task.Resources.Quantities.Items);
        var free = agent.Offers.Select(offer => offer.Resources).Append(agent.Unallocated)
            .SelectMany(resources => resources.Quantities.Items);
        return agent.Info.Attributes.Equals(lost.Info.Attributes)
            && ResourceQuantities.Of(free).Contains(ResourceQuantities.Of(needed));
    }
}
