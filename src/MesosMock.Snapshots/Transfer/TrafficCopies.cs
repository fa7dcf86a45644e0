using System.Buffers.Binary;

namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes calls and events of the traffic for a remote console, property by
/// property.</summary>
internal static class TrafficCopies
{
    public static TrafficTotals Of(ViewCodec codec, TrafficTotals source) => new(
        codec.Number<long>(source.Calls),
        codec.Number<long>(source.Acknowledgements),
        codec.Number<long>(source.Events));

    public static TrafficRecord Of(ViewCodec codec, TrafficRecord? source) =>
        CopyRecord(codec, codec.HidesPrivateParts ? source?.WithoutPrivateParts() : source);

    public static RequestNote CopyRequestNote(ViewCodec codec, RequestNote? source) => new(
        codec.Number(source?.Kind),
        codec.Text(source?.Cause),
        codec.Text(source?.Remedy))
    {
        StreamId = codec.TextOrNull(source?.StreamId),
        Symptom = codec.Number(source?.Symptom),
    };

    public static WriteFailure CopyWriteFailure(ViewCodec codec, WriteFailure? source)
    {
        var shown = codec.HidesPrivateParts ? source?.WithoutPrivateParts() : source;
        return new(codec.Number(shown?.File), codec.Text(shown?.Path), codec.Text(shown?.Cause));
    }

    public static HeldMessageView Of(ViewCodec codec, HeldMessageView? source) => new(
        codec.Number(source?.Number),
        new(codec.Name(source?.FrameworkId.Value)),
        codec.Name(source?.FrameworkName),
        codec.Number(source?.Rule),
        codec.Number(source?.Since),
        CopyTrafficMessage(codec, source?.Message)
            ?? throw new FormatException("a held message is missing"))
    {
        TaskName = codec.TextOrNull(source?.TaskName),
        TaskHasTwin = codec.Flag(source?.TaskHasTwin),
    };

    public static BreakView CopyBreaks(ViewCodec codec, BreakView? source) => new(
        codec.List(source?.Breakpoints, CopyBreakpoint),
        codec.NumberOrNull(source?.Current),
        codec.Flag(source?.IsAtMessage));

    private static TrafficRecord CopyRecord(ViewCodec codec, TrafficRecord? source) => new()
    {
        Sequence = codec.Number(source?.Sequence),
        Missed = codec.Number(source?.Missed),
#pragma warning disable RS0030 // The time is only copied; no clock is read here.
        Time = new(codec.Number(source?.Time.UtcTicks), TimeSpan.Zero),
#pragma warning restore RS0030
        IsCall = codec.Flag(source?.IsCall),
        Path = codec.Text(source?.Path),
        StreamId = codec.TextOrNull(source?.StreamId),
        Framework = codec.TextOrNull(source?.Framework),
        Format = codec.Number(source?.Format),
        Size = codec.Number(source?.Size),
        Status = codec.Number(source?.Status),
        Answer = codec.Text(source?.Answer),
        Latency = codec.Number(source?.Latency),
        Headers = codec.List(source?.Headers, RecordCopies.Of),
        Body = codec.Memory(source?.Body ?? default),
        Message = CopyTrafficMessage(codec, source?.Message),
        Interference = codec.PartOrNull(source?.Interference, CopyInterference),
        Method = codec.TextOrNull(source?.Method),
        Target = codec.TextOrNull(source?.Target),
        Note = codec.PartOrNull(source?.Note, CopyRequestNote),
    };

    private static BreakpointView CopyBreakpoint(ViewCodec codec, BreakpointView? source) => new(
        codec.Number(source?.Number),
        codec.Text(source?.Expression),
        codec.Number(source?.Hits),
        codec.Number(source?.LostUpdates))
    {
        Title = codec.Text(source?.Title),
    };

    private static Interference CopyInterference(ViewCodec codec, Interference? source) => new(
        codec.Number(source?.Kind),
        codec.PartOrNull(source?.Rule, CopyFaultName))
    {
        IsAtBreakpoint = codec.Flag(source?.IsAtBreakpoint),
    };

    private static FaultName CopyFaultName(ViewCodec codec, FaultName? source) => new(
        codec.Number(source?.Number),
        codec.Text(source?.FaultId));

    private static TrafficMessage? CopyTrafficMessage(ViewCodec codec, TrafficMessage? source)
    {
        const int None = 0;
        const int OfScheduler = 1;
        const int ToScheduler = 2;
        const int OfOperator = 3;
        const int ToOperator = 4;
        const int Snapshot = 5;
        var kind = codec.Number<int>(source switch
        {
            null => None,
            TrafficMessage.OfScheduler => OfScheduler,
            TrafficMessage.ToScheduler => ToScheduler,
            TrafficMessage.OfOperator => OfOperator,
            TrafficMessage.ToOperator => ToOperator,
            _ => Snapshot,
        });

        // When deserializing there is no source object, so only the transferred kind says what
        // follows.
        return kind switch
        {
            OfScheduler => new TrafficMessage.OfScheduler(
                codec.Message((source as TrafficMessage.OfScheduler)?.Call)),
            ToScheduler => new TrafficMessage.ToScheduler(
                codec.Message((source as TrafficMessage.ToScheduler)?.Event)),
            OfOperator => new TrafficMessage.OfOperator(
                codec.Message((source as TrafficMessage.OfOperator)?.Call)),
            ToOperator => new TrafficMessage.ToOperator(
                codec.Message((source as TrafficMessage.ToOperator)?.Event)),
            Snapshot => new TrafficMessage.Snapshot(
                codec.Shared(Shapes.Cluster, (source as TrafficMessage.Snapshot)?.Cluster)),
            _ => null,
        };
    }
}

/// <summary>The header of a record in the snapshot format. All data is sent as records: an object
/// comes before the first one that refers to it, a snapshot after all its objects.</summary>
/// <param name="Kind">The number of a shape, or <see cref="Forgotten"/>.</param>
/// <param name="Number">The number of the object, by which later ones refer to it.</param>
/// <param name="Length">Bytes that follow.</param>
internal readonly record struct TransferRecord(byte Kind, int Number, int Length)
{
    public const int HeadSize = LengthOffset + sizeof(int);

    /// <summary>The kind of snapshot record that lists the object numbers that are no longer in
    /// use.</summary>
    public const byte Forgotten = 255;

    private const int NumberOffset = sizeof(byte);
    private const int LengthOffset = NumberOffset + sizeof(int);

    // The maximum length of a serialized snapshot record. A task or a list page is far smaller, but
    // a snapshot with many large calls and events is not.
    private const int LengthMax = 1 << 28;

    public static void Write(
        byte kind, int number, ReadOnlySpan<byte> content, ByteBuffer output)
    {
        output.Add([kind]);
        output.AddFixed(number);
        output.AddFixed(content.Length);
        output.Add(content);
    }

    public static TransferRecord Read(ReadOnlySpan<byte> head)
    {
        var kind = head[0];
        var number = BinaryPrimitives.ReadInt32LittleEndian(head[NumberOffset..]);
        var length = BinaryPrimitives.ReadInt32LittleEndian(head[LengthOffset..]);
        if (number < 0 || length < 0 || length > LengthMax)
        {
            throw new FormatException("this is no record of a cluster");
        }

        return new(kind, number, length);
    }
}
