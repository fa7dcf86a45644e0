using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Expressions;

/// <summary>Refuses a value of a condition that is plainly syntax. It would be read as a name that
/// nothing has, and a <c>never</c> with it could not fail. A value in quotes is always a name.
/// </summary>
internal static partial class ValueSyntax
{
    /// <param name="word">The function or the kind of target, such as <c>event</c> or
    /// <c>task</c>.</param>
    /// <param name="list">The text in its parentheses.</param>
    /// <returns>Null if all values may be names.</returns>
    public static string? FindProblem(string word, string list)
    {
        foreach (var term in Term().Matches(list).Select(match => match.Value.Trim()))
        {
            if (FindSpelling(word, term) is { } spelling)
            {
                var corrected = list.Replace(term, spelling, StringComparison.Ordinal);
                return $"\"{term}\" would be read as a name; write {word}({corrected}), "
                    + "or put the name in double quotes";
            }
        }

        return null;
    }

    /// <summary>Checks the selector in the parentheses of <c>count</c> and the like.</summary>
    public static string? FindProblem(string selector)
    {
        var match = Selector().Match(selector);
        return match.Success
            ? FindProblem(match.Groups["word"].Value, match.Groups["list"].Value)
            : null;
    }

    private static string? FindSpelling(string word, string term)
    {
        var isState = EnumNames<TaskState>.Find(term) is not null
            || EnumNames<TaskState>.Find($"TASK_{term}") is not null;
        if (isState && word is "task" or "tasks")
        {
            return $"state={term}";
        }

        // A detail is a message, which may have any text.
        if (term.Contains('"') || term.StartsWith(EntryCondition.Detail, StringComparison.Ordinal))
        {
            return null;
        }

        var spelling = DoubleEquals().Replace(Joint().Replace(term, ","), "$1=");
        return spelling == term ? null : spelling;
    }

    [GeneratedRegex("""^(?<word>[a-z]+)(\((?<list>.*)\)|:(?<list>.*))$""", RegexOptions.Singleline)]
    private static partial Regex Selector();

    // The text between two commas that are not in quotes.
    [GeneratedRegex("""("[^"]*"|[^,"])+""")]
    private static partial Regex Term();

    // What stands in place of a comma before the name of another field.
    [GeneratedRegex(
        """(?<=[^\s;&|])((\s+(and|or|AND|OR))?\s+|\s*(;|&&?|\|\|?)\s*)"""
        + """(?=(id|name|host|rack|state|role|framework|agent|task|reason|operation|type|used"""
        + """|principal|(label|attr)\.[\w.-]+)\s*=)""")]
    private static partial Regex Joint();

    [GeneratedRegex("""((?:^|,)[\w.-]+)\s*==""")]
    private static partial Regex DoubleEquals();
}
