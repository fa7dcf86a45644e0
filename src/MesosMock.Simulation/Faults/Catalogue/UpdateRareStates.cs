using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateRareStates : Fault, ITaskStageFault
{
    private static readonly TypedParameter<IReadOnlyList<TaskState>> States =
        Parameter.Choices<TaskState>("states", "", "The task states to use.");

    private static readonly TypedParameter<OrderKind> Order = Parameter.Choice(
        "order", OrderKind.Cycle, "Whether the states are used in turn, or at random.");

    private static readonly RareEnd[] AllEnds =
    [
        new(TaskState.Error, TaskStatusReason.TaskInvalid),
        new(TaskState.Dropped, TaskStatusReason.AgentDisconnected),
        new(TaskState.Gone, TaskStatusReason.ContainerUpdateFailed),
        new(TaskState.GoneByOperator, TaskStatusReason.AgentRemovedByOperator),
        new(TaskState.Unknown, TaskStatusReason.Reconciliation),
        new(TaskState.Unreachable, TaskStatusReason.AgentRemoved),
        new(TaskState.Killing, Reason: null),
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

    private int _cyclePosition;

    public override FaultDefinition Definition => new()
    {
        Id = "update.rare-states",
        Rank = 17,
        Title = "Tasks get rare states and reasons",
        Keywords = "unexpected state, unknown enum",
        Target = FaultTargetKind.Task,
        Does = "A running task ends with a rare state and reason. The non-terminal TASK_KILLING, "
            + "TASK_UNREACHABLE and TASK_UNKNOWN are sent before the task's usual end.",
        Must = "Handle every state, have a safe default for unknown values, and release a task's "
            + "resources however it ends.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["d2iq-archive/kubernetes-mesos#440", "docs/task-state-reasons.md"],
        Parameters = [States, Order],
    };

    public override Blocks BlocksWhenFiring => Blocks.Running;

    private RareEnd[] Ends => field ??= EndsFor(Value(States));

    private enum OrderKind
    {
        Cycle,
        Random,
    }

    public bool OnLeavingStage(ClusterTask task)
    {
        var subject = FaultSubject.Of(task);
        if (task.Stage != TaskStage.Running || !TryFire(subject))
        {
            return false;
        }

        var end = NextEnd(subject);
        var status = end.Reason is { } reason
            ? Simulator.Reasons.StatusOf(task, end.State, reason)
            : Simulator.Statuses.Usual(task, end.State);
        if (end.State.IsTerminal())
        {
            Simulator.TaskLifecycle.End(task, status);
            return true;
        }

        if (TaskStatusFactory.IsFromMaster(status))
        {
            Simulator.Tasks.SendMasterUpdate(task, status);
        }
        else
        {
            Simulator.StatusUpdateManager.Report(task, status);
        }

        return false;
    }

    private RareEnd NextEnd(in FaultSubject subject)
    {
        if (Value(Order) == OrderKind.Random)
        {
            return DrawItem("state", Ends, subject);
        }

        var end = Ends[_cyclePosition % Ends.Length];
        _cyclePosition++;
        return end;
    }

    private static RareEnd[] EndsFor(IReadOnlyList<TaskState> states)
    {
        if (states.Count == 0)
        {
            return AllEnds;
        }

        var knownEnds = AllEnds.Where(end => states.Contains(end.State)).ToArray();
        var knownStates = knownEnds.Select(end => end.State).ToHashSet();
        var otherEnds = states.Where(state => !knownStates.Contains(state))
            .Select(state => new RareEnd(state, TaskStatusReason.Reconciliation));
        return [.. knownEnds, .. otherEnds];
    }

    private sealed record RareEnd(TaskState State, TaskStatusReason? Reason);
}
