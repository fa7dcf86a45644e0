namespace MesosMock.Server.Recording;

/// <summary>A stream wrapper that fails at an overlong line, since .NET's line reader has no length
/// limit.</summary>
/// <param name="inner">The inner stream, which this stream owns.</param>
/// <param name="lineBytesMax">Above this a read throws <see cref="InvalidDataException"/>.</param>
internal sealed class LineLimitStream(Stream inner, int lineBytesMax)
    : SequentialStream(FileAccess.Read)
{
    private long _lineBytes;

    /// <summary>Whether a read has found no more bytes.</summary>
    public bool HasEnded { get; private set; }

    public override int Read(Span<byte> buffer)
    {
        var count = inner.Read(buffer);
        HasEnded = count == 0;
        var lastLineFeed = buffer[..count].LastIndexOf((byte)'\n');
        if (lastLineFeed >= 0)
        {
            var lastLineStart = lastLineFeed + 1;
            _lineBytes = count - lastLineStart;
        }
        else
        {
            _lineBytes += count;
        }

        if (_lineBytes > lineBytesMax)
        {
            throw new InvalidDataException($"the line is longer than {lineBytesMax} bytes");
        }

        return count;
    }

    protected override void Dispose(bool disposing)
    {
        inner.Dispose();
        base.Dispose(disposing);
    }
}
