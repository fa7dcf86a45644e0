namespace MesosMock.Server.Recording;

/// <summary>Reads a stream until a line is too long; a reader of lines has no such limit.</summary>
/// <param name="inner">The stream, which it owns.</param>
/// <param name="lineBytesMax">Above this a read throws <see cref="InvalidDataException"/>.</param>
internal sealed class LineLimitStream(Stream inner, int lineBytesMax) : Stream
{
    private long _lineBytes;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override int Read(byte[] buffer, int offset, int count)
    {
        count = inner.Read(buffer, offset, count);
        var end = buffer.AsSpan(offset, count).LastIndexOf((byte)'\n');
        _lineBytes = end < 0 ? _lineBytes + count : count - end - 1;
        return _lineBytes <= lineBytesMax
            ? count
            : throw new InvalidDataException($"the line is longer than {lineBytesMax} bytes");
    }

    public override void Flush()
    {
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) =>
        throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        inner.Dispose();
        base.Dispose(disposing);
    }
}
