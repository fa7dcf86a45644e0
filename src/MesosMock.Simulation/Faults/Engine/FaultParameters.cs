namespace MesosMock.Simulation.Faults;

/// <summary>Creates parameters of the types that faults use.</summary>
internal static class Parameter
{
    public static TypedParameter<int> Integer(
        string name, int byDefault, int min, int max, string help) =>
        new(name, "integer", $"{byDefault}", TextTypes.Integer(min, max), help)
        {
            ValuesOnPage = $"{min} to {max}",
        };

    public static TypedParameter<double> Ratio(string name, double byDefault, string help) =>
        new(name, "ratio", $"{byDefault}", TextTypes.Ratio, help);

    public static TypedParameter<bool> Flag(string name, bool byDefault, string help) =>
        new(name, "boolean", byDefault ? "true" : "false", TextTypes.Boolean, help);

    public static TypedParameter<DurationDistribution> Duration(
        string name, string byDefault, string help) =>
        new(name, "duration", byDefault, TextTypes.Distribution, help);

    /// <summary>Creates a fault parameter that takes a duration, or <c>never</c> for
    /// null.</summary>
    public static TypedParameter<DurationDistribution?> DurationOrNever(
        string name, string byDefault, string help)
    {
        var values = TextTypes.Distribution.Or("never", toNullable: value => value);
        return new(name, "duration", byDefault, values, help)
        {
            ValuesOnPage = byDefault == "never" ? null : "or never",
        };
    }

    /// <summary>Creates a fault parameter that takes an enum member's name, in lower case with
    /// dashes.</summary>
    public static TypedParameter<T> Choice<T>(string name, T byDefault, string help)
        where T : struct, Enum
    {
        var word = TextTypes.Choice<T>();
        return new(name, "word", TextTypes.WordOf(byDefault), word, help)
        {
            ValuesOnPage = word.Allowed,
        };
    }

    /// <summary>Creates a fault parameter that takes a comma-separated list of choices; empty means
    /// all.</summary>
    public static TypedParameter<IReadOnlyList<T>> Choices<T>(
        string name, string byDefault, string help)
        where T : struct, Enum
    {
        var word = TextTypes.Choice<T>();
        var words = TextTypes.List(
            word,
            $"\"\" for all, or some of {word.Allowed}",
            StringSplitOptions.RemoveEmptyEntries);
        return new(name, "words", byDefault, words, help) { ValuesOnPage = word.Allowed };
    }

    /// <summary>Creates a fault parameter that takes a comma-separated list of integers.</summary>
    public static TypedParameter<IReadOnlyList<int>> Integers(
        string name, string byDefault, int min, int max, string help)
    {
        var numbers = TextTypes.List(
            TextTypes.Integer(min, max),
            $"integers from {min} to {max}, with commas between",
            StringSplitOptions.None);
        return new(name, "integers", byDefault, numbers, help) { ValuesOnPage = numbers.Allowed };
    }

    public static TypedParameter<string> Text(string name, string byDefault, string help) =>
        new(name, "text", byDefault, TextTypes.Text("any text", check: _ => null), help);

    /// <summary>Creates a fault parameter that takes a glob for names; null matches any.</summary>
    public static TypedParameter<Glob?> Pattern(string name, string help)
    {
        const string Allowed = "a name with * and ?";
        var pattern = TextTypes.Text($"\"\" for any, or {Allowed}", check: Glob.FindProblem)
            .To(text => text.Length > 0 ? new Glob(text) : null);
        return new(name, "pattern", "", pattern, help) { ValuesOnPage = Allowed };
    }
}

/// <summary>A parameter of a fault.</summary>
/// <param name="Name">The parameter's name in a file: lower case with underscores.</param>
/// <param name="Type">The type of the parameter's value.</param>
/// <param name="Default">The text of the parameter's default value.</param>
/// <param name="Allowed">The allowed values in a few words.</param>
/// <param name="Help">One sentence.</param>
internal abstract record FaultParameter(
    string Name, string Type, string Default, string Allowed, string Help)
{
    /// <summary>The allowed values as <see cref="FaultPage"/> lists them; null for none.</summary>
    internal string? ValuesOnPage { get; init; }

    /// <summary>Validates a value for this fault parameter.</summary>
    /// <param name="text">The value as it was written.</param>
    /// <returns>The error and what is allowed; null if the value is valid.</returns>
    public abstract string? Check(string text);

    /// <summary>The parameter's value as a rule has it written, or else its default.</summary>
    internal string TextIn(FaultOptions options) =>
        options.Parameters.LastOrDefault(given => given.Key == Name).Value ?? Default;
}

/// <summary>A parameter whose values are of one type.</summary>
internal sealed record TypedParameter<T>(
    string Name, string Type, string Default, TextType<T> Values, string Help)
    : FaultParameter(Name, Type, Default, Values.Brief, Help)
{
    public override string? Check(string text) =>
        Values.Read(text, out _) is { } error ? Values.Explain(error, text) : null;

    /// <summary>The parameter's value in validated options, or else its default.</summary>
    public T ValueIn(FaultOptions options)
    {
        var error = Values.Read(TextIn(options), out var value);
        Invariant.Holds(error is null);
        return value;
    }
}

/// <summary>Reads a fault from names and values, as command lines give them.</summary>
internal static class FaultText
{
    /// <summary>The options of every fault; all other names are its own parameters.</summary>
    public static readonly IReadOnlyList<string> CommonKeys =
        [.. FaultSettings.InFiles.Select(setting => setting.Key)];

    // The prefix of a fault's own parameter that has the name of a common option.
    private const string ParameterPrefix = "parameters.";

    /// <summary>Parses a fault rule from name-value pairs.</summary>
    /// <param name="id">The id of the fault.</param>
    /// <param name="values">Names, with underscores or dashes, and their values.</param>
    /// <returns>The fault, checked against the catalogue, or what is wrong.</returns>
    public static (FaultOptions? Options, FaultProblem? Problem) Read(
        string id, IEnumerable<KeyValuePair<string, string>> values)
    {
        var options = new FaultOptions { Fault = id };
        var parameters = new List<KeyValuePair<string, string>>();
        foreach (var (written, value) in values)
        {
            var name = written.Replace('-', '_');
            var setting = FaultSettings.InFiles.FirstOrDefault(known => known.Key == name);
            if (name.StartsWith(ParameterPrefix, StringComparison.Ordinal))
            {
                parameters.Add(KeyValuePair.Create(name[ParameterPrefix.Length..], value));
            }
            else if (setting is null)
            {
                parameters.Add(KeyValuePair.Create(name, value));
            }
            else if (setting.Read(options, value) is { } read)
            {
                options = read;
            }
            else
            {
                return (null, new FaultProblem(name, $"\"{value}\" is not a value of {name}"));
            }
        }

        options = options with { Parameters = parameters };
        var problems = FaultCatalogue.Check(options);
        return problems is [var first, ..] ? (null, first) : (options, null);
    }
}

/// <summary>An error in the options of a fault.</summary>
/// <param name="Key">The key, such as <c>target</c> or <c>parameters.copies</c>.</param>
/// <param name="Message">The error, and what is allowed.</param>
/// <param name="Given">The unknown name; null for other errors.</param>
/// <param name="Known">The names that would be valid instead.</param>
internal sealed record FaultProblem(
    string Key, string Message, string? Given = null, IReadOnlyList<string>? Known = null);
