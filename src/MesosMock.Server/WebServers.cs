using System.Net.Sockets;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server;

/// <summary>The web servers of the masters, of the agents and of the control API.</summary>
internal sealed class WebServers(EndpointServices services, ILoggerFactory loggers) : IDisposable
{
    // Streams end at once. After this time, responses to clients that do not read are aborted.
    private static readonly TimeSpan StopTimeMax = TimeSpan.FromMilliseconds(500);

    private readonly List<KestrelServer> _servers = [];

    /// <summary>The scheme of their URLs.</summary>
    public string Scheme => services.Options.Tls.IsEnabled ? "https" : "http";

    /// <summary>The certificate of the authority that the mock made, as PEM; null if none.
    /// </summary>
    public string? Authority { get; }

    /// <summary>Starts one that listens at a bound socket.</summary>
    public Task StartAsync(Socket socket, MasterApplication application) =>
        StartAsync(KestrelFactory.Create(services.Options, socket, loggers), application);

    /// <summary>Starts the one of all agents.</summary>
    public Task StartAsync(AgentListeners agents, MasterApplication application) =>
        StartAsync(KestrelFactory.CreateForAgents(services.Options, agents, loggers), application);

    /// <summary>Closes all connections.</summary>
    public async Task StopAsync()
    {
        using var patience = new CancellationTokenSource(StopTimeMax);
        foreach (var server in _servers)
        {
            await server.StopAsync(patience.Token).ConfigureAwait(false);
        }
    }

    public void Dispose() => _servers.ForEach(server => server.Dispose());

    private Task StartAsync(KestrelServer server, MasterApplication application)
    {
        _servers.Add(server);
        return server.StartAsync(application, CancellationToken.None);
    }
}
