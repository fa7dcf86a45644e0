using MesosMock.Protocol.V1;
using MesosMock.Simulation;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>
/// What a step with <c>together</c> would hit now: what its line selects, and as few further agents
/// or tasks as its numbers need. With <c>together = 2</c>, <c>agents kill task(web-1)</c> also
/// kills the agent of web-2 if each agent has only one task. <see cref="Reduce"/> then drops what
/// the story did not have.
/// </summary>
internal sealed class TogetherTargets
{
    private readonly ParsedAction _action;
    private readonly Step _step;
    private readonly Together _wanted;
    private readonly Simulator _simulator;
    private readonly Observers _observers;
    private readonly IReadOnlyList<Selector> _selectors;
    private readonly ILookup<Agent, ClusterTask> _live;
    private readonly List<Target> _further = [];
    private readonly HashSet<Agent> _agents = [];
    private readonly HashSet<ClusterTask> _tasks = [];
    private readonly List<Target> _selected;
    private readonly List<Target> _others = [];

    // Whether the targets stay within the story's numbers, and so may lack selected ones.
    private bool _isReduced;
    private Harm _harm;

    public TogetherTargets(ParsedAction action, Step step, ScenarioRun run)
    {
        _action = action;
        _step = step;
        _wanted = step.Together!; // only such a step has these targets
        _simulator = run.Cluster.Simulator;
        _observers = run.Cluster.Observers;
        _selectors = AgentFailureLines.SelectorsOf(action);
        _live = TaskForecast.Living(_simulator.AgentTable.All)
            .Where(task => task.Framework.Info.Name == run.Subject.Name)
            .ToLookup(task => task.Agent);
        _selected = action.EndsTasks
            ? FindSelectedTasks(run.Subject.Name)
            : [.. SelectedAgents.Where(CanFail).Select(TargetOf)];
        _selected.ForEach(Include);

        // A line that selects nothing, as with a misspelt name, must not hit others instead.
        if (action.EndsTasks ? _selected is not [] : SelectedAgents.Any())
        {
            _others = action.EndsTasks ? FindOtherTasks() : FindOtherAgents();
            AddFurther(_others);
        }
    }

    public StepHit Hit => new(_step, _tasks.Count, AgentsWithTasks, HasPair)
    {
        Harm = _harm,
        Spared = _isReduced ? [.. NamedTasks.Except(_tasks).Select(TaskTraits.NameOf)] : [],
        IsPart = _isReduced && !StandsForStory,
    };

    public bool NamesJob => _selectors.Any(one => one.Find(TargetField.ElseJob) is not null);

    public bool IsOfJobs => NamesJob || _step.Placement is { Jobs: > 0 }
        || !_tasks.All(_observers.FinishedWork.IsService);

    /// <summary>The agents that fail; none if only tasks do.</summary>
    public IReadOnlyCollection<Agent> Agents => _action.EndsTasks ? [] : _agents;

    /// <summary>The agents that the line selects as such, and not by their tasks.</summary>
    public IEnumerable<Agent> NamedAgents => _selectors.Where(one => one.Kind == TargetKind.Agent)
        .SelectMany(_simulator.ActionTargets.Agents);

    /// <summary>The action for all targets; null if the step's own line will do.</summary>
    public string? Line
    {
        get
        {
            if (_action.EndsTasks)
            {
                var kept = _isReduced ? [] : _selectors;
                Selector[] all = [.. kept, .. FurtherTasks.Select(Select)];
                return _further is [] ? null : ActionFormatter.Of(_action with { Selectors = all });
            }

            var isAsSelected = _agents.Count == 1 && _agents.SetEquals(SelectedAgents);
            return _agents.Count == 0 || isAsSelected
                ? null
                : ActionFormatter.Of(_action.WithAgents(_agents.Select(SelectorMatcher.ShortIdOf)));
        }
    }

    /// <summary>How the targets differ from the line, for the result; null if not.</summary>
    public string? Note
    {
        get
        {
            if (_isReduced)
            {
                var names = Counts.Names([.. _tasks], TaskTraits.NameOf, "task");
                return $"the tasks ran elsewhere, so it hit {names}, and not all that it selects";
            }

            if (_action.EndsTasks && _further is not [])
            {
                var names = Counts.Names([.. FurtherTasks], TaskTraits.NameOf, "task");
                return $"the tasks ran elsewhere, so it also hit {names}";
            }

            return Agents.Count > _wanted.Agents
                ? $"the tasks were spread, so it hit {Agents.Count} agents, and added {Spares}"
                : null;
        }
    }

    /// <summary>How many new agents give the framework the room that it had in the story. Jobs can
    /// take turns on any agent that is left, and a new agent's offer might hide their bug.
    /// </summary>
    public int Spares => NamesJob && LeavesAgent ? 0 : Math.Max(0, Agents.Count - _wanted.Agents);

    private TaskAction OnTasks => (TaskAction)_action.Action;

    private ActionContext Context => field ??= new(_simulator, _action, sequence: 0, cache: []);

    private bool LeavesAgent =>
        _simulator.AgentTable.All.Except(_agents).Any(agent => agent.IsOfferable);

    private int AgentsWithTasks => _tasks.DistinctBy(task => task.Agent).Count();

    private bool HasPair => _tasks.GroupBy(task => task.Agent).Any(IsPair);

    private IEnumerable<Agent> SelectedAgents =>
        _selectors.SelectMany(_simulator.ActionTargets.Agents).Distinct();

    private IEnumerable<ClusterTask> FurtherTasks => _further.Select(target => target.Tasks[0]);

    /// <summary>The live tasks that the line names. An export names the blamed one first.</summary>
    private List<ClusterTask> NamedTasks => field ??=
    [
        .. _selectors.Where(one => one.Kind == TargetKind.Task)
            .SelectMany(one => _simulator.ActionTargets.Tasks(one).OrderByDescending(
                task => one.Names is [var first, ..] && first.Matches(task.Info.Name)))
            .Intersect(_selected.SelectMany(target => target.Tasks)),
    ];

    /// <summary>Whether a pass with these targets says that the story's bug is gone: they have its
    /// numbers and its blamed task, and web-3 stands in for web-2, but not for db.</summary>
    private bool StandsForStory
    {
        get
        {
            var hasNumbers = _tasks.Count >= _wanted.Tasks
                && AgentsWithTasks >= _wanted.AgentsWithTasks
                && (HasPair || !_wanted.IsAnyShared);
            var patterns = _tasks.Select(task => NamePattern.Of(task.Info.Name)).ToHashSet();
            return hasNumbers
                && _agents.IsSupersetOf(NamedAgents)
                && _tasks.IsSupersetOf(NamedTasks.Take(1))
                && NamedTasks.TrueForAll(task => patterns.Contains(NamePattern.Of(task.Info.Name)));
        }
    }

    /// <summary>
    /// Hits no more than the story, if that will do. The story's agent had web-1 and web-2. If
    /// web-1 now runs beside web-3, that one agent will do. If it runs alone, the bug may need
    /// web-1 or a pair, so the step hits both, and a pass counts. A failure does not count, and the
    /// next attempts take turns: any pair, then web-1, then any unlike task that the line names.
    /// </summary>
    public void Reduce(Scenario story)
    {
        // A selector would read an id with * or ? as a pattern.
        var canSelect = !_action.EndsTasks || _tasks.All(task => Glob.IsPlain(task.Id.Value));
        var whole = _harm;
        if (story.Told.Count == 0 || !whole.Exceeds(_wanted) || !canSelect)
        {
            return;
        }

        var misses = story.Attempts.Misses;
        var sinceTooMuch = misses.SkipWhile(miss => !miss.HasHitMore).ToList();
        ChooseWithinStory(NamedTasks.FirstOrDefault());
        var isExact = StandsForStory && !_harm.Exceeds(_wanted);
        if (!isExact && sinceTooMuch is not [])
        {
            var ofEachSort = NamedTasks.DistinctBy(task => NamePattern.Of(task.Info.Name));
            ClusterTask?[] turns = [null, .. ofEachSort];
            var turnsTaken = sinceTooMuch.Count(miss => !miss.HasHitMore);
            ChooseWithinStory(turns[turnsTaken % turns.Length]);
        }

        // An attempt may have missed [told] because a later step needed the task that was spared.
        var willDo = StandsForStory && misses.All(miss => miss.LacksPair);
        var isLess = _tasks.Count > 0 && _harm != whole;
        if (!isLess || !(willDo || sinceTooMuch is not []))
        {
            Clear();
            _selected.ForEach(Include);
            AddFurther(_others);
        }
    }

    private static Selector Select(ClusterTask task) => new(
        TargetKind.Task,
        names: [],
        [
            FieldCondition.Of(TargetField.Id, task.Id.Value),
            FieldCondition.Of(TargetField.Framework, task.Framework.Id.Value),
        ]);

    private static bool HasVolume(Agent agent) => agent.Tasks.Any(TaskTraits.HasVolume);

    private List<Target> FindSelectedTasks(string? framework)
    {
        var selected = _selectors.SelectMany(_simulator.ActionTargets.Tasks)
            .Where(task => task.Framework.Info.Name == framework && CanEnd(task));
        return [.. selected.Select(TargetOf)];
    }

    /// <summary>The other agents that could fail, the fullest first.</summary>
    private List<Target> FindOtherAgents()
    {
        // No new agent makes up for a lost volume, so only a failure of volumes takes more of them.
        var mayHitVolumes = _agents.Any(HasVolume);

        // "agents gone" after "agents kill" selects an agent that is down, so its further agents
        // may be down, too.
        var hitsAgentsThatAreDown = !_agents.All(AgentFault.CanFail);
        var others = _simulator.AgentTable.All.Except(SelectedAgents)
            .Where(agent => hitsAgentsThatAreDown ? CanFail(agent) : AgentFault.CanFail(agent))
            .Where(agent => mayHitVolumes || !HasVolume(agent))
            .OrderBy(AgentFault.CanFail)
            .ThenByDescending(agent => _live[agent].Count());
        return [.. others.Select(TargetOf)];
    }

    /// <summary>The other tasks that could fail. Replacements come last, since one more failure
    /// might reach their work's retry limit.</summary>
    private List<Target> FindOtherTasks()
    {
        // A selector would read an id with * or ? as a pattern.
        var hasExecutor = _tasks.Any(TaskTraits.HasCustomExecutor);
        var others = FindSimilar()
            .Where(task => !_tasks.Contains(task) && AgentFault.CanFail(task.Agent))
            .Where(task => !task.HasForcedEnd && Glob.IsPlain(task.Id.Value) && CanEnd(task))
            .OrderByDescending(task => TaskTraits.HasCustomExecutor(task) == hasExecutor)
            .ThenBy(task => task.Replaces is not null)
            .ThenByDescending(task => task.State == TaskState.Running);
        return [.. others.Select(TargetOf)];
    }

    /// <summary>The tasks that may stand for the selected ones: web-3 for web-1, and any job for a
    /// job. A framework may treat db differently, so its failure would test something else.
    /// </summary>
    private IEnumerable<ClusterTask> FindSimilar()
    {
        var work = _observers.FinishedWork;
        var patterns = _tasks.Select(task => NamePattern.Of(task.Info.Name)).ToHashSet();
        var takesJobs = IsOfJobs;

        // With "jobs = 1" the line may name only the job, so a service must complete the pair.
        // Without "jobs", a real job looks like a service until the first job ends.
        var takesServices = _step.Placement is { Jobs: < 2 }
            ? !_tasks.Any(work.IsService)
            : _step.Placement is { Jobs: null } && NamesJob;
        return _live.SelectMany(tasks => tasks).Where(task =>
            patterns.Contains(NamePattern.Of(task.Info.Name))
            || (work.IsService(task) ? takesServices : takesJobs));
    }

    private Target TargetOf(Agent agent) => new(agent, [.. _live[agent]]);

    private Target TargetOf(ClusterTask task) =>
        new(task.Agent, [.. OnTasks.FindTakenAlong([task]).Prepend(task).Distinct()]);

    private bool CanEnd(ClusterTask task) => OnTasks.Refuse(task, Context) is null;

    private bool CanFail(Agent agent)
    {
        if (_action.Action is TargetedAction<Agent> action)
        {
            return action.Refuse(agent, Context) is null;
        }

        var definition = FaultCatalogue.Find(AddFault.FindOptions(_action)?.Fault ?? "");
        return definition?.Create?.Invoke() is IActiveFault fault
            ? fault.CanAct(FaultSubject.Of(agent))
            : AgentFault.CanFail(agent);
    }

    /// <param name="first">A task to hit in any case; null if any will do.</param>
    private void ChooseWithinStory(ClusterTask? first)
    {
        Clear();
        Add([.. _selected.Where(target => target.Tasks.Contains(first)).Take(1)]);
        _isReduced = true;
        AddFurther([.. _selected.Concat(_others).Except(_further).Where(one => Fits([one]))]);
    }

    private void Clear()
    {
        _isReduced = false;
        _further.Clear();
        _agents.Clear();
        _tasks.Clear();
        _harm = default;
    }

    private bool Fits(List<Target> targets) => !_isReduced || !HarmWith(targets).Exceeds(_wanted);

    private Harm HarmWith(List<Target> targets)
    {
        var tasks = targets.SelectMany(one => one.Tasks).Where(task => !_tasks.Contains(task));
        var agents = targets.Select(one => one.Agent).Where(agent => !_agents.Contains(agent));
        var more = HarmOf(tasks.Distinct(), agents.Distinct());
        return new(_harm.Tasks + more.Tasks, _harm.Agents + more.Agents);
    }

    /// <summary>Jobs beside a blamed service are left out, since an export does not say how many
    /// its story had.</summary>
    private Harm HarmOf(IEnumerable<ClusterTask> tasks, IEnumerable<Agent> agents)
    {
        var work = _observers.FinishedWork;
        var count = NamesJob ? tasks.Count() : tasks.Count(work.IsService);
        return new(count, _action.EndsTasks ? 0 : agents.Count());
    }

    /// <summary>Adds targets until there are two tasks on one agent, tasks on enough agents, enough
    /// tasks, and enough agents.</summary>
    private void AddFurther(List<Target> others)
    {
        var withTasks = others.FindAll(target => target.Tasks is not []);
        if (_wanted.IsAnyShared && !HasPair)
        {
            var choices = withTasks.GroupBy(target => target.Agent).Select(CompletePair);
            var smallest = choices.OfType<List<Target>>().Where(Fits).MinBy(choice => choice.Count);
            Add(smallest ?? []);
        }

        var agentsLacking = _wanted.AgentsWithTasks - AgentsWithTasks;
        var onNewAgents = withTasks.ExceptBy(_agents, target => target.Agent);
        Add([.. onNewAgents.Take(agentsLacking)]);
        foreach (var target in withTasks.TakeWhile(_ => _tasks.Count < _wanted.Tasks))
        {
            Add([target]);
        }

        var empty = others.Where(target => target.Agent.Tasks.Count == 0);
        Add([.. empty.Take(_wanted.Agents - _agents.Count)]);
    }

    /// <returns>The one or two targets of an agent that give it a pair; null if none do.</returns>
    private List<Target>? CompletePair(IGrouping<Agent, Target> others)
    {
        var own = _live[others.Key].Where(_tasks.Contains).ToList();
        if (others.FirstOrDefault(other => IsPair(own.Union(other.Tasks))) is { } single)
        {
            return [single];
        }

        var oneOfEachSort = others.DistinctBy(other => NamePattern.Of(other.Tasks[0].Info.Name));
        var pairs = from first in oneOfEachSort
                    from second in others
                    where IsPair(first.Tasks.Union(second.Tasks))
                    select new List<Target> { first, second };
        return pairs.FirstOrDefault();
    }

    private bool IsPair(IEnumerable<ClusterTask> ofOneAgent) =>
        _step.Placement?.HasPair([.. ofOneAgent], _observers) ?? ofOneAgent.Count() > 1;

    private void Add(List<Target> targets)
    {
        foreach (var target in targets)
        {
            var isNew = !_agents.Contains(target.Agent) || !_tasks.IsSupersetOf(target.Tasks);
            if (isNew && Fits([target]))
            {
                _further.Add(target);
                Include(target);
            }
        }
    }

    private void Include(Target target)
    {
        _harm = HarmWith([target]);
        _agents.Add(target.Agent);
        _tasks.UnionWith(target.Tasks);
    }

    /// <summary>An agent with the framework's tasks, or one task with those that end with it, as in
    /// a task group.</summary>
    private sealed record Target(Agent Agent, IReadOnlyList<ClusterTask> Tasks);
}
