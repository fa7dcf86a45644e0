using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class AgentPartitionReturn : AgentFault, IEventFault
{
    private static readonly TypedParameter<DurationDistribution> Detect = Parameter.Duration(
        "detect", "75s", "Time until the master marks the agent unreachable.");

    private static readonly TypedParameter<DurationDistribution?> ReturnAfter =
        Parameter.DurationOrNever("return_after", "120s", "Time until the partition ends.");

    private static readonly TypedParameter<bool> KillNonAware = Parameter.Flag(
        "kill_non_pa",
        byDefault: false,
        "Whether returning tasks are killed without PARTITION_AWARE, as before Mesos 1.5.");

    private static readonly TypedParameter<bool> FailureEvent = Parameter.Flag(
        "failure_event", byDefault: true, "Whether the FAILURE event is sent.");

    private readonly HashSet<AgentId> _partitioned = [];

    // Reported in d2iq-archive/marathon#5506 and DataBiosphere/toil#1553.
    public override FaultDefinition Definition => new()
    {
        Id = "agent.partition-return",
        Rank = 1,
        Title = "An agent is unreachable and comes back with its tasks alive",
        Keywords = "network partition, netsplit, node unreachable, zombie tasks",
        Target = FaultTargetKind.Agent,
        Does = "The agent is partitioned. When the master notices, it rescinds the agent's offers "
            + "and sends TASK_UNREACHABLE (TASK_LOST) for its tasks, then FAILURE. When the agent "
            + "returns, each task's current state is sent with REASON_AGENT_REREGISTERED.",
        Must = "Track the tasks as unreachable, and replace them by your policy. When they return, "
            + "keep one copy and kill the other.",
        Heals = "Partitioned agents return at once.",
        Parameters = [Detect, ReturnAfter, KillNonAware, FailureEvent],
        Ignored =
        [
            IgnoredParameters.With(ReturnAfter, time => time is null, KillNonAware),
            .. IgnoredParameters.AfterHealing(Detect, ReturnAfter),
            new([Detect, FailureEvent], (rule, _) => DescribeEarlyReturn(rule)),
        ],
    };

    public EventVerdict OnEvent(Framework framework, Event message)
    {
        if (message.Failure is { AgentId: { } lost, ExecutorId: null })
        {
            var isSuppressed = _partitioned.Contains(lost) && !Value(FailureEvent);
            return isSuppressed ? EventVerdict.Drop : EventVerdict.Pass(message);
        }

        if (message.Update?.Status is { Reason: TaskStatusReason.AgentReregistered } status
            && status.AgentId is { } agentId
            && _partitioned.Contains(agentId))
        {
            After(TimeSpan.Zero, () => OnReturned(framework, status.TaskId, agentId));
        }

        return EventVerdict.Pass(message);
    }

    protected override void Disrupt(Agent agent, in FaultSubject subject)
    {
        _partitioned.Add(agent.Id);
        Simulator.AgentOutages.Partition(
            agent,
            Draw(Detect, subject),
            DrawOrNever(ReturnAfter, subject));
    }

    private static string? DescribeEarlyReturn(FaultOptions rule) =>
        ReturnAfter.ValueIn(rule) is { IsConstant: true } time
        && time.Sample(0) < Detect.ValueIn(rule).Sample(0)
            ? $"with return_after={time}: the agent is back before the master notices"
            : null;

    private void OnReturned(Framework framework, TaskId taskId, AgentId agentId)
    {
        _partitioned.Remove(agentId);
        var killsTasks = Value(KillNonAware) && !framework.Has(Capabilities.PartitionAware);
        if (killsTasks && framework.Tasks.Find(taskId) is { } task)
        {
            Simulator.TaskKills.Kill(task, policy: null);
        }
    }
}
