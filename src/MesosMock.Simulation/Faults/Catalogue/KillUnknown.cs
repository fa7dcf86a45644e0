using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class KillUnknown : Fault, IKillFault
{
    private static readonly TypedParameter<bool> ForgetTask = Parameter.Flag(
        "forget_task", byDefault: true, "If false, the task stays and only the answer is sent.");

    private static readonly TypedParameter<AgentKind> AgentState = Parameter.Choice(
        "agent_state",
        AgentKind.Unreachable,
        "The agent state that decides the answer; recovered and disconnected give none.");

    // Reported in d2iq-archive/marathon#4039.
    public override FaultDefinition Definition => new()
    {
        Id = "kill.unknown",
        Rank = 9,
        Title = "A KILL of a task that the master does not know",
        Keywords = "ghost task, stale state",
        Target = FaultTargetKind.Task,
        Does = "The master forgets a task when its KILL arrives, and answers as it would a "
            + "RECONCILE: with TASK_UNREACHABLE, TASK_GONE, TASK_GONE_BY_OPERATOR or TASK_UNKNOWN "
            + "(all TASK_LOST), or not at all.",
        Must = "Treat such an answer as the end of the kill and stop retrying, even if the state "
            + "did not change.",
        Heals = "Forgotten tasks stay forgotten.",
        Evidence =
        [
            "src/master/master.cpp, Master::kill",
            "Marathon looped, since it took a second TASK_LOST for no change",
        ],
        Parameters = [ForgetTask, AgentState],
    };

    private enum AgentKind
    {
        Unreachable,
        Registered,
        Gone,
        Unknown,
        Recovered,
        Disconnected,
    }

    public bool OnKill(ClusterTask task, KillCall call)
    {
        if (!TryFire(FaultSubject.Of(task)))
        {
            return false;
        }

        if (Value(ForgetTask))
        {
            Simulator.Tasks.ReleaseResources(task);
            TaskTable.Forget(task);
            Simulator.TaskLifecycle.Discard(task);
            Simulator.Observers.OnTaskUnknown(task);
        }

        if (StatusOf(Value(AgentState)) is { } status)
        {
            var (state, text) = Reconciliation.AnswerFor(status);
            var answer = Simulator.Statuses.Reconciled(
                task.Id, task.Agent.Id, task.Framework.StateFor(state), text);
            Simulator.SendUpdate(task.Framework, answer);
        }

        return true;
    }

    /// <summary>The agent status that the fault pretends, which decides the master's answer to the
    /// KILL; null for no answer.</summary>
    private static AgentStatus? StatusOf(AgentKind agent) => agent switch
    {
        AgentKind.Unreachable => AgentStatus.Unreachable,
        AgentKind.Registered => AgentStatus.Registered,
        AgentKind.Gone => AgentStatus.Gone,
        AgentKind.Unknown => AgentStatus.Removed,
        _ => null,
    };
}
