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
    private const string NotOwn = "it is not one of the master's own flags";

    private const string NextFlagPattern = @" --\w+=""";

    // A line that begins with a space or a closing brace continues the entry of the master's log.
    private const string EndOfEntryPattern = @"[ \t]*(\n(?![ }])|\z)";

    private const string StartOfNamePattern = @"(?<![\w${-])";

    private const string VariablePattern =
        @"(MESOS_|(?<tls>LIBPROCESS_SSL_))(?<name>[A-Z0-9_]{1,100})\b";

    // To skip the flags of other programs, a name counts as a Mesos flag only if it is one of these
    // words or has an underscore.
    private const string FlagNamePattern =
        "quorum|cluster|roles|weights|whitelist|domain|acls|credentials|authenticate"
        + "|[a-z]+_[a-z0-9_]{1,100}";

    private const string FlagPattern = $@"--(no-)?(?<name>{FlagNamePattern})(?![\w-])";

    /// <returns>The flags; if two have the same name, the later one wins, as in Mesos.</returns>
    /// <exception cref="FormatException">The text is malformed.</exception>
    public static List<SavedFlag> Read(string text)
    {
        text = Headers().Replace(text, "");
        if (text.AsSpan().TrimStart() is ['{', ..])
        {
            return ReadJson(text);
        }

        // /proc/PID/cmdline and /proc/PID/environ separate their words by null characters.
        if (text.Contains('\0'))
        {
            return ReadWords(text.Split('\0'));
        }

        text = text.ReplaceLineEndings("\n");
        var startup = text.LastIndexOf(Startup, StringComparison.Ordinal);
        if (startup >= 0)
        {
            return ReadLog(text, startup);
        }

        var words = ComposeFlags.IsComposeFile(text) ? ComposeFlags.Read(text) : [];
        if (words.Count == 0)
        {
            // The parser for shell lines also reads other YAML and fragments of Compose files,
            // whose flags are list items.
            return ReadShell(text);
        }

        var flags = FlagsOf(words);
        return [.. FindUnrecognized(text, flags), .. flags];
    }

    /// <summary>Reads the arguments and variables of a process, and skips other words.</summary>
    public static List<SavedFlag> ReadWords(IEnumerable<string> words) =>
        FlagsOf([.. words.Select(word => new SavedWord(word, Line: null))]);

    /// <summary>Reads a folder as Debian's package of Mesos does: a file is a flag, and a name that
    /// begins with <c>?</c> is a switch.</summary>
    /// <exception cref="FormatException">A file cannot be read.</exception>
    public static List<SavedFlag> ReadFolder(string path)
    {
        var words = new List<SavedWord>();
        foreach (var file in Directory.EnumerateFiles(path).Order(StringComparer.Ordinal))
        {
            var name = Path.GetFileName(file);
            var flag = name.StartsWith('?') ? $"--{name[1..]}" : $"--{name}={ReadValue(file)}";
            words.Add(new SavedWord(flag, Line: null));
        }

        return FlagsOf(words);
    }

    private static List<SavedFlag> ReadShell(string text)
    {
        var shell = new ShellFlags(text);
        var flags = FlagsOf(shell.Read());
        if (shell.StartsOnlyAgents)
        {
            throw new FormatException(ImportedFlags.OfAgent);
        }

        var skipped = FlagsOf(shell.SkippedWords)
            .Select(flag => flag with { Value = "", Obstacle = NotOwn })
            .ToList();
        var named = skipped.DistinctBy(flag => flag.Name);
        return [.. FindUnrecognized(text, [.. flags, .. skipped]), .. named, .. flags];
    }

    private static List<SavedFlag> ReadLog(string text, int startup)
    {
        var line = text.AsSpan(0, startup).Count('\n') + 1;
        var matches = LoggedFlag().Matches(text, startup + Startup.Length);
        var words = matches.Select(
            match => new SavedWord($"{match.Groups["name"]}={match.Groups["value"]}", line));
        return FlagsOf([.. words]);
    }

    private static string ReadValue(string file)
    {
        try
        {
            return TextFile.Decode(InputFile.Read(file)).Trim();
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new FormatException(
                $"{Path.GetFileName(file)} {InputFile.DescribeError(file, error)}",
                error);
        }
    }

    private static List<SavedFlag> FlagsOf(List<SavedWord> words)
    {
        // Ignore SSL_ variables unless SSL_ENABLED is set: OpenSSL also uses SSL_CERT_FILE, with
        // another meaning.
        var hasOldTls = words.Exists(word => word.Text.StartsWith(
            $"{OldTlsPrefix}ENABLED=", StringComparison.Ordinal));
        if (!hasOldTls)
        {
            words = words.FindAll(
                word => !word.Text.StartsWith(OldTlsPrefix, StringComparison.Ordinal));
        }

        return
        [
            .. from word in words
               let match = Assignment().Match(word.Text)
               where match.Success
               orderby PrecedenceOf(match.Groups["prefix"].Value)
               select FlagOf(match, word),
        ];
    }

    /// <summary>A master's flag overrides its environment variable, which overrides the variable
    /// with the old name.</summary>
    private static int PrecedenceOf(string prefix) => prefix switch
    {
        OldTlsPrefix => 0,
        "--" => 2,
        _ => 1,
    };

    private static SavedFlag FlagOf(Match match, SavedWord word)
    {
        var name = match.Groups["name"].Value.ToLowerInvariant();
        var value = match.Groups["value"].Success ? match.Groups["value"].Value : "true";
        if (match.Groups["no"].Success)
        {
            value = "false";
        }

        var isOfTls = match.Groups["prefix"].Value.EndsWith(OldTlsPrefix, StringComparison.Ordinal);
        return new(name, value, word.Line, isOfTls)
        {
            Obstacle = word.HasVariable ? "its value has a variable of the shell" : null,
        };
    }

    /// <summary>Finds text that looks like a flag in parts that were not understood, so that no
    /// flag is silently lost.</summary>
    private static IEnumerable<SavedFlag> FindUnrecognized(string text, List<SavedFlag> found)
    {
        var linesByName = found.ToLookup(flag => flag.Name, flag => flag.Line);
        foreach (var mentions in FindMentions(text).GroupBy(flag => flag.Name))
        {
            var foundLines = linesByName[mentions.Key];
            var areAllFound = foundLines.Count() >= mentions.Count();
            if (areAllFound)
            {
                continue;
            }

            var missed = mentions.ExceptBy(foundLines, mention => mention.Line).FirstOrDefault();
            if (missed is not null)
            {
                yield return missed;
            }
        }
    }

    private static IEnumerable<SavedFlag> FindMentions(string text)
    {
        foreach (var (index, line) in text.Split('\n').Index())
        {
            var isSystemdComment = line.TrimStart().StartsWith(';');
            if (isSystemdComment)
            {
                continue;
            }

            var beforeComment = line.Split('#')[0];
            foreach (Match match in Mention().Matches(beforeComment))
            {
                var name = match.Groups["name"].Value.ToLowerInvariant();
                var isOfTls = match.Groups["tls"].Success;
                yield return new SavedFlag(name, Value: "", Line: index + 1, isOfTls)
                {
                    Obstacle = NotOwn,
                };
            }
        }
    }

    /// <summary>Reads <c>/flags</c>, <c>/state</c>, or the answer to GET_FLAGS.</summary>
    private static List<SavedFlag> ReadJson(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            var answer = MemberOrSelf(document.RootElement, "get_flags");
            var flags = MemberOrSelf(answer, "flags");
            var pairs = flags.ValueKind == JsonValueKind.Array
                ? flags.EnumerateArray().Select(NameAndValueOf)
                : flags.EnumerateObject().Select(flag => (flag.Name, flag.Value));
            return
            [
                .. from pair in pairs
                   where Name().IsMatch(pair.Name)
                   select new SavedFlag(pair.Name, TextOf(pair.Value), Line: null),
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

    private static (string Name, JsonElement Value) NameAndValueOf(JsonElement flag)
    {
        var name = flag.GetProperty("name").ToString();
        var value = flag.TryGetProperty("value", out var given) ? given : default;
        return (name, value);
    }

    /// <summary>A JSON member, or the object itself if a tool such as jq has taken that level
    /// away.</summary>
    private static JsonElement MemberOrSelf(JsonElement json, string name) =>
        json.TryGetProperty(name, out var member) ? member : json;

    private static string TextOf(JsonElement value) =>
        value.ValueKind is JsonValueKind.True or JsonValueKind.False
            ? value.GetRawText()
            : value.ToString();

    [GeneratedRegex(@"\A[a-z][a-z0-9_]{0,99}\z")]
    private static partial Regex Name();

    // Matches a whole word such as MESOS_QUORUM=2, --quorum=2 or --no-hostname_lookup.
    [GeneratedRegex(
        @"\A(?<prefix>MESOS_|LIBPROCESS_SSL_|SSL_|--)(?<no>no-)?(?<name>[A-Za-z0-9_-]{1,100})"
        + @"(=(?<value>.*))?\z",
        RegexOptions.Singleline)]
    private static partial Regex Assignment();

    // The HTTP headers that curl -i saves, also after a redirect. The empty line may be lost.
    [GeneratedRegex(@"\A(?>HTTP/[0-9.]+ .*\n(?>[\w.-]+:.*\n)*(\r?\n)?)+")]
    private static partial Regex Headers();

    // Matches the next --name="value" of a log. A master does not escape the quotes and line breaks
    // of ACLs, so a value ends only at a quote before the next flag or the end of the log entry.
    [GeneratedRegex(
        $"""\G (?<name>--\w+)="(?<value>.*?)"(?={NextFlagPattern}|{EndOfEntryPattern})""",
        RegexOptions.Singleline)]
    private static partial Regex LoggedFlag();

    // Matches a name such as MESOS_QUORUM or --work_dir, but not $MESOS_HOME.
    [GeneratedRegex($"{StartOfNamePattern}({VariablePattern}|{FlagPattern})")]
    private static partial Regex Mention();
}
