using MesosMock.Protocol.V1.Master;
using static MesosMock.Simulation.Master.CallValidation;

namespace MesosMock.Simulation.Master;

/// <summary>Validates an operator call, regardless of the cluster (Mesos src/master/validation.cpp,
/// <c>master::call::validate</c>). Stateless.</summary>
internal static class OperatorCallValidation
{
    /// <summary>The prefix of each validation error in a master's answer.</summary>
    public const string Prefix = "Failed to validate master::Call: ";

    private const string AgentMissing = "Expecting 'agent_id' to be present; only agent default"
        + " resources are supported right now";

    /// <summary>Validates one operator call.</summary>
    /// <param name="call">The call as it was parsed.</param>
    /// <returns>
    /// Mesos's error text without <see cref="Prefix"/>, or null if the call is valid.
    /// </returns>
    public static string? Validate(Call call)
    {
        return CallLimits.Validate(call) ?? call.Type switch
        {
            null => Missing("type"),
            CallType.ReserveResources => call.ReserveResources is { } reserve
                ? ResourceValidation.Validate(reserve.Resources)
                : Missing("reserve_resources"),
            CallType.UnreserveResources => call.UnreserveResources is { } unreserve
                ? ResourceValidation.Validate(unreserve.Resources)
                : Missing("unreserve_resources"),
            CallType.GrowVolume when call.GrowVolume is { AgentId: null } => AgentMissing,
            CallType.ShrinkVolume when call.ShrinkVolume is { AgentId: null } => AgentMissing,
            { } type => ValidateBody(call, type),
        };
    }

    private static string? ValidateBody(Call call, CallType type) => type switch
    {
        CallType.GetMetrics => Require(call.GetMetrics, "get_metrics"),
        CallType.SetLoggingLevel => Require(call.SetLoggingLevel, "set_logging_level"),
        CallType.ListFiles => Require(call.ListFiles, "list_files"),
        CallType.ReadFile => Require(call.ReadFile, "read_file"),
        CallType.UpdateWeights => Require(call.UpdateWeights, "update_weights"),
        CallType.CreateVolumes => Require(call.CreateVolumes, "create_volumes"),
        CallType.DestroyVolumes => Require(call.DestroyVolumes, "destroy_volumes"),
        CallType.GrowVolume => Require(call.GrowVolume, "grow_volume"),
        CallType.ShrinkVolume => Require(call.ShrinkVolume, "shrink_volume"),
        CallType.UpdateMaintenanceSchedule =>
            Require(call.UpdateMaintenanceSchedule, "update_maintenance_schedule"),
        CallType.StartMaintenance => Require(call.StartMaintenance, "start_maintenance"),
        CallType.StopMaintenance => Require(call.StopMaintenance, "stop_maintenance"),
        CallType.DrainAgent => Require(call.DrainAgent, "drain_agent"),
        CallType.DeactivateAgent => Require(call.DeactivateAgent, "deactivate_agent"),
        CallType.ReactivateAgent => Require(call.ReactivateAgent, "reactivate_agent"),
        CallType.UpdateQuota => Require(call.UpdateQuota, "update_quota"),
        CallType.SetQuota => Require(call.SetQuota, "set_quota"),
        CallType.RemoveQuota => Require(call.RemoveQuota, "remove_quota"),
        CallType.Teardown => Require(call.Teardown, "teardown"),
        CallType.MarkAgentGone => Require(call.MarkAgentGone, "mark_agent_gone"),

        // The other calls need no body.
        _ => null,
    };
}
