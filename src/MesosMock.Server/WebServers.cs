using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server;

/// <summary>The web servers of the masters, of the agents and of the control API.</summary>
internal sealed class WebServers(EndpointServices services, ILoggerFactory loggers) : IDisposable
{
    // Streams end at once. After half a second, responses to clients that do not read are aborted.
    // The time is counted in pauses, so a process that was stalled has lost only one of them.
    private const int StopPausesMax = 10;
    private static readonly TimeSpan StopPause = TimeSpan.FromMilliseconds(50);

    private readonly List<KestrelServer> _servers = [];
    private readonly List<PortListener> _masters = [];

    /// <summary>The TLS layer of all web servers; null without TLS.</summary>
    public TlsServer? Tls { get; } = services.Options.Tls.IsEnabled
        ? new(services.Options, services.Logger, services.Streams.Time)
        : null;

    /// <summary>Starts a web server that listens at a bound socket.</summary>
    public Task StartAsync(Socket socket, MasterApplication application, TlsServer? tls)
    {
        var listener = KestrelFactory.CreateListener(services.Options, socket, loggers);
        return ServeAsync(listener, application, tls);
    }

    /// <summary>Starts a web server whose port a fault can close.</summary>
    public Task StartMasterAsync(Socket socket, MasterApplication application)
    {
        var listener = KestrelFactory.CreateListener(services.Options, socket, loggers);
        _masters.Add(listener);
        return ServeAsync(listener, application, Tls);
    }

    /// <summary>Starts the web server that all agents share.</summary>
    public Task StartAsync(AgentListeners agents, MasterApplication application) =>
        ServeAsync(agents, application, Tls);

    public void SetMastersRefusing(bool isRefusing) =>
        _masters.ForEach(listener => listener.SetRefusing(isRefusing));

    /// <summary>Closes all connections.</summary>
    public async Task StopAsync()
    {
        using var abort = new CancellationTokenSource();
        var stopped = Task.WhenAll(_servers.Select(server => server.StopAsync(abort.Token)));
        for (var pauses = 0; pauses < StopPausesMax && !stopped.IsCompleted; pauses++)
        {
            await Task.WhenAny(stopped, Task.Delay(StopPause)).ConfigureAwait(false);
        }

        await abort.CancelAsync().ConfigureAwait(false);
        await stopped.ConfigureAwait(false);
    }

    public void Dispose() => _servers.ForEach(server => server.Dispose());

    private Task ServeAsync<TListener>(
        TListener listener, MasterApplication application, TlsServer? tls)
        where TListener : IConnectionListenerFactory, IConnectionListener
    {
        var server = KestrelFactory.Create(services.Options, listener, tls, loggers);
        _servers.Add(server);
        return server.StartAsync(application, CancellationToken.None);
    }
}
