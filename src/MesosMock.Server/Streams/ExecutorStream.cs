using MesosMock.Protocol.V1.Executor;

namespace MesosMock.Server.Streams;

/// <summary>The event stream of one real executor. The stream id is not sent to the
/// executor.</summary>
internal sealed class ExecutorStream(
    string id, WireFormat format, RecordOutput output, StreamContext context)
    : EventStream(id, format, output, context with { HeartbeatInterval = HeartbeatInterval })
{
    /// <summary>Mesos src/slave/constants.hpp, DEFAULT_EXECUTOR_HEARTBEAT_INTERVAL.</summary>
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromMinutes(30);

    protected override object Heartbeat { get; } = new Event { Type = EventType.Heartbeat };

    /// <summary>Queues an event; dropped if the stream is over.</summary>
    public void Send(Event @event) => Enqueue(@event);

    protected override ReadOnlyMemory<byte> Encode(object record, RecordBuffer buffer)
    {
        buffer.Clear();
        WireCodec.Write((Event)record, Format, buffer);
        return buffer.Frame();
    }

    protected override string TextOf(object record) => WireText.ForLog((Event)record);

    protected override bool IsFirst(object record) => ((Event)record).Type == EventType.Subscribed;
}
