using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Which task of one framework has replaced which. A task that replaces none begins a new replica,
/// which is numbered in the order of launches; a replacement continues the replica of the task that
/// it replaces. The wire does not say which task that is, so it is the most similar of the tasks
/// that await one, and the oldest of those.
/// </summary>
internal sealed class TaskSuccession(Framework framework)
{
    // The most tasks that await a replacement; beyond this the oldest is forgotten.
    private const int WaitingMax = 1_000;

    // The most lost tasks, and the most killed ones, that are compared with a launch.
    private const int CandidatesMax = 64;

    private const int DoubtedMax = 8;

    private readonly LinkedDictionary<ClusterTask, Waiting> _waiting = new();
    private readonly Dictionary<string, List<Waiting>> _byName = [];
    private readonly Dictionary<(double Cpus, double Mem), List<Waiting>> _bySize = [];

    // Tasks that count as replaced, although the launch would have suited another task as well.
    private readonly List<ClusterTask> _doubted = [];

    // What the newest prepared task replaces; null for nothing.
    private Match? _prepared;
    private int _replicas;

    /// <summary>The tasks that ended against the framework's will and have no replacement, the
    /// oldest first.</summary>
    public IEnumerable<ClusterTask> Unreplaced =>
        _waiting.Select(waiting => waiting.Task).Where(task => !task.IsKillAsked);

    /// <summary>The unreplaced tasks, and those that may be unreplaced in their place.</summary>
    public IEnumerable<ClusterTask> Open => Unreplaced.Any() ? _doubted.Concat(Unreplaced) : [];

    /// <summary>How many launches that a ratio has refused await a replacement.</summary>
    public int RefusedCount { get; private set; }

    public bool IsOpen(ClusterTask task) => task.IsReplaced
        ? _doubted.Contains(task) && Unreplaced.Any()
        : !task.IsKillAsked && _waiting.Contains(task);

    /// <summary>Tells a task which replica it will be. It does not count as launched yet, since a
    /// fault may still drop it.</summary>
    public void Prepare(ClusterTask task)
    {
        _prepared = _waiting.Count == 0 ? null : FindReplaced(task);
        task.Replica = _prepared?.Task.Replica ?? (_replicas + 1);
        if (_prepared is { Task: var old } match)
        {
            task.Replaces = new(old.Id, old.Subject, match.IsSameWork);
        }
    }

    /// <summary>Records the launch of the task that was prepared last.</summary>
    public void Add()
    {
        if (_prepared is not { Task: var old } match)
        {
            _replicas++;
            return;
        }

        _prepared = null;
        old.IsReplaced = true;
        StopWaiting(old);
        if (match.IsAmbiguous && !old.IsKillAsked && _doubted.Count < DoubtedMax
            && !_doubted.Exists(doubted => doubted.Replica == old.Replica))
        {
            _doubted.Add(old);
        }
    }

    /// <summary>A task has ended, is unreachable, or is to be killed.</summary>
    /// <param name="task">The task.</param>
    /// <param name="needsReplacement">False for a job that has finished.</param>
    public void OnOver(ClusterTask task, bool needsReplacement = true)
    {
        framework.Replicas.OnChange(task);
        if (!needsReplacement || task.IsReplaced || _waiting.Contains(task))
        {
            return;
        }

        if (FindReturnedCopy(task) is { } returned)
        {
            // The framework keeps the old task, and gives up its replacement.
            returned.IsReplaced = false;
            task.IsReplaced = true;
            return;
        }

        if (_doubted.Count > 0 && !Unreplaced.Any())
        {
            _doubted.Clear();
        }

        Wait(task);
    }

    /// <summary>The master lists a task, perhaps one that it had lost.</summary>
    public void OnListed(ClusterTask task)
    {
        framework.Replicas.OnChange(task);
        if (_waiting.Count > 0 && !task.State.IsTerminal() && !task.IsKillAsked)
        {
            StopWaiting(task);
        }
    }

    /// <summary>Awaits no replacement of a task any more.</summary>
    public void Forget(ClusterTask task)
    {
        StopWaiting(task);
        framework.Replicas.OnChange(task);
    }

    private static void Index<TKey>(
        Dictionary<TKey, List<Waiting>> index, TKey key, Waiting waiting)
        where TKey : notnull
    {
        index.TryAdd(key, []);
        index[key].Add(waiting);
    }

    private static void Remove<TKey>(
        Dictionary<TKey, List<Waiting>> index, TKey key, Waiting waiting)
        where TKey : notnull
    {
        index[key].Remove(waiting);
        if (index[key].Count == 0)
        {
            index.Remove(key);
        }
    }

    /// <summary>Ranks a candidate for being replaced by a task; each sign outweighs all later ones.
    /// A task that its framework has killed may need no replacement.</summary>
    private static int RankOf(Waiting candidate, ClusterTask task, ReadOnlySpan<char> stem)
    {
        var old = candidate.Task;
        ReadOnlySpan<bool> signs =
        [
            old.Id == task.Id,
            candidate.HasStem(stem),
            old.Info.Command == task.Info.Command,
            old.Info.Labels == task.Info.Labels,
            !old.IsKillAsked,
        ];
        var rank = 0;
        foreach (var sign in signs)
        {
            rank = (2 * rank) + (sign ? 1 : 0);
        }

        return rank;
    }

    private ClusterTask? FindReturnedCopy(ClusterTask task) =>
        task.Replaces is { } old
        && framework.Tasks.Find(old.Id) is { IsReplaced: true, IsKillAsked: false } copy
        && copy.Replica == task.Replica
        && copy.State == TaskState.Running
            ? copy
            : null;

    private Match? FindReplaced(ClusterTask task)
    {
        // Some frameworks give each launch a new name.
        var hasName = _byName.TryGetValue(task.Info.Name, out var like);
        if (like is null && !_bySize.TryGetValue(task.Size, out like))
        {
            return null;
        }

        // The tasks of one ACCEPT are no answer to the refusal of an earlier one among them.
        var known = like.Where(one => !one.Task.IsRefused || one.Task.LaunchedAt < task.LaunchedAt);
        var lost = known.Where(one => !one.Task.IsKillAsked).Take(CandidatesMax);
        var killed = known.Where(one => one.Task.IsKillAsked).Take(CandidatesMax);
        var stem = WorkKey.StemOf(task.Id.Value);
        Waiting? best = null;
        var bestRank = -1;
        var isAmbiguous = false;
        foreach (var candidate in lost.Concat(killed))
        {
            var rank = RankOf(candidate, task, stem);
            isAmbiguous |= rank == bestRank;
            if (rank > bestRank)
            {
                best = candidate;
                bestRank = rank;
                isAmbiguous = false;
            }
        }

        return best is null ? null : new(best.Task, hasName || best.HasStem(stem), isAmbiguous);
    }

    private void Wait(ClusterTask task)
    {
        var waiting = new Waiting(task);
        _waiting.Add(task, waiting);
        Index(_byName, task.Info.Name, waiting);
        Index(_bySize, task.Size, waiting);
        RefusedCount += task.IsRefused ? 1 : 0;
        if (_waiting.Count > WaitingMax && _waiting.First is { } oldest)
        {
            Forget(oldest.Task);
        }
    }

    private void StopWaiting(ClusterTask task)
    {
        if (_waiting.Find(task) is not { } waiting)
        {
            return;
        }

        _waiting.Remove(task);
        Remove(_byName, task.Info.Name, waiting);
        Remove(_bySize, task.Size, waiting);
        RefusedCount -= task.IsRefused ? 1 : 0;
    }

    /// <summary>A task that awaits a replacement.</summary>
    private sealed class Waiting(ClusterTask task)
    {
        private readonly string _stem = WorkKey.StemOf(task.Id.Value).ToString();

        public ClusterTask Task { get; } = task;

        public bool HasStem(ReadOnlySpan<char> stem) => !stem.IsEmpty && stem.SequenceEqual(_stem);
    }

    /// <param name="Task">The task that a launch replaces.</param>
    /// <param name="IsSameWork">Whether a name or an id shows that.</param>
    /// <param name="IsAmbiguous">Whether the launch suits another task as well.</param>
    private sealed record Match(ClusterTask Task, bool IsSameWork, bool IsAmbiguous);
}

/// <summary>The task that another one replaces. It refers to no task, since a chain of all
/// predecessors would never be freed.</summary>
/// <param name="Id">The id of the replaced task.</param>
/// <param name="Subject">The key of its random draws.</param>
/// <param name="IsSameWork">Whether a name or an id shows the relation, and not only the size.
/// </param>
internal sealed record ReplacedTask(TaskId Id, ulong Subject, bool IsSameWork);
