using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

internal sealed class AgentBlackHole : Fault, IActiveFault, ILaunchFault
{
    private static readonly TypedParameter<DurationDistribution> AfterTime = Parameter.Duration(
        "after", "0s", "Time from a launch to its failure.");

    private static readonly TypedParameter<StateKind> State = Parameter.Choice(
        "state", StateKind.Failed, "The terminal state of the tasks.");

    private static readonly TypedParameter<DurationDistribution?> For = Parameter.DurationOrNever(
        "for", "5m", "How long launches on the agent fail.");

    private readonly HashSet<Agent> _failing = [];

    // Reported in apache/spark#17619.
    public override FaultDefinition Definition => new()
    {
        Id = "agent.black-hole",
        Rank = 32,
        Title = "An agent fails every task at once",
        Keywords = "bad node, blackhole, broken docker daemon, disk failure",
        Target = FaultTargetKind.Agent,
        Does = "Every task on the agent ends at launch with REASON_CONTAINER_LAUNCH_FAILED, so the "
            + "agent is always free and offered again.",
        Must = "Avoid the agent for a limited time.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence =
        [
            "docs/task-state-reasons.md",
            "Spark avoided an agent for ever after two failures",
        ],
        Parameters = [AfterTime, State, For],
        Ignored = [.. IgnoredParameters.AfterHealing(For)],
    };

    public override Blocks BlocksWhenFiring => Blocks.Running;

    public override bool IsActing => _failing.Count > 0;

    private enum StateKind
    {
        Failed,
        Gone,
    }

    public bool FailsLaunchesAt(Agent agent) => _failing.Contains(agent);

    public override void Heal() => _failing.Clear();

    public bool CanAct(in FaultSubject target) =>
        target.Agent is { IsRegistered: true } agent && !_failing.Contains(agent);

    public void Act(in FaultSubject target)
    {
        var agent = target.Agent!; // CanAct checked it
        _failing.Add(agent);
        After(DrawOrNever(For, target), () => _failing.Remove(agent));
    }

    public bool OnLaunched(ClusterTask task)
    {
        if (!_failing.Contains(task.Agent))
        {
            return false;
        }

        Rule.NoteHit(task.Framework);
        var state = Value(State) == StateKind.Failed
            ? TaskState.Failed
            : task.Framework.StateFor(TaskState.Gone);
        Simulator.TaskLifecycle.EndEarly(
            task,
            Draw(AfterTime, FaultSubject.Of(task)),
            () => Simulator.Reasons.StatusOf(task, state, TaskStatusReason.ContainerLaunchFailed));
        return true;
    }
}
