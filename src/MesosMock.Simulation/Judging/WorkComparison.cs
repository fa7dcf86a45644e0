using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>
/// Compares the tasks of a framework with those of a time when it was steady. Services must be as
/// many, and each piece of work must run once. A job, which is a task that ends by itself, is only
/// missed if it was lost and not launched again.
/// </summary>
internal sealed class WorkComparison
{
    private readonly Simulator _simulator;
    private readonly Presence _presence;
    private readonly bool _jobsAreReplicas;
    private readonly HashSet<string>? _steadyPieces;

    // The number of agents, if each had one service; else null.
    private readonly int? _agentsCovered;
    private bool _isDaemon;
    private long _launchesSeen;
    private Instant _steadyAt;
    private long? _comparedFingerprint;
    private Problem? _cachedProblem;

    /// <summary>Takes the present tasks as the steady ones.</summary>
    /// <param name="presence">The framework.</param>
    /// <param name="simulator">The cluster.</param>
    /// <param name="tasks">Its tasks.</param>
    /// <param name="countsJobs">Whether jobs count as services.</param>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    public WorkComparison(
        Presence presence, Simulator simulator, TaskSurvey tasks, bool countsJobs, bool learnsWork)
    {
        _presence = presence;
        _simulator = simulator;
        _jobsAreReplicas = countsJobs;
        _steadyAt = simulator.Now;
        Replicas =
            tasks.Services.Count(task => !task.IsKillAsked && task.State != TaskState.Killing);
        _launchesSeen = Framework.Launches;
        _agentsCovered = Replicas > 1 && RunsOnEachAgent(tasks) ? Replicas : null;
        if (learnsWork)
        {
            var census = TakeCensus(ofServices: true);
            Known = census.Learn();
            Naming = census.Naming;
        }

        if (learnsWork || Replicas <= Steadiness.CensusTasksMax)
        {
            _steadyPieces = [.. tasks.Services.Select(task => WorkCensus.PieceOf(task, Known))];
        }
    }

    /// <summary>How many services the framework keeps running.</summary>
    public int Replicas { get; private set; }

    /// <summary>Null if it was not learned.</summary>
    public KnownWork? Known { get; }

    /// <summary>How its work is told apart; null if that was not learned.</summary>
    public string? Naming { get; }

    /// <summary>Whether the framework may need more services than it had.</summary>
    public bool MayGrow { get; set; }

    /// <summary>Whether pieces of work are compared, and not only numbers.</summary>
    public bool TakesCensus { get; set; } = true;

    /// <summary>Whether the last comparison could not tell that the same work runs.</summary>
    public bool IsByNumber { get; private set; }

    /// <summary>The ids of the largest group of services that do the same work, or none.</summary>
    public IReadOnlyList<string> Copies { get; private set; } = [];

    /// <summary>The tasks that have ended against the framework's will since it was steady.
    /// </summary>
    public IEnumerable<ClusterTask> Lost => Framework.UnreachableTasks
        .Concat(Framework.CompletedTasks)
        .Concat(Framework.Tasks)
        .Where(IsLost);

    private Framework Framework => _presence.Framework;

    /// <summary>A problem of a task that is starting or being killed.</summary>
    public static Problem Changing(ClusterTask task) =>
        new(ProblemKind.TaskChanging, task.Framework.Info.Name)
        {
            Tasks = [task.Id.Value],
            State = task.Kill is null ? task.State : TaskState.Killing,
        };

    /// <summary>The framework is steady, so what it has lost before is mended.</summary>
    public void OnSteady() => _steadyAt = _simulator.Now;

    /// <returns>Null if the tasks are as they should be.</returns>
    public Problem? Compare(TaskSurvey tasks, bool ignoresJobs)
    {
        if (tasks.Fingerprint == _comparedFingerprint)
        {
            return _cachedProblem;
        }

        _comparedFingerprint = tasks.Fingerprint;
        IsByNumber = !TakesCensus;
        _cachedProblem = CompareServices(tasks);
        if (_cachedProblem is null && TakesCensus && !ignoresJobs && !_jobsAreReplicas)
        {
            _cachedProblem = CompareJobs(tasks);
        }

        return _cachedProblem;
    }

    private Problem? CompareServices(TaskSurvey tasks)
    {
        var census = TakesCensus ? TakeCensus(ofServices: true) : null;
        var hasNameless = census is { HasNameless: true };
        LearnDaemon(tasks);
        var followsAgents = _isDaemon && tasks.Running > _agentsCovered && RunsOnEachAgent(tasks);
        var mayGrow = MayGrow || followsAgents;
        Copies = census is null ? [] : FindCopies(census, mayGrow);
        var problem = new Problem(ProblemKind.WorkMissing, Framework.Info.Name)
        {
            Found = tasks.Running,
            Expected = Replicas,
        };
        if (tasks.Running + tasks.Starting < Replicas)
        {
            return problem with { Tasks = NameMissing(tasks, census) };
        }

        if (Copies is not [])
        {
            return problem with { Kind = ProblemKind.WorkTwice, Tasks = Copies };
        }

        if (tasks.Running > Replicas && !mayGrow)
        {
            return problem with { Kind = ProblemKind.TooManyTasks };
        }

        if (tasks.Busy is { } busy)
        {
            var kind =
                tasks.Running < Replicas ? ProblemKind.TaskStarting : ProblemKind.TaskChanging;
            return Changing(busy) with { Kind = kind, Found = tasks.Running, Expected = Replicas };
        }

        // While an agent is away, a task beyond the replicas may be a replacement.
        if (tasks.Away is null && !tasks.Services.Exists(task => task.IsKillAsked))
        {
            Replicas = tasks.Running;
        }

        var pieces = tasks.Services.Select(task => WorkCensus.PieceOf(task, Known));
        var runsSameWork = _steadyPieces is not null && _steadyPieces.IsSubsetOf(pieces);
        if (hasNameless || !runsSameWork)
        {
            IsByNumber = true;
        }

        return null;
    }

    /// <summary>Spread replicas also move to a new agent, but only a daemon launches there while
    /// no task is missing.</summary>
    private void LearnDaemon(TaskSurvey tasks)
    {
        var hasGrown = Framework.Launches > _launchesSeen && tasks.Services.Count > _agentsCovered;
        _isDaemon |= hasGrown && RunsOnEachAgent(tasks);
        _launchesSeen = Framework.Launches;
    }

    /// <summary>Whether each active agent has exactly one service, as those of a daemon do.
    /// </summary>
    private bool RunsOnEachAgent(TaskSurvey tasks)
    {
        var agents = _simulator.AgentTable.All
            .Where(agent => agent is { IsReachable: true, IsDeactivated: false });
        return agents.Count() == tasks.Services.Count
            && !agents.Except(tasks.Services.Select(task => task.Agent)).Any();
    }

    private static IReadOnlyList<string> FindCopies(WorkCensus census, bool mayGrow)
    {
        var surplusMayBeNewWork = mayGrow && census.HasNameless;
        if (surplusMayBeNewWork)
        {
            return [];
        }

        var copies = census.FindCopies();
        return copies.Count > 1 ? copies : [];
    }

    /// <returns>No name at all if the names do not explain the whole lack.</returns>
    private IReadOnlyList<string> NameMissing(TaskSurvey tasks, WorkCensus? census)
    {
        var lack = Replicas - tasks.Running - tasks.Starting;
        if (census?.FindMissing() is { } lost && lost.Count == lack)
        {
            return lost;
        }

        // The census leaves out the work that the framework has killed itself.
        var live = tasks.Services.Select(task => WorkCensus.PieceOf(task, Known));
        var expected = _steadyPieces ?? [];
        var absent = expected.Except(live).Order(StringComparer.Ordinal).ToArray();
        return absent.Length == lack ? absent : [];
    }

    private Problem? CompareJobs(TaskSurvey tasks)
    {
        var lost = Lost.Where(task => !IsService(task)).ToList();
        if (lost.Count == 0)
        {
            return null;
        }

        var missing = TakeCensus(ofServices: false).FindMissing();
        if (missing.Count > 0)
        {
            return new(ProblemKind.WorkMissing, Framework.Info.Name) { Tasks = missing };
        }

        var names = lost.Select(task => task.Info.Name).ToHashSet();
        var launched = Framework.Tasks.Concat(Framework.CompletedTasks)
            .Where(task => task.LaunchedAt >= _steadyAt)
            .Except(lost);
        var areAllRelaunched = names.IsSubsetOf(launched.Select(task => task.Info.Name));
        if (!areAllRelaunched)
        {
            IsByNumber = true;
        }

        var busy = tasks.Jobs.Find(job => Steadiness.IsBusy(job) && names.Contains(job.Info.Name));
        return busy is null ? null : Changing(busy);
    }

    private bool IsService(ClusterTask task) => _jobsAreReplicas || task.IsService(_simulator);

    private bool IsLost(ClusterTask task)
    {
        var hasEndedSince = task.OverAt is { } overAt && overAt >= _steadyAt;
        var isWell = task.State is TaskState.Finished or TaskState.Running;
        return hasEndedSince && !isWell && !task.IsKillAsked;
    }

    private bool EndedBeforeBaseline(ClusterTask task) =>
        task.OverAt is { } overAt && overAt < _steadyAt && task.State != TaskState.Running;

    private WorkCensus TakeCensus(bool ofServices)
    {
        var known = ofServices ? Known : null;
        return new WorkCensus(_simulator, IsIncluded, known);

        bool IsIncluded(ClusterTask task) =>
            task.Framework.Id == Framework.Id
            && IsService(task) == ofServices
            && !EndedBeforeBaseline(task);
    }
}
