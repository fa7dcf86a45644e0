using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>
/// Finds the tasks that do the same work where no baseline names it: among jobs, and in a workload
/// that changes. A name, an id or a command identifies one piece of work only if some task has a
/// different value, and no two tasks with the same value have run side by side without a failure.
/// </summary>
internal sealed class WorkHistory
{
    private const int SuffixesMax = 3;

    private readonly List<ClusterTask> _tasks;
    private readonly ILookup<string, ClusterTask> _byName;
    private readonly ILookup<string, ClusterTask> _byStem;
    private readonly ILookup<string, ClusterTask> _byCommand;
    private readonly Dictionary<IEnumerable<ClusterTask>, bool> _isOnePiece = [];

    /// <param name="framework">The framework.</param>
    /// <param name="remembered">Tasks that the master may have forgotten.</param>
    public WorkHistory(Framework framework, IEnumerable<ClusterTask> remembered)
    {
        _tasks = [.. TasksOf(framework).Union(remembered).OrderBy(task => task.LaunchedAt)];
        _byName = _tasks.ToLookup(task => task.Info.Name);
        _byStem = _tasks.ToLookup(StemOf);
        _byCommand = _tasks.ToLookup(CommandOf);
    }

    private ILookup<string, ClusterTask> ByShorterName => field ??= _tasks
        .SelectMany(task => WithoutSuffixes(task.Info.Name), (task, name) => (name, task))
        .ToLookup(pair => pair.name, pair => pair.task);

    public static IEnumerable<ClusterTask> TasksOf(Framework framework) =>
        framework.UnreachableTasks.Concat(framework.CompletedTasks).Concat(framework.Tasks);

    public static TaskWork WorkOf(ClusterTask task) => new(
        DeterministicRandom.Subject(SharedNameOf(task), KnownStemOf(task)),
        DeterministicRandom.Subject(CommandOf(task)));

    /// <summary>Whether the work of a task was launched again; null if that cannot be
    /// determined.</summary>
    public bool? IsLaunchedAgain(ClusterTask lost)
    {
        var name = lost.Info.Name;
        var ofName = FindPiece(_byName, name);
        var ofCommand = FindPiece(_byCommand, CommandOf(lost));

        // A task id of unknown format may change at each launch, so it cannot identify a retry.
        var stem = StemOf(lost);
        var ofStem = stem == lost.Id.Value ? [] : FindPiece(_byStem, stem);
        var isPeriodic = ofName.Any(task => task.State == TaskState.Finished && !IsLater(task));
        if (isPeriodic && ofName.Any(IsLater))
        {
            // Undecidable for a periodic job, whose next scheduled run looks like a retry.
            return null;
        }

        if (_tasks.Exists(task => task.Replica == lost.Replica && IsLater(task)
            && task.Replaces is { IsCertain: true }))
        {
            return true;
        }

        if (!ofName.Any() && !ofCommand.Any() && !ofStem.Any())
        {
            return _tasks[^1].LaunchedAt >= lost.OverAt ? null : false;
        }

        var renamed = ByShorterName[name].Where(task => IsLater(_byName[task.Info.Name].First()));
        if (ofName.Any(IsLater) || renamed.Any() || HasRetry(ofCommand))
        {
            return true;
        }

        if (!HasRetry(ofStem))
        {
            return false;
        }

        // A task with a new name and the same id stem may be the next job instead of a retry.
        return ofName.Any() ? null : true;

        bool IsLater(ClusterTask task) => task.LaunchedAt > lost.LaunchedAt;

        // A later task with the same command or id stem is a retry, unless an earlier finished job
        // with another name had it too.
        bool HasRetry(IEnumerable<ClusterTask> tasks) => tasks.Any(IsLater) && !tasks.Any(
            task => task.State == TaskState.Finished && task.Info.Name != name && !IsLater(task));
    }

    /// <summary>Two live tasks with the same name, command and stem of their ids, the older
    /// one first; none if all work runs once.</summary>
    /// <param name="isMeant">Selects the tasks that may be copies.</param>
    /// <param name="failedAt">Says when a failure has given the framework a chance to launch a
    /// task's work twice; null for no such failure. Only earlier tasks show what is one piece.
    /// </param>
    public ClusterTask[] FindCopies(
        Func<ClusterTask, bool> isMeant, Func<ClusterTask, Instant?> failedAt)
    {
        var pieces = _tasks.ToLookup(WorkOf);
        if (pieces.Count < 2)
        {
            return [];
        }

        foreach (var piece in pieces)
        {
            var running = piece.Where(task => Runs(task) && isMeant(task)).Take(2).ToArray();
            if (running is not [{ State: TaskState.Running } older, _])
            {
                continue;
            }

            var time = failedAt(older);
            var earlier = piece.Where(task => task.LaunchedAt <= time).ToList();
            if (IsOnePiece(earlier is [] ? piece : earlier))
            {
                return running;
            }
        }

        return [];
    }

    private static bool Runs(ClusterTask task) =>
        Steadiness.IsLive(task) && !task.AgentState.IsTerminal() && task.Kill is null;

    private static string StemOf(ClusterTask task) => WorkKey.StemOf(task.Id.Value).ToString();

    /// <summary>A task's name without the UUID that changes at each launch.</summary>
    private static string SharedNameOf(ClusterTask task) => Guid.TryParse(task.Id.Value, out _)
        ? task.Info.Name.Replace(task.Id.Value, "", StringComparison.Ordinal)
        : task.Info.Name;

    private static string KnownStemOf(ClusterTask task) => WorkKey.OfLaunch(name: "", task.Id);

    private static string CommandOf(ClusterTask task) =>
        task.Info.Command is { } command ? LargeTasks.DigestOf(command) : "";

    /// <summary>A task name's shorter prefixes, such as <c>job-12</c> and <c>job</c> for
    /// <c>job-12-retry</c>.</summary>
    private static IEnumerable<string> WithoutSuffixes(string name) =>
        Enumerable.Range(0, name.Length)
            .Where(end => !char.IsLetterOrDigit(name[end]))
            .TakeLast(SuffixesMax)
            .Select(end => name[..end]);

    /// <returns>None if the key stands for more than one piece of work.</returns>
    private IEnumerable<ClusterTask> FindPiece(ILookup<string, ClusterTask> byKey, string key) =>
        byKey.Count > 1 && IsOnePiece(byKey[key]) ? byKey[key] : [];

    private bool IsOnePiece(IEnumerable<ClusterTask> tasks)
    {
        if (!_isOnePiece.TryGetValue(tasks, out var isOnePiece))
        {
            isOnePiece = !WorkCensus.RunConcurrently(tasks);
            _isOnePiece[tasks] = isOnePiece;
        }

        return isOnePiece;
    }
}

/// <summary>What two tasks must have in common to do the same work. It has only hashes, since the
/// texts have any length, and it outlives its tasks.</summary>
/// <param name="NameAndStem">The name, without a UUID that changes at each launch, and the lasting
/// part of the id, if its form is known.</param>
/// <param name="Command">The command with its arguments.</param>
internal readonly record struct TaskWork(ulong NameAndStem, ulong Command);
