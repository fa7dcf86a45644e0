using System.Text.RegularExpressions;

namespace MesosMock.Server;

/// <summary>Placeholders such as <c>{url}</c> in the user's commands. Braces after a <c>$</c>
/// belong to the shell.</summary>
internal static partial class Placeholders
{
    public const string Pattern = @"(?<!\$)\{[a-z_]+\}";

    public static bool IsIn(string text, string placeholder) =>
        Any().Matches(text).Any(match => match.Value == placeholder);

    /// <summary>Fills in the named placeholders, and leaves all others.</summary>
    public static string Fill(string text, IEnumerable<(string Name, string? Value)> values) =>
        Any().Replace(text, match => values
            .Where(known => known.Name == match.Value[1..^1])
            .Select(known => known.Value ?? "")
            .FirstOrDefault(match.Value));

    [GeneratedRegex(Pattern)]
    private static partial Regex Any();
}
