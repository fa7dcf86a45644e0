using System.Collections.Concurrent;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Http;

/// <summary>Bounds the memory that the server holds for all slow clients together. Above the bound
/// it drops the slowest. Any thread may call it.</summary>
/// <param name="bytesMax">See <see cref="MasterServerOptions.TotalBacklogBytesMax"/>.</param>
/// <param name="logger">Names each client that is dropped.</param>
internal sealed class Backlogs(long bytesMax, ILogger logger)
{
    private readonly ConcurrentDictionary<Backlog, BaseConnectionContext> _connections = new();
    private readonly Lock _dropping = new();
    private long _bytes;
    private long _lastTurn;

    /// <summary>Whether no client is behind.</summary>
    public bool IsEmpty => Interlocked.Read(ref _bytes) <= 0;

    public Backlog Open(BaseConnectionContext connection)
    {
        var backlog = new Backlog(this);
        _connections[backlog] = connection;
        return backlog;
    }

    public void Close(Backlog backlog)
    {
        _connections.TryRemove(backlog, out _);
        Interlocked.Add(ref _bytes, -backlog.End());
    }

    /// <summary>A number that orders the moments at which clients fall behind.</summary>
    public long NextTurn() => Interlocked.Increment(ref _lastTurn);

    public void Add(long bytes)
    {
        if (Interlocked.Add(ref _bytes, bytes) <= bytesMax || bytes <= 0)
        {
            return;
        }

        lock (_dropping)
        {
            while (Interlocked.Read(ref _bytes) > bytesMax && FindSlowest() is { } slowest)
            {
                Drop(slowest);
            }
        }
    }

    /// <summary>The client that has been behind for longest. One with a small backlog is spared,
    /// such as a scheduler in a debugger: dropping it would gain little.</summary>
    /// <returns>Null if only one client is behind, so that one record always fits.</returns>
    private Backlog? FindSlowest()
    {
        var behind = _connections.Keys
            .Select(backlog => (Backlog: backlog, backlog.Bytes))
            .Where(one => one.Bytes > 0)
            .ToList();
        if (behind.Count < 2)
        {
            return null;
        }

        var least = behind.Average(one => one.Bytes) / 2;
        return behind.Where(one => one.Bytes >= least).MinBy(one => one.Backlog.Since).Backlog;
    }

    private void Drop(Backlog backlog)
    {
        _connections.TryGetValue(backlog, out var connection);
        Close(backlog);

        // The abort calls back into the web server, and this thread may be in a turn of the loop.
        ThreadPool.QueueUserWorkItem(_ =>
        {
            if (connection is not null)
            {
                var peer = $"{connection.RemoteEndPoint}";
                logger.ClientDropped(peer, bytesMax);
                connection.Abort();
            }
        });
    }
}

/// <summary>What the server holds for the client of one connection; a feature of that connection.
/// </summary>
internal sealed class Backlog(Backlogs all)
{
    private readonly Lock _lock = new();
    private long _bytes;
    private volatile bool _isOver;

    public long Bytes => Interlocked.Read(ref _bytes);

    /// <summary>The turn in which the client last fell behind.</summary>
    public long Since { get; private set; }

    /// <summary>Whether the client is dropped or gone.</summary>
    public bool IsOver => _isOver;

    /// <param name="bytes">Negative for memory that is free again.</param>
    public void Add(long bytes)
    {
        lock (_lock)
        {
            if (_isOver)
            {
                return;
            }

            if (_bytes == 0)
            {
                Since = all.NextTurn();
            }

            _bytes += bytes;
        }

        all.Add(bytes);
    }

    /// <returns>The bytes that no longer count.</returns>
    public long End()
    {
        lock (_lock)
        {
            _isOver = true;
            return Interlocked.Exchange(ref _bytes, 0);
        }
    }
}

/// <summary>The part of a backlog that one buffer or queue has, until this is disposed.</summary>
/// <param name="backlog">Null for a request without a connection.</param>
internal sealed class BacklogPart(Backlog? backlog) : IDisposable
{
    private long _bytes;

    public void Resize(long bytes)
    {
        if (Volatile.Read(ref _bytes) != bytes)
        {
            backlog?.Add(bytes - Interlocked.Exchange(ref _bytes, bytes));
        }
    }

    public void Dispose() => Resize(0);
}
