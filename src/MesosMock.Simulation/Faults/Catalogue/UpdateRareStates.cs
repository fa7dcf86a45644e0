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

    // Reported in d2iq-archive/kubernetes-mesos#440.
    public override FaultDefinition Definition => new()
    {
        Id = "update.rare-states",
        Rank = 17,
        Title = "Tasks get rare states and reasons",
        Keywords = "unexpected state, unknown enum",
        Target = FaultTargetKind.Task,
        Does = "A running task ends with a rare state and reason. The non-terminal TASK_KILLING, "
            + "TASK_UNREACHABLE and TASK_UNKNOWN are sent before the task's usual end. As from "
            + "Mesos, a framework without PARTITION_AWARE gets TASK_LOST in place of that "
            + "capability's states, and one without TASK_KILLING_STATE gets no TASK_KILLING.",
        Must = "Handle every state, have a safe default for unknown values, and release a task's "
            + "resources however it ends.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["docs/task-state-reasons.md"],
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
        if (task.Stage != TaskStage.Running)
        {
            return false;
        }

        var ends = EndsOf(task.Framework);
        if (ends is [] || !TryFire(subject))
        {
            return false;
        }

        var end = NextEnd(ends, subject);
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

    private RareEnd[] EndsOf(Framework framework) =>
    [
        .. Ends.Select(end => end with { State = StateCapabilities.StateFor(framework, end.State) })
            .Where(end => !StateCapabilities.IsLacking(framework, end.State)),
    ];

    private RareEnd NextEnd(RareEnd[] ends, in FaultSubject subject)
    {
        if (Value(Order) == OrderKind.Random)
        {
            return DrawItem("state", ends, subject);
        }

        var end = ends[_cyclePosition % ends.Length];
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
