namespace MesosMock.Fuzz.Invariants;

/// <summary>Pending work is bounded by the live objects: no timer, candidate or queued update is
/// left over, so that a run costs as much at its end as at its beginning.</summary>
internal sealed class NothingPilesUp(World world) : Rule(world)
{
    /// <summary>The number of timers allowed for the allocator's run, an operator's temporary
    /// setting, and the two emulations.</summary>
    private const int OwnTimers = 4;

    /// <summary>The number of timers allowed per agent: failover or reregistration, outage
    /// detection, and the outage's end.</summary>
    private const int TimersPerAgent = 3;

    /// <summary>The number of timers allowed per task: lifetime, kill, resend, check, health check
    /// and time limit.</summary>
    private const int TimersPerTask = 6;

    /// <summary>The number of timers allowed per executor: shutdown, exit when idle, and planned
    /// end.</summary>
    private const int TimersPerExecutor = 3;

    /// <summary>The most status updates of one task: STARTING, RUNNING, two check results, KILLING
    /// and the terminal one.</summary>
    private const int UpdatesPerLife = 6;

    public override void AfterStep()
    {
        var agents = World.Simulator.AgentTable.CountEver;
        var timersMax = OwnTimers + World.Agents.Sum(TimersOf) + World.Frameworks.Sum(TimersOf)
            + World.Options.Agents.Sum(group => group.Count) + World.Options.Resources.Competitors;
        World.Require(
            World.Simulator.Timers.Count <= timersMax,
            $"{World.Simulator.Timers.Count} timers wait where {timersMax} have a reason");
        foreach (var subscription in World.Frameworks.SelectMany(framework => framework.Roles))
        {
            World.Require(
                subscription.Slots.CandidateCount <= agents,
                $"{subscription.Slots.CandidateCount} candidates of {agents} agents");
        }

        foreach (var task in World.Agents.SelectMany(agent => agent.Tasks))
        {
            var updates = task.Updates?.All.Count() ?? 0;
            World.Require(
                updates <= UpdatesPerLife, $"{updates} updates of task {task.Id.Value} wait");
            World.Require(
                task.Statuses.Count <= 100, $"task {task.Id.Value} has {task.Statuses.Count}");
        }

        World.Require(
            World.Simulator.Maintenance.InverseOffers.FilterCount
                <= World.Frameworks.Count() * agents,
            "filters of inverse offers pile up");
    }

    /// <summary>The most timers that an agent may have; resources that it loses return within a few
    /// rounds.</summary>
    private int TimersOf(Agent agent)
    {
        var vanishing = World.Options.Resources;
        return TimersPerAgent + (int)(vanishing.DelayReturn.Sample(0) / vanishing.Interval) + 1
            + (agent.Tasks.Count * TimersPerTask) + (agent.Executors.Count * TimersPerExecutor)
            + agent.Operations.Count;
    }

    private int TimersOf(Framework framework) =>
        1 + framework.Offers.Count + framework.InverseOffers.Count + framework.Roles.Sum(
            role => World.Agents.Sum(agent => FiltersOf(role, agent)));

    private static int FiltersOf(RoleSubscription role, Agent agent)
    {
        var count = 0;
        for (var filter = role.Slots.Filter(agent); filter is not null; filter = filter.Next)
        {
            count++;
        }

        return count;
    }
}

/// <summary>The retained history stays within the configured limits.</summary>
internal sealed class ListsAreBounded(World world) : Rule(world)
{
    public override void AfterStep()
    {
        var options = World.Options;
        World.Require(
            World.Simulator.FrameworkTable.Completed.Count <= options.CompletedFrameworksMax,
            "too many completed frameworks are kept");
        foreach (var framework in World.Frameworks)
        {
            World.Require(
                framework.CompletedTasks.Count <= options.CompletedTasksPerFrameworkMax,
                $"{framework.Id.Value}: {framework.CompletedTasks.Count} completed tasks are kept");
            World.Require(
                framework.UnreachableTasks.Count <= options.UnreachableTasksPerFrameworkMax,
                $"{framework.Id.Value}: {framework.UnreachableTasks.Count} unreachable are kept");
        }
    }
}
