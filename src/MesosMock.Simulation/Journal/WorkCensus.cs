using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Journal;

/// <summary>
/// Sorts tasks into pieces of work: what a task is for, whatever its id. That is its name, else the
/// stem of its id (<see cref="WorkKey"/>). Tasks that ran side by side under one such key have no
/// piece, and only their numbers are compared. Made on request from what the master remembers.
/// </summary>
internal sealed class WorkCensus
{
    public const string NumbersOnly = "numbers only";

    private readonly Dictionary<WorkKey, bool> _keys = [];
    private readonly List<Piece> _pieces = [];
    private readonly List<ClusterTask> _nameless = [];
    private readonly KnownWork? _known;

    /// <param name="simulator">The cluster.</param>
    /// <param name="isMeant">Selects the tasks.</param>
    /// <param name="known">What was learned at a time without trouble; null for nothing.</param>
    public WorkCensus(Simulator simulator, Func<ClusterTask, bool> isMeant, KnownWork? known = null)
    {
        _known = known;
        var byName = TasksOf(simulator).Where(isMeant).OrderBy(task => task.LaunchedAt)
            .GroupBy(WorkKey.ByName);
        foreach (var named in byName.Where(named => !TryAddPiece(named)))
        {
            foreach (var tasks in named.GroupBy(WorkKey.ById).Where(tasks => !TryAddPiece(tasks)))
            {
                _nameless.AddRange(tasks);
            }
        }
    }

    /// <summary>Describes how tasks were grouped into work; null without tasks.</summary>
    public string? Naming => _nameless.Count > 0 ? NumbersOnly
        : _pieces.Count == 0 ? null
        : IsByNames ? "task names"
        : "task ids";

    /// <summary>Whether there are tasks, and each of their names is one piece of work.</summary>
    public bool IsByNames =>
        !HasNameless && _pieces.Count > 0 && _pieces.TrueForAll(piece => piece.Key.IsName);

    /// <summary>Whether some tasks belong to no piece, so that only their number counts.</summary>
    public bool HasNameless => _nameless.Count > 0;

    /// <summary>An id without its trailing counter: <c>web-2</c> of <c>web-2.17</c>.</summary>
    public static string WithoutCounter(string id) => WorkKey.WithoutCounter(id).ToString();

    /// <summary>The piece of work that a task is for; its name if that is not known.</summary>
    public static string PieceOf(ClusterTask task, KnownWork? known)
    {
        if (known is null)
        {
            return task.Info.Name;
        }

        var id = WorkKey.ById(task);
        return known.Keys.GetValueOrDefault(id) ? id.Text : task.Info.Name;
    }

    /// <summary>What a later census is to take for granted.</summary>
    public KnownWork Learn() => new(_keys, _nameless.Count(Runs));

    /// <summary>The ids of the most tasks that run for one piece of work.</summary>
    public IReadOnlyList<string> FindCopies()
    {
        // Two frameworks may have the same name and nothing else in common.
        var most = _pieces
            .SelectMany(piece => piece.Tasks.Where(Runs).GroupBy(task => task.Framework))
            .Append(FindNamelessCopies())
            .MaxBy(tasks => tasks.Count())!; // there is one at least
        return [.. most.Select(task => task.Id.Value)];
    }

    /// <summary>The work that ran, was not meant to end, and has no live task.</summary>
    public IReadOnlyList<string> FindMissing()
    {
        var losses = _pieces.Where(piece => IsLost(piece.Tasks))
            .Select(piece => (At: EndOf(piece.Tasks[^1]), Lost: (string?)piece.Key.Text))
            .Concat(_nameless.Where(task => IsLost([task]))
                .Select(task => (At: EndOf(task), Lost: (string?)task.Id.Value)));

        // Some frameworks give each launch a new name, so new work may replace lost work.
        var arrivals = _pieces.Where(piece => piece.Tasks.Any(Counts))
            .Select(piece => piece.Tasks[0]).Concat(_nameless.Where(Counts))
            .Select(task => (At: task.LaunchedAt, Lost: (string?)null));
        var missing = new Queue<string>();
        foreach (var (_, lost) in losses.Concat(arrivals).OrderBy(change => change.At))
        {
            if (lost is null)
            {
                missing.TryDequeue(out _);
            }
            else
            {
                missing.Enqueue(lost);
            }
        }

        return [.. missing];
    }

    private static IEnumerable<ClusterTask> TasksOf(Simulator simulator) =>
        simulator.FrameworkTable.Known.Concat(simulator.FrameworkTable.Completed)
            .SelectMany(
                owner => owner.Tasks.Concat(owner.UnreachableTasks).Concat(owner.CompletedTasks))
            .Concat(simulator.AgentTable.All.Where(agent => agent.Status == AgentStatus.Awaited)
                .SelectMany(agent => agent.Tasks))
            .Distinct();

    /// <summary>
    /// If more run than were learned, two of them do the same: a task that came back and the next
    /// launch after its loss, or else the two newest.
    /// </summary>
    private IEnumerable<ClusterTask> FindNamelessCopies()
    {
        var running = _nameless.FindAll(Runs);
        if (_known is null || running.Count <= _known.Nameless)
        {
            return running.TakeLast(1);
        }

        var back = running.Where(task => task.OverAt is not null).MaxBy(EndOf);
        var replacement = back is null ? null : running.Find(task => task != back
            && WorkKey.ByName(task) == WorkKey.ByName(back) && task.LaunchedAt >= back.OverAt);
        return back is null || replacement is null ? running.TakeLast(2) : [back, replacement];
    }

    private bool TryAddPiece(IGrouping<WorkKey, ClusterTask> tasks)
    {
        var isPiece = _keys[tasks.Key] = _known?.Keys.TryGetValue(tasks.Key, out var was) == true
            ? was
            : !RunConcurrently(tasks);
        if (isPiece)
        {
            _pieces.Add(new(tasks.Key, [.. tasks]));
        }

        return isPiece;
    }

    /// <summary>Whether a task was launched although the one before was known to run.</summary>
    private static bool RunConcurrently(IEnumerable<ClusterTask> tasks) =>
        tasks.Zip(tasks.Skip(1)).Any(pair => pair is var (old, next)
            && !old.IsKillAsked
            && (old.OverAt is { } over ? over > next.LaunchedAt : !old.State.IsTerminal())
            && !(old.LaunchedAt < old.Framework.ReregisteredAt
                && old.Framework.ReregisteredAt <= next.LaunchedAt));

    private static bool IsLost(IReadOnlyList<ClusterTask> tasks) =>
        !tasks.Any(IsLive) && tasks.Any(HasRun)
        && !IsSettled(tasks[^1])
        && !tasks.Any(task => IsSettled(task) && LastStatusTime(task) >= LastStatusTime(tasks[^1]));

    /// <summary>
    /// Whether a task ended as its framework meant it to. A framework that leaves takes its tasks
    /// along.
    /// </summary>
    private static bool IsSettled(ClusterTask task) =>
        task.State == TaskState.Finished || task.IsKillAsked
        || (task.State == TaskState.Killed && task.Framework.HasLeft);

    private static bool Runs(ClusterTask task) =>
        task is { Place: TaskPlace.Tracked, State: TaskState.Running, Kill: null };

    private static bool IsLive(ClusterTask task) =>
        !task.State.IsTerminal() && task.State != TaskState.Unreachable
        && (task.Place == TaskPlace.Tracked || task.Agent.Status == AgentStatus.Awaited);

    private static bool HasRun(ClusterTask task) =>
        task.Statuses.Any(status => status.State == TaskState.Running);

    private static bool Counts(ClusterTask task) =>
        IsLive(task) || HasRun(task) || task.State == TaskState.Finished;

    private static Instant EndOf(ClusterTask task) => task.OverAt ?? task.LaunchedAt;

    private static double LastStatusTime(ClusterTask task) =>
        task.Statuses is [.., { Timestamp: { } time }] ? time : 0;

    /// <param name="Key">What its tasks share.</param>
    /// <param name="Tasks">Its tasks, in the order of their launches.</param>
    private sealed record Piece(WorkKey Key, IReadOnlyList<ClusterTask> Tasks);
}

/// <summary>The work of a framework at a time when it was steady.</summary>
/// <param name="Keys">For each name and id that was looked at, whether it is one piece.</param>
/// <param name="Nameless">How many running tasks belonged to no piece.</param>
internal sealed record KnownWork(IReadOnlyDictionary<WorkKey, bool> Keys, int Nameless);
