using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Chooses the tasks by which an exported step finds its agent again, since the framework
/// may place them on other agents next time.</summary>
internal sealed class AgentsByTasks
{
    // Several tasks stand for one agent only if it is not known which of them was not replaced.
    // More of them might be spread over so many agents that no room is left.
    private const int SuspectsMax = 3;

    // The agents that keep their ids: a step needs the same agent while it has no task to name it.
    private readonly HashSet<string> _fixed = [];
    private readonly Dictionary<long, DoneAction> _repaired = [];

    /// <param name="actions">The exported actions, the oldest first.</param>
    public AgentsByTasks(IEnumerable<DoneAction> actions)
    {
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

    private static IEnumerable<TaskIdentity> ChooseOfAgent(
        List<TaskIdentity> tasks, ActionStory? story)
    {
        var open = story?.OpenTasks ?? [];
        if (tasks.FindAll(task => open.Contains(task.Id)) is [_, ..] suspects)
        {
            return suspects.Take(SuspectsMax);
        }

        var named = story?.Judgement?.Problem?.Tasks ?? [];
        var ofProblem = tasks.Find(task => named.Contains(task.Id) || named.Contains(task.Name));
        return [ofProblem ?? tasks.Find(task => task.IsService) ?? tasks[0]];
    }
}
