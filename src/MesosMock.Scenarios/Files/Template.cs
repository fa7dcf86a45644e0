using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Files;

/// <summary>Texts in which <c>{name}</c> stands for a variable and <c>{{</c> for a brace.</summary>
internal static partial class Template
{
    public const string Framework = "framework";
    public const string Agent = "agent";
    public const string Task = "task";
    public const string Level = "level";

    /// <summary>How many letters the values of variables may add to one text.</summary>
    public const int FilledLengthMax = 100_000;

    /// <summary>The variables that a run finds out by itself.</summary>
    public static readonly string[] ReadyMade = [Framework, Agent, Task, Level];

    public static bool IsName(string text) => Name().IsMatch(text);

    /// <summary>The names in a text, each once.</summary>
    public static IEnumerable<string> NamesIn(string text) => Place().Matches(text)
        .Select(match => match.Groups[1]).Where(name => name.Success)
        .Select(name => name.Value).Distinct();

    /// <summary>Whether the values stay within <see cref="FilledLengthMax"/>.</summary>
    public static bool Fits(string text, Func<string, string?> valueOf) => Place().Matches(text)
        .Sum(match => (long)(valueOf(match.Groups[1].Value)?.Length ?? 0)) <= FilledLengthMax;

    /// <summary>Fills in values, which are not searched for names themselves.</summary>
    /// <param name="text">The text.</param>
    /// <param name="valueOf">The value of a name; null leaves the name as it is.</param>
    public static string Fill(string text, Func<string, string?> valueOf) =>
        Place().Replace(text, match => match.Groups[1].Success
            ? valueOf(match.Groups[1].Value) ?? match.Value
            : match.Value[..1]);

    [GeneratedRegex("""\{\{|\}\}|\{([^{}]*)\}""")]
    private static partial Regex Place();

    [GeneratedRegex("""^[A-Za-z_][A-Za-z0-9_-]*\z""")]
    private static partial Regex Name();
}
