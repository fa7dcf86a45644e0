using System.Buffers;
using MesosMock.Protocol;
using MesosMock.Protocol.V1.Master;
using MasterCall = MesosMock.Protocol.V1.Master.Call;
using MasterEvent = MesosMock.Protocol.V1.Master.Event;
using SchedulerCall = MesosMock.Protocol.V1.Scheduler.Call;
using SchedulerEvent = MesosMock.Protocol.V1.Scheduler.Event;

namespace MesosMock.Simulation.Views;

/// <summary>
/// One call or event on the wire. It refers to the message, which is immutable, and is only
/// described when a reader asks for it.
/// </summary>
internal sealed record TrafficRecord
{
    /// <summary>The number of the captured call or event, from 1. A call is numbered at its reply,
    /// after the events it caused.</summary>
    public long Sequence { get; init; }

    /// <summary>How many calls and events before this one the traffic capture counted but did not
    /// keep.</summary>
    public long Missed { get; init; }

    /// <summary>When a call came or an event was sent; real time.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Whether a client sent the message; otherwise the master did.</summary>
    public bool IsCall { get; init; }

    /// <summary>The path of the request; for an event, that of its stream.</summary>
    public string Path { get; init; } = "";

    /// <summary>The id of the message's stream; null if there is none.</summary>
    public string? StreamId { get; init; }

    /// <summary>The name of the stream's framework; null if it is not known.</summary>
    public string? Framework { get; init; }

    /// <summary>The message's encoding.</summary>
    public WireFormat Format { get; init; }

    /// <summary>The size on the wire in bytes; for a call, after decompression.</summary>
    public int Size { get; init; }

    /// <summary>The status of the reply to a call; 0 for events.</summary>
    public int Status { get; init; }

    /// <summary>The text of the reply to a call; may be empty.</summary>
    public string Answer { get; init; } = "";

    /// <summary>Time from receiving a call's body to replying; zero for events.</summary>
    public TimeSpan Latency { get; init; }

    /// <summary>The headers of a call's request.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Headers { get; init; } = [];

    /// <summary>
    /// The first bytes of a call's body as received, or all of a corrupted event; empty for other
    /// events, whose bytes follow from the message.
    /// </summary>
    public ReadOnlyMemory<byte> Body { get; init; }

    /// <summary>The decoded call or event; null for a call that could not be parsed.</summary>
    public TrafficMessage? Message { get; init; }

    /// <summary>What a fault did to the message; null for nothing.</summary>
    internal Interference? Interference { get; init; }

    /// <summary>The method of a call's request; null for events.</summary>
    internal string? Method { get; init; }

    /// <summary>The path and the query of a call as they were sent; null for events.</summary>
    internal string? Target { get; init; }

    /// <summary>What is wrong with a call; null if the server has noted nothing.</summary>
    internal RequestNote? Note { get; init; }

    /// <summary>The size of <see cref="Message"/>; 0 without one. <see cref="Size"/> may then be a
    /// number that the client has only announced.</summary>
    internal int CountMessageBytes() => Message is null ? 0 : Size;

    /// <summary>About how much memory the record keeps alive.</summary>
    internal long CountBytes()
    {
        long characters = Path.Length + Answer.Length + (Target?.Length ?? 0);
        for (var i = 0; i < Headers.Count; i++)
        {
            characters += Headers[i].Key.Length + Headers[i].Value.Length;
        }

        return (long)CountMessageBytes() + Body.Length + (sizeof(char) * characters);
    }
}

/// <summary>The number of calls and events since the capture of traffic began, kept or
/// not.</summary>
/// <param name="Calls">Messages that clients sent.</param>
/// <param name="Acknowledgements">The calls that acknowledge an update.</param>
/// <param name="Events">Messages that the master sent.</param>
internal readonly record struct TrafficTotals(long Calls, long Acknowledgements, long Events)
{
    /// <summary>The total number of calls and events.</summary>
    public long Messages => Calls + Events;

    /// <summary>Adds two totals of calls and events.</summary>
    public static TrafficTotals operator +(TrafficTotals one, TrafficTotals other) => new(
        one.Calls + other.Calls,
        one.Acknowledgements + other.Acknowledgements,
        one.Events + other.Events);
}

/// <summary>A captured call or event of any type: a closed set of cases.</summary>
internal abstract class TrafficMessage
{
    private TrafficMessage()
    {
    }

    /// <summary>The call or event as a journal entry; created anew each time.</summary>
    public abstract JournalEntry Describe();

    /// <summary>The uuid of an update or its acknowledgement; null for others.</summary>
    public virtual Bytes? UpdateUuid => null;

    /// <summary>The ids of the tasks in the message, in order.</summary>
    public virtual IEnumerable<string> TaskIds =>
        Describe().Task is { } task ? [task] : [];

    /// <summary>Encodes the call or event, including the default field values that a master
    /// writes.</summary>
    public abstract byte[] Encode(WireFormat format);

    private static byte[] ToBytes<T>(T message, WireFormat format)
        where T : IWireMessage<T>
    {
        var buffer = new ArrayBufferWriter<byte>();
        WireCodec.Write(message, format, buffer);
        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>A scheduler's call.</summary>
    public sealed class OfScheduler(SchedulerCall call) : TrafficMessage
    {
        internal SchedulerCall Call => call;

        /// <inheritdoc/>
        public override Bytes? UpdateUuid => call.Acknowledge?.Uuid;

        /// <inheritdoc/>
        public override IEnumerable<string> TaskIds => call switch
        {
            { Accept: { } accept } =>
                TaskNames.LaunchedBy(accept).Select(task => task.TaskId.Value),
            { Reconcile: { } reconcile } => reconcile.Tasks.Select(task => task.TaskId.Value),
            _ => base.TaskIds,
        };

        /// <inheritdoc/>
        public override JournalEntry Describe() =>
            CommandEntries.OfCall(call, call.Subscribe?.FrameworkInfo.Name);

        /// <inheritdoc/>
        public override byte[] Encode(WireFormat format) => ToBytes(call, format);
    }

    /// <summary>An event for a scheduler.</summary>
    public sealed class ToScheduler(SchedulerEvent message) : TrafficMessage
    {
        internal SchedulerEvent Event => message;

        /// <inheritdoc/>
        public override Bytes? UpdateUuid => message.Update?.Status.Uuid;

        /// <summary>The uuid with which an agent resends the update; null for other
        /// events.</summary>
        internal Bytes? ResentUuid =>
            UpdateUuid ?? message.UpdateOperationStatus?.Status.Uuid?.Value;

        /// <inheritdoc/>
        public override JournalEntry Describe() => EventEntries.Of(message, null);

        /// <inheritdoc/>
        public override byte[] Encode(WireFormat format) => ToBytes(message, format);
    }

    /// <summary>An operator's call.</summary>
    public sealed class OfOperator(MasterCall call) : TrafficMessage
    {
        internal MasterCall Call => call;

        /// <inheritdoc/>
        public override JournalEntry Describe() => CommandEntries.Of(call);

        /// <inheritdoc/>
        public override byte[] Encode(WireFormat format) => ToBytes(call, format);
    }

    /// <summary>An event for operators.</summary>
    public sealed class ToOperator(MasterEvent message) : TrafficMessage
    {
        internal MasterEvent Event => message;

        /// <inheritdoc/>
        public override JournalEntry Describe() => EventEntries.Of(message);

        /// <inheritdoc/>
        public override byte[] Encode(WireFormat format) => ToBytes(message, format);
    }

    /// <summary>The first event for an operator: the cluster's state, encoded anew each time it is
    /// read.</summary>
    public sealed class Snapshot(ClusterView cluster) : TrafficMessage
    {
        internal ClusterView Cluster => cluster;

        /// <inheritdoc/>
        public override JournalEntry Describe() =>
            EventEntries.Of(new MasterEvent { Type = EventType.Subscribed });

        /// <inheritdoc/>
        public override byte[] Encode(WireFormat format) =>
            ToBytes(OperatorEvents.Subscribed(cluster, format), format);
    }
}
