using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>Validates a scheduler call, regardless of its framework (Mesos
/// src/master/validation.cpp, <c>scheduler::call::validate</c>). Stateless.</summary>
internal static class CallValidation
{
    private const int UuidLength = 16;

    /// <summary>Validates one scheduler call.</summary>
    /// <param name="call">The call as it was parsed.</param>
    /// <param name="principal">The authenticated principal, or null without authentication.
    /// </param>
    /// <returns>
    /// Mesos's error text without <c>Failed to validate scheduler::Call: </c>, or null if the call
    /// is valid.
    /// </returns>
    public static string? Validate(Call call, string? principal = null)
    {
        return call switch
        {
            { Type: null } => Missing("type"),
            { Type: CallType.Subscribe } => ValidateSubscribe(call, principal),
            { FrameworkId: null } => Missing("framework_id"),
            _ => ValidateBody(call),
        };
    }

    /// <summary>Whether <see cref="Validate"/> refuses a call because of its UUID.</summary>
    internal static bool IsRefusedForUuid(Call call) => call switch
    {
        { FrameworkId: null } => false,
        { Type: CallType.Acknowledge, Acknowledge: { } body } =>
            ValidateUuid(body.Uuid) is not null,
        { Type: CallType.AcknowledgeOperationStatus, AcknowledgeOperationStatus: { } body } =>
            ValidateUuid(body.Uuid) is not null,
        _ => false,
    };

    private static string? ValidateSubscribe(Call call, string? principal)
    {
        if (call.Subscribe is not { } subscribe)
        {
            return Missing("subscribe");
        }

        var info = subscribe.FrameworkInfo;
        if (Differ(info.Id, call.FrameworkId))
        {
            return "'framework_id' differs from 'subscribe.framework_info.id'";
        }

        return principal is not null && info.Principal is not null && info.Principal != principal
            ? $"Authenticated principal '{principal}' does not match principal"
                + $" '{info.Principal}' set in `FrameworkInfo`"
            : null;
    }

    private static string? ValidateBody(Call call) => call.Type switch
    {
        CallType.Accept => call.Accept is { } accept
            ? CallLimits.Validate(accept.Operations)
            : Missing("accept"),
        CallType.Decline => Require(call.Decline, "decline"),
        CallType.AcceptInverseOffers =>
            Require(call.AcceptInverseOffers, "accept_inverse_offers"),
        CallType.DeclineInverseOffers =>
            Require(call.DeclineInverseOffers, "decline_inverse_offers"),
        CallType.Kill => Require(call.Kill, "kill"),
        CallType.Shutdown => Require(call.Shutdown, "shutdown"),
        CallType.Acknowledge => call.Acknowledge is { } acknowledge
            ? ValidateUuid(acknowledge.Uuid)
            : Missing("acknowledge"),
        CallType.AcknowledgeOperationStatus => call.AcknowledgeOperationStatus is { } status
            ? ValidateAcknowledgement(status)
            : Missing("acknowledge_operation_status"),
        CallType.Reconcile => Require(call.Reconcile, "reconcile"),
        CallType.ReconcileOperations =>
            Require(call.ReconcileOperations, "reconcile_operations"),
        CallType.Message => Require(call.Message, "message"),
        CallType.Request => Require(call.Request, "request"),
        CallType.UpdateFramework => ValidateUpdateFramework(call),

        // TEARDOWN, REVIVE, SUPPRESS and UNKNOWN need no body.
        _ => null,
    };

    private static string? ValidateAcknowledgement(AcknowledgeOperationStatusCall call)
    {
        if (ValidateUuid(call.Uuid) is { } error)
        {
            return error;
        }

        return call.AgentId is null ? Missing("agent_id") : null;
    }

    private static string? ValidateUpdateFramework(Call call)
    {
        if (call.UpdateFramework is not { } update)
        {
            return Missing("update_framework");
        }

        return Differ(update.FrameworkInfo.Id, call.FrameworkId)
            ? "'framework_id' differs from 'update_framework.framework_info.id'"
            : null;
    }

    // A missing framework id equals an empty one.
    private static bool Differ(FrameworkId? left, FrameworkId? right) =>
        (left?.Value ?? "") != (right?.Value ?? "");

    internal static string? ValidateUuid(Bytes uuid)
    {
        var isValid = uuid.Length == UuidLength && VersionOf(uuid) is >= 1 and <= 5;
        return isValid ? null : "Not a valid UUID";
    }

    // stout uuid.hpp, UUID::fromBytes: the version is the upper half of the seventh byte.
    private static int VersionOf(Bytes uuid) => uuid.Span[6] >> 4;

    internal static string? Require(object? body, string field) =>
        body is null ? Missing(field) : null;

    internal static string Missing(string field) => $"Expecting '{field}' to be present";
}
