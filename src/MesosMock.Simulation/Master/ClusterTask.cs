using System.Collections;
using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// One task, from its launch until it is forgotten: the master's record and the agent's side, which
/// may know more than the master.
/// </summary>
internal sealed class ClusterTask
{
    private TaskInfo _info = null!; // Info is required
    private TaskView? _view;
    private TaskMarks _marks;

    public ClusterTask() => StageTimer = new(this);

    /// <summary>What the framework launched, unless <see cref="LargeTasks"/> has shortened it.
    /// </summary>
    public required TaskInfo Info
    {
        get => _info;
        init => _info = value;
    }

    public required Framework Framework { get; init; }

    public required Agent Agent { get; init; }

    public required string Role { get; init; }

    public required ResourcesView ResourcesView { get; init; }

    public ResourceSet Resources => ResourcesView.Set;

    public required Instant LaunchedAt { get; init; }

    /// <summary>Whether the task comes from a saved state, which does not have its command.
    /// </summary>
    public bool IsInherited { get; init; }

    /// <summary>The task's custom or default executor; null for a command task.</summary>
    public required Executor? Executor { get; init; }

    /// <summary>All tasks of this task's group, including itself; null for a single task.</summary>
    public IReadOnlyList<ClusterTask>? Group { get; set; }

    public TaskId Id => Info.TaskId;

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    public bool HasTwin { get; set; }

    public TaskLabel Label => new(Id.Value, Info.Name, HasTwin);

    // ---- the master's record ----

    /// <summary>
    /// The task's slot in one of its framework's lists; none if it is in no list.
    /// </summary>
    public PageSlot PageSlot { get; set; }

    /// <summary>The task's slot in its agent's list of the tasks that the master tracks; none if it
    /// is not tracked.</summary>
    public PageSlot AgentSlot { get; set; }

    public TaskPlace Place
    {
        get;
        set => Set(ref field, value);
    }

    public TaskState State
    {
        get;
        set => Set(ref field, value);
    } = TaskState.Staging;

    /// <summary>The state of the last forwarded update with a uuid; null before.</summary>
    public TaskState? StatusUpdateState
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>The uuid of the last forwarded update that had one; null before.</summary>
    public Bytes? StatusUpdateUuid
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>The statuses that the master received, one per state, oldest first.</summary>
    public Repeated<TaskStatusInfo> Statuses
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>
    /// When each of the statuses first reported its state, in seconds since 1970. Null while these
    /// times equal the statuses' own timestamps, because most tasks never repeat a state.
    /// </summary>
    public double[]? FirstTimes
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>The task's state history from before its agent last re-registered. The master then
    /// takes the agent's statuses, and forgets that the task was unreachable.</summary>
    public ReportedState[] Earlier
    {
        get;
        set => Set(ref field, value);
    } = [];

    /// <summary>When the task began to run; null if the master has not seen that.</summary>
    public Instant? RanAt
    {
        get
        {
            for (var i = 0; i < Statuses.Count; i++)
            {
                if (Statuses[i].State == TaskState.Running)
                {
                    var seconds = FirstTimes?[i] ?? Statuses[i].Timestamp ?? LaunchedAt.UnixSeconds;
                    return new((long)(seconds * TimeSpan.TicksPerSecond));
                }
            }

            return null;
        }
    }

    /// <summary>Whether the task's resources are still counted as used.</summary>
    public bool HoldsResources
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>Whether a random draw made the task lost while its agent stayed
    /// registered.</summary>
    public bool IsLostByDraw { get; set; }

    /// <summary>When the task first ended or was unreachable, even if it came back; null before.
    /// </summary>
    public Instant? OverAt { get; set; }

    /// <summary>When its framework first sent a KILL for it; null before.</summary>
    public Instant? KillAskedAt { get; set; }

    public bool IsKillAsked => KillAskedAt is not null;

    /// <summary>Whether a real task has finished, and nobody has told it to.</summary>
    public bool HasFinishedByItself { get; set; }

    /// <summary>The number of the task's replica; see <see cref="TaskSuccession"/>.</summary>
    public int Replica
    {
        get;
        set => Set(ref field, value);
    }

    /// <summary>The task that this one replaces; null for the first task of a replica.</summary>
    public ReplacedTask? Replaces { get; set; }

    /// <summary>When the task's replacement was launched; null without one.</summary>
    public Instant? ReplacedAt { get; set; }

    public bool IsReplaced => ReplacedAt is not null;

    /// <summary>Whether so many tasks awaited a replacement that this one's would not be
    /// recognised. Only observers use it.</summary>
    public bool IsUntraced { get; set; }

    /// <summary>Whether an action has set the task's end for a later time.</summary>
    public bool HasForcedEnd { get; set; }

    /// <summary>Whether a ratio has refused the launch, so that the master never lists the task.
    /// </summary>
    public bool IsRefused { get; set; }

    /// <inheritdoc cref="WorkLikeness.TitleOf"/>
    public string App => field ??= WorkLikeness.TitleOf(Info.Name);

    /// <summary>Whether <see cref="LargeTasks"/> has taken parts out of its TaskInfo.</summary>
    public bool IsShortened { get; set; }

    public ref TaskMarks Marks => ref _marks;

    public (double Cpus, double Mem) Size => (ResourcesView.Cpus, ResourcesView.Mem);

    /// <summary>The user that the task's command names; null if none.</summary>
    public string? User => Info.Command?.User ?? Executor?.Info.Command?.User;

    /// <summary>The task's snapshot; the same object until the record changes.</summary>
    public TaskView View => _view ??= new(this);

    // ---- the agent's side ----

    /// <summary>The latest status that the task's executor, or the agent on its behalf, reported;
    /// null before.</summary>
    public TaskStatusInfo? LastReport { get; set; }

    /// <summary>The latest state that the task's executor, or the agent on its behalf,
    /// reported.</summary>
    public TaskState AgentState => LastReport?.State ?? TaskState.Staging;

    /// <summary>
    /// Whether the agent has sent no update of the task since it restarted, and so has no
    /// <see cref="StatusUpdateState"/> (src/slave/slave.cpp, Slave::forward).
    /// </summary>
    public bool IsUpdateStateForgotten { get; set; }

    /// <summary>
    /// The task's container as the agent describes it; null until an executor has it.
    /// </summary>
    public ContainerStatus? Container { get; set; }

    /// <summary>The task's unacknowledged updates; null for none, which saves 260 bytes for stream,
    /// queue and timer while the task just runs or is listed as completed.</summary>
    public StatusUpdateStream? Updates { get; set; }

    /// <summary>The uuid of the update that was acknowledged last; empty before.</summary>
    public Bytes AcknowledgedUuid { get; set; }

    /// <summary>The process of the task or of its custom executor; null if it is simulated.
    /// </summary>
    public RealProcess? Process
    {
        get;
        set => Set(ref field, value);
    }

    // ---- the task's emulated lifecycle ----

    /// <summary>The key that seeds the task's random draws: from the framework's name and the
    /// task's id, or from its replica if the id is random.</summary>
    public required ulong Subject { get; set; }

    public bool HasRandomId { get; set; }

    /// <summary>Stands for the task when one of several is drawn.</summary>
    public string DrawKey => HasRandomId ? $"{Subject}" : Id.Value;

    /// <summary>How often the task's id was used before; each use gets new random draws.</summary>
    public required long IdUse { get; set; }

    /// <summary>How many status updates were created for the task; the next update's uuid is
    /// derived from it.</summary>
    public long UpdatesMade { get; set; }

    public TaskStage Stage { get; set; }

    /// <summary>How the task differs from the usual lifecycle; null if it does not.</summary>
    public TaskPlan? Plan { get; set; }

    /// <summary>Whether the task counts as long-running despite its planned run time: it came from
    /// a saved state, or a fault has replaced its plan.</summary>
    public bool IsKnownAsService { get; set; }

    public NextTaskStage StageTimer { get; }

    /// <summary>
    /// Whether the task's agent was unreachable at the launch and has not received it.
    /// </summary>
    public bool IsUndelivered => Stage == TaskStage.Launched && !StageTimer.IsWaiting;

    /// <summary>Whether a fault has dropped the task's launch between the master and the
    /// agent.</summary>
    public bool IsLaunchLost { get; set; }

    public bool IsUnknownToAgent => IsUndelivered || (IsLaunchLost && Stage == TaskStage.Staging);

    /// <summary>How long the task's process takes to exit after SIGTERM.</summary>
    public TimeSpan ExitAfterKill { get; set; }

    public IReadOnlyList<Timer> CheckTimers { get; set; } = [];

    public bool FailsHealthChecks { get; set; }

    /// <summary>The result of the task's last health check; null before the first.</summary>
    public bool? Healthy { get; set; }

    /// <summary>Whether the task's command executor will miss the registration timeout.</summary>
    public bool RegistersTooLate { get; set; }

    /// <summary>The result of the task's last check; null before the first.</summary>
    public CheckStatusInfo? CheckStatus { get; set; }

    public TaskKill? Kill { get; set; }

    /// <summary>The executor id that the agent's and the executor's updates carry.</summary>
    public ExecutorId AgentExecutorId => Executor?.Id ?? new ExecutorId(Info.TaskId.Value);

    /// <summary>Whether the mock lets the task run until it is killed. A real task may still finish
    /// by itself.</summary>
    public bool KeepsRunning(IClusterFacts cluster) => IsKnownAsService
        || RunTimes.KeepsRunning(Plan?.RunFor ?? cluster.Ratios.DelayTaskNextState);

    public void ReplaceInfo(TaskInfo info) => Set(ref _info, info);

    private void Set<T>(ref T field, T value)
    {
        field = value;
        if (_view is not null)
        {
            _view = null;
            PageSlot.Touch();
            AgentSlot.Touch();
        }

        Agent.Changed();
        Framework.Changed();
    }
}

internal enum TaskPlace
{
    /// <summary>The master's list of tasks on registered agents.</summary>
    Tracked,

    /// <summary>The master's list of unreachable tasks, which were lost with their agent.</summary>
    Unreachable,

    /// <summary>The master's list of completed tasks; also used for tasks that are in no list any
    /// more.</summary>
    Completed,
}

/// <summary>Kinds of task states (src/common/protobuf_utils.cpp, isTerminalState).</summary>
internal static class TaskStates
{
    /// <summary>The terminal states, in Mesos's order.</summary>
    public static readonly TaskState[] Terminal =
    [
        TaskState.Finished, TaskState.Failed, TaskState.Killed, TaskState.Lost, TaskState.Error,
        TaskState.Dropped, TaskState.Gone, TaskState.GoneByOperator,
    ];

    /// <summary>The states of live tasks, with an executor or soon with one.</summary>
    public static readonly TaskState[] Active =
    [
        TaskState.Staging, TaskState.Starting, TaskState.Running, TaskState.Killing,
        TaskState.Unknown,
    ];

    public static bool IsTerminal(this TaskState state) => Terminal.AsSpan().Contains(state);

    public static bool IsLive(this TaskState state) =>
        state is TaskState.Staging or TaskState.Starting or TaskState.Running or TaskState.Killing;

    public static bool IsFailure(this TaskState state) => state is not (TaskState.Staging
        or TaskState.Starting or TaskState.Running or TaskState.Killing or TaskState.Finished);
}

/// <summary>Tasks of one framework by id, in insertion order.</summary>
internal sealed class TaskList : IEnumerable<ClusterTask>
{
    private readonly Dictionary<TaskId, ClusterTask> _byId = [];
    private readonly PagedList<ClusterTask, TaskView> _order = new(static task => task.View);

    public int Count => _order.Count;

    public ClusterTask? First => _order.First;

    public ViewList<TaskView> Views => _order.Views;

    public IEnumerable<int> Prepare() => _order.Prepare();

    public bool Contains(TaskId id) => _byId.ContainsKey(id);

    public bool TryGet(TaskId id, [NotNullWhen(true)] out ClusterTask? task) =>
        _byId.TryGetValue(id, out task);

    public ClusterTask? Find(TaskId id) => _byId.GetValueOrDefault(id);

    /// <summary>Adds a task; it must be in no other list.</summary>
    public void Add(ClusterTask task)
    {
        _byId.Add(task.Id, task);
        task.PageSlot = _order.Add(task);
    }

    public void Remove(ClusterTask task)
    {
        var wasRemoved = _byId.Remove(task.Id);
        Invariant.Holds(wasRemoved);
        _order.Remove(task.PageSlot);
        task.PageSlot = default;
    }

    public IEnumerator<ClusterTask> GetEnumerator() => _order.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}

/// <summary>
/// The number of a framework's tasks in each state. Updated with every change, because counting a
/// hundred thousand tasks takes too long.
/// </summary>
internal sealed class TaskCounts
{
    private static readonly TaskState[] LivingStates =
        [.. Enum.GetValues<TaskState>().Where(state => !state.IsTerminal())];

    private readonly int[] _tracked = new int[Enum.GetValues<TaskState>().Length];

    /// <summary>The number of the framework's tasks in the master's unreachable list.</summary>
    public int Unreachable { get; private set; }

    /// <summary>The number of unreachable tasks in TASK_UNREACHABLE; without PARTITION_AWARE they
    /// are in TASK_LOST (src/master/master.cpp, Master::_tasks_unreachable).</summary>
    public int InUnreachableState { get; private set; }

    /// <summary>The number of non-terminal tasks on registered agents.</summary>
    public int Living => LivingStates.Sum(Tracked);

    public int Tracked(TaskState state) => _tracked[(int)state];

    /// <summary>Adds a task to the count of its current state, or removes it.</summary>
    /// <param name="task">The task.</param>
    /// <param name="sign">1 or -1.</param>
    public void Count(ClusterTask task, int sign)
    {
        switch (task.Place)
        {
            case TaskPlace.Tracked:
                _tracked[(int)task.State] += sign;
                break;
            case TaskPlace.Unreachable:
                Unreachable += sign;
                if (task.State == TaskState.Unreachable)
                {
                    InUnreachableState += sign;
                }

                break;
        }
    }
}

/// <summary>
/// How many tasks were launched and how they ended. Updated as tasks end, never recounted.
/// </summary>
internal sealed class TaskOutcomeCounts
{
    private readonly SortedDictionary<TaskState, long> _ends = [];
    private readonly SortedDictionary<TaskState, long> _draws = [];

    public long Launched { get; set; }

    /// <summary>The number of launches that were answered with TASK_ERROR and never became
    /// tasks.</summary>
    public long Refused { get; set; }

    /// <summary>The number of tasks in each terminal or unreachable state.</summary>
    public IReadOnlyDictionary<TaskState, long> Ends => _ends;

    /// <summary>How often each task outcome was randomly drawn, even if the task then ended
    /// differently.</summary>
    public IReadOnlyDictionary<TaskState, long> Draws => _draws;

    public void CountDraw(TaskState end) => _draws[end] = _draws.GetValueOrDefault(end) + 1;

    /// <summary>Counts a task's change of state. A task may also leave a terminal state.</summary>
    public void CountMove(TaskState from, TaskState into)
    {
        if (from != into)
        {
            Count(from, sign: -1);
            Count(into, sign: 1);
        }
    }

    private void Count(TaskState state, int sign)
    {
        if (state.IsTerminal() || state == TaskState.Unreachable)
        {
            _ends[state] = _ends.GetValueOrDefault(state) + sign;
        }
    }
}
