using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Running;

/// <summary>The tasks that a step with <c>together</c> would end now, while their agents stay.
/// </summary>
internal sealed class HitTasks : JointHit
{
    private readonly TaskAction _action;
    private readonly ActionContext _context;
    private readonly HashSet<ClusterTask> _hit;
    private readonly List<ClusterTask> _further = [];

    // The tasks of the next step, if that overlapped with this step's single task in the story.
    private readonly List<ClusterTask> _ofNext;
    private readonly bool _belongsToPairOfNext;

    public HitTasks(ParsedAction action, Together wanted, Step step, ScenarioRun run, Step? next)
        : base(action, wanted, step, run)
    {
        _action = (TaskAction)action.Action;
        _context = new(Simulator, action, sequence: 0, cache: []);
        var selected = Selectors.SelectMany(Simulator.ActionTargets.Tasks)
            .Where(task => task.Framework.Info.Name == run.Subject.Name && CanEnd(task))
            .ToList();
        _hit = [.. selected, .. _action.FindTakenAlong(selected)];
        Live = FindLike(step.Placement).ToLookup(task => task.Agent);
        IsAnySelectedDown = run.HasLostTasks(step);

        // A single task has "together" since another failure overlapped with it. That was on
        // another agent, unless the next step has a placement and no pair of its own.
        var isSingle = wanted.Tasks == 1 && step.Placement is null;
        _ofNext = isSingle ? FindTasksOf(next, run) : [];
        _belongsToPairOfNext = next is { Placement: not null, Together.IsAnyShared: false };
        var needsOtherAgent = isSingle && !_belongsToPairOfNext
            && (SharesAgentWithNext || IsOnlyOn(run.AgentsOfEndedTasks));

        // No agent fails, so a third one is not worth further failures.
        AgentsWanted = needsOtherAgent ? 2 : Math.Min(wanted.AgentsWithTasks, 2);
        if (selected is not [] || IsAnySelectedDown)
        {
            AddFurther();
        }
    }

    public override IEnumerable<ClusterTask> Tasks => _hit.OrderBy(task => task.Replica);

    public override bool IsEmpty => _hit.Count == 0;

    public override bool IsAnySelectedDown { get; }

    public override string? Line => _further is []
        ? null
        : ActionFormatter.Of(
            Action with { Selectors = [.. Selectors, .. _further.Select(Select)] });

    public override string? Note => _further is []
        ? null
        : $"the tasks ran elsewhere, so it also hit {Counts.Names(_further, NameOf, "task")}";

    public override int AgentsWanted { get; }

    private bool SharesAgentWithNext =>
        _ofNext is not [] && _ofNext.Concat(_hit).DistinctBy(task => task.Agent).Count() == 1;

    /// <summary>Nothing can stand in for two unlike services, so one of them must move until they
    /// run together or apart as in the story.</summary>
    /// <returns>A task, and the agents to which it must not go; null for no move.</returns>
    public (ClusterTask Task, IEnumerable<Agent> Withheld)? PlanMoveForNext()
    {
        if (NamesJob || _hit.ToList() is not [var own] || _ofNext is not [var other, ..]
            || !CanMove(own)
            || NamePattern.Of(own.Info.Name) == NamePattern.Of(other.Info.Name))
        {
            return null;
        }

        if (!_belongsToPairOfNext)
        {
            return SharesAgentWithNext ? (own, [own.Agent]) : null;
        }

        var hasJoined = _ofNext.Exists(task => task.Agent == own.Agent);
        return hasJoined ? null : (own, Simulator.AgentTable.All.Except([other.Agent]));
    }

    protected override bool Hits(ClusterTask task) => _hit.Contains(task);

    private bool IsOnlyOn(IReadOnlySet<string> agents) => agents.Count == 1
        && agents.SetEquals(_hit.Select(task => SelectorMatcher.ShortIdOf(task.Agent)));

    private List<ClusterTask> FindTasksOf(Step? next, ScenarioRun run) =>
        next is { Together: not null, Lines: [var line] }
        && ActionLines.Parse(run.Variables.Fill(line)) is { } later
            ? [.. FindNamedTasks(AgentFailureLines.SelectorsOf(later)).Except(_hit)]
            : [];

    /// <summary>The tasks that may stand for those of the story. A framework may treat any other
    /// service differently, so its failure would test something else.</summary>
    private IEnumerable<ClusterTask> FindLike(Placement? placement)
    {
        var work = Simulator.Observers.FinishedWork;
        var names = Selectors.SelectMany(selector => selector.Names).Select(name => name.Text);
        var patterns = _hit.Select(task => task.Info.Name).Concat(names)
            .Select(NamePattern.Of)
            .ToHashSet();
        var takesJobs = NamesJob || placement is { Jobs: > 0 } || !_hit.All(work.IsService);

        // The step names no service of its pair, or real jobs look like services until one ends.
        var takesServices = placement is { Jobs: < 2 }
            ? !_hit.Any(work.IsService)
            : placement is { Jobs: null } && NamesJob;
        return Live.SelectMany(tasks => tasks).Where(task =>
            patterns.Contains(NamePattern.Of(task.Info.Name))
            || (work.IsService(task) ? takesServices : takesJobs));
    }

    /// <summary>Adds as few tasks as give two on one agent, a second agent, and enough tasks.
    /// </summary>
    private void AddFurther()
    {
        var others = FindOthers();
        if (LacksPair)
        {
            var hitByAgent = Tasks.ToLookup(task => task.Agent);
            var choices = others.GroupBy(task => task.Agent)
                .Select(tasks => CompletePair([.. hitByAgent[tasks.Key]], [.. tasks]))
                .OfType<List<ClusterTask>>();
            choices.MinBy(tasks => tasks.Count)?.ForEach(Add);
        }

        var agents = _hit.Select(task => task.Agent).ToHashSet();
        foreach (var task in others.TakeWhile(_ => agents.Count < AgentsWanted))
        {
            if (agents.Add(task.Agent))
            {
                Add(task);
            }
        }

        foreach (var task in others.TakeWhile(_ => _hit.Count < Wanted.Tasks))
        {
            Add(task);
        }
    }

    /// <summary>The tasks that could fail, too. A retry comes late, since its work may have a retry
    /// limit.</summary>
    private List<ClusterTask> FindOthers()
    {
        var hasExecutor = _hit.Any(TaskTraits.HasCustomExecutor);
        var others = Busy.SelectMany(agent => Live[agent])
            .Where(task => !Hits(task) && !task.HasForcedEnd && HasPlainId(task) && CanEnd(task))
            .OrderByDescending(task => TaskTraits.HasCustomExecutor(task) == hasExecutor)
            .ThenBy(task => task.Replaces is not null)
            .ThenByDescending(task => task.State == TaskState.Running);
        return [.. others];
    }

    /// <returns>The one or two other tasks of an agent that give a pair; null if none do.</returns>
    private List<ClusterTask>? CompletePair(List<ClusterTask> hit, List<ClusterTask> others)
    {
        if (others.Find(task => IsPair([.. hit, task])) is { } single)
        {
            return [single];
        }

        var oneOfEachSort = others.DistinctBy(task => NamePattern.Of(task.Info.Name));
        var pairs = from first in IsPair(others) ? oneOfEachSort : []
                    from second in others
                    where first != second && IsPair([first, second])
                    select new List<ClusterTask> { first, second };
        return pairs.FirstOrDefault();
    }

    private void Add(ClusterTask task)
    {
        if (_hit.Add(task))
        {
            _further.Add(task);
            _hit.UnionWith(_action.FindTakenAlong([task]));
        }
    }

    private bool CanEnd(ClusterTask task) => _action.Refuse(task, _context) is null;
}
