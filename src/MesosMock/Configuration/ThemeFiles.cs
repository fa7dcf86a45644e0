namespace MesosMock.Configuration;

/// <summary>
/// Themes by name or path: built-in ones, and files that are reloaded when they change.
/// </summary>
internal sealed class ThemeFiles
{
    /// <summary>Maximum depth of base themes, for themes that refer to themselves.</summary>
    private const int BasesMax = 8;

    private const string Suffix = ".toml";
    private string? _path;
    private DateTime _written;

    /// <summary>Names of the built-in themes, the default one first.</summary>
    public static IReadOnlyList<string> Names { get; } =
        ["terminal", "dark", "light", "high-contrast", "deuteranopia", "mono", "paper"];

    /// <summary>Whether a name is a path. The file may be missing.</summary>
    public static bool IsPath(string name) =>
        name.Contains('/') || name.EndsWith(Suffix, StringComparison.Ordinal);

    /// <summary>Finds a theme.</summary>
    /// <param name="name">Name of a theme, or path of a file.</param>
    /// <returns>The theme and its errors; no theme if it is unusable.</returns>
    public (Theme? Theme, string Problem) Find(string name)
    {
        _path = null;
        if (IsPath(name))
        {
            _path = name;
            _written = TimeOf(name);
        }
        else if (!Names.Contains(name))
        {
            return (null, DescribeUnknown(name));
        }

        return Read(name, BasesMax);
    }

    /// <summary>Reloads the current theme if its file has changed.</summary>
    /// <returns>The theme; null if the file is unchanged.</returns>
    public (Theme? Theme, string Problem)? Reload()
    {
        if (_path is null || TimeOf(_path) == _written)
        {
            return null;
        }

        _written = TimeOf(_path);
        return Read(_path, BasesMax);
    }

    private static string DescribeUnknown(string name) =>
        $"unknown theme {name}{NearestName.Suggest(name, Names)}; use "
        + string.Join(", ", Names) + ", or the path of a file";

    private static DateTime TimeOf(string path)
    {
        try
        {
            return File.GetLastWriteTimeUtc(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An unreadable file counts as unchanged; reading it reports the error.
            return default;
        }
    }

    private static (Theme? Theme, string Problem) Read(string name, int basesLeft)
    {
        try
        {
            var document = TomlDocument.Parse(TextFile.Decode(Bytes(name)));
            List<ThemeEntry> entries = [];
            Flatten(document, document.Root, "", name, entries);
            var first = entries.Find(entry => entry is { Key: "base", Values.Length: > 0 });
            var parent = first?.Values[0];
            if (parent is not null && !Names.Contains(parent) && !File.Exists(parent))
            {
                return (null, $"{first?.Place}: base: {DescribeUnknown(parent)}");
            }

            var below = (Theme: (Theme?)Theme.Plain, Problem: "");
            if (parent is not null && parent != name && basesLeft > 0)
            {
                below = Read(parent, basesLeft - 1);
            }

            if (below.Theme is null)
            {
                return below;
            }

            var title = Path.GetFileNameWithoutExtension(name);
            var theme = ThemeBuilder.Build(title, entries, below.Theme, out var problems);
            return (theme, problems.Count == 0 ? below.Problem : string.Join('\n', problems));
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

    private static byte[] Bytes(string name) => Names.Contains(name)
        ? TextFile.ReadEmbedded($"themes/{name}{Suffix}")
        : ConfigurationLoader.ReadFile(name);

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
            into.Add(new(
                prefix + key,
                value is TomlArray list ? [.. list.Items.Select(TextOf)] : [TextOf(value)],
                $"{file}:{position.Line}:{position.Column}"));
        }
    }

    private static string TextOf(TomlValue value) => value switch
    {
        TomlString text => text.Value,
        TomlInteger number => $"{number.Value}",
        _ => value.TypeName,
    };
}
