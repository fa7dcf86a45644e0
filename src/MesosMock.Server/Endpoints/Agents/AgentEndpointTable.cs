using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MesosMock.Server.Endpoints;

/// <summary>The endpoints of an agent, one per row (src/slave/slave.cpp, Slave::initialize). All
/// agents share them; a request's connection identifies its agent.</summary>
internal static class AgentEndpointTable
{
    private const string Process = "/" + WireNames.AgentProcess;

    // An endpoint that lists no methods allows any HTTP method.
    private static readonly string[] Any = [];

    private static readonly IReadOnlyList<EndpointRow> Rows =
    [
        .. EndpointTable.Shared(FilesOf),
        new("/metrics/snapshot", Any, "An agent's metrics.",
            services => new AgentMetricsEndpoint(services).HandleAsync),
        new($"{Process}/api/v1", ["POST"], "The v1 API for operators.",
            services => new AgentCallEndpoint(services).HandleAsync),
        new(ExecutorEndpoint.Path, ["POST"], "The v1 API for executors.",
            services => new ExecutorEndpoint(services).HandleAsync),
        new($"{Process}/api/v1/resource_provider", ["POST"], "", _ => NotImplementedAsync),
        new($"{Process}/containerizer/debug", Any, "What the containerizer waits for: nothing.",
            _ => SendNothingPendingAsync),
        new($"{Process}/containers", Any, "The containers of executors.",
            services => new ContainersEndpoint(services).HandleAsync),
        new($"{Process}/flags", Any, "The flags that the agent was started with.",
            services => new AgentFlagsEndpoint(services).HandleAsync),
        new($"{Process}/health", Any, "200 while the agent lives.",
            _ => EndpointTable.SendHealthyAsync),
        new($"{Process}/monitor/statistics", Any, "What executors use.",
            services => new StatisticsEndpoint(services).HandleAsync),
        new($"{Process}/state", Any, "The agent, and all that it runs.",
            services => new AgentStateEndpoint(services).HandleAsync),
        new("/system/stats.json", Any, "Load, processors and memory of this computer.",
            _ => SystemStatsEndpoint.HandleAsync),
        new("/version", Any, "The version that the agent claims.",
            services => new VersionEndpoint(services.Version).HandleAsync),
    ];

    public static EndpointMap Create(EndpointServices services) =>
        new(Rows, services, WireNames.AgentProcess);

    private static FilesEndpoint FilesOf(EndpointServices services)
    {
        return new FilesEndpoint(async context =>
        {
            var agent = await AgentReader.ReadAsync(services, context);
            return new SandboxFiles(agent, services);
        });
    }

    private static Task SendNothingPendingAsync(HttpContext context) =>
        JsonResponse.SendObjectAsync(
            context, (ref json) => Json.Strings("pending"u8, [], ref json));

    /// <summary>Answers that the resource provider API is not implemented: the mock's emulated
    /// providers never call it.</summary>
    private static Task NotImplementedAsync(HttpContext context) =>
        PlainResponse.SendReply(context, CallReply.NotImplemented());
}

/// <summary>Reads the state of the agent that a request was sent to.</summary>
internal static class AgentReader
{
    public static async ValueTask<AgentProcessView> ReadAsync(
        EndpointServices services, HttpContext context)
    {
        var id = context.Features.GetRequiredFeature<AgentConnection>().AgentId;
        var agent = await services.Loop.ReadAsync(cluster => cluster.ViewAgent(new(id)));
        return agent!; // an agent that listens is known
    }
}

/// <summary><c>/flags</c> of an agent (src/slave/http.cpp, Http::flags).</summary>
internal sealed class AgentFlagsEndpoint(EndpointServices services)
{
    public async Task HandleAsync(HttpContext context)
    {
        var agent = await AgentReader.ReadAsync(services, context);
        await FlagsEndpoint.SendAsync(context, AgentFlags.Collect(agent, services.Options));
    }
}
