using System.Text;

namespace MesosMock.Configuration.Toml;

/// <summary>Reads and writes text files in UTF-8, or UTF-16 as on Windows.</summary>
internal static class TextFile
{
    public const char ByteOrderMark = '\uFEFF';

    private static readonly Encoding Utf16LittleEndian =
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true);

    private static readonly Encoding Utf16BigEndian =
        new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true);

    private static readonly Encoding[] Encodings =
    [
        // UTF-32 first, because its byte order mark starts with that of UTF-16.
        new UTF32Encoding(bigEndian: false, byteOrderMark: true, throwOnInvalidCharacters: true),
        Utf16LittleEndian,
        Utf16BigEndian,
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true),
    ];

    private static readonly Encoding PlainUtf8 =
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>Decodes a file; a byte order mark stays in the text. Old Mac line ends become
    /// newlines.</summary>
    /// <exception cref="FormatException">The bytes are not text.</exception>
    public static string Decode(byte[] bytes)
    {
        var encoding = EncodingOf(bytes);
        try
        {
            var text = encoding.GetString(bytes);
            return text.Contains('\n') ? text : text.Replace('\r', '\n');
        }
        catch (DecoderFallbackException error)
        {
            var good = bytes.AsSpan(0, Math.Clamp(error.Index, 0, bytes.Length));
            var line = good.Count((byte)'\n') + 1;
            throw new FormatException(
                $"line {line} is not UTF-8; save the file in that encoding", error);
        }
    }

    /// <summary>Encodes a text with the encoding and line ends of the file that it
    /// replaces.</summary>
    public static byte[] Encode(string text, byte[] before)
    {
        var encoding = EncodingOf(before);
        var old = encoding.GetString(before);
        var hasOldMacLineEnds = old.Contains('\r') && !old.Contains('\n');
        return encoding.GetBytes(hasOldMacLineEnds ? text.Replace('\n', '\r') : text);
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

    /// <summary>Finds the encoding of a text by its first bytes.</summary>
    public static Encoding EncodingOf(ReadOnlySpan<byte> bytes)
    {
        foreach (var encoding in Encodings)
        {
            if (bytes.StartsWith(encoding.Preamble))
            {
                return encoding;
            }
        }

        // Detect UTF-16 without a byte order mark: in English text, every second byte is 0.
        return bytes switch
        {
            [> 0, 0, > 0, 0, ..] => Utf16LittleEndian,
            [0, > 0, 0, > 0, ..] => Utf16BigEndian,
            _ => PlainUtf8,
        };
    }
}
