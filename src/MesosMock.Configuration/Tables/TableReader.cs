namespace MesosMock.Configuration.Tables;

/// <summary>Reads the typed values of one TOML table, and reports its errors.</summary>
/// <param name="file">Collects the errors.</param>
/// <param name="table">The table; null if the file does not have it.</param>
/// <param name="prefix">Precedes a key in messages: <c>master.</c> or <c>step 2: </c>.</param>
internal class TableReader(FileProblems file, TomlTable? table, string prefix)
{
    public IEnumerable<string> Keys => Entries.Select(entry => entry.Key);

    public int Line => file.PositionOf(Span).Line;

    /// <summary>Whether any value read from this TOML table was invalid.</summary>
    public bool HasProblem { get; private set; }

    protected IEnumerable<TomlEntry> Entries => table?.Entries ?? [];

    protected bool Exists => table is not null;

    protected TomlSpan Span => table?.Span ?? default;

    public TomlValue? Find(string key) => EntryOf(key)?.Value;

    /// <summary>Reports an error at the key's line, or else at the table's line.</summary>
    public void Report(string key, string message) =>
        Report(EntryOf(key)?.KeySpan ?? Span, message);

    public void Report(TomlSpan span, string message) => file.Problem(span, prefix + message);

    /// <summary>Reads a value; returns false if it is missing or invalid.</summary>
    public bool TryRead<T>(string key, OptionType<T> type, out T result)
    {
        result = default!; // nobody reads it after false
        var given = Find(key);
        if (given is null or TomlUnreadable)
        {
            return false;
        }

        var value = Resolve(key, given, type.Takes);
        if (value is null)
        {
            return false;
        }

        var error = type.Convert(value, out result);
        if (error is not null)
        {
            HasProblem = true;
            Report(value.Span, $"{key}: {error}");
        }

        return error is null;
    }

    /// <summary>Reports a required key if it is missing.</summary>
    public void Require<T>(string key, OptionType<T> type)
    {
        if (Exists && Find(key) is null)
        {
            Report(Span, $"{AsSubject(key)} is missing; allowed: {type.Text.Allowed}");
        }
    }

    /// <summary>A subtable; null if there is none.</summary>
    /// <param name="key">The subtable's key.</param>
    /// <param name="allowed">The description of the subtable in messages.</param>
    public TomlTable? Table(string key, string allowed = "a table")
    {
        var value = Find(key);

        // An unreadable value has already been reported as a syntax error.
        if (value is not (null or TomlTable or TomlUnreadable))
        {
            Report(value.Span, $"{AsSubject(key)} is {value.TypeName}; allowed: {allowed}");
        }

        return value as TomlTable;
    }

    /// <returns>Whether all keys are known.</returns>
    public bool RefuseOthersThan(IReadOnlyList<string> known)
    {
        string[] unknown = [.. Keys.Except(known)];
        foreach (var key in unknown)
        {
            var suggestion = NearestName.Suggest(key, known);
            var hint = suggestion.Length > 0
                ? suggestion
                : $"; allowed: {string.Join(", ", known)}";
            Report(key, $"\"{key}\" is unknown{hint}");
        }

        return unknown.Length == 0;
    }

    protected TomlEntry? EntryOf(string key) => table?.Find(key);

    /// <summary>Formats a TOML key for the start of an error message.</summary>
    protected virtual string AsSubject(string key) => key;

    /// <summary>Resolves a written value to its actual value; null after an error was
    /// reported.</summary>
    protected virtual TomlValue? Resolve(
        string key, TomlValue value, Func<TomlValue, bool> takes) => value;
}
