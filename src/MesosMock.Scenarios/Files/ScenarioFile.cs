using System.Globalization;

namespace MesosMock.Scenarios.Files;

/// <summary>A scenario file while it is read: its names and its mistakes so far.</summary>
internal sealed class ScenarioFile(string path, TomlDocument document)
{
    // A file of another type has a mistake in every line.
    private const int ProblemsMax = 100;

    private readonly List<(int Offset, string Message)> _problems =
        [.. document.Mistakes.Select(one => (one.Offset, $"not TOML: {one.Message}"))];

    public string Path => path;

    public TomlDocument Document => document;

    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>The names that steps have given so far, with <c>id</c> or <c>let</c>.</summary>
    public HashSet<string> Names { get; } = [];

    /// <summary>The mistakes in the order of the file, one line each.</summary>
    public IEnumerable<string> Problems => _problems.OrderBy(one => one.Offset).Take(ProblemsMax)
        .Select(one => $"{path}:{document.PositionOf(one.Offset).Line}: {one.Message}")
        .Concat(_problems.Count > ProblemsMax
            ? [$"{path}: and {_problems.Count - ProblemsMax} more"]
            : []);

    public void Problem(TomlSpan span, string message) => _problems.Add((span.Start, message));

    /// <summary>Why a new name is not allowed; null if it is.</summary>
    public string? FindNameProblem(string name) =>
        !Template.IsName(name) ? $"\"{name}\" is no name; allowed: letters, digits, _ and -"
        : Template.ReadyMade.Contains(name) ? $"{{{name}}} is ready-made; take another name"
        : Variables.ContainsKey(name) || Names.Contains(name) ? $"\"{name}\" is taken already"
        : null;
}

/// <summary>Reads the keys of one table of a scenario file, with their variables.</summary>
/// <param name="file">Collects the mistakes.</param>
/// <param name="table">The table.</param>
/// <param name="place">What begins each message, such as <c>step 2: </c>.</param>
internal sealed class ScenarioTable(ScenarioFile file, TomlTable table, string place)
{
    public int Line => file.Document.PositionOf(table.Span.Start).Line;

    public IEnumerable<string> Keys => table.Entries.Select(entry => entry.Key);

    public TomlValue? Find(string key) => table.TryGet(key, out var entry) ? entry.Value : null;

    /// <summary>Reports a mistake in the line of a key, or else of the table.</summary>
    public void Problem(string key, string message) =>
        Problem(table.TryGet(key, out var entry) ? entry.KeySpan : table.Span, message);

    public void Problem(TomlSpan span, string message) => file.Problem(span, place + message);

    /// <returns>Whether all keys are known.</returns>
    public bool RefuseOthersThan(IReadOnlyList<string> known)
    {
        string[] unknown = [.. Keys.Except(known)];
        foreach (var key in unknown)
        {
            Problem(key, $"\"{key}\" is unknown" + (NearestName.Suggest(key, known) is
            { Length: > 0 } nearest ? nearest : $"; allowed: {string.Join(", ", known)}"));
        }

        return unknown.Length == 0;
    }

    /// <summary>A subtable; null if there is none.</summary>
    public TomlTable? Table(string key)
    {
        if (Find(key) is { } value and not (TomlTable or TomlUnreadable))
        {
            Problem(key, $"{key} is {value.TypeName}; allowed: a table");
        }

        return Find(key) as TomlTable;
    }

    /// <summary>Reads a value that is known before the run; false without a valid one.</summary>
    public bool Read<T>(string key, OptionType<T> type, out T result)
    {
        result = default!; // nobody reads it after false
        var value = Find(key);
        if (value is null or TomlUnreadable)
        {
            return false;
        }

        if (value is TomlString text)
        {
            if (Fill(key, text, isOfRun: false) is not { } filled)
            {
                return false;
            }

            // A variable may stand for a number, too.
            value = !type.Takes(text) && filled != text.Value
                && long.TryParse(filled, CultureInfo.InvariantCulture, out var number)
                    ? new TomlInteger(number, text.Span)
                    : new TomlString(filled, text.Span);
        }

        var error = type.Convert(value, out result);
        if (error is not null)
        {
            Problem(key, $"{key}: {error}");
        }

        return error is null;
    }

    /// <summary>Reads a duration; null without a valid one.</summary>
    public TimeSpan? ReadDuration(string key) =>
        HasUnit(key) && Read(key, OptionTypes.Duration, out var duration) ? duration : null;

    /// <summary>Refuses a bare number: seconds and milliseconds are both likely meant.</summary>
    public bool HasUnit(string key)
    {
        var text = Find(key) is { } value and (TomlString or TomlInteger or TomlFloat)
            && TomlText.TextOf(value) is { } raw
            && Template.Fits(raw, file.Variables.GetValueOrDefault)
            ? Template.Fill(raw, file.Variables.GetValueOrDefault)
            : null;
        var isBare = double.TryParse(text, CultureInfo.InvariantCulture, out _);
        if (isBare)
        {
            Problem(key, $"{key} = \"{text}\": a duration needs a unit, as in \"{text}s\"");
        }

        return !isBare;
    }

    /// <summary>Fills in the variables; null if one is unknown.</summary>
    /// <param name="key">Names the text in messages.</param>
    /// <param name="text">The text.</param>
    /// <param name="isOfRun">Whether it may have what only a run knows, for which 1 stands.</param>
    public string? Fill(string key, TomlString text, bool isOfRun)
    {
        var isValid = true;
        foreach (var name in Template.NamesIn(text.Value)
            .Where(name => !file.Variables.ContainsKey(name)))
        {
            var isKnown = Template.ReadyMade.Contains(name) || file.Names.Contains(name);
            if (!isKnown || !isOfRun)
            {
                isValid = false;
                Problem(text.Span, isKnown
                    ? $"{key}: {{{name}}} is only known during the run, and cannot stand here"
                    : $"{{{name}}} is no variable" + NearestName.Suggest(
                        name, [.. file.Variables.Keys, .. file.Names, .. Template.ReadyMade]));
            }
        }

        if (!Template.Fits(text.Value, file.Variables.GetValueOrDefault))
        {
            Problem(
                text.Span, $"{key}: its variables add over {Template.FilledLettersMax} letters");
            return null;
        }

        return isValid
            ? Template.Fill(text.Value, name => file.Variables.GetValueOrDefault(name, "1"))
            : null;
    }
}
