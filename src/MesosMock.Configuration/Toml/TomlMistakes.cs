using System.Buffers;
using System.Text.RegularExpressions;
using Tomlyn.Syntax;

namespace MesosMock.Configuration.Toml;

/// <summary>Describes syntax errors in plain words, at most one per line.</summary>
internal static partial class TomlMistakes
{
    private const string UseToml = "write TOML: lines such as port = 5050";

    public const string TooLarge = "the number does not fit into 64 bits";

    private static readonly SearchValues<char> TypographicQuotes = SearchValues.Create("“”„‟‘’‚«»");

    /// <summary>Detects JSON and YAML; null for other texts.</summary>
    public static TomlMistake? FindOtherFormat(string text)
    {
        var content = text.AsSpan().TrimStart(" \t\r\n");
        if (content is ['{', ..])
        {
            var start = text.Length - content.Length;
            return new(start, $"this is JSON; {UseToml}");
        }

        var yaml = YamlStart().Match(text);
        return yaml.Success ? new(yaml.Groups[1].Index, $"this is YAML; {UseToml}") : null;
    }

    /// <summary>Finds the first bracket or brace that exceeds the maximum depth.</summary>
    public static int FirstTooDeep(string text)
    {
        // Brackets in strings and comments count as well; that is good enough to find the line that
        // nests too deeply.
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
    /// <param name="diagnostics">Errors of Tomlyn, in any order.</param>
    /// <param name="text">The text.</param>
    public static IEnumerable<TomlMistake> FromDiagnostics(
        IEnumerable<DiagnosticMessage> diagnostics, string text)
    {
        var reportedUpTo = -1;
        var errors =
            from error in diagnostics
            where error.Kind == DiagnosticMessageKind.Error
            let offset = Math.Clamp(error.Span.Offset, 0, text.Length)
            orderby offset
            select (offset, error.Message);
        foreach (var (offset, message) in errors)
        {
            // Further errors on a line follow from the first one.
            if (offset <= reportedUpTo)
            {
                continue;
            }

            // Tomlyn reports the replacement character U+FFFD as half a surrogate pair.
            if (message.Contains("surrogate") && text[offset] == '\uFFFD')
            {
                continue;
            }

            if (FindUnclosed(message, text, offset) is { } open)
            {
                // The intended end of the unclosed value is unknown, so further errors would be
                // guesses.
                yield return open;
                yield break;
            }

            if (message.Contains("expecting `]"))
            {
                // After an unclosed header, Tomlyn also misreads the next line.
                yield return new(offset, "the header has no end: ] is missing");
                reportedUpTo = EndOfNextKey(text, offset);
            }
            else
            {
                yield return Describe(message, text, offset);
                reportedUpTo = EndOfLine(text, offset);
            }
        }
    }

    /// <summary>The end of the next line, and of the blank lines and comments after it.</summary>
    private static int EndOfNextKey(string text, int offset)
    {
        var nextLineStart = EndOfLine(text, offset) + 1;
        var end = EndOfLine(text, nextLineStart);
        while (end < text.Length)
        {
            var lineStart = end + 1;
            var lineEnd = EndOfLine(text, lineStart);
            var line = text.AsSpan(lineStart..lineEnd).Trim();
            if (!line.IsEmpty && line[0] != '#')
            {
                break;
            }

            end = lineEnd;
        }

        return end;
    }

    private static int EndOfLine(string text, int offset)
    {
        if (offset >= text.Length)
        {
            return text.Length;
        }

        var newline = text.IndexOf('\n', offset);
        return newline < 0 ? text.Length : newline;
    }

    /// <summary>Detects an unclosed string, array or table; null for other errors.</summary>
    private static TomlMistake? FindUnclosed(string message, string text, int offset)
    {
        if (message.Contains("closing `]"))
        {
            return new(offset, "the array has no end: ] is missing");
        }

        if (message.Contains("parsing inline table")
            && !text.AsSpan(offset..EndOfLine(text, offset)).Contains('}'))
        {
            return new(offset, "the table has no end: } is missing");
        }

        var isUnclosedText =
            message.Contains("newline in a string") || message.Contains("End-Of-File");
        if (!isUnclosedText)
        {
            return null;
        }

        var (start, line) = LineAt(text, offset);
        var (column, value) = ValueIn(line);
        var valueStart = value.Length == 0 ? offset : start + column;
        var quoteInValue = value.AsSpan().IndexOfAny(TypographicQuotes);
        if (quoteInValue >= 0)
        {
            return Typographic(text, valueStart + quoteInValue);
        }

        return new(valueStart, "the text has no end: a quote is missing");
    }

    private static (int Start, string Line) LineAt(string text, int offset)
    {
        var start = text.AsSpan(0, offset).LastIndexOf('\n') + 1;
        var length = text.AsSpan(start).IndexOfAny('\r', '\n');
        return (start, length < 0 ? text[start..] : text.Substring(start, length));
    }

    /// <summary>The text after the equals sign of a line; empty if there is none.</summary>
    private static (int Place, string Value) ValueIn(string line)
    {
        var equals = line.IndexOf('=');
        if (equals < 0)
        {
            return (0, "");
        }

        var afterEquals = line[(equals + 1)..];
        var value = afterEquals.Split('#')[0].Trim();
        var place = value.Length == 0 ? 0 : line.IndexOf(value, equals, StringComparison.Ordinal);
        return (place, value);
    }

    private static TomlMistake Typographic(string text, int offset) =>
        new(offset, $"{text[offset]} is a typographic quote; text needs \"");

    private static TomlMistake Describe(string message, string text, int offset)
    {
        var (start, line) = LineAt(text, offset);
        if (KeyOfSecret().IsMatch(line))
        {
            // The error message may go into a log, so it does not quote a secret.
            return new(
                start + ValueIn(line).Place,
                "the value is not shown, since it may be secret; write it as text in quotes");
        }

        if (FindInvalidEscape(message, text, offset) is { } escape)
        {
            return escape;
        }

        if (DescribeInvisible(text.AsSpan(offset)) is { } invisible)
        {
            return new(offset, invisible);
        }

        if (offset < text.Length && TypographicQuotes.Contains(text[offset]))
        {
            return Typographic(text, offset);
        }

        var hasValue = ValueIn(line).Value.Length > 0;
        var mistake = hasValue
            ? FindValueMistake(message, text, offset)
            : FindMissingValue(text, offset);
        return mistake ?? new TomlMistake(offset, $"{WordAt(text, offset)} is not expected here");
    }

    private static string? DescribeInvisible(ReadOnlySpan<char> rest) => rest switch
    {
        ['\u00A0', ..] => "this is a non-breaking space; type a plain one",
        ['\0', ..] => "this is a null character; save the file as UTF-8",
        ['\r'] or ['\r', not '\n', ..] => "the line ends with CR alone; save it with LF or CRLF",
        _ => null,
    };

    private static TomlMistake? FindInvalidEscape(string message, string text, int offset)
    {
        var (start, line) = LineAt(text, offset);
        if (line.Length == 0 || !message.Contains("escape"))
        {
            return null;
        }

        var column = Math.Clamp(offset - start, 0, line.Length - 1);
        var backslash = line.LastIndexOf('\\', column);
        if (backslash < 0)
        {
            return null;
        }

        var escapeStart = start + backslash;
        var escape = text.AsSpan(escapeStart, Math.Min(2, text.Length - escapeStart));
        return new(
            escapeStart,
            $"invalid escape {escape}; write a path with \\ in single quotes, as in 'C:\\logs'");
    }

    private static TomlMistake? FindMissingValue(string text, int offset)
    {
        var (start, line) = LineAt(text, offset);
        var equals = line.IndexOf('=');
        if (equals < 0)
        {
            var isHeader = line.TrimStart().StartsWith('[');
            return isHeader
                ? null
                : new TomlMistake(offset, "a line is KEY = VALUE, [TABLE] or # COMMENT");
        }

        var isAfterEquals = offset > start + equals;
        return isAfterEquals ? new TomlMistake(offset, "a value is missing after =") : null;
    }

    private static TomlMistake? FindValueMistake(string message, string text, int offset)
    {
        var (start, line) = LineAt(text, offset);
        var (column, value) = ValueIn(line);
        var valueStart = start + column;
        var problem = FindWordProblem(value) ?? FindNumberProblem(message, value);
        if (problem is not null)
        {
            return new(valueStart, problem);
        }

        if (SlashComment().IsMatch(value))
        {
            var slashes = line.IndexOf("//", column, StringComparison.Ordinal);
            return new(start + slashes, "a comment begins with #");
        }

        // Detect a second key on the same line, as in: port = 5050, seed = 1
        var hasSecondKey = SecondKey().IsMatch(value);
        if (hasSecondKey)
        {
            return new(offset, "a line has one key; begin a new one");
        }

        if (FindQuoteProblem(value) is { } quoteProblem)
        {
            return new(valueStart, quoteProblem);
        }

        var isErrorBeforeValue = offset < valueStart;
        if (isErrorBeforeValue)
        {
            return null;
        }

        if (IsUnquotedText(value))
        {
            return new(valueStart, $"{value} is not a value; text needs quotes: \"{value}\"");
        }

        return valueStart == offset ? new(valueStart, $"{value} is not a value") : null;
    }

    private static string? FindWordProblem(string value) => value.ToLowerInvariant() switch
    {
        "yes" or "on" => $"{value} is not a value; did you mean true?",
        "no" or "off" => $"{value} is not a value; did you mean false, or \"{value}\"?",
        "true" or "false" => $"{value} is not a value; did you mean {value.ToLowerInvariant()}?",
        [.., '%'] => $"{value} is not a value; text needs quotes: \"{value}\"",
        _ => null,
    };

    private static string? FindNumberProblem(string message, string value)
    {
        if (message.Contains("parse integer"))
        {
            return TooLarge;
        }

        // Before three digits, a comma may separate thousands or decimals.
        if (CommaBeforeThreeDigits().IsMatch(value))
        {
            return $"{value} is not a number; "
                + $"did you mean {value.Replace(",", "")}, or {value.Replace(',', '.')}?";
        }

        if (DecimalComma().IsMatch(value))
        {
            return $"{value} is not a number; did you mean {value.Replace(',', '.')}?";
        }

        var hasUnit = NumberWithUnit().IsMatch(value);
        return hasUnit ? $"{value} is not a number; it has no unit" : null;
    }

    private static string? FindQuoteProblem(string value)
    {
        if (value.StartsWith("\"[{", StringComparison.Ordinal)
            || value.StartsWith("\"{", StringComparison.Ordinal))
        {
            return "the text ends at its second quote; put JSON in ''' quotes";
        }

        var last = value[^1];
        var endsWithQuote = last is '"' or '\'';
        if (endsWithQuote && value.AsSpan().Count(last) == 1)
        {
            return $"the text has no beginning: a quote is missing before {value}";
        }

        return null;
    }

    /// <summary>Whether a value is a bare word, or has several dots like an address.</summary>
    private static bool IsUnquotedText(string value)
    {
        if (value.IndexOfAny(['"', '\'', '[', '{']) >= 0)
        {
            return false;
        }

        return value.Any(char.IsLetter) || value.AsSpan().Count('.') > 1;
    }

    private static string WordAt(string text, int offset)
    {
        if (offset >= text.Length)
        {
            return "the end of the text";
        }

        var end = offset;
        while (end < text.Length && IsWordCharacter(text[end]))
        {
            end++;
        }

        if (end > offset)
        {
            return text[offset..end];
        }

        var character = text[offset];
        if (character is '\n' or '\r')
        {
            return "the end of the line";
        }

        return char.IsControl(character) ? $"the character U+{(int)character:X4}" : $"{character}";
    }

    private static bool IsWordCharacter(char character) =>
        char.IsLetterOrDigit(character) || character is '-' or '_';

    // YAML has "key:" in the first line that is not blank, a comment or "---".
    [GeneratedRegex(@"^(?:[ \t\r]*(?:#.*|---.*)?\n)*([\w.-]+):(?:\s|$)")]
    private static partial Regex YamlStart();

    // Matches a key such as token = or "secret":.
    [GeneratedRegex(
        """(token|\bzk|credentials?|secret((?!secret)\w)*)["']?\s*[=:]""", RegexOptions.IgnoreCase)]
    private static partial Regex KeyOfSecret();

    [GeneratedRegex(@"\s//")]
    private static partial Regex SlashComment();

    [GeneratedRegex(@"[;,\s][\w-]+\s*=")]
    private static partial Regex SecondKey();

    [GeneratedRegex(@"^\d+,\d{3}$")]
    private static partial Regex CommaBeforeThreeDigits();

    [GeneratedRegex(@"^\d+,\d+$")]
    private static partial Regex DecimalComma();

    [GeneratedRegex(@"^\d+ ?[KMGkmg][Bb]?$")]
    private static partial Regex NumberWithUnit();
}
