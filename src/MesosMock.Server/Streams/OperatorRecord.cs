using System.Buffers;
using System.Text;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Server.Streams;

/// <summary>
/// One RecordIO record whose length is known and whose body is never in memory as a whole. A short
/// record is sent in one piece, like every record that was encoded in advance.
/// </summary>
internal sealed class RecordPieces : IChunkWriter
{
    /// <summary>The most bytes of a large operator event that are buffered before they are
    /// sent.</summary>
    public const int PieceMax = 1024 * 1024;

    private readonly ArrayBufferWriter<byte> _buffer = new();
    private readonly Func<ReadOnlyMemory<byte>, Task> _send;
    private readonly BacklogPart _held;
    private readonly long _length;
    private long _written;

    public RecordPieces(long length, Func<ReadOnlyMemory<byte>, Task> send, BacklogPart held)
    {
        _send = send;
        _held = held;
        var lengthLineBytes = Encoding.ASCII.GetBytes($"{length}\n", _buffer);
        _length = lengthLineBytes + length;
    }

    public IBufferWriter<byte> Buffer => _buffer;

    public long BytesAhead { get; set; }

    public ValueTask FlushAsync()
    {
        _held.Resize(_buffer.Capacity + BytesAhead);
        return _buffer.WrittenCount < PieceMax ? ValueTask.CompletedTask : new(SendAsync());
    }

    /// <summary>Sends the remaining buffered bytes.</summary>
    /// <returns>The bytes of the record, including the length line.</returns>
    /// <exception cref="InvalidOperationException">The body has another length.</exception>
    public async Task<long> CompleteAsync()
    {
        await SendAsync();
        if (_written != _length)
        {
            // If a record's size differed from its announced length, the client would misread the
            // following events.
            throw new InvalidOperationException($"{_written} bytes in a record of {_length}");
        }

        return _written;
    }

    private async Task SendAsync()
    {
        _written += _buffer.WrittenCount;
        await _send(_buffer.WrittenMemory);
        _buffer.ResetWrittenCount();
    }
}

/// <summary>
/// An event for operators' streams. It is encoded when the first stream writes it, once for each
/// format, however many streams there are.
/// </summary>
internal sealed class OperatorRecord(Event @event)
{
    // Concurrent threads may each encode the event, with the same result.
    private byte[]? _json;
    private byte[]? _protobuf;

    public Event Event => @event;

    /// <summary>The operator event, encoded and framed as a RecordIO record.</summary>
    public ReadOnlyMemory<byte> In(WireFormat format)
    {
        if (format == WireFormat.Json)
        {
            _json ??= Encode(@event, format);
            return _json;
        }

        _protobuf ??= Encode(@event, format);
        return _protobuf;
    }

    private static byte[] Encode(Event @event, WireFormat format)
    {
        using var buffer = RecordBuffer.Take();
        WireCodec.Write(@event, format, buffer);
        return buffer.Frame().ToArray();
    }
}

/// <summary>
/// SUBSCRIBED for an operator: one record that shows the whole cluster. It is encoded twice, to
/// measure it, since its length comes first, and to send it. It is never in memory as a whole.
/// </summary>
internal sealed class SnapshotRecord(ClusterView cluster, WireFormat format, BacklogPart held)
{
    private static readonly Event Head = new() { Type = EventType.Subscribed };

    private readonly AnswerPart.Message _body = LargeAnswers.Subscribed(cluster, format);

    /// <summary>Writes the operator event as a RecordIO record.</summary>
    /// <param name="send">Sends a piece; its memory is free when the task completes.</param>
    /// <returns>The record's length in bytes, including the length line.</returns>
    public Task<long> WriteAsync(Func<ReadOnlyMemory<byte>, Task> send) =>
        format == WireFormat.Json ? WriteJsonAsync(send) : WriteProtobufAsync(send);

    private async Task<long> WriteJsonAsync(Func<ReadOnlyMemory<byte>, Task> send)
    {
        var measured = new MeasuredPieces();
        await LargeJsonWriter.WriteAsync(Head, _body, measured);
        var pieces = new RecordPieces(measured.Length, send, held);
        await LargeJsonWriter.WriteAsync(Head, _body, pieces);
        return await pieces.CompleteAsync();
    }

    private async Task<long> WriteProtobufAsync(Func<ReadOnlyMemory<byte>, Task> send)
    {
        var writer = new LargeProtobufWriter();
        var length = await writer.MeasureAsync(Head, _body);
        var pieces = new RecordPieces(length, send, held);
        await writer.WriteAsync(Head, _body, pieces);
        return await pieces.CompleteAsync();
    }
}
