using MesosMock.Protocol;
using MesosMock.Protocol.V1;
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
    public static bool Exist(IEnumerable<ClusterTask> running, Observers observers)
    {
        var tasks = running.ToLookup(task => task.Agent);
        var sorts = running.ToLookup(task => task.Agent, task => TaskSorts.Of(task, observers));
        var homes = sorts.SelectMany(home => home.Distinct(), (home, sort) => (sort, home))
            .ToLookup(pair => pair.sort, pair => pair.home);
        Dictionary<TaskSort, (int CountMax, HashSet<TaskSort> Neighbours)> habits = [];

        // The emptiest agents come first, so that the search for places ends early.
        var alike = observers.Cluster.AgentTable.All.Where(agent => agent.IsOfferable)
            .OrderBy(agent => tasks[agent].Count())
            .ToLookup(agent => agent.Info.Attributes);

        // The agents that had room for the last lost agent's tasks are likely to have it again.
        Dictionary<(TaskSort, Repeated<AgentAttribute>), List<Agent>> lastHosts = [];
        return sorts.All(lost => lost.CountBy(sort => sort).All(
            needed => HasPlaces(needed.Key, needed.Value, lost.Key)));

        bool HasPlaces(TaskSort sort, int needed, Agent lost)
        {
            if (!habits.TryGetValue(sort, out var habit))
            {
                habit.CountMax = homes[sort].Max(home => home.Count(sort.Equals));
                habit.Neighbours = [.. homes[sort].SelectMany(home => home)];
                habits[sort] = habit;
            }

            var found = 0;
            var attributes = lost.Info.Attributes;
            var likely = lastHosts.GetValueOrDefault((sort, attributes), []);
            List<Agent> hosts = [];
            foreach (var other in likely.Union(alike[attributes]))
            {
                var places = habit.CountMax - sorts[other].Count(sort.Equals);
                var isCandidate =
                    other != lost && places > 0 && habit.Neighbours.IsSupersetOf(sorts[other]);
                if (isCandidate && CanHold(other, tasks[lost]))
                {
                    found += places;
                    hosts.Add(other);
                }

                if (found >= needed)
                {
                    lastHosts[(sort, attributes)] = hosts;
                    return true;
                }
            }

            return false;
        }
    }

    private static bool CanHold(Agent agent, IEnumerable<ClusterTask> tasks)
    {
        var needed = tasks.SelectMany(task => task.Resources.Quantities.Items);
        var free = agent.Offers.Select(offer => offer.Resources).Append(agent.Unallocated)
            .SelectMany(resources => resources.Quantities.Items);
        return ResourceQuantities.Of(free).Contains(ResourceQuantities.Of(needed));
    }
}
