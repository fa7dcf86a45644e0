using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>Calls about tasks and executors (src/master/master.cpp).</summary>
internal static class TaskCalls
{
    public static void Kill(KillCall call, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesKillTask);
        var task = framework.Tasks.Find(call.TaskId);
        if (task is null)
        {
            if (framework.UnreachableTasks.TryGet(call.TaskId, out var unreachable))
            {
                unreachable.KillAskedAt ??= simulator.Now;
            }

            simulator.Warn(
                $"Cannot kill task {call.TaskId.Value} of framework {framework.Id.Value} "
                + "because it is unknown; performing reconciliation");
            simulator.Metrics.Count(MasterCounter.MessagesReconcileTasks);
            simulator.Reconciliation.Answer(framework, call.TaskId, call.AgentId);
            return;
        }

        simulator.Observers.OnKillAsked(task);
        task.KillAskedAt ??= simulator.Now;
        framework.Succession.OnOver(
            task, task.KeepsRunning(simulator), needsReplacement: !task.State.IsTerminal());
        if (call.AgentId is { } agentId && agentId != task.Agent.Id)
        {
            simulator.Warn(
                $"Cannot kill task {call.TaskId.Value} of agent {agentId.Value} of framework "
                + $"{framework.Id.Value} because it belongs to different agent "
                + task.Agent.Id.Value);
            return;
        }

        if (FaultInjector.Intercepts(simulator.Faults.Kills, task, call))
        {
            return;
        }

        if (!task.Agent.IsReachable)
        {
            task.Agent.PendingKills.TryAdd((framework.Id, task.Id), task);
            return;
        }

        simulator.TaskKills.Kill(task, call.KillPolicy);
    }

    public static void Acknowledge(AcknowledgeCall call, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesStatusUpdateAcknowledgement);
        var task = framework.Tasks.Find(call.TaskId);
        if (task is not null && task.Agent.Id != call.AgentId)
        {
            PendingStatuses.OnWrongAcknowledgement(task.Updates?.Resend);
            task = null; // The agent that the call names does not have this task.
        }

        if (!simulator.AgentTable.TryFindRegistered(call.AgentId, out var agent)
            || !agent.IsConnected)
        {
            Drop(call, framework, "agent is not registered or disconnected", simulator);
            return;
        }

        if (task is not null && task.StatusUpdateUuid is null)
        {
            Drop(call, framework, "no update of this task was sent that needs one", simulator);
            return;
        }

        simulator.Metrics.Count(MasterCounter.ValidStatusUpdateAcknowledgements);
        if (task is not null && AcknowledgesTerminalUpdate(call, task))
        {
            simulator.Tasks.Complete(task);
        }

        if (agent.IsReachable && agent.Tasks.TryGet((framework.Id, call.TaskId), out var onAgent))
        {
            simulator.StatusUpdateManager.Acknowledge(onAgent, call.Uuid);
            simulator.Agents.CheckDrain(agent);
        }
    }

    public static void Reconcile(ReconcileCall call, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesReconcileTasks);
        if (call.Tasks.IsEmpty)
        {
            foreach (var task in framework.Tasks)
            {
                simulator.Reconciliation.AnswerKnown(framework, task);
            }

            return;
        }

        foreach (var task in call.Tasks)
        {
            simulator.Reconciliation.Answer(framework, task.TaskId, task.AgentId);
        }
    }

    /// <summary>Forwards a scheduler's MESSAGE to an executor, on a best-effort basis.</summary>
    public static void Message(MessageCall call, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesFrameworkToExecutor);
        if (!simulator.AgentTable.TryFindRegistered(call.AgentId, out var agent)
            || !agent.IsConnected)
        {
            simulator.Metrics.Count(MasterCounter.InvalidFrameworkToExecutorMessages);
            simulator.Warn(
                $"Cannot send framework message for framework {framework.Id.Value} to agent "
                + $"{call.AgentId.Value} because agent is not registered or disconnected");
            return;
        }

        simulator.Metrics.Count(MasterCounter.ValidFrameworkToExecutorMessages);
        simulator.Executors.Receive(agent, framework.Id, call);
    }

    public static void Shutdown(ShutdownCall call, Framework framework, Simulator simulator)
    {
        if (!simulator.AgentTable.TryFindRegistered(call.AgentId, out var agent))
        {
            simulator.Warn($"Unable to shutdown executor '{call.ExecutorId.Value}' of framework "
                + $"{framework.Id.Value} of unknown agent {call.AgentId.Value}");
            return;
        }

        if (agent.IsReachable)
        {
            simulator.Executors.Shutdown(agent, framework.Id, call.ExecutorId);
        }
    }

    private static bool AcknowledgesTerminalUpdate(AcknowledgeCall call, ClusterTask task) =>
        task.StatusUpdateState!.Value.IsTerminal() // set together with the uuid
        && task.StatusUpdateUuid == call.Uuid;

    private static void Drop(
        AcknowledgeCall call, Framework framework, string reason, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.InvalidStatusUpdateAcknowledgements);
        simulator.Warn($"Cannot send status update acknowledgement for task {call.TaskId.Value} of "
            + $"framework {framework.Id.Value} to agent {call.AgentId.Value}: {reason}");
    }
}
