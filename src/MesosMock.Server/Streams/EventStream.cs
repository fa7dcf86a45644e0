using System.Collections.Concurrent;
using System.IO.Pipelines;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Streams;

/// <summary>
/// The event stream of one client, a scheduler or an operator. Any thread may send. Records are
/// encoded and written one after the other, never in the loop's turn: after it, or on a thread of
/// the pool.
/// </summary>
/// <remarks>
/// Two queues, two limits. Events wait for their encoding in a queue of at most
/// <see cref="EventsWaitingMax"/>. Encoded bytes wait for the client in the
/// connection's output buffer, whose limit is
/// <see cref="MasterServerOptions.StreamBacklogBytesMax"/>: a flush that does not complete at once
/// means that it is exceeded. A client is cut if it is still behind when the next event or the end
/// comes, so that one record always fits, however long. Both queues also count toward
/// <see cref="Backlogs"/>.
/// </remarks>
internal abstract class EventStream(
    string id, WireFormat format, RecordOutput output, StreamContext context)
    : IThreadPoolWorkItem, IDisposable
{
    /// <summary>
    /// The most events that may be queued for encoding before the event stream is disconnected.
    /// Reached only when the CPU cannot keep up, since encoding does not wait for the client.
    /// </summary>
    public const int EventsWaitingMax = 1 << 20;

    /// <summary>The most events that are held to be sent together; see
    /// <see cref="TryHold"/>.</summary>
    public const int EventsHeldMax = 32;

    // When this many bytes are unsent they are flushed at once, however many records wait.
    private const int UnsentBytesMax = 64 * 1024;

    // After this many queue entries another thread takes over writing the stream, since this one
    // has other work, such as answering a call.
    private const int EntriesPerRunMax = 128;

    // Queued events are counted in batches, each with its place in a queue that grows by doubling.
    private const int EventsPerCount = 1024;
    private const int BytesPerEvent = 32;

    private static readonly TimeSpan HoldTime = TimeSpan.FromMilliseconds(2);

    // The queue sentinel that ends the event stream.
    private static readonly object EndMarker = new();

    // The queue holds three kinds of entry: RecordIO records, changes of the stream fault for later
    // records, and EndMarker.
    private readonly ConcurrentQueue<object> _waiting = new();
    private readonly BacklogPart _queued = new(output.Backlog);
    private readonly TaskCompletionSource<StreamEnd> _ended =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    // When the stream ends, this stops a long record from waiting for a slow client.
    private readonly TaskCompletionSource _finishing =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    // 1 while a thread writes or is about to. The thread that raises it from 0 has to write.
    private int _isWritingClaimed;
    private int _end;
    private int _unsentBytes;
    private bool _isOver;
    private bool _hasLostRecord;
    private ShapedOutput? _shaped;
    private Task<FlushResult>? _pendingFlush;
    private ITimer? _heartbeats;

    // 1 while the timer that sends held events is set.
    private int _isReleaseSet;
    private ITimer? _releaseTimer;
    private long _flushedAt;

    /// <summary>The stream's id in the simulator and in the log.</summary>
    public string Id => id;

    public WireFormat Format => format;

    public int EventsWaiting => _waiting.Count;

    /// <summary>Completes when the stream is over and nothing more will be written.</summary>
    public Task<StreamEnd> Ended => _ended.Task;

    /// <summary>Whether the loop's current turn has queued anything on this event stream.</summary>
    public bool IsTouched { get; set; }

    /// <summary>How a fault cuts the stream, with <see cref="StreamEnd.ByFault"/>.</summary>
    public StreamCut? Cut { get; private set; }

    /// <summary>Whether a fault has ever changed how the stream's records are written.</summary>
    public bool IsShaped { get; private set; }

    /// <summary>The stream fault that applies to the RecordIO record being encoded; null for
    /// none.</summary>
    protected Effect.Shape? Shape { get; private set; }

    protected Backlog? Backlog => output.Backlog;

    private TimeSpan TimeSinceFlush =>
        context.HoldClock.GetElapsedTime(Volatile.Read(ref _flushedAt));

    private bool IsBehind => _pendingFlush is { IsCompleted: false };

    private bool IsClientLost => (StreamEnd)_end is StreamEnd.ByClient or StreamEnd.BehindBound;

    /// <summary>Queues the content of one record for <see cref="Pump"/>; dropped if the stream has
    /// ended.</summary>
    protected void Enqueue(object record)
    {
        var count = _waiting.Count;
        if (count > 0 && count % EventsPerCount == 0)
        {
            _queued.Resize(count * BytesPerEvent);
        }

        if (count >= EventsWaitingMax)
        {
            Finish(StreamEnd.BehindBound);
        }
        else if (Volatile.Read(ref _end) == (int)StreamEnd.None)
        {
            _waiting.Enqueue(record);
        }
    }

    /// <summary>
    /// Ends the stream. Events that were sent before are still written if the client is there. Only
    /// the first call counts.
    /// </summary>
    public void Finish(StreamEnd end)
    {
        var previous = Interlocked.CompareExchange(ref _end, (int)end, (int)StreamEnd.None);
        if (previous == (int)StreamEnd.None)
        {
            _waiting.Enqueue(EndMarker);
            PumpInPool();
            _finishing.TrySetResult();
        }
        else if (end != StreamEnd.ByMaster)
        {
            // Abandon held records: the simulator may have ended the stream earlier, with that end
            // still held back by a fault that silences the stream.
            _shaped?.Abandon();
        }
    }

    /// <summary>Breaks the event stream's connection for a fault; events that are held back are
    /// lost.</summary>
    public void BreakOff(StreamCut cut)
    {
        Cut = cut;
        Finish(StreamEnd.ByFault);
    }

    /// <summary>Changes the fault that delays, splits or drops this stream's records, including
    /// those held back.</summary>
    public void Change(Effect.Shape change)
    {
        IsShaped = true;
        _waiting.Enqueue(change);
    }

    /// <summary>
    /// Holds the queued events for batching if others have just been sent: sending one costs nearly
    /// as much as sending thirty. This saves a sixth of the processor time with ten operators'
    /// streams. Only the loop's current runner may call this method.
    /// </summary>
    /// <returns>Whether the events are held; if not, the caller has to
    /// <see cref="Pump"/>.</returns>
    public bool TryHold()
    {
        if (_waiting.Count >= EventsHeldMax || TimeSinceFlush > HoldTime)
        {
            return false;
        }

        var wasReleaseSet = Interlocked.Exchange(ref _isReleaseSet, 1) == 1;
        if (!wasReleaseSet)
        {
            var never = Timeout.InfiniteTimeSpan;
            _releaseTimer ??= context.HoldClock.CreateTimer(
                static stream => ((EventStream)stream!).Release(), this, never, never);
            _releaseTimer.Change(HoldTime, never);
        }

        return true;
    }

    /// <summary>Tries to become the one writer of the stream's queued events. Any thread may call
    /// it.</summary>
    /// <returns>The work to be done; null if another thread does it already.</returns>
    public IThreadPoolWorkItem? Pump() => TryClaimWriting() ? this : null;

    /// <summary>Writes the event stream's queued entries to the client.</summary>
    void IThreadPoolWorkItem.Execute()
    {
        using var buffer = RecordBuffer.Take();
        var entries = 0;
        do
        {
            while (_waiting.TryDequeue(out var entry))
            {
                var pendingWrite = Process(entry, buffer);
                if (pendingWrite is { IsCompleted: false })
                {
                    _ = ResumeAfterAsync(pendingWrite);
                    return;
                }

                entries++;
                if (entries == EntriesPerRunMax)
                {
                    Flush();
                    ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
                    return;
                }
            }

            Flush();
            _queued.Resize(0);

            // Gives up the claim to write the stream. An entry may have been queued just before, so
            // the loop checks again.
            Interlocked.Exchange(ref _isWritingClaimed, 0);
        }
        while (!_waiting.IsEmpty && TryClaimWriting());
    }

    public void Dispose()
    {
        _queued.Dispose();
        _heartbeats?.Dispose();
        _releaseTimer?.Dispose();
    }

    /// <summary>The traffic log for the event being sent; null if the event is not
    /// logged.</summary>
    protected TrafficLog? ReserveTrafficLog() =>
        context.Traffic.TryReserveEvent() ? context.Traffic : null;

    /// <summary>Encodes a record and frames it as RecordIO.</summary>
    /// <param name="record">The record.</param>
    /// <param name="buffer">Memory to write into; the result may be a part of it.</param>
    protected abstract ReadOnlyMemory<byte> Encode(object record, RecordBuffer buffer);

    /// <summary>
    /// Streams a RecordIO record that is too large to buffer, with <see cref="SendAsync"/>; null
    /// for other records. Stream faults are ignored: they apply only to schedulers' streams, which
    /// have no such records.
    /// </summary>
    protected virtual Task? WriteLong(object record) => null;

    /// <summary>Writes a chunk of a large RecordIO record, and waits while the client is slow to
    /// read.</summary>
    /// <exception cref="OperationCanceledException">The stream is over.</exception>
    protected async Task SendAsync(ReadOnlyMemory<byte> piece)
    {
        if (IsClientLost)
        {
            throw new OperationCanceledException();
        }

        var flush = output.WriteAsync(piece.Span).AsTask();
        if (!flush.IsCompleted)
        {
            var firstCompleted = await Task.WhenAny(flush, _finishing.Task);
            if (firstCompleted == _finishing.Task)
            {
                // The end of a stream does not wait for a client that is behind.
                _pendingFlush = flush;
                throw new OperationCanceledException();
            }
        }

        NoticeClosedClient(await flush);
        await Task.Yield();
    }

    /// <summary>Formats a queued event as text for the log.</summary>
    protected abstract string TextOf(object record);

    /// <summary>Whether an event is SUBSCRIBED, after which heartbeats start.</summary>
    protected abstract bool IsFirst(object record);

    protected abstract object Heartbeat { get; }

    private bool TryClaimWriting() => Interlocked.Exchange(ref _isWritingClaimed, 1) == 0;

    private async Task ResumeAfterAsync(Task pendingWrite)
    {
        await pendingWrite;
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: true);
    }

    /// <returns>The task that must complete before the next entry is taken; null for
    /// none.</returns>
    private Task? Process(object entry, RecordBuffer buffer)
    {
        if (entry is Effect.Shape change)
        {
            Flush();
            Shape = change;
            _shaped ??= new ShapedOutput(output, context, Finish);
            _shaped.Change(change.Form);
            return null;
        }

        if (_isOver)
        {
            return null;
        }

        if (ReferenceEquals(entry, EndMarker))
        {
            Flush();
            End();
        }
        else if (!_hasLostRecord && !IsClientLost)
        {
            return StartWrite(entry, buffer);
        }

        return null;
    }

    /// <returns>The pending write of a long record; null if there is nothing to wait for.</returns>
    private Task? StartWrite(object record, RecordBuffer buffer)
    {
        try
        {
            if (WriteLong(record) is { } pendingWrite)
            {
                return FinishLongAsync(pendingWrite);
            }

            Write(record, buffer);
        }
        catch (Exception error)
        {
            Report(error);
        }

        return null;
    }

    private async Task FinishLongAsync(Task pendingWrite)
    {
        try
        {
            await pendingWrite;
            StartHeartbeats();
        }
        catch (OperationCanceledException)
        {
            // The stream ended meanwhile, so the rest of the record is useless.
            _hasLostRecord = true;
        }
        catch (Exception error)
        {
            Report(error);
        }
    }

    private void Report(Exception error)
    {
        // Kestrel does not throw for a client that is gone, so this is an error in our encoding.
        context.Fault.TrySetResult(error);
        Finish(StreamEnd.BehindBound);
    }

    private void Write(object record, RecordBuffer buffer)
    {
        if (IsBehind)
        {
            // Flag that an event was dropped, since Finish is ignored if a normal end of the stream
            // is queued already.
            _hasLostRecord = true;
            Finish(StreamEnd.BehindBound);
            return;
        }

        if (context.Logger.IsEnabled(LogLevel.Trace))
        {
            context.Logger.EventSent(Id, TextOf(record));
        }

        var bytes = Encode(record, buffer);
        if (_shaped is not null)
        {
            // Copy the bytes, since the buffer is reused for the next record before this delayed
            // one is written.
            _shaped.Write(bytes.ToArray(), ReferenceEquals(record, Heartbeat));
        }
        else
        {
            WriteBytes(bytes.Span);
        }

        if (IsFirst(record))
        {
            StartHeartbeats();
        }
    }

    private void WriteBytes(ReadOnlySpan<byte> record)
    {
        output.Write(record);
        _unsentBytes += record.Length;
        if (_unsentBytes >= UnsentBytesMax)
        {
            Flush();
        }
    }

    private void Flush()
    {
        if (_unsentBytes == 0)
        {
            return;
        }

        _unsentBytes = 0;
        Volatile.Write(ref _flushedAt, context.HoldClock.GetTimestamp());
        var flush = output.FlushAsync();
        if (flush.IsCompletedSuccessfully)
        {
            NoticeClosedClient(flush.Result);
        }
        else
        {
            _pendingFlush = flush.AsTask();
        }
    }

    private void NoticeClosedClient(FlushResult flush)
    {
        if (flush.IsCompleted)
        {
            Finish(StreamEnd.ByClient);
        }
    }

    // Mesos src/master/framework.cpp: the heartbeater sends at its own interval, whatever else is
    // sent. The simulator sends the first heartbeat, right after SUBSCRIBED.
    private void StartHeartbeats()
    {
        var interval = context.HeartbeatInterval;
        _heartbeats ??= context.Time.CreateTimer(
            static stream => ((EventStream)stream!).SendHeartbeat(), this, interval, interval);
    }

    private void SendHeartbeat()
    {
        Enqueue(Heartbeat);
        PumpInPool();
    }

    private void Release()
    {
        Interlocked.Exchange(ref _isReleaseSet, 0);
        Pump()?.Execute();
    }

    private void PumpInPool()
    {
        if (Pump() is { } writing)
        {
            ThreadPool.UnsafeQueueUserWorkItem(writing, preferLocal: true);
        }
    }

    private void End()
    {
        _isOver = true;
        var requestedEnd = (StreamEnd)_end;
        var wasTooSlow = requestedEnd switch
        {
            StreamEnd.ByClient => false,
            StreamEnd.ByFault => _hasLostRecord,
            _ => _hasLostRecord || IsBehind,
        };
        var end = wasTooSlow ? StreamEnd.BehindBound : requestedEnd;

        if (_shaped is not { } shaped)
        {
            _ended.TrySetResult(end);
            return;
        }

        // A stream that a fault has silenced waits for its held records only if the simulator ends
        // it.
        if (end == StreamEnd.ByMaster)
        {
            shaped.End();
        }
        else
        {
            shaped.Abandon();
        }

        _ = EndAfterAsync(shaped, end);
    }

    private async Task EndAfterAsync(ShapedOutput shaped, StreamEnd end)
    {
        await shaped.Done;
        _ended.TrySetResult(end);
    }
}

/// <summary>The settings and services that all streams share.</summary>
/// <param name="HeartbeatInterval">Real time between two HEARTBEAT events.</param>
/// <param name="BacklogBytesMax">Bytes that may be held back for a stream.</param>
/// <param name="Time">Real time.</param>
/// <param name="Fault">
/// Receives the first internal error. After one the server's answers cannot be trusted, so the host
/// ends the process.
/// </param>
/// <param name="Logger">The log.</param>
internal sealed record StreamContext(
    TimeSpan HeartbeatInterval,
    long BacklogBytesMax,
    TimeProvider Time,
    TaskCompletionSource<Exception> Fault,
    ILogger Logger)
{
    /// <summary>Calls and events that are kept for consoles.</summary>
    public TrafficLog Traffic { get; init; } = new(TimeProvider.System);

    /// <summary>The clock for flushing batched events. It is not <see cref="Time"/>, which a
    /// hosting program may pause.</summary>
    public TimeProvider HoldClock { get; init; } = TimeProvider.System;
}

internal enum StreamEnd
{
    /// <summary>The stream is open.</summary>
    None,

    /// <summary>The simulator ended the stream, after all events that it had sent.</summary>
    ByMaster,

    /// <summary>The client closed its connection, or only its sending side.</summary>
    ByClient,

    /// <summary>The client read its event stream too slowly and was disconnected.</summary>
    BehindBound,

    /// <summary>The event stream ended because an injected fault cut the connection.</summary>
    ByFault,

    /// <summary>The event stream ended because the server is stopping.</summary>
    ByShutdown,
}
