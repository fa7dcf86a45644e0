using System.Text;
using System.Threading.Channels;

namespace MesosMock.Server.Streams;

/// <summary>
/// Writes an event stream's records as a fault demands: late, in pieces, or not at all. After its
/// first such fault a stream always writes through this class, to keep the order.
/// </summary>
/// <remarks>
/// The bytes held back are limited by <see cref="MasterServerOptions.StreamBacklogBytesMax"/>;
/// above that limit the stream is cut, as for a client that reads too slowly.
/// </remarks>
internal sealed class ShapedOutput
{
    private readonly Channel<Item> _items = Channel.CreateUnbounded<Item>(
        new UnboundedChannelOptions { SingleReader = true });

    // The queue keeps its order: a random delay never lets a RecordIO record or a piece overtake
    // another.
    private readonly Queue<Piece> _scheduled = new();
    private readonly Queue<ReadOnlyMemory<byte>> _silenced = new();
    private readonly List<ReadOnlyMemory<byte>> _gathered = [];
    private readonly RecordOutput _output;
    private readonly StreamContext _context;
    private readonly Action<StreamEnd> _finish;
    private readonly long _start;
    private StreamShape _shape = StreamShape.Usual;
    private TimeSpan _nextPieceDue;
    private long _bytesHeld;
    private long _recordCount;
    private bool _isEnding;
    private bool _isAbandoned;

    public ShapedOutput(RecordOutput output, StreamContext context, Action<StreamEnd> finish)
    {
        _output = output;
        _context = context;
        _finish = finish;
        _start = context.Time.GetTimestamp();
        Done = Task.Run(RunAsync);
    }

    /// <summary>Completes when nothing more will be written.</summary>
    public Task Done { get; }

    private TimeSpan Now => _context.Time.GetElapsedTime(_start);

    /// <summary>Queues a RecordIO record without copying it, so the caller must not reuse the
    /// buffer.</summary>
    public void Write(ReadOnlyMemory<byte> record, bool isHeartbeat)
    {
        // A single record is exempt from the limit on held bytes, however long it is.
        var bytesHeld = Hold(record.Length);
        if (bytesHeld > _context.BacklogBytesMax && HoldsOthersThan(record))
        {
            _finish(StreamEnd.BehindBound);
            return;
        }

        _items.Writer.TryWrite(new Item(record, isHeartbeat));
    }

    /// <summary>Changes at once how a fault delays, splits or drops records, also those that are
    /// held back.</summary>
    public void Change(StreamShape shape) => _items.Writer.TryWrite(new Item { Shape = shape });

    /// <summary>Ends the stream after the queued records are written. While a fault silences the
    /// stream, the end waits, too.</summary>
    public void End() => _items.Writer.TryWrite(new Item { IsEnd = true });

    /// <summary>Stops writing to the event stream, and drops the records still held back.</summary>
    public void Abandon()
    {
        Volatile.Write(ref _isAbandoned, true);
        _items.Writer.TryComplete();
    }

    /// <returns>The bytes that are held now.</returns>
    private long Hold(long bytes)
    {
        _output.Backlog?.Add(bytes);
        return Interlocked.Add(ref _bytesHeld, bytes);
    }

    private bool HoldsOthersThan(ReadOnlyMemory<byte> record) =>
        Interlocked.Read(ref _bytesHeld) > record.Length;

    private async Task RunAsync()
    {
        try
        {
            while (!Volatile.Read(ref _isAbandoned))
            {
                while (_items.Reader.TryRead(out var item))
                {
                    Process(item);
                }

                var mayHaveMore = await WriteNextAsync();
                if (!mayHaveMore)
                {
                    return;
                }
            }
        }
        catch (Exception error)
        {
            // No caller awaits the outcome of this task, so internal errors are reported here.
            _context.Fault.TrySetResult(error);
        }
        finally
        {
            Hold(-Interlocked.Read(ref _bytesHeld));
        }
    }

    /// <returns>Whether there is, or may be, more to do.</returns>
    private async ValueTask<bool> WriteNextAsync()
    {
        if (!_scheduled.TryPeek(out var next))
        {
            var isOver = _isEnding && !_shape.IsSilent;
            if (isOver)
            {
                return false;
            }

            return await _items.Reader.WaitToReadAsync();
        }

        var wait = next.Due - Now;
        if (wait > TimeSpan.Zero)
        {
            var more = _items.Reader.WaitToReadAsync().AsTask();
            var delay = Task.Delay(wait, _context.Time);
            await Task.WhenAny(more, delay);
            return true;
        }

        _scheduled.Dequeue();
        Hold(-next.Bytes.Length);
        var flush = await _output.WriteAsync(next.Bytes.Span);
        var isClientGone = flush.IsCompleted;
        if (isClientGone)
        {
            _finish(StreamEnd.ByClient);
            return false;
        }

        return true;
    }

    private void Process(Item item)
    {
        var passesSilence = item.IsHeartbeat && _shape.KeepsHeartbeats;
        if (item.IsEnd)
        {
            EnqueueGathered();
            _isEnding = true;
        }
        else if (item.Shape is { } shape)
        {
            ApplyShape(shape);
        }
        else if (_shape.IsSilent && !passesSilence)
        {
            Silence(item);
        }
        else if (item.IsHeartbeat && _shape.DropsHeartbeats)
        {
            Hold(-item.Record.Length);
        }
        else
        {
            Schedule(item.Record, item.IsHeartbeat);
        }
    }

    private void Silence(Item item)
    {
        // A heartbeat that is due while a fault silences the stream is dropped: a real master would
        // not send it later.
        if (_shape.Discards || item.IsHeartbeat)
        {
            Hold(-item.Record.Length);
        }
        else
        {
            _silenced.Enqueue(item.Record);
        }
    }

    private void ApplyShape(StreamShape shape)
    {
        _shape = shape;
        MakeAllPiecesDueNow();
        EnqueueGathered();
        if (shape.IsSilent)
        {
            return;
        }

        while (_silenced.TryDequeue(out var record))
        {
            Schedule(record, isHeartbeat: false);
        }
    }

    private void MakeAllPiecesDueNow()
    {
        _nextPieceDue = Now;
        var pieces = _scheduled.ToArray();
        _scheduled.Clear();
        foreach (var piece in pieces)
        {
            _scheduled.Enqueue(piece with { Due = _nextPieceDue });
        }
    }

    private void Schedule(ReadOnlyMemory<byte> record, bool isHeartbeat)
    {
        _recordCount++;
        var due = Now + ComputeDelay(isHeartbeat);
        if (due > _nextPieceDue)
        {
            _nextPieceDue = due;
        }

        if (_shape.Coalesce > 1)
        {
            Gather(record, isHeartbeat);
            return;
        }

        foreach (var piece in RecordSplitter.Split(record, _shape, _recordCount))
        {
            Enqueue(piece);
            _nextPieceDue += _shape.PieceGap;
        }
    }

    private TimeSpan ComputeDelay(bool isHeartbeat)
    {
        var delay = _shape.Latency;
        if (isHeartbeat)
        {
            delay += _shape.HeartbeatDelay;
        }

        if (_shape.Jitter > TimeSpan.Zero)
        {
            delay += _shape.Jitter * JitterFactorOf(_recordCount);
        }

        return delay > TimeSpan.Zero ? delay : TimeSpan.Zero;
    }

    /// <summary>A deterministic jitter factor from -1 to 1 for a RecordIO record's delay.</summary>
    private static double JitterFactorOf(long recordNumber)
    {
        const int HashBits = 64;
        const int FractionBits = 53; // the precision of a double
        var hash = RecordSplitter.Mix(recordNumber, 0);
        var topBits = hash >> (HashBits - FractionBits);
        var zeroToOne = topBits / (double)(1UL << FractionBits);
        return (2 * zeroToOne) - 1;
    }

    // When a fault batches records, a heartbeat flushes the batch, so that no record waits longer
    // than one heartbeat interval.
    private void Gather(ReadOnlyMemory<byte> record, bool isHeartbeat)
    {
        _gathered.Add(record);
        if (_gathered.Count >= _shape.Coalesce || isHeartbeat)
        {
            EnqueueGathered();
        }
    }

    private void EnqueueGathered()
    {
        if (_gathered.Count > 0)
        {
            byte[] joined = [.. _gathered.SelectMany(record => record.ToArray())];
            Enqueue(joined);
            _gathered.Clear();
        }
    }

    private void Enqueue(ReadOnlyMemory<byte> piece)
    {
        _scheduled.Enqueue(new Piece(piece, _nextPieceDue));
        if (_shape.BytesPerSecond is { } rate)
        {
            _nextPieceDue += TimeSpan.FromSeconds((double)piece.Length / rate);
        }
    }

    private readonly record struct Item(ReadOnlyMemory<byte> Record, bool IsHeartbeat)
    {
        public StreamShape? Shape { get; init; }

        public bool IsEnd { get; init; }
    }

    private readonly record struct Piece(ReadOnlyMemory<byte> Bytes, TimeSpan Due);
}

/// <summary>Splits RecordIO records into pieces as a stream fault demands.</summary>
internal static class RecordSplitter
{
    // The longest piece of a random split; with longer ones a small record would stay whole.
    private const int RandomPieceMax = 16;

    /// <summary>Splits a RecordIO record into consecutive pieces.</summary>
    public static IEnumerable<ReadOnlyMemory<byte>> Split(
        ReadOnlyMemory<byte> record, StreamShape shape, long number) => shape.Split switch
        {
            StreamSplit.Bytes => SplitEvery(record, _ => shape.PieceBytes),
            StreamSplit.Random => SplitEvery(record, offset => RandomPieceSize(number, offset)),
            StreamSplit.InsideLength => SplitLengthLine(record),
            StreamSplit.InsideUtf8 => SplitAt(record, InsideCharacter(record.Span)),
            _ => [record],
        };

    /// <summary>Hashes two numbers to evenly distributed bits, the same in every run.</summary>
    public static ulong Mix(long first, long second)
    {
        var value = ((ulong)first * 0x9E3779B97F4A7C15) ^ ((ulong)second * 0xC2B2AE3D27D4EB4F);
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }

    private static int RandomPieceSize(long recordNumber, int offset) =>
        1 + (int)(Mix(recordNumber, offset) % RandomPieceMax);

    private static List<ReadOnlyMemory<byte>> SplitLengthLine(ReadOnlyMemory<byte> record)
    {
        const int AfterFirstDigit = 1;
        var bodyStart = record.Span.IndexOf((byte)'\n') + 1;
        return SplitAt(record, AfterFirstDigit, bodyStart);
    }

    private static IEnumerable<ReadOnlyMemory<byte>> SplitEvery(
        ReadOnlyMemory<byte> record, Func<int, int> sizeAt)
    {
        for (var offset = 0; offset < record.Length;)
        {
            var size = Math.Min(sizeAt(offset), record.Length - offset);
            yield return record.Slice(offset, size);
            offset += size;
        }
    }

    private static List<ReadOnlyMemory<byte>> SplitAt(
        ReadOnlyMemory<byte> record, params ReadOnlySpan<int> cuts)
    {
        var pieces = new List<ReadOnlyMemory<byte>>();
        var from = 0;
        foreach (var cut in cuts)
        {
            if (cut > from && cut < record.Length)
            {
                pieces.Add(record[from..cut]);
                from = cut;
            }
        }

        pieces.Add(record[from..]);
        return pieces;
    }

    /// <summary>The offset at which to split a record: after the first byte of a multi-byte
    /// character, or else the record's middle.</summary>
    private static int InsideCharacter(ReadOnlySpan<byte> record)
    {
        const byte LeadByteMin = 0xC0;
        var first = record.IndexOfAnyInRange(LeadByteMin, byte.MaxValue);
        return first < 0 ? record.Length / 2 : first + 1;
    }
}

/// <summary>Corrupts the bytes of a RecordIO record, as the simulator decided.</summary>
internal static class RecordCorrupter
{
    // Added to the record's length, so that the client also reads a part of the next record.
    private const int Excess = 7;

    // A byte that is never valid in UTF-8. As a tag of protobuf it has an invalid wire type.
    private const byte NotUtf8 = 0xFF;

    // The byte that makes an event invalid JSON: a square bracket in place of the closing brace.
    private const byte NotJson = (byte)']';

    private static readonly byte[] UnknownJsonField =
        Encoding.UTF8.GetBytes("\"mesosmock_unknown\":{\"list\":[1,null,\"x\"]},");

    // A null field to inject into JSON events. Only MESSAGE events really have it; there the real
    // field follows, and the last occurrence wins.
    private static readonly byte[] NullJsonField =
        Encoding.UTF8.GetBytes("\"message\":null,");

    private static readonly byte[] UnknownJsonEvent =
        Encoding.UTF8.GetBytes("{\"type\":\"MESOSMOCK_UNKNOWN\"}");

    // Field 15000, varint 1; and field 1 (the type) with a number that no event has.
    private static readonly byte[] UnknownProtobufField = [0xC0, 0xA9, 0x07, 0x01];
    private static readonly byte[] UnknownProtobufEvent = [0x08, 0x8F, 0x4E];

    /// <summary>Frames an encoded event as a deliberately corrupt RecordIO record, including the
    /// length line.</summary>
    public static byte[] Corrupt(ReadOnlySpan<byte> body, RecordDamage damage, WireFormat format)
    {
        const int AfterBrace = 1;
        var isJson = format == WireFormat.Json;
        var lastIndex = Math.Max(0, body.Length - 1);
        var at = Math.Clamp((int)(damage.Place * body.Length), 0, lastIndex);
        return damage.Kind switch
        {
            RecordDamageKind.WrongLength => FrameWithLength($"{body.Length + Excess}", body),
            RecordDamageKind.LengthNotDigits => FrameWithLength($"{body.Length}x", body),
            RecordDamageKind.BrokenBody when isJson => Replace(body, body.Length - 1, NotJson),
            RecordDamageKind.BrokenBody => Replace(body, 0, NotUtf8),
            RecordDamageKind.BrokenText => Replace(body, at, NotUtf8),
            RecordDamageKind.BitFlip => Replace(body, at, (byte)(body[at] ^ 1)),
            RecordDamageKind.Truncated => Truncate(body, damage, at),
            RecordDamageKind.NullField when isJson => Insert(body, AfterBrace, NullJsonField),
            RecordDamageKind.NullField => Framed(body),
            RecordDamageKind.UnknownField when isJson =>
                Insert(body, AfterBrace, UnknownJsonField),
            RecordDamageKind.UnknownField => Insert(body, body.Length, UnknownProtobufField),
            _ => Framed(isJson ? UnknownJsonEvent : UnknownProtobufEvent),
        };
    }

    private static byte[] Truncate(ReadOnlySpan<byte> body, RecordDamage damage, int at)
    {
        var record = Framed(body);
        var bodyStart = record.Length - body.Length;
        var length = damage.Bytes ?? (bodyStart + at);
        var allButOneByte = record.Length - 1;
        var keptLength = Math.Clamp(length, min: 1, max: allButOneByte);
        return record[..keptLength];
    }

    private static byte[] Replace(ReadOnlySpan<byte> body, int at, byte value)
    {
        var copy = body.ToArray();
        copy[at] = value;
        return Framed(copy);
    }

    private static byte[] Insert(ReadOnlySpan<byte> body, int at, ReadOnlySpan<byte> what) =>
        Framed([.. body[..at], .. what, .. body[at..]]);

    private static byte[] Framed(ReadOnlySpan<byte> body) =>
        FrameWithLength($"{body.Length}", body);

    private static byte[] FrameWithLength(string length, ReadOnlySpan<byte> body) =>
        [.. Encoding.ASCII.GetBytes(length), (byte)'\n', .. body];
}
