using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>Statuses with a reason: their source, their message, and whether the framework has to
/// acknowledge them (docs/task-state-reasons.md).</summary>
internal sealed class TaskReasons(Simulator simulator)
{
    private TaskStatusFactory Statuses => simulator.Statuses;

    /// <summary>Whether a status with this state and reason has the master as its source.</summary>
    /// <param name="state">The state.</param>
    /// <param name="reason">The reason; null for the usual one.</param>
    public static bool ComesFromMaster(TaskState state, TaskStatusReason? reason) =>
        IsReasonOfMaster(state, reason) || IsOnlyOfMaster(state);

    /// <summary>The state that a reason usually comes with, for a PARTITION_AWARE framework
    /// (docs/task-state-reasons.md). A reason that Mesos never sends gets a plausible state.
    /// </summary>
    public static TaskState UsualStateOf(TaskStatusReason reason) => reason switch
    {
        TaskStatusReason.TaskCheckStatusUpdated or TaskStatusReason.TaskHealthCheckStatusUpdated
            or TaskStatusReason.AgentReregistered or TaskStatusReason.Reconciliation
            => TaskState.Running,
        TaskStatusReason.TaskInvalid or TaskStatusReason.TaskGroupInvalid
            or TaskStatusReason.TaskUnauthorized or TaskStatusReason.TaskGroupUnauthorized
            or TaskStatusReason.InvalidFrameworkid => TaskState.Error,
        TaskStatusReason.InvalidOffers or TaskStatusReason.AgentRestarted
            or TaskStatusReason.GcError or TaskStatusReason.ResourcesUnknown
            or TaskStatusReason.MasterDisconnected => TaskState.Dropped,
        TaskStatusReason.ContainerPreempted or TaskStatusReason.ContainerUpdateFailed
            or TaskStatusReason.ExecutorReregistrationTimeout => TaskState.Gone,
        TaskStatusReason.AgentDraining or TaskStatusReason.FrameworkRemoved
            or TaskStatusReason.TaskKilledDuringLaunch or TaskStatusReason.ExecutorUnregistered
            => TaskState.Killed,
        TaskStatusReason.AgentDisconnected or TaskStatusReason.AgentUnknown
            or TaskStatusReason.TaskUnknown => TaskState.Lost,
        TaskStatusReason.AgentRemoved => TaskState.Unreachable,
        TaskStatusReason.AgentRemovedByOperator => TaskState.GoneByOperator,
        _ => TaskState.Failed,
    };

    /// <summary>The status for a task that ends in a randomly drawn state.</summary>
    /// <param name="task">The task.</param>
    /// <param name="drawn">The state.</param>
    /// <param name="reported">The state sent to the framework instead; TASK_LOST if the framework
    /// does not know the drawn state.</param>
    public TaskStatusInfo StatusOfEnd(ClusterTask task, TaskState drawn, TaskState reported) =>
        task.Plan?.ReasonOf(reported) is { } reason
            ? StatusOf(task, reported, reason)
            : UsualStatusOf(task, drawn, reported);

    /// <summary>The usual status of a state, also for a framework that gets TASK_LOST in its place.
    /// </summary>
    public TaskStatusInfo UsualStatusOf(ClusterTask task, TaskState state, TaskState reported)
    {
        if (state == reported)
        {
            return Statuses.Usual(task, reported);
        }

        if (state == TaskState.GoneByOperator)
        {
            return Statuses.MarkedGone(task, reported, TaskStatusReason.AgentRemoved);
        }

        return Statuses.Usual(task, state) with { State = reported };
    }

    /// <summary>The status for a state and a reason, as the source of that reason reports
    /// it.</summary>
    public TaskStatusInfo StatusOf(ClusterTask task, TaskState state, TaskStatusReason reason)
    {
        if (IsReasonOfMaster(state, reason))
        {
            return OfMaster(task, state, reason);
        }

        if (IsOnlyOfMaster(state))
        {
            return Statuses.Usual(task, state) with { Reason = reason };
        }

        if (IsLimit(reason))
        {
            return OfLimit(task, state, reason);
        }

        if (MessageOfAgent(task, state, reason) is { } message)
        {
            return Statuses.FromAgent(task, state, reason, message);
        }

        return OfExecutor(task, state, reason);
    }

    /// <summary>
    /// Whether an agent's report means that it destroyed the container, with all tasks in it
    /// (src/slave/slave.cpp, Slave::sendExecutorTerminatedStatusUpdate).
    /// </summary>
    public static bool IsOfContainer(TaskStatusInfo status)
    {
        if (status.Source != TaskStatusSource.Agent || status.Reason is not { } reason)
        {
            return false;
        }

        if (reason == TaskStatusReason.ExecutorTerminated)
        {
            return status.State is not (TaskState.Dropped or TaskState.Lost);
        }

        return IsLimit(reason)
            || reason is TaskStatusReason.ContainerLaunchFailed
                or TaskStatusReason.ContainerPreempted or TaskStatusReason.ContainerUpdateFailed
                or TaskStatusReason.ExecutorRegistrationTimeout
                or TaskStatusReason.ExecutorReregistrationTimeout
                or TaskStatusReason.IoSwitchboardExited or TaskStatusReason.CommandExecutorFailed;
    }

    /// <summary>Whether a status's reason means that the task's executor never started.</summary>
    public static bool IsOfLaunch(TaskStatusInfo status) => status.Reason
        is TaskStatusReason.ContainerLaunchFailed or TaskStatusReason.ExecutorRegistrationTimeout;

    private static bool IsReasonOfMaster(TaskState state, TaskStatusReason? reason) => reason switch
    {
        TaskStatusReason.Reconciliation => state != TaskState.Dropped,
        TaskStatusReason.AgentDisconnected or TaskStatusReason.AgentRemoved
            or TaskStatusReason.AgentRemovedByOperator or TaskStatusReason.AgentReregistered
            or TaskStatusReason.AgentUnknown or TaskStatusReason.FrameworkRemoved
            or TaskStatusReason.InvalidFrameworkid or TaskStatusReason.InvalidOffers
            or TaskStatusReason.MasterDisconnected or TaskStatusReason.TaskInvalid
            or TaskStatusReason.TaskGroupInvalid or TaskStatusReason.TaskUnauthorized
            or TaskStatusReason.TaskGroupUnauthorized or TaskStatusReason.TaskUnknown => true,
        null => TaskStatusFactory.ComesFromMaster(state),
        _ => false,
    };

    /// <summary>No agent calls its own task unreachable (src/master/master.cpp,
    /// Master::_markUnreachable).</summary>
    private static bool IsOnlyOfMaster(TaskState state) => state == TaskState.Unreachable;

    private static bool IsLimit(TaskStatusReason reason) => reason
        is TaskStatusReason.ContainerLimitation or TaskStatusReason.ContainerLimitationDisk
        or TaskStatusReason.ContainerLimitationMemory;

    /// <summary>Builds the status for a reason that the master reports
    /// (src/master/master.cpp).</summary>
    private TaskStatusInfo OfMaster(ClusterTask task, TaskState state, TaskStatusReason reason)
    {
        switch (reason)
        {
            case TaskStatusReason.Reconciliation:
                return state == TaskState.Unknown
                    ? Statuses.Usual(task, state)
                    : Statuses.Reconciled(task.Id, task.Agent.Id, state);
            case TaskStatusReason.AgentReregistered:
                return Statuses.OfReturned(task) with { State = state };
            case TaskStatusReason.AgentRemoved when state != TaskState.Dropped:
                return Statuses.Unreachable(task, state, TaskStatusFactory.MissedPings);
        }

        var launch = $"launch task {task.Id.Value} of framework {task.Framework.Id.Value}"
            + $" under user '{task.User ?? task.Framework.Info.User}'";
        var message = reason switch
        {
            TaskStatusReason.AgentDisconnected => state == TaskState.Dropped
                ? "Agent disconnected"
                : $"Agent {task.Agent.Hostname} disconnected",
            TaskStatusReason.AgentRemoved => "Agent removed",
            TaskStatusReason.AgentRemovedByOperator => TaskStatusFactory.AgentMarkedGone,
            TaskStatusReason.FrameworkRemoved => $"Framework {task.Framework.Id.Value} removed",
            TaskStatusReason.InvalidOffers =>
                "Task launched with invalid offers: "
                + $"Offer {simulator.Ids.MasterId}-O0 is no longer valid",
            TaskStatusReason.MasterDisconnected => "Master disconnected",
            TaskStatusReason.TaskUnauthorized => $"Not authorized to {launch}",

            // Mesos's message for this reason lacks a space (Master::_accept).
            TaskStatusReason.TaskGroupUnauthorized =>
                $"Task '{task.Id.Value}' is not authorized to{launch}",
            TaskStatusReason.TaskInvalid or TaskStatusReason.TaskGroupInvalid =>
                TaskStatusFactory.EmulatedError,
            _ => "", // No Mesos gives these reasons any more.
        };
        return Statuses.FromMaster(task, state, reason, message);
    }

    /// <summary>
    /// Docker reports no container limitation: the kernel kills a process that takes too much
    /// memory, and the executor knows no more than that (src/docker/executor.cpp, _reaped).
    /// </summary>
    private TaskStatusInfo OfLimit(ClusterTask task, TaskState state, TaskStatusReason reason)
    {
        if (Containers.IsDockerTask(task))
        {
            return Statuses.Terminated(task, state, TaskStatusFactory.Killed);
        }

        var (message, resources) = ContainerLimits.Of(task, reason);
        TaskStatusInfo status;
        if (ContainerLimits.HasOwnLimits(task))
        {
            status = Statuses.Terminated(task, state, TaskStatusFactory.Killed);
            message = $"{status.Message}: {message}";
        }
        else
        {
            status = Statuses.FromAgent(task, state, reason, message);
        }

        return status with
        {
            Reason = reason,
            Message = message,
            Limitation = resources.IsEmpty ? null : new() { Resources = resources },
        };
    }

    /// <summary>
    /// The message of src/slave/slave.cpp; null for a reason that executors give. When an agent
    /// kills a Docker container, the message says so, too (src/slave/containerizer/docker.cpp,
    /// ____destroy).
    /// </summary>
    private string? MessageOfAgent(
        ClusterTask task, TaskState state, TaskStatusReason reason) => reason switch
        {
            TaskStatusReason.ContainerLaunchFailed => LaunchFailed(task),
            TaskStatusReason.ContainerPreempted =>
                Destroyed(task, "Container preempted by QoS correction"),
            TaskStatusReason.ContainerUpdateFailed =>
                Destroyed(task, "Failed to update resources for container: emulated"),
            TaskStatusReason.ExecutorRegistrationTimeout => Destroyed(
                task,
                "Executor did not register within "
                    + MasterFlags.Print(task.Agent.Flags.ExecutorRegistrationTimeout)),
            TaskStatusReason.ExecutorReregistrationTimeout => Destroyed(
                task,
                "Executor did not reregister within "
                    + MasterFlags.Print(task.Agent.Flags.ExecutorReregistrationTimeout)),
            TaskStatusReason.IoSwitchboardExited => "'IOSwitchboard' exited with status 1",
            TaskStatusReason.ExecutorTerminated or TaskStatusReason.CommandExecutorFailed
                or TaskStatusReason.ExecutorUnregistered => Terminated(task),
            TaskStatusReason.AgentRestarted => "Task launched during agent restart",
            TaskStatusReason.AgentDraining when state == TaskState.Dropped =>
                "Task was received while agent was already draining",
            TaskStatusReason.GcError => "Could not launch the task because we failed to "
                + "unschedule directories scheduled for gc",
            TaskStatusReason.Reconciliation => "Reconciliation: task unknown to the agent",
            TaskStatusReason.ResourcesUnknown => "The checkpointed resources being used by the "
                + "task or task group are unknown to the agent",
            TaskStatusReason.TaskKilledDuringLaunch => task.Group is null
                ? "Killed before delivery to the executor"
                : "A task within the task group was killed before delivery to the executor",
            _ => null,
        };

    /// <summary>The message for a failed container launch: Docker does not find the image, or the
    /// agent cannot fetch a URI.</summary>
    private string LaunchFailed(ClusterTask task)
    {
        const string Prefix = "Failed to launch container: ";
        if (Containers.IsDockerTask(task))
        {
            return $"{Prefix}Failed to run 'docker -H unix:///var/run/docker.sock pull "
                + $"{task.Info.Container?.Docker?.Image}': exited with status 1; stderr='emulated'";
        }

        return $"{Prefix}Failed to fetch all URIs for container "
            + $"'{simulator.Containers.NextExecutorId(task)}': exited with status 1";
    }

    private static string Terminated(ClusterTask task) =>
        Containers.IsInDocker(task) ? "Container terminated" : "Executor terminated";

    private static string Destroyed(ClusterTask task, string why) =>
        Containers.IsInDocker(task) ? $"{why}; Container killed" : why;

    /// <summary>Builds the status for a reason that an executor reports: time limits, checks and
    /// draining (src/launcher/executor.cpp).</summary>
    private TaskStatusInfo OfExecutor(ClusterTask task, TaskState state, TaskStatusReason reason) =>
        reason switch
        {
            TaskStatusReason.MaxCompletionTimeReached or TaskStatusReason.AgentDraining
                when state.IsTerminal() =>
                Statuses.Terminated(task, state, "Terminated") with { Reason = reason },
            TaskStatusReason.TaskHealthCheckStatusUpdated => Statuses.FromExecutor(task, state) with
            {
                Reason = reason,
                Healthy = task.Healthy ?? true,
            },
            _ => Statuses.FromExecutor(task, state) with { Reason = reason },
        };
}
