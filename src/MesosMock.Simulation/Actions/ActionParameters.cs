using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>A parameter of an action.</summary>
/// <param name="Name">The parameter's name in lines, such as <c>return-after</c>.</param>
/// <param name="Type">The type of the parameter's value.</param>
/// <param name="Help">What the parameter means, in a few words.</param>
internal sealed record ActionParameter(string Name, ParameterType Type, string Help)
{
    /// <summary>The parameter's value if the line does not set it; null for none.</summary>
    public string? Default { get; init; }

    /// <summary>The allowed values: words separated by bars, or bounds; null for any.</summary>
    public string? Range { get; init; }

    /// <summary>Whether <c>never</c> is allowed, too; it means the same as no value.</summary>
    public bool TakesNever { get; init; }

    /// <summary>Whether the parameter's position in the line identifies it, without its
    /// name.</summary>
    public bool IsPositional { get; init; }

    /// <summary>Whether the action requires the parameter.</summary>
    public bool IsRequired { get; init; }

    /// <summary>Whether the parameter takes all remaining words.</summary>
    public bool IsRest { get; init; }

    /// <summary>Whether the value is an expression, with its own rules for quotes.</summary>
    internal bool HasOwnQuotes { get; init; }

    /// <summary>The feature that the running mock must have for this action parameter to be
    /// meaningful.</summary>
    internal RunFeature Needs { get; init; }

    /// <summary>The value that the console's form prefills if the action parameter has no
    /// default.</summary>
    internal string Preset { get; init; } = "";

    internal bool IsDuration => Type
        is ParameterType.Duration or ParameterType.DurationOrNever or ParameterType.Distribution;

    internal DurationRole DurationRole => DurationRoles.Of(Name);

    /// <summary>The format that a text value must have; null if any text is valid.</summary>
    internal TextType<string>? Meaning { get; init; }
}

/// <summary>The types of the values of parameters.</summary>
internal enum ParameterType
{
    /// <summary>A parameter whose value is a duration such as <c>30s</c>; a bare number is
    /// seconds.</summary>
    Duration,

    /// <summary>A parameter whose value is a duration, a distribution, or <c>never</c>.</summary>
    DurationOrNever,

    /// <summary>A parameter whose value is a duration, or a distribution such as
    /// <c>exp(mean=10s)</c>.</summary>
    Distribution,

    /// <summary>A parameter whose value is a whole number.</summary>
    Integer,

    /// <summary>A parameter whose value is a number.</summary>
    Number,

    /// <summary>A parameter whose value is a number with an optional x after it, such as
    /// <c>10x</c>.</summary>
    Factor,

    /// <summary>A parameter whose value is any text.</summary>
    Text,

    /// <summary>A Boolean parameter: its name alone means true, or it takes an explicit true or
    /// false.</summary>
    Flag,

    /// <summary>A parameter whose value is one of a fixed list of words.</summary>
    Word,

    /// <summary>A parameter whose value is a task state, with or without <c>TASK_</c>.</summary>
    State,

    /// <summary>A parameter whose value is a task status reason, with or without
    /// <c>REASON_</c>.</summary>
    Reason,

    /// <summary>A parameter that says how many of the selected targets an action affects: one, all,
    /// a count, or a share.</summary>
    Mode,

    /// <summary>A parameter whose value is a number per second, such as <c>500/s</c>.</summary>
    Rate,

    /// <summary>A parameter whose value is a JSON object, which needs no quotes around
    /// it.</summary>
    Json,
}

/// <summary>Checks the values of parameters.</summary>
internal static class ParameterValues
{
    public const string Never = "never";
    private const string PerSecond = "/s";
    private const string Times = "x";

    private static readonly TextType<DurationDistribution?> DurationOrNever =
        TextTypes.Distribution.Or(Never, toNullable: value => value);

    private static readonly TextType<string> Text = TextTypes.Text(
        "a text that is not empty", text => text.Length > 0 ? null : "is empty");

    // A rate must be above 0.
    private static readonly TextType<double> Rate =
        WithUnit(PerSecond, TextTypes.Number(double.Epsilon, 1e6)) with
        {
            Allowed = "a number per second such as 500/s",
        };

    /// <summary>Validates the value of an action's parameter.</summary>
    /// <param name="parameter">The parameter.</param>
    /// <param name="text">The parameter's value.</param>
    /// <returns>The error and what is allowed; null if the value is valid.</returns>
    public static ActionRefusal? Check(ActionParameter parameter, string text)
    {
        var type = TypeOf(parameter);
        var isNever = parameter.TakesNever && DurationText.IsNone(text);
        if (isNever || type.Check(text) is null)
        {
            return null;
        }

        var explanation = type.Explain($"\"{text}\" is not allowed", text);
        var reason = ActionSentence.OfField(parameter.Name, $": {explanation}");
        return ActionRefusal.Invalid(reason, type.Nearest(text));
    }

    /// <summary>Parses the numeric value of a parameter of type number, rate or factor.</summary>
    public static double Number(string text)
    {
        var digits = TrimSuffix(PerSecond, TrimSuffix(Times, text));
        var isNumber = RatioText.TryParseNumber(digits, out var number);
        Invariant.Holds(isNumber);
        return number;
    }

    private static TextType TypeOf(ActionParameter parameter)
    {
        double least = 0;
        double most = int.MaxValue;
        if (parameter.Range?.Split("..") is [var low, var high])
        {
            least = double.Parse(low, CultureInfo.InvariantCulture);
            most = double.Parse(high, CultureInfo.InvariantCulture);
        }

        return parameter.Type switch
        {
            ParameterType.Duration => TextTypes.Duration,
            ParameterType.DurationOrNever => DurationOrNever,
            ParameterType.Distribution => TextTypes.Distribution,
            ParameterType.Integer => TextTypes.Integer((int)least, (int)most),
            ParameterType.Number => TextTypes.Number(least, most),
            ParameterType.Factor => WithUnit(Times, TextTypes.Number(least, most)),
            ParameterType.Rate => Rate,
            ParameterType.Flag => TextTypes.Boolean,
            ParameterType.Mode => TextTypes.Mode,
            ParameterType.Word => ChoiceOf(parameter.Range!.Split('|')),
            ParameterType.State => TextTypes.State,
            ParameterType.Reason => TextTypes.Reason,
            _ => parameter.Meaning ?? Text,
        };
    }

    private static TextType<string> ChoiceOf(string[] words) =>
        TextTypes.Choice(Array.ConvertAll(words, word => (Word: word, Meaning: word)));

    /// <summary>A number that may have a unit after it.</summary>
    private static TextType<double> WithUnit(string unit, TextType<double> type) => type with
    {
        Read = (string text, out double value) => type.Read(TrimSuffix(unit, text), out value),
    };

    private static string TrimSuffix(string suffix, string text) =>
        text.EndsWith(suffix, StringComparison.Ordinal) ? text[..^suffix.Length] : text;
}

/// <summary>The arguments of an action line, each already validated against its parameter's
/// type.</summary>
internal sealed class ActionArguments
{
    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);

    /// <summary>The parameter names that the action line itself contains.</summary>
    public HashSet<string> Given { get; } = [];

    public void Set(string name, string value) => _values[name] = value;

    /// <summary>A copy in which the line gives a parameter this value.</summary>
    public ActionArguments With(string name, string value)
    {
        var copy = new ActionArguments();
        copy.Given.UnionWith(Given.Append(name));
        foreach (var (key, text) in _values)
        {
            copy.Set(key, text);
        }

        copy.Set(name, value);
        return copy;
    }

    public bool Has(string name) => _values.ContainsKey(name);

    public string? Text(string name) => _values.GetValueOrDefault(name);

    public string Required(string name) => _values[name];

    public bool Flag(string name) => Has(name) && Read(TextTypes.Boolean, name);

    public int Integer(string name) => Read(TextTypes.Integer(0, int.MaxValue), name);

    public int? OptionalInteger(string name) => Has(name) ? Integer(name) : null;

    public double Number(string name) => ParameterValues.Number(_values[name]);

    public double Ratio(string name) => Read(TextTypes.Ratio, name);

    public TimeSpan Duration(string name) => Read(TextTypes.Duration, name);

    /// <summary>The value of a duration argument; null if it is missing or <c>never</c>.</summary>
    public TimeSpan? OptionalDuration(string name) =>
        Text(name) is { } text && !DurationText.IsNone(text) ? Duration(name) : null;

    /// <summary>The value of a distribution argument; null if it is missing or
    /// <c>never</c>.</summary>
    public DurationDistribution? OptionalDistribution(string name) =>
        Text(name) is { } text && !DurationText.IsNone(text)
            ? Read(TextTypes.Distribution, name)
            : null;

    /// <summary>Formats a duration argument in its most readable form.</summary>
    public string Words(string name) =>
        OptionalDuration(name) is { } span ? DurationText.Format(span) : ParameterValues.Never;

    public TaskState State(string name) => Read(TextTypes.State, name);

    public TaskStatusReason? Reason(string name) =>
        Has(name) ? Read(TextTypes.Reason, name) : null;

    private T Read<T>(TextType<T> type, string name)
    {
        var error = type.Read(_values[name], out var value);
        Invariant.Holds(error is null);
        return value;
    }
}
