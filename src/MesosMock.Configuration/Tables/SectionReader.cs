namespace MesosMock.Configuration.Tables;

/// <summary>
/// Reads the keys of one table. <see cref="Finish"/> reports the keys that were not read as
/// unknown.
/// </summary>
/// <param name="report">Collects the results.</param>
/// <param name="section">Path of the table; empty for the root.</param>
/// <param name="table">The table; null if the file does not have it.</param>
internal sealed class SectionReader(ConfigurationReport report, string section, TomlTable? table)
    : TableReader(report, table, section.Length == 0 ? "" : $"{section}.")
{
    private readonly List<string> _knownKeys = [];
    private readonly List<SectionReader> _sections = [];

    /// <summary>Reads a key. Returns the default if the value is invalid.</summary>
    public T Read<T>(string key, T fallback, OptionType<T> type)
    {
        _knownKeys.Add(key);
        var entry = EntryOf(key);
        var value = fallback;
        var source = ConfigurationRow.DefaultSource;
        if (entry is not null && TryRead(key, type, out var given))
        {
            value = given;
            source = report.LineOf(entry.KeySpan);
        }

        if (FlagOf(key) is { } flag)
        {
            if (flag.Problem is { } problem)
            {
                report.Problem(flag, problem);
            }

            var error = type.Text.Read(flag.Value, out var converted);
            if (error is not null)
            {
                report.Problem(flag, type.Text.Explain(error, flag.Value));
            }
            else
            {
                value = converted;
                source = flag.Flag;
            }
        }

        var shown = type.Format(value);
        var isMasked = shown.Contains("***", StringComparison.Ordinal);
        report.Add(new ConfigurationRow(section, key, shown, source)
        {
            Place = entry is null ? null : report.PlaceOf(entry.KeySpan),
            SecretHash = isMasked ? StringComparer.Ordinal.GetHashCode($"{value}") : 0,
        });
        return value;
    }

    /// <summary>Reads a required key. Returns the default if it is missing or invalid.</summary>
    public T ReadRequired<T>(string key, T fallback, OptionType<T> type)
    {
        Require(key, type);
        return Read(key, fallback, type);
    }

    /// <summary>Reads a key that the effective configuration lists only if it has a value.
    /// </summary>
    public T? ReadOptional<T>(string key, T? fallback, OptionType<T?> type)
        where T : struct
    {
        var value = Read(key, fallback, type);
        if (value is null)
        {
            report.Remove(PathOf(key));
        }

        return value;
    }

    /// <summary>Leaves keys unread whose problem is already reported.</summary>
    public void Skip(IEnumerable<string> keys) => _knownKeys.AddRange(keys);

    /// <summary>Whether a flag overrides a key, which may be of another table.</summary>
    public bool HasFlag(string path) => report.FindFlag(path) is not null;

    /// <summary>The folder that a path in a key is relative to; empty for the current one.
    /// </summary>
    public string FolderOf(string key) => FlagOf(key) is null ? report.Folder : "";

    /// <summary>Opens a subtable, which has no keys if it is not in the file.</summary>
    /// <param name="key">The subtable's key.</param>
    /// <param name="allowed">Its description in messages; null for its header.</param>
    public SectionReader Section(string key, string? allowed = null)
    {
        _knownKeys.Add(key);
        return Open(PathOf(key), Table(key, allowed ?? $"a table [{PathOf(key)}]"));
    }

    public IReadOnlyList<SectionReader> Sections(string key)
    {
        _knownKeys.Add(key);
        var value = Find(key);
        if (value is TomlArray array && array.Items.All(item => item is TomlTable))
        {
            return [.. array.Items.Select((item, index) =>
                Open($"{PathOf(key)}[{index}]", (TomlTable)item))];
        }

        // An unreadable value has already been reported as a syntax error.
        if (value is not (null or TomlUnreadable))
        {
            Report(value.Span, $"{key}: is {value.TypeName}; allowed: tables [[{PathOf(key)}]]");
        }

        return [];
    }

    /// <summary>Reads a table with arbitrary keys, in the order of the file.</summary>
    public IReadOnlyList<KeyValuePair<string, T>> ReadAll<T>(T fallback, OptionType<T> type) =>
        [.. Keys.Select(key => KeyValuePair.Create(key, Read(key, fallback, type)))];

    /// <summary>Reports a problem with several keys at the position of the last one.</summary>
    public void Problem(IEnumerable<string> keys, string message)
    {
        var lastFlag = keys.Select(FlagOf).LastOrDefault(flag => flag is not null);
        if (lastFlag is not null)
        {
            report.Problem(lastFlag, message);
            return;
        }

        var last = keys.Select(key => Find(key)?.Span ?? default).MaxBy(span => span.Start);
        report.Problem(last, $"{section}: {message}");
    }

    /// <summary>Reports a problem with one configuration key. Call it only for a key set by a flag
    /// or the file.</summary>
    public void Problem(string key, string message)
    {
        if (FlagOf(key) is { } flag)
        {
            report.Problem(flag, message);
            return;
        }

        Report(key, $"{key}: {message}");
    }

    public void Warning(string key, string message)
    {
        if (FlagOf(key) is { } flag)
        {
            report.Warning(flag, message);
        }
        else if (EntryOf(key) is { } entry)
        {
            report.Warning(entry.KeySpan, $"{PathOf(key)}: {message}");
        }
    }

    /// <summary>Warns about the whole table.</summary>
    public void Warning(string message)
    {
        if (Exists)
        {
            report.Warning(Span, $"[{section}] {message}");
        }
    }

    /// <summary>Removes keys that have no effect, and reports those that are set.</summary>
    public void Ignore(IEnumerable<string> keys, string reason)
    {
        foreach (var key in keys)
        {
            report.Remove(PathOf(key));
            if (FlagOf(key) is { IsFallback: false } flag)
            {
                report.Problem(flag, $"cannot be used because {reason}");
            }

            if (EntryOf(key) is { } entry)
            {
                report.Warning(entry.KeySpan, $"{PathOf(key)} is ignored because {reason}");
            }
        }
    }

    /// <summary>Reports unknown keys, here and in the tables below.</summary>
    public void Finish()
    {
        _sections.ForEach(reader => reader.Finish());
        foreach (var entry in Entries.ExceptBy(_knownKeys, entry => entry.Key))
        {
            report.Unknown(entry.KeySpan, section, entry.Key, _knownKeys);
        }
    }

    protected override string AsSubject(string key) => $"{key}:";

    private SectionReader Open(string path, TomlTable? child)
    {
        var reader = new SectionReader(report, path, child);
        _sections.Add(reader);
        return reader;
    }

    /// <summary>Warns if the file and an environment variable give a key different
    /// values.</summary>
    public void WarnOfOverriddenVariable(string key, string value)
    {
        var flag = report.FindFlag(PathOf(key));
        var isInFile = Find(key) is not null;
        if (isInFile && flag is { IsFallback: true } && flag.Text != value)
        {
            Warning(key, $"overrides {flag.Flag}={flag.Text}; remove the line to use that");
        }
    }

    /// <summary>The flag that sets a key; null if the value comes from the file or the
    /// default.</summary>
    private FlagValue? FlagOf(string key)
    {
        var flag = report.FindFlag(PathOf(key));
        var isOverriddenByFile = flag is { IsFallback: true } && Find(key) is not null;
        return isOverriddenByFile ? null : flag;
    }

    private string PathOf(string key) => section.Length == 0 ? key : $"{section}.{key}";
}
