using MesosMock.Protocol.V1.Allocator;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>Scheduler calls: the last validation, and one line of code that dispatches each
/// call.</summary>
internal static class SchedulerCalls
{
    public const string UnknownFramework = "Framework cannot be found";

    /// <summary>
    /// Carries out a call after a master's checks, in its order: does the framework exist, is it
    /// the caller's, is it connected, is this its stream
    /// (src/master/http.cpp, Master::Http::_scheduler).
    /// </summary>
    public static CallReply Handle(
        Call call, string? streamId, Simulator simulator, string? principal = null)
    {
        if (simulator.Masters.IsRecovering)
        {
            return LeaderElection.Refusal;
        }

        if (call.FrameworkId is not { } id
            || id.Value is null
            || !simulator.FrameworkTable.TryFind(id, out var framework))
        {
            return CallReply.BadRequest(UnknownFramework);
        }

        var type = call.Type ?? CallType.Unknown;
        framework.Metrics.CountCall(type);
        simulator.Metrics.CountCall(type);
        if (principal is not null && principal != framework.Info.Principal)
        {
            return CallReply.BadRequest(
                $"Authenticated principal '{principal}' does not match principal "
                + $"'{framework.Info.Principal}' set in `FrameworkInfo`");
        }

        if (RefuseStream(framework, streamId) is { } refusal)
        {
            return refusal;
        }

        return FaultInjector.Call(simulator.Faults.Calls ?? [], type, call, framework, simulator);
    }

    /// <summary>
    /// Passes each call to its handler. The bodies are not null, because validation refuses a call
    /// without the one that its type needs.
    /// </summary>
    public static CallReply Dispatch(
        CallType type, Call call, Framework framework, Simulator simulator)
    {
        switch (type)
        {
            case CallType.Teardown:
                framework.HasLeft = true;
                simulator.Frameworks.Remove(framework);
                break;
            case CallType.Accept:
                AcceptHandler.Handle(call.Accept!, framework, simulator);
                break;
            case CallType.Decline:
                OfferCalls.Decline(call.Decline!, framework, simulator);
                break;
            case CallType.AcceptInverseOffers:
                var accepted = call.AcceptInverseOffers!;
                OfferCalls.AnswerInverse(
                    InverseOfferStatusStatus.Accept, accepted.InverseOfferIds, accepted.Filters,
                    framework, simulator);
                break;
            case CallType.DeclineInverseOffers:
                var declined = call.DeclineInverseOffers!;
                OfferCalls.AnswerInverse(
                    InverseOfferStatusStatus.Decline, declined.InverseOfferIds, declined.Filters,
                    framework, simulator);
                break;
            case CallType.Revive:
                OfferCalls.Revive(call.Revive?.Roles ?? [], framework, simulator);
                break;
            case CallType.Suppress:
                OfferCalls.Suppress(call.Suppress?.Roles ?? [], framework, simulator);
                break;
            case CallType.Kill:
                TaskCalls.Kill(call.Kill!, framework, simulator);
                break;
            case CallType.Shutdown:
                TaskCalls.Shutdown(call.Shutdown!, framework, simulator);
                break;
            case CallType.Acknowledge:
                TaskCalls.Acknowledge(call.Acknowledge!, framework, simulator);
                break;
            case CallType.AcknowledgeOperationStatus:
                OperationCalls.Acknowledge(call.AcknowledgeOperationStatus!, framework, simulator);
                break;
            case CallType.Reconcile:
                TaskCalls.Reconcile(call.Reconcile!, framework, simulator);
                break;
            case CallType.ReconcileOperations:
                OperationCalls.Reconcile(call.ReconcileOperations!, framework, simulator);
                break;
            case CallType.Message:
                TaskCalls.Message(call.Message!, framework, simulator);
                break;
            case CallType.Request:
                simulator.Metrics.Count(MasterCounter.MessagesResourceRequest);
                break;
            case CallType.UpdateFramework:
                return simulator.Frameworks.Update(framework, call.UpdateFramework!);
            default:
                return CallReply.NotImplemented();
        }

        return CallReply.Accepted;
    }

    private static CallReply? RefuseStream(Framework framework, string? streamId)
    {
        if (!framework.IsConnected)
        {
            return CallReply.Forbidden("Framework is not subscribed");
        }

        if (streamId is null)
        {
            return CallReply.BadRequest(
                "All non-subscribe calls should include the 'Mesos-Stream-Id' header");
        }

        if (framework.StreamId == streamId)
        {
            return null;
        }

        return CallReply.BadRequest(
            $"The stream ID '{streamId}' included in this request didn't match the stream ID "
            + $"currently associated with framework ID {framework.Id.Value}");
    }
}
