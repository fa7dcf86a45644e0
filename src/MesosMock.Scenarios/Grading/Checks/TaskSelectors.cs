using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Grading;

/// <summary>Edits the task selectors in a step of a check, whose fields still have variables.
/// </summary>
internal static partial class TaskSelectors
{
    /// <summary>The selector field for the task that the check targets.</summary>
    public const string OwnTask = "{task}";

    /// <param name="text">An action or an expression.</param>
    /// <param name="change">Gets the fields of each task selector, and returns new ones.</param>
    public static string Edit(string text, Func<string[], string[]> change) =>
        TaskSelector().Replace(text, match =>
        {
            var fields = change(match.Groups["fields"].Value.Split(','));
            return $"task({string.Join(',', fields)})";
        });

    [GeneratedRegex(@"\btask\((?<fields>[^()]*)\)")]
    private static partial Regex TaskSelector();
}
