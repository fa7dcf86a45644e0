using System.Text;

namespace MesosMock.Client.Files;

/// <summary>Reads and writes text files: UTF-8, or UTF-16 with its byte order mark.</summary>
internal static class TextFile
{
    /// <summary>What a reader returns in place of a broken character of UTF-16.</summary>
    public const char Replacement = '\uFFFD';

    private const char ByteOrderMark = '\uFEFF';
    private const string Fix = "save the file as UTF-8";
    private const string HasOnlyCr = "the lines end with CR alone; save the file with LF or CRLF";
    private const string HasNull =
        $"has a null character, as in UTF-16 without a byte order mark; {Fix}";

    // A reader stays strict after the mark of UTF-8 only if its encoding has that mark, too.
    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Opens a stream as text without its mark. The reader owns the stream, and throws
    /// <see cref="DecoderFallbackException"/> at bytes that are not UTF-8.</summary>
    public static StreamReader Open(Stream stream) => new(stream, StrictUtf8);

    /// <summary>Decodes a whole file.</summary>
    /// <exception cref="FormatException">The file is not such a text; the message has the cause
    /// and the fix.</exception>
    public static string Decode(byte[] bytes)
    {
        using var reader = Open(new MemoryStream(bytes));
        string text;
        try
        {
            text = reader.ReadToEnd();
        }
        catch (DecoderFallbackException error)
        {
            var lossy = Encoding.UTF8.GetString(bytes);
            var cause = FindEarlyNull(lossy) ?? $"line {FindBrokenLine(lossy)} is not UTF-8; {Fix}";
            throw new FormatException(cause, error);
        }

        if (text.Contains(Replacement) && !Encode(text, bytes).SequenceEqual(bytes))
        {
            throw new FormatException($"line {FindBrokenLine(text)} is broken UTF-16; {Fix}");
        }

        return FindProblem(text) is { } problem ? throw new FormatException(problem) : text;
    }

    /// <summary>Reads on from a reader of <see cref="Open"/>, and checks the text as
    /// <see cref="Decode"/> does.</summary>
    /// <param name="reader">The reader.</param>
    /// <param name="read">Reads a line; null at the end.</param>
    /// <exception cref="FormatException">The message has the cause and the fix.</exception>
    public static string? ReadLine(StreamReader reader, Func<StreamReader, string?> read)
    {
        string? line;
        try
        {
            line = read(reader);
        }
        catch (DecoderFallbackException error)
        {
            throw new FormatException($"this line or a later one is not UTF-8; {Fix}", error);
        }

        if (reader.CurrentEncoding is not UTF8Encoding && line?.Contains(Replacement) == true)
        {
            throw new FormatException($"the line is broken UTF-16; {Fix}");
        }

        return line switch
        {
            ['\0', ..] or [_, '\0', ..] => throw new FormatException($"the line {HasNull}"),
            _ when line.AsSpan().TrimEnd('\r').Contains('\r') =>
                throw new FormatException(HasOnlyCr),
            _ => line,
        };
    }

    /// <summary>Encodes a text like the file that it replaces, with a mark if that has one.
    /// </summary>
    /// <param name="text">The new text.</param>
    /// <param name="before">A file that <see cref="Decode"/> accepts; empty for a new one.</param>
    public static byte[] Encode(string text, byte[] before)
    {
        using var reader = Open(new MemoryStream(before));

        // A reader knows the encoding only after its first read.
        reader.Peek();
        var encoding = reader.CurrentEncoding;
        var mark = before.StartsWith(encoding.Preamble) ? encoding.Preamble : [];
        return [.. mark, .. encoding.GetBytes(text)];
    }

    /// <summary>Splits a text into words. To .NET, no separator means any white space.</summary>
    public static string[] SplitAtWhiteSpace(string text) =>
        text.Split(Array.Empty<char>(), StringSplitOptions.RemoveEmptyEntries);

    public static byte[] ReadEmbedded(Type owner, string name)
    {
        using var stream = owner.Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"{name} is not embedded.");
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Finds what decodes without an error, but would be misread.</summary>
    private static string? FindProblem(string text) => text switch
    {
        _ when FindEarlyNull(text) is { } problem => problem,
        [ByteOrderMark, ..] => "line 1 begins with two byte order marks; remove one",
        _ when text.Contains('\r') && !text.Contains('\n') => HasOnlyCr,
        _ => null,
    };

    /// <summary>Later null characters are allowed: they separate the words of /proc/PID/cmdline.
    /// </summary>
    private static string? FindEarlyNull(string text) =>
        text is ['\0', ..] or [_, '\0', ..] ? $"line 1 {HasNull}" : null;

    private static int FindBrokenLine(string text) =>
        text.AsSpan(0, text.IndexOf(Replacement)).Count('\n') + 1;
}
