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

    public HitAgents(ParsedAction action, Together wanted, Placement? placement, ScenarioRun run)
    {
        _action = action;
        _wanted = wanted;
        _placement = placement;
        _simulator = run.Cluster.Simulator;
        _tasks = TaskForecast.Living(_simulator.AgentTable.All)
            .Where(task => task.Framework.Info.Name == run.Subject.Name)
            .ToLookup(task => task.Agent);
        _selectors = AgentFailureLines.SelectorsOf(action);
        _selected = [.. _selectors.SelectMany(_simulator.ActionTargets.Agents).Distinct()];
        _agents = _selected.FindAll(CanFail);
        IsAnySelectedDown = _agents.Count < _selected.Count;
        if (_selected is not [])
        {
            AddFurther();
        }
    }

    public IReadOnlyList<Agent> Agents => _agents;

    /// <summary>The agents that the step selects as such, and not by their tasks.</summary>
    public IEnumerable<Agent> Named => _selectors.Where(one => one.Kind == TargetKind.Agent)
        .SelectMany(_simulator.ActionTargets.Agents);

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

    /// <summary>A task that can leave the only agent with tasks; null for none. A service comes
    /// first, since a job may have a retry limit, and the blamed task comes last.</summary>
    public ClusterTask? FindTaskToMove()
    {
        if (_tasks.Where(own => AgentFault.CanFail(own.Key)).ToList() is not [var tasks]
            || tasks.Count() < 2)
        {
            return null;
        }

        var ofTasks = _selectors.Where(selector => selector.Kind == TargetKind.Task).ToList();
        return tasks.Where(task => !TaskTraits.HasVolume(task))
            .OrderByDescending(_simulator.Observers.FinishedWork.IsService)
            .ThenBy(task => ofTasks is [var blamed, ..] && blamed.Matches(task))
            .ThenBy(task => ofTasks.Exists(selector => selector.Matches(task)))
            .FirstOrDefault(LeavesPair);

        bool LeavesPair(ClusterTask task) =>
            _placement?.HasPair([.. tasks.Except([task])], _simulator) ?? true;
    }

    private IEnumerable<Selector> SelectExecutors() => _agents.SelectMany(agent => _tasks[agent])
        .Where(TaskTraits.HasCustomExecutor)
        .DistinctBy(task => task.Executor)
        .Select(task => Selector.Of(SelectorWriter.Write(TargetKind.Task, [task.Id.Value])));

    private bool CanFail(Agent agent) => _action.Action is TargetedAction<Agent> action
        ? action.Refuse(agent, new(_simulator, _action, sequence: 0, cache: [])) is null
        : AgentFault.CanFail(agent);

    /// <summary>Adds an agent with two tasks, then the fullest ones until there are enough tasks,
    /// and then empty ones until there are enough agents.</summary>
    private void AddFurther()
    {
        // No new agent makes up for a lost volume, so only a failure of volumes takes more of them.
        var mayHitVolumes = _agents.Exists(HasVolume);
        var others = _simulator.AgentTable.All.Except(_selected)
            .Where(agent => AgentFault.CanFail(agent) && (mayHitVolumes || !HasVolume(agent)))
            .OrderByDescending(CountTasks)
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
