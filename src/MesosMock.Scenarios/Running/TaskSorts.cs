using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>The categories of task that a framework has run on one mock.</summary>
internal sealed class TaskSorts
{
    // Limits the task categories, since a framework may give each task a unique name.
    private const int SortsMax = 100;

    private readonly List<TaskSort> _seen = [];
    private HashSet<ClusterTask> _running = [];

    /// <summary>The categories of task, in the order in which they first ran.</summary>
    public IReadOnlyList<TaskSort> Seen => [.. _seen];

    /// <summary>A task's category. All tasks of a pod share one, since a master loses a pod only as
    /// a whole.</summary>
    public static TaskSort Of(ClusterTask task, Observers observers)
    {
        var members = task.Group ?? [task];
        return new(
            NamePattern.Of(members[0].Info.Name),
            IsJob: !members.Any(member => observers.IsService(member)),
            TaskTraits.IsInPod(task),
            TaskTraits.HasCustomExecutor(task),
            members.Any(TaskTraits.HasVolume));
    }

    public void Observe(IEnumerable<ClusterTask> running, Observers observers)
    {
        var started = running.Where(task => !_running.Contains(task)).ToList();
        if (started is [])
        {
            return;
        }

        _running = [.. running];
        var sorts = started.Select(task => Of(task, observers)).Except(_seen).ToList();
        _seen.AddRange(sorts.Take(SortsMax - _seen.Count));
    }
}
