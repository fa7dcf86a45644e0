using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.CommandLine;

/// <summary>
/// Finds the flags of a master in the forms in which people save them: JSON, a log, a Compose
/// file, lines of a shell, or a folder. No error quotes a value, which may be a secret.
/// </summary>
internal static partial class FlagsText
{
    private const string OldTlsPrefix = "SSL_";
    private const string Startup = "Flags at startup:";

    /// <returns>The flags; of two with one name the later one counts, as in Mesos.</returns>
    /// <exception cref="FormatException">The text is damaged.</exception>
    public static List<SavedFlag> Read(string text)
    {
        text = Headers().Replace(text.TrimStart('\uFEFF'), "");
        if (text.AsSpan().TrimStart() is ['{', ..])
        {
            return ReadJson(text);
        }

        if (text.Contains('\0'))
        {
            return FlagsOf([.. text.Split('\0').Select(word => new SavedWord(word, null))]);
        }

        text = text.ReplaceLineEndings("\n");
        if (text.LastIndexOf(Startup, StringComparison.Ordinal) is >= 0 and var start)
        {
            var line = text.AsSpan(0, start).Count('\n') + 1;
            return FlagsOf([.. LoggedFlag().Matches(text, start + Startup.Length).Select(
                match => new SavedWord($"{match.Groups["name"]}={match.Groups["value"]}", line))]);
        }

        // Other YAML, and a part of a Compose file, has its flags as items of lists.
        var words = ComposeFlags.Is(text) ? ComposeFlags.Read(text) : [];
        var flags = FlagsOf(words.Count > 0 ? words : new ShellFlags(text).Read());
        return [.. FindOthers(text, flags), .. flags];
    }

    /// <summary>Reads a folder as Debian's package of Mesos does: a file is a flag, and a name that
    /// begins with <c>?</c> is a switch.</summary>
    /// <exception cref="FormatException">A file cannot be read.</exception>
    public static List<SavedFlag> ReadFolder(string path) => FlagsOf(
    [
        .. from file in Directory.EnumerateFiles(path).Order(StringComparer.Ordinal)
           let name = Path.GetFileName(file)
           select new SavedWord(
               name.StartsWith('?')
                   ? $"--{name[1..]}"
                   : $"--{name}={ReadValue(file)}",
               null),
    ]);

    private static string ReadValue(string file)
    {
        try
        {
            return TextFile.Decode(InputFile.Read(file)).Trim();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new FormatException(
                $"{Path.GetFileName(file)} {InputFile.DescribeError(file, error)}",
                error);
        }
    }

    private static List<SavedFlag> FlagsOf(List<SavedWord> words)
    {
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
               select FlagOf(match, word),
        ];
    }

    private static SavedFlag FlagOf(Match match, SavedWord word)
    {
        var name = match.Groups["name"].Value.ToLowerInvariant();
        var value = match.Groups["value"].Success ? match.Groups["value"].Value : "true";
        return new(
            name,
            match.Groups["no"].Success ? "false" : value,
            word.Line,
            match.Groups["prefix"].Value.EndsWith(OldTlsPrefix, StringComparison.Ordinal))
        {
            Obstacle = word.HasVariable ? "its value has a variable of the shell" : null,
        };
    }

    /// <summary>What looks like a flag in a place that was not understood, so that nothing is lost
    /// in silence.</summary>
    private static IEnumerable<SavedFlag> FindOthers(string text, List<SavedFlag> found)
    {
        var lines = found.ToLookup(flag => flag.Name, flag => flag.Line);
        var mentions =
            from line in text.Split('\n').Index()
            where !line.Item.TrimStart().StartsWith(';')
            from match in Mention().Matches(line.Item.Split('#')[0])
            let name = match.Groups["name"].Value.ToLowerInvariant()
            select new SavedFlag(name, "", line.Index + 1, match.Groups["tls"].Success)
            {
                Obstacle = "it is not one of the master's own flags",
            };
        return mentions.GroupBy(flag => flag.Name)
            .Where(same => same.Count() > lines[same.Key].Count())
            .SelectMany(same => same.ExceptBy(lines[same.Key], flag => flag.Line).Take(1));
    }

    /// <summary>Reads <c>/flags</c>, <c>/state</c>, or the answer to GET_FLAGS.</summary>
    private static List<SavedFlag> ReadJson(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            var flags = Member(Member(document.RootElement, "get_flags"), "flags");
            var pairs = flags.ValueKind == JsonValueKind.Array
                ? flags.EnumerateArray().Select(flag => (
                    Name: flag.GetProperty("name").ToString(),
                    Value: flag.TryGetProperty("value", out var value) ? value : default))
                : flags.EnumerateObject().Select(flag => (flag.Name, flag.Value));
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

    [GeneratedRegex(@"\A[a-z][a-z0-9_]{0,99}\z")]
    private static partial Regex Name();

    [GeneratedRegex(
        @"\A(?<prefix>MESOS_|LIBPROCESS_SSL_|SSL_|--)(?<no>no-)?(?<name>[A-Za-z0-9_-]{1,100})"
        + @"(=(?<value>.*))?\z",
        RegexOptions.Singleline)]
    private static partial Regex Assignment();

    // As curl -i saves them, also after a redirect.
    [GeneratedRegex(@"\A(HTTP/[0-9.]+ .*\n(.*\S.*\n)*\r?\n)+")]
    private static partial Regex Headers();

    // A master does not escape the quotes and line breaks of ACLs.
    [GeneratedRegex(
        """\G (?<name>--\w+)="(?<value>.*?)"(?= --\w+="|[ \t]*(\n(?![ }])|\z))""",
        RegexOptions.Singleline)]
    private static partial Regex LoggedFlag();

    // Other programs have flags, too; these names are most likely those of Mesos.
    [GeneratedRegex(
        @"(?<![\w${-])((MESOS_|(?<tls>LIBPROCESS_SSL_))(?<name>[A-Z0-9_]{1,100})\b"
        + "|--(no-)?(?<name>quorum|cluster|roles|weights|whitelist|domain|acls|credentials"
        + @"|authenticate|[a-z]+_[a-z0-9_]{1,100})(?![\w-]))")]
    private static partial Regex Mention();
}
