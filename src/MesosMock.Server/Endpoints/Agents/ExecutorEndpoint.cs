using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Executor;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// <c>/api/v1/executor</c> of an agent. Checks in the order of src/slave/http.cpp, Http::executor;
/// the simulator makes the checks that need the cluster's state.
/// </summary>
internal sealed class ExecutorEndpoint(EndpointServices services)
{
    public const string Path = $"/{WireNames.AgentProcess}/api/v1/executor";

    private readonly CallReader _calls = new(services);
    private readonly SubscriptionHandler _subscriptions = new(services);

    public async Task HandleAsync(HttpContext context)
    {
        // Differs from Mesos, which can ask for a token instead: all executors are local.
        if (context.Connection.RemoteIpAddress is { } peer && !LocalHttp.IsLocal(peer))
        {
            await _calls.RefuseAsync(context, CallReply.Forbidden("Executors are local"));
            return;
        }

        var agent = new AgentId(context.Features.GetRequiredFeature<AgentConnection>().AgentId);
        var (call, refusal) = await _calls.ReadAsync<Call>(
            context, ExecutorCalls.Validate, "Failed to validate Executor::Call: ");
        await (call?.Type switch
        {
            null => _calls.RefuseAsync(context, refusal),
            CallType.Heartbeat => PlainResponse.SendReply(context, CallReply.Accepted),
            CallType.Subscribe => SubscribeAsync(context, agent, call),
            _ => CallAsync(context, agent, call),
        });
    }

    private async Task SubscribeAsync(HttpContext context, AgentId agent, Call call)
    {
        var format = AcceptedFormat.Of(context);
        var refusal = format is null
            ? AcceptedFormat.Refusal
            : await services.Loop.ReadAsync(
                cluster => ExecutorCalls.Refuse(agent, call, cluster.Simulator));
        await (refusal is null && format is { } accepted
            ? _subscriptions.ServeAsync(context, agent, call, accepted)
            : _calls.RefuseAsync(context, refusal.GetValueOrDefault()));
    }

    private async Task CallAsync(HttpContext context, AgentId agent, Call call)
    {
        var reply = await services.Loop.ReadAsync(
                cluster => ExecutorCalls.Refuse(agent, call, cluster.Simulator))
            ?? await services.Loop.PostAsync(new Command.Executor(agent, null, call));
        await (reply.IsSuccess
            ? PlainResponse.SendReply(context, reply)
            : _calls.RefuseAsync(context, reply));
    }
}
