using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Stories;

/// <summary>Counts the tasks and the streams that one story's cause has hit, and those whose work
/// runs again. The judge cannot tell that: it also sees the failures of other stories.</summary>
internal sealed class FailureCount(Observers observers)
{
    // Beyond these numbers the oldest task may count twice, and the oldest gap stays open for ever.
    private const int TasksMax = 20_000;
    private const int GapsMax = 20_000;

    // Replicas count from 1.
    private const int Stream = 0;
    private const int UnknownTask = -1;

    private readonly HashSet<(TaskId Id, Instant LaunchedAt)> _hit = [];
    private readonly Queue<(TaskId Id, Instant LaunchedAt)> _hitOrder = new();
    private readonly LinkedDictionary<Work, Gap> _gaps = new();

    // The gaps that a lost task has closed by its own return. Its framework may yet kill it.
    private readonly LinkedDictionary<Work, Return> _returns = new();

    private int _gapsOfTasks;
    private int _open;

    // The lost launches of which no task's failure has told since.
    private int _lostLaunches;
    private int _failedTasks;
    private TimeSpan _shortest = TimeSpan.MaxValue;
    private Instant? _backAt;

    /// <summary>The failures of tasks and of streams.</summary>
    public int Count { get; private set; }

    /// <summary>The failures of tasks, and the lost launches. A task that is unreachable, or whose
    /// launch is lost, and that then ends counts once.</summary>
    public int Tasks => _failedTasks + _lostLaunches;

    /// <summary>Whether a fault has hit a task, which need not have failed.</summary>
    public bool HasTouchedTask { get; set; }

    /// <summary>Such as <c>6 launches lost</c>; null for none. They are not in
    /// <see cref="Count"/>: nothing tells which later launch repeats one.</summary>
    public string? Losses => _lostLaunches switch
    {
        0 => null,
        1 => "1 launch lost",
        _ => $"{_lostLaunches:N0} launches lost",
    };

    /// <summary>What has been hit while the cause goes on.</summary>
    public string SoFar => (Count > 0 ? Summary : Losses) switch
    {
        { } hits => $"so far {hits}",
        null => HasTouchedTask ? "no task has failed" : "no task was hit",
    };

    /// <summary>The longest time to a recovery; null without one.</summary>
    public TimeSpan? Longest { get; private set; }

    /// <summary>When the last task's work ran again; null while one does not, and without a hit.
    /// </summary>
    public Instant? BackAt => _gapsOfTasks == 0 ? _backAt : null;

    /// <summary>Such as <c>6 tasks hit, 5 recovered</c>.</summary>
    public string Summary => AddLosses(Count == _failedTasks
        ? $"{Counts.Of(Count, "task")} hit, {Count - _open:N0} recovered"
        : $"{Counts.Of(Count, "failure")}, recovered from {Count - _open:N0}");

    /// <summary>Such as <c>5 of 6 recovered, in 0.6 s to 8.0 s</c>.</summary>
    public string Text
    {
        get
        {
            var count = $"{Count - _open:N0} of {Count:N0} recovered";
            if (Longest is not { } longest)
            {
                return AddLosses(count);
            }

            string[] range = [SpanText.Tenths(_shortest), SpanText.Tenths(longest)];
            return AddLosses($"{count}, in {string.Join(" to ", range.Distinct())}");
        }
    }

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Whether the cause has hit a task's work, and that does not run yet.</summary>
    public bool Lacks(ClusterTask task) => _gaps.Contains(WorkOf(task));

    public void OnLaunchLost() => _lostLaunches++;

    public void OnHit(ClusterTask task)
    {
        var work = WorkOf(task);
        var isNew = TryRemember(task);
        if (isNew)
        {
            Count++;
            _failedTasks++;

            // The tasks of a group were one launch.
            var endsLaunch = task.IsLaunchLost && task == (task.Group?[0] ?? task);
            _lostLaunches -= endsLaunch && _lostLaunches > 0 ? 1 : 0;
        }

        // The work of a replaced task goes on without it, and a known task needs only one recovery.
        _returns.Remove(work);
        if (!task.IsReplaced && (isNew || !_gaps.Contains(work)))
        {
            Open(new(work, Cluster.Now, EndsWhenSteady: observers.IsService(task)));
        }
    }

    /// <summary>The cause has ended a stream, or has failed a launch that has made no task.
    /// </summary>
    public void OnOtherHit(in JournalEntry entry)
    {
        var isOfTask = entry is { Kind: JournalKind.Event, Task: not null, TaskState: { } state }
            && state.IsFailure();
        var work = new Work(entry.Framework ?? "", isOfTask ? UnknownTask : Stream);
        if (isOfTask || (entry.Kind == JournalKind.End && !_gaps.Contains(work)))
        {
            Count++;
            Open(new(work, entry.Time, EndsWhenSteady: true));
        }
    }

    public void Observe(in JournalEntry entry)
    {
        if (entry is { Kind: JournalKind.Event, EventType: EventType.Subscribed }
            && _gaps.Find(new(entry.Framework ?? "", Stream)) is { } gap)
        {
            Close(gap, entry.Time);
        }
    }

    /// <summary>A task runs, or has finished.</summary>
    public void OnRunning(ClusterTask task)
    {
        if (_gaps.Count == 0 && _returns.Count == 0)
        {
            return;
        }

        var work = WorkOf(task);
        if (_returns.Find(work) is { } back && back.Task != task)
        {
            Review(back);
            _returns.Remove(work);
        }

        if (_gaps.Find(work) is not { } gap || task.IsKillAsked)
        {
            return;
        }

        Close(gap, Cluster.Now);
        if (task is { OverAt: not null, State: TaskState.Running })
        {
            _returns.TryAdd(work, new(gap, task, Cluster.Now));
        }
    }

    /// <param name="isSteady">Whether the judges miss nothing. Then every service runs again, even
    /// if the mock could not tell which launch has replaced it.</param>
    public void OnPoll(bool isSteady)
    {
        _returns.ToList().ForEach(Review);
        if (!isSteady)
        {
            return;
        }

        foreach (var gap in _gaps.Where(gap => gap.EndsWhenSteady).ToList())
        {
            Remove(gap);
            _open -= gap.Failures;
            _backAt = gap.IsOfTask ? null : _backAt;
        }
    }

    private static Work WorkOf(ClusterTask task) => new(task.Framework.Id.Value, task.Replica);

    private string AddLosses(string hits) => Losses is { } losses ? $"{hits}; {losses}" : hits;

    private bool TryRemember(ClusterTask task)
    {
        if (!_hit.Add((task.Id, task.LaunchedAt)))
        {
            return false;
        }

        _hitOrder.Enqueue((task.Id, task.LaunchedAt));
        if (_hitOrder.Count > TasksMax)
        {
            _hit.Remove(_hitOrder.Dequeue());
        }

        return true;
    }

    /// <summary>A task that is killed soon after its return was a stray, and no recovery. Later its
    /// framework has other reasons, such as an upgrade.</summary>
    private void Review(Return back)
    {
        var isRecent = Cluster.Now - back.At < OngoingFailures.UsualGap * Cluster.Clock.Speed;
        var isStray = isRecent && back.Task is { IsKillAsked: true, State: not TaskState.Finished };
        if (isStray || !isRecent)
        {
            _returns.Remove(back.Gap.Work);
        }

        if (isStray)
        {
            Open(back.Gap);
        }
    }

    private void Open(Gap gap)
    {
        _open += gap.Failures;
        if (_gaps.Find(gap.Work) is { } known)
        {
            // A replacement has failed before it ran.
            known.Failures += gap.Failures;
            return;
        }

        _gaps.Add(gap.Work, gap);
        _gapsOfTasks += gap.IsOfTask ? 1 : 0;
        if (_gaps.Count > GapsMax && _gaps.First is { } oldest)
        {
            Remove(oldest);
        }
    }

    private void Close(Gap gap, Instant now)
    {
        Remove(gap);
        _open -= gap.Failures;
        _backAt = gap.IsOfTask ? now : _backAt;
        _shortest = Durations.Min(_shortest, now - gap.Since);
        Longest = Durations.Max(Longest.GetValueOrDefault(), now - gap.Since);
    }

    private void Remove(Gap gap)
    {
        _gaps.Remove(gap.Work);
        _gapsOfTasks -= gap.IsOfTask ? 1 : 0;
    }

    /// <param name="Framework">The framework's id for a replica; else its name.</param>
    /// <param name="Replica">A replica, <see cref="Stream"/> or <see cref="UnknownTask"/>.</param>
    private readonly record struct Work(string Framework, int Replica);

    private sealed record Return(Gap Gap, ClusterTask Task, Instant At);

    /// <summary>A time in which a piece of work does not run.</summary>
    /// <param name="Work">The work.</param>
    /// <param name="Since">When it failed.</param>
    /// <param name="EndsWhenSteady">False for a job, without which a framework may be steady.
    /// </param>
    private sealed record Gap(Work Work, Instant Since, bool EndsWhenSteady)
    {
        public int Failures { get; set; } = 1;

        public bool IsOfTask => Work.Replica > Stream;
    }
}
