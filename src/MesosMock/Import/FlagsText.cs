using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.Import;

/// <summary>A flag of a real master, or a setting of its TLS.</summary>
/// <param name="Name">Its name in small letters, without the prefix of a variable.</param>
/// <param name="Value">Its value.</param>
/// <param name="Line">Its line in the file; null if that has no lines to speak of.</param>
/// <param name="IsOfTls">Whether it is a variable <c>LIBPROCESS_SSL_*</c>.</param>
internal sealed record SavedFlag(string Name, string Value, int? Line, bool IsOfTls = false);

/// <summary>
/// Finds the flags of a master in the forms in which people save them: JSON, environment, command
/// line. No error quotes a value, which may be a secret.
/// </summary>
internal static partial class FlagsText
{
    private const string OldTlsPrefix = "SSL_";

    /// <returns>The flags; of two with one name the later one counts, as in Mesos.</returns>
    /// <exception cref="FormatException">The text is damaged.</exception>
    public static List<SavedFlag> Read(string text)
    {
        text = text.TrimStart('\uFEFF');
        if (text.AsSpan().TrimStart() is ['{', ..])
        {
            return ReadJson(text);
        }

        var words = text.Contains('\0')
            ? text.Split('\0').Select(word => (Text: word, Line: (int?)null)).ToList()
            : WordsOf(text.ReplaceLineEndings("\n"));

        // SSL_CERT_FILE is a variable of OpenSSL, too, and means something else there.
        var hasOldTls = words.Exists(word => word.Text.StartsWith(
            $"{OldTlsPrefix}ENABLED=", StringComparison.Ordinal));
        return
        [
            .. from word in words
               let match = Assignment().Match(word.Text)
               let prefix = match.Groups["prefix"].Value
               where match.Success && (hasOldTls || prefix != OldTlsPrefix)
               orderby prefix == "--", prefix != OldTlsPrefix
               select FlagOf(match, word.Line),
        ];
    }

    private static SavedFlag FlagOf(Match match, int? line)
    {
        var name = match.Groups["name"].Value.ToLowerInvariant();
        var value = match.Groups["value"].Success ? match.Groups["value"].Value : "true";
        return new(
            name,
            match.Groups["no"].Success ? "false" : value,
            line,
            match.Groups["prefix"].Value.EndsWith(OldTlsPrefix, StringComparison.Ordinal));
    }

    /// <summary>Reads <c>/flags</c>, <c>/state</c>, or the answer to GET_FLAGS.</summary>
    private static List<SavedFlag> ReadJson(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            var flags = Member(Member(document.RootElement, "get_flags"), "flags");
            var pairs = flags.ValueKind == JsonValueKind.Array
                ? flags.EnumerateArray().Select(one => (
                    Name: one.GetProperty("name").ToString(),
                    Value: one.TryGetProperty("value", out var value) ? value : default))
                : flags.EnumerateObject().Select(one => (one.Name, one.Value));
            return
            [
                .. from pair in pairs
                   where Name().IsMatch(pair.Name)
                   select new SavedFlag(pair.Name, TextOf(pair.Value), null),
            ];
        }
        catch (JsonException error)
        {
            throw new FormatException($"line {error.LineNumber + 1} is not JSON", error);
        }
        catch (Exception error) when (error is InvalidOperationException or KeyNotFoundException)
        {
            throw new FormatException("its flags are not names with values", error);
        }
    }

    /// <summary>A member, or the object itself if a filter has taken that level away.</summary>
    private static JsonElement Member(JsonElement json, string name) =>
        json.TryGetProperty(name, out var member) ? member : json;

    private static string TextOf(JsonElement value) =>
        value.ValueKind is JsonValueKind.True or JsonValueKind.False
            ? value.GetRawText()
            : value.ToString();

    /// <summary>Finds <c>NAME=value</c> and <c>--name=value</c>, and takes their quotes away.
    /// </summary>
    private static List<(string Text, int? Line)> WordsOf(string text)
    {
        List<(string Text, int? Line)> words = [];
        for (var (at, line) = (0, 1); at < text.Length;)
        {
            var start = at;
            if (VariableStart().Match(text, at) is { Success: true } variable)
            {
                at += variable.Length;
                words.Add((WordAt(text, ref at, variable, line), line));
            }
            else if (CommandStart().Match(text, at) is { Success: true } command)
            {
                at += command.Length;
                while (FlagStart().Match(text, at) is { Success: true } flag)
                {
                    at += flag.Length;
                    words.Add((WordAt(text, ref at, flag, line), line));
                }
            }

            at = text.IndexOf('\n', at) is >= 0 and var end ? end + 1 : text.Length;
            line += text.AsSpan(start, at - start).Count('\n');
        }

        return words;
    }

    /// <summary>Reads the value that follows a name.</summary>
    private static string WordAt(string text, ref int at, Match start, int line)
    {
        var name = start.Groups["name"].Value;
        if (start.Groups["quote"].Value is [var opened])
        {
            return name + Unquote(text, ref at, opened, line);
        }

        if (text.AsSpan(at) is [('"' or '\'') and var quote, ..])
        {
            at++;
            return name + Unquote(text, ref at, quote, line);
        }

        // The output of env has no quotes, also around blanks and around JSON of several lines.
        var length = name.EndsWith('=')
            ? JsonLength(text, at) ?? ValueEnd().Match(text, at).Index - at
            : 0;
        at += length;
        return name + text[(at - length)..at];
    }

    private static string Unquote(string text, ref int at, char quote, int line)
    {
        var value = new StringBuilder();
        for (; at < text.Length && text[at] != quote; at++)
        {
            if (quote == '"' && text.AsSpan(at) is ['\\', '"' or '\\' or '$' or '`', ..])
            {
                at++;
            }

            value.Append(text[at]);
        }

        return at++ < text.Length
            ? value.ToString()
            : throw new FormatException($"line {line} has a quote without an end");
    }

    /// <returns>The length of a JSON object; null if none begins here.</returns>
    private static int? JsonLength(string text, int at)
    {
        if (text.AsSpan(at) is not ['{', ..])
        {
            return null;
        }

        var bytes = Encoding.UTF8.GetBytes(text[at..]);
        try
        {
            var json = new Utf8JsonReader(bytes);
            json.Read();
            json.Skip();
            return Encoding.UTF8.GetCharCount(bytes, 0, (int)json.BytesConsumed);
        }
        catch (JsonException)
        {
            // The reader of the flag says what is wrong with it.
            return null;
        }
    }

    [GeneratedRegex(@"\A[a-z][a-z0-9_]{0,99}\z")]
    private static partial Regex Name();

    [GeneratedRegex(
        @"\A(?<prefix>MESOS_|LIBPROCESS_SSL_|SSL_|--)(?<no>no-)?(?<name>[A-Za-z0-9_]{1,100})"
        + @"(=(?<value>.*))?\z",
        RegexOptions.Singleline)]
    private static partial Regex Assignment();

    // As a shell, a unit of systemd or a list of a Compose file has it.
    [GeneratedRegex(
        """\G[ \t]*(export +|declare -x +|Environment=|- +)?(?<quote>["'])?"""
        + "(?<name>(MESOS|LIBPROCESS_SSL|SSL)_[A-Za-z0-9_]+=)")]
    private static partial Regex VariableStart();

    // Flags count at the start of a line, and after the name of the program.
    [GeneratedRegex("""\G([ \t]*(- +)?(?=["']?--)|[^#\n]*?mesos[- ]master(\.sh)?(?=[ \t]))""")]
    private static partial Regex CommandStart();

    [GeneratedRegex("""\G[ \t]*(?<quote>["'])?(?<name>--[a-z][a-z0-9_-]*=?)""")]
    private static partial Regex FlagStart();

    [GeneratedRegex("""(?<![ \t])([ \t]+(["']?--[a-z]|#)|(?>[ \t]*)\\?[ \t]*(\n|\z))""")]
    private static partial Regex ValueEnd();
}
