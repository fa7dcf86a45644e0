using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Text.Unicode;

namespace MesosMock.Protocol.Protobuf;

/// <summary>
/// Writes the proto2 binary encoding. A nested message has one byte reserved for its length, which
/// is nearly always enough; the content of a longer one is moved at its end. This avoids a pass
/// that computes sizes, but the bytes must be contiguous: in the buffer's own memory if they fit,
/// else in a rented array.
/// </summary>
internal ref struct ProtobufOutput
{
    private const int FirstSize = 1024;
    private const int VarintSizeMax = 10;
    private const int TagSizeMax = 5;
    private const int BytesPerCharMax = 3;

    private readonly IBufferWriter<byte> output;
    private byte[]? rented;
    private Span<byte> span;
    private int used;

    public ProtobufOutput(IBufferWriter<byte> output)
    {
        this.output = output;
        span = output.GetSpan(FirstSize);
    }

    public void Bool(int field, bool value) => VarintField(field, value ? 1UL : 0UL);

    public void Int32(int field, int value) => VarintField(field, (ulong)(long)value);

    public void Int64(int field, long value) => VarintField(field, (ulong)value);

    public void UInt32(int field, uint value) => VarintField(field, value);

    public void UInt64(int field, ulong value) => VarintField(field, value);

    public void Double(int field, double value)
    {
        Ensure(TagSizeMax + sizeof(double));
        Tag(field, WireType.Fixed64);
        BinaryPrimitives.WriteDoubleLittleEndian(span[used..], value);
        used += sizeof(double);
    }

    public void Bytes(int field, Bytes value)
    {
        Ensure(TagSizeMax + VarintSizeMax + value.Length);
        Tag(field, WireType.Length);
        Varint((ulong)value.Length);
        value.Span.CopyTo(span[used..]);
        used += value.Length;
    }

    /// <summary>Writes text; null, which only a default struct can hold, counts as empty.</summary>
    public void String(int field, string? value)
    {
        var text = value.AsSpan();
        Ensure(TagSizeMax + VarintSizeMax + (text.Length * BytesPerCharMax));
        Tag(field, WireType.Length);
        used++; // reserves a byte for the length
        var start = used;
        Utf8.FromUtf16(text, span[used..], out _, out var written);
        used += written;
        SetLength(start);
    }

    /// <summary>Starts a nested message; pass the result to <see cref="End"/>.</summary>
    public int Start(int field)
    {
        Ensure(TagSizeMax + 1);
        Tag(field, WireType.Length);
        used++; // reserves a byte for the length
        return used;
    }

    /// <summary>Ends the nested message that <see cref="Start"/> started.</summary>
    public void End(int start)
    {
        Ensure(VarintSizeMax);
        SetLength(start);
    }

    /// <summary>Commits all encoded bytes to the output buffer.</summary>
    public readonly void Flush()
    {
        if (rented is null)
        {
            output.Advance(used);
            return;
        }

        output.Write(span[..used]);
        ArrayPool<byte>.Shared.Return(rented);
    }

    /// <summary>Returns the rented array to the pool, and discards the bytes written.</summary>
    public readonly void Abandon() => ReturnRented();

    private readonly void ReturnRented()
    {
        if (rented is not null)
        {
            ArrayPool<byte>.Shared.Return(rented);
        }
    }

    /// <summary>Writes the length before the content. The content is moved if the length needs more
    /// than one byte.</summary>
    private void SetLength(int start)
    {
        var length = used - start;
        var lengthPosition = start - 1;
        if (length < 0x80)
        {
            span[lengthPosition] = (byte)length;
            return;
        }

        var movedStart = lengthPosition + VarintSize((uint)length);
        span[start..used].CopyTo(span[movedStart..]);
        used = lengthPosition;
        Varint((ulong)length);
        used += length;
    }

    private void VarintField(int field, ulong value)
    {
        Ensure(TagSizeMax + VarintSizeMax);
        Tag(field, WireType.Varint);
        Varint(value);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Tag(int field, WireType type) => Varint(((ulong)field << 3) | (uint)type);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Varint(ulong value)
    {
        while (value >= 0x80)
        {
            span[used++] = (byte)(value | 0x80);
            value >>= 7;
        }

        span[used++] = (byte)value;
    }

    // Each byte of a varint holds seven bits of the value.
    private static int VarintSize(uint value) =>
        ((int)uint.Log2(value) / 7) + 1;

    private void Ensure(int size)
    {
        if (span.Length - used < size)
        {
            Grow(size);
        }
    }

    private void Grow(int size)
    {
        var larger = ArrayPool<byte>.Shared.Rent(Math.Max(used + size, span.Length * 2));
        span[..used].CopyTo(larger);
        ReturnRented();
        rented = larger;
        span = larger;
    }
}
