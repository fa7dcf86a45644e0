namespace MesosMock.Simulation.Views;

/// <summary>
/// Goes through the cluster once, in short steps, and creates the missing snapshots. Creating them
/// for 100,000 tasks at once would block every call for tens of milliseconds.
/// </summary>
internal sealed class ViewPreparation(Simulator simulator)
{
    // The number of tasks whose snapshots are created in one batch: about a millisecond of work.
    private const int TasksPerStep = 2000;

    // The cost of an agent's snapshot, counted in task snapshots: it also lists the agent's tasks
    // and offers.
    private const int TasksPerAgent = 10;

    private readonly IEnumerator<int> _pageCosts = PreparePages(simulator).GetEnumerator();

    /// <returns>Whether the preparation is complete.</returns>
    public bool Step()
    {
        var cost = 0;
        while (cost < TasksPerStep)
        {
            // Advancing the enumerator creates the snapshots for the next page of the cluster's
            // lists.
            if (!_pageCosts.MoveNext())
            {
                return true;
            }

            cost += _pageCosts.Current;
        }

        return false;
    }

    /// <summary>Lazily creates the snapshots of each page of the cluster's lists, and yields each
    /// page's cost, counted in tasks.</summary>
    private static IEnumerable<int> PreparePages(Simulator simulator)
    {
        var frameworks = simulator.FrameworkTable.Known.ToArray();
        var agentPages = simulator.AgentTable.Prepare().Select(agents => agents * TasksPerAgent);
        return frameworks.SelectMany(PrepareFramework).Concat(agentPages);
    }

    private static IEnumerable<int> PrepareFramework(Framework framework) =>
        framework.Tasks.Prepare()
            .Concat(framework.CompletedTasks.Prepare())
            .Concat(framework.Offers.Prepare());
}
