using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace MesosMock.Server.ZooKeeper;

/// <summary>Writes a packet of ZooKeeper's protocol: its length, then numbers in network byte order
/// and length-prefixed bytes.</summary>
internal sealed class PacketWriter
{
    private readonly ArrayBufferWriter<byte> _bytes = new();

    public PacketWriter Int(int value)
    {
        BinaryPrimitives.WriteInt32BigEndian(_bytes.GetSpan(sizeof(int)), value);
        _bytes.Advance(sizeof(int));
        return this;
    }

    public PacketWriter Long(long value)
    {
        BinaryPrimitives.WriteInt64BigEndian(_bytes.GetSpan(sizeof(long)), value);
        _bytes.Advance(sizeof(long));
        return this;
    }

    public PacketWriter Flag(bool value)
    {
        _bytes.Write([value ? (byte)1 : (byte)0]);
        return this;
    }

    public PacketWriter Bytes(ReadOnlySpan<byte> value)
    {
        Int(value.Length);
        _bytes.Write(value);
        return this;
    }

    public PacketWriter Text(string value) => Bytes(Encoding.UTF8.GetBytes(value));

    public ReadOnlyMemory<byte> Finish()
    {
        // The Bytes method adds the packet's length prefix.
        var packet = new PacketWriter().Bytes(_bytes.WrittenSpan);
        return packet._bytes.WrittenMemory;
    }
}

/// <summary>Reads a packet, and throws <see cref="IOException"/> where it ends too soon.</summary>
internal sealed class PacketReader(ReadOnlyMemory<byte> packet)
{
    private ReadOnlyMemory<byte> _rest = packet;

    public static IOException Malformed() => new("its answer is not one of ZooKeeper");

    public int Int() => BinaryPrimitives.ReadInt32BigEndian(Read(sizeof(int)));

    public long Long() => BinaryPrimitives.ReadInt64BigEndian(Read(sizeof(long)));

    public ReadOnlySpan<byte> Bytes()
    {
        // A count of -1 stands for null, which is read as empty.
        var count = Int();
        return Read(Math.Max(count, 0));
    }

    public string Text() => Encoding.UTF8.GetString(Bytes());

    public void Skip(int count) => Read(count);

    private ReadOnlySpan<byte> Read(int count)
    {
        if (count > _rest.Length)
        {
            throw Malformed();
        }

        var taken = _rest.Span[..count];
        _rest = _rest[count..];
        return taken;
    }
}
