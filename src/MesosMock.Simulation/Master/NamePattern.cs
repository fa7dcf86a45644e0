using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Master;

/// <summary>A task's name with <c>*</c> for its numbers and ids. Tasks with the same pattern are
/// alike.</summary>
internal static partial class NamePattern
{
    // A longer name is compared only by its start.
    private const int NameLengthMax = 200;

    public static string Of(string name) =>
        Instance().Replace(name[..Math.Min(name.Length, NameLengthMax)], "*");

    // Matches the part of a name that distinguishes the instances of one app.
    [GeneratedRegex(
        """
        [0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}   # a UUID
        | (?<![a-z0-9])[0-9a-f]{6,}(?![a-z0-9])     # a hash
        | (?<=[a-z0-9][^a-z0-9])[a-z]*[0-9][a-z0-9]*  # a later word with a digit
        | [0-9]+
        """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
            | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Instance();
}
