namespace MesosMock.Observing.Judging;

/// <summary>The live services of one framework that a judge has found to do the same work, since
/// one of them was launched amid a failure. A later baseline counts each group once.</summary>
internal sealed class KnownDuplicates
{
    // Each group stands here under all its tasks, and has two or more.
    private readonly Dictionary<ClusterTask, Group> _groups = [];

    /// <param name="tasks">The tasks that do one piece of work, the oldest first.</param>
    /// <param name="now">The present.</param>
    public void Add(IEnumerable<ClusterTask> tasks, Instant now)
    {
        var live = tasks.Where(task => task.Marks.IsInServiceAccount).ToList();
        var since = live.Min(FindSince) ?? now;
        Remove(live);
        if (live.Count > 1)
        {
            var group = new Group(live, since);
            live.ForEach(task => _groups[task] = group);
        }
    }

    public void Remove(IEnumerable<ClusterTask> tasks)
    {
        foreach (var task in tasks)
        {
            Remove(task);
        }
    }

    public void Remove(ClusterTask task)
    {
        if (!_groups.Remove(task, out var group))
        {
            return;
        }

        group.Tasks.Remove(task);
        if (group.Tasks is [var last])
        {
            _groups.Remove(last);
        }
    }

    /// <returns>When a judge found that a task's work runs twice; null if it does not.</returns>
    public Instant? FindSince(ClusterTask task) => _groups.GetValueOrDefault(task)?.Since;

    /// <summary>Whether an older task does the same work.</summary>
    public bool IsSurplus(ClusterTask task) =>
        _groups.TryGetValue(task, out var group) && group.Tasks[0] != task;

    private sealed record Group(List<ClusterTask> Tasks, Instant Since);
}
