namespace MesosMock.Demo;

/// <summary>What the framework knows about a task.</summary>
/// <param name="id">ID of the task.</param>
/// <param name="job">The job that the task runs.</param>
/// <param name="agentId">ID of the task's agent.</param>
/// <param name="since">Time of the launch.</param>
internal sealed class TrackedTask(string id, Job job, string agentId, TimeSpan since)
{
    public string Id => id;

    public Job Job => job;

    public string AgentId => agentId;

    public TaskPhase Phase { get; private set; } = TaskPhase.Launching;

    /// <summary>Time when the current phase began.</summary>
    public TimeSpan Since { get; private set; } = since;

    public void Enter(TaskPhase phase, TimeSpan now)
    {
        // Updates can arrive out of order: a running task does not start again.
        var isOutOfOrder = phase == TaskPhase.Starting && Phase == TaskPhase.Running;
        if (phase == Phase || isOutOfOrder)
        {
            return;
        }

        Phase = phase;
        Since = now;
    }
}

/// <summary>Task state, as far as the scheduler cares.</summary>
internal enum TaskPhase
{
    /// <summary>ACCEPT was sent, but no update has arrived yet.</summary>
    Launching,

    /// <summary>The agent has the task, but it does not run yet.</summary>
    Starting,

    /// <summary>The task runs, or is being killed.</summary>
    Running,

    /// <summary>The state is unknown, and the task may return.</summary>
    Missing,

    /// <summary>The task is over and never returns.</summary>
    Ended,
}

/// <summary>Maps every task state to a phase.</summary>
internal static class TaskStates
{
    private const string Reconciliation = "REASON_RECONCILIATION";

    /// <returns>The phase; null for an unknown state.</returns>
    public static TaskPhase? PhaseOf(string? state, string? reason) => state switch
    {
        "TASK_STAGING" or "TASK_STARTING" => TaskPhase.Starting,
        "TASK_RUNNING" or "TASK_KILLING" => TaskPhase.Running,
        "TASK_FINISHED" or "TASK_FAILED" or "TASK_KILLED" or "TASK_ERROR" => TaskPhase.Ended,
        "TASK_DROPPED" or "TASK_GONE" or "TASK_GONE_BY_OPERATOR" => TaskPhase.Ended,
        "TASK_UNREACHABLE" => TaskPhase.Missing,

        // In reconciliation TASK_LOST and TASK_UNKNOWN are final; in any other update the task may
        // still return.
        "TASK_LOST" or "TASK_UNKNOWN" =>
            reason == Reconciliation ? TaskPhase.Ended : TaskPhase.Missing,
        _ => null,
    };

    /// <summary>Whether the task failed by its own fault.</summary>
    public static bool IsCrash(string state, string? reason) =>
        state is "TASK_FAILED" or "TASK_ERROR"
        && reason is not ("REASON_INVALID_OFFERS" or "REASON_AGENT_REMOVED");
}
