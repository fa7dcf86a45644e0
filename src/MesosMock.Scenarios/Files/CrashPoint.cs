using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Files;

/// <summary>The expression of a step <c>crash</c>.</summary>
internal static partial class CrashPoint
{
    public static bool IsValid(string expression) => Form().IsMatch(expression);

    // Matches one call or event with an optional count: call(ACCEPT), or event(UPDATE) >= 2.
    [GeneratedRegex(@"^\s*(call|event)\s*\([^()]*\)\s*(>=?\s*\S+\s*)?\z")]
    private static partial Regex Form();
}
