using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

/// <summary>
/// Follows tasks that share their name with others. The replacement of such a task is the first
/// launch after its end that has its name and, if its id has one, the stem of its id. If
/// ids are random, it is the next task of its replica.
/// </summary>
internal sealed class NextLaunches
{
    // For each task that the fault follows, its newest replacement, or the task itself.
    private readonly HashSet<ClusterTask> _newestTasks = [];
    private readonly Dictionary<LaunchKey, List<ClusterTask>> _byKey = [];
    private readonly Dictionary<(FrameworkId Framework, int Replica), ClusterTask> _byReplica = [];

    public bool Contains(ClusterTask task) => _newestTasks.Contains(task);

    public void Follow(IEnumerable<ClusterTask> tasks)
    {
        foreach (var task in tasks.Where(task => task.Stage != TaskStage.Ended))
        {
            if (!_newestTasks.Add(task))
            {
                continue;
            }

            if (task.HasRandomId)
            {
                _byReplica[ReplicaOf(task)] = task;
            }
            else
            {
                var key = KeyOf(task);
                _byKey.TryAdd(key, []);
                _byKey[key].Add(task);
            }
        }
    }

    /// <summary>A task starts, and may replace a task that has ended.</summary>
    public void OnStarting(ClusterTask task)
    {
        if (_newestTasks.Count == 0 || _newestTasks.Contains(task))
        {
            return;
        }

        if (_byReplica.TryGetValue(ReplicaOf(task), out var old) && Continues(task, old))
        {
            _newestTasks.Remove(old);
            _newestTasks.Add(task);
            _byReplica[ReplicaOf(task)] = task;
            return;
        }

        if (!_byKey.TryGetValue(KeyOf(task), out var tasks))
        {
            return;
        }

        var replacedIndex = tasks.FindIndex(followed => WasOverAt(followed, task.LaunchedAt));
        if (replacedIndex >= 0)
        {
            _newestTasks.Remove(tasks[replacedIndex]);
            _newestTasks.Add(task);
            tasks[replacedIndex] = task;
        }
    }

    private static (FrameworkId, int) ReplicaOf(ClusterTask task) =>
        (task.Framework.Id, task.Replica);

    /// <summary>A task that only has the size of an old one continues its work if that was a
    /// service without a name of its own.</summary>
    private static bool Continues(ClusterTask task, ClusterTask old) =>
        task.Replaces is { IsSameWork: true }
        || (old.IsKnownAsService && old.Info.Name == old.Id.Value);

    private static bool WasOverAt(ClusterTask task, Instant time)
    {
        var isOver = task.State.IsTerminal() || task.State == TaskState.Unreachable;
        return isOver && task.OverAt is { } overAt && overAt <= time;
    }

    private static LaunchKey KeyOf(ClusterTask task)
    {
        var stem = WorkKey.ById(task).Text;
        var hasStem = stem != task.Id.Value;
        return new LaunchKey(task.Framework.Id, task.Info.Name, hasStem ? stem : null);
    }

    private readonly record struct LaunchKey(FrameworkId Framework, string Name, string? IdStem);
}
