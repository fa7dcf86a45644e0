using System.Buffers;
using System.Text;

namespace MesosMock.Simulation.Actions;

/// <summary>
/// Splits a line into words. Quotes and parentheses hold a word together; the quotes stay in it.
/// JSON is one word up to the end of the line.
/// </summary>
internal static class ActionLexer
{
    private static readonly SearchValues<char> Special = SearchValues.Create("\"()");

    /// <summary>Splits an action line into words; null if a quote or a parenthesis is not
    /// closed.</summary>
    public static IReadOnlyList<string>? Split(string line) =>
        Read(line)?.Select(word => word.Text).ToList();

    /// <summary>Splits a line into words, each with its position.</summary>
    public static IReadOnlyList<LineWord>? Read(string line)
    {
        var words = new List<LineWord>();
        var start = 0;
        var word = new StringBuilder();
        var isQuoted = false;
        var depth = 0;
        for (var i = 0; i < line.Length; i++)
        {
            var character = line[i];
            if (character == '{' && word.Length == 0 && TakesJson(words))
            {
                // The rest of the action line is taken as one word, since JSON contains quotes and
                // spaces.
                var json = line[i..].TrimEnd();
                words.Add(new LineWord(json, i..(i + json.Length)));
                return words;
            }

            var isTopLevel = !isQuoted && depth == 0;
            if (isTopLevel && char.IsWhiteSpace(character))
            {
                Finish(word, start..i, words);
                start = i + 1;
                continue;
            }

            if (isTopLevel && character == '\'' && FindClosingSingleQuote(line, i) is { } end)
            {
                // Single quotes are accepted, too: they are easier to type if the whole action line
                // is in double quotes.
                word.Append(QuotedText.Of(line[(i + 1)..end]));
                i = end;
                continue;
            }

            word.Append(character);
            if (character == '"')
            {
                isQuoted = !isQuoted;
            }
            else if (!isQuoted && character == '(')
            {
                depth++;
            }
            else if (!isQuoted && character == ')' && depth > 0)
            {
                depth--;
            }
        }

        Finish(word, start..line.Length, words);
        return isQuoted || depth > 0 ? null : words;
    }

    /// <summary>Removes the quotes around a whole value. All other quotes belong to it.</summary>
    public static string ValueOf(string typed)
    {
        if (typed.StartsWith('\'') && FindClosingSingleQuote(typed, 0) == typed.Length - 1)
        {
            return typed[1..^1];
        }

        var unquoted = Unquote(typed);
        return QuotedText.Of(unquoted) == typed ? unquoted : typed;
    }

    /// <summary>Removes the quotes around or within a word. Inside quotes, a doubled quote stands
    /// for a literal one.</summary>
    public static string Unquote(string word)
    {
        if (!word.Contains('"', StringComparison.Ordinal))
        {
            return word;
        }

        var text = new StringBuilder();
        var isQuoted = false;
        for (var i = 0; i < word.Length; i++)
        {
            if (word[i] != '"')
            {
                text.Append(word[i]);
            }
            else if (isQuoted && i + 1 < word.Length && word[i + 1] == '"')
            {
                text.Append('"');
                i++;
            }
            else
            {
                isQuoted = !isQuoted;
            }
        }

        return text.ToString();
    }

    /// <summary>Quotes a text so that it is one word of an action line.</summary>
    public static string Quote(string text)
    {
        var isPlain = QuotedText.IsWord(text, Special)
            && text[0] is not ('-' or '\'')
            && !text.Contains("='", StringComparison.Ordinal);
        return isPlain ? text : QuotedText.Of(text);
    }

    /// <summary>The end of a value in single quotes; null if this is an apostrophe.</summary>
    private static int? FindClosingSingleQuote(string line, int start)
    {
        var isStart = start == 0 || line[start - 1] is '=' || char.IsWhiteSpace(line[start - 1]);
        if (!isStart)
        {
            return null;
        }

        var end = line.IndexOf('\'', start + 1);
        if (end < 0)
        {
            return null;
        }

        var endsWord = end + 1 == line.Length || char.IsWhiteSpace(line[end + 1]);
        return endsWord ? end : null;
    }

    /// <summary>Whether the line may end in a JSON object.</summary>
    private static bool TakesJson(List<LineWord> words)
    {
        if (words is not [var noun, var verb, ..])
        {
            return false;
        }

        var action = ActionCatalogue.Find($"{noun.Text} {verb.Text}");
        return action is not null
            && action.Info.Parameters.Any(parameter => parameter.Type == ParameterType.Json);
    }

    private static void Finish(StringBuilder word, Range place, List<LineWord> words)
    {
        if (word.Length > 0)
        {
            words.Add(new LineWord(word.ToString(), place));
            word.Clear();
        }
    }
}

/// <summary>A word of an action line.</summary>
/// <param name="Text">The word, with double quotes in place of single ones.</param>
/// <param name="Place">The position of the word in the line as it was typed.</param>
internal sealed record LineWord(string Text, Range Place);
