using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Files;

/// <summary>Texts in which <c>{name}</c> stands for a variable and <c>{{</c> for a brace.</summary>
internal static partial class Template
{
    public const string Framework = "framework";
    public const string Agent = "agent";
    public const string Task = "task";
    public const string Replicas = "replicas";

    /// <summary>The built-in <see cref="Replicas"/> in a file that defines that name itself. No
    /// file can define this one.</summary>
    public const string ShadowedReplicas = "built-in replicas";

    /// <summary>Stands for the value of a variable when a text is parsed before the run.</summary>
    public const string SampleValue = "1";

    /// <summary>How many characters the values of variables may add to one text.</summary>
    public const int FilledLengthMax = 100_000;

    /// <summary>The built-in variables, whose values a running scenario finds out by
    /// itself.</summary>
    public static readonly string[] BuiltIn = [Framework, Agent, Task, Replicas, ShadowedReplicas];

    public static bool IsReplicas(string name) => name is Replicas or ShadowedReplicas;

    public static bool IsName(string text) => Name().IsMatch(text);

    /// <summary>Doubles the braces of a text, so that it has no variable.</summary>
    public static string Escape(string text) => text.Replace("{", "{{").Replace("}", "}}");

    /// <summary>The variable names in a text, each once.</summary>
    public static IEnumerable<string> NamesIn(string text) => Placeholder().Matches(text)
        .Select(match => match.Groups["name"])
        .Where(name => name.Success)
        .Select(name => name.Value)
        .Distinct();

    /// <summary>Gives a variable another name, and leaves all else as it is.</summary>
    public static string Rename(string text, string name, string newName) => Placeholder().Replace(
        text, match => match.Groups["name"].Value == name ? $"{{{newName}}}" : match.Value);

    /// <summary>Whether substituting the variables adds at most <see cref="FilledLengthMax"/>
    /// characters to the text.</summary>
    public static bool Fits(string text, Func<string, string?> valueOf)
    {
        var values = Placeholder().Matches(text)
            .Select(match => valueOf(match.Groups["name"].Value) ?? "");
        return values.Sum(value => (long)value.Length) <= FilledLengthMax;
    }

    /// <summary>Substitutes the variables in a text. Their values are not expanded again.</summary>
    /// <param name="text">The text.</param>
    /// <param name="valueOf">The value of a name; null leaves the name as it is.</param>
    public static string Fill(string text, Func<string, string?> valueOf) =>
        Placeholder().Replace(text, match =>
        {
            var name = match.Groups["name"];
            if (!name.Success)
            {
                // A doubled brace stands for a single one.
                return match.Value[..1];
            }

            return valueOf(name.Value) ?? match.Value;
        });

    // Matches a doubled brace, or a name in braces such as {task}, but not a shell's ${name}.
    [GeneratedRegex("""\{\{|\}\}|(?<!\$)\{(?<name>[^{}]*)\}""")]
    private static partial Regex Placeholder();

    [GeneratedRegex("""^[A-Za-z_][A-Za-z0-9_-]*\z""")]
    private static partial Regex Name();
}
