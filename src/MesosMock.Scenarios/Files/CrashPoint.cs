using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Files;

/// <summary>The expression that says at which call or event a <c>crash</c> step kills the
/// framework.</summary>
internal static partial class CrashPoint
{
    private const string CallOrEvent = @"(call|event)\s*\([^()]*\)";
    private const string OptionalCount = @"(>=?\s*\S+\s*)?";

    public static bool IsValid(string expression) => Form().IsMatch(expression);

    // Matches one call or event with an optional count: call(ACCEPT), or event(UPDATE) >= 2.
    [GeneratedRegex($@"^\s*{CallOrEvent}\s*{OptionalCount}\z")]
    private static partial Regex Form();
}
