namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes snapshot objects as records, or as references if the remote console already
/// has them.</summary>
/// <param name="objects">The objects that the reader already has.</param>
/// <param name="output">Where the records go.</param>
internal sealed class ViewWriter(SharedObjects objects, ByteBuffer output) : ViewCodec
{
    // One buffer per nesting level, since an inner object is serialized before the outer one is
    // complete.
    private readonly List<ByteBuffer> _levels = [];
    private int _depth = -1;

    protected override bool IsWriting => true;

    private ByteBuffer Content => _levels[_depth];

    /// <summary>Sends a snapshot object before anything refers to it, unless the remote console
    /// already has it.</summary>
    public void Prepare(Shape shape, object value)
    {
        if (!objects.Has(value))
        {
            Define(shape, value);
        }
    }

    /// <summary>Serializes a root snapshot object, to which no other object refers.</summary>
    public void Write(Shape shape, object value) =>
        TransferRecord.Write(shape.Number, SharedObjects.NoObject, Encode(shape, value), output);

    protected override long CopyBits(long value)
    {
        Content.Add(value);
        return value;
    }

    protected override int CopySize(int value) => (int)CopyBits(value);

    protected override double CopyReal(double value)
    {
        Content.Add(value);
        return value;
    }

    protected override string CopyText(string value)
    {
        Content.Add(value);
        return value;
    }

    protected override ReadOnlySpan<byte> CopyBlock(ReadOnlySpan<byte> value)
    {
        Content.Add((long)value.Length);
        Content.Add(value);
        return value;
    }

    protected override object? Refer(Shape shape, object? value)
    {
        if (value is null)
        {
            Content.Add((long)SharedObjects.NoObject);
            return null;
        }

        var number = objects.AddReference(value);
        if (number == SharedObjects.NoObject)
        {
            Define(shape, value);
            number = objects.AddReference(value);
        }

        Content.Add((long)number);
        return value;
    }

    private void Define(Shape shape, object value)
    {
        var content = Encode(shape, value);
        var number = objects.Add(value);
        TransferRecord.Write(shape.Number, number, content, output);
    }

    private ReadOnlySpan<byte> Encode(Shape shape, object value)
    {
        _depth++;
        if (_depth == _levels.Count)
        {
            _levels.Add(new());
        }

        var content = Content;
        content.Clear();
        shape.Walk(this, value);
        _depth--;
        return content.Span;
    }
}
