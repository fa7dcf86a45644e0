using MesosMock.Protocol.V1.Master;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// <c>[control] read_only</c>: only schedulers may change the cluster over HTTP.
/// </summary>
internal static class ReadOnlyGuard
{
    public const string Refusal = "this mock is read-only: [control] read_only is set";

    /// <summary>Why a line of the action language is forbidden; null if it is not.</summary>
    public static string? ForbidAction(this EndpointServices services, string line)
    {
        if (!services.Options.IsControlReadOnly)
        {
            return null;
        }

        var action = ActionCatalogue.Read(line, out _);
        return action is { IsQuestion: true } ? null : Refusal;
    }

    /// <summary>Passes an operator's call to the simulator, unless it is a forbidden change.
    /// </summary>
    public static async ValueTask<CallReply> OperateAsync(
        this EndpointServices services, Call call, HttpContext? context = null)
    {
        var isRead = call.Type is { } type
            && (type == CallType.Subscribe || ReadEndpoints.OfCall(type) is not null);
        if (services.Options.IsControlReadOnly && !isRead)
        {
            return CallReply.Forbidden(Refusal);
        }

        // A deposed master answers a call that changes the cluster with success but does not apply
        // it, since its changes are lost with it.
        var changesCluster = !isRead && call.Type != CallType.SetLoggingLevel;
        var isLost = services.OwnStatus.State == MasterState.Deposed && changesCluster;
        if (isLost)
        {
            return CallReply.Done;
        }

        var principal = context is null ? null : Principal.Of(context);
        var command = new Command.Operator(call) { Principal = principal };
        return context is null
            ? await services.Loop.PostAsync(command)
            : await services.PostAsync(context, command);
    }
}
