namespace MesosMock.Hosting;

/// <summary>Loads console themes by name or path: built-in ones, and files that are reloaded when
/// they change.</summary>
internal sealed class ThemeFiles
{
    /// <summary>The maximum length of a chain of base themes, which stops themes that refer to
    /// themselves.</summary>
    private const int BasesMax = 8;

    private string? _path;
    private DateTime _lastWriteTime;

    /// <summary>Finds a theme, and makes it the current one for <see cref="Reload"/>.</summary>
    /// <param name="name">Name of a theme, or path of a file.</param>
    /// <returns>The theme and its errors; no theme if it is unusable.</returns>
    public (Theme? Theme, string Problem) Find(string name)
    {
        _path = null;
        if (ThemeNames.IsPath(name))
        {
            _path = name;
            _lastWriteTime = TimeOf(name);
        }
        else if (!ThemeNames.All.Contains(name))
        {
            return (null, DescribeUnknown(name));
        }

        return Read(name, BasesMax);
    }

    /// <summary>Reloads the current theme if its file has changed.</summary>
    /// <returns>The theme; null if the file is unchanged.</returns>
    public (Theme? Theme, string Problem)? Reload()
    {
        if (_path is null || TimeOf(_path) == _lastWriteTime)
        {
            return null;
        }

        _lastWriteTime = TimeOf(_path);
        return Read(_path, BasesMax);
    }

    private static string DescribeUnknown(string name) =>
        $"unknown theme {name}{NearestName.Suggest(name, ThemeNames.All)}; use "
        + string.Join(", ", ThemeNames.All) + ", or the path of a file";

    private static DateTime TimeOf(string path)
    {
        try
        {
            return File.GetLastWriteTimeUtc(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An unreadable theme file counts as unchanged; loading the theme reports the error.
            return default;
        }
    }

    private static (Theme? Theme, string Problem) Read(string name, int basesLeft)
    {
        try
        {
            var document = TomlDocument.Parse(TextFile.Decode(Bytes(name)));
            List<ThemeEntry> entries = [];
            Flatten(document, document.Root, prefix: "", name, entries);
            var inherited = ReadBase(name, entries, basesLeft);

            if (inherited.Theme is null)
            {
                return inherited;
            }

            var title = Path.GetFileNameWithoutExtension(name);
            var theme = ThemeBuilder.Build(title, entries, inherited.Theme, out var problems);
            var problem = problems.Count == 0 ? inherited.Problem : string.Join('\n', problems);
            return (theme, problem);
        }
        catch (TomlSyntaxException error)
        {
            var place = $"{error.Position.Line}:{error.Position.Column}";
            return (null, $"{name}:{place}: not TOML: {error.Message}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or FormatException)
        {
            return (null, $"theme {name}: {error.Message}");
        }
    }

    /// <summary>Reads the theme that a theme builds on; the plain one by default.</summary>
    private static (Theme? Theme, string Problem) ReadBase(
        string name, List<ThemeEntry> entries, int basesLeft)
    {
        var entry = entries.Find(candidate => candidate is { Key: "base", Values.Length: > 0 });
        if (entry is null)
        {
            return (Theme.Plain, "");
        }

        var baseName = entry.Values[0];
        var exists = ThemeNames.All.Contains(baseName) || File.Exists(baseName);
        if (!exists)
        {
            return (null, $"{entry.Place}: base: {DescribeUnknown(baseName)}");
        }

        if (baseName == name || basesLeft == 0)
        {
            return (Theme.Plain, "");
        }

        return Read(baseName, basesLeft - 1);
    }

    private static byte[] Bytes(string name) => ThemeNames.All.Contains(name)
        ? EmbeddedFiles.Read($"themes/{name}{ThemeNames.Suffix}")
        : InputFile.Read(name);

    private static void Flatten(
        TomlDocument document, TomlTable table, string prefix, string file, List<ThemeEntry> into)
    {
        foreach (var (key, span, value) in table.Entries)
        {
            if (value is TomlTable inner)
            {
                Flatten(document, inner, $"{prefix}{key}.", file, into);
                continue;
            }

            var position = document.PositionOf(span.Start);
            var place = $"{file}:{position.Line}:{position.Column}";
            List<TomlValue> values = value is TomlArray list ? list.Items : [value];
            into.Add(new ThemeEntry(prefix + key, [.. values.Select(TextOf)], place));
        }
    }

    private static string TextOf(TomlValue value) => value switch
    {
        TomlString text => text.Value,
        TomlInteger number => $"{number.Value}",
        _ => value.TypeName,
    };
}
