using MesosMock.Simulation;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Running;

/// <summary>The agents that a step with <c>together</c> would hit now. The framework may have
/// placed its tasks differently than in the story.</summary>
internal sealed class HitAgents
{
    private readonly ParsedAction _action;
    private readonly Together _wanted;
    private readonly Placement? _placement;
    private readonly Simulator _simulator;
    private readonly ILookup<Agent, ClusterTask> _tasks;
    private readonly IReadOnlyList<Selector> _selectors;
    private readonly List<Agent> _selected;
    private readonly List<Agent> _agents;

    public HitAgents(ParsedAction action, Together wanted, Step step, ScenarioRun run)
    {
        _action = action;
        _wanted = wanted;
        _placement = step.Placement;
        _simulator = run.Cluster.Simulator;
        _tasks = TaskForecast.Living(_simulator.AgentTable.All)
            .Where(task => task.Framework.Info.Name == run.Subject.Name)
            .ToLookup(task => task.Agent);
        _selectors = AgentFailureLines.SelectorsOf(action);
        _selected = [.. _selectors.SelectMany(_simulator.ActionTargets.Agents).Distinct()];
        _agents = _selected.FindAll(GetCanFail());
        IsAnySelectedDown = _agents.Count < _selected.Count || run.HasLostTasks(step);
        if (_agents is not [] || IsAnySelectedDown)
        {
            AddFurther();
        }
    }

    public IReadOnlyList<Agent> Agents => _agents;

    /// <summary>The agents that the step selects as such, and not by their tasks.</summary>
    public IEnumerable<Agent> Named => _selectors.Where(one => one.Kind == TargetKind.Agent)
        .SelectMany(_simulator.ActionTargets.Agents);

    /// <summary>All healthy agents with tasks of the framework, whether they are hit or not.
    /// </summary>
    public IEnumerable<Agent> Busy => _tasks.Select(tasks => tasks.Key).Where(AgentFault.CanFail);

    public IEnumerable<ClusterTask> HitTasks => _agents.SelectMany(agent => _tasks[agent]);

    public int Count => _agents.Count;

    /// <summary>How many of the framework's tasks the agents run.</summary>
    public int Tasks => _agents.Sum(CountTasks);

    public int AgentsWithTasks => _agents.Count(_tasks.Contains);

    /// <summary>Whether an agent runs two tasks, as the step needs them.</summary>
    public bool IsAnyShared => _agents.Exists(IsShared);

    /// <summary>Whether an earlier failure has taken an agent that the step selects.</summary>
    public bool IsAnySelectedDown { get; }

    /// <summary>Whether the step's own line says which agents it hits.</summary>
    public bool KeepsLine => _agents is [] || (Count == 1 && _agents.SequenceEqual(_selected));

    /// <summary>The step's action for all these agents.</summary>
    public string Line => ActionFormatter.Of(_action.IsCrash()
        ? _action with { Selectors = [.. _selectors, .. SelectExecutors()] }
        : _action.WithAgents(_agents.Select(SelectorMatcher.ShortIdOf)));

    /// <summary>How many new agents make up for the further ones. Jobs can take turns on any agent
    /// that is left, and a new agent's offer might hide their bug.</summary>
    public int Spares =>
        _action.IsCrash() || (HitsJob && LeavesAgent) ? 0 : Math.Max(0, Count - _wanted.Agents);

    private bool HitsJob => _selectors.Any(one => one.Find(TargetField.ElseJob) is not null);

    private bool LeavesAgent =>
        _simulator.AgentTable.All.Except(_agents).Any(agent => agent.IsOfferable);

    /// <summary>A task that can leave an agent with several; null for none. A service comes first,
    /// since a job may have a retry limit, and the blamed task comes last.</summary>
    public ClusterTask? FindTaskToMove()
    {
        if (!_simulator.AgentTable.All.Except(Busy).Any(agent => agent.IsOfferable))
        {
            return null;
        }

        var tasks = Busy.Where(agent => CountTasks(agent) > 1).SelectMany(agent => _tasks[agent]);
        var ofTasks = _selectors.Where(selector => selector.Kind == TargetKind.Task).ToList();
        return tasks.Where(task => !TaskTraits.HasVolume(task))
            .OrderByDescending(_simulator.Observers.FinishedWork.IsService)
            .ThenBy(task => ofTasks is [var blamed, ..] && blamed.Matches(task))
            .ThenBy(task => ofTasks.Exists(selector => selector.Matches(task)))
            .FirstOrDefault(LeavesPair);

        bool LeavesPair(ClusterTask task) => _placement is null
            || Busy.Any(agent => _placement.HasPair([.. _tasks[agent].Except([task])], _simulator));
    }

    /// <summary>A service that can join another one, and that one's agent; null for none.</summary>
    public (ClusterTask Task, Agent To)? FindServiceToJoin()
    {
        var services = Busy.SelectMany(agent => _tasks[agent])
            .Where(_simulator.Observers.FinishedWork.IsService)
            .Where(task => !TaskTraits.HasVolume(task))
            .OrderByDescending(task => _agents.Contains(task.Agent))
            .ToList();
        return services is [var first, var second, ..] ? (second, first.Agent) : null;
    }

    public bool HasPairOf(Placement placement) =>
        _agents.Exists(agent => placement.HasPair([.. _tasks[agent]], _simulator));

    /// <summary>Whether a later failure names only other tasks, and these agents run one of them.
    /// It has then hit another agent in the story.</summary>
    public bool TakesTaskOf(ParsedAction later)
    {
        var tasks = FindNamedTasks(AgentFailureLines.SelectorsOf(later)).ToList();
        return tasks.Exists(task => _agents.Contains(task.Agent))
            && !tasks.Intersect(FindNamedTasks(_selectors)).Any();
    }

    private IEnumerable<ClusterTask> FindNamedTasks(IEnumerable<Selector> selectors) => selectors
        .Where(selector => selector.Kind == TargetKind.Task)
        .SelectMany(_simulator.ActionTargets.Tasks);

    private IEnumerable<Selector> SelectExecutors() => HitTasks
        .Where(TaskTraits.HasCustomExecutor)
        .DistinctBy(task => task.Executor)
        .Select(task => Selector.Of(SelectorWriter.Write(TargetKind.Task, [task.Id.Value])));

    private Predicate<Agent> GetCanFail()
    {
        if (_action.Action is TargetedAction<Agent> action)
        {
            var context = new ActionContext(_simulator, _action, sequence: 0, cache: []);
            return agent => action.Refuse(agent, context) is null;
        }

        var definition = FaultCatalogue.Find(AddFault.FindOptions(_action)?.Fault ?? "");
        return definition?.Create?.Invoke() is IActiveFault fault
            ? agent => fault.CanAct(FaultSubject.Of(agent))
            : AgentFault.CanFail;
    }

    /// <summary>Adds an agent with two tasks, then the fullest ones until there are enough tasks,
    /// and then empty ones until there are enough agents.</summary>
    private void AddFurther()
    {
        // No new agent makes up for a lost volume, so only a failure of volumes takes more of them.
        var mayHitVolumes = _agents.Exists(HasVolume);

        // A second failure of an agent that is down follows the first one to its further agents.
        var canFail = _agents.TrueForAll(AgentFault.CanFail) ? AgentFault.CanFail : GetCanFail();
        var others = _simulator.AgentTable.All.Except(_selected)
            .Where(agent => canFail(agent) && (mayHitVolumes || !HasVolume(agent)))
            .OrderBy(AgentFault.CanFail)
            .ThenByDescending(CountTasks)
            .ToList();
        if (_wanted.IsAnyShared && !IsAnyShared && others.Find(IsShared) is { } shared)
        {
            _agents.Add(shared);
            others.Remove(shared);
        }

        var missingTasks = _wanted.Tasks - Tasks;
        var missingAgents = _wanted.AgentsWithTasks - AgentsWithTasks;
        foreach (var agent in others.Where(_tasks.Contains))
        {
            if (missingTasks <= 0 && missingAgents <= 0)
            {
                break;
            }

            _agents.Add(agent);
            missingTasks -= CountTasks(agent);
            missingAgents--;
        }

        var empty = others.Where(agent => agent.Tasks.Count == 0);
        _agents.AddRange(empty.Take(_wanted.Agents - Count));

        static bool HasVolume(Agent agent) => agent.Tasks.Any(TaskTraits.HasVolume);
    }

    private int CountTasks(Agent agent) => _tasks[agent].Count();

    private bool IsShared(Agent agent) =>
        _placement?.HasPair([.. _tasks[agent]], _simulator) ?? CountTasks(agent) > 1;
}
