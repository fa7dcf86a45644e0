namespace MesosMock.Simulation.Selectors;

/// <summary>
/// Finds the targets of a selector in a defined order: agents and offers by number, frameworks by
/// registration, tasks by framework and launch. Targets that are gone are found only by their full
/// name or their state.
/// </summary>
/// <param name="simulator">The simulator.</param>
/// <param name="seesAwaitedTasks">Whether to find <see cref="Framework.AwaitedTasks"/>, too. An
/// action can hit them on their agents, but a wait sees what the master lists.</param>
internal sealed class TargetFinder(Simulator simulator, bool seesAwaitedTasks)
{
    public IReadOnlyList<Agent> Agents(Selector selector)
    {
        if (OwnersOf(selector, task => task.Agent, offer => offer.Agent) is { } owners)
        {
            return [.. owners.OrderBy(agent => agent.Index)];
        }

        var matching = simulator.AgentTable.All.Where(selector.Matches).ToArray();
        if (AsksForState(selector))
        {
            return matching;
        }

        var present = Array.FindAll(matching, agent => agent.IsPresent);
        var isNamedAgentGone = present.Length == 0 && selector.IsExact;
        return isNamedAgentGone ? matching : present;
    }

    public IReadOnlyList<ClusterTask> Tasks(Selector selector)
    {
        var table = simulator.FrameworkTable;
        var unrecovered = table.Unrecovered.OrderBy(one => one.Id.Value, StringComparer.Ordinal);
        var withAwaitedTasks = seesAwaitedTasks ? table.Known.Concat(unrecovered) : [];
        var found = table.Known
            .SelectMany(framework => framework.Tasks.Concat(framework.UnreachableTasks))
            .Concat(withAwaitedTasks.SelectMany(framework => framework.AwaitedTasks))
            .Where(IsSelected)
            .ToArray();

        // An ended task stays in the active list until its terminal update is acknowledged, so a
        // selector with a state searches both active and completed tasks.
        var isNamedTaskMissing = found.Length == 0 && selector.IsExact;
        if (AsksForState(selector) || isNamedTaskMissing)
        {
            var completed = table.Known.SelectMany(framework => framework.CompletedTasks);
            return [.. found, .. completed.Where(IsSelected)];
        }

        return found;

        // A replica means its newest task. If an action is about to end that, it means the next.
        bool IsSelected(ClusterTask task) => selector.Matches(task)
            && !(selector.HasOrder && (task.IsReplaced || task.HasForcedEnd));
    }

    /// <summary>How many targets a selector of one kind matches.</summary>
    public int Count(Selector selector) =>
        Find(selector.Kind, selector).Count + CountLeftBehind(selector);

    /// <summary>Whether an agent has a live task that a selector matches.</summary>
    public static bool RunsAny(Agent agent, Selector selector) => agent.Tasks.Any(
        task => !task.IsReplaced && !task.State.IsTerminal() && selector.Matches(task));

    /// <summary>The tasks that a selector takes since none has its name, or its job's number.
    /// </summary>
    public IEnumerable<ClusterTask> Substitutes(Selector selector)
    {
        if (selector is { HasOrder: true, Names: not [] })
        {
            return Tasks(selector).Where(task => task.Framework.Replicas.IsByOrderAlone(selector));
        }

        return selector.Find(TargetField.ElseJob) is { Globs: var numbers }
            ? Tasks(selector).Where(task => numbers.All(number => number.Text != $"{task.Replica}"))
            : [];
    }

    /// <summary>Counts the tasks of removed frameworks, if the selector asks for a state. No action
    /// can hit them, but they are the result of a job that has ended with TEARDOWN.</summary>
    public int CountLeftBehind(Selector selector) =>
        selector.Kind == TargetKind.Task && AsksForState(selector)
            ? simulator.FrameworkTable.Completed
                .SelectMany(framework => framework.CompletedTasks)
                .Count(task => task.State.IsTerminal() && selector.Matches(task))
            : 0;

    public IReadOnlyList<Offer> Offers(Selector selector) =>
        [
            .. simulator.FrameworkTable.Known.SelectMany(framework => framework.Offers)
                .Where(selector.Matches)
                .OrderBy(offer => offer.Number),
        ];

    public IReadOnlyList<Framework> Frameworks(Selector selector)
    {
        var table = simulator.FrameworkTable;
        var owners = OwnersOf(selector, task => task.Framework, offer => offer.Framework);
        return [.. owners?.Where(table.IsKnown) ?? table.Known.Where(selector.Matches)];
    }

    /// <summary>The selected targets of a kind; frameworks if there is no kind.</summary>
    public IReadOnlyList<object> Find(TargetKind? kind, Selector selector) => kind switch
    {
        TargetKind.Agent => Agents(selector),
        TargetKind.Task => Tasks(selector),
        TargetKind.Offer => Offers(selector),
        _ => Frameworks(selector),
    };

    /// <summary>The names of all targets of a kind, to suggest one when a selector matches
    /// nothing.</summary>
    public IEnumerable<string> NamesOf(TargetKind kind) => kind switch
    {
        TargetKind.Agent => simulator.AgentTable.All.Where(agent => agent.IsPresent)
            .SelectMany(agent => new[] { SelectorMatcher.ShortIdOf(agent), agent.Hostname }),
        TargetKind.Task => Tasks(Selector.All)
            .SelectMany(task => new[] { task.Id.Value, task.Info.Name }),
        TargetKind.Offer => Offers(Selector.All).Select(SelectorMatcher.ShortIdOf),
        _ => simulator.FrameworkTable.Known.SelectMany(
            framework => new[] { framework.Info.Name, SelectorMatcher.ShortIdOf(framework) }),
    };

    /// <returns>Null if the selector names neither tasks nor offers.</returns>
    private IEnumerable<T>? OwnersOf<T>(
        Selector selector, Func<ClusterTask, T> ofTask, Func<Offer, T> ofOffer) =>
        selector.Kind switch
        {
            TargetKind.Task => Tasks(selector).Select(ofTask).Distinct(),
            TargetKind.Offer => Offers(selector).Select(ofOffer).Distinct(),
            _ => null,
        };

    private static bool AsksForState(Selector selector) =>
        selector.Fields.Any(field => field.Field == TargetField.State);
}
