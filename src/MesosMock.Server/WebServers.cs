using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server;

/// <summary>The web servers of the masters, of the agents and of the control API.</summary>
internal sealed class WebServers(EndpointServices services, ILoggerFactory loggers) : IDisposable
{
    // At shutdown, streams end at once, and responses to clients that do not read are aborted after
    // half a second. That time is counted in short sleeps, so a stall of the process uses up only
    // one.
    private const int StopPausesMax = 10;
    private static readonly TimeSpan StopPause = TimeSpan.FromMilliseconds(50);

    // After a reset, the old server still answers the reset itself, and requests that have begun.
    // That may take seconds on a busy computer, so only a client that does not read ends it early.
    private const int ResetPausesMax = 200;

    // The time that a reset waits for a client's first request is counted in short sleeps, too.
    private static readonly TimeSpan RequestPause = TimeSpan.FromMilliseconds(4);

    private readonly List<KestrelServer> _servers = [];
    private readonly List<PortListener> _masters = [];
    private readonly List<IConnectionListener> _listeners = [];
    private readonly CancellationTokenSource _abort = new();
    private readonly Backlogs _backlogs =
        new(services.Options.TotalBacklogBytesMax, services.Logger);
    private Task? _stopped;
    private bool _hasPassedOn;

    /// <summary>The TLS layer of all web servers; null without TLS.</summary>
    public TlsServer? Tls { get; } = services.Options.Tls.IsEnabled
        ? new(services.Options, services.Logger, services.Streams.Time)
        : null;

    public Task StartAsync(Socket socket, MasterApplication application, TlsServer? tls)
    {
        var listener = KestrelFactory.CreateListener(socket, loggers);
        return ServeAsync(listener, application, tls);
    }

    /// <summary>Starts a web server whose port a fault can close.</summary>
    public Task StartMasterAsync(Socket socket, MasterApplication application)
    {
        var listener = KestrelFactory.CreateListener(socket, loggers);
        _masters.Add(listener);
        return ServeAsync(listener, application, Tls, services.Notes);
    }

    /// <summary>Starts the web server that all agents share.</summary>
    public Task StartAsync(AgentListeners agents, MasterApplication application) =>
        ServeAsync(agents, application, Tls);

    public void SetMastersRefusing(bool isRefusing) =>
        _masters.ForEach(listener => listener.SetRefusing(isRefusing));

    /// <summary>Leaves further connections to the next server, and lets the accepted ones begin
    /// their requests. The ports of agents end with their cluster.</summary>
    public async Task KeepPortsAsync(KeptSockets kept)
    {
        _hasPassedOn = true;
        var listeners = _listeners.OfType<PortListener>().ToList();
        foreach (var listener in listeners)
        {
            await listener.PassOnAsync(kept).ConfigureAwait(false);
        }

        var pausesMax = services.Options.FirstRequestWait / RequestPause;
        for (var pauses = 0; pauses < pausesMax && listeners.Exists(AwaitsRequest); pauses++)
        {
            await Task.Delay(RequestPause).ConfigureAwait(false);
        }

        static bool AwaitsRequest(PortListener listener) => listener.HasSilentConnection;
    }

    /// <summary>Closes the ports and idle connections. Open requests may still be answered.
    /// </summary>
    public async Task ReleasePortsAsync()
    {
        _stopped ??= StopServersAsync();
        foreach (var listener in _listeners)
        {
            await listener.UnbindAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Closes all connections.</summary>
    public async Task StopAsync()
    {
        _stopped ??= StopServersAsync();
        for (var pauses = 0; pauses < FindPausesMax() && !_stopped.IsCompleted; pauses++)
        {
            await Task.WhenAny(_stopped, Task.Delay(StopPause)).ConfigureAwait(false);
        }

        await _abort.CancelAsync().ConfigureAwait(false);
        await _stopped.ConfigureAwait(false);

        int FindPausesMax() => _hasPassedOn && _backlogs.IsEmpty ? ResetPausesMax : StopPausesMax;
    }

    public void Dispose()
    {
        _servers.ForEach(server => server.Dispose());
        _abort.Dispose();
    }

    private Task StopServersAsync() =>
        Task.WhenAll(_servers.Select(server => server.StopAsync(_abort.Token)));

    private Task ServeAsync<TListener>(
        TListener listener,
        MasterApplication application,
        TlsServer? tls,
        RequestNotes? notes = null)
        where TListener : IConnectionListenerFactory, IConnectionListener
    {
        var server =
            KestrelFactory.Create(services.Options, listener, tls, loggers, _backlogs, notes);
        _servers.Add(server);
        _listeners.Add(listener);
        return server.StartAsync(application, CancellationToken.None);
    }
}
