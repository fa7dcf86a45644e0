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
    private const string NearestPrefix = "; nearest: ";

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

    // Matches "count(task:web-*)" in "count(task:web-*) is 3, not == 6".
    [GeneratedRegex(@"^count\((?<kind>[a-z]+):(?<matches>.*)\)(?= is [0-9])")]
    private static partial Regex CountWithColon();
}
