using System.Text;

namespace MesosMock.Simulation.Actions;

/// <summary>Joins the parts of an action to one line.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ActionRequest
{
    /// <summary>Writes a line.</summary>
    /// <param name="action">A whole line, or noun and verb.</param>
    /// <param name="targets">Selectors with spaces between; null for none.</param>
    /// <param name="parameters">Parameters by name.</param>
    /// <returns>The line.</returns>
    public static string ToLine(
        string action,
        string? targets,
        IEnumerable<KeyValuePair<string, string>> parameters)
    {
        ArgumentNullException.ThrowIfNull(parameters);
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
        ArgumentNullException.ThrowIfNull(words);
        if (words is [BreakActions.Noun, ..])
        {
            // An expression takes the rest of the line, and has its own rules for quotes.
            return string.Join(' ', words);
        }

        return words.Count == 1 ? words[0] : string.Join(' ', words.Select(Requote));
    }

    /// <summary>
    /// A word with a space gets its quotes back, unless parentheses hold it together. In
    /// <c>--name=value</c> only the value gets them.
    /// </summary>
    private static string Requote(string word)
    {
        if (word.Length == 0)
        {
            return "\"\"";
        }

        // Parentheses and quotes may hold it together already.
        if (ActionLexer.Split(word) is [var whole] && whole == word)
        {
            return word;
        }

        var colon = word.IndexOf(':');
        if (colon > 0 && SelectorParser.IsMeant(word[..(colon + 1)]))
        {
            var names = word[(colon + 1)..].Split(',').Select(RequoteName);
            return $"{word[..colon]}:{string.Join(',', names)}";
        }

        return RequoteName(word);
    }

    /// <summary>Of <c>name=value</c> only the value gets quotes.</summary>
    private static string RequoteName(string word)
    {
        var space = word.AsSpan().IndexOfAny(" \t");
        var beforeSpace = space < 0 ? word : word[..space];
        var equals = beforeSpace.IndexOf('=');
        if (equals < 0)
        {
            return ActionLexer.Quote(word);
        }

        var name = word[..equals];
        var value = word[(equals + 1)..];
        return $"{name}={ActionLexer.Quote(value)}";
    }
}
