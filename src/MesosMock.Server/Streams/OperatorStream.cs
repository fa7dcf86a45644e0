using MesosMock.Protocol.V1.Master;

namespace MesosMock.Server.Streams;

/// <summary>One operator's event stream. All operators' streams share the encoded events.</summary>
internal sealed class OperatorStream(
    string id, WireFormat format, RecordOutput output, StreamContext context)
    : EventStream(id, format, output, context)
{
    private const string Path = "/api/v1";

    private static readonly OperatorRecord HeartbeatRecord =
        new(new Event { Type = EventType.Heartbeat });

    // Marks the place of the cluster snapshot in the operator stream's queue.
    private static readonly OperatorRecord SnapshotPlaceholder =
        new(new Event { Type = EventType.Subscribed });

    // The cluster snapshot to send. Set before its placeholder is queued, and read once, when the
    // placeholder is dequeued.
    private ClusterView? _snapshot;

    // Written and read in the loop's turns only.
    private bool _hasBegun;

    /// <summary>What the ACLs allow the subscribed operator to see.</summary>
    public ViewRights Rights { get; init; } = ViewRights.All;

    protected override object Heartbeat => HeartbeatRecord;

    /// <summary>
    /// Begins the stream with a snapshot and a heartbeat
    /// (src/master/readonly_handler.cpp, Master::ReadOnlyHandler::subscribe).
    /// </summary>
    public void Begin(ClusterView cluster)
    {
        _hasBegun = true;
        _snapshot = cluster with { Rights = Rights };
        Enqueue(SnapshotPlaceholder);
        Enqueue(Heartbeat);
    }

    /// <summary>Sends events that are published after the stream began.</summary>
    public void Publish(OperatorRecord record)
    {
        if (_hasBegun && Rights.Filter(record.Event) is { } shown)
        {
            var isUnchanged = ReferenceEquals(shown, record.Event);
            Enqueue(isUnchanged ? record : new OperatorRecord(shown));
        }
    }

    protected override Task? WriteLong(object record)
    {
        // The only long record is the first one: the placeholder of the snapshot.
        var cluster = Interlocked.Exchange(ref _snapshot, null);
        return cluster is null ? null : WriteAsync(cluster);
    }

    protected override ReadOnlyMemory<byte> Encode(object record, RecordBuffer buffer)
    {
        var shared = (OperatorRecord)record;
        var frame = shared.In(Format);
        LogTraffic(frame.Length, new TrafficMessage.ToOperator(shared.Event));
        return frame;
    }

    protected override string TextOf(object record) =>
        WireText.ForLog(((OperatorRecord)record).Event);

    protected override bool IsFirst(object record) => false; // the snapshot is first

    private async Task WriteAsync(ClusterView cluster)
    {
        // Switch threads: encoding the cluster snapshot takes long, and the calling thread has
        // other clients to answer.
        await Task.Yield();
        using var held = new BacklogPart(Backlog);
        var size = await new SnapshotRecord(cluster, Format, held).WriteAsync(SendAsync);
        LogTraffic(size, new TrafficMessage.Snapshot(cluster));
    }

    private void LogTraffic(long size, TrafficMessage message) =>
        ReserveTrafficLog()?.Add(new TrafficRecord
        {
            Path = Path,
            StreamId = Id,
            Format = Format,
            Size = (int)Math.Min(size, int.MaxValue),
            Message = message,
        });
}
