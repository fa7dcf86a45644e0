using System.Collections.Concurrent;

namespace MesosMock.Configuration.Toml;

/// <summary>Reads the files that a user names.</summary>
internal static class InputFile
{
    /// <summary>Maximum size of a configuration file.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    private const int BufferBytes = 64 * 1024;
    private const int ComparedNamesMax = 1_000;

    // A pipe is empty after the first read, so its content is kept for the later ones.
    private static readonly ConcurrentDictionary<string, byte[]> Pipes = new();

    /// <summary>Reads a file up to a size.</summary>
    /// <exception cref="IOException">The file is too large, or cannot be read.</exception>
    public static byte[] Read(string path, int bytesMax = BytesMax)
    {
        return StreamPaths.IsStream(path) ? Pipes.GetOrAdd(path, ReadFile) : ReadFile(path);

        byte[] ReadFile(string name)
        {
            using var stream = File.OpenRead(name);
            return ReadAll(stream, bytesMax);
        }
    }

    /// <inheritdoc cref="Read"/>
    public static byte[] ReadAll(Stream stream, int bytesMax = BytesMax)
    {
        // A device or a pipe has no length, and may be endless.
        var length = stream.CanSeek ? stream.Length : 0;
        if (length > bytesMax)
        {
            throw TooLarge();
        }

        using var content = new MemoryStream((int)length);
        var buffer = new byte[BufferBytes];
        for (var count = stream.Read(buffer); count > 0; count = stream.Read(buffer))
        {
            content.Write(buffer, 0, count);
            if (content.Length > bytesMax)
            {
                throw TooLarge();
            }
        }

        // A buffer that is exactly full needs no copy.
        return content.Length == content.Capacity ? content.GetBuffer() : content.ToArray();

        IOException TooLarge() => new($"it is larger than {bytesMax} bytes");
    }

    /// <summary>Describes why a file cannot be read.</summary>
    public static string DescribeError(string path, Exception error)
    {
        return "cannot be read: " + error switch
        {
            _ when Directory.Exists(path) => "it is a directory",
            FileNotFoundException => "there is no such file" + NearestFile(path),
            DirectoryNotFoundException => "there is no such file",
            UnauthorizedAccessException => "permission denied",
            _ => error.Message,
        };
    }

    /// <summary>Suggests a file with a similar name.</summary>
    private static string NearestFile(string path)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? ".";
        var names = Directory.EnumerateFiles(folder, "*", new EnumerationOptions())
            .Take(ComparedNamesMax).Select(Path.GetFileName);
        return NearestName.Suggest(Path.GetFileName(path), names.OfType<string>());
    }
}
