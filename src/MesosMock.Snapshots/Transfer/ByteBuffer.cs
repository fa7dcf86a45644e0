using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace MesosMock.Snapshots.Transfer;

/// <summary>A buffer for bytes, whose memory is reused.</summary>
internal sealed class ByteBuffer
{
    private const int VarintSizeMax = 10;
    private const int Utf8BytesPerCharMax = 3;

    private readonly ArrayBufferWriter<byte> _bytes = new();

    public int Length => _bytes.WrittenCount;

    public ReadOnlySpan<byte> Span => _bytes.WrittenSpan;

    public ReadOnlyMemory<byte> Memory => _bytes.WrittenMemory;

    public void Clear() => _bytes.ResetWrittenCount();

    /// <summary>Appends a ZigZag varint: seven bits per byte, lowest first, so that small negative
    /// numbers are short too.</summary>
    public void Add(long value)
    {
        var room = _bytes.GetSpan(VarintSizeMax);

        // ZigZag encoding, as in protobuf, moves the sign to the lowest bit.
        var rest = (ulong)((value << 1) ^ (value >> 63));
        var count = 0;
        while (rest >= 0x80)
        {
            room[count++] = (byte)(rest | 0x80);
            rest >>= 7;
        }

        room[count++] = (byte)rest;
        _bytes.Advance(count);
    }

    public void AddFixed(int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(_bytes.GetSpan(sizeof(int)), value);
        _bytes.Advance(sizeof(int));
    }

    public void Add(double value)
    {
        BinaryPrimitives.WriteDoubleLittleEndian(_bytes.GetSpan(sizeof(double)), value);
        _bytes.Advance(sizeof(double));
    }

    public void Add(ReadOnlySpan<byte> bytes) => _bytes.Write(bytes);

    /// <summary>Appends a length-prefixed text to the buffer.</summary>
    public void Add(string text)
    {
        Add((long)Encoding.UTF8.GetByteCount(text));
        var room = _bytes.GetSpan(text.Length * Utf8BytesPerCharMax);
        var written = Encoding.UTF8.GetBytes(text, room);
        _bytes.Advance(written);
    }
}
