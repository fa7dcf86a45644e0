using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The option that imports the flags of a real master.</summary>
internal sealed class FlagsOption
{
    public const string Name = "--flags-from";

    // The size limit of a file of master flags, which may be a large cluster's whole /state. A pipe
    // has no length to check first.
    private const int FileBytesMax = 512 * 1024 * 1024;
    private const int PipeBytesMax = 64 * 1024 * 1024;

    private readonly Option<string?> _file = TextOptions.Create(
        Name, "FILE",
        "Take the flags of a real master: its saved /flags, its log, or the file "
            + "that starts it. The configuration file and other options override them.");

    // When a changed configuration is reloaded, the imported master flags are not read again, as
    // they may come from a pipe.
    private ImportedFlags? _flags;

    public void AddTo(Command command) => command.Add(_file);

    /// <summary>Loads a configuration together with the real master's flags from the file that the
    /// option names.</summary>
    /// <param name="result">The parsed command line.</param>
    /// <param name="load">Loads the configuration with the given values for keys.</param>
    public LoadedConfiguration Load(
        ParseResult result, Func<IReadOnlyList<FlagValue>, LoadedConfiguration> load)
    {
        if (result.GetValue(_file) is not { } path)
        {
            return load([]);
        }

        if (_flags is null && ImportFlags(path) is { } problem)
        {
            return LoadWithKeys([], load).WithProblems($"{Name}: {problem}");
        }

        var flags = _flags!; // an import without a problem has set them
        var loaded = LoadWithKeys(flags.Keys, load);

        var notes = flags.Notes.Select(note => $"{Name}: {note}");
        return loaded with { Warnings = [.. loaded.Warnings, .. notes] };
    }

    private static LoadedConfiguration LoadWithKeys(
        IReadOnlyList<FlagValue> keys, Func<IReadOnlyList<FlagValue>, LoadedConfiguration> load)
    {
        var loaded = load(keys);
        var hasPorts = loaded.Rows.Any(row => row is { Path: "master.ports", Value: not "[]" });
        if (!hasPorts)
        {
            return loaded;
        }

        // A list of ports in the configuration file sets the number of masters, and overrides the
        // imported quorum flag.
        var keysWithoutQuorum = keys.Where(key => key.Key != ImportedFlags.CountKey).ToArray();
        return load(keysWithoutQuorum);
    }

    private static List<SavedFlag> ReadFlags(string path)
    {
        if (Directory.Exists(path))
        {
            return FlagsText.ReadFolder(path);
        }

        var hasLength = new FileInfo(path) is { Exists: true, Length: > 0 };
        var bytes = InputFile.Read(path, hasLength ? FileBytesMax : PipeBytesMax);
        return FlagsText.Read(TextFile.Decode(bytes));
    }

    /// <returns>The problem; null if there is none.</returns>
    private string? ImportFlags(string path)
    {
        if (path.Length == 0)
        {
            return "is empty; allowed: the path of a file";
        }

        try
        {
            _flags = new ImportedFlags(path, ReadFlags(path));
            return null;
        }
        catch (FormatException error)
        {
            return $"{path}: {error.Message}";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An unreadable path is reported as the user's error, not as an internal one.
            return $"{path} {InputFile.DescribeError(path, error)}";
        }
    }
}
