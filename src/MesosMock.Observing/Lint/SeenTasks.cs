using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

/// <summary>The tasks that a framework has launched, and the updates that it got.</summary>
internal sealed class SeenTasks(WatchedFramework framework)
{
    // The linter remembers this many tasks that the master no longer has. More would outlive the
    // garbage collector's young generations under load.
    private const int EndedMax = 1000;

    private static readonly CommandInfo NoCommand = new();

    private readonly Dictionary<string, SeenTask> _tasks = [];
    private long _changes;
    private string? _sharedName;
    private int _sweepAtCount = 2 * EndedMax;

    /// <summary>Whether the linter may have forgotten tasks, so that a task id unknown to it may
    /// still have existed.</summary>
    public bool HasForgotten { get; private set; }

    public IEnumerable<SeenTask> All => _tasks.Values;

    public SeenTask? Find(TaskId id) => _tasks.GetValueOrDefault(id.Value);

    /// <summary>The master's record of a task if it is running and not being killed; else
    /// null.</summary>
    public ClusterTask? FindRunning(SeenTask task) =>
        framework.Record.Tasks.Find(task.Id) is { State: TaskState.Running, Kill: null } running
            ? running
            : null;

    /// <summary>Whether two tasks' commands are both known and equal. Where ids give no hint, this
    /// tells a replacement from the next job of a queue that gives all jobs one name.</summary>
    public static bool AreSame(CommandInfo? left, CommandInfo? right) =>
        left is not null && right is not null
        && left.Value == right.Value && left.Arguments.Equals(right.Arguments);

    /// <summary>The command of a task; null if the master does not have the task.</summary>
    public CommandInfo? FindCommand(SeenTask task)
    {
        if (framework.Record.Tasks.Find(task.Id) is not { } record)
        {
            return null;
        }

        return record.Info.Command ?? NoCommand;
    }

    /// <summary>A task that the framework believes to be running, but that the master has
    /// ended.</summary>
    public SeenTask? FindUnreportedEnd()
    {
        if (framework.Cluster.Masters.IsAwaitingAgents)
        {
            return null;
        }

        return All.FirstOrDefault(
            task => task.State == TaskState.Running && !task.IsDisturbed && !IsKnownToMaster(task));
    }

    public void OnCall(in SeenCall seen)
    {
        if (seen.Kill is { } kill && Find(kill.TaskId) is { } killed)
        {
            killed.IsKillAsked = true;
            killed.IsLastKillAccepted = seen.IsAccepted;
        }

        var mayHaveLaunched = seen.Reply.IsSuccess || seen.IsIntercepted;
        if (seen.Accept is null || !mayHaveLaunched)
        {
            return;
        }

        foreach (var info in seen.Launches)
        {
            // A launch that reuses a live task's id does not replace that task in the linter's
            // table.
            var former = Find(info.TaskId);
            if (former is not null && seen.Invalid is not null && WasLaunchedEarlier(info.TaskId))
            {
                former.IsDisturbed = true;
                continue;
            }

            // Consecutively launched tasks mostly have equal names. They share one string to save
            // memory.
            if (_sharedName != info.Name)
            {
                _sharedName = info.Name;
            }

            Put(new SeenTask(info.TaskId)
            {
                Name = _sharedName,
                LaunchedAt = framework.Now,
                LaunchEntry = seen.Entry,
                IsLaunchIntercepted = seen.IsIntercepted,
                Uuids = former?.Uuids ?? default,
            });
        }
    }

    public void OnEvent(in SeenEvent seen)
    {
        if (seen.Status is not { } status)
        {
            return;
        }

        var task = seen.Task ?? Put(new SeenTask(status.TaskId));
        MarkChanged(task);
        task.RecordUpdate(status, framework.Now, seen.Entry);
        task.IsDisturbed |= !seen.IsGenuine;
    }

    private bool IsKnownToMaster(SeenTask task) =>
        framework.Record.Tasks.Contains(task.Id)
        || framework.Record.UnreachableTasks.Contains(task.Id);

    private bool WasLaunchedEarlier(TaskId id) =>
        framework.Record.Tasks.Find(id) is { } live && live.LaunchedAt < framework.Cluster.Now;

    private void MarkChanged(SeenTask task)
    {
        _changes++;
        task.Change = _changes;
    }

    private SeenTask Put(SeenTask task)
    {
        MarkChanged(task);
        _tasks[task.Id.Value] = task;
        if (_tasks.Count >= _sweepAtCount)
        {
            Sweep();
        }

        return task;
    }

    private void Sweep()
    {
        foreach (var (id, task) in _tasks)
        {
            var changesSince = _changes - task.Change;
            var isOld = changesSince > EndedMax;
            if (isOld && !IsKnownToMaster(task))
            {
                _tasks.Remove(id);
                HasForgotten = true;
            }
        }

        _sweepAtCount = Math.Max(2 * EndedMax, 2 * _tasks.Count);
    }
}

/// <summary>The linter's view of a task as its framework knows it. Times are real, not
/// simulated.</summary>
internal sealed class SeenTask(TaskId id)
{
    public TaskId Id => id;

    /// <summary>The task's name; null if the linter did not see its launch.</summary>
    public string? Name { get; init; }

    /// <summary>When the task was launched; null if the linter did not see its launch.</summary>
    public TimeSpan? LaunchedAt { get; init; }

    public long LaunchEntry { get; init; }

    /// <summary>Whether a fault intercepted the task's launch, so that the framework cannot know if
    /// the master got it.</summary>
    public bool IsLaunchIntercepted { get; init; }

    /// <summary>The state in the last update; null before the first update.</summary>
    public TaskState? State { get; private set; }

    /// <summary>When the task's current state was first sent.</summary>
    public TimeSpan StateSince { get; private set; }

    public long StateEntry { get; private set; }

    /// <summary>When the last update was sent.</summary>
    public TimeSpan LastUpdateAt { get; private set; }

    /// <summary>Whether a fault has changed or invented one of the task's updates.</summary>
    public bool IsDisturbed { get; set; }

    public bool IsKillAsked { get; set; }

    public bool IsLastKillAccepted { get; set; }

    /// <summary>Whether the master refused the task's launch, so that no agent ever had the
    /// task.</summary>
    public bool IsRefused { get; private set; }

    public UuidSet Uuids { get; set; }

    /// <summary>A sequence number that orders tasks by their last change.</summary>
    public long Change { get; set; }

    public bool IsLive => !IsEnded && State != TaskState.Unreachable;

    /// <summary>
    /// Whether the framework was told that the task has ended, or that nobody knows it.
    /// </summary>
    public bool IsEnded => State is { } state && (state.IsTerminal() || state == TaskState.Unknown);

    /// <summary>
    /// The key of the work that the task does: its name plus the stem of its id
    /// (<see cref="WorkKey"/>), since other work may share the name. Null if the linter did not see
    /// the launch.
    /// </summary>
    public string? Work => Name is null ? null : WorkKey.OfLaunch(Name, id, countsAnyId: true);

    public void RecordUpdate(TaskStatusInfo status, TimeSpan now, long entry)
    {
        var isRefusal =
            status.Reason == TaskStatusReason.InvalidOffers || status.State == TaskState.Error;
        if (isRefusal && State is null && status.Source == TaskStatusSource.Master)
        {
            IsRefused = true;
        }

        // For an ended task, answers to RECONCILE and KILL may say lost, gone or unknown. That is
        // no new state.
        var isMissing = status.State is TaskState.Lost or TaskState.Gone or TaskState.Unknown;
        var isSameEnd = IsEnded && isMissing && status.Reason == TaskStatusReason.Reconciliation;
        if (status.State != State && !isSameEnd)
        {
            State = status.State;
            StateSince = now;
            StateEntry = entry;
        }

        LastUpdateAt = now;
        if (status.Uuid is { } uuid)
        {
            Uuids = Uuids.With(uuid);
        }
    }
}

/// <summary>The uuids of a task's updates, as a Bloom filter of constant size. A false positive
/// means a missed finding; there are no false negatives.</summary>
internal readonly record struct UuidSet(UInt128 Bits)
{
    public UuidSet With(Bytes uuid) => new(Bits | BitsOf(uuid));

    public bool MayContain(Bytes uuid) => HasAll(BitsOf(uuid));

    private bool HasAll(UInt128 wanted) => (Bits & wanted) == wanted;

    /// <summary>A uuid's three bits in the Bloom filter, each chosen by a third of its bytes, which
    /// are random.</summary>
    private static UInt128 BitsOf(Bytes uuid)
    {
        var first = 0;
        var second = 0;
        var third = 0;
        foreach (var value in uuid.Span)
        {
            // Rotate the three hash sums, so that each gets every third byte of the uuid.
            var sum = first + value;
            first = second;
            second = third;
            third = sum;
        }

        // A shift count is taken modulo 128, so each hash sum picks one bit of the Bloom filter.
        return (UInt128.One << first) | (UInt128.One << second) | (UInt128.One << third);
    }
}
