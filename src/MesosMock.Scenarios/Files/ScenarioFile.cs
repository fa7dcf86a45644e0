using System.Globalization;

namespace MesosMock.Scenarios.Files;

/// <summary>The parsing state of a scenario file: the names defined and the errors found so
/// far.</summary>
internal sealed class ScenarioFile(string path, TomlDocument document)
    : FileProblems(path, document)
{
    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>The names that steps have defined so far, with <c>id</c> or <c>let</c>.</summary>
    public HashSet<string> Names { get; } = [];

    /// <summary>The steps that a test has left out, since only a talk plays them.</summary>
    public List<Step> ShownOnly { get; } = [];

    public IEnumerable<string> FindNamesWithoutValue(string text) =>
        Template.NamesIn(text).Where(name => !Variables.ContainsKey(name));

    /// <summary>Why a name cannot be used for a new variable or step ID; null if it can.</summary>
    public string? FindNameProblem(string name)
    {
        if (!Template.IsName(name))
        {
            return $"\"{name}\" is no name; allowed: letters, digits, _ and -";
        }

        // A file may define {replicas} itself, and its definition wins.
        if (Template.BuiltIn.Contains(name) && name != Template.Replicas)
        {
            return $"{{{name}}} is built in; choose another name";
        }

        var isTaken = Variables.ContainsKey(name) || Names.Contains(name);
        return isTaken ? $"\"{name}\" is taken already" : null;
    }
}

/// <summary>Reads the keys of one table of a scenario file, with their variables.</summary>
/// <param name="file">Collects the mistakes.</param>
/// <param name="table">The table.</param>
/// <param name="place">The prefix of each message, such as <c>step 2: </c>.</param>
internal sealed class ScenarioTable(ScenarioFile file, TomlTable table, string place)
    : TableReader(file, table, place)
{
    private readonly ScenarioFile _file = file;

    /// <summary>Reads a duration; null if it is missing or invalid.</summary>
    public TimeSpan? ReadDuration(string key) =>
        RequireUnit(key) && TryRead(key, OptionTypes.Duration, out var value) ? value : null;

    /// <summary>Reports a bare number, which could mean seconds or milliseconds.</summary>
    /// <returns>False if a bare number was reported.</returns>
    public bool RequireUnit(string key)
    {
        var value = Find(key);
        var raw = value is TomlString or TomlInteger or TomlFloat ? TomlText.TextOf(value) : null;
        if (raw is null || !Template.Fits(raw, _file.Variables.GetValueOrDefault))
        {
            // The duration is absent, or has a mistake other than a missing unit, which is reported
            // when its key is read.
            return true;
        }

        var text = Template.Fill(raw, _file.Variables.GetValueOrDefault);
        var isBare = double.TryParse(text, CultureInfo.InvariantCulture, out _);
        if (isBare)
        {
            Report(key, $"{key} = \"{text}\": a duration needs a unit, as in \"{text}s\"");
        }

        return !isBare;
    }

    /// <summary>Fills in the variables; null if one is unknown.</summary>
    /// <param name="key">Names the text in messages.</param>
    /// <param name="text">The text.</param>
    /// <param name="isOfRun">Whether the text may use variables that only a run knows. They get a
    /// sample value here.</param>
    public string? Fill(string key, TomlString text, bool isOfRun)
    {
        var isValid = true;
        foreach (var name in _file.FindNamesWithoutValue(text.Value))
        {
            var isKnown = Template.BuiltIn.Contains(name) || _file.Names.Contains(name);
            if (!isKnown)
            {
                isValid = false;
                var known = _file.Variables.Keys.Concat(_file.Names).Concat(Template.BuiltIn);
                var suggestion = _file.IsFull ? "" : NearestName.Suggest(name, known);
                var advice = Template.IsName(name) ? "" : "; write {{ and }} for braces in a text";
                Report(text.Span, $"{{{name}}} is no variable{advice}{suggestion}");
            }
            else if (!isOfRun)
            {
                isValid = false;
                Report(
                    text.Span,
                    $"{key}: {{{name}}} is only known during the run, and cannot be used here");
            }
        }

        if (!Template.Fits(text.Value, _file.Variables.GetValueOrDefault))
        {
            Report(
                text.Span, $"{key}: its variables add over {Template.FilledLengthMax} characters");
            return null;
        }

        if (!isValid)
        {
            return null;
        }

        return Template.Fill(
            text.Value, name => _file.Variables.GetValueOrDefault(name, Template.SampleValue));
    }

    /// <summary>Fills in the variables, one of which may stand for a number.</summary>
    protected override TomlValue? Resolve(string key, TomlValue value, Func<TomlValue, bool> takes)
    {
        if (value is not TomlString text)
        {
            return value;
        }

        var filled = Fill(key, text, isOfRun: false);
        if (filled is null)
        {
            return null;
        }

        var hadVariables = filled != text.Value;
        var mayBeNumber = !takes(text) && hadVariables;
        if (mayBeNumber && long.TryParse(filled, CultureInfo.InvariantCulture, out var number))
        {
            return new TomlInteger(number, text.Span);
        }

        return new TomlString(filled, text.Span);
    }
}
