using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Finds the JSON in a saved response, which may have a byte order mark, be in PowerShell's
/// encoding, be compressed, or start with the headers that <c>curl -i</c> prints.
/// </summary>
internal static partial class SavedAnswer
{
    // The most wrappers around the saved JSON. Compression, an encoding, a byte order mark and HTTP
    // headers each count as one.
    private const int LayersMax = 8;

    private const int HeadBytesMax = 64 * 1024;
    private const int ExaminedBytesMax = 4096;
    private const int ShownMax = 60;
    private const char ReplacementCharacter = '\uFFFD';

    private static ReadOnlySpan<byte> GzipSignature => [0x1F, 0x8B];

    /// <summary>Returns the JSON as UTF-8.</summary>
    /// <param name="file">The file; the returned stream owns it.</param>
    /// <exception cref="FormatException">The file contains no JSON; the message says what it
    /// contains instead.</exception>
    public static Stream Open(Stream file)
    {
        var layer = new PeekedStream(file);
        for (var count = 0; count < LayersMax; count++)
        {
            var head = layer.Peek(HeadBytesMax);
            if (Unwrap(layer, head) is { } inner)
            {
                layer = inner;
                continue;
            }

            if (FindProblem(head) is { } problem)
            {
                throw new FormatException(problem);
            }

            return layer;
        }

        throw new FormatException("is packed too often");
    }

    /// <returns>The content inside the outermost layer; null if no layer is left.</returns>
    private static PeekedStream? Unwrap(PeekedStream layer, ReadOnlySpan<byte> head)
    {
        if (head.StartsWith(GzipSignature))
        {
            return new PeekedStream(new GZipStream(layer, CompressionMode.Decompress));
        }

        var encoding = TextFile.EncodingOf(head);
        if (encoding.CodePage != Encoding.UTF8.CodePage)
        {
            return new PeekedStream(Encoding.CreateTranscodingStream(
                layer, encoding, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)));
        }

        if (head.StartsWith(Encoding.UTF8.Preamble))
        {
            layer.Skip(Encoding.UTF8.Preamble.Length);
            return layer;
        }

        if (head.StartsWith("HTTP/"u8))
        {
            layer.Skip(EndOfHeaders(head));
            return layer;
        }

        return null;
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
        var length = Math.Min(head.Length, ExaminedBytesMax);
        var text = Encoding.UTF8.GetString(head[..length]).TrimStart();
        if (text.Length == 0)
        {
            return "is empty; was the request refused, or is the disk full?";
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

        if (text.StartsWith("PK", StringComparison.Ordinal))
        {
            return "is a ZIP archive; unpack it first";
        }

        var firstLine = text.Split('\n')[0].Trim();
        if (firstLine.Any(char.IsControl) || firstLine.Contains(ReplacementCharacter))
        {
            return "is no text; ask for JSON with the header Accept: application/json";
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
