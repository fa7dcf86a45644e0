namespace MesosMock.Simulation.Faults;

/// <summary>
/// How the active fault rules alter event streams. Each rule adds its own change, and the server
/// gets their combination whenever one is added or removed. Open streams change at once.
/// </summary>
internal sealed class StreamFaults(Simulator simulator)
{
    private readonly Dictionary<string, List<Change>> _changes = [];

    /// <summary>Whether no fault rule changes any event stream.</summary>
    public bool IsEmpty => _changes.Count == 0;

    /// <summary>Whether a stream is open and no event gets through.</summary>
    public bool IsSilent(string? streamId) =>
        streamId is not null
        && _changes.TryGetValue(streamId, out var changes)
        && changes.Exists(Silences);

    /// <summary>Sets how a fault rule changes a stream, replacing that rule's earlier
    /// change.</summary>
    public void Set(string streamId, FaultRule rule, Func<StreamShape, StreamShape> change)
    {
        if (!_changes.TryGetValue(streamId, out var changes))
        {
            changes = [];
            _changes.Add(streamId, changes);
        }

        changes.RemoveAll(existing => existing.Rule == rule);
        changes.Add(new Change(rule, change));
        Send(streamId, changes);
    }

    /// <summary>Removes the change that a fault rule made to a stream.</summary>
    public void Clear(string streamId, FaultRule rule)
    {
        if (_changes.TryGetValue(streamId, out var changes)
            && changes.RemoveAll(existing => existing.Rule == rule) > 0)
        {
            Send(streamId, changes);
        }
    }

    /// <summary>Removes the changes that a fault rule made to all streams.</summary>
    public void Clear(FaultRule rule)
    {
        foreach (var streamId in _changes.Keys.Order(StringComparer.Ordinal).ToArray())
        {
            Clear(streamId, rule);
        }
    }

    /// <summary>Forgets the faults of an event stream that has ended.</summary>
    public void Forget(string streamId) => _changes.Remove(streamId);

    private static bool Silences(Change change) => change.Apply(StreamShape.Usual).IsSilent;

    private void Send(string streamId, List<Change> changes)
    {
        if (changes.Count == 0)
        {
            _changes.Remove(streamId);
        }

        var shape = StreamShape.Usual;
        foreach (var change in changes)
        {
            shape = change.Apply(shape);
        }

        // Attribute the stream's change to the fault rule that silences it, or else to the newest
        // one.
        var mainChange = changes.Find(Silences) ?? changes.LastOrDefault();
        var rule = mainChange?.Rule;
        simulator.Emit(new Effect.Shape(streamId, shape)
        {
            Rule = rule is null ? null : new FaultName(rule.Number, rule.Definition.Id),
        });
    }

    private sealed record Change(FaultRule Rule, Func<StreamShape, StreamShape> Apply);
}

/// <summary>How faults delay, split or drop an event stream's RecordIO records. The default changes
/// nothing.</summary>
internal sealed record StreamShape
{
    /// <summary>No stream fault: each RecordIO record is written immediately, as one HTTP
    /// chunk.</summary>
    public static StreamShape Usual { get; } = new();

    /// <summary>Whether nothing is written; events wait until the silence ends.</summary>
    public bool IsSilent { get; init; }

    /// <summary>Whether heartbeats are written although the stream is silent.</summary>
    public bool KeepsHeartbeats { get; init; }

    /// <summary>Whether events of a silent stream are dropped instead of waiting.</summary>
    public bool Discards { get; init; }

    /// <summary>Whether the stream omits heartbeats but still carries other events.</summary>
    public bool DropsHeartbeats { get; init; }

    /// <summary>The delay of every RecordIO record of the stream.</summary>
    public TimeSpan Latency { get; init; }

    /// <summary>The largest random change of a record's delay, in both directions.</summary>
    public TimeSpan Jitter { get; init; }

    /// <summary>The additional delay of heartbeats.</summary>
    public TimeSpan HeartbeatDelay { get; init; }

    /// <summary>The most bytes per second; null for no limit.</summary>
    public int? BytesPerSecond { get; init; }

    /// <summary>How records are cut into chunks.</summary>
    public StreamSplit Split { get; init; }

    /// <summary>The size in bytes of each piece when RecordIO records are split into equal
    /// pieces.</summary>
    public int PieceBytes { get; init; } = 1;

    /// <summary>The delay between two pieces of a split RecordIO record.</summary>
    public TimeSpan PieceGap { get; init; }

    /// <summary>How many RecordIO records are batched into one HTTP chunk.</summary>
    public int Coalesce { get; init; } = 1;
}

/// <summary>How a fault breaks an event stream's connection.</summary>
internal enum StreamCut
{
    /// <summary>The connection is reset: TCP RST.</summary>
    Rst,

    /// <summary>The connection is closed without the last chunk: TCP FIN.</summary>
    Fin,

    /// <summary>The connection is reset in the middle of a RecordIO record.</summary>
    MidRecord,
}

/// <summary>Where a record is cut into chunks.</summary>
internal enum StreamSplit
{
    /// <summary>The record is not split.</summary>
    None,

    /// <summary>A RecordIO record is split into pieces of one size.</summary>
    Bytes,

    /// <summary>A RecordIO record is split into pieces of changing size.</summary>
    Random,

    /// <summary>A RecordIO record is split in the middle of its length line, and after that
    /// line.</summary>
    InsideLength,

    /// <summary>A RecordIO record is split in the middle of a multi-byte character, or of its
    /// body.</summary>
    InsideUtf8,
}

/// <summary>How the bytes of one record are corrupted.</summary>
/// <param name="Kind">The kind of corruption.</param>
/// <param name="Place">Where in the record: a share of its length, 0 to 1.</param>
internal sealed record RecordDamage(RecordDamageKind Kind, double Place)
{
    /// <summary>The byte offset at which a RecordIO record is corrupted; null to use the relative
    /// position.</summary>
    public int? Bytes { get; init; }
}

/// <summary>Ways in which the bytes of a record are corrupted or changed.</summary>
internal enum RecordDamageKind
{
    /// <summary>The length line has a larger number than the body has bytes.</summary>
    WrongLength,

    /// <summary>The length line is not a number.</summary>
    LengthNotDigits,

    /// <summary>The body is invalid JSON, or begins with an invalid protobuf tag.</summary>
    BrokenBody,

    /// <summary>The body has bytes that are not UTF-8 text.</summary>
    BrokenText,

    /// <summary>One bit of the body is flipped.</summary>
    BitFlip,

    /// <summary>The connection closes in the middle of the RecordIO record.</summary>
    Truncated,

    /// <summary>The message has an unknown field; that is allowed.</summary>
    UnknownField,

    /// <summary>A known field is null, which means the same as a missing one.</summary>
    NullField,

    /// <summary>The message is an event of an unknown type; that is allowed.</summary>
    UnknownType,
}
