using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class SubNoCheckpoint : FrameworkRule
{
    private readonly Dictionary<Agent, (int Tasks, long Entry)> _lost = [];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-NO-CHECKPOINT",
        Severity = Severity.Hint,
        Fires = "Tasks were lost in an agent restart because checkpoint is false.",
        Spares = "No task was lost; the agent did not come back.",
        Remedy = "Set checkpoint in the FrameworkInfo of the first SUBSCRIBE. The master ignores "
            + "a change under the same framework id.",
        Source = "Apache Mesos, docs/agent-recovery.md",
    };

    public override Traffic Watches => Traffic.Update;

    public override void OnEvent(in SeenEvent seen)
    {
        if (Framework.Record.Info.Checkpoint || seen.GenuineStatus is not { } status)
        {
            return;
        }

        if (status is { State: TaskState.Lost, Reason: TaskStatusReason.AgentDisconnected }
            && Cluster.AgentTable.TryFind(status.AgentId, out var agent)
            && !agent.IsConnected)
        {
            _lost[agent] = (_lost.GetValueOrDefault(agent).Tasks + 1, seen.Entry);
        }
    }

    public override void OnTick(SeenStream stream)
    {
        foreach (var (agent, (tasks, entry)) in _lost)
        {
            if (agent.Status == AgentStatus.Disconnected)
            {
                continue;
            }

            _lost.Remove(agent);

            // Report the tasks' loss only if the agent is connected: a lost agent loses its tasks
            // even if their framework checkpoints.
            if (agent.IsConnected)
            {
                var name = Short(agent.Id.Value);
                var cost = Counts.Of(tasks, "task");
                Report(name, $"the restart of {name} cost {Name} {cost}", entry);
            }
        }
    }
}
