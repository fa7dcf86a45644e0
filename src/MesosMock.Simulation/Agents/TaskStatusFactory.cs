using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>Creates task statuses with the fields that their source sets: master, agent or
/// executor.</summary>
internal sealed class TaskStatusFactory(Simulator simulator)
{
    /// <summary>The message for an agent that does not answer pings.</summary>
    public const string MissedPings = "health check timed out";

    public const string AgentMarkedGone = "Agent has been marked gone";

    public const string EmulatedError = "Emulated task error";

    /// <summary>The name of SIGKILL in an executor's status messages.</summary>
    public const string Killed = "Killed";

    /// <summary>An executor's status (src/launcher/executor.cpp), completed by its agent.</summary>
    public TaskStatusInfo FromExecutor(ClusterTask task, TaskState state, string? message = null)
    {
        var status = new TaskStatusInfo
        {
            TaskId = task.Id,
            State = state,
            Message = message,
            Source = TaskStatusSource.Executor,
            Data = DockerInspect.DataOf(task, state, simulator),
            AgentId = task.Agent.Id,
            ExecutorId = task.AgentExecutorId,
            Timestamp = simulator.Now.UnixSeconds,
            Uuid = simulator.Random.Uuid("update", task.Subject, NextNumber(task)),
            CheckStatus = TaskChecks.StatusOf(task),
            ContainerStatus = simulator.Containers.GetOrCreate(task, state),
        };
        if (task.Executor is { IsDefault: false } customExecutor)
        {
            var script = customExecutor.Plan?.Script ?? ExecutorScript.Silent;
            return script.Reword(status);
        }

        return status;
    }

    /// <summary>A status that an agent creates itself (src/slave/slave.cpp).</summary>
    public TaskStatusInfo FromAgent(
        ClusterTask task, TaskState state, TaskStatusReason reason, string message) =>
        FromMaster(task, state, reason, message) with
        {
            Source = TaskStatusSource.Agent,
            ExecutorId = task.AgentExecutorId,
            Uuid = simulator.Random.Uuid("update", task.Subject, NextNumber(task)),
        };

    /// <summary>
    /// A status that the master creates for a known task: no uuid, so no acknowledgement.
    /// </summary>
    public TaskStatusInfo FromMaster(
        ClusterTask task, TaskState state, TaskStatusReason reason, string message) =>
        FromMaster(task.Id, task.Agent.Id, state, reason, message);

    /// <summary>A status that the master creates for a task that it may not know.</summary>
    public TaskStatusInfo FromMaster(
        TaskId taskId,
        AgentId? agentId,
        TaskState state,
        TaskStatusReason reason,
        string message) => new()
        {
            TaskId = taskId,
            State = state,
            Message = message,
            Source = TaskStatusSource.Master,
            Reason = reason,
            AgentId = agentId,
            Timestamp = simulator.Now.UnixSeconds,
        };

    /// <summary>
    /// A status that the master creates for a task whose agent re-registered, with the agent's
    /// latest report (src/master/master.cpp, Master::__reregisterSlave; the spelling is Mesos's).
    /// </summary>
    public TaskStatusInfo OfReturned(ClusterTask task) =>
        FromMaster(
            task,
            task.AgentState,
            TaskStatusReason.AgentReregistered,
            "Unreachable agent re-reregistered") with
        {
            Healthy = task.LastReport?.Healthy,
            CheckStatus = task.LastReport?.CheckStatus,
            ContainerStatus = task.LastReport?.ContainerStatus,
        };

    /// <summary>Builds the status for a task state as its usual source (master, agent or executor)
    /// reports it.</summary>
    public TaskStatusInfo Usual(ClusterTask task, TaskState state) => state switch
    {
        TaskState.Finished => Exited(task, code: 0),
        TaskState.Failed => Exited(task, code: task.Plan?.ExitStatus ?? 1),
        TaskState.Killed => Terminated(task, state, "Terminated"),
        TaskState.Dropped =>
            simulator.Reasons.StatusOf(task, state, TaskStatusReason.AgentRestarted),
        TaskState.Gone =>
            simulator.Reasons.StatusOf(task, state, TaskStatusReason.ContainerUpdateFailed),
        TaskState.GoneByOperator =>
            MarkedGone(task, state, TaskStatusReason.AgentRemovedByOperator),
        TaskState.Lost or TaskState.Unreachable => Unreachable(task, state, MissedPings),
        TaskState.Error =>
            FromMaster(task, state, TaskStatusReason.TaskInvalid, EmulatedError),
        TaskState.Unknown =>
            Reconciled(task.Id, task.Agent.Id, state, Reconciliation.UnknownTask),
        TaskState.Staging => Staging(task),
        _ => FromExecutor(task, state),
    };

    /// <summary>
    /// Whether the master itself reports a state, so that the framework gets it at once.
    /// </summary>
    public static bool ComesFromMaster(TaskState state) => state is TaskState.Staging
        or TaskState.Error or TaskState.Unknown or TaskState.Lost or TaskState.Unreachable
        or TaskState.GoneByOperator;

    /// <summary>Whether the master created a status: only its statuses have no uuid.</summary>
    public static bool IsFromMaster(TaskStatusInfo status) => status.Uuid is null;

    public TaskStatusInfo Exited(ClusterTask task, int code)
    {
        var state = code == 0 ? TaskState.Finished : TaskState.Failed;
        var subject = Containers.IsDockerTask(task) ? "Container" : "Command";
        return FromExecutor(task, state, $"{subject} exited with status {code}");
    }

    /// <summary>The status of a task ended by a signal. Docker reports that as an exit status of
    /// 128 plus the signal's number (src/docker/executor.cpp, _reaped).</summary>
    public TaskStatusInfo Terminated(ClusterTask task, TaskState state, string signal)
    {
        const int StatusOfSigkill = 128 + 9;
        const int StatusOfSigterm = 128 + 15;
        if (Containers.IsDockerTask(task))
        {
            var exitStatus = signal == Killed ? StatusOfSigkill : StatusOfSigterm;
            return FromExecutor(task, state, $"Container exited with status {exitStatus}");
        }

        return FromExecutor(task, state, $"Command terminated with signal {signal}");
    }

    /// <summary>
    /// The executor of a task ended, and its agent may know why
    /// (src/slave/slave.cpp, Slave::sendExecutorTerminatedStatusUpdate).
    /// </summary>
    public TaskStatusInfo ExecutorTerminated(ClusterTask task)
    {
        if (task.Executor?.Termination is { Reason: { } reason } end)
        {
            var status = FromAgent(task, end.State, reason, end.Message ?? "");
            return status with { Limitation = end.Limitation };
        }

        return simulator.Reasons.StatusOf(
            task, TaskState.Failed, TaskStatusReason.ExecutorTerminated);
    }

    public TaskStatusInfo MarkedGone(ClusterTask task, TaskState state, TaskStatusReason reason) =>
        FromMaster(task, state, reason, AgentMarkedGone);

    public TaskStatusInfo Unreachable(ClusterTask task, TaskState state, string message) =>
        FromMaster(task, state, TaskStatusReason.AgentRemoved, message) with
        {
            UnreachableTime = simulator.Now.ToTimeInfo(),
        };

    /// <summary>The master's answer to a RECONCILE.</summary>
    public TaskStatusInfo Reconciled(
        TaskId taskId, AgentId? agentId, TaskState state, string text = "Latest task state") =>
        FromMaster(
            taskId, agentId, state, TaskStatusReason.Reconciliation, $"Reconciliation: {text}");

    /// <summary>Builds a TASK_STAGING update, as MesosMock's predecessor sent. Differs from Mesos,
    /// which sends none. The configuration can switch it off.</summary>
    public TaskStatusInfo Staging(ClusterTask task) => new()
    {
        TaskId = task.Id,
        State = TaskState.Staging,
        Source = TaskStatusSource.Master,
        AgentId = task.Agent.Id,
        Timestamp = simulator.Now.UnixSeconds,
    };

    private static long NextNumber(ClusterTask task)
    {
        // The high bits count the launches of the task's id, the low bits this launch's updates.
        const int UpdateBits = 20;
        var number = (task.IdUse << UpdateBits) | task.UpdatesMade;
        task.UpdatesMade++;
        return number;
    }
}
