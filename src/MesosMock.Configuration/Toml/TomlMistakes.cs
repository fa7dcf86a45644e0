using System.Text.RegularExpressions;
using Tomlyn.Syntax;

namespace MesosMock.Configuration.Toml;

/// <summary>Describes syntax errors in plain words, at most one per line.</summary>
internal static class TomlMistakes
{
    private const string TypographicQuotes = "“”„‟‘’‚«»";
    private const string Instead = "write TOML: lines such as port = 5050";

    /// <summary>Error message for a number that is too large.</summary>
    public const string TooLarge = "the number does not fit into 64 bits";

    /// <summary>Detects JSON and YAML; null for other texts.</summary>
    public static TomlMistake? FindOther(string text)
    {
        var start = text.Length - text.AsSpan().TrimStart("\uFEFF \t\r\n").Length;
        if (start < text.Length && text[start] == '{')
        {
            return new(start, $"this is JSON; {Instead}");
        }

        var first = Regex.Match(text, @"^\uFEFF?(?:[ \t\r]*(?:#.*|---.*)?\n)*([\w.-]+):(?:\s|$)");
        return first.Success
            ? new(first.Groups[1].Index, $"this is YAML; {Instead}")
            : null;
    }

    /// <summary>Finds the first bracket or brace that exceeds the maximum depth.</summary>
    public static int FirstTooDeep(string text)
    {
        // Brackets in strings and comments count as well; that is good enough to find a line.
        var depth = 0;
        for (var i = 0; i < text.Length; i++)
        {
            depth += text[i] switch
            {
                '[' or '{' => 1,
                ']' or '}' when depth > 0 => -1,
                _ => 0,
            };
            if (depth > TomlDocument.DepthMax)
            {
                return i;
            }
        }

        return 0;
    }

    /// <summary>Converts the errors of Tomlyn, in the order of the text.</summary>
    /// <param name="found">Errors of Tomlyn, in any order.</param>
    /// <param name="text">The text.</param>
    /// <param name="mark">Number of characters that Tomlyn does not count at the start.</param>
    public static IEnumerable<TomlMistake> Of(
        IEnumerable<DiagnosticMessage> found, string text, int mark)
    {
        var end = -1;
        var errors = found.Where(error => error.Kind == DiagnosticMessageKind.Error)
            .Select(error => (
                Offset: Math.Clamp(error.Span.Offset + mark, 0, text.Length), error.Message))
            .OrderBy(error => error.Offset);
        foreach (var (offset, message) in errors)
        {
            // Further errors on a line follow from the first one. Tomlyn also reports the
            // replacement character U+FFFD as half a surrogate pair.
            if (offset <= end || (message.Contains("surrogate") && text[offset] == '\uFFFD'))
            {
                continue;
            }

            if (FindOpen(message, text, offset) is { } open)
            {
                // The intended end is unknown, so further errors would be guesses.
                yield return open;
                yield break;
            }

            // After a header without an end, Tomlyn also misreads the next line.
            var isHeader = message.Contains("expecting `]");
            yield return isHeader
                ? new(offset, "the header has no end: ] is missing")
                : Describe(message, text, offset);
            end = isHeader ? EndOfNextKey(text, offset) : EndOfLine(text, offset);
        }
    }

    private static int EndOfNextKey(string text, int offset)
    {
        var end = EndOfLine(text, EndOfLine(text, offset) + 1);
        while (end < text.Length
            && text.AsSpan(end + 1, EndOfLine(text, end + 1) - end - 1).Trim() is [] or ['#', ..])
        {
            end = EndOfLine(text, end + 1);
        }

        return end;
    }

    private static int EndOfLine(string text, int offset) =>
        offset < text.Length && text.IndexOf('\n', offset) is >= 0 and var end ? end : text.Length;

    /// <summary>Detects a text, array or table without an end; null for other errors.</summary>
    private static TomlMistake? FindOpen(string found, string text, int offset)
    {
        if (found.Contains("closing `]"))
        {
            return new(offset, "the array has no end: ] is missing");
        }

        if (found.Contains("parsing inline table")
            && !text.AsSpan(offset, EndOfLine(text, offset) - offset).Contains('}'))
        {
            return new(offset, "the table has no end: } is missing");
        }

        if (!found.Contains("newline in a string") && !found.Contains("End-Of-File"))
        {
            return null;
        }

        var (start, line) = LineAt(text, offset);
        var (place, value) = ValueIn(line);
        return value.IndexOfAny([.. TypographicQuotes]) is >= 0 and var quote
            ? Typographic(text, start + place + quote)
            : new(value.Length == 0 ? offset : start + place,
                "the text has no end: a quote is missing");
    }

    private static (int Start, string Line) LineAt(string text, int offset)
    {
        var start = offset == 0 ? 0 : text.LastIndexOf('\n', offset - 1) + 1;
        var length = text.AsSpan(start).IndexOfAny('\r', '\n');
        return (start, length < 0 ? text[start..] : text.Substring(start, length));
    }

    /// <summary>The text after the equals sign of a line; empty if there is none.</summary>
    private static (int Place, string Value) ValueIn(string line)
    {
        var equals = line.IndexOf('=');
        var value = equals < 0 ? "" : line[(equals + 1)..].Split('#')[0].Trim();
        var place = value.Length == 0 ? 0 : line.IndexOf(value, equals, StringComparison.Ordinal);
        return (place, value);
    }

    private static TomlMistake Typographic(string text, int offset) =>
        new(offset, $"{text[offset]} is a typographic quote; text needs \"");

    private static TomlMistake Describe(string found, string text, int offset)
    {
        var (start, line) = LineAt(text, offset);
        if (Regex.IsMatch(line, """(?i)(token|\bzk|credentials?|secret\w*)["']?\s*[=:]"""))
        {
            // The message may go into a log.
            return new(
                start + ValueIn(line).Place,
                "the value is not shown, since it may be secret; write it as text in quotes");
        }

        var slash = line.Length == 0 ? -1
            : line.LastIndexOf('\\', Math.Clamp(offset - start, 0, line.Length - 1));
        if (slash >= 0 && Regex.IsMatch(found, "escape|hex", RegexOptions.IgnoreCase))
        {
            slash += start;
            var escape = text.AsSpan(slash, Math.Min(2, text.Length - slash));
            return new(slash, $"invalid escape {escape}; write a path with \\ in single quotes, "
                + "as in 'C:\\logs'");
        }

        var character = offset < text.Length ? text[offset] : '\n';
        if (character == '\u00A0')
        {
            return new(offset, "this is a non-breaking space; type a plain one");
        }

        if (TypographicQuotes.Contains(character))
        {
            return Typographic(text, offset);
        }

        var (at, value) = ValueIn(line);
        var place = value.Length == 0 ? offset : start + at;
        var equals = line.IndexOf('=');
        return value.ToLowerInvariant() switch
        {
            "" when equals >= 0 && equals < offset - start =>
                new(offset, "a value is missing after ="),
            "" when equals < 0 && !line.TrimStart().StartsWith('[') =>
                new(offset, "a line is KEY = VALUE, [TABLE] or # COMMENT"),
            "" => new(offset, $"{WordAt(text, offset)} is not expected here"),
            "yes" or "on" => new(place, $"{value} is not a value; did you mean true?"),
            "no" or "off" => new(
                place, $"{value} is not a value; did you mean false, or \"{value}\"?"),
            "true" or "false" => new(
                place, $"{value} is not a value; did you mean {value.ToLowerInvariant()}?"),
            [.., '%'] => new(place, $"{value} is not a value; text needs quotes: \"{value}\""),
            _ when found.Contains("parse integer") => new(place, TooLarge),
            _ when Regex.IsMatch(value, @"^\d+,\d{3}$") => new(place, $"{value} is not a number; "
                + $"did you mean {value.Replace(",", "")}, or {value.Replace(',', '.')}?"),
            _ when Regex.IsMatch(value, @"^\d+,\d+$") => new(
                place, $"{value} is not a number; did you mean {value.Replace(',', '.')}?"),
            _ when Regex.IsMatch(value, @"^\d+ ?[KMGkmg][Bb]?$") => new(
                place, $"{value} is not a number; it has no unit"),
            _ when Regex.IsMatch(value, @"\s//") => new(
                start + line.IndexOf("//", at, StringComparison.Ordinal),
                "a comment begins with #"),
            _ when Regex.IsMatch(value, @"[;,\s]\s*[\w-]+\s*=") => new(
                offset, "a line has one key; begin a new one"),
            ['"', '[', '{', ..] or ['"', '{', ..] => new(
                place, "the text ends at its second quote; put JSON in ''' quotes"),
            _ when value[^1] is '"' or '\'' && value.Count(sign => sign == value[^1]) == 1 => new(
                place, $"the text has no beginning: a quote is missing before {value}"),
            _ when value.IndexOfAny(['"', '\'', '[', '{']) < 0 && place <= offset
                && (value.Any(char.IsLetter) || value.Count(sign => sign == '.') > 1) =>
                new(place, $"{value} is not a value; text needs quotes: \"{value}\""),
            _ when place == offset => new(place, $"{value} is not a value"),
            _ => new(offset, $"{WordAt(text, offset)} is not expected here"),
        };
    }

    private static string WordAt(string text, int offset)
    {
        var end = offset;
        while (end < text.Length && (char.IsLetterOrDigit(text[end]) || text[end] is '-' or '_'))
        {
            end++;
        }

        return offset >= text.Length ? "the end of the text"
            : end > offset ? text[offset..end]
            : text[offset] is '\n' or '\r' ? "the end of the line"
            : char.IsControl(text[offset]) ? $"the character U+{(int)text[offset]:X4}"
            : $"{text[offset]}";
    }
}
