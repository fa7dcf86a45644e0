using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// A master's answers to RECONCILE (src/master/master.cpp, Master::reconcile): the first case that
/// matches decides. Answers are never acknowledged or resent.
/// </summary>
internal sealed class Reconciliation(Simulator simulator)
{
    public const string UnknownTask = "Task is unknown";

    /// <summary>Answers a RECONCILE about one task by its id, known or not.</summary>
    public void Answer(Framework framework, TaskId taskId, AgentId? agentId)
    {
        if (framework.Tasks.TryGet(taskId, out var task))
        {
            AnswerKnown(framework, task);
            return;
        }

        if (MayStillReregister(agentId))
        {
            return;
        }

        var (state, text, unreachableSince) = FindState(framework, taskId, agentId);
        var status = simulator.Statuses.Reconciled(
            taskId, agentId, framework.StateFor(state), text);
        if (unreachableSince is { } since)
        {
            status = status with { UnreachableTime = since.ToTimeInfo() };
        }

        simulator.SendUpdate(framework, status);
    }

    /// <summary>The answer to RECONCILE for a task that the master does not know, by the status of
    /// its agent.</summary>
    public static (TaskState State, string Text) AnswerFor(AgentStatus agent) => agent switch
    {
        AgentStatus.Registered or AgentStatus.Disconnected =>
            (TaskState.Gone, "Task is unknown to the agent"),
        AgentStatus.Unreachable => (TaskState.Unreachable, "Task is unreachable"),
        AgentStatus.Gone => (TaskState.GoneByOperator, "Task is gone"),
        _ => (TaskState.Unknown, UnknownTask),
    };

    /// <summary>
    /// Whether the task may be on a recovered agent that has not re-registered yet: then its state
    /// is unknown, and there is no answer.
    /// </summary>
    private bool MayStillReregister(AgentId? agentId)
    {
        if (agentId is null)
        {
            return simulator.Masters.IsAwaitingAgents;
        }

        return simulator.AgentTable.TryFind(agentId, out var agent)
            && agent.Status == AgentStatus.Awaited;
    }

    /// <summary>Answers a RECONCILE of a known task with the state of its last forwarded
    /// update.</summary>
    public void AnswerKnown(Framework framework, ClusterTask task)
    {
        var lastStatus = task.Statuses.Count > 0 ? task.Statuses[^1] : null;
        var state = task.StatusUpdateState ?? task.State;
        var status = simulator.Statuses.Reconciled(task.Id, task.Agent.Id, state) with
        {
            Healthy = lastStatus?.Healthy,
            CheckStatus = lastStatus?.CheckStatus,
            ContainerStatus = lastStatus?.ContainerStatus,
        };
        simulator.SendUpdate(framework, TaskTable.WithExecutor(task, status));
    }

    private (TaskState State, string Text, Instant? UnreachableSince) FindState(
        Framework framework, TaskId taskId, AgentId? agentId)
    {
        // If a random draw lost the task, RECONCILE matches the earlier update.
        // Differs from Mesos, where a task is unreachable only together with its agent.
        if (simulator.AgentTable.TryFindRegistered(agentId, out var agent)
            && framework.UnreachableTasks.Find(taskId) is { IsLostByDraw: true } task
            && task.Agent == agent
            && task.Statuses[^1].UnreachableTime is { } taskLostAt)
        {
            var unreachable = AnswerFor(AgentStatus.Unreachable);
            return (unreachable.State, unreachable.Text, taskLostAt.ToInstant());
        }

        var (status, unreachableAt) = simulator.Agents.Former.LookUp(agentId);
        var (state, text) = AnswerFor(status);
        var agentLostAt = state is TaskState.Unreachable ? unreachableAt : null;
        return (state, text, agentLostAt);
    }
}
