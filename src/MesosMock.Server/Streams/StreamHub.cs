using System.Collections.Concurrent;
using MesosMock.Protocol.V1.Scheduler;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Streams;

/// <summary>
/// All open streams by id. Passes the simulator's effects to them, called by one thread at a time.
/// </summary>
internal sealed class StreamHub(ILogger logger)
{
    private readonly ConcurrentDictionary<string, EventStream> _streams = new();
    private readonly Lock _changing = new();

    // The streams for which the current turn of the loop has queued something.
    private readonly List<EventStream> _touched = [];

    // The array is replaced as a whole, so that publishing an event needs no lock.
    private volatile OperatorStream[] _operators = [];
    private volatile bool _isStopped;
    private volatile bool _asksBeforeSubscribe;
    private volatile bool _asksBeforeRead;

    /// <summary>Whether the server must ask the simulator about injected faults before it answers a
    /// SUBSCRIBE.</summary>
    public bool AsksBeforeSubscribe => _asksBeforeSubscribe;

    /// <summary>Whether the server must ask the simulator about injected faults before it answers a
    /// read request.</summary>
    public bool AsksBeforeRead => _asksBeforeRead;

    /// <summary>Registers an event stream before its first command reaches the simulator. If the
    /// server is stopping, the stream is ended at once.</summary>
    public void Add(EventStream stream)
    {
        _streams[stream.Id] = stream;
        if (stream is OperatorStream watching)
        {
            lock (_changing)
            {
                _operators = [.. _operators, watching];
            }
        }

        if (_isStopped)
        {
            stream.Finish(StreamEnd.ByShutdown);
        }
    }

    public int Count => _streams.Count;

    /// <summary>Events that wait for their encoding, on all streams.</summary>
    public long EventsWaiting => _streams.Sum(stream => (long)stream.Value.EventsWaiting);

    /// <summary>The name of the framework that is subscribed on an event stream; null if there is
    /// none.</summary>
    public string? FrameworkOf(string? streamId) => FindScheduler(streamId ?? "")?.Framework;

    /// <summary>Whether the socket's send buffer is full on a scheduler's event stream.</summary>
    public bool IsStalled(string streamId) => FindScheduler(streamId)?.IsStalled == true;

    /// <summary>Whether a scheduler has closed a stream that the simulator still considers
    /// open.</summary>
    public bool IsClosedByClient(string streamId)
    {
        var stream = FindScheduler(streamId);
        return stream is null || stream.IsClosedByClient;
    }

    public void Remove(EventStream stream)
    {
        _streams.TryRemove(stream.Id, out _);
        lock (_changing)
        {
            _operators = Array.FindAll(_operators, watching => watching != stream);
        }
    }

    /// <summary>Ends all event streams gracefully, including those that are added later.</summary>
    /// <returns>A task that completes when the streams have written their last events. It does not
    /// wait for a client, and so not for a stream that a fault has shaped.</returns>
    public Task StopAsync()
    {
        _isStopped = true;
        foreach (var (_, stream) in _streams)
        {
            stream.Finish(StreamEnd.ByShutdown);
        }

        return Task.WhenAll(
            _streams.Values.Where(stream => !stream.IsShaped).Select(stream => stream.Ended));
    }

    /// <summary>Applies one simulator effect to the event streams, without blocking.</summary>
    public void Take(Effect effect)
    {
        switch (effect)
        {
            case Effect.Send send when FindScheduler(send.StreamId) is { } stream:
                stream.Send(send.Event);
                Touch(stream);
                break;
            case Effect.Snapshot snapshot when Find(snapshot.StreamId) is OperatorStream watching:
                watching.Begin(snapshot.Cluster);
                Touch(watching);
                break;
            case Effect.Publish { Event: var @event }:
                Publish(new OperatorRecord(@event));
                break;
            case Effect.SendDamaged send when FindScheduler(send.StreamId) is { } stream:
                stream.Send(new DamagedEvent(send.Event, send.Damage));
                Touch(stream);
                break;
            case Effect.Shape shape when FindScheduler(shape.StreamId) is { } stream:
                stream.Change(shape);
                Touch(stream);
                break;
            case Effect.Cut cut:
                FindScheduler(cut.StreamId)?.BreakOff(cut.How);
                break;
            case Effect.AskBeforeSubscribe ask:
                _asksBeforeSubscribe = ask.IsWanted;
                break;
            case Effect.AskBeforeRead ask:
                _asksBeforeRead = ask.IsWanted;
                break;
            case Effect.Fault fault:
                logger.FaultHappened(fault.Rule, fault.FaultId, fault.Moment, fault.Subject);
                break;
            case Effect.EndStream end:
                Find(end.StreamId)?.Finish(StreamEnd.ByMaster);
                break;
            case Effect.SendToExecutor send when Find(send.StreamId) is ExecutorStream executor:
                executor.Send(send.Event);
                Touch(executor);
                break;
            case Effect.EndExecutorStream end:
                Find(end.StreamId)?.Finish(StreamEnd.ByMaster);
                break;
            case Effect.Note { PublicText: not null } note:
                logger.MasterWarnsOwner(note.Text);
                break;
            case Effect.Note { Level: NoteLevel.Warning } note:
                logger.MasterWarns(note.Text);
                break;
            case Effect.Note note:
                logger.MasterNotes(note.Text);
                break;
        }
    }

    /// <summary>Shows consoles an event that a fault keeps from its framework.</summary>
    public void ShowIntercepted(string? streamId, Event message, Interference interference) =>
        FindScheduler(streamId ?? "")?.ShowIntercepted(message, interference);

    /// <summary>Starts to send the events that this turn has queued.</summary>
    /// <returns>The last write, which the caller has to run; null if there is none.</returns>
    public IThreadPoolWorkItem? EndTurn()
    {
        IThreadPoolWorkItem? leftToCaller = null;
        foreach (var stream in _touched)
        {
            stream.IsTouched = false;

            // Only operators' events are delayed for batching, since schedulers wait for theirs.
            if (stream is OperatorStream && stream.TryHold())
            {
                continue;
            }

            if (stream.Pump() is { } writing)
            {
                // The calling thread writes only one stream itself, so the previous stream's write
                // goes to the thread pool.
                StartInPool(leftToCaller);
                leftToCaller = writing;
            }
        }

        _touched.Clear();
        return leftToCaller;
    }

    private static void StartInPool(IThreadPoolWorkItem? writing)
    {
        if (writing is not null)
        {
            ThreadPool.UnsafeQueueUserWorkItem(writing, preferLocal: true);
        }
    }

    /// <summary>Marks a stream to be written once the turn is over.</summary>
    private void Touch(EventStream stream)
    {
        if (!stream.IsTouched)
        {
            stream.IsTouched = true;
            _touched.Add(stream);
        }
    }

    /// <summary>Finds an open event stream; null if its client has disconnected, which the
    /// simulator may not know yet.</summary>
    private EventStream? Find(string streamId) => _streams.GetValueOrDefault(streamId);

    private SchedulerStream? FindScheduler(string streamId) => Find(streamId) as SchedulerStream;

    private void Publish(OperatorRecord record)
    {
        foreach (var watching in _operators)
        {
            watching.Publish(record);
            Touch(watching);
        }
    }
}
