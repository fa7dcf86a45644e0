namespace MesosMock.Simulation.Views;

/// <summary>
/// Goes through the cluster once, in short steps, and makes the snapshots that are missing. Those
/// of 100,000 tasks would keep every call waiting for tens of milliseconds.
/// </summary>
internal sealed class ViewPreparation(Simulator simulator)
{
    // About a millisecond of work.
    private const int TasksPerStep = 2000;

    // An agent's snapshot also lists its tasks and offers.
    private const int TasksPerAgent = 10;

    private readonly IEnumerator<int> _pageCosts = PreparePages(simulator).GetEnumerator();

    /// <returns>Whether it has come to the end.</returns>
    public bool Step()
    {
        var cost = 0;
        while (cost < TasksPerStep)
        {
            // Moving on prepares the next page.
            if (!_pageCosts.MoveNext())
            {
                return true;
            }

            cost += _pageCosts.Current;
        }

        return false;
    }

    /// <summary>Prepares the pages lazily, and yields the cost of each, counted in tasks.</summary>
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
