using MesosMock.Simulation;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Running;

/// <summary>What a step with <c>together</c> would hit now. The framework may have placed its tasks
/// differently than in the story.</summary>
internal abstract class JointHit(ParsedAction action, Together wanted, Step step, ScenarioRun run)
{
    private readonly Placement? _placement = step.Placement;
    private readonly IReadOnlySet<string> _earlierAgents = run.AgentsOfEndedTasks;

    /// <summary>The tasks of the framework that fail.</summary>
    public abstract IEnumerable<ClusterTask> Tasks { get; }

    public abstract bool IsEmpty { get; }

    /// <summary>Whether an earlier failure has taken something that the step selects.</summary>
    public abstract bool IsAnySelectedDown { get; }

    /// <summary>The step's action for all that it hits; null if its own line says that.</summary>
    public abstract string? Line { get; }

    /// <summary>What the step hits beyond its story, for its result; null for nothing.</summary>
    public abstract string? Note { get; }

    /// <summary>On how many agents the step should fail tasks.</summary>
    public abstract int AgentsWanted { get; }

    /// <summary>All healthy agents with tasks that the step may touch.</summary>
    public IEnumerable<Agent> Busy => Live.Select(tasks => tasks.Key).Where(AgentFault.CanFail);

    public int TaskCount => Tasks.Count();

    public int AgentsWithTasks => ByAgent.Count;

    /// <summary>Whether two tasks of one agent fail, as the step needs them.</summary>
    public bool IsAnyShared => ByAgent.Any(tasks => IsPair([.. tasks]));

    public bool NamesJob => Selectors.Any(one => one.Find(TargetField.ElseJob) is not null);

    protected ParsedAction Action { get; } = action;

    protected Together Wanted { get; } = wanted;

    protected Simulator Simulator { get; } = run.Cluster.Simulator;

    protected IReadOnlyList<Selector> Selectors { get; } = AgentFailureLines.SelectorsOf(action);

    /// <summary>The framework's tasks on each agent, as far as the step may touch them.</summary>
    protected ILookup<Agent, ClusterTask> Live { get; init; } =
        TaskForecast.Living(run.Cluster.Simulator.AgentTable.All)
            .Where(task => task.Framework.Info.Name == run.Subject.Name)
            .ToLookup(task => task.Agent);

    protected bool LacksPair => (Wanted.IsAnyShared || _placement is not null) && !IsAnyShared;

    private ILookup<Agent, ClusterTask> ByAgent => Tasks.ToLookup(task => task.Agent);

    public static string NameOf(ClusterTask task) =>
        ShortId.Words(task.Info.Name is "" ? task.Id.Value : task.Info.Name);

    /// <summary>Selects exactly this task, if it <see cref="HasPlainId"/>.</summary>
    public static Selector Select(ClusterTask task) => new(
        TargetKind.Task,
        names: [],
        [
            FieldCondition.Of(TargetField.Id, task.Id.Value),
            FieldCondition.Of(TargetField.Framework, task.Framework.Id.Value),
        ]);

    /// <summary>A task that can leave an agent with several; null for none. A service comes first,
    /// since a job may have a retry limit, and the blamed task comes last.</summary>
    public ClusterTask? FindTaskToMove()
    {
        if (!Simulator.AgentTable.All.Except(Busy).Any(agent => agent.IsOfferable))
        {
            return null;
        }

        var tasks = Busy.Where(agent => Live[agent].Count() > 1).SelectMany(agent => Live[agent]);
        var ofTasks = Selectors.Where(selector => selector.Kind == TargetKind.Task).ToList();
        return tasks.Where(CanMove)
            .OrderByDescending(Simulator.Observers.FinishedWork.IsService)
            .ThenBy(task => ofTasks is [var blamed, ..] && blamed.Matches(task))
            .ThenBy(task => ofTasks.Exists(selector => selector.Matches(task)))
            .FirstOrDefault(LeavesPair);

        bool LeavesPair(ClusterTask task) => _placement is null
            || Busy.Any(agent => _placement.HasPair([.. Live[agent].Except([task])], Simulator));
    }

    /// <summary>A service that can join another one, and that one's agent; null for none.</summary>
    public (ClusterTask Task, Agent To)? FindServiceToJoin()
    {
        var services = Busy.SelectMany(agent => Live[agent])
            .Where(Simulator.Observers.FinishedWork.IsService)
            .Where(CanMove)
            .OrderByDescending(Hits)
            .ThenBy(task => task.Agent.Tasks.Count)
            .ToList();
        return services is [var first, var second, ..] ? (second, first.Agent) : null;
    }

    public bool HasPairOf(Placement placement) =>
        ByAgent.Any(tasks => placement.HasPair([.. tasks], Simulator));

    /// <summary>Whether a later failure names only other tasks, and this one takes one of
    /// them, which it did not in the story.</summary>
    public bool TakesTaskOf(ParsedAction later)
    {
        var tasks = FindNamedTasks(AgentFailureLines.SelectorsOf(later)).ToList();
        return tasks.Exists(Hits)
            && !tasks.Intersect(FindNamedTasks(Selectors)).Any();
    }

    /// <summary>A selector would read any other id as a pattern.</summary>
    protected static bool HasPlainId(ClusterTask task) => Glob.IsPlain(task.Id.Value);

    protected static bool CanMove(ClusterTask task) =>
        HasPlainId(task) && !TaskTraits.HasVolume(task);

    protected abstract bool Hits(ClusterTask task);

    /// <summary>Whether the step gets its two tasks of one agent by hitting these.</summary>
    protected bool IsPair(IReadOnlyList<ClusterTask> ofOneAgent)
    {
        if (ofOneAgent is [var task] && !Wanted.IsAnyShared)
        {
            return _earlierAgents.Contains(SelectorMatcher.ShortIdOf(task.Agent));
        }

        return _placement?.HasPair(ofOneAgent, Simulator) ?? ofOneAgent.Count > 1;
    }

    protected IEnumerable<ClusterTask> FindNamedTasks(IEnumerable<Selector> selectors) => selectors
        .Where(selector => selector.Kind == TargetKind.Task)
        .SelectMany(Simulator.ActionTargets.Tasks);
}
