using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Chooses the tasks by which an exported step finds its agent again, since the framework
/// may place them on other agents next time.</summary>
internal sealed class AgentsByTasks
{
    // The most tasks that stand for one agent. The framework may spread them next time.
    private const int TasksMax = 8;

    private readonly int _tasksMax;
    private readonly bool _hasOneAgent;
    private readonly IReadOnlySet<int> _replicas;

    // The agents that keep their ids: a step needs the same agent while it has no task to name it.
    private readonly HashSet<string> _fixed = [];
    private readonly Dictionary<long, DoneAction> _repaired = [];

    /// <param name="actions">The exported actions, the oldest first.</param>
    /// <param name="agents">The size of the cluster, in which one agent must be left.</param>
    /// <param name="replicas">The replicas that the export is about.</param>
    public AgentsByTasks(IEnumerable<DoneAction> actions, int agents, IReadOnlySet<int> replicas)
    {
        _replicas = replicas;
        _tasksMax = Math.Clamp(agents - 1, 1, TasksMax);
        Dictionary<string, DoneAction> lastFailures = [];
        foreach (var action in actions.Where(action => action.Facts.Agents is not []))
        {
            if (action is { Parsed.Action.Info.Role: ActionRole.Repair, Facts.Agents: [var only] }
                && lastFailures.Remove(only, out var failure)
                && failure is { Facts: { Agents: [_], Tasks: not [] }, IsRepeated: false }
                && failure.Parsed.Action.Info.Undo != UndoKind.None)
            {
                _repaired[action.Entry.Sequence] = failure;
                continue;
            }

            var isRepair = action.Parsed.Action.Info.Role == ActionRole.Repair;
            var withTasks = isRepair ? [] : action.Facts.Tasks.Select(task => task.Agent);
            _fixed.UnionWith(action.Facts.Agents.Except(withTasks));
            foreach (var agent in action.Facts.Agents)
            {
                lastFailures[agent] = action;
            }
        }

        _hasOneAgent = actions.SelectMany(action => action.Facts.Agents).Distinct().Count() == 1;
    }

    /// <summary>Whether the scenario's only agent had too many tasks to name, so that it is the one
    /// with the most tasks.</summary>
    public bool TakesFullest { get; private set; }

    /// <summary>The failure that a repair of its agent ends, so that the repair can be written as
    /// its undo; null if the repair can keep its line.</summary>
    public DoneAction? FindRepaired(DoneAction action) =>
        _repaired.GetValueOrDefault(action.Entry.Sequence) is { } failure
        && !action.IsRepeated
        && !_fixed.Contains(failure.Facts.Agents[0])
            ? failure
            : null;

    /// <summary>The tasks that stand for an action's targets.</summary>
    /// <param name="action">The action.</param>
    /// <param name="story">Its story; null if it is not known.</param>
    public IReadOnlyList<TaskIdentity> Choose(DoneAction action, ActionStory? story)
    {
        if (action.Facts.Agents is [])
        {
            return action.Facts.Tasks;
        }

        var byAgent = action.Facts.Tasks.GroupBy(task => task.Agent)
            .Where(tasks => !_fixed.Contains(tasks.Key));
        return [.. byAgent.SelectMany(tasks => ChooseOfAgent([.. tasks], story))];
    }

    /// <summary>All services, so that the framework is told of the same failures. Of too many, and
    /// of jobs, the one that the framework has not replaced.</summary>
    private List<TaskIdentity> ChooseOfAgent(List<TaskIdentity> tasks, ActionStory? story)
    {
        var open = story?.OpenTasks ?? [];
        var named = story?.Judgement?.Problem?.Tasks ?? [];
        var services = tasks.FindAll(task => task.IsService);
        var blamed = tasks.Find(task => open.Contains(task.Id))
            ?? tasks.Find(task => named.Contains(task.Id) || named.Contains(task.Name))
            ?? tasks.Find(task => _replicas.Count == 1 && _replicas.Contains(task.Replica));
        if (services.Count > _tasksMax && blamed is null && _hasOneAgent)
        {
            TakesFullest = true;
            return [];
        }

        var main = blamed ?? services.FirstOrDefault() ?? tasks[0];
        return main.IsService && services.Count <= _tasksMax ? services : [main];
    }
}
