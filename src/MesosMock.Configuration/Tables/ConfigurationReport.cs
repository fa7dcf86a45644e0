using System.Text;

namespace MesosMock.Configuration.Tables;

/// <summary>Collects the keys, problems and warnings of a configuration.</summary>
/// <param name="fileName">Name of the file for messages; null if there is none.</param>
/// <param name="document">The file; null if there is none.</param>
/// <param name="flags">Flags that override keys.</param>
internal sealed class ConfigurationReport(
    string? fileName, TomlDocument? document, IReadOnlyList<FlagValue> flags)
{
    // More are not useful, and a file of another type has a problem in every line.
    private const int ProblemsMax = 100;

    private readonly List<(int Offset, string Line)> problems = [];
    private readonly List<(int Offset, string Line)> warnings = [];
    private readonly List<UnknownKey> unknown = [];
    private readonly List<ConfigurationRow> rows = [];
    private readonly HashSet<string> warned = new(StringComparer.Ordinal);

    /// <summary>All keys, in the order in which they were read.</summary>
    public IReadOnlyList<ConfigurationRow> Rows => rows;

    /// <summary>The folder of the file; empty for the current one.</summary>
    public string Folder => Path.GetDirectoryName(fileName) ?? "";

    /// <summary>The problems, one line each, in the order of the file.</summary>
    public IReadOnlyList<string> Problems
    {
        get
        {
            var first = unknown.OrderBy(one => one.Span.Start).Take(ProblemsMax);
            var all = InOrder([.. problems, .. first.Select(Describe)]);
            var more = problems.Count + unknown.Count - ProblemsMax;
            return more <= 0 ? all : [.. all.Take(ProblemsMax), $"{fileName}: and {more:N0} more"];
        }
    }

    /// <summary>The warnings, one line each, in the order of the file.</summary>
    public IReadOnlyList<string> Warnings => InOrder(warnings);

    /// <summary>Finds the flag that overrides a key.</summary>
    public FlagValue? FindFlag(string path)
    {
        return flags.FirstOrDefault(flag => flag.Key == path);
    }

    public void Add(ConfigurationRow row)
    {
        rows.Add(row);
    }

    /// <summary>Removes a key that has no effect.</summary>
    public void Remove(string path)
    {
        _ = rows.RemoveAll(row => row.Path == path
            || row.Section.StartsWith($"{path}[", StringComparison.Ordinal));
    }

    public void Problem(TomlSpan span, string path, string message)
    {
        problems.Add((span.Start, $"{PlaceOf(span)}: {path}: {message}"));
    }

    public void Unknown(TomlSpan span, string section, string key, IReadOnlyList<string> known) =>
        unknown.Add(new(span, section, key, known));

    public void Problem(TomlMistake mistake)
    {
        var place = PlaceOf(new(mistake.Offset, mistake.Offset));
        problems.Add((mistake.Offset, $"{place}: not TOML: {mistake.Message}"));
    }

    /// <summary>A problem that the flag came with is the cause of any other.</summary>
    public void Problem(FlagValue flag, string message)
    {
        var problem = (int.MaxValue, $"{flag.Flag}: {flag.Problem ?? message}");
        if (!problems.Contains(problem))
        {
            problems.Add(problem);
        }
    }

    public void Warning(FlagValue flag, string message) =>
        warnings.Add((int.MaxValue, $"{flag.Flag}: {message}"));

    /// <summary>Reports a setting without effect; each message appears once.</summary>
    public void Warning(TomlSpan span, string message)
    {
        if (warned.Add(message))
        {
            warnings.Add((span.Start, $"{PlaceOf(span)}: {message}"));
        }
    }

    /// <summary>Returns file and line of a value.</summary>
    /// <returns>For example <c>config.toml:3</c>.</returns>
    public string LineOf(TomlSpan span)
    {
        return $"{fileName}:{PositionOf(span).Line}";
    }

    private static List<string> InOrder(List<(int Offset, string Line)> lines)
    {
        return lines.Count == 0
            ? []
            : [.. lines.OrderBy(line => line.Offset).Select(line => line.Line)];
    }

    /// <summary>
    /// Describes an unknown key. All tables are read by now: it may belong to one.
    /// </summary>
    private (int Offset, string Line) Describe(UnknownKey one)
    {
        var named = rows.FindAll(row => !row.Section.Contains('['));
        var home = named.Find(row => row.Key == one.Key);
        var message = home is null
            ? $"is unknown; allowed: {string.Join(", ", one.Known)}{Suggest(one, named)}"
            : home.Section.Length == 0 ? "belongs above the first [table]"
            : $"belongs in [{home.Section}]";
        var path = one.Section.Length == 0 ? one.Key : $"{one.Section}.{one.Key}";
        return (one.Span.Start, $"{PlaceOf(one.Span)}: {path}: {message}");
    }

    private static string Suggest(UnknownKey one, List<ConfigurationRow> named)
    {
        if (NearestName.Suggest(one.Key, one.Known) is { Length: > 0 } suggestion)
        {
            return suggestion;
        }

        // Lines of the console use short names such as task_failed, and flags such as --log-level
        // include the table.
        var wanted = Letters(one.Key);
        var longer = one.Known.FirstOrDefault(known => known.EndsWith($"_{one.Key}"));
        var other = named.Find(row => Letters(row.Path) == wanted);
        var table = named.Find(row => row.Section.EndsWith($".{one.Key}"));
        return longer is not null ? $"; did you mean \"{longer}\"?"
            : other is not null ? $"; did you mean {other.Key} in [{other.Section}]?"
            : table is not null ? $"; did you mean [{table.Section}]?"
            : "";
    }

    private static string Letters(string name) =>
        string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    /// <summary>File, line and column, such as <c>config.toml:3:1</c>.</summary>
    public string PlaceOf(TomlSpan span)
    {
        var position = PositionOf(span);
        return $"{fileName}:{position.Line}:{position.Column}";
    }

    private (int Line, int Column) PositionOf(TomlSpan span) =>
        document?.PositionOf(span.Start) ?? (1, 1);

    private sealed record UnknownKey(
        TomlSpan Span, string Section, string Key, IReadOnlyList<string> Known);
}

/// <summary>A key of the effective configuration.</summary>
/// <param name="Section">
/// Its table, such as <c>emulation.agent</c> or <c>agents[0]</c>; empty for the root.
/// </param>
/// <param name="Key">Name in the table.</param>
/// <param name="Value">Value as TOML.</param>
/// <param name="Source">Origin of the value.</param>
internal sealed record ConfigurationRow(string Section, string Key, string Value, string Source)
{
    /// <summary>The <see cref="Source"/> of a default value.</summary>
    public const string DefaultSource = "default";

    /// <summary>Tells apart values that are all shown as stars; 0 for others.</summary>
    public int SecretHash { get; init; }

    /// <summary>File, line and column of the key; null if the file does not have it.</summary>
    public string? Place { get; init; }

    /// <summary>Section and key.</summary>
    public string Path => Section.Length == 0 ? Key : $"{Section}.{Key}";
}

/// <summary>Writes the effective configuration with the origin of each value.</summary>
internal static class ConfigurationExplanation
{
    private const int SourceColumn = 64;

    /// <summary>Writes the configuration as equivalent TOML.</summary>
    public static string Write(IReadOnlyList<ConfigurationRow> rows)
    {
        var text = new StringBuilder();

        // The root keys must come first, because every header starts a new table.
        foreach (var section in rows.GroupBy(row => row.Section)
            .OrderBy(section => section.Key.Length > 0))
        {
            if (section.Key.Length > 0)
            {
                _ = text.Append('\n').Append(Header(section.Key)).Append('\n');
            }

            foreach (var row in section)
            {
                var assignment = $"{TomlText.FormatKey(row.Key)} = {row.Value}";
                _ = text.Append(assignment.PadRight(SourceColumn))
                    .Append(" # ").Append(row.Source).Append('\n');
            }
        }

        return text.ToString();
    }

    private static string Header(string section)
    {
        var bracket = section.IndexOf('[', StringComparison.Ordinal);
        if (bracket < 0)
        {
            return $"[{section}]";
        }

        // fault[0].parameters belongs to the array item above it.
        var name = section[..bracket];
        var rest = section[(section.IndexOf(']', StringComparison.Ordinal) + 1)..];
        return rest.Length == 0 ? $"[[{name}]]" : $"[{name}{rest}]";
    }
}
