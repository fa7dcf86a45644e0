using System.Globalization;
using System.Text.Json.Nodes;

namespace MesosMock.CommandLine;

/// <summary>Options of a query, such as <c>--only agents --limit 10</c>.</summary>
internal sealed class CtlOptions
{
    private const string After = "after";
    private const string LastAction = "last-action";

    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly string? _expression;

    public CtlOptions(CtlQuery query, IReadOnlyList<string> words)
    {
        var rest = CtlArguments.ExtractOptions(
            DurationWords.Join(words, "--timeout"),
            IsOption,
            (option, value) => ReadOption(query, option, value));
        _expression = rest.Count > 0 ? string.Join(' ', rest) : null;
        Problem ??= FindProblem(query, rest);
        if (_values.Remove(CtlLint.FailOn, out var severity))
        {
            FailOn = Severities.Find(severity);
            if (FailOn is null)
            {
                Problem ??= Severities.Explain(severity);
            }
        }
    }

    /// <summary>The error in the options of the ctl query; null if there is none.</summary>
    public string? Problem { get; private set; }

    /// <summary>The value of <c>--fail-on</c>, the one option that is not sent to the control API;
    /// null without it.</summary>
    public Severity? FailOn { get; }

    public string QueryString()
    {
        if (_values.Count == 0)
        {
            return "";
        }

        var pairs = _values.Select(pair => $"{pair.Key}={Uri.EscapeDataString(pair.Value)}");
        return "?" + string.Join('&', pairs);
    }

    public JsonObject WaitBody()
    {
        var body = new JsonObject { ["expr"] = _expression ?? "" };
        if (_values.TryGetValue("timeout", out var timeout))
        {
            // Seconds are the default unit.
            var isNumber = double.TryParse(
                timeout, NumberStyles.Float, CultureInfo.InvariantCulture, out var seconds);
            body["timeout"] = isNumber && double.IsFinite(seconds) ? seconds : timeout;
        }

        if (_values.TryGetValue(After, out var after))
        {
            var isEntryNumber = TryParseNumber(after, out var number);
            body[After] = isEntryNumber ? number : after;
        }

        return body;
    }

    private static bool IsOption(string word) => word.StartsWith("--", StringComparison.Ordinal);

    private static bool TryParseNumber(string text, out long number) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);

    private void ReadOption(CtlQuery query, string option, string? value)
    {
        var name = option["--".Length..];
        if (!query.OptionNames.Contains(name))
        {
            Problem ??= $"unknown option {option} of {query.Name}; allowed: "
                + string.Join(", ", query.OptionNames)
                + NearestName.Suggest(name, query.OptionNames);
        }
        else if (value is null)
        {
            Problem ??= $"{option} needs a value";
        }
        else
        {
            _values[name] = value;
        }
    }

    private string? FindProblem(CtlQuery query, List<string> rest)
    {
        var isWait = query.Name == CtlQuery.Wait;
        if (_values.TryGetValue(After, out var after))
        {
            var isLastAction = isWait && after == LastAction;
            if (!isLastAction && !TryParseNumber(after, out _))
            {
                return $"--{After} needs the number of an entry, not \"{after}\"";
            }
        }

        if (isWait)
        {
            return rest.Count == 0 ? $"{query.Name} needs an expression" : null;
        }

        return rest.Count > 0 ? $"\"{rest[0]}\" is not expected after {query.Name}" : null;
    }
}
