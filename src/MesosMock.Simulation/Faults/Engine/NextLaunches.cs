using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

/// <summary>
/// Follows tasks that share their name with others. The replacement of such a task is the first
/// launch after its end that has its name and, if its id has one, the stem of its id.
/// </summary>
internal sealed class NextLaunches
{
    // The newest task of each piece of work that is followed.
    private readonly HashSet<ClusterTask> _newest = [];
    private readonly Dictionary<(FrameworkId, string, string?), List<ClusterTask>> _byKey = [];

    public bool Include(ClusterTask task) => _newest.Contains(task);

    public void Follow(IEnumerable<ClusterTask> tasks)
    {
        foreach (var task in tasks.Where(task => task.Stage != TaskStage.Ended))
        {
            if (_newest.Add(task))
            {
                var key = KeyOf(task);
                _byKey.TryAdd(key, []);
                _byKey[key].Add(task);
            }
        }
    }

    /// <summary>A task starts, and may take the place of one that is over.</summary>
    public void OnStarting(ClusterTask task)
    {
        var mayBeReplacement = _newest.Count > 0 && !_newest.Contains(task);
        if (!mayBeReplacement)
        {
            return;
        }

        if (!_byKey.TryGetValue(KeyOf(task), out var tasks))
        {
            return;
        }

        var place = tasks.FindIndex(old => WasOverAt(old, task.LaunchedAt));
        if (place >= 0)
        {
            _newest.Remove(tasks[place]);
            _newest.Add(task);
            tasks[place] = task;
        }
    }

    private static bool WasOverAt(ClusterTask task, Instant time)
    {
        var isOver = task.State.IsTerminal() || task.State == TaskState.Unreachable;
        return isOver && task.OverAt is { } overAt && overAt <= time;
    }

    private static (FrameworkId, string, string?) KeyOf(ClusterTask task)
    {
        var stem = WorkKey.ById(task).Text;
        var hasStem = stem != task.Id.Value;
        return (task.Framework.Id, task.Info.Name, hasStem ? stem : null);
    }
}
