using System.Buffers.Binary;
using System.Text;

namespace MesosMock.Snapshots.Transfer;

/// <summary>Deserializes objects from the records of the snapshot format.</summary>
internal sealed class ViewReader : ViewCodec
{
    // The index is the number of an object, and 0 stands for null.
    private readonly List<object?> _objects = [null];
    private byte[] _content = new byte[4096];
    private int _position;
    private int _end;

    protected override bool IsReading => true;

    /// <summary>Reads one record of the snapshot format.</summary>
    /// <returns>The snapshot, if the record is one; null otherwise.</returns>
    public ClusterSnapshot? Read(TransferRecord record, ReadOnlySpan<byte> content)
    {
        if (_content.Length < content.Length)
        {
            _content = new byte[Math.Max(content.Length, _content.Length * 2)];
        }

        content.CopyTo(_content);
        _position = 0;
        _end = content.Length;
        if (record.Kind == TransferRecord.Forgotten)
        {
            Forget();
            return null;
        }

        return ReadObject(record);
    }

    protected override long CopyBits(long value) => ReadVarint();

    protected override int CopySize(int value) => ReadSize();

    protected override double CopyReal(double value) =>
        BinaryPrimitives.ReadDoubleLittleEndian(ReadBytes(sizeof(double)));

    protected override string CopyText(string value) => ReadText();

    protected override ReadOnlySpan<byte> CopyBlock(ReadOnlySpan<byte> value) => ReadBlock();

    protected override object? Refer(Shape shape, object? value)
    {
        var number = ReadVarint();
        if (number == SharedObjects.NoObject)
        {
            return null;
        }

        var found = IsObjectNumber(number) ? _objects[(int)number] : null;
        return found ?? throw new FormatException($"there is no object {number}");
    }

    private long ReadVarint()
    {
        var bits = 0UL;
        for (var shift = 0; shift < 64; shift += 7)
        {
            var next = ReadBytes(1)[0];
            bits |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
            {
                break;
            }
        }

        // ZigZag encoding has the sign in the lowest bit.
        return (long)(bits >> 1) ^ -(long)(bits & 1);
    }

    private int ReadSize()
    {
        var size = ReadVarint();
        if (size < 0 || size > _end - _position)
        {
            throw new FormatException("a record is too short");
        }

        return (int)size;
    }

    private ReadOnlySpan<byte> ReadBlock() => ReadBytes(ReadSize());

    private string ReadText() => Encoding.UTF8.GetString(ReadBlock());

    private ReadOnlySpan<byte> ReadBytes(int count)
    {
        if (count > _end - _position)
        {
            throw new FormatException("a record is too short");
        }

        var bytes = _content.AsSpan(_position, count);
        _position += count;
        return bytes;
    }

    private bool IsObjectNumber(long number) => number > 0 && number < _objects.Count;

    private ClusterSnapshot? ReadObject(TransferRecord record)
    {
        var shape = Shapes.ByNumber.ElementAtOrDefault(record.Kind)
            ?? throw new FormatException($"there is no kind {record.Kind}");
        var made = shape.Walk(this, source: null);
        if (_position < _end)
        {
            throw new FormatException("a record is too long");
        }

        if (made is ClusterSnapshot snapshot)
        {
            return snapshot;
        }

        if (record.Number > _objects.Count)
        {
            throw new FormatException($"object {record.Number} comes too early");
        }

        if (record.Number == _objects.Count)
        {
            _objects.Add(null);
        }

        _objects[record.Number] = made;
        return null;
    }

    private void Forget()
    {
        for (var left = ReadSize(); left > 0; left--)
        {
            var number = ReadVarint();
            if (IsObjectNumber(number))
            {
                _objects[(int)number] = null;
            }
        }
    }
}
