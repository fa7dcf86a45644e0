using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.ZooKeeper;

/// <summary>
/// Passes connections of frameworks on to ZooKeeper, so that a fault can cut them. It listens on
/// 127.0.0.1 only, since ZooKeeper may trust whoever connects from this computer.
/// </summary>
internal sealed class ZooKeeperRelay : IAsyncDisposable
{
    /// <summary>The maximum number of open connections; further ones are closed at once.</summary>
    public const int ConnectionsMax = 1000;

    private readonly ZooKeeperUrl _url;
    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _accepting;

    // Cancelled during a ZooKeeper outage. The source has no timer, and so needs no disposal.
    private volatile CancellationTokenSource _outage = new();

    /// <exception cref="IOException">The port is not available.</exception>
    public ZooKeeperRelay(ZooKeeperUrl url, int port, ILogger logger)
    {
        _url = url;
        _listener = new TcpListener(IPAddress.Loopback, port);
        try
        {
            _listener.Start();
        }
        catch (SocketException error)
        {
            _listener.Dispose();
            throw new IOException(
                $"the relay cannot listen on port {port}: {error.Message}; see zk_relay_port",
                error);
        }

        var endPoint = (IPEndPoint)_listener.LocalEndpoint;
        Port = endPoint.Port;
        Url = url.At(endPoint);
        _accepting = AcceptAsync(new SocketErrors(_listener.LocalEndpoint, logger));
    }

    /// <summary>The URL that a framework is given instead of ZooKeeper's own.</summary>
    public ZooKeeperUrl Url { get; }

    public int Port { get; }

    /// <summary>Starts or ends a simulated ZooKeeper outage, during which the relay closes all open
    /// and new connections.</summary>
    public void SetAway(bool isAway)
    {
        if (isAway)
        {
            _outage.Cancel();
        }
        else if (_outage.IsCancellationRequested)
        {
            _outage = new();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _accepting.ConfigureAwait(false);
        _listener.Dispose();
    }

    private async Task AcceptAsync(SocketErrors errors)
    {
        var connections = new List<Task>();
        for (var number = 0; !_stopping.IsCancellationRequested; number++)
        {
            try
            {
                var client = await _listener.AcceptSocketAsync(_stopping.Token)
                    .ConfigureAwait(false);
                connections.RemoveAll(connection => connection.IsCompleted);
                if (errors.TryKeep(client) && connections.Count < ConnectionsMax)
                {
                    // A client whose server is down reconnects, and then gets the next server.
                    connections.Add(PassOnAsync(client, _url.Hosts[number % _url.Hosts.Count]));
                }
                else
                {
                    client.Dispose();
                }
            }
            catch (SocketException error)
            {
                // The client is gone, or this process has too many open files.
                errors.Add(error);
                await Task.Delay(SocketErrors.RetryPause).ConfigureAwait(false);
            }
            catch (OperationCanceledException)
            {
                // The mock stops.
            }
        }

        await Task.WhenAll(connections).ConfigureAwait(false);
    }

    private async Task PassOnAsync(Socket client, DnsEndPoint host)
    {
        using var clientStream = new NetworkStream(client, ownsSocket: true);
        using var server = new TcpClient { NoDelay = true };
        using var ending =
            CancellationTokenSource.CreateLinkedTokenSource(_outage.Token, _stopping.Token);
        try
        {
            client.NoDelay = true;
            await server.ConnectAsync(host.Host, host.Port, ending.Token).ConfigureAwait(false);
            var serverStream = server.GetStream();
            Task[] copies =
            [
                clientStream.CopyToAsync(serverStream, ending.Token),
                serverStream.CopyToAsync(clientStream, ending.Token),
            ];
            await Task.WhenAny(copies).ConfigureAwait(false);
            await ending.CancelAsync().ConfigureAwait(false);
            await Task.WhenAll(copies).ConfigureAwait(false);
        }
        catch (Exception error) when (error is SocketException or IOException
            or OperationCanceledException or ArgumentException)
        {
            // Either side has disconnected, or a fault cuts the connection. The client sees it
            // close.
        }
    }
}
