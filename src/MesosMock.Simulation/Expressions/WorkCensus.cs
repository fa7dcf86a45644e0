using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Expressions;

/// <summary>
/// Groups tasks by the piece of work that they do, so that a replacement matches its predecessor.
/// The key is the task's name, else the stem of its id (<see cref="WorkKey"/>). Tasks that ran in
/// parallel under one key are only counted. Built on request from the master's task lists.
/// </summary>
internal sealed class WorkCensus
{
    public const string NumbersOnly = "numbers only";

    // A new task is compared with so many of the oldest losses, which keeps the cost linear.
    private const int CandidatesMax = 16;

    private readonly IClusterFacts _cluster;
    private readonly Dictionary<WorkKey, bool> _isPieceByKey = [];
    private readonly List<Piece> _pieces = [];
    private readonly List<ClusterTask> _nameless = [];
    private readonly KnownWork? _baseline;

    /// <param name="cluster">The cluster.</param>
    /// <param name="isMeant">Selects the tasks.</param>
    /// <param name="known">The work that was learned at a time without faults; null for
    /// none.</param>
    public WorkCensus(
        IClusterFacts cluster, Func<ClusterTask, bool> isMeant, KnownWork? known = null)
    {
        _cluster = cluster;
        _baseline = known;
        var byName = TasksOf(cluster).Where(isMeant).OrderBy(task => task.LaunchedAt)
            .GroupBy(WorkKey.ByName);
        foreach (var sameName in byName)
        {
            if (TryAddPiece(sameName))
            {
                continue;
            }

            foreach (var sameStem in sameName.GroupBy(WorkKey.ById))
            {
                if (!TryAddPiece(sameStem))
                {
                    _nameless.AddRange(sameStem);
                }
            }
        }
    }

    /// <summary>Describes how tasks were grouped into work; null without tasks.</summary>
    public string? Naming
    {
        get
        {
            if (HasNameless)
            {
                return NumbersOnly;
            }

            if (_pieces.Count == 0)
            {
                return null;
            }

            return IsByNames ? "task names" : "task ids";
        }
    }

    /// <summary>Whether there are tasks, and each task name identifies exactly one piece of
    /// work.</summary>
    public bool IsByNames =>
        !HasNameless && _pieces.Count > 0 && _pieces.TrueForAll(piece => piece.Key.IsName);

    /// <summary>Whether some tasks cannot be matched to their replacements by name or id, so that
    /// only their number is compared.</summary>
    public bool HasNameless => _nameless.Count > 0;

    /// <summary>The key that a task shares with its replacements; the task's name if no key is
    /// known.</summary>
    public static string PieceOf(ClusterTask task, KnownWork? known)
    {
        if (known is null)
        {
            return task.Info.Name;
        }

        var id = WorkKey.ById(task);
        var idIdentifiesWork = known.Keys.GetValueOrDefault(id);
        return idIdentifiesWork ? id.Text : task.Info.Name;
    }

    /// <summary>Saves how tasks are grouped into work, so that later comparisons group them the
    /// same way.</summary>
    public KnownWork ToKnownWork() => new(_isPieceByKey, _nameless.Count(Runs));

    /// <summary>The ids of the largest group of running tasks that do the same work.</summary>
    /// <param name="guesses">Whether a surplus of equal tasks counts, too.</param>
    public IReadOnlyList<string> FindCopies(bool guesses = true)
    {
        var groups = new List<IEnumerable<ClusterTask>>();
        foreach (var piece in _pieces)
        {
            // Look for duplicates per framework, since two unrelated frameworks may have the same
            // name.
            groups.AddRange(piece.Tasks.Where(Runs).GroupBy(task => task.Framework));
        }

        groups.Add(guesses ? FindNamelessCopies() : []);
        var largest = groups.MaxBy(tasks => tasks.Count())!; // there is one group at least
        return [.. largest.Select(task => task.Id.Value)];
    }

    /// <summary>The names of the jobs and services whose task ended against the framework's will
    /// and has no live replacement.</summary>
    public IReadOnlyList<string> FindMissing()
    {
        var nameless = _nameless.Select(
            task => new Piece(WorkKey.ById(task) with { Text = task.Id.Value }, [task]));
        var pieces = _pieces.Concat(nameless).ToList();
        var lost = pieces.Where(piece => IsLost(piece.Tasks)).OrderBy(EndOf).ToList();
        var newWork = pieces.Select(piece => piece.Tasks[0]).Where(IsNewWork);
        foreach (var task in newWork.OrderBy(task => task.LaunchedAt))
        {
            var replaced = lost.Take(CandidatesMax).FirstOrDefault(
                piece => EndOf(piece) <= task.LaunchedAt && MayReplace(task, piece.Tasks[^1]));
            if (replaced is not null)
            {
                lost.Remove(replaced);
            }
        }

        return [.. lost.Select(piece => piece.Key.Text)];

        static Instant EndOf(Piece piece) => piece.Tasks[^1].OverAt ?? piece.Tasks[^1].LaunchedAt;
    }

    /// <summary>Nothing shows whether new work is the retry of a job, so it may stand for any lost
    /// one. A real task may be a job, too. But <c>mail</c> does not replace the service <c>web</c>.
    /// </summary>
    private bool MayReplace(ClusterTask task, ClusterTask lost) =>
        _cluster.Options.RunsTasks
        || !lost.KeepsRunning(_cluster)
        || WorkLikeness.MayBeSame(lost, task);

    private static IEnumerable<ClusterTask> TasksOf(IClusterFacts cluster)
    {
        var frameworks = cluster.FrameworkTable.Known.Concat(cluster.FrameworkTable.Completed);
        var knownToMaster = frameworks.SelectMany(
            owner => owner.Tasks.Concat(owner.UnreachableTasks).Concat(owner.CompletedTasks));
        var onAwaitedAgents = cluster.AgentTable.All
            .Where(agent => agent.Status == AgentStatus.Awaited)
            .SelectMany(agent => agent.Tasks);
        return knownToMaster.Union(onAwaitedAgents);
    }

    /// <summary>
    /// Guesses duplicates among tasks whose work is unknown. If more run than in the steady state,
    /// they are a returned task and its replacement, or else the two newest.
    /// </summary>
    private IEnumerable<ClusterTask> FindNamelessCopies()
    {
        var running = _nameless.FindAll(Runs);
        var hasSurplus = _baseline is not null && running.Count > _baseline.Nameless;
        if (!hasSurplus)
        {
            // Without surplus tasks there are no duplicates, so any single task serves as the
            // largest group.
            return running.TakeLast(1);
        }

        var copies = TaskSuccession.FindReturnedCopy(running);
        return copies is [] ? running.OrderBy(task => task.LaunchedAt).TakeLast(2) : copies;
    }

    private bool TryAddPiece(IGrouping<WorkKey, ClusterTask> tasks)
    {
        var isPiece = IsOnePiece(tasks);
        _isPieceByKey[tasks.Key] = isPiece;
        if (isPiece)
        {
            _pieces.Add(new Piece(tasks.Key, [.. tasks]));
        }

        return isPiece;
    }

    private bool IsOnePiece(IGrouping<WorkKey, ClusterTask> tasks)
    {
        if (_baseline is not null && _baseline.Keys.TryGetValue(tasks.Key, out var wasOnePiece))
        {
            return wasOnePiece;
        }

        return !RunConcurrently(tasks);
    }

    /// <summary>Whether any of these tasks was launched while the framework knew that the previous
    /// one was running.</summary>
    public static bool RunConcurrently(IEnumerable<ClusterTask> tasks)
    {
        var neighbours = tasks.Zip(tasks.Skip(1));
        return neighbours.Any(pair => WasKnownToRun(pair.First, pair.Second.LaunchedAt));
    }

    private static bool WasKnownToRun(ClusterTask task, Instant time)
    {
        var wasOver = task.OverAt is { } overAt ? overAt <= time : task.State.IsTerminal();
        if (wasOver || task.IsKillAsked)
        {
            return false;
        }

        // A framework that has resubscribed since the launch may have forgotten the task, so it
        // does not count as knowing that the task runs.
        var hasResubscribed = task.Framework.ReregisteredAt is { } resubscribedAt
            && task.LaunchedAt < resubscribedAt
            && resubscribedAt <= time;
        return !hasResubscribed;
    }

    private static bool IsLost(IReadOnlyList<ClusterTask> tasks)
    {
        var newest = tasks[^1];
        var hasRun = tasks.Any(task => HasRun(task) || task.Replaces is not null);
        if (tasks.Any(IsLive) || !hasRun || newest.IsReplaced || IsSettled(newest))
        {
            return false;
        }

        var lostAt = LastStatusTime(newest);
        var isSettledLater = tasks.Any(task => IsSettled(task) && LastStatusTime(task) >= lostAt);
        return !isSettledLater;
    }

    /// <summary>Whether a task ended as its framework meant it to. A framework that leaves also
    /// ends its tasks.</summary>
    private static bool IsSettled(ClusterTask task)
    {
        var isKilledByTeardown = task.State == TaskState.Killed && task.Framework.HasLeft;
        return task.State == TaskState.Finished || task.IsKillAsked || isKilledByTeardown;
    }

    private static bool Runs(ClusterTask task) =>
        task is { Place: TaskPlace.Tracked, State: TaskState.Running, Kill: null };

    private static bool IsLive(ClusterTask task)
    {
        if (task.State.IsTerminal() || task.State == TaskState.Unreachable)
        {
            return false;
        }

        return task.Place == TaskPlace.Tracked || task.Agent.Status == AgentStatus.Awaited;
    }

    private static bool HasRun(ClusterTask task) => task.RanAt is not null;

    private static bool IsNewWork(ClusterTask task) =>
        task.Replaces is null && (IsLive(task) || HasRun(task) || task.State == TaskState.Finished);

    private static double LastStatusTime(ClusterTask task) =>
        task.Statuses is [.., var last] ? last.Timestamp.GetValueOrDefault() : 0;

    /// <param name="Key">The key that the tasks of this piece of work share.</param>
    /// <param name="Tasks">The tasks of this piece of work, in the order of their launches.</param>
    private sealed record Piece(WorkKey Key, IReadOnlyList<ClusterTask> Tasks);
}

/// <summary>How a framework's tasks were grouped into jobs and services when it was
/// steady.</summary>
/// <param name="Keys">For each name and id that was examined, whether it is one piece of
/// work.</param>
/// <param name="Nameless">How many running tasks belonged to no piece of work.</param>
internal sealed record KnownWork(IReadOnlyDictionary<WorkKey, bool> Keys, int Nameless);
