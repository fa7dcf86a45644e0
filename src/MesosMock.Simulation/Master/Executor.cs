using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// An executor that the master tracks: a custom or a default one. The executor of a command task is
/// known to its agent only and has no such record.
/// </summary>
internal sealed class Executor
{
    private ExecutorView? _view;

    public required Framework Framework { get; init; }

    public required Agent Agent { get; init; }

    /// <summary>What the framework launched, unless <see cref="LargeTasks"/> has shortened it.
    /// </summary>
    public required ExecutorInfo Info
    {
        get;
        set
        {
            field = value;
            _view = null;
        }
    }

    public required string Role { get; init; }

    /// <summary>The executor's own resources, counted once, with its first task.</summary>
    public required ResourceSet Resources { get; init; }

    public ExecutorId Id => Info.ExecutorId;

    /// <summary>Whether the executor runs task groups and exits with its last task.</summary>
    public bool IsDefault => Info.Type == ExecutorInfoType.Default;

    /// <summary>The executor's tasks that have not ended, in the order of their launch.</summary>
    public List<ClusterTask> LiveTasks { get; } = [];

    /// <summary>The executor's tasks that its agent still tracks: live ones, and those with an
    /// unacknowledged terminal update.</summary>
    public HashSet<ClusterTask> TasksOfAgent { get; } = [];

    /// <summary>Whether the master still lists the executor and counts its resources.</summary>
    public bool IsTracked
    {
        get;
        set
        {
            field = value;
            Agent.Changed();
        }
    } = true;

    public ExecutorView View => _view ??= new(this);

    // ---- the agent's side ----

    /// <summary>How the executor behaves; null until its agent launches it.</summary>
    public ExecutorPlan? Plan { get; set; }

    /// <summary>The process of a real custom executor; null for all others.</summary>
    public RealProcess? Process { get; set; }

    /// <summary>When the executor registers with its agent; it is given no tasks before.</summary>
    public Instant RegistersAt { get; set; }

    /// <summary>
    /// Whether the executor was ever given a task (src/slave/slave.cpp, everSentTask).
    /// </summary>
    public bool HadTask { get; set; }

    /// <summary>
    /// Whether a health check killed a task of this default executor
    /// (src/launcher/default_executor.cpp, unhealthy).
    /// </summary>
    public bool IsUnhealthy { get; set; }

    /// <summary>
    /// The executor's container as its agent describes it; null before the first update.
    /// </summary>
    public ContainerStatus? Container { get; set; }

    /// <summary>Why the agent destroyed the executor's container, as a status of one of its tasks;
    /// null if the agent did not.</summary>
    public TaskStatusInfo? Termination { get; set; }

    /// <summary>The timer that kills the executor after its grace period; null until it is asked to
    /// shut down.</summary>
    public ShutdownTimer? Shutdown { get; set; }

    /// <summary>The timer that makes an executor without tasks exit; null until the executor is
    /// first idle.</summary>
    public IdleExit? Idle { get; set; }

    /// <summary>The timer for the executor's planned exit, which happens even if tasks still run;
    /// null for none.</summary>
    public PlannedExit? End { get; set; }

    /// <summary>
    /// Whether the executor was asked to shut down: its agent gives it no more tasks.
    /// </summary>
    public bool IsTerminating => Shutdown is not null;

    /// <summary>Whether the executor's process has exited, which its agent has not noticed
    /// yet.</summary>
    public bool HasExited => Idle is { HasExited: true };

    /// <summary>Whether the executor accepts no more tasks, kills or messages.</summary>
    public bool IsClosed => IsTerminating || HasExited;
}
