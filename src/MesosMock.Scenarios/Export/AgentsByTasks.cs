using System.Diagnostics.CodeAnalysis;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Chooses the tasks by which an exported step finds its agent again, since the framework
/// may place them on other agents next time.</summary>
internal sealed class AgentsByTasks
{
    // The most tasks that stand for one agent. The framework may spread them next time.
    private const int TasksMax = 8;

    // A framework may still be busy with one failure when another comes so soon.
    private static readonly TimeSpan OverlapTime = TimeSpan.FromSeconds(5);

    private readonly int _agentCount;
    private readonly StartState _start;
    private readonly IReadOnlySet<int> _replicas;

    // The agents that keep their ids: a step needs the same agent while it has no task to name it.
    private readonly HashSet<string> _fixed = [];
    private readonly Dictionary<long, DoneAction> _repaired = [];
    private readonly List<DoneAction> _failures;

    /// <param name="actions">The exported actions, the oldest first.</param>
    /// <param name="agents">The size of the cluster, in which one agent must be left.</param>
    /// <param name="replicas">The replicas that the export is about.</param>
    /// <param name="start">Knows the jobs.</param>
    public AgentsByTasks(
        List<DoneAction> actions, int agents, IReadOnlySet<int> replicas, StartState start)
    {
        _replicas = replicas;
        _agentCount = agents;
        _start = start;
        var onAgents = actions.Where(action => action.Facts.Agents is not []).ToList();
        _failures = [.. actions.Where(one => one is { FailsTasks: true, Facts.Tasks: not [] })];
        LinkByAgent(onAgents.Where(action => !action.FailsGroup && !action.Parsed.EndsTasks));
    }

    public static bool HasHarm(ActionStory story) =>
        FindProblem(story) is not null || story.Verdict is Verdict.Fail or Verdict.Weak;

    /// <summary>Whether harm has followed a step, which may have needed two tasks on one agent. Of
    /// the many failures of a fault, the last one counts, and those whose work is not mended.
    /// </summary>
    public static bool IsBlamed(DoneAction action, [NotNullWhen(true)] ActionStory? story) =>
        story is not null
        && HasHarm(story)
        && (action is { IsRepeated: false } or { Story: not null }
            || action.Facts.Tasks.Any(task => RateBlame(task, story) > 0));

    /// <summary>The task that matters most to a story's verdict.</summary>
    public static TaskIdentity FindBlamed(IEnumerable<TaskIdentity> tasks, ActionStory? story) =>
        tasks.OrderByDescending(task => RateBlame(task, story)).First();

    /// <summary>The failure that a repair of its agents ends, so that the repair can be written as
    /// its undo; null if the repair can keep its line.</summary>
    public DoneAction? FindRepaired(DoneAction action) =>
        _repaired.GetValueOrDefault(action.Entry.Sequence) is { } failure
        && !action.IsRepeated
        && FindFixed(failure) is []
            ? failure
            : null;

    /// <summary>The agents of an action that other steps name by their ids.</summary>
    public List<string> FindFixed(DoneAction action) =>
        action.Parsed.EndsTasks ? [] : [.. action.Facts.Agents.Where(_fixed.Contains)];

    /// <summary>The tasks that stand for an action's targets, the blamed one first.</summary>
    /// <param name="action">The action.</param>
    /// <param name="story">Its story; null if it is not known.</param>
    public IReadOnlyList<TaskIdentity> Choose(DoneAction action, ActionStory? story)
    {
        if (action.Facts.Agents is [])
        {
            return action.FailsGroup ? ChooseOfGroup(action, story) : action.Facts.Tasks;
        }

        // A kept selector or id may miss the blamed work, so the step names that, too.
        var fixedAgents = FindFixed(action).ToHashSet();
        var addsBlamed = action.HitsByAgent && IsBlamed(action, story);
        var byAgent = action.Facts.Tasks.GroupBy(task => task.Agent)
            .OrderByDescending(tasks => tasks.Max(task => RateBlame(task, story)))
            .Where((tasks, place) => (addsBlamed && place == 0) || !IsKept(tasks.Key));
        return [.. byAgent.SelectMany(tasks => ChooseOfAgent([.. tasks], action, story))];

        bool IsKept(string agent) => action.FailsGroup || fixedAgents.Contains(agent);
    }

    /// <summary>What a step must fail at once, wherever the tasks run.</summary>
    /// <param name="action">The step's action.</param>
    /// <param name="story">Its story; null if it is not known.</param>
    /// <param name="chosen">The result of <see cref="Choose"/>.</param>
    /// <param name="isPlaced">Whether the step has a placement.</param>
    /// <returns>Null if the step's line is enough.</returns>
    public Together? FindTogether(
        DoneAction action, ActionStory? story, IReadOnlyList<TaskIdentity> chosen, bool isPlaced)
    {
        var isBlamed = IsBlamed(action, story);
        if (!action.FailsTasks || (action.FailsAll && !isBlamed))
        {
            return null;
        }

        var overlaps = action.Facts.Tasks is not [] && OverlapsOtherAgent(action, story, isBlamed);
        if (!action.HitsByAgent)
        {
            // The line finds the same tasks, so only the harm can depend on their agents.
            var ofAgents = action.Facts.Tasks.CountBy(task => task.Agent).Select(one => one.Value);
            var mayMatter = isPlaced || overlaps
                || (isBlamed && (action.Facts.Tasks.Count > 1 || IsFirstOfPair(action, story)));
            return mayMatter ? new([.. ofAgents.OrderDescending()]) : null;
        }

        var isOfJob = chosen.Any(_start.Jobs.IsJob);
        var byAgent = action.Facts.Tasks.ToLookup(task => task.Agent);
        var counts = action.Facts.Agents.Select(agent => Count([.. byAgent[agent]]));
        var together = new Together([.. counts.OrderDescending()]);
        var namesItsTask = together is { Agents: 1, Tasks: 1 } && chosen is [_]
            && !action.FailsGroup && FindFixed(action) is [] && !overlaps && !isPlaced;
        return together.Tasks == 0 || namesItsTask ? null : together;

        // Jobs ran side by side by chance, unless harm has followed.
        int Count(List<TaskIdentity> tasks)
        {
            var services = tasks.Count(task => !_start.Jobs.IsJob(task));
            var withJobs = isOfJob ? tasks.Count : Math.Min(tasks.Count, 2);
            var least = overlaps ? Math.Min(tasks.Count, 1) : 0;
            return Math.Max(services, isBlamed ? withJobs : least);
        }
    }

    private static Problem? FindProblem(ActionStory? story) =>
        story?.Judgement?.Problem ?? story?.Judgement?.Weakness;

    private static bool IsNamed(TaskIdentity task, ActionStory? story) =>
        FindProblem(story) is { Tasks: var named }
        && (named.Contains(task.Id) || named.Contains(task.Name));

    /// <summary>A task that the verdict names counts more than one without a replacement, which may
    /// have finished after all.</summary>
    private static int RateBlame(TaskIdentity task, ActionStory? story) =>
        (IsNamed(task, story) ? 2 : 0) + (story?.OpenTasks.Contains(task.Id) is true ? 1 : 0);

    /// <summary>Finds the failure of each repair, and the agents that keep their ids.</summary>
    private void LinkByAgent(IEnumerable<DoneAction> actions)
    {
        Dictionary<string, DoneAction> newest = [];
        HashSet<string> ofSeveralSteps = [];
        foreach (var action in actions)
        {
            var agents = action.Facts.Agents;
            var isRepair = action.Parsed.Action.Info.Role == ActionRole.Repair;
            if (isRepair && FindUndoable(agents) is { } failure)
            {
                _repaired[action.Entry.Sequence] = failure;
            }
            else
            {
                var withTasks = isRepair ? [] : action.Facts.Tasks.Select(task => task.Agent);
                _fixed.UnionWith(agents.Except(withTasks));
                ofSeveralSteps.UnionWith(isRepair ? agents : agents.Where(newest.ContainsKey));
            }

            foreach (var agent in agents)
            {
                newest[agent] = action;
            }
        }

        _fixed.IntersectWith(ofSeveralSteps);

        DoneAction? FindUndoable(IReadOnlyList<string> agents) =>
            newest.GetValueOrDefault(agents[0]) is { Facts.Tasks: not [], IsRepeated: false } last
            && last.Parsed.Action.Info is { Undo: not UndoKind.None, Role: not ActionRole.Repair }
            && last.Facts.Agents.Count == agents.Count
            && agents.All(agent => ReferenceEquals(newest.GetValueOrDefault(agent), last))
                ? last
                : null;
    }

    /// <summary>Whether tasks of another agent were failed meanwhile. Next time, it may be the same
    /// one.</summary>
    private bool OverlapsOtherAgent(DoneAction action, ActionStory? story, bool isBlamed)
    {
        return _failures.Where(MayMatter).Where(Overlaps)
            .Any(other => AgentsOf(other).Except(AgentsOf(action)).Any());

        static IEnumerable<string> AgentsOf(DoneAction failure) =>
            failure.Facts.Agents.Concat(failure.Facts.Tasks.Select(task => task.Agent));

        bool MayMatter(DoneAction other) => (action.HitsByAgent && other.HitsByAgent)
            || (isBlamed && !action.IsRepeated && !other.IsRepeated);

        // The failures of one ratio or fault share a story.
        bool Overlaps(DoneAction other) => action.IsRepeated || other.IsRepeated
            ? (action.Entry.Time - other.Entry.Time).Duration() < OverlapTime
            : story?.Overlaps.Contains(other.Entry.Sequence) is true;
    }

    /// <summary>Whether the next failure has taken a second task of this one's agent.</summary>
    private bool IsFirstOfPair(DoneAction action, ActionStory? story) =>
        action is { IsRepeated: false, Facts.Tasks: [var task] }
        && _failures.Find(other => other.Entry.Sequence > action.Entry.Sequence)
            is { IsRepeated: false, Facts.Tasks: [var second] } next
        && story?.Overlaps.Contains(next.Entry.Sequence) is true
        && second.Agent == task.Agent
        && second.Id != task.Id
        && second.LaunchedAt < action.Entry.Time;

    /// <summary>The selector of a group finds its services again, but a blamed job must be awaited.
    /// </summary>
    private TaskIdentity[] ChooseOfGroup(DoneAction action, ActionStory? story)
    {
        if (action.Facts.Tasks is [] || !IsBlamed(action, story))
        {
            return [];
        }

        var blamed = FindBlamed(action.Facts.Tasks, story);
        return _start.Jobs.IsJob(blamed) ? [blamed] : [];
    }

    /// <summary>The task that the verdict blames comes first. One run cannot show that the other
    /// services had no part in it, so they follow, unless they are too many.</summary>
    private List<TaskIdentity> ChooseOfAgent(
        List<TaskIdentity> tasks, DoneAction action, ActionStory? story)
    {
        var services = tasks.FindAll(task => !_start.Jobs.IsJob(task));
        var blamed = tasks.Where(task => RateBlame(task, story) > 0)
            .MaxBy(task => RateBlame(task, story))
            ?? tasks.Find(task => _replicas.Count == 1 && _replicas.Contains(task.Replica));
        var main = blamed ?? services.FirstOrDefault() ?? tasks[^1];

        // Any job of the agent may have made the framework exit.
        var isExit = FindProblem(story) is { Damage: Damage.Dead };
        var jobs = tasks.FindAll(task => action.HitsByAgent && (isExit || IsNamed(task, story)));
        var all = (services.Contains(main) ? services : jobs).Prepend(main).Distinct().ToList();

        // Only a step with "together" makes up for the agents that it hits.
        var countMax = action.HitsByAgent ? TasksMax : Math.Min(_agentCount - 1, TasksMax);
        return all.Count <= countMax ? all : [main];
    }
}
