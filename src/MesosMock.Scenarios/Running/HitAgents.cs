using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Running;

/// <summary>The agents that a step with <c>together</c> would fail now.</summary>
internal sealed class HitAgents : JointHit
{
    private readonly List<Agent> _selected;
    private readonly List<Agent> _agents;

    public HitAgents(ParsedAction action, Together wanted, Step step, ScenarioRun run)
        : base(action, wanted, step, run)
    {
        _selected = [.. Selectors.SelectMany(Simulator.ActionTargets.Agents).Distinct()];
        _agents = _selected.FindAll(GetCanFail());
        IsAnySelectedDown = _agents.Count < _selected.Count || run.HasLostTasks(step);
        if (_agents is not [] || IsAnySelectedDown)
        {
            AddFurther();
        }
    }

    public IReadOnlyList<Agent> Agents => _agents;

    /// <summary>The agents that the step selects as such, and not by their tasks.</summary>
    public IEnumerable<Agent> Named => Selectors.Where(one => one.Kind == TargetKind.Agent)
        .SelectMany(Simulator.ActionTargets.Agents);

    public override IEnumerable<ClusterTask> Tasks => _agents.SelectMany(agent => Live[agent]);

    public override bool IsEmpty => _agents is [];

    public override bool IsAnySelectedDown { get; }

    public override string? Line => IsEmpty || (_agents is [_] && _agents.SequenceEqual(_selected))
        ? null
        : ActionFormatter.Of(Action.WithAgents(_agents.Select(SelectorMatcher.ShortIdOf)));

    public override string? Note => _agents.Count > Wanted.Agents
        ? $"the tasks were spread, so it hit {_agents.Count} agents, and added {Spares}"
        : null;

    public override int AgentsWanted => Wanted.AgentsWithTasks;

    /// <summary>How many new agents make up for the further ones. Jobs can take turns on any agent
    /// that is left, and a new agent's offer might hide their bug.</summary>
    public int Spares => NamesJob && LeavesAgent ? 0 : Math.Max(0, _agents.Count - Wanted.Agents);

    private bool LeavesAgent =>
        Simulator.AgentTable.All.Except(_agents).Any(agent => agent.IsOfferable);

    protected override bool Hits(ClusterTask task) => _agents.Contains(task.Agent);

    private Predicate<Agent> GetCanFail()
    {
        if (Action.Action is TargetedAction<Agent> action)
        {
            var context = new ActionContext(Simulator, Action, sequence: 0, cache: []);
            return agent => action.Refuse(agent, context) is null;
        }

        var definition = FaultCatalogue.Find(AddFault.FindOptions(Action)?.Fault ?? "");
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
        var others = Simulator.AgentTable.All.Except(_selected)
            .Where(agent => canFail(agent) && (mayHitVolumes || !HasVolume(agent)))
            .OrderBy(AgentFault.CanFail)
            .ThenByDescending(CountTasks)
            .ToList();
        if (LacksPair && others.Find(IsShared) is { } shared)
        {
            _agents.Add(shared);
            others.Remove(shared);
        }

        var missingTasks = Wanted.Tasks - TaskCount;
        var missingAgents = Wanted.AgentsWithTasks - AgentsWithTasks;
        foreach (var agent in others.Where(Live.Contains))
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
        _agents.AddRange(empty.Take(Wanted.Agents - _agents.Count));

        static bool HasVolume(Agent agent) => agent.Tasks.Any(TaskTraits.HasVolume);
    }

    private int CountTasks(Agent agent) => Live[agent].Count();

    private bool IsShared(Agent agent) => IsPair([.. Live[agent]]);
}
