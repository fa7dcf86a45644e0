using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Which task of one framework has replaced which. A task that replaces none begins a new replica,
/// which is numbered in the order of launches; a replacement continues the replica of the task that
/// it replaces. The wire does not say which task that is, so it is the most similar of the tasks
/// that await one, and the oldest of those.
/// </summary>
internal sealed class TaskSuccession
{
    // The most tasks that await a replacement; beyond this the oldest is forgotten.
    private const int WaitingMax = 1_000;

    // The most waiting tasks that are compared with a launch.
    private const int CandidatesMax = 64;

    private const int DoubtedMax = 8;

    private readonly LinkedDictionary<ClusterTask, ClusterTask> _waiting = new();
    private readonly Dictionary<string, List<ClusterTask>> _waitingByName = [];

    // Tasks that count as replaced, although the launch would have suited another task as well.
    private readonly List<ClusterTask> _doubted = [];
    private int _replicas;

    /// <summary>Changes whenever a task begins, ends or returns.</summary>
    public long Version { get; private set; }

    /// <summary>The tasks that ended against the framework's will and have no replacement, the
    /// oldest first.</summary>
    public IEnumerable<ClusterTask> Unreplaced => _waiting.Where(task => !task.IsKillAsked);

    /// <summary>The unreplaced tasks, and those that may be unreplaced in their place.</summary>
    public IEnumerable<ClusterTask> Open => Unreplaced.Any() ? _doubted.Concat(Unreplaced) : [];

    /// <summary>How many launches that a ratio has refused await a replacement.</summary>
    public int RefusedCount { get; private set; }

    public bool IsOpen(ClusterTask task) => task.IsReplaced
        ? _doubted.Contains(task) && Unreplaced.Any()
        : !task.IsKillAsked && _waiting.Contains(task);

    /// <summary>Tells a task which replica it will be, and changes nothing else: a fault may yet
    /// drop the launch.</summary>
    public void Prepare(ClusterTask task)
    {
        var old = FindReplaced(task, out _);
        task.Replica = old?.Replica ?? (_replicas + 1);
        task.Replaces = old is null ? null : new(old.Id, old.Subject, IsSameWork(old, task));
    }

    /// <summary>Records the launch of a prepared task.</summary>
    public void Add(ClusterTask task)
    {
        Version++;
        if (FindReplaced(task, out var isAmbiguous) is not { } old)
        {
            _replicas++;
            return;
        }

        old.IsReplaced = true;
        StopWaiting(old);
        if (isAmbiguous && !old.IsKillAsked && _doubted.Count < DoubtedMax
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
        Version++;
        if (!needsReplacement || task.IsReplaced || _waiting.Contains(task))
        {
            return;
        }

        if (_doubted.Count > 0 && !Unreplaced.Any())
        {
            _doubted.Clear();
        }

        _waiting.Add(task, task);
        _waitingByName.TryAdd(task.Info.Name, []);
        _waitingByName[task.Info.Name].Add(task);
        RefusedCount += task.IsRefused ? 1 : 0;
        if (_waiting.Count > WaitingMax)
        {
            StopWaiting(_waiting.First!); // there is more than one
        }
    }

    /// <summary>The master lists a task, perhaps one that it had lost.</summary>
    public void OnListed(ClusterTask task)
    {
        Version++;
        if (!task.State.IsTerminal() && !task.IsKillAsked && _waiting.Contains(task))
        {
            StopWaiting(task);
        }
    }

    /// <summary>Whether two tasks have the same CPUs and memory. Ports and volumes may differ
    /// between the launches of one replica.</summary>
    private static bool HaveSameSize(ClusterTask one, ClusterTask other) =>
        ReferenceEquals(one.ResourcesView, other.ResourcesView) || one.Size == other.Size;

    private static bool IsSameWork(ClusterTask old, ClusterTask task) =>
        old.Info.Name == task.Info.Name || HaveSameStem(old, task);

    private static bool HaveSameStem(ClusterTask old, ClusterTask task)
    {
        var stem = WorkKey.StemOf(task.Id.Value);
        return !stem.IsEmpty && stem.SequenceEqual(WorkKey.StemOf(old.Id.Value));
    }

    /// <summary>How much two tasks have in common; more is more.</summary>
    private static int LikenessOf(ClusterTask old, ClusterTask task)
    {
        bool[] signs =
        [
            old.Id == task.Id,
            HaveSameStem(old, task),
            old.Info.Command == task.Info.Command,
            old.Info.Labels == task.Info.Labels,
        ];
        return signs.Aggregate(0, (likeness, sign) => (2 * likeness) + (sign ? 1 : 0));
    }

    private ClusterTask? FindReplaced(ClusterTask task, out bool isAmbiguous)
    {
        isAmbiguous = false;
        if (_waiting.Count == 0)
        {
            return null;
        }

        var candidates = FindCandidates(task);
        if (candidates.Count <= 1)
        {
            return candidates.FirstOrDefault();
        }

        // A task that its framework has killed may need no replacement, so others come first.
        var ranks = candidates.ConvertAll(old => (LikenessOf(old, task), !old.IsKillAsked));
        var best = ranks.Max();
        isAmbiguous = ranks.Count(rank => rank == best) > 1;
        return candidates[ranks.IndexOf(best)];
    }

    private List<ClusterTask> FindCandidates(ClusterTask task)
    {
        if (_waitingByName.TryGetValue(task.Info.Name, out var sameName))
        {
            return sameName.GetRange(0, Math.Min(sameName.Count, CandidatesMax));
        }

        // Some frameworks give each launch a new name. The tasks of one ACCEPT are no answer to the
        // refusal of an earlier one among them.
        var sameSize = _waiting.Take(CandidatesMax).Where(old => HaveSameSize(old, task));
        return [.. sameSize.Where(old => !old.IsRefused || old.LaunchedAt < task.LaunchedAt)];
    }

    private void StopWaiting(ClusterTask task)
    {
        _waiting.Remove(task);
        RefusedCount -= task.IsRefused ? 1 : 0;
        var sameName = _waitingByName[task.Info.Name];
        sameName.Remove(task);
        if (sameName.Count == 0)
        {
            _waitingByName.Remove(task.Info.Name);
        }
    }
}

/// <summary>The task that another one replaces. It refers to no task, since a chain of all
/// predecessors would never be freed.</summary>
/// <param name="Id">The id of the replaced task.</param>
/// <param name="Subject">The key of its random draws.</param>
/// <param name="IsSameWork">Whether a name or an id shows the relation, and not only the size.
/// </param>
internal sealed record ReplacedTask(TaskId Id, ulong Subject, bool IsSameWork);
