using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using OperatorCallType = MesosMock.Protocol.V1.Master.CallType;

namespace MesosMock.Simulation.Master;

/// <summary>What a release of Mesos does with calls that need a capability which it does not list.
/// Protobuf drops the fields and enum values that a release does not know, so most parts of such a
/// call are ignored, and not refused.</summary>
internal sealed class MissingCapabilities(ClusterOptions options)
{
    private readonly bool _lacksMultiRole = Lacks(options, AgentInfoCapabilityType.MultiRole);

    private readonly bool _lacksHierarchy =
        Lacks(options, AgentInfoCapabilityType.HierarchicalRole);

    private readonly bool _lacksRefinement =
        Lacks(options, AgentInfoCapabilityType.ReservationRefinement);

    private readonly bool _lacksProviders =
        Lacks(options, AgentInfoCapabilityType.ResourceProvider);

    private readonly bool _lacksResizing = Lacks(options, AgentInfoCapabilityType.ResizeVolume);

    private readonly bool _lacksFeedback =
        Lacks(options, AgentInfoCapabilityType.AgentOperationFeedback);

    private readonly bool _lacksLimits = Lacks(options, AgentInfoCapabilityType.TaskResourceLimits);

    private readonly bool _lacksQuotaV2 =
        !MesosVersions.Has(options, MasterInfoCapabilityType.QuotaV2);

    // Offer.Operation.id came with 1.5.0, and Call.UPDATE_QUOTA with 1.8.0.
    private readonly bool _lacksOperationIds = MesosVersions.IsBefore(options, new(1, 5));
    private readonly bool _lacksUpdateQuota = MesosVersions.IsBefore(options, new(1, 8));

    public bool LacksDraining { get; } = Lacks(options, AgentInfoCapabilityType.AgentDraining);

    public bool LacksAgentUpdate { get; } =
        !MesosVersions.Has(options, MasterInfoCapabilityType.AgentUpdate);

    /// <summary>A SUBSCRIBE as the release reads it.</summary>
    public SubscribeCall Read(SubscribeCall call)
    {
        if (!_lacksRefinement)
        {
            return call;
        }

        var info = call.FrameworkInfo;
        info = info with
        {
            Capabilities = [.. info.Capabilities.Where(capability => Knows(capability.Type))],
            Roles = _lacksMultiRole ? [] : info.Roles,
        };
        var suppressed = _lacksMultiRole ? [] : call.SuppressedRoles;
        return call with { FrameworkInfo = info, SuppressedRoles = suppressed };
    }

    /// <summary>An ACCEPT as the release reads it.</summary>
    public AcceptCall Read(AcceptCall call) =>
        _lacksLimits ? call with { Operations = [.. call.Operations.Select(Read)] } : call;

    /// <summary>Mesos 1.3.0 src/common/roles.cpp, validate.</summary>
    /// <returns>Null if the release takes the framework's roles.</returns>
    public string? RefuseRoles(FrameworkInfo info)
    {
        var roles = FrameworkInfoValidation.RolesOf(info);
        return _lacksHierarchy && roles.FirstOrDefault(name => name.Contains('/')) is { } role
            ? $"Role '{role}' cannot contain a slash"
            : null;
    }

    /// <summary>Drops an operation that asks for feedback, if the release gives none for an agent's
    /// own resources (Mesos 1.5.0 and 1.7.0 src/master/master.cpp, Master::accept).</summary>
    public bool TryDrop(OfferOperation operation, Framework framework, Simulator simulator)
    {
        if (!_lacksFeedback || operation.Id is null)
        {
            return false;
        }

        if (_lacksProviders)
        {
            // The framework is told nothing.
            simulator.Operations.RefuseInvalid(
                framework,
                operation with { Id = null },
                "The `id` field was set on this operation, but operation status updates are not "
                    + "yet supported");
        }
        else
        {
            simulator.Operations.RefuseInvalid(
                framework,
                operation,
                "Operation requested feedback, but it affects resources not managed by a resource "
                    + "provider");
        }

        return true;
    }

    /// <summary>A call of an unknown type has no type (Mesos 1.8.0 src/master/validation.cpp,
    /// master::call::validate; src/master/http.cpp, Master::Http::api).</summary>
    /// <returns>Null if the release has the operator call.</returns>
    public CallReply? Refuse(OperatorCallType? type)
    {
        var isUnknown = type switch
        {
            OperatorCallType.GrowVolume or OperatorCallType.ShrinkVolume => _lacksResizing,
            OperatorCallType.DrainAgent or OperatorCallType.DeactivateAgent
                or OperatorCallType.ReactivateAgent => LacksDraining,
            OperatorCallType.UpdateQuota => _lacksUpdateQuota,
            _ => false,
        };
        if (isUnknown)
        {
            var problem = OperatorCallValidation.Validate(new());
            return CallReply.BadRequest(OperatorCallValidation.Prefix + problem);
        }

        var isUnfinished = type == OperatorCallType.UpdateQuota && _lacksQuotaV2;
        return isUnfinished ? CallReply.NotImplemented() : null;
    }

    private static bool Lacks(ClusterOptions options, AgentInfoCapabilityType type) =>
        !MesosVersions.Has(options, type);

    private static Repeated<TaskInfo> WithoutLimits(Repeated<TaskInfo> tasks) =>
        [.. tasks.Select(task => task with { Limits = [] })];

    private bool Knows(FrameworkInfoCapabilityType? type) => type switch
    {
        FrameworkInfoCapabilityType.MultiRole => !_lacksMultiRole,
        FrameworkInfoCapabilityType.ReservationRefinement => !_lacksRefinement,
        _ => true,
    };

    private OfferOperation Read(OfferOperation operation)
    {
        var resizes =
            operation.Type is OfferOperationType.GrowVolume or OfferOperationType.ShrinkVolume;
        return operation with
        {
            Type = resizes && _lacksResizing ? null : operation.Type,
            Id = _lacksOperationIds ? null : operation.Id,
            Launch = operation.Launch is { } launch
                ? launch with { TaskInfos = WithoutLimits(launch.TaskInfos) }
                : null,
            LaunchGroup = operation.LaunchGroup is { TaskGroup: var tasks } group
                ? group with { TaskGroup = tasks with { Tasks = WithoutLimits(tasks.Tasks) } }
                : null,
        };
    }
}
