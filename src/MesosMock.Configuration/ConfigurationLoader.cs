namespace MesosMock.Configuration;

internal static class ConfigurationLoader
{
    /// <summary>The path that stands for standard input.</summary>
    public const string Input = "-";

    /// <summary>Loads a file and the flags that override it.</summary>
    /// <param name="path">The file; null for the built-in defaults.</param>
    /// <param name="flags">Flags that override keys.</param>
    /// <param name="agents">Agents of a saved state, which come before those of the file.</param>
    /// <param name="readInput">Reads standard input; null if the caller needs it otherwise.</param>
    public static LoadedConfiguration Load(
        string? path,
        IReadOnlyList<FlagValue> flags,
        IReadOnlyList<AgentGroupOptions>? agents = null,
        Func<byte[]>? readInput = null)
    {
        if (path is null)
        {
            return Read(name: null, bytes: null, flags, agents);
        }

        if (path.Length == 0)
        {
            return Refused("--config: is empty; allowed: the path of a file");
        }

        var isInput = path == Input;
        if (isInput && readInput is null)
        {
            return Refused("-: this command cannot read standard input; name a file");
        }

        var name = isInput ? "config" : path;
        try
        {
            var bytes = isInput ? readInput!() : InputFile.Read(path); // checked above
            return Read(name, bytes, flags, agents);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An unreadable file is an error of the user, not an internal one.
            return Refused($"{name}: {InputFile.DescribeError(path, error)}");
        }
    }

    /// <summary>Reads a configuration from bytes.</summary>
    /// <param name="name">Name of the file for messages.</param>
    /// <param name="bytes">The file; null for the built-in defaults.</param>
    /// <param name="flags">Flags that override keys.</param>
    /// <param name="agents">Agents of a saved state, which come before those of the file.</param>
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
        report.AddSyntaxErrors();
        var settings = SettingsReader.Read(report, document?.Root, agents);
        return new LoadedConfiguration(
            report.Problems.Count == 0 ? settings : null,
            report.Rows,
            report.Problems,
            report.Warnings);
    }

    private static LoadedConfiguration Refused(string problem)
    {
        return new LoadedConfiguration(Settings: null, Rows: [], Problems: [problem], Warnings: []);
    }
}
