using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Finds the JSON in a saved response, which may be compressed, or start with the headers that
/// <c>curl -i</c> prints.
/// </summary>
internal static partial class SavedAnswer
{
    /// <summary>The problem of a file that cannot be decoded.</summary>
    public const string NoText = "is no text in UTF-8, or in UTF-16 with a byte order mark; save "
        + "it as UTF-8, or ask for JSON with the header Accept: application/json";

    // The most wrappers around the saved JSON. Compression and HTTP headers each count as one.
    private const int LayersMax = 8;

    private const int HeadBytesMax = 64 * 1024;
    private const int ExaminedBytesMax = 4096;
    private const int ShownMax = 60;

    private static ReadOnlySpan<byte> GzipSignature => [0x1F, 0x8B];

    private static ReadOnlySpan<byte> ZipSignature => "PK"u8;

    /// <summary>Returns the JSON as UTF-8.</summary>
    /// <param name="file">The file; the returned stream owns it.</param>
    /// <exception cref="FormatException">The file contains no JSON; the message says what it
    /// contains instead.</exception>
    /// <exception cref="DecoderFallbackException">The file is no text. The returned stream may
    /// throw this, too.</exception>
    public static Stream Open(Stream file)
    {
        var content = Unwrap(file);
        if (content.Peek(ZipSignature.Length).StartsWith(ZipSignature))
        {
            throw new FormatException("is a ZIP archive; unpack it first");
        }

        // In UTF-16 the headers can be read only after decoding.
        var json = Unwrap(new Utf8Stream(TextFile.Open(content)));
        return FindProblem(json.Peek(ExaminedBytesMax)) is { } problem
            ? throw new FormatException(problem)
            : json;
    }

    /// <returns>The content inside all compression and headers.</returns>
    private static PeekedStream Unwrap(Stream wrapped)
    {
        var layer = new PeekedStream(wrapped);
        for (var count = 0; count < LayersMax; count++)
        {
            var head = layer.Peek(HeadBytesMax);
            if (head.StartsWith(GzipSignature))
            {
                layer = new PeekedStream(new GZipStream(layer, CompressionMode.Decompress));
            }
            else if (head.StartsWith("HTTP/"u8))
            {
                layer.Skip(EndOfHeaders(head));
            }
            else
            {
                return layer;
            }
        }

        throw new FormatException("is packed too often");
    }

    /// <summary>Finds the end of the first response's headers.</summary>
    /// <exception cref="FormatException">The status is not 200, and no other response follows, as
    /// one does after a redirect.</exception>
    private static int EndOfHeaders(ReadOnlySpan<byte> head)
    {
        var end = Math.Min(IndexAfter(head, "\n\n"u8), IndexAfter(head, "\r\n\r\n"u8));
        var status = FirstCompleteLine(head);
        var isOk = status.Split(' ') is [_, "200", ..];
        var isFollowed = head[end..].StartsWith("HTTP/"u8);
        if (isOk || isFollowed)
        {
            return end;
        }

        var redirect = Redirect().Match(Encoding.UTF8.GetString(head[..end]));
        if (redirect.Success)
        {
            var location = Shorten(redirect.Groups[1].Value);
            throw new FormatException(
                $"is the redirect \"{Shorten(status)}\"; ask {location}, or let curl -L follow it");
        }

        throw new FormatException($"is the answer \"{Shorten(status)}\", not a state");
    }

    private static string FirstCompleteLine(ReadOnlySpan<byte> bytes)
    {
        var newline = bytes.IndexOf((byte)'\n');
        return newline < 0 ? "" : Encoding.UTF8.GetString(bytes[..newline]).Trim();
    }

    /// <returns>The index after the first separator; the length if there is none.</returns>
    private static int IndexAfter(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> separator)
    {
        var index = bytes.IndexOf(separator);
        return index < 0 ? bytes.Length : index + separator.Length;
    }

    /// <returns>A description of the text if it is not a JSON object; null if it starts like
    /// one.</returns>
    private static string? FindProblem(ReadOnlySpan<byte> head)
    {
        var text = Encoding.UTF8.GetString(head).TrimStart();
        if (text.Length == 0)
        {
            return "is empty; was the request refused, or is the disk full?";
        }

        if (text.Contains('\0'))
        {
            return NoText;
        }

        if (text.StartsWith('{'))
        {
            return null;
        }

        if (text.StartsWith('<'))
        {
            var title = Title().Match(text);
            var name = title.Success ? $" with the title \"{Shorten(title.Groups[1].Value)}\"" : "";
            return $"is a page of HTML{name}, not a state; does the address ask for a login?";
        }

        var firstLine = text.Split('\n')[0].Trim();
        if (firstLine.Any(char.IsControl))
        {
            return NoText;
        }

        return $"is not JSON but begins with \"{Shorten(firstLine)}\"";
    }

    private static string Shorten(string text)
    {
        var line = Blanks().Replace(text, " ").Trim();
        return line.Length <= ShownMax
            ? line
            : string.Create(CultureInfo.InvariantCulture, $"{line.AsSpan(0, ShownMax)}…");
    }

    [GeneratedRegex("<title[^<>]*>([^<]*)", RegexOptions.IgnoreCase)]
    private static partial Regex Title();

    [GeneratedRegex(@"^Location:\s*(\S+)", RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex Redirect();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();
}

/// <summary>A text as UTF-8, the only encoding that .NET's reader of JSON takes.</summary>
internal sealed class Utf8Stream(StreamReader text) : SequentialStream(FileAccess.Read)
{
    private const int ChunkLength = 16 * 1024;

    private readonly Encoder _encoder = Encoding.UTF8.GetEncoder();
    private readonly char[] _characters = new char[ChunkLength];
    private readonly byte[] _bytes = new byte[Encoding.UTF8.GetMaxByteCount(ChunkLength)];
    private Memory<byte> _unread;

    public override int Read(Span<byte> buffer)
    {
        if (_unread.IsEmpty)
        {
            var chunk = _characters.AsSpan(0, text.ReadBlock(_characters));
            _unread = _bytes.AsMemory(0, _encoder.GetBytes(chunk, _bytes, flush: false));
        }

        var count = Math.Min(buffer.Length, _unread.Length);
        _unread.Span[..count].CopyTo(buffer);
        _unread = _unread[count..];
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            text.Dispose();
        }

        base.Dispose(disposing);
    }
}

/// <summary>A stream that allows peeking at its first bytes.</summary>
internal sealed class PeekedStream(Stream inner) : SequentialStream(FileAccess.Read)
{
    private byte[] _head = [];
    private int _start;

    private int PeekedCount => _head.Length - _start;

    /// <summary>Returns the next bytes without consuming them; fewer at the end of the
    /// stream.</summary>
    public ReadOnlySpan<byte> Peek(int count)
    {
        if (PeekedCount < count)
        {
            var longer = new byte[count];
            var filled = PeekedCount;
            _head.AsSpan(_start).CopyTo(longer);
            filled += inner.ReadAtLeast(
                longer.AsSpan(filled), count - filled, throwOnEndOfStream: false);
            _head = longer[..filled];
            _start = 0;
        }

        return _head.AsSpan(_start, Math.Min(count, PeekedCount));
    }

    /// <summary>Drops bytes that were peeked.</summary>
    public void Skip(int count) => _start += count;

    public override int Read(Span<byte> buffer)
    {
        if (PeekedCount == 0)
        {
            return inner.Read(buffer);
        }

        var count = Math.Min(buffer.Length, PeekedCount);
        _head.AsSpan(_start, count).CopyTo(buffer);
        _start += count;
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            inner.Dispose();
        }

        base.Dispose(disposing);
    }
}
