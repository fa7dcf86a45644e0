using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Operators' reservations and volumes: like a framework's operations, on unused resources
/// (src/master/http.cpp, Master::Http::_reserve and similar, Master::Http::_operation).
/// </summary>
internal static class ResourceCalls
{
    public static CallReply Handle(Call call, Caller caller, Simulator simulator)
    {
        var (agentId, operation) = Read(call);
        if (!simulator.AgentTable.TryFindRegistered(agentId, out var agent))
        {
            return CallReply.BadRequest("No agent found with specified ID");
        }

        if (OperationShapeValidation.ValidateBody(operation) is { } malformed)
        {
            return CallReply.BadRequest(malformed);
        }

        var name = EnumNames<OfferOperationType>.Name(operation.Type!.Value); // Read sets it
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

        simulator.Note($"Applied an operator's {name} operation on agent {agent.Id.Value}");
        return CallReply.Accepted;
    }

    /// <summary>The operation that a call asks for. Validation has found its body.</summary>
    private static (AgentId? Agent, OfferOperation Operation) Read(Call call) => call switch
    {
        { Type: CallType.ReserveResources, ReserveResources: { } body } => (body.AgentId, new()
        {
            Type = OfferOperationType.Reserve,
            Reserve = new() { Source = body.Source, Resources = body.Resources },
        }),
        { Type: CallType.UnreserveResources, UnreserveResources: { } body } => (body.AgentId, new()
        {
            Type = OfferOperationType.Unreserve,
            Unreserve = new() { Resources = body.Resources },
        }),
        { Type: CallType.CreateVolumes, CreateVolumes: { } body } => (body.AgentId, new()
        {
            Type = OfferOperationType.Create,
            Create = new() { Volumes = body.Volumes },
        }),
        { Type: CallType.DestroyVolumes, DestroyVolumes: { } body } => (body.AgentId, new()
        {
            Type = OfferOperationType.Destroy,
            Destroy = new() { Volumes = body.Volumes },
        }),
        { Type: CallType.GrowVolume, GrowVolume: { } body } => (body.AgentId, new()
        {
            Type = OfferOperationType.GrowVolume,
            GrowVolume = new() { Volume = body.Volume, Addition = body.Addition },
        }),
        { Type: CallType.ShrinkVolume, ShrinkVolume: { } body } => (body.AgentId, new()
        {
            Type = OfferOperationType.ShrinkVolume,
            ShrinkVolume = new() { Volume = body.Volume, Subtract = body.Subtract },
        }),
        _ => throw new ArgumentOutOfRangeException(nameof(call), call.Type, "is no operation"),
    };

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
