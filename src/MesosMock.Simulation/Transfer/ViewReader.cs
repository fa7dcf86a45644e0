using System.Buffers.Binary;
using System.Text;

namespace MesosMock.Simulation.Transfer;

/// <summary>Deserializes objects from the records of the snapshot format. Missing properties get
/// their defaults.</summary>
internal sealed class ViewReader : ViewCodec
{
    // The index is the number of an object, and 0 stands for null.
    private readonly List<object?> _objects = [null];
    private readonly string[]?[] _propertyNamesByShape = new string[]?[byte.MaxValue + 1];
    private readonly Stack<(int End, int Properties)> _outerLevels = [];
    private byte[] _content = new byte[4096];
    private int _position;
    private int _end;
    private int _propertiesRead;

    /// <summary>Snapshot properties that the sending mock knows and this console does
    /// not.</summary>
    public SortedSet<string> Unknown { get; } = new(StringComparer.Ordinal);

    /// <summary>Snapshot properties that this console knows and the sending mock does
    /// not.</summary>
    public SortedSet<string> Untold { get; } = new(StringComparer.Ordinal);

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
        _propertiesRead = 0;
        switch (record.Kind)
        {
            case TransferRecord.Names:
                ReadNames(record.Number);
                return null;
            case TransferRecord.Forgotten:
                Forget();
                return null;
            default:
                return ReadObject(record);
        }
    }

    protected override void Begin(string expression)
    {
        _propertiesRead++;
        var isPastEndOfRecord = _position == _end && _outerLevels.Count == 0;
        if (isPastEndOfRecord)
        {
            Untold.Add(PropertyNames.Of(expression));
        }
    }

    protected override void Enter()
    {
        var length = ReadSize();
        _outerLevels.Push((_end, _propertiesRead));
        _end = _position + length;
    }

    protected override void Leave()
    {
        _position = _end;
        (_end, _propertiesRead) = _outerLevels.Pop();
    }

    protected override long CopyBits(long value) => ReadVarint();

    protected override int CopySize(int value) => ReadSize();

    protected override double CopyReal(double value) => _end - _position < sizeof(double)
        ? 0
        : BinaryPrimitives.ReadDoubleLittleEndian(ReadBytes(sizeof(double)));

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

    protected override object Default(Shape shape)
    {
        if (_position < _end)
        {
            return base.Default(shape);
        }

        // Nothing is left to read, so each property gets its default. The extra level keeps Begin
        // from reporting each of them as missing.
        _outerLevels.Push((_end, _propertiesRead));
        var made = shape.Walk(this, source: null);
        (_end, _propertiesRead) = _outerLevels.Pop();
        return made;
    }

    private long ReadVarint()
    {
        var bits = 0UL;
        for (var shift = 0; _position < _end && shift < 64; shift += 7)
        {
            var next = _content[_position++];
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
        var bytes = _content.AsSpan(_position, count);
        _position += count;
        return bytes;
    }

    private bool IsObjectNumber(long number) => number > 0 && number < _objects.Count;

    private ClusterSnapshot? ReadObject(TransferRecord record)
    {
        // A newer mock may send unknown object types. They are skipped: no known property uses
        // them.
        var shape = Shapes.ByNumber[record.Kind];
        var made = shape is null ? null : ReadProperties(shape);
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

    /// <summary>Creates an object, and notes the properties that only the writer knows.</summary>
    private object ReadProperties(Shape shape)
    {
        var made = shape.Walk(this, source: null);
        var hasUnreadProperties = _position < _end;
        if (hasUnreadProperties)
        {
            var sentNames = _propertyNamesByShape[shape.Number] ?? [];
            Unknown.UnionWith(sentNames.Skip(_propertiesRead));
        }

        return made;
    }

    private void ReadNames(int shape)
    {
        var names = new string[ReadSize()];
        for (var i = 0; i < names.Length; i++)
        {
            names[i] = ReadText();
        }

        _propertyNamesByShape[(byte)shape] = names;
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
