using System.Text;

namespace MesosMock.Simulation.Actions;

/// <summary>Joins the parts of an action to one line.</summary>
internal static class ActionRequest
{
    /// <summary>Writes an action line from its parts.</summary>
    /// <param name="action">A whole line, or noun and verb.</param>
    /// <param name="targets">Selectors with spaces between; null for none.</param>
    /// <param name="parameters">Parameters by name.</param>
    /// <returns>The line.</returns>
    public static string ToLine(
        string action,
        string? targets,
        IEnumerable<KeyValuePair<string, string>> parameters)
    {
        var line = new StringBuilder(action);
        if (targets is not null)
        {
            line.Append(' ').Append(targets);
        }

        foreach (var (name, value) in parameters)
        {
            line.Append(' ').Append(name).Append('=').Append(ActionLexer.Quote(value));
        }

        return line.ToString();
    }

    /// <summary>Writes a line from words that a shell has already split.</summary>
    /// <param name="words">The words; a single one may be a whole line.</param>
    /// <returns>The line.</returns>
    public static string ToLine(IReadOnlyList<string> words)
    {
        if (words is [BreakActions.Noun, ..])
        {
            // An expression takes the rest of the line, and has its own rules for quotes.
            return string.Join(' ', words);
        }

        if (words is [var line])
        {
            return line;
        }

        ActionNames.Parse(words, out var action, out var wordsInName);
        return action is null
            ? string.Join(' ', words.Select(ActionLexer.Quote))
            : new ShellWords(action.Info, words.Skip(wordsInName)).ToLine();
    }
}
