using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateRareStates : Fault, ITaskStageFault
{
    private static readonly TypedParameter<IReadOnlyList<TaskState>> States =
        Parameter.Choices<TaskState>("states", "", "Which states are used.");

    private static readonly TypedParameter<OrderKind> Order = Parameter.Choice(
        "order", OrderKind.Cycle, "One after the other, or drawn for each task.");

    private static readonly RareEnd[] AllEnds =
    [
        new(TaskState.Error, TaskStatusReason.TaskInvalid),
        new(TaskState.Dropped, TaskStatusReason.AgentDisconnected),
        new(TaskState.Gone, TaskStatusReason.ContainerUpdateFailed),
        new(TaskState.GoneByOperator, TaskStatusReason.AgentRemovedByOperator),
        new(TaskState.Unknown, TaskStatusReason.Reconciliation),
        new(TaskState.Unreachable, TaskStatusReason.AgentRemoved),
        new(TaskState.Killing, null),
        new(TaskState.Lost, TaskStatusReason.ExecutorTerminated),
        new(TaskState.Killed, TaskStatusReason.TaskKilledDuringLaunch),
        new(TaskState.Failed, TaskStatusReason.ContainerLaunchFailed),
        new(TaskState.Failed, TaskStatusReason.ContainerLimitationMemory),
        new(TaskState.Failed, TaskStatusReason.ContainerLimitationDisk),
        new(TaskState.Gone, TaskStatusReason.ContainerPreempted),
        new(TaskState.Failed, TaskStatusReason.MaxCompletionTimeReached),
        new(TaskState.Failed, TaskStatusReason.ExecutorTerminated),
        new(TaskState.Killed, TaskStatusReason.AgentDraining),
    ];

    private int _next;

    public override FaultDefinition Definition => new()
    {
        Id = "update.rare-states",
        Rank = 17,
        Title = "States and reasons that frameworks forget",
        Target = FaultTargetKind.Task,
        Does = "A running task ends with a rare state and reason. States that are not terminal "
            + "(TASK_KILLING, TASK_UNREACHABLE, TASK_UNKNOWN) are sent before its usual end.",
        Must = "Know every state, have a safe default for what it does not know, and release what "
            + "a task held when it ends in any way.",
        Heals = "Later tasks end as usual.",
        Evidence = ["d2iq-archive/kubernetes-mesos#440", "docs/task-state-reasons.md"],
        Parameters = [States, Order],
    };

    private RareEnd[] Ends => field ??= Selected(Value(States));

    private enum OrderKind
    {
        Cycle,
        Random,
    }

    public bool OnLeavingStage(ClusterTask task)
    {
        var subject = FaultSubject.Of(task);
        if (task.Stage != TaskStage.Running || !Fires(subject))
        {
            return false;
        }

        var chosen = Value(Order) == OrderKind.Cycle
            ? _next++ % Ends.Length
            : (int)(Rule.Draw("state", subject.Key) * Ends.Length);
        var end = Ends[chosen];
        var status = end.Reason is { } reason
            ? Simulator.Reasons.StatusOf(task, end.State, reason)
            : Simulator.Statuses.Usual(task, end.State);
        if (end.State.IsTerminal())
        {
            Simulator.TaskLifecycle.End(task, status);
            return true;
        }

        if (status.Uuid is null)
        {
            Simulator.Tasks.SendMasterUpdate(task, status);
        }
        else
        {
            Simulator.StatusUpdateManager.Report(task, status);
        }

        return false;
    }

    private static RareEnd[] Selected(IReadOnlyList<TaskState> states)
    {
        if (states.Count == 0)
        {
            return AllEnds;
        }

        var known = AllEnds.Where(end => states.Contains(end.State)).ToArray();
        var plain = states.Where(state => known.All(end => end.State != state))
            .Select(state => new RareEnd(state, TaskStatusReason.Reconciliation));
        return [.. known, .. plain];
    }

    private sealed record RareEnd(TaskState State, TaskStatusReason? Reason);
}
