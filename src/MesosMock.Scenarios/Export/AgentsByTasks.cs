using System.Diagnostics.CodeAnalysis;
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

    // The agents that keep their ids. After "agents kill", no task is left on S0 by which a later
    // "agents gone" could find it, so both steps say S0.
    private readonly HashSet<string> _fixed = [];
    private readonly Dictionary<long, DoneAction> _repaired = [];

    /// <param name="actions">The exported actions, the oldest first.</param>
    /// <param name="agents">The size of the cluster, in which one agent must be left.</param>
    /// <param name="replicas">The work that the verdicts miss; an earlier step prefers to name
    /// it, since a framework may count its failures.</param>
    /// <param name="start">Knows the jobs.</param>
    public AgentsByTasks(
        List<DoneAction> actions, int agents, IReadOnlySet<int> replicas, StartState start)
    {
        _replicas = replicas;
        _agentCount = agents;
        _start = start;
        var onAgents = actions.Where(action => action.Facts.Agents is not []).ToList();
        LinkByAgent(onAgents.Where(action => !action.FailsGroup && !action.Parsed.EndsTasks));
    }

    /// <inheritdoc cref="ExportScope.StalledApp"/>
    public string? StalledApp { get; init; }

    /// <returns>Null unless the story's problem is about the new jobs of an app.</returns>
    public static string? FindStalledApp(ActionStory? story) =>
        FindProblem(story) is { IsOfFlow: true, App: var app } ? app : null;

    public static bool HasHarm(ActionStory story) => FindProblem(story) is not null
        || story.Judgement is { IsRemarkable: true };

    /// <summary>Whether an action's story is failed or weak. Of the many failures of a ratio or a
    /// fault, the last one counts, and those whose work the verdict misses.</summary>
    public static bool IsBlamed(DoneAction action, [NotNullWhen(true)] ActionStory? story) =>
        story is not null
        && HasHarm(story)
        && (action is { IsRepeated: false } or { Story: not null }
            || action.Facts.Tasks.Any(task => RateBlame(task, story) > 0));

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

    /// <summary>What a step must fail at once, wherever the tasks run. A bug may need several
    /// tasks, but a failure that has passed needs no further ones.</summary>
    /// <param name="action">The step's action.</param>
    /// <param name="story">Its story; null if it is not known.</param>
    /// <returns>Null if the step's line is enough.</returns>
    public Together? FindTogether(DoneAction action, ActionStory? story)
    {
        var tasks = action.Facts.Tasks;
        if (!action.FailsTasks || tasks.Count < 2 || !IsBlamed(action, story))
        {
            return null;
        }

        var byAgent = tasks.ToLookup(task => task.Agent);
        var agents = action.HitsByAgent ? action.Facts.Agents : byAgent.Select(one => one.Key);
        var countsAll = !action.HitsByAgent || _start.Jobs.IsJob(FindBlamed(tasks, story));
        return new([.. agents.Select(agent => Count([.. byAgent[agent]])).OrderDescending()]);

        // Jobs ran beside a blamed service by chance, so they count only to make up a pair.
        int Count(List<TaskIdentity> ofAgent) => countsAll
            ? ofAgent.Count
            : Math.Max(ofAgent.Count(task => !_start.Jobs.IsJob(task)), Math.Min(ofAgent.Count, 2));
    }

    /// <summary>The agents on which another run gets two tasks like those that an action has failed
    /// on one agent: the agents of all services for a service, and those of all jobs for two jobs.
    /// </summary>
    /// <param name="action">An action that has failed two tasks of one agent.</param>
    /// <param name="story">Its story.</param>
    /// <param name="framework">The framework under test.</param>
    public Placement FindPlacement(DoneAction action, ActionStory? story, FrameworkView framework)
    {
        var jobs = _start.Jobs;
        var shared = action.Facts.Tasks.GroupBy(task => task.Agent).Where(one => one.Count() > 1);
        var blamed = FindBlamed(shared.SelectMany(tasks => tasks), story);
        var beside = action.Facts.Tasks.Where(task => task.Agent == blamed.Agent && task != blamed);
        TaskIdentity[] pair = [blamed, beside.MaxBy(IsLikeBlamed)!]; // the agent is shared
        var pairedJobs = Array.FindAll(pair, jobs.IsJob);

        var live = PastRun.FindLive(framework, action.Entry.Time).ToLookup(jobs.IsJob);
        var stages = pairedJobs.Select(job => NamePattern.Of(job.Name)).ToHashSet();
        var firstJob = live[true].Where(job => stages.Contains(NamePattern.Of(job.Info.Name)))
            .Select(job => job.Replica)
            .Concat(pairedJobs.Select(job => job.Replica))
            .DefaultIfEmpty(1)
            .Min();
        var agents = live[pairedJobs.Length == 2].Select(task => task.AgentId.Value);

        // While real tasks run, only their order tells jobs from services.
        var canTellApart = live[false].All(
            task => task.Process is null || pairedJobs is [] || task.Replica < firstJob);
        var hasBothKinds = live[false].Any() && (pairedJobs is not [] || jobs.HasFinished);
        return new([.. agents.Prepend(blamed.Agent)], Math.Max(1, firstJob))
        {
            Jobs = hasBothKinds && canTellApart ? pairedJobs.Length : null,
        };

        bool IsLikeBlamed(TaskIdentity task) => jobs.IsJob(task) == jobs.IsJob(blamed);
    }

    /// <summary>The task that matters most to a story's verdict.</summary>
    private static TaskIdentity FindBlamed(IEnumerable<TaskIdentity> tasks, ActionStory? story) =>
        tasks.OrderByDescending(task => RateBlame(task, story)).First();

    private static Problem? FindProblem(ActionStory? story) =>
        story?.Judgement?.Problem ?? story?.Judgement?.Difference;

    private static bool IsNamed(TaskIdentity task, ActionStory? story) =>
        FindProblem(story) is { Tasks: var named }
        && (named.Contains(task.Id) || named.Contains(task.Name));

    /// <summary>A task that the verdict names counts more than one without a replacement, which may
    /// have finished after all. A verdict on the flow names no task, but an app.</summary>
    private static int RateBlame(TaskIdentity task, ActionStory? story)
    {
        var isSuspect = story?.OpenTasks.Contains(task.Id) is true
            || IsOf(FindStalledApp(story), task);
        return (IsNamed(task, story) ? 2 : 0) + (isSuspect ? 1 : 0);
    }

    private static bool IsOf(string? app, TaskIdentity task) =>
        app is not null && WorkLikeness.TitleOf(task.Name) == app;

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
    /// services had no part in the harm, so they follow, unless they are too many. Without harm,
    /// one task stands for the agent.</summary>
    private List<TaskIdentity> ChooseOfAgent(
        List<TaskIdentity> tasks, DoneAction action, ActionStory? story)
    {
        var services = tasks.FindAll(task => !_start.Jobs.IsJob(task));
        var blamed = tasks.Where(task => RateBlame(task, story) > 0)
            .MaxBy(task => RateBlame(task, story))
            ?? tasks.FindLast(task => IsOf(StalledApp, task))
            ?? tasks.Where(task => _replicas.Contains(task.Replica))
                .MaxBy(task => task.IsReplacement);
        var main = blamed ?? services.FirstOrDefault() ?? tasks[^1];
        if (action.HitsByAgent && !IsBlamed(action, story))
        {
            return [main];
        }

        // Any job of the agent may have made the framework exit.
        var isExit = FindProblem(story) is { Damage: Damage.Dead };
        var jobs = tasks.FindAll(task => action.HitsByAgent && (isExit || IsNamed(task, story)));
        var all = (services.Contains(main) ? services : jobs).Prepend(main).Distinct().ToList();

        // A step without "together" adds no new agents, so it must leave one agent alive.
        var countMax = action.HitsByAgent ? TasksMax : Math.Min(_agentCount - 1, TasksMax);
        return all.Count <= countMax ? all : [main];
    }
}
