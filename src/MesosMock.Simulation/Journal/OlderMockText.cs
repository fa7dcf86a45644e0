using System.Globalization;
using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Journal;

/// <summary>
/// Reads the texts of an older mock, which lacks values such as <see cref="NoteContent"/> and
/// <see cref="Unmet"/>. The patterns are those of released texts, so they never change.
/// All such reading is here, with one exception: the client cannot reference this project, so it
/// has <c>ActionReport.FaultOfOlderMock</c>.
/// </summary>
internal static partial class OlderMockText
{
    private const string RefusalPrefix = "refused: ";
    private const string EndOfAgentName = ") ";
    private const string NearestPrefix = "; nearest: ";

    /// <summary>Parses an older mock's action result: <c>LINE: EFFECT</c> or <c>LINE: refused:
    /// REASON</c>.</summary>
    /// <returns>Null if the note is not about this line.</returns>
    public static ActionSummary? ReadActionSummary(string line, string note)
    {
        var prefix = $"{line}: ";
        if (!note.StartsWith(prefix, StringComparison.Ordinal))
        {
            return null;
        }

        var text = note[prefix.Length..];
        if (text.StartsWith(RefusalPrefix, StringComparison.Ordinal))
        {
            return new(line, text[RefusalPrefix.Length..], IsRefusal: true, ActionFacts.None);
        }

        return new(line, text, IsRefusal: false, ReadFacts(text));
    }

    /// <summary>Extracts CHANGE from an older mock's log line <c>Agent ID (HOSTNAME)
    /// CHANGE</c>.</summary>
    public static string? ReadAgentChange(string? note) => note?.Split(EndOfAgentName, 2)[^1];

    /// <summary>Parses an older mock's text for an unmet wait condition: <c>SEEN; nearest:
    /// ENTRY</c>.</summary>
    /// <param name="expression">The expression of the wait, as the user wrote it.</param>
    /// <param name="text">The sentence about one of the wait's conditions.</param>
    public static Unmet ReadUnmet(string expression, string text)
    {
        var parts = text.Split(NearestPrefix, 2);
        return new Unmet(text)
        {
            Seen = CountWithColon().Replace(parts[0], Respell),
            Nearest = parts.ElementAtOrDefault(1),
        };

        // Restore the user's spelling: an older mock prints task(web-*) as task:web-*.
        string Respell(Match count)
        {
            var isAsUserWrote = expression.Contains(count.Value, StringComparison.Ordinal);
            return isAsUserWrote ? count.Value : count.Result("count(${kind}(${matches}))");
        }
    }

    /// <summary>An older mock repeats the explanation of a check that has no summary.</summary>
    public static bool IsOwnSummary(string? summary, string explanation) => summary != explanation;

    /// <summary>Parses an older mock's story step about a lint finding: <c>TITLE: MESSAGE</c>.
    /// </summary>
    /// <returns>Null if the step has another form.</returns>
    public static StepFinding? ReadFinding(string step) =>
        step.Split(": ", 2) is [var title, var message] ? new(title, message) : null;

    /// <summary>Parses from an older mock's action result the facts that a scenario export needs.
    /// Only the mock itself uses the others.</summary>
    private static ActionFacts ReadFacts(string effect) => new()
    {
        UndoneLine = Capture(UndoneLine(), effect),
        RuleAdded = ReadRuleAdded(effect),
        TimeJump = ReadTimeJump(effect),
        Agent = Capture(SingleAgent(), effect),
    };

    private static int? ReadRuleAdded(string effect)
    {
        var number = Capture(RuleAdded(), effect);
        return number is null ? null : int.Parse(number, CultureInfo.InvariantCulture);
    }

    private static TimeSpan ReadTimeJump(string effect)
    {
        var text = Capture(TimeJump(), effect);
        if (text is not null && DurationText.TryParse(text, out TimeSpan jump, out _))
        {
            return jump;
        }

        return TimeSpan.Zero;
    }

    private static string? Capture(Regex pattern, string text)
    {
        var match = pattern.Match(text);
        return match.Success ? match.Groups[1].Value : null;
    }

    // Matches "count(task:web-*)" in "count(task:web-*) is 3, not == 6".
    [GeneratedRegex(@"^count\((?<kind>[a-z]+):(?<matches>.*)\)(?= is [0-9])")]
    private static partial Regex CountWithColon();

    // Captures "time pause" in "undid time pause: time goes on".
    // The line ends at the first colon and space that are not in quotes.
    [GeneratedRegex("""^undid ((?:[^"]|"[^"]*")*?): """)]
    private static partial Regex UndoneLine();

    // Captures the number in the last "fault 3 added: ".
    [GeneratedRegex(@"\bfault ([0-9]{1,9}) added: ", RegexOptions.RightToLeft)]
    private static partial Regex RuleAdded();

    [GeneratedRegex(@"^time jumps by (\S+)")]
    private static partial Regex TimeJump();

    [GeneratedRegex(@"^agent (\S+) ")]
    private static partial Regex SingleAgent();
}
