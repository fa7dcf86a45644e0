using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Chooses the tasks by which an exported step finds its agent again, since the framework
/// may place them on other agents next time.</summary>
internal sealed class AgentsByTasks
{
    // The most tasks that stand for one agent. The framework may spread them next time.
    private const int TasksMax = 8;

    private readonly int _agentCount;
    private readonly StartState _start;
    private readonly IReadOnlySet<int> _replicas;

    // The agents that keep their ids: a step needs the same agent while it has no task to name it.
    private readonly HashSet<string> _fixed = [];
    private readonly Dictionary<long, DoneAction> _repaired = [];

    /// <param name="actions">The exported actions, the oldest first.</param>
    /// <param name="agents">The size of the cluster, in which one agent must be left.</param>
    /// <param name="replicas">The replicas that the export is about.</param>
    /// <param name="start">Knows the jobs.</param>
    public AgentsByTasks(
        IEnumerable<DoneAction> actions, int agents, IReadOnlySet<int> replicas, StartState start)
    {
        _replicas = replicas;
        _agentCount = agents;
        _start = start;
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
    }

    /// <summary>Whether harm has followed a step, which may have needed two tasks on one agent. Of
    /// the many failures of a fault, the last one counts, and those whose work is not mended.
    /// </summary>
    public static bool IsBlamed(WrittenStep step, ActionStory? story) =>
        story is not null
        && (FindProblem(story) is not null || story.Verdict is Verdict.Fail or Verdict.Weak)
        && (step.Action is { IsRepeated: false } or { Story: not null }
            || step.Targets.Any(task => story.OpenTasks.Contains(task.Id)));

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
        return [.. byAgent.SelectMany(tasks => ChooseOfAgent([.. tasks], action, story))];
    }

    /// <summary>How many tasks a step must fail at once, wherever they run.</summary>
    /// <returns>Null if the number does not matter, or the step cannot bring it about.</returns>
    public int? CountTogether(WrittenStep step, ActionStory? story)
    {
        var tasks = step.Action.Facts.Tasks;
        var count = tasks.Count(task => !_start.Jobs.IsJob(task));
        if (IsBlamed(step, story))
        {
            var withJobs = step.AwaitsJob ? tasks.Count : Math.Min(tasks.Count, 2);
            count = Math.Max(count, withJobs);
        }

        return FailsOneAgent(step.Action) && count > 1 ? count : null;
    }

    private static Problem? FindProblem(ActionStory? story) =>
        story?.Judgement?.Problem ?? story?.Judgement?.Weakness;

    private static bool FailsOneAgent(DoneAction action) =>
        action is { Parsed.Action.Info.Role: ActionRole.AgentFailure, Facts.Agents: [_] };

    /// <summary>The task that the verdict blames comes first. One run cannot show that the other
    /// services had no part in it, so they follow, unless they are too many.</summary>
    private List<TaskIdentity> ChooseOfAgent(
        List<TaskIdentity> tasks, DoneAction action, ActionStory? story)
    {
        var open = story?.OpenTasks ?? [];
        var named = FindProblem(story)?.Tasks ?? [];
        var services = tasks.FindAll(task => !_start.Jobs.IsJob(task));
        var blamed = tasks.Find(task => open.Contains(task.Id))
            ?? tasks.Find(IsNamed)
            ?? tasks.Find(task => _replicas.Count == 1 && _replicas.Contains(task.Replica));
        var main = blamed ?? services.FirstOrDefault() ?? tasks[^1];

        // Any job of the agent may have made the framework exit.
        var isExit = FindProblem(story) is { Damage: Damage.Dead };
        var jobs = tasks.FindAll(task => FailsOneAgent(action) && (isExit || IsNamed(task)));
        var all = (services.Contains(main) ? services : jobs).Prepend(main).Distinct().ToList();

        // Only a step with "together" makes up for the agents that it hits.
        var countMax = FailsOneAgent(action) ? TasksMax : Math.Min(_agentCount - 1, TasksMax);
        return all.Count <= countMax ? all : [main];

        bool IsNamed(TaskIdentity task) => named.Contains(task.Id) || named.Contains(task.Name);
    }
}
