using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Calls about operations (src/master/master.cpp, acknowledgeOperationStatus and
/// reconcileOperations).
/// </summary>
internal static class OperationCalls
{
    public static void Acknowledge(
        AcknowledgeOperationStatusCall call, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesOperationStatusUpdateAcknowledgement);
        if (!simulator.AgentTable.TryFindRegistered(call.AgentId, out var agent)
            || !agent.IsConnected)
        {
            simulator.Metrics.Count(MasterCounter.InvalidOperationStatusUpdateAcknowledgements);
            Warn(call, framework, "its agent is not registered or disconnected", simulator);
        }
        else if (!framework.OperationsById.TryGetValue(call.OperationId, out var operation))
        {
            simulator.Metrics.Count(MasterCounter.InvalidOperationStatusUpdateAcknowledgements);
            Warn(call, framework, "the operation is unknown", simulator);
        }
        else if (operation.StatusUuid != call.Uuid)
        {
            // An invalid operation acknowledgement increments the metric for invalid task
            // acknowledgements: a bug of Mesos that clients may know.
            simulator.Metrics.Count(MasterCounter.InvalidStatusUpdateAcknowledgements);
            PendingStatuses.OnWrongAcknowledgement(operation.Resend);
            Warn(call, framework, "the status update is unknown", simulator);
        }
        else
        {
            simulator.Metrics.Count(MasterCounter.ValidOperationStatusUpdateAcknowledgements);
            if (agent.IsReachable)
            {
                simulator.Operations.Acknowledge(operation);
            }
        }
    }

    public static void Reconcile(
        ReconcileOperationsCall call, Framework framework, Simulator simulator)
    {
        simulator.Metrics.Count(MasterCounter.MessagesReconcileOperations);
        if (call.Operations.IsEmpty)
        {
            foreach (var operation in framework.Operations)
            {
                simulator.Operations.SendStatus(framework, WithoutUuid(operation.LatestStatus));
            }

            return;
        }

        foreach (var asked in call.Operations)
        {
            simulator.Operations.SendStatus(framework, Answer(asked, framework, simulator));
        }
    }

    private static OperationStatus WithoutUuid(OperationStatus status) =>
        status with { Uuid = null };

    private static OperationStatus Answer(
        ReconcileOperationsCallOperation asked, Framework framework, Simulator simulator)
    {
        if (framework.OperationsById.TryGetValue(asked.OperationId, out var operation))
        {
            return WithoutUuid(operation.LatestStatus);
        }

        var (state, text) = FindState(asked.AgentId, simulator);
        return new()
        {
            OperationId = asked.OperationId,
            State = state,
            Message = $"Reconciliation: {text}",
            AgentId = asked.AgentId,
            ResourceProviderId = asked.ResourceProviderId,
        };
    }

    private static (OperationState State, string Text) FindState(
        AgentId? agentId, Simulator simulator)
    {
        if (agentId is null)
        {
            return (OperationState.Unknown, "Operation is unknown and no 'agent_id' was provided");
        }

        return simulator.Agents.Former.LookUp(agentId).Status switch
        {
            AgentStatus.Registered or AgentStatus.Disconnected =>
                (OperationState.Unknown, "Operation is unknown"),
            AgentStatus.Awaited =>
                (OperationState.Recovering, "Agent is recovered but has not re-registered"),
            AgentStatus.Unreachable => (OperationState.Unreachable, "Agent is unreachable"),
            AgentStatus.Gone =>
                (OperationState.GoneByOperator, "Agent marked gone by operator"),
            _ => (OperationState.Unknown, "Both operation and agent are unknown"),
        };
    }

    private static void Warn(
        AcknowledgeOperationStatusCall call, Framework framework, string reason,
        Simulator simulator) =>
        simulator.Warn(
            $"Ignoring status update acknowledgement of operation {call.OperationId.Value} "
            + $"of framework {framework.Id.Value} because {reason}");
}
