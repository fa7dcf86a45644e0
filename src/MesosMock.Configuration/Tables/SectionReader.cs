namespace MesosMock.Configuration.Tables;

/// <summary>
/// Reads the keys of one table. <see cref="Finish"/> reports the keys that were not read as
/// unknown.
/// </summary>
/// <param name="report">Collects the results.</param>
/// <param name="section">Path of the table; empty for the root.</param>
/// <param name="table">The table; null if the file does not have it.</param>
internal sealed class SectionReader(ConfigurationReport report, string section, TomlTable? table)
{
    private readonly List<string> known = [];
    private readonly List<SectionReader> sections = [];

    /// <summary>Whether the file has an invalid value here.</summary>
    public bool HasProblem { get; private set; }

    /// <summary>Reads a key. Returns the default if the value is invalid.</summary>
    public T Read<T>(string key, T fallback, OptionType<T> type)
    {
        known.Add(key);
        var (value, source) = (fallback, ConfigurationRow.DefaultSource);
        if (TryGet(key, out var entry) && entry.Value is not TomlUnreadable)
        {
            if (type.Convert(entry.Value, out var converted) is { } error)
            {
                HasProblem = true;
                report.Problem(entry.Value.Span, PathOf(key), error);
            }
            else
            {
                (value, source) = (converted, report.LineOf(entry.KeySpan));
            }
        }

        if (FlagOf(key) is { } flag)
        {
            if (flag.Problem is { } problem)
            {
                report.Problem(flag, problem);
            }

            if (type.Text.Read(flag.Value, out var converted) is { } error)
            {
                report.Problem(flag, type.Text.Explain(error, flag.Value));
            }
            else
            {
                (value, source) = (converted, flag.Flag);
            }
        }

        var shown = type.Format(value);
        report.Add(new(section, key, shown, source)
        {
            Place = entry is null ? null : report.PlaceOf(entry.KeySpan),
            SecretHash = shown.Contains("***", StringComparison.Ordinal)
                ? StringComparer.Ordinal.GetHashCode($"{value}")
                : 0,
        });
        return value;
    }

    /// <summary>Reads a required key. Returns the default if it is missing or invalid.</summary>
    public T ReadRequired<T>(string key, T fallback, OptionType<T> type)
    {
        if (table is not null && !table.TryGet(key, out _))
        {
            report.Problem(table.Span, PathOf(key), $"is missing; allowed: {type.Text.Allowed}");
        }

        return Read(key, fallback, type);
    }

    /// <summary>Whether a flag overrides a key, which may be of another table.</summary>
    public bool HasFlag(string path) => report.FindFlag(path) is not null;

    /// <summary>The folder that a path in a key is relative to; empty for the current one.
    /// </summary>
    public string FolderOf(string key) => FlagOf(key) is null ? report.Folder : "";

    /// <summary>Opens a subtable, which has no keys if it is not in the file.</summary>
    public SectionReader Section(string key)
    {
        known.Add(key);
        TomlTable? child = null;
        if (TryGet(key, out var entry))
        {
            child = entry.Value as TomlTable;
            if (child is null && entry.Value is not TomlUnreadable)
            {
                report.Problem(
                    entry.Value.Span,
                    PathOf(key),
                    $"is {entry.Value.TypeName}; allowed: a table [{PathOf(key)}]");
            }
        }

        return Open(PathOf(key), child);
    }

    public IReadOnlyList<SectionReader> Sections(string key)
    {
        known.Add(key);
        if (!TryGet(key, out var entry))
        {
            return [];
        }

        if (entry.Value is TomlArray array && array.Items.All(item => item is TomlTable))
        {
            return [.. array.Items.Select((item, index) =>
                Open($"{PathOf(key)}[{index}]", (TomlTable)item))];
        }

        if (entry.Value is not TomlUnreadable)
        {
            report.Problem(
                entry.Value.Span,
                PathOf(key),
                $"is {entry.Value.TypeName}; allowed: tables [[{PathOf(key)}]]");
        }

        return [];
    }

    /// <summary>Reads a table with arbitrary keys, in the order of the file.</summary>
    public IReadOnlyList<KeyValuePair<string, T>> ReadAll<T>(T fallback, OptionType<T> type)
    {
        var names = table?.Entries.Select(entry => entry.Key) ?? [];
        return [.. names.Select(name =>
            new KeyValuePair<string, T>(name, Read(name, fallback, type)))];
    }

    /// <summary>Reports a problem with several keys at the position of the last one.</summary>
    public void Problem(IEnumerable<string> keys, string message)
    {
        if (keys.Select(FlagOf).OfType<FlagValue>().LastOrDefault() is { } flag)
        {
            report.Problem(flag, message);
            return;
        }

        var places = keys
            .Select(key => TryGet(key, out var entry) ? entry.Value.Span : default)
            .MaxBy(span => span.Start);
        report.Problem(places, section, message);
    }

    /// <summary>Reports a problem with one key, which a flag or the file must have.</summary>
    public void Problem(string key, string message)
    {
        if (FlagOf(key) is { } flag)
        {
            report.Problem(flag, message);
            return;
        }

        report.Problem(
            TryGet(key, out var entry) ? entry.KeySpan : default, PathOf(key), message);
    }

    /// <summary>Warns about the value of a key.</summary>
    public void Warning(string key, string message)
    {
        if (FlagOf(key) is { } flag)
        {
            report.Warning(flag, message);
        }
        else if (TryGet(key, out var entry))
        {
            report.Warning(entry.KeySpan, $"{PathOf(key)}: {message}");
        }
    }

    /// <summary>Warns about the whole table.</summary>
    public void Warning(string message)
    {
        if (table is not null)
        {
            report.Warning(table.Span, $"[{section}] {message}");
        }
    }

    /// <summary>Removes keys that have no effect, with a warning if they are set.</summary>
    public void Ignore(IEnumerable<string> keys, string reason)
    {
        foreach (var key in keys)
        {
            report.Remove(PathOf(key));
            if (TryGet(key, out var entry))
            {
                report.Warning(entry.KeySpan, $"{PathOf(key)} is ignored because {reason}");
            }
        }
    }

    /// <summary>Reports unknown keys, here and in the tables below.</summary>
    public void Finish()
    {
        sections.ForEach(reader => reader.Finish());
        foreach (var entry in table?.Entries ?? [])
        {
            if (!known.Contains(entry.Key))
            {
                report.Unknown(entry.KeySpan, section, entry.Key, known);
            }
        }
    }

    private SectionReader Open(string path, TomlTable? child)
    {
        var reader = new SectionReader(report, path, child);
        sections.Add(reader);
        return reader;
    }

    /// <summary>Warns if the file gives a key another value than a variable of the environment.
    /// </summary>
    public void WarnOfOverriddenVariable(string key, string value)
    {
        if (report.FindFlag(PathOf(key)) is { IsFallback: true } flag && TryGet(key, out _)
            && flag.Text != value)
        {
            Warning(key, $"overrides {flag.Flag}={flag.Text}; remove the line to use that");
        }
    }

    /// <summary>The flag that decides a key; null if the file or the default does.</summary>
    private FlagValue? FlagOf(string key) =>
        report.FindFlag(PathOf(key)) is { } flag && !(flag.IsFallback && TryGet(key, out _))
            ? flag
            : null;

    private bool TryGet(
        string key, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out TomlEntry? entry)
    {
        entry = null;
        return table?.TryGet(key, out entry) == true;
    }

    private string PathOf(string key)
    {
        return section.Length == 0 ? key : $"{section}.{key}";
    }
}
