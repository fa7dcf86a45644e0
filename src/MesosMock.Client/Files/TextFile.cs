using System.Text;

namespace MesosMock.Client.Files;

/// <summary>Reads and writes text files: UTF-8, or UTF-16 with its byte order mark.</summary>
internal static class TextFile
{
    public const string NotUtf8 = "the text is not UTF-8; save the file as UTF-8";

    // A reader stays strict after the mark of UTF-8 only if its encoding has that mark, too.
    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Opens a stream as text without its mark. The reader owns the stream, and throws
    /// <see cref="DecoderFallbackException"/> at bytes that are not UTF-8.</summary>
    public static StreamReader Open(Stream stream) => new(stream, StrictUtf8);

    /// <summary>Decodes a whole file.</summary>
    /// <inheritdoc cref="Read" path="/exception"/>
    public static string Decode(byte[] bytes)
    {
        using var reader = Open(new MemoryStream(bytes));
        return Read(reader.ReadToEnd);
    }

    /// <summary>Runs a function that reads from a reader of <see cref="Open"/>.</summary>
    /// <exception cref="FormatException">The message is <see cref="NotUtf8"/>; the caller adds the
    /// name of the file.</exception>
    public static T Read<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (DecoderFallbackException error)
        {
            throw new FormatException(NotUtf8, error);
        }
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
}
