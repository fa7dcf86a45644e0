using System.Buffers.Binary;
using System.Numerics;
using System.Text;

namespace MesosMock.Protocol.Protobuf;

/// <summary>
/// Reads the proto2 binary encoding. Every method returns whether it succeeded. None throws or
/// reads beyond the current message, and a length beyond the input allocates nothing.
/// </summary>
internal ref struct ProtobufInput
{
    /// <summary>The deepest nesting of messages; Google's parsers have the same limit.</summary>
    public const int DepthMax = 100;

    private const int TagSizeMax = 5;
    private const int VarintSizeMax = 10;

    // A tag has the wire type in its low three bits, and above them a field number from 1.
    private const int WireTypeMask = 0b111;
    private const int TagMin = 1 << 3;

    private readonly ReadOnlySpan<byte> input;
    private int position;
    private int end;
    private int depthLeft;
    private bool isRoot;
    private bool isBroken;

    public ProtobufInput(ReadOnlySpan<byte> input, int depthMax = DepthMax)
    {
        this.input = input;
        end = input.Length;
        depthLeft = depthMax;
        isRoot = true;
    }

    /// <summary>Starts reading a protobuf message. The outermost is the whole input; a nested one
    /// starts with its length.</summary>
    public bool TryEnter(out int outerEnd)
    {
        outerEnd = end;
        if (isRoot)
        {
            isRoot = false;
            return true;
        }

        if (depthLeft == 0 || !TryReadLength(out var length))
        {
            return false;
        }

        depthLeft--;
        end = position + length;
        return true;
    }

    /// <summary>Finishes reading a protobuf message; false if it was malformed.</summary>
    public bool TryLeave(int outerEnd)
    {
        end = outerEnd;
        depthLeft++;
        return !isBroken;
    }

    /// <summary>Reads the next tag; false at the message's end or if it is invalid.</summary>
    public bool TryReadTag(out uint tag)
    {
        tag = 0;
        if (position == end)
        {
            return false;
        }

        if (TryReadVarint(TagSizeMax, out var value)
            && value is >= TagMin and <= uint.MaxValue)
        {
            tag = (uint)value;
            return true;
        }

        isBroken = true;
        return false;
    }

    public bool TryRead(out string? value)
    {
        value = null;
        if (!TryReadLength(out var length))
        {
            return false;
        }

        value = Encoding.UTF8.GetString(input.Slice(position, length));
        position += length;
        return true;
    }

    public bool TryRead(out Bytes? value)
    {
        value = null;
        if (!TryReadLength(out var length))
        {
            return false;
        }

        value = new Bytes(input.Slice(position, length));
        position += length;
        return true;
    }

    public bool TryRead(out bool? value)
    {
        var isRead = TryReadVarint(VarintSizeMax, out var number);
        value = number != 0;
        return isRead;
    }

    /// <summary>Reads an integer of any type.</summary>
    public bool TryRead<T>(out T? value)
        where T : struct, IBinaryInteger<T>
    {
        var isRead = TryReadVarint(VarintSizeMax, out var number);
        value = T.CreateTruncating(number);
        return isRead;
    }

    public bool TryRead(out double? value)
    {
        value = null;
        if (end - position < sizeof(double))
        {
            return false;
        }

        value = BinaryPrimitives.ReadDoubleLittleEndian(input[position..]);
        position += sizeof(double);
        return true;
    }

    public bool TryAdd(ref RepeatedBuilder<string> items)
    {
        if (!TryRead(out string? item) || item is null)
        {
            return false;
        }

        items.Add(item);
        return true;
    }

    public bool TryAdd<T>(ref RepeatedBuilder<T> items)
        where T : IWireMessage<T>
    {
        if (!T.TryReadProtobuf(ref this, out var item))
        {
            return false;
        }

        items.Add(item);
        return true;
    }

    public bool TryAdd<T>(ref MapBuilder<T> entries)
        where T : struct, IMapEntry, IWireMessage<T>
    {
        if (!T.TryReadProtobuf(ref this, out var entry))
        {
            return false;
        }

        entries.Set(entry);
        return true;
    }

    /// <summary>Reads one varint item of a repeated field, and adds it to the list.</summary>
    /// <param name="items">The list that receives the item.</param>
    /// <param name="find">Maps the number to the item, or to null to leave it out.</param>
    public bool TryAdd<T>(ref RepeatedBuilder<T> items, Func<uint, T?> find)
        where T : struct
    {
        if (!TryRead(out uint? number))
        {
            return false;
        }

        if (find(number.GetValueOrDefault()) is { } item)
        {
            items.Add(item);
        }

        return true;
    }

    /// <summary>Reads the varint items of a packed repeated field.</summary>
    public bool TryAddPacked<T>(ref RepeatedBuilder<T> items, Func<uint, T?> find)
        where T : struct
    {
        if (!TryReadLength(out var length))
        {
            return false;
        }

        var outerEnd = end;
        end = position + length;
        var isRead = true;
        while (isRead && position < end)
        {
            isRead = TryAdd(ref items, find);
        }

        end = outerEnd;
        return isRead;
    }

    /// <summary>Skips the value of an unknown field.</summary>
    public bool TrySkip(uint tag) => (WireType)(tag & WireTypeMask) switch
    {
        WireType.Varint => TryReadVarint(VarintSizeMax, out _),
        WireType.Fixed64 => TryAdvance(sizeof(ulong)),
        WireType.Fixed32 => TryAdvance(sizeof(uint)),
        WireType.Length => TryReadLength(out var length) && TryAdvance(length),
        WireType.StartGroup => TrySkipGroup(tag),
        _ => false,
    };

    private bool TrySkipGroup(uint startTag)
    {
        if (depthLeft == 0)
        {
            return false;
        }

        depthLeft--;
        var fieldNumberBits = startTag & ~(uint)WireTypeMask;
        var endTag = fieldNumberBits | (uint)WireType.EndGroup;
        while (TryReadTag(out var tag))
        {
            if (tag == endTag)
            {
                depthLeft++;
                return true;
            }

            if (!TrySkip(tag))
            {
                return false;
            }
        }

        return false;
    }

    private bool TryReadLength(out int length)
    {
        length = 0;
        if (!TryReadVarint(VarintSizeMax, out var value) || value > (ulong)(end - position))
        {
            return false;
        }

        length = (int)value;
        return true;
    }

    private bool TryAdvance(int count)
    {
        if (end - position < count)
        {
            return false;
        }

        position += count;
        return true;
    }

    // Each byte holds seven bits, the lowest first. Its high bit says that another byte follows.
    private bool TryReadVarint(int sizeMax, out ulong value)
    {
        value = 0;
        for (var i = 0; i < sizeMax && position < end; i++)
        {
            var next = input[position++];
            value |= (ulong)(next & 0x7F) << (7 * i);
            if (next < 0x80)
            {
                return true;
            }
        }

        return false;
    }
}

/// <summary>How a field's value is laid out; the low three bits of its tag.</summary>
internal enum WireType
{
    /// <summary>The field's value is a varint of one to ten bytes.</summary>
    Varint = 0,

    /// <summary>The field's value is eight bytes, little endian.</summary>
    Fixed64 = 1,

    /// <summary>The field's value is a varint length, then that many bytes.</summary>
    Length = 2,

    /// <summary>The start of a protobuf group, which the reader skips.</summary>
    StartGroup = 3,

    /// <summary>The end of a protobuf group, which the reader skips.</summary>
    EndGroup = 4,

    /// <summary>The field's value is four bytes, little endian.</summary>
    Fixed32 = 5,
}
