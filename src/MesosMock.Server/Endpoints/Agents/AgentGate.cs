using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>An agent's handling of a request before the request reaches its endpoint.</summary>
internal sealed class AgentGate(EndpointServices services) : IRequestGate
{
    private const string Process = "/" + WireNames.AgentProcess;

    private readonly CallReader _calls = new(services);

    public Task? Answer(ServedEndpoint endpoint, HttpContext context)
    {
        var options = services.Options;
        if (RealmOf(endpoint.Row.Path) is not { } realm)
        {
            return null;
        }

        var expired = services.Loop.Masters.Faults.Credentials;
        if (services.Authenticator.Authenticate(context, realm, expired) is { } failure)
        {
            context.Response.Headers.WWWAuthenticate = failure.Challenge;
            return _calls.RefuseAsync(context, failure.Reply);
        }

        // Guard against DNS rebinding, with which a web page could read real sandboxes.
        var hasOpenSandboxes =
            options.Cluster.RunsTasks && !options.Authentication.AuthenticatesAtAgents;
        if (hasOpenSandboxes && !services.MesosHosts.IsOwnHost(context))
        {
            var text = $"\"{context.Request.Host.Host}\" is no address of this agent";
            return _calls.RefuseAsync(context, CallReply.Forbidden(text));
        }

        var readsFiles = endpoint.Row.Path.StartsWith("/files/", StringComparison.Ordinal);
        return readsFiles && services.RefuseSandboxes(context) is { } refusal
            ? _calls.RefuseAsync(context, refusal)
            : null;
    }

    /// <summary>The authentication realm of an agent's endpoint (src/slave/slave.cpp,
    /// Slave::initialize).</summary>
    /// <returns>Null for an endpoint that never asks for credentials.</returns>
    private static Realm? RealmOf(string path) => path switch
    {
        "" or "/help" or "/version" or "/system/stats.json" or $"{Process}/health"
            or ExecutorEndpoint.Path => null,
        $"{Process}/api/v1" or "/logging/toggle" => Realm.AgentReadWrite,
        _ => Realm.AgentReadOnly,
    };
}
