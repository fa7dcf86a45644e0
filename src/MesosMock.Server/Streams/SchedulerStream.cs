using System.Net.Sockets;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Server.Streams;

/// <summary>One scheduler's event stream; its id is the <c>Mesos-Stream-Id</c>.</summary>
internal sealed class SchedulerStream(
    string id, WireFormat format, RecordOutput output, StreamContext context)
    : EventStream(id, format, output, context)
{
    private const string Path = ApiPaths.Scheduler;

    /// <summary>The name of the framework; null if it is not known.</summary>
    public string? Framework { get; init; }

    /// <summary>Where the scheduler reaches the mock; null if that is as configured.</summary>
    public ClientAddress? Address { get; init; }

    /// <summary>The socket of the stream's connection; null if it has none of its own.</summary>
    public Socket? Socket { get; init; }

    /// <summary>Whether the socket's send buffer is full because the scheduler does not read its
    /// event stream.</summary>
    public bool IsStalled
    {
        get
        {
            try
            {
                return Socket is not null && !Socket.Poll(0, SelectMode.SelectWrite);
            }
            catch (Exception error) when (error is ObjectDisposedException or SocketException)
            {
                // The client is gone, and the simulator is about to be notified.
                return false;
            }
        }
    }

    /// <summary>
    /// Whether the client has closed the connection, even if the web server has not noticed yet.
    /// </summary>
    public bool IsClosedByClient
    {
        get
        {
            try
            {
                if (Ended.IsCompleted)
                {
                    return true;
                }

                // A client sends nothing after SUBSCRIBE, so a readable socket means that it has
                // closed the connection.
                return Socket is not null && Socket.Poll(0, SelectMode.SelectRead);
            }
            catch (Exception error) when (error is ObjectDisposedException or SocketException)
            {
                // The web server has already noticed the client's disconnect and closed the socket.
                return true;
            }
        }
    }

    protected override object Heartbeat { get; } = new Event { Type = EventType.Heartbeat };

    /// <summary>Queues an event; dropped if the stream is over.</summary>
    public void Send(Event @event) => Enqueue(WithClientAddress(@event));

    /// <summary>Queues an event whose bytes are corrupted.</summary>
    public void Send(DamagedEvent damaged) =>
        Enqueue(damaged with { Event = WithClientAddress(damaged.Event) });

    /// <summary>Adds an event that a fault has kept from its framework to the consoles' traffic
    /// log.</summary>
    public void ShowIntercepted(Event @event, Interference interference) =>
        ReserveTrafficLog()?.Add(RecordOf(@event) with { Interference = interference });

    protected override ReadOnlyMemory<byte> Encode(object record, RecordBuffer buffer)
    {
        buffer.Clear();
        WireCodec.Write(EventOf(record), Format, buffer);
        var damaged = record as DamagedEvent;
        var frame = damaged is null
            ? buffer.Frame()
            : RecordCorrupter.Corrupt(buffer.Body, damaged.Damage, Format);
        if (ReserveTrafficLog() is { } traffic)
        {
            traffic.Add(RecordOf(EventOf(record)) with
            {
                Size = frame.Length,
                Body = damaged is null ? default : frame.ToArray(),
                Interference = FindInterference(record),
            });
        }

        return frame;
    }

    protected override string TextOf(object record) => WireText.ForLog(EventOf(record));

    protected override bool IsFirst(object record) =>
        EventOf(record).Type == EventType.Subscribed;

    /// <summary>How a fault interferes with an outgoing event; null if none does.</summary>
    private Interference? FindInterference(object record)
    {
        if (Shape is { } shape)
        {
            var isHeartbeat = ReferenceEquals(record, Heartbeat);
            if (Interference.Of(shape.Form, shape.Rule, isHeartbeat) is { } interference)
            {
                return interference;
            }
        }

        return record is DamagedEvent
            ? new Interference(InterferenceKind.Corrupted, Rule: null)
            : null;
    }

    private Event WithClientAddress(Event @event) =>
        Address is null ? @event : Address.Adapt(@event);

    private TrafficRecord RecordOf(Event @event) => new()
    {
        Path = Path,
        StreamId = Id,
        Framework = Framework,
        Format = Format,
        Message = new TrafficMessage.ToScheduler(@event),
    };

    private static Event EventOf(object record) =>
        record is DamagedEvent damaged ? damaged.Event : (Event)record;
}

/// <summary>An event whose bytes are corrupted when it is sent.</summary>
internal sealed record DamagedEvent(Event Event, RecordDamage Damage);
