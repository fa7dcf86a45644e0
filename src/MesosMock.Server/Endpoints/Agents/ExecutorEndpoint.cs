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
        // Only local executors are accepted. Differs from Mesos, which can ask for a token instead.
        if (context.Connection.RemoteIpAddress is { } peer && !LocalHttp.IsLocal(peer))
        {
            await _calls.RefuseAsync(context, CallReply.Forbidden("Executors are local"));
            return;
        }

        var agent = new AgentId(context.Features.GetRequiredFeature<AgentConnection>().AgentId);
        var (call, refusal) = await _calls.ReadAsync<Call>(
            context, ExecutorCalls.Validate, "Failed to validate Executor::Call: ");
        if (call?.Type is null)
        {
            await _calls.RefuseAsync(context, refusal);
            return;
        }

        var answer = call.Type switch
        {
            CallType.Heartbeat => PlainResponse.SendReply(context, CallReply.Accepted),
            CallType.Subscribe => SubscribeAsync(context, agent, call),
            _ => CallAsync(context, agent, call),
        };
        await answer;
    }

    private async Task SubscribeAsync(HttpContext context, AgentId agent, Call call)
    {
        if (AcceptedFormat.Negotiate(context) is not { } format)
        {
            await _calls.RefuseAsync(context, AcceptedFormat.Refusal);
            return;
        }

        // An executor gets its tasks with their secrets. One that runs in a container may be root.
        if (services.Options.Cluster.RunsTasks && PeerUsers.Of(context) == PeerUser.Other)
        {
            const string Text = "Executors run as the user who started the mock, or as root";
            await _calls.RefuseAsync(context, CallReply.Forbidden(Text));
            return;
        }

        if (await FindRefusalAsync(agent, call) is { } refusal)
        {
            await _calls.RefuseAsync(context, refusal);
            return;
        }

        await _subscriptions.ServeExecutorAsync(context, agent, call, format);
    }

    private async Task CallAsync(HttpContext context, AgentId agent, Call call)
    {
        var refusal = await FindRefusalAsync(agent, call);
        var reply = refusal
            ?? await services.Loop.PostAsync(new Command.Executor(agent, StreamId: null, call));
        if (!reply.IsSuccess)
        {
            await _calls.RefuseAsync(context, reply);
            return;
        }

        await PlainResponse.SendReply(context, reply);
    }

    private ValueTask<CallReply?> FindRefusalAsync(AgentId agent, Call call) =>
        services.Loop.ReadAsync(cluster => ExecutorCalls.Refuse(agent, call, cluster.Simulator));
}
