using System.Text;

namespace MesosMock.Configuration.Tables;

/// <summary>Collects the keys, problems and warnings of a configuration.</summary>
/// <param name="fileName">Name of the file for messages; null if there is none.</param>
/// <param name="document">The file; null if there is none.</param>
/// <param name="flags">Flags that override keys.</param>
internal sealed class ConfigurationReport(
    string? fileName, TomlDocument? document, IReadOnlyList<FlagValue> flags)
    : FileProblems(fileName, document, hasColumns: true)
{
    private readonly List<(TomlSpan Span, string Message)> _warnings = [];
    private readonly List<UnknownKey> _unknown = [];
    private readonly List<ConfigurationRow> _rows = [];
    private readonly HashSet<string> _warned = new(StringComparer.Ordinal);

    /// <summary>All configuration keys, in the order in which they were read.</summary>
    public IReadOnlyList<ConfigurationRow> Rows => _rows;

    /// <summary>The folder of the file; empty for the current one.</summary>
    public string Folder => Path.GetDirectoryName(FileName) ?? "";

    public override IReadOnlyList<string> Problems
    {
        get
        {
            var firstUnknown = _unknown.OrderBy(key => key.Span.Start).Take(ProblemsMax);
            return Describe(firstUnknown.Select(DescribeUnknown), _unknown.Count);
        }
    }

    /// <summary>The warnings, one line each, in the order of the file.</summary>
    public IReadOnlyList<string> Warnings => [.. LinesOf(_warnings)];

    /// <summary>The keys that a reader knows, with the defaults that it gives them.</summary>
    public static IReadOnlyList<ConfigurationRow> RowsOf(Action<SectionReader> read)
    {
        var report = new ConfigurationReport(fileName: null, document: null, flags: []);
        read(new SectionReader(report, section: "", table: null));
        return report.Rows;
    }

    /// <summary>Finds the flag that overrides a key.</summary>
    public FlagValue? FindFlag(string path)
    {
        return flags.FirstOrDefault(flag => flag.Key == path);
    }

    public void Add(ConfigurationRow row)
    {
        _rows.Add(row);
    }

    /// <summary>Removes a key that has no effect from the effective configuration.</summary>
    public void Remove(string path)
    {
        _rows.RemoveAll(row => row.Path == path
            || row.Section.StartsWith($"{path}[", StringComparison.Ordinal));
    }

    public void Unknown(TomlSpan span, string section, string key, IReadOnlyList<string> known) =>
        _unknown.Add(new UnknownKey(span, section, key, known));

    /// <summary>Reports a problem. If the flag already carries a problem, that problem replaces the
    /// message.</summary>
    public void Problem(FlagValue flag, string message) =>
        Problem(Elsewhere, $"{flag.Flag}: {flag.Problem ?? message}");

    public void Warning(FlagValue flag, string message) =>
        _warnings.Add((Elsewhere, $"{flag.Flag}: {message}"));

    /// <summary>Reports a setting without effect; each message appears once.</summary>
    public void Warning(TomlSpan span, string message)
    {
        if (_warned.Add(message))
        {
            _warnings.Add((span, message));
        }
    }

    /// <summary>File and line of a value, such as <c>config.toml:3</c>.</summary>
    public string LineOf(TomlSpan span) => $"{FileName}:{PositionOf(span).Line}";

    /// <summary>
    /// Describes an unknown key. This waits until all tables are read, because the key may belong
    /// to another table.
    /// </summary>
    private (TomlSpan, string) DescribeUnknown(UnknownKey unknown)
    {
        var path = unknown.Section.Length == 0 ? unknown.Key : $"{unknown.Section}.{unknown.Key}";
        return (unknown.Span, $"{path}: {Explain(unknown)}");
    }

    private string Explain(UnknownKey unknown)
    {
        if (unknown is { Section: "run_tasks", Key: "enabled" })
        {
            return "is unknown; only the flag --run-tasks turns real tasks on";
        }

        if (unknown is { Section: FrameworkDesign.Table, Key: "probe" })
        {
            return "is unknown; a file cannot name a command, so give --probe CMD";
        }

        var ofApp = new AppKey("NAME", unknown.Key).Path;
        if (unknown.Section == FrameworkDesign.Table && ExpectationKey.Find(ofApp) is not null)
        {
            return $"lacks the name of an app; write {ofApp}";
        }

        var rowsOutsideArrays = _rows.FindAll(row => !row.Section.Contains('['));
        var sameKey = rowsOutsideArrays.Find(row => row.Key == unknown.Key);
        if (sameKey is null)
        {
            var allowed = string.Join(", ", unknown.Known);
            return $"is unknown; allowed: {allowed}{Suggest(unknown, rowsOutsideArrays)}";
        }

        return sameKey.Section.Length == 0
            ? "belongs above the first [table]"
            : $"belongs in [{sameKey.Section}]";
    }

    private static string Suggest(UnknownKey unknown, List<ConfigurationRow> rows)
    {
        if (NearestName.Suggest(unknown.Key, unknown.Known) is { Length: > 0 } suggestion)
        {
            return suggestion;
        }

        // The user may have written a key's short name from the console, such as task_failed.
        var longer = unknown.Known.FirstOrDefault(known => known.EndsWith($"_{unknown.Key}"));
        if (longer is not null)
        {
            return $"; did you mean \"{longer}\"?";
        }

        // The user may have written a flag name as the key. Such a name, like --log-level, includes
        // the TOML table.
        var wanted = Letters(unknown.Key);
        var other = rows.Find(row => Letters(row.Path) == wanted);
        if (other is not null)
        {
            return $"; did you mean {other.Key} in [{other.Section}]?";
        }

        var table = rows.Find(row => row.Section.EndsWith($".{unknown.Key}"));
        return table is null ? "" : $"; did you mean [{table.Section}]?";
    }

    private static string Letters(string name) =>
        string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    private sealed record UnknownKey(
        TomlSpan Span, string Section, string Key, IReadOnlyList<string> Known);
}

/// <summary>A key of the effective configuration.</summary>
/// <param name="Section">The key's table, such as <c>emulation.agent</c> or <c>agents[0]</c>; empty
/// for the root.</param>
/// <param name="Key">Name in the table.</param>
/// <param name="Value">Value as TOML.</param>
/// <param name="Source">Origin of the value.</param>
internal sealed record ConfigurationRow(string Section, string Key, string Value, string Source)
{
    /// <summary>The <see cref="Source"/> of a default value.</summary>
    public const string DefaultSource = "default";

    /// <summary>A hash that tells secret values apart, since all are shown as asterisks; 0 for
    /// other values.</summary>
    public int SecretHash { get; init; }

    /// <summary>File, line and column of the key; null if the file does not have it.</summary>
    public string? Place { get; init; }

    /// <summary>The configuration key's full path: its section and name, joined by a dot.</summary>
    public string Path => Section.Length == 0 ? Key : $"{Section}.{Key}";

    /// <summary>Whether the key is in <c>[framework]</c>, or in the table of an app.</summary>
    public bool IsOfDesign => Section.Split('.')[0] == FrameworkDesign.Table;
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
        var rootRows = rows.Where(row => row.Section.Length == 0);
        var tableRows = rows.Where(row => row.Section.Length > 0);
        var sections = rootRows.Concat(tableRows).GroupBy(row => row.Section);
        foreach (var section in sections)
        {
            if (section.Key.Length > 0)
            {
                text.Append('\n').Append(Header(section.Key)).Append('\n');
            }

            foreach (var row in section)
            {
                var assignment = $"{TomlText.FormatKey(row.Key)} = {row.Value}";
                text.Append(assignment.PadRight(SourceColumn))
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
            return $"[{TomlText.FormatKey(section.Split('.'))}]";
        }

        // Drop the index from a header such as fault[0].parameters, since TOML assigns the table to
        // the preceding array item.
        var name = section[..bracket];
        var rest = section[(section.IndexOf(']', StringComparison.Ordinal) + 1)..];
        return rest.Length == 0 ? $"[[{name}]]" : $"[{name}{rest}]";
    }
}
