using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Agents;

/// <summary>
/// The sockets of all agents, which one web server shares. They open and close while it runs, as
/// agents start and stop.
/// </summary>
internal sealed class AgentListeners(ILogger logger)
    : IConnectionListenerFactory, IConnectionListener
{
    /// <summary>The most accepted connections queued for the web server. Further ones wait in the
    /// kernel's backlog.</summary>
    private const int AcceptedMax = 64;

    private readonly ConcurrentDictionary<AgentEndPoint, AgentListener> _open = new();
    private readonly Channel<ConnectionContext> _accepted =
        Channel.CreateBounded<ConnectionContext>(AcceptedMax);

    private readonly SocketConnectionContextFactory _connections =
        new(ClientOutput.CreateTransportOptions(), logger);

    /// <summary>The first address that could not be opened, and why; null if all could.</summary>
    public string? Problem { get; private set; }

    public EndPoint EndPoint { get; private set; } = new IPEndPoint(IPAddress.Loopback, 0);

    /// <summary>Opens or closes the socket of an agent.</summary>
    public void Take(Effect.Listen change)
    {
        if (!change.IsOpen)
        {
            Close(change.EndPoint);
            return;
        }

        try
        {
            _open[change.EndPoint] =
                new AgentListener(change, _connections, _accepted.Writer, logger);
        }
        catch (SocketException error)
        {
            Problem ??= $"agent {change.AgentId} cannot listen on "
                + $"{change.EndPoint.Ip}:{change.EndPoint.Port}: {error.Message}; see agent_port";
            logger.AgentCannotListen(
                change.AgentId, change.EndPoint.Ip, change.EndPoint.Port, error.Message);
        }
    }

    public ValueTask<IConnectionListener> BindAsync(
        EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        EndPoint = endpoint;
        return ValueTask.FromResult<IConnectionListener>(this);
    }

    public async ValueTask<ConnectionContext?> AcceptAsync(
        CancellationToken cancellationToken = default)
    {
        while (await _accepted.Reader.WaitToReadAsync(cancellationToken).ConfigureAwait(false))
        {
            if (_accepted.Reader.TryRead(out var connection))
            {
                return connection;
            }
        }

        return null;
    }

    public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        foreach (var endPoint in _open.Keys)
        {
            Close(endPoint);
        }

        _accepted.Writer.TryComplete();
        return default;
    }

    public async ValueTask DisposeAsync()
    {
        await UnbindAsync().ConfigureAwait(false);
        _connections.Dispose();
    }

    private void Close(AgentEndPoint endPoint)
    {
        if (_open.TryRemove(endPoint, out var listener))
        {
            listener.Dispose();
        }
    }
}

internal sealed class AgentListener : IDisposable
{
    private readonly ConcurrentDictionary<ConnectionContext, bool> _connections = new();
    private readonly Socket _socket;
    private readonly SocketErrors _errors;
    private readonly AgentConnection _agent;
    private volatile bool _isClosed;

    /// <summary>Starts listening on the agent's port.</summary>
    /// <exception cref="SocketException">The address is not available.</exception>
    public AgentListener(
        Effect.Listen agent,
        SocketConnectionContextFactory factory,
        ChannelWriter<ConnectionContext> accepted,
        ILogger logger)
    {
        _agent = new(agent.AgentId);
        var endPoint = new IPEndPoint(IPAddress.Parse(agent.EndPoint.Ip), agent.EndPoint.Port);
        _errors = new(endPoint, logger);
        _socket = new(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            _socket.Bind(endPoint);
            _socket.Listen();
        }
        catch (SocketException)
        {
            _socket.Dispose();
            throw;
        }

        _ = AcceptAsync(factory, accepted);
    }

    /// <summary>
    /// Refuses new connections and resets the open ones, as the end of a process does.
    /// </summary>
    public void Dispose()
    {
        _isClosed = true;
        _socket.Dispose();
        foreach (var connection in _connections.Keys)
        {
            connection.Abort();
        }
    }

    private async Task AcceptAsync(
        SocketConnectionContextFactory factory, ChannelWriter<ConnectionContext> accepted)
    {
        try
        {
            while (!_isClosed)
            {
                var socket = await TryAcceptAsync().ConfigureAwait(false);
                if (socket is null)
                {
                    continue;
                }

                var connection = factory.Create(socket);
                connection.Features.Set(_agent);
                Track(connection);
                await accepted.WriteAsync(connection).ConfigureAwait(false);
            }
        }
        catch (Exception error) when (
            error is SocketException or ObjectDisposedException or ChannelClosedException)
        {
            // The agent is down, or the server stops.
        }
    }

    /// <summary>The next connection; null if accepting it failed.</summary>
    private async Task<Socket?> TryAcceptAsync()
    {
        try
        {
            var socket = await _socket.AcceptAsync().ConfigureAwait(false);
            socket.NoDelay = true;
            return _errors.TryKeep(socket) ? socket : null;
        }
        catch (SocketException error) when (!_isClosed)
        {
            // The client is gone already, or this process has too many open files.
            _errors.Add(error);
            await Task.Delay(SocketErrors.RetryPause).ConfigureAwait(false);
            return null;
        }
    }

    private void Track(ConnectionContext connection)
    {
        _connections[connection] = true;
        connection.ConnectionClosed.Register(() => _connections.TryRemove(connection, out _));
        if (_isClosed)
        {
            connection.Abort();
        }
    }
}

/// <summary>The agent that a connection was made to.</summary>
/// <param name="AgentId">The agent's ID.</param>
internal sealed record AgentConnection(string AgentId);
