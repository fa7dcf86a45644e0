namespace MesosMock.Simulation.Faults;

/// <summary>Creates parameters of the types that faults use.</summary>
internal static class Parameter
{
    public static TypedParameter<int> Integer(
        string name, int standard, int least, int most, string help) =>
        new(name, "integer", $"{standard}", TextTypes.Integer(least, most), help);

    public static TypedParameter<double> Ratio(string name, double standard, string help) =>
        new(name, "ratio", $"{standard}", TextTypes.Ratio, help);

    public static TypedParameter<bool> Flag(string name, bool standard, string help) =>
        new(name, "boolean", standard ? "true" : "false", TextTypes.Boolean, help);

    public static TypedParameter<DurationDistribution> Duration(
        string name, string standard, string help) =>
        new(name, "duration", standard, TextTypes.Distribution, help);

    /// <summary>A duration, or <c>never</c>, which is null.</summary>
    public static TypedParameter<DurationDistribution?> DurationOrNever(
        string name, string standard, string help) =>
        new(name, "duration", standard, TextTypes.Distribution.Or("never", value => value), help);

    /// <summary>One of a few words: those of an enum, in lower case with dashes.</summary>
    public static TypedParameter<T> Choice<T>(string name, T standard, string help)
        where T : struct, Enum =>
        new(name, "word", TextTypes.WordOf(standard), TextTypes.Choice<T>(), help);

    /// <summary>Any of a few words with commas between them; empty for all.</summary>
    public static TypedParameter<IReadOnlyList<T>> Choices<T>(
        string name, string standard, string help)
        where T : struct, Enum
    {
        var word = TextTypes.Choice<T>();
        var words = TextTypes.List(
            word,
            $"\"\" for all, or some of {word.Allowed}",
            StringSplitOptions.RemoveEmptyEntries);
        return new(name, "words", standard, words, help);
    }

    /// <summary>A few whole numbers with commas between them.</summary>
    public static TypedParameter<IReadOnlyList<int>> Integers(
        string name, string standard, int least, int most, string help)
    {
        var numbers = TextTypes.List(
            TextTypes.Integer(least, most),
            $"integers from {least} to {most}, with commas between",
            StringSplitOptions.None);
        return new(name, "integers", standard, numbers, help);
    }

    public static TypedParameter<string> Text(string name, string standard, string help) =>
        new(name, "text", standard, TextTypes.Text("any text", _ => null), help);

    /// <summary>A pattern for names; null for any.</summary>
    public static TypedParameter<Glob?> Pattern(string name, string help)
    {
        var pattern = TextTypes.Text("\"\" for any, or a name with * and ?", _ => null)
            .To(text => text.Length > 0 ? new Glob(text) : null);
        return new(name, "pattern", "", pattern, help);
    }
}

/// <summary>A parameter of a fault.</summary>
/// <param name="Name">Its name in a file: lower case with underscores.</param>
/// <param name="Type">The type of its value.</param>
/// <param name="Default">The text of its default value.</param>
/// <param name="Allowed">The allowed values in a few words.</param>
/// <param name="Help">One sentence.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record FaultParameter(
    string Name, string Type, string Default, string Allowed, string Help)
{
    /// <summary>Checks a value.</summary>
    /// <param name="text">The value as it was written.</param>
    /// <returns>The error and what is allowed; null if the value is valid.</returns>
    public abstract string? Check(string text);
}

/// <summary>A parameter whose values are of one type.</summary>
internal sealed record TypedParameter<T>(
    string Name, string Type, string Default, TextType<T> Values, string Help)
    : FaultParameter(Name, Type, Default, Values.Brief, Help)
{
    public override string? Check(string text) =>
        Values.Read(text, out _) is { } error ? Values.Explain(error, text) : null;

    /// <summary>The value that checked options give it, or else its default.</summary>
    public T ValueIn(FaultOptions options)
    {
        var text = options.Parameters.LastOrDefault(given => given.Key == Name).Value ?? Default;
        Invariant.Holds(Values.Read(text, out var value) is null);
        return value;
    }
}

/// <summary>Reads a fault from names and values, as command lines give them.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FaultText
{
    /// <summary>The options of every fault; all other names are its own parameters.</summary>
    public static readonly IReadOnlyList<string> CommonKeys =
        [.. FaultSettings.InFiles.Select(setting => setting.Key)];

    // The prefix of a fault's own parameter that has the name of a common option.
    private const string OfFault = "parameters.";

    /// <summary>Reads a fault.</summary>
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
            if (name.StartsWith(OfFault, StringComparison.Ordinal))
            {
                parameters.Add(new(name[OfFault.Length..], value));
            }
            else if (FaultSettings.InFiles.FirstOrDefault(known => known.Key == name)
                is not { } setting)
            {
                parameters.Add(new(name, value));
            }
            else if (setting.Read(options, value) is { } read)
            {
                options = read;
            }
            else
            {
                return (null, new(name, $"\"{value}\" is not a value of {name}"));
            }
        }

        options = options with { Parameters = parameters };
        return FaultCatalogue.Check(options) is [var problem, ..]
            ? (null, problem)
            : (options, null);
    }
}

/// <summary>An error in the options of a fault.</summary>
/// <param name="Key">The key, such as <c>target</c> or <c>parameters.copies</c>.</param>
/// <param name="Message">The error, and what is allowed.</param>
/// <param name="Given">The unknown name; null for other errors.</param>
/// <param name="Known">The names that are valid there.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FaultProblem(
    string Key, string Message, string? Given = null, IReadOnlyList<string>? Known = null);
