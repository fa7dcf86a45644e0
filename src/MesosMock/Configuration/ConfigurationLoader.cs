namespace MesosMock.Configuration;

/// <summary>Loads the configuration of a run.</summary>
internal static class ConfigurationLoader
{
    /// <summary>Maximum size of a configuration file.</summary>
    public const int FileBytesMax = 16 << 20;

    /// <summary>Loads a file and the flags that override it.</summary>
    /// <param name="path">The file; null for the built-in defaults.</param>
    /// <param name="flags">Flags that override keys.</param>
    /// <param name="agents">Agents of a saved state, which replace all others.</param>
    public static LoadedConfiguration Load(
        string? path,
        IReadOnlyList<FlagValue> flags,
        IReadOnlyList<AgentGroupOptions>? agents = null)
    {
        if (path is null)
        {
            return Read(null, null, flags, agents);
        }

        if (path.Length == 0)
        {
            return Refused("--config: is empty; allowed: the path of a file");
        }

        try
        {
            return Read(path, ReadFile(path), flags, agents);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An unreadable file is an error of the user, not an internal one.
            return Refused($"{path}: {DescribeTrouble(path, error)}");
        }
    }

    /// <summary>Reads a configuration from bytes.</summary>
    /// <param name="name">Name of the file for messages.</param>
    /// <param name="bytes">The file; null for the built-in defaults.</param>
    /// <param name="flags">Flags that override keys.</param>
    /// <param name="agents">Agents of a saved state, which replace all others.</param>
    public static LoadedConfiguration Read(
        string? name,
        byte[]? bytes,
        IReadOnlyList<FlagValue> flags,
        IReadOnlyList<AgentGroupOptions>? agents = null)
    {
        TomlDocument? document;
        try
        {
            document = bytes is null ? null : TomlDocument.Read(TextFile.Decode(bytes));
        }
        catch (FormatException error)
        {
            return Refused($"{name}: {error.Message}");
        }

        var report = new ConfigurationReport(name, document, flags);
        foreach (var mistake in document?.Mistakes ?? [])
        {
            report.Problem(mistake);
        }

        var settings = SettingsReader.Read(report, document?.Root, agents);
        return new(
            report.Problems.Count == 0 ? settings : null,
            report.Rows,
            report.Problems,
            report.Warnings);
    }

    /// <summary>Reads a file up to a size.</summary>
    /// <exception cref="IOException">It is larger, or cannot be read.</exception>
    public static byte[] ReadFile(string path, int bytesMax = FileBytesMax)
    {
        using var stream = File.OpenRead(path);
        return ReadAll(stream, bytesMax);
    }

    /// <inheritdoc cref="ReadFile"/>
    public static byte[] ReadAll(Stream stream, int bytesMax = FileBytesMax)
    {
        // A device or a pipe has no length, and may be endless.
        var length = stream.CanSeek ? stream.Length : 0;
        using var content = new MemoryStream(length <= bytesMax ? (int)length : throw TooLarge());
        var buffer = new byte[65536];
        for (var count = stream.Read(buffer); count > 0; count = stream.Read(buffer))
        {
            content.Write(buffer, 0, count);
            if (content.Length > bytesMax)
            {
                throw TooLarge();
            }
        }

        return content.Length == content.Capacity ? content.GetBuffer() : content.ToArray();

        IOException TooLarge() => new($"it is larger than {bytesMax} bytes");
    }

    /// <summary>Tells why a file cannot be read.</summary>
    public static string DescribeTrouble(string path, Exception error)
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
            .Take(1_000).Select(Path.GetFileName);
        return NearestName.Suggest(Path.GetFileName(path), names.OfType<string>());
    }

    private static LoadedConfiguration Refused(string problem)
    {
        return new(null, [], [problem], []);
    }
}
