using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>Operator calls: the last validation, and one line of code that dispatches each
/// call.</summary>
internal static class OperatorCalls
{
    /// <summary>
    /// Carries out a call after a master's checks, whatever request it came from
    /// (src/master/http.cpp, Master::Http::api).
    /// </summary>
    public static CallReply Handle(Call call, string? principal, Simulator simulator)
    {
        if (simulator.Masters.IsRecovering)
        {
            return LeaderElection.Refusal;
        }

        if (simulator.MissingCapabilities.Refuse(call.Type) is { } refusal)
        {
            return refusal;
        }

        if (OperatorCallValidation.Validate(call) is { } problem)
        {
            return CallReply.BadRequest(OperatorCallValidation.Prefix + problem);
        }

        var caller = Caller.Of(principal, simulator);
        return MayBegin(call, caller) ? Dispatch(call, caller, simulator) : Authorizer.Forbidden;
    }

    /// <summary>Authorizes the operator calls that are authorized before their target is looked up;
    /// the handlers of all other calls authorize after validation.</summary>
    private static bool MayBegin(Call call, Caller caller) => call.Type switch
    {
        CallType.GetFlags => caller.May(AclAction.ViewFlags),
        CallType.DrainAgent when call.DrainAgent is { MarkGone: true } =>
            caller.May(AclAction.DrainAgents) && caller.May(AclAction.MarkAgentsGone),
        CallType.DrainAgent => caller.May(AclAction.DrainAgents),
        CallType.DeactivateAgent => caller.May(AclAction.DeactivateAgents),
        CallType.ReactivateAgent => caller.May(AclAction.ReactivateAgents),
        CallType.MarkAgentGone => caller.May(AclAction.MarkAgentsGone),
        _ => true,
    };

    /// <summary>
    /// Passes each call to its handler. The bodies are not null, because validation refuses a call
    /// without the one that its type needs.
    /// </summary>
    private static CallReply Dispatch(
        Call call, Caller caller, Simulator simulator) => call.Type switch
        {
            CallType.GetHealth => InformationCalls.GetHealth(),
            CallType.GetFlags => InformationCalls.GetFlags(simulator),
            CallType.GetVersion => InformationCalls.GetVersion(simulator),
            CallType.GetLoggingLevel => InformationCalls.GetLoggingLevel(simulator),
            CallType.SetLoggingLevel =>
                InformationCalls.SetLoggingLevel(call.SetLoggingLevel!, simulator),

            // Metrics are ready at once, so the call's timeout never expires.
            CallType.GetMetrics => Reply(new ReplyContent.Metrics(MetricsSnapshot.Of(simulator))),

            // The answer is written from the snapshot, outside the simulator (OperatorAnswers).
            var type when OperatorAnswers.NeedsSnapshot(type) =>
                Reply(new ReplyContent.View(new ClusterView(simulator))),
            CallType.ListFiles or CallType.ReadFile =>
                CallReply.NotFound(""), // the server has them
            CallType.ReserveResources or CallType.UnreserveResources or CallType.CreateVolumes
                or CallType.DestroyVolumes or CallType.GrowVolume or CallType.ShrinkVolume =>
                ResourceCalls.Handle(call, caller, simulator),
            CallType.DrainAgent => AgentCalls.Drain(call.DrainAgent!, simulator),
            CallType.DeactivateAgent =>
                AgentCalls.Deactivate(call.DeactivateAgent!.AgentId, simulator),
            CallType.ReactivateAgent =>
                AgentCalls.Reactivate(call.ReactivateAgent!.AgentId, simulator),
            CallType.MarkAgentGone => AgentCalls.MarkGone(call.MarkAgentGone!.AgentId, simulator),
            CallType.GetMaintenanceStatus =>
                MaintenanceCalls.GetStatus(caller, simulator.Maintenance),
            CallType.GetMaintenanceSchedule =>
                MaintenanceCalls.GetSchedule(caller, simulator.Maintenance),
            CallType.UpdateMaintenanceSchedule => MaintenanceCalls.Update(
                call.UpdateMaintenanceSchedule!.Schedule, caller, simulator),
            CallType.StartMaintenance => MaintenanceCalls.Start(
                call.StartMaintenance!.Machines, caller, simulator),
            CallType.StopMaintenance => MaintenanceCalls.Stop(
                call.StopMaintenance!.Machines, caller, simulator),
            CallType.GetWeights => FrameworkCalls.GetWeights(caller, simulator),
            CallType.UpdateWeights =>
                FrameworkCalls.UpdateWeights(call.UpdateWeights!, caller, simulator),
            CallType.GetQuota => QuotaCalls.Get(caller, simulator),
            CallType.UpdateQuota => UpdateQuotaHandler.Handle(call.UpdateQuota!, caller, simulator),
            CallType.SetQuota => SetQuotaHandler.Handle(call.SetQuota!, caller, simulator),
            CallType.RemoveQuota => QuotaCalls.Remove(call.RemoveQuota!.Role, caller, simulator),
            CallType.Teardown =>
                FrameworkCalls.Teardown(call.Teardown!.FrameworkId, caller, simulator),
            _ => CallReply.NotImplemented(),
        };

    private static CallReply Reply(ReplyContent content) =>
        CallReply.Done with { Content = content };
}
