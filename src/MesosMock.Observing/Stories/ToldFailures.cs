using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Stories;

/// <summary>A framework was told that a task has failed, or that a lost service runs again.
/// </summary>
/// <param name="Framework">The framework's name.</param>
/// <param name="Replica">The task's replica.</param>
/// <param name="Task">The task's id.</param>
/// <param name="State">The state that the framework was told.</param>
/// <param name="IsService">Whether the task was meant to keep running.</param>
internal sealed record ToldFailure(
    string Framework, int Replica, string Task, TaskState State, bool IsService)
{
    /// <summary>The short id of the task's agent.</summary>
    public required string Agent { get; init; }
}

/// <summary>The failures that one story has caused. Later stories do not push them out.</summary>
internal sealed class ToldOfStory
{
    // A test is compared with at most this many failures of one story.
    private const int CountMax = 256;

    private readonly Queue<ToldFailure> _failures = [];

    /// <summary>The oldest comes first.</summary>
    public IEnumerable<ToldFailure> Newest => _failures;

    public void Add(ToldFailure failure)
    {
        _failures.Enqueue(failure);
        if (_failures.Count > CountMax)
        {
            _failures.Dequeue();
        }
    }
}

/// <summary>The newest failures that frameworks were told of, by which a test is compared with the
/// story that it repeats.</summary>
internal sealed class ToldFailures(Observers observers)
{
    public const int CountMax = 2_000;

    // A resent update is no further failure, but a task that has the id of an older one may be.
    private readonly LinkedDictionary<(ToldFailure, Instant LaunchedAt), Item> _items = new();

    /// <summary>The failures after a journal entry, whatever has caused them.</summary>
    public IEnumerable<ToldFailure> After(long entry) =>
        _items.Where(item => item.Entry > entry).Select(item => item.Failure);

    /// <summary>How many launches of a task's work have failed after a journal entry. One launch
    /// may be told in several states, such as TASK_UNREACHABLE and then TASK_GONE.</summary>
    public int CountFailedLaunches(ClusterTask task, long entry) => _items
        .Where(item => item.Entry > entry && item.Failure.State.IsFailure())
        .Where(item => item.Failure.Replica == task.Replica)
        .Where(item => item.Failure.Framework == task.Framework.Info.Name)
        .DistinctBy(item => (item.Failure.Task, item.LaunchedAt))
        .Count();

    /// <param name="entry">A new entry of the journal.</param>
    /// <param name="cause">The story of the entry's cause; null for none.</param>
    public void Observe(in JournalEntry entry, StoryDraft? cause)
    {
        if (entry is not { Kind: JournalKind.Event, Task: { } id, TaskState: { } state })
        {
            return;
        }

        var mayBeReturn = state == TaskState.Running && cause is not null;
        if (!(mayBeReturn || state.IsFailure())
            || FindTask(entry.Framework, new(id), state) is not { OverAt: var overAt } task)
        {
            return;
        }

        var isService = observers.IsService(task);
        var isWanted = task.IsKillAsked && state == TaskState.Killed;
        if (isWanted || (mayBeReturn && (overAt is null || !isService)))
        {
            return;
        }

        var failure = new ToldFailure(task.Framework.Info.Name, task.Replica, id, state, isService)
        {
            Agent = SelectorMatcher.ShortIdOf(task.Agent),
        };
        var key = (failure, task.LaunchedAt);
        if (_items.TryAdd(key, new(failure, task.LaunchedAt, entry.Sequence)))
        {
            cause?.Told.Add(failure);
        }

        if (_items.Count > CountMax && _items.First is { } oldest)
        {
            _items.Remove((oldest.Failure, oldest.LaunchedAt));
        }
    }

    /// <returns>Null unless the entry tells a framework that a known task has failed.</returns>
    public ClusterTask? FindFailedTask(in JournalEntry entry) =>
        entry is { Kind: JournalKind.Event, Task: { } id, TaskState: { } state }
        && state.IsFailure()
            ? FindTask(entry.Framework, new(id), state)
            : null;

    private ClusterTask? FindTask(string? name, TaskId id, TaskState state)
    {
        return observers.Cluster.FrameworkTable.Known
            .Where(framework => framework.Info.Name == name)
            .Select(framework => framework.Tasks.Find(id)
                ?? framework.UnreachableTasks.Find(id)
                ?? framework.Succession.Unreplaced.LastOrDefault(task => task.Id == id)
                ?? FindGone(framework))
            .FirstOrDefault(task => task is not null);

        // An unreachable task may have been replaced before its agent is marked gone.
        ClusterTask? FindGone(Framework framework) => state == TaskState.GoneByOperator
            ? framework.CompletedTasks.LastOrDefault(task => task.Id == id)
            : null;
    }

    private sealed record Item(ToldFailure Failure, Instant LaunchedAt, long Entry);
}
