using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server;

/// <summary>The port of a web server. Unlike Kestrel's own listener, it can refuse connections for
/// a while, and keep the open ones.</summary>
/// <param name="bound">A socket from <see cref="Bind"/>, which the listener owns.</param>
/// <param name="connections">Wraps accepted sockets; the listener owns this object, too.</param>
/// <param name="logger">Gets the errors of the socket.</param>
internal sealed class PortListener(
    Socket bound, SocketConnectionContextFactory connections, ILogger logger)
    : IConnectionListenerFactory, IConnectionListener
{
    // The same listen backlog as Kestrel's default.
    private const int Backlog = 512;

    private readonly Lock _lock = new();
    private readonly IPEndPoint _endPoint = (IPEndPoint)bound.LocalEndPoint!; // it is bound
    private readonly SocketErrors _errors = new(bound.LocalEndPoint, logger);
    private readonly CancellationTokenSource _passingOn = new();
    private Task _accepting = Task.CompletedTask;
    private int _silentConnections;
    private Socket? _socket = bound;
    private bool _isListening;
    private bool _isRefusing;
    private volatile bool _isUnbound;

    public EndPoint EndPoint => _endPoint;

    /// <summary>Whether an accepted connection has not begun its first request.</summary>
    public bool HasSilentConnection => Volatile.Read(ref _silentConnections) > 0;

    /// <summary>Binds a port without listening yet, since the cluster must know the port
    /// first.</summary>
    public static Socket Bind(IPAddress address, int port)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            if (address.Equals(IPAddress.IPv6Any))
            {
                socket.DualMode = true;
            }

            socket.Bind(new IPEndPoint(address, port));
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            throw;
        }
    }

    public void SetRefusing(bool isRefusing)
    {
        lock (_lock)
        {
            _isRefusing = isRefusing;
            if (isRefusing && _isListening)
            {
                Close();
            }

            TryListen();
        }
    }

    public ValueTask<IConnectionListener> BindAsync(
        EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        Listen();
        return ValueTask.FromResult<IConnectionListener>(this);
    }

    public ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
    {
        var over = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _accepting = over.Task;
        }

        return AcceptNextAsync(over);
    }

    /// <summary>Stops accepting connections, and gives the socket away without closing it.
    /// </summary>
    public async Task PassOnAsync(KeptSockets kept)
    {
        Task accepting;
        lock (_lock)
        {
            _isUnbound = true;
            _isListening = false;
            accepting = _accepting;
            if (_socket is not null)
            {
                kept.Add(_socket);
                _socket = null;
            }
        }

        await _passingOn.CancelAsync().ConfigureAwait(false);
        await accepting.ConfigureAwait(false);
    }

    public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            _isUnbound = true;
            Close();
        }

        return default;
    }

    public async ValueTask DisposeAsync()
    {
        await UnbindAsync().ConfigureAwait(false);
        connections.Dispose();
        _passingOn.Dispose();
    }

    private async ValueTask<ConnectionContext?> AcceptNextAsync(TaskCompletionSource over)
    {
        try
        {
            while (!_isUnbound)
            {
                if (await TryAcceptAsync().ConfigureAwait(false) is { } socket)
                {
                    socket.NoDelay = true;
                    var connection = connections.Create(socket);
                    Interlocked.Increment(ref _silentConnections);
                    FirstRequest.Await(
                        connection, () => Interlocked.Decrement(ref _silentConnections));
                    return connection;
                }
            }

            return null;
        }
        finally
        {
            over.SetResult();
        }
    }

    private async ValueTask<Socket?> TryAcceptAsync()
    {
        try
        {
            if (TryListen() is { } listener)
            {
                var socket = await listener.AcceptAsync(_passingOn.Token).ConfigureAwait(false);
                return _errors.TryKeep(socket) ? socket : null;
            }
        }
        catch (SocketException error) when (error.SocketErrorCode
            is not (SocketError.OperationAborted or SocketError.ConnectionAborted))
        {
            // Accepting a connection fails, for example, when file descriptors run out, and an
            // immediate retry would fail, too.
            _errors.Add(error);
        }
        catch (Exception error)
            when (error is SocketException or ObjectDisposedException or OperationCanceledException)
        {
            // The client is gone already, or the port was closed or passed on.
            return null;
        }

        await Task.Delay(SocketErrors.RetryPause, _passingOn.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return null;
    }

    /// <returns>The socket if it listens; else null.</returns>
    private Socket? TryListen()
    {
        try
        {
            return Listen();
        }
        catch (SocketException error)
        {
            // The loop of AcceptNextAsync tries again.
            _errors.Add(error);
            return null;
        }
    }

    /// <summary>
    /// While the listener refuses connections, a socket that is only bound keeps other programs
    /// from taking the port. This is not done on macOS, which would drop connections to that socket
    /// instead of refusing them.
    /// </summary>
    private Socket? Listen()
    {
        lock (_lock)
        {
            if (_isUnbound || (_isRefusing && OperatingSystem.IsMacOS()))
            {
                return null;
            }

            _socket ??= Bind(_endPoint.Address, _endPoint.Port);
            if (!_isListening && OperatingSystem.IsLinux())
            {
                SetReuse(_socket, isAllowed: !_isRefusing);
            }

            if (!_isRefusing && !_isListening)
            {
                _socket.Listen(Backlog);
                _isListening = true;
            }

            return _isListening ? _socket : null;
        }
    }

    /// <summary>With SO_REUSEADDR, only listening keeps a port; without it, open connections
    /// prevent listening (socket(7)). .NET's own option would also set SO_REUSEPORT.</summary>
    private static void SetReuse(Socket socket, bool isAllowed)
    {
        const int SocketLevel = 1;
        const int ReuseAddress = 2;
        var value = BitConverter.GetBytes(isAllowed ? 1 : 0);
        socket.SetRawSocketOption(SocketLevel, ReuseAddress, value);
    }

    private void Close()
    {
        _isListening = false;
        _socket?.Dispose();
        _socket = null;
    }
}
