using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace MesosMock.Server.Http;

/// <summary>
/// The output of a connection, and a feature of it. It counts what the client has yet to read,
/// which Kestrel does not tell. Bytes go straight to the socket until the client first falls
/// behind, and through a queue from then on.
/// </summary>
/// <param name="socket">The transport's pipe, whose flush waits above one piece.</param>
/// <param name="backlog">Counts the bytes that wait.</param>
/// <param name="bytesMax">A flush completes at once unless more bytes than this wait.</param>
internal sealed class ClientOutput(PipeWriter socket, Backlog backlog, long bytesMax) : PipeWriter
{
    private const int PieceBytes = 64 * 1024;

    private static readonly FlushResult Gone = new(isCanceled: false, isCompleted: true);

    private static readonly PipeOptions QueueOptions = new(
        readerScheduler: PipeScheduler.Inline,
        pauseWriterThreshold: 0,
        minimumSegmentSize: PieceBytes,
        useSynchronizationContext: false);

    // Guards the count and the waits.
    private readonly Lock _lock = new();
    private readonly List<(long Bytes, TaskCompletionSource Reached)> _waits = [];
    private long _waiting;
    private volatile bool _isOver;

    // The queue, and the task that empties it; null until the client falls behind.
    private PipeWriter? _queue;
    private Task? _sending;

    public override bool CanGetUnflushedBytes => true;

    public override long UnflushedBytes => Target.UnflushedBytes;

    private PipeWriter Target => _queue ?? socket;

    private bool IsOver => _isOver || backlog.IsOver;

    /// <summary>No backlog counts the buffers of the transport, so they are small.</summary>
    public static SocketConnectionFactoryOptions CreateTransportOptions() => new()
    {
        MaxReadBufferSize = 2 * RequestHeader.BytesMax,
        MaxWriteBufferSize = PieceBytes,
    };

    public static async Task ServeAsync(
        ConnectionContext connection, ConnectionDelegate next, Backlogs backlogs, long bytesMax)
    {
        var transport = connection.Transport;
        var backlog = backlogs.Open(connection);
        var output = new ClientOutput(transport.Output, backlog, bytesMax);
        connection.Features.Set(backlog);
        connection.Features.Set(output);
        connection.Transport = new Duplex(transport.Input, output);
        try
        {
            await next(connection);
        }
        finally
        {
            if (output._sending is { } sending)
            {
                await output.CompleteAsync();
                await sending;
            }

            backlogs.Close(backlog);
            connection.Transport = transport;
        }
    }

    public override Memory<byte> GetMemory(int sizeHint = 0) => Target.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => Target.GetSpan(sizeHint);

    public override void Advance(int bytes) => Target.Advance(bytes);

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        if (IsOver)
        {
            return new(Gone);
        }

        var size = Target.UnflushedBytes;
        var flush = Target.FlushAsync(CancellationToken.None);
        if (_sending is not null)
        {
            // The queue never waits, and may have passed the bytes on already.
            Count(size);
            return flush.IsCompletedSuccessfully ? WaitIfFullAsync(cancellationToken) : flush;
        }

        if (flush.IsCompleted)
        {
            return flush;
        }

        Count(size);
        var queue = new Pipe(QueueOptions);
        _queue = queue.Writer;
        _sending = SendAsync(flush, size, queue.Reader);
        return WaitIfFullAsync(cancellationToken);
    }

    /// <summary>Waits until the socket has taken all that was flushed, or the client is gone.
    /// </summary>
    public Task WaitUntilSentAsync() => WaitUntilAsync(bytes: 0);

    public override void CancelPendingFlush() => EndWaits(bytesWaiting: 0);

    public override void Complete(Exception? exception = null) => Target.Complete(exception);

    private async ValueTask<FlushResult> WaitIfFullAsync(CancellationToken cancellationToken)
    {
        if (Interlocked.Read(ref _waiting) > bytesMax)
        {
            await WaitUntilAsync(bytesMax / 2).WaitAsync(cancellationToken);
        }

        return IsOver ? Gone : default;
    }

    private Task WaitUntilAsync(long bytes)
    {
        lock (_lock)
        {
            if (_waiting <= bytes || _isOver)
            {
                return Task.CompletedTask;
            }

            var reached =
                new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _waits.Add((bytes, reached));
            return reached.Task;
        }
    }

    private void Count(long bytes)
    {
        backlog.Add(bytes);
        lock (_lock)
        {
            _waiting += bytes;
            EndWaits(_waiting);
        }
    }

    private void EndWaits(long bytesWaiting)
    {
        lock (_lock)
        {
            for (var i = _waits.Count - 1; i >= 0; i--)
            {
                if (bytesWaiting <= _waits[i].Bytes)
                {
                    _waits[i].Reached.SetResult();
                    _waits.RemoveAt(i);
                }
            }
        }
    }

    /// <summary>Moves the queue to the socket, a piece whenever that has taken the last one.
    /// </summary>
    private async Task SendAsync(ValueTask<FlushResult> first, long firstSize, PipeReader queue)
    {
        Exception? failure = null;
        try
        {
            var flush = await first;
            Count(-firstSize);
            while (!flush.IsCompleted && !backlog.IsOver)
            {
                var read = await queue.ReadAsync();
                if (read is { IsCompleted: true, Buffer.IsEmpty: true })
                {
                    break;
                }

                var piece = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, PieceBytes));
                var size = piece.Length;
                foreach (var part in piece)
                {
                    socket.Write(part.Span);
                }

                queue.AdvanceTo(piece.End);
                flush = await socket.FlushAsync();
                Count(-size);
            }
        }
        catch (Exception error)
        {
            // The error is the transport's or the writer's, and ends only this connection.
            failure = error;
        }

        _isOver = true;
        EndWaits(bytesWaiting: 0);
        await queue.CompleteAsync();
        await socket.CompleteAsync(failure);
    }
}

internal sealed record Duplex(PipeReader Input, PipeWriter Output) : IDuplexPipe;
