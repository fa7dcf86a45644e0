using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Finds the JSON in an answer that somebody saved: behind a byte order mark, in the encoding of
/// PowerShell, compressed, or below the headers that <c>curl -i</c> prints.
/// </summary>
internal static partial class SavedAnswer
{
    // Each layer is one of them: a compressed file with headers and a mark has four.
    private const int LayersMax = 8;

    private const int HeadBytesMax = 64 * 1024;
    private const int ShownMax = 60;

    /// <summary>Returns the JSON as UTF-8.</summary>
    /// <param name="file">The file, which the result owns.</param>
    /// <exception cref="FormatException">There is no JSON in it; the message says what it is
    /// instead.</exception>
    public static Stream Open(Stream file)
    {
        var layer = new PeekedStream(file);
        for (var count = 0; count < LayersMax; count++)
        {
            var head = layer.Peek(HeadBytesMax);
            if (Unwrap(layer, head) is not { } inner)
            {
                return FindProblem(head) is { } problem
                    ? throw new FormatException(problem)
                    : layer;
            }

            layer = inner;
        }

        throw new FormatException("is packed too often");
    }

    /// <returns>What is below the outermost layer; null if there is none.</returns>
    private static PeekedStream? Unwrap(PeekedStream layer, ReadOnlySpan<byte> head)
    {
        if (head is [0x1F, 0x8B, ..])
        {
            return new(new GZipStream(layer, CompressionMode.Decompress));
        }

        var encoding = TextFile.EncodingOf(head);
        if (encoding.CodePage != Encoding.UTF8.CodePage)
        {
            return new(Encoding.CreateTranscodingStream(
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

    /// <summary>Finds the end of the headers. A redirect that was followed has its own before.
    /// </summary>
    private static int EndOfHeaders(ReadOnlySpan<byte> head)
    {
        var unix = head.IndexOf("\n\n"u8);
        var windows = head.IndexOf("\r\n\r\n"u8);
        var end = windows >= 0 && (unix < 0 || windows < unix) ? windows + 4
            : unix >= 0 ? unix + 2
            : head.Length;
        var first = head[..Math.Max(0, head.IndexOf((byte)'\n'))];
        var status = Encoding.UTF8.GetString(first).Trim();
        var isFollowed = head[end..].StartsWith("HTTP/"u8);
        return isFollowed || status.Split(' ') is [_, "200", ..]
            ? end
            : throw new FormatException(Redirect().Match(Encoding.UTF8.GetString(head[..end]))
                is { Success: true } to
                ? $"is the redirect \"{Short(status)}\"; ask {Short(to.Groups[1].Value)}, "
                    + "or let curl -L follow it"
                : $"is the answer \"{Short(status)}\", not a state");
    }

    /// <returns>What the text is instead of an object of JSON; null if it begins as one.</returns>
    private static string? FindProblem(ReadOnlySpan<byte> head)
    {
        var text = Encoding.UTF8.GetString(head[..Math.Min(head.Length, 4096)]).TrimStart();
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
            var name = title.Success ? $" with the title \"{Short(title.Groups[1].Value)}\"" : "";
            return $"is a page of HTML{name}, not a state; does the address ask for a login?";
        }

        var first = text.Split('\n')[0].Trim();
        return text.StartsWith("PK", StringComparison.Ordinal) ? "is a ZIP archive; unpack it first"
            : first.Any(character => char.IsControl(character) || character == '\uFFFD')
                ? "is no text; ask for JSON with the header Accept: application/json"
            : $"is not JSON but begins with \"{Short(first)}\"";
    }

    private static string Short(string text)
    {
        var line = Blanks().Replace(text, " ").Trim();
        return line.Length <= ShownMax
            ? line
            : string.Create(CultureInfo.InvariantCulture, $"{line.AsSpan(0, ShownMax)}…");
    }

    [GeneratedRegex("<title[^>]*>([^<]*)", RegexOptions.IgnoreCase)]
    private static partial Regex Title();

    [GeneratedRegex(@"^Location:\s*(\S+)", RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex Redirect();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();
}

/// <summary>A stream whose beginning can be looked at before it is read.</summary>
internal sealed class PeekedStream(Stream inner) : SequentialStream(FileAccess.Read)
{
    private byte[] _head = [];
    private int _start;

    /// <summary>Returns the next bytes, fewer at the end, and does not take them.</summary>
    public ReadOnlySpan<byte> Peek(int count)
    {
        if (_head.Length - _start < count)
        {
            var longer = new byte[count];
            var known = _head.Length - _start;
            _head.AsSpan(_start).CopyTo(longer);
            known += inner.ReadAtLeast(
                longer.AsSpan(known), count - known, throwOnEndOfStream: false);
            (_head, _start) = (longer[..known], 0);
        }

        return _head.AsSpan(_start, Math.Min(count, _head.Length - _start));
    }

    /// <summary>Drops bytes that were peeked.</summary>
    public void Skip(int count) => _start += count;

    public override int Read(Span<byte> buffer)
    {
        if (_start == _head.Length)
        {
            return inner.Read(buffer);
        }

        var count = Math.Min(buffer.Length, _head.Length - _start);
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
