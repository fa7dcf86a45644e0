using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Operations other than launches after they were accepted: their statuses, acknowledgements and
/// resends (src/master/master.cpp, Master::updateOperationStatus; src/slave/slave.cpp).
/// </summary>
internal sealed class OfferOperations(Simulator simulator)
{
    private long _nextNumber;

    /// <summary>
    /// The agent carried out an operation. It is reported only if the framework gave it an id.
    /// </summary>
    public void Finish(Framework framework, Agent agent, OfferOperation info)
    {
        var type = info.Type ?? OfferOperationType.Unknown;
        framework.Metrics.CountOperation(type);
        simulator.Metrics.CountOperation(type, OperationState.Finished);
        if (info is { Type: OfferOperationType.Destroy, Destroy.Volumes: var volumes })
        {
            simulator.Observers.OnVolumesDestroyed(framework, agent, ResourceSet.FromWire(volumes));
        }

        if (info.Id is not { } id)
        {
            // The master itself acknowledges an operation that has no id, so the operation is
            // complete at once.
            return;
        }

        var number = _nextNumber++;
        var subject = DeterministicRandom.Subject("operation");
        var statusUuid = simulator.Random.Uuid("operation_status", subject, number);
        var operation = new ClusterOperation
        {
            Key = simulator.Random.UuidText("operation", subject, number),
            Uuid = simulator.Random.Uuid("operation", subject, number),
            Framework = framework,
            Agent = agent,
            Info = info,
            Result = new()
            {
                OperationId = id,
                State = OperationState.Finished,
                Uuid = new Uuid(statusUuid),
                AgentId = agent.Id,
            },
            StatusUuid = statusUuid,
        };
        framework.Operations.Add(operation.Key, operation);
        framework.OperationsById[id] = operation;
        agent.Operations.Add(operation.Key, operation);
        SendFirst(operation);
    }

    /// <summary>The master refuses an operation because the operation is invalid, not because its
    /// offers are.</summary>
    /// <param name="framework">The framework.</param>
    /// <param name="info">The operation.</param>
    /// <param name="message">Mesos's text.</param>
    /// <param name="summary">The cause in plainer words; null for none.</param>
    public void RefuseInvalid(
        Framework framework, OfferOperation info, string message, string? summary = null)
    {
        simulator.Observers.OnOperationDropped(info, summary ?? message);
        Refuse(framework, info, message);
    }

    /// <summary>The master refuses an operation (src/master/master.cpp, Master::drop).</summary>
    public void Refuse(Framework framework, OfferOperation info, string message)
    {
        var type = info.Type ?? OfferOperationType.Unknown;
        simulator.Metrics.CountOperation(type, OperationState.Error);
        var name = EnumNames<OfferOperationType>.Name(type);
        simulator.Warn($"Dropping {name} operation from framework {framework.Id.Value}: {message}");
        if (info.Id is { } id)
        {
            SendStatus(framework, new()
            {
                OperationId = id,
                State = OperationState.Error,
                Message = message,
            });
        }
    }

    public void Acknowledge(ClusterOperation operation)
    {
        StopResending(operation);
        Forget(operation);
        simulator.Agents.CheckDrain(operation.Agent);
    }

    public void ResendAll(Agent agent)
    {
        foreach (var operation in agent.Operations)
        {
            SendFirst(operation);
        }
    }

    /// <summary>Holds back an agent's operation status updates until it can reach the master
    /// again.</summary>
    public void HoldAll(Agent agent)
    {
        foreach (var operation in agent.Operations)
        {
            StopResending(operation);
        }
    }

    /// <summary>Removes an agent's operations from the master's list at a failover. The new master
    /// learns of them when the agent re-registers.</summary>
    public void Unlist(Agent agent)
    {
        foreach (var operation in agent.Operations)
        {
            StopResending(operation);
            Untrack(operation);
        }
    }

    /// <summary>
    /// The master reports the state of an agent's operations: no uuid, so no acknowledgement.
    /// </summary>
    public void Report(Agent agent, OperationState state, string message)
    {
        foreach (var operation in agent.Operations)
        {
            StopResending(operation);
            Untrack(operation);
            simulator.Metrics.CountOperation(
                operation.Info.Type ?? OfferOperationType.Unknown, state);
            SendStatus(operation.Framework, new()
            {
                OperationId = operation.Info.Id,
                State = state,
                Message = message,
                AgentId = agent.Id,
            });
        }
    }

    /// <summary>
    /// An agent that re-registered reports its operations; the master lists them again.
    /// </summary>
    public void Retrack(Agent agent)
    {
        foreach (var operation in agent.Operations.ToArray())
        {
            var framework = operation.Framework;
            if (!simulator.FrameworkTable.IsKnown(framework))
            {
                Forget(operation);
                continue;
            }

            framework.Operations.Add(operation.Key, operation);
            if (operation.Info.Id is { } id)
            {
                framework.OperationsById.TryAdd(id, operation);
            }
        }
    }

    /// <summary>Drops the operations of a removed agent or framework without sending status
    /// updates.</summary>
    public void DropAll(IEnumerable<ClusterOperation> operations)
    {
        foreach (var operation in operations.ToArray())
        {
            StopResending(operation);
            Forget(operation);
        }
    }

    public void SendStatus(Framework framework, OperationStatus status) =>
        simulator.Send(framework, new()
        {
            Type = EventType.UpdateOperationStatus,
            UpdateOperationStatus = new() { Status = status },
        });

    private static void Forget(ClusterOperation operation)
    {
        operation.Agent.Operations.Remove(operation.Key);
        Untrack(operation);
    }

    /// <summary>Removes an operation from the master's list; its agent may still know it.</summary>
    private static void Untrack(ClusterOperation operation)
    {
        var framework = operation.Framework;
        framework.Operations.Remove(operation.Key);
        if (operation.Info.Id is { } id
            && framework.OperationsById.TryGetValue(id, out var newest)
            && ReferenceEquals(newest, operation))
        {
            framework.OperationsById.Remove(id);
        }
    }

    private void SendFirst(ClusterOperation operation)
    {
        operation.Resend ??= new OperationResendTimer(operation);
        operation.Resend.SendFirst(simulator);
    }

    private void StopResending(ClusterOperation operation) => operation.Resend?.Hold(simulator);
}
