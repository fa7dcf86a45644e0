using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>
/// The listed tasks, grouped by framework. Frameworks that have not changed since the last snapshot
/// are skipped, so that large clusters stay cheap.
/// </summary>
/// <param name="time">Real time, independent of the speed of the cluster.</param>
internal sealed class TaskRows(TimeProvider time)
{
    private readonly long _start = time.GetTimestamp();
    private Dictionary<FrameworkId, FrameworkTasks> _frameworks = [];
    private IReadOnlyList<TaskView> _rows = [];
    private TaskView[] _unknown = [];

    /// <summary>The key of a task. Task IDs are only unique within a framework.</summary>
    public static TargetKey KeyOf(TaskView task) => new(task.Id.Value, task.FrameworkId.Value);

    public static IEnumerable<TaskView> AllOf(ObservedView view) =>
        view.Frameworks.SelectMany(framework => framework.Tasks.Concat(framework.UnreachableTasks));

    /// <summary>The current version of a task; the given version if the master has forgotten the
    /// task.</summary>
    public static TaskView FindNewest(TaskView task, ObservedView view)
    {
        var onAgent = view.FindAgent(task.AgentId)?.Tasks ?? default;
        var completed = view.FindFramework(task.FrameworkId)?.CompletedTasks ?? default;
        return onAgent
            .Concat(view.FindUnreachableTasks(task.AgentId))
            .Concat(view.FindAgent(task.AgentId)?.UnknownTasks ?? default)
            .Concat(completed.Where(other => other.LaunchedAt == task.LaunchedAt))
            .FirstOrDefault(other => KeyOf(other) == KeyOf(task), task);
    }

    /// <summary>The keys of tasks for selectors. They name the framework only if the ID alone would
    /// also select another task, by its ID or its name.</summary>
    public static IReadOnlyList<TargetKey> NamesOf(
        IReadOnlyList<TaskView> tasks, IEnumerable<TaskView> all)
    {
        var owners = tasks.DistinctBy(task => task.Id)
            .ToDictionary(task => task.Id.Value, task => task.FrameworkId, StringComparer.Ordinal);
        HashSet<string> shared = [];
        foreach (var other in all.Concat(tasks))
        {
            var id = other.Id.Value;
            var name = other.Info.Name;
            if (owners.TryGetValue(id, out var owner) && owner != other.FrameworkId)
            {
                shared.Add(id);
            }

            if (name != id && owners.ContainsKey(name))
            {
                shared.Add(name);
            }
        }

        return [.. tasks.Select(SelectorKeyOf)];

        TargetKey SelectorKeyOf(TaskView task) =>
            shared.Contains(task.Id.Value) ? KeyOf(task) : new TargetKey(task.Id.Value);
    }

    /// <summary>The tasks; the same list object if nothing has changed.</summary>
    public IReadOnlyList<TaskView> Of(ObservedView view, bool withEnded)
    {
        var now = time.GetElapsedTime(_start);
        Dictionary<FrameworkId, FrameworkTasks> frameworks = new(view.Frameworks.Count);
        var isChanged = view.Frameworks.Count != _frameworks.Count;
        foreach (var framework in view.Frameworks)
        {
            if (!_frameworks.TryGetValue(framework.Id, out var tasks))
            {
                tasks = new FrameworkTasks();
                isChanged = true;
            }

            if (tasks.Update(framework, view, withEnded, now))
            {
                isChanged = true;
            }

            frameworks.Add(framework.Id, tasks);
        }

        _frameworks = frameworks;
        if (isChanged || !_unknown.SequenceEqual(view.UnknownTasks))
        {
            _unknown = view.UnknownTasks;
            _rows = new ViewList<TaskView>(
            [
                .. frameworks.Values.Select(tasks => tasks.Listed),
                _unknown,
                .. frameworks.Values.Select(tasks => tasks.Ended),
            ]);
        }

        return _rows;
    }
}

/// <summary>The listed tasks of one framework. A task that has just ended stays listed for
/// some time, so that the user sees the result.</summary>
internal sealed class FrameworkTasks
{
    public static readonly TimeSpan StayTime = TimeSpan.FromSeconds(10);

    private readonly Dictionary<TargetKey, TaskView> _justEnded = [];

    // When each recently ended task leaves, or left, the task list.
    private Dictionary<TaskView, TimeSpan> _leaveAt = [];
    private FrameworkView? _framework;
    private TimeSpan? _nextLeave;
    private bool _withEnded;

    /// <summary>Active and recently ended tasks.</summary>
    public TaskView[] Listed { get; private set; } = [];

    /// <summary>Other ended tasks, if requested.</summary>
    public TaskView[] Ended { get; private set; } = [];

    /// <summary>Updates the task list from a new snapshot of the framework; returns whether it may
    /// have changed.</summary>
    public bool Update(FrameworkView framework, ObservedView view, bool withEnded, TimeSpan now)
    {
        var isLeaveDue = _nextLeave is { } leave && now >= leave;
        if (framework == _framework && withEnded == _withEnded && !isLeaveDue)
        {
            return false;
        }

        _framework = framework;
        _withEnded = withEnded;
        UpdateEnded(framework, view, now);
        Listed = [.. framework.Tasks, .. framework.UnreachableTasks, .. _justEnded.Values];
        return true;
    }

    /// <summary>Finds the recently ended tasks and when they leave the list. Lists the
    /// other ended tasks if requested.</summary>
    private void UpdateEnded(FrameworkView framework, ObservedView view, TimeSpan now)
    {
        List<TaskView> ended = [];
        Dictionary<TaskView, TimeSpan> leaveAt = [];
        _justEnded.Clear();
        _nextLeave = null;
        foreach (var task in framework.CompletedTasks)
        {
            if (_leaveAt.TryGetValue(task, out var leaveTime))
            {
                leaveAt[task] = leaveTime;
            }
            else
            {
                var endedAt = now - AgeOf(task, view);
                leaveTime = endedAt + StayTime;
            }

            var stays = now < leaveTime;
            if (stays)
            {
                leaveAt.TryAdd(task, leaveTime);
                _justEnded[TaskRows.KeyOf(task)] = task;
                if (_nextLeave is null || leaveTime < _nextLeave)
                {
                    _nextLeave = leaveTime;
                }
            }
            else if (_withEnded)
            {
                ended.Add(task);
            }
        }

        _leaveAt = leaveAt;
        Ended = [.. ended];
    }

    /// <summary>Real time since a task ended, capped at how long an ended task stays
    /// in the list.</summary>
    private static TimeSpan AgeOf(TaskView task, ObservedView view)
    {
        if (task.Statuses.Count == 0)
        {
            return StayTime;
        }

        var simulatedAge = view.Now - task.ReachedAt(task.Statuses.Count - 1);
        var simulatedStay = StayTime * view.Clock.Speed;
        return simulatedAge < simulatedStay ? simulatedAge / view.Clock.Speed : StayTime;
    }
}
