using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Operators' reservations and volumes: like a framework's operations, on unused resources
/// (src/master/http.cpp, Master::Http::_reserve and similar, Master::Http::_operation).
/// </summary>
internal static class ResourceCalls
{
    public static CallReply Reserve(
        ReserveResourcesCall call, Caller caller, Simulator simulator)
    {
        var operation = new OfferOperation
        {
            Type = OfferOperationType.Reserve,
            Reserve = new() { Source = call.Source, Resources = call.Resources },
        };
        return Apply(call.AgentId, operation, caller, simulator);
    }

    public static CallReply Unreserve(
        UnreserveResourcesCall call, Caller caller, Simulator simulator)
    {
        var operation = new OfferOperation
        {
            Type = OfferOperationType.Unreserve,
            Unreserve = new() { Resources = call.Resources },
        };
        return Apply(call.AgentId, operation, caller, simulator);
    }

    public static CallReply Create(CreateVolumesCall call, Caller caller, Simulator simulator)
    {
        var operation = new OfferOperation
        {
            Type = OfferOperationType.Create,
            Create = new() { Volumes = call.Volumes },
        };
        return Apply(call.AgentId, operation, caller, simulator);
    }

    public static CallReply Destroy(DestroyVolumesCall call, Caller caller, Simulator simulator)
    {
        var operation = new OfferOperation
        {
            Type = OfferOperationType.Destroy,
            Destroy = new() { Volumes = call.Volumes },
        };
        return Apply(call.AgentId, operation, caller, simulator);
    }

    public static CallReply Grow(GrowVolumeCall call, Caller caller, Simulator simulator)
    {
        var operation = new OfferOperation
        {
            Type = OfferOperationType.GrowVolume,
            GrowVolume = new() { Volume = call.Volume, Addition = call.Addition },
        };
        return Apply(call.AgentId!.Value, operation, caller, simulator); // not null: validated
    }

    public static CallReply Shrink(ShrinkVolumeCall call, Caller caller, Simulator simulator)
    {
        var operation = new OfferOperation
        {
            Type = OfferOperationType.ShrinkVolume,
            ShrinkVolume = new() { Volume = call.Volume, Subtract = call.Subtract },
        };
        return Apply(call.AgentId!.Value, operation, caller, simulator); // not null: validated
    }

    private static CallReply Apply(
        AgentId agentId, OfferOperation operation, Caller caller, Simulator simulator)
    {
        if (!simulator.AgentTable.TryFindRegistered(agentId, out var agent))
        {
            return CallReply.BadRequest("No agent found with specified ID");
        }

        if (OperationShapeValidation.ValidateBody(operation) is { } malformed)
        {
            return CallReply.BadRequest(malformed);
        }

        var name = EnumNames<OfferOperationType>.Name(operation.Type!.Value); // set above
        var context = new OperationValidationContext
        {
            Principal = caller.Principal,
            Checkpointed = agent.Total.Reserved,
            Used = [.. agent.Used],
        };
        if (OperationValidation.Validate(operation, context) is { } invalid)
        {
            // Mesos names the agent in only some of these error messages.
            var place = operation.Type is OfferOperationType.Unreserve or OfferOperationType.Destroy
                ? ""
                : $" on agent {agent.Description}";
            return CallReply.BadRequest($"Invalid {name} operation{place}: {invalid}");
        }

        if (caller.RefuseOperation(operation, offerRole: null) is not null)
        {
            return Authorizer.Forbidden;
        }

        Rescind(operation, agent, simulator);
        var free = simulator.Allocator.FreeOf(agent);
        var (_, error) = ResourceConversions.Apply(free, operation, allocatedRole: null);
        if (error is not null)
        {
            return CallReply.Conflict(error);
        }

        foreach (var conversion in ResourceConversions.Of(operation))
        {
            simulator.Allocator.ConvertFree(agent, conversion.Consumed, conversion.Converted);
        }

        simulator.Note($"Applied an operator's {name} operation on agent {agentId.Value}");
        return CallReply.Accepted;
    }

    /// <summary>
    /// Rescinds offers one by one until they contain what the operation needs; others are kept.
    /// Free resources are not counted, as in Mesos.
    /// </summary>
    private static void Rescind(OfferOperation operation, Agent agent, Simulator simulator)
    {
        var required = ResourceSet.Sum(
            ResourceConversions.Of(operation).Select(conversion => conversion.Consumed));
        var recovered = ResourceSet.Empty;
        foreach (var offer in agent.Offers.ToArray())
        {
            if (!required.Overlaps(offer.Resources))
            {
                continue;
            }

            required = required.Subtract(offer.Resources);
            recovered = recovered.Add(offer.Resources);
            simulator.Offers.Rescind(offer, RefusalPeriod.Of(filters: null));
            var (_, error) = ResourceConversions.Apply(recovered, operation, allocatedRole: null);
            if (error is null)
            {
                break;
            }
        }

        simulator.Allocator.EndFilterBatch();
    }
}
