namespace MesosMock.Simulation.Transfer;

/// <summary>Serializes snapshot objects as records, or as references if the remote console already
/// has them.</summary>
/// <param name="objects">The objects that the reader already has.</param>
/// <param name="output">Where the records go.</param>
internal sealed class ViewWriter(SharedObjects objects, ByteBuffer output) : ViewCodec
{
    private readonly bool[] _hasSentNames = new bool[byte.MaxValue + 1];

    // One buffer per nesting level, since an inner object is serialized before the outer one is
    // complete.
    private readonly List<Level> _levels = [new()];
    private int _depth;

    protected override bool IsWriting => true;

    private ByteBuffer Content => _levels[_depth].Content;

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

    protected override void Begin(string expression) =>
        _levels[_depth].Names?.Add(PropertyNames.Of(expression));

    protected override void Enter()
    {
        _depth++;
        if (_depth == _levels.Count)
        {
            _levels.Add(new());
        }

        _levels[_depth].Content.Clear();
        _levels[_depth].Names = null;
    }

    protected override void Leave()
    {
        // The inner content goes into the outer one with its length, so a reader can skip it.
        var content = Content;
        _depth--;
        CopyBlock(content.Span);
    }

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
        Enter();
        var level = _levels[_depth];
        if (!_hasSentNames[shape.Number])
        {
            // The method Begin collects the property names while the object is walked.
            level.Names = [];
        }

        shape.Walk(this, value);
        _depth--;

        // A nested object of the same type may have sent the property names meanwhile.
        if (level.Names is not null && !_hasSentNames[shape.Number])
        {
            _hasSentNames[shape.Number] = true;
            WriteNames(shape.Number, level.Names);
        }

        return level.Content.Span;
    }

    private void WriteNames(byte shape, List<string> names)
    {
        var content = new ByteBuffer();
        content.Add((long)names.Count);
        foreach (var name in names)
        {
            content.Add(name);
        }

        TransferRecord.Write(TransferRecord.Names, shape, content.Span, output);
    }

    private sealed class Level
    {
        public ByteBuffer Content { get; } = new();

        /// <summary>The property names to send; null if the remote console already has
        /// them.</summary>
        public List<string>? Names { get; set; }
    }
}
