using System.Collections;
using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Server.Security;

/// <summary>Decides what is printed of the framework's variables, commands and output. A value is a
/// secret by its name or its place, and is then masked wherever else it appears.</summary>
internal sealed partial class Secrets
{
    public const string Mask = "***";

    public const string Warning =
        $"Paths, and arguments without {Mask}, are printed whole; check for secrets.";

    // A shorter value is part of too many texts to be searched for.
    private const int SearchedLengthMin = 4;

    // A shorter value counts only as a word of its own.
    private const int InWordLengthMin = 6;

    private const string Placeholder =
        @"\{(url|address|port|free_port|state_dir|masters|zk|(ca|cert|key)_file)\}";

    private const string Number = @"-?[0-9]{1,5}(\.[0-9]{1,5})?(ms|s|m|h)?";
    private const string Folders = $@"([/\\]([\w./\\-]|{Placeholder})*)";
    private const string FilePath = $@"((\.\.?|~|[A-Za-z]:)?{Folders}|\.|{Placeholder}{Folders}?)";
    private const string Scheme = "[a-z]+://";
    private const string Port = $"(:([0-9]{{1,5}}|{Placeholder}))";

    // A host's name needs a scheme before it, since name:12345 may be a user and a password.
    private const string Endpoint =
        $@"((localhost|[0-9]{{1,3}}(\.[0-9]{{1,3}}){{3}}|\[[0-9a-f:]+\]|{Placeholder}){Port}?)";

    private const string Host = $@"(([\w.-]+|\[[0-9a-f:]+\]|{Placeholder}){Port}?)";

    // The path of a named server may be a credential, as that of a webhook is.
    private const string Address = $"((zk|file|hdfs)://({Host}(,{Host})*)?{Folders}?"
        + $"|{Port}|({Scheme})?{Endpoint}{Folders}?|{Scheme}{Host}/?)";

    private const string Quoted = """(\\?"(?<value>[^"\n]*?)\\?"|'(?<value>[^'\n]*)')""";
    private const string Unquoted = """(?<value>\S*[^\s'";])""";
    private const string Name = @"(?<![\w.-])(?<name>(?>[\w.-]+))";
    private const string AuthenticationScheme = @"(([Bb]earer|[Bb]asic|[Tt]oken)[\u0020=])?";

    // The name of each secret, by its value.
    private readonly Dictionary<string, string> _known = [];

    /// <summary>Collects the secrets of this process's environment and of a framework.</summary>
    /// <param name="variables">Further variables.</param>
    /// <param name="words">The arguments of commands.</param>
    public Secrets(IEnumerable<KeyValuePair<string, string>> variables, IEnumerable<string> words)
        : this(variables.Concat(ReadEnvironment()))
    {
        var previous = "";
        foreach (var word in words)
        {
            Learn(word, FindInArgument(previous, word));
            previous = word;
        }
    }

    /// <summary>Collects the secrets of some variables alone.</summary>
    public Secrets(IEnumerable<KeyValuePair<string, string>> variables)
    {
        foreach (var (name, value) in variables)
        {
            // PWD and SSH_AUTH_SOCK are named like secrets.
            var isPath = Path.IsPathRooted(value) && (Path.Exists(value) || name is "OLDPWD");
            if (IsSecretVariable(name, value) && !isPath)
            {
                Learn(name, value.Trim());
            }

            Learn(value, FindByPlace(value), name);
        }
    }

    /// <summary>A variable's value is printed only if it is a number, a path, a placeholder or an
    /// address without credentials, and the variable is not named like a secret.</summary>
    public static bool IsPrinted(string name, string value) =>
        Setting().IsMatch(value) && !IsNamedSecret(name, value)
        && !new Secrets([], []).FindKnown(value).Any();

    /// <summary>Masks a command that has no variables of its own.</summary>
    public static MaskedCommand MaskIn(IReadOnlyList<string> command) =>
        new Secrets([], command).MaskCommand(command);

    /// <summary>Also masks the secrets that another object knows.</summary>
    public void Include(Secrets other)
    {
        foreach (var (value, name) in other._known)
        {
            _known.TryAdd(value, name);
        }
    }

    public MaskedCommand MaskCommand(IEnumerable<string> command)
    {
        List<string> words = [];
        List<(string, string)> hidden = [];
        var previous = "";
        foreach (var word in command)
        {
            var found = FindInArgument(previous, word).Concat(FindKnown(word));
            var merged = Merge([.. found, .. FindMasks(previous, word)]);
            hidden.AddRange(merged.Select(part => (part.Name, word[part.Start..part.End])));
            words.Add(Replace(word, merged));
            previous = word;
        }

        return new(words, hidden);
    }

    public FrameworkFlags MaskFlags(FrameworkFlags flags)
    {
        return flags with
        {
            Work = MaskLine("--work", flags.Work),
            Reset = MaskLine("--reset", flags.Reset),
            Probe = MaskLine("--probe", flags.Probe),
        };

        string? MaskLine(string option, string? line) =>
            line is null ? null : MaskCommand([option, line]).Words[1];
    }

    /// <summary>Logs have many harmless names such as <c>key</c>, so fewer names count here.
    /// </summary>
    public string MaskOutput(string text)
    {
        var named = PasswordWord().IsMatch(text) ? FindNamed(text, IsPasswordName) : [];
        var variables = TaskVariable().Matches(text)
            .Where(match =>
                IsSecretVariable(match.Groups["name"].Value, match.Groups["value"].Value))
            .Select(PartOf);
        return Replace(
            text, Merge([.. FindKnown(text), .. FindUrlUsers(text), .. named, .. variables]));
    }

    /// <summary>How much of some output can be masked without the output that follows it.</summary>
    public int CountComplete(string text)
    {
        var complete = text.Length;
        foreach (var value in _known.Keys)
        {
            var first = Math.Max(0, text.Length - value.Length + 1);
            for (var start = first; start < complete; start++)
            {
                if (value.AsSpan().StartsWith(text.AsSpan(start)))
                {
                    complete = start;
                }
            }
        }

        // The end of one secret may be the start of another.
        var cut = Merge(FindKnown(text)).Find(part => part.Start < complete && complete < part.End);
        return cut?.Start ?? complete;
    }

    private static IEnumerable<KeyValuePair<string, string>> ReadEnvironment() =>
        Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
            .Select(entry => KeyValuePair.Create($"{entry.Key}", $"{entry.Value}"));

    private static IEnumerable<Part> FindInArgument(string previous, string word)
    {
        if (previous is "--work" or "--reset" or "--probe")
        {
            return FindByPlace(word);
        }

        var isValue = OptionName().IsMatch(previous) && word is not ['-', '-', ..];
        var isLogin = previous is "-u" or "--user" or "--proxy-user" && IsLogin(word);
        if (isLogin || (isValue && IsNamedSecret(previous, word)))
        {
            return [new(previous, 0, word.Length)];
        }

        // In --password=a b, the value ends where the argument does.
        var urls = FindUrlUsers(word).ToList();
        var head = string.Concat(word.TakeWhile(character => !char.IsWhiteSpace(character)));
        var toEnd =
            from Match name in AssignedName().Matches(head)
            where IsSecretName(name.Value)
            let start = name.Index + name.Length + 1
            where !NoSecret().IsMatch(word[start..]) && !Reference().IsMatch(word[start..])
                && !urls.Exists(url => url.Start < start && start <= url.End)
            select new Part(name.Value, start, word.Length);
        return toEnd.Take(1).Concat(FindByPlace(word));
    }

    /// <summary>Finds the masks of a pasted command, even where no name tells of a secret.
    /// </summary>
    private static IEnumerable<Part> FindMasks(string previous, string word)
    {
        var place = previous is "" ? "the command" : $"the argument after {previous}";
        return word == Mask
            ? [new(place, 0, word.Length)]
            : MaskedOption().Matches(word).Select(PartOf);
    }

    /// <summary>Finds secrets in a script, a connection string, a URL, JSON or a header.</summary>
    private static IEnumerable<Part> FindByPlace(string text)
    {
        var urls = FindUrlUsers(text).ToList();
        var named = FindNamed(text, IsSecretName)
            .Where(part => !urls.Exists(url => url.Start < part.Start && part.Start <= url.End));
        var logins = UserOption().Matches(text)
            .Where(match => IsLogin(match.Groups["value"].Value))
            .Select(PartOf);
        return urls.Concat(named).Concat(logins);
    }

    private static IEnumerable<Part> FindUrlUsers(string text) =>
        text.Contains("://", StringComparison.Ordinal)
            ? UrlUser().Matches(text)
                .Where(match => !Reference().IsMatch(PasswordOf(match.Groups["value"].Value)))
                .Select(PartOf)
            : [];

    /// <summary>Reads only the values of telling names, and each once, so that the time grows with
    /// the length of the text.</summary>
    private static IEnumerable<Part> FindNamed(string text, Predicate<string> isTelling)
    {
        var readUntil = 0;
        foreach (Match name in AnyName().Matches(text))
        {
            if (name.Index < readUntil
                || !isTelling(name.Value)
                || NamedValue().Match(text, name.Index) is not { Success: true } match)
            {
                continue;
            }

            var part = PartOf(match);
            var value = match.Groups["value"].Value;
            readUntil = part.End;
            if (!NoSecret().IsMatch(value) && !Reference().IsMatch(value))
            {
                yield return part;
            }
        }
    }

    private static Part PartOf(Match match)
    {
        var value = match.Groups["value"];
        return new(match.Groups["name"].Value, value.Index, value.Index + value.Length);
    }

    private static bool IsLogin(string text) =>
        Login().IsMatch(text) && !Reference().IsMatch(PasswordOf(text));

    /// <summary>The part after the user; all of it if there is no colon, as for a token.</summary>
    private static string PasswordOf(string login) => login.TrimEnd(':').Split(':', 2)[^1];

    private static List<Part> Merge(IEnumerable<Part> parts)
    {
        List<Part> merged = [];
        foreach (var part in parts.OrderBy(part => part.Start))
        {
            if (merged is [.., var last] && part.Start <= last.End)
            {
                merged[^1] = last with { End = Math.Max(last.End, part.End) };
            }
            else
            {
                merged.Add(part);
            }
        }

        return merged;
    }

    private static string Replace(string text, List<Part> merged)
    {
        var masked = new StringBuilder();
        var next = 0;
        foreach (var part in merged)
        {
            masked.Append(text, next, part.Start - next).Append(Mask);
            next = part.End;
        }

        return masked.Append(text, next, text.Length - next).ToString();
    }

    private static bool IsNamedSecret(string name, string value) =>
        IsSecretName(name) && !NoSecret().IsMatch(value);

    private static bool IsSecretName(string name) =>
        SecretWord().IsMatch(CamelCaseBreak().Replace(name, "_")) && !FileName().IsMatch(name);

    private static bool IsPasswordName(string name) =>
        PasswordWord().IsMatch(name) && IsSecretName(name);

    private static bool IsSecretVariable(string name, string value) =>
        IsNamedSecret(name, value) && !IsAboutSecret(name, value);

    /// <summary>Whether a name only mentions a secret, as AUTH_HOST and --max-tokens do. Its value
    /// is too common to be masked in other places. A login is one only with its password.</summary>
    private static bool IsAboutSecret(string name, string value)
    {
        var words = CamelCaseBreak().Replace(name, "_");
        if (SecretWord().Matches(words) is not [.., var last] || Login().IsMatch(value))
        {
            return false;
        }

        var endsName = !words[(last.Index + last.Length)..].Any(char.IsLetter)
            && last.Value.ToUpperInvariant() is not ("LOGIN" or "TOKENS");
        return !endsName && (!PasswordWord().IsMatch(name) || Setting().IsMatch(value));
    }

    private void Learn(string text, IEnumerable<Part> parts, string? variable = null)
    {
        foreach (var part in parts)
        {
            // The part may reach beyond the secret, since nothing tells where that ends.
            var value = text[part.Start..part.End];
            if (!IsAboutSecret(part.Name, value))
            {
                Learn(variable ?? part.Name, value);
                Learn(variable ?? part.Name, value.Split(' ', ';', '&')[0]);
            }
        }
    }

    private void Learn(string name, string value)
    {
        var password = Login().IsMatch(value) ? PasswordOf(value) : value;
        foreach (var secret in (string[])[value, password])
        {
            if (secret.Length >= SearchedLengthMin && !NoSecret().IsMatch(secret))
            {
                _known.TryAdd(secret, name);
            }
        }
    }

    private IEnumerable<Part> FindKnown(string text)
    {
        foreach (var (value, name) in _known)
        {
            var start = text.IndexOf(value, StringComparison.Ordinal);
            while (start >= 0)
            {
                var end = start + value.Length;
                if (value.Length >= InWordLengthMin || !(IsInWord(start - 1) || IsInWord(end)))
                {
                    yield return new(name, start, end);
                }

                start = text.IndexOf(value, end, StringComparison.Ordinal);
            }
        }

        bool IsInWord(int index) => index >= 0 && index < text.Length
            && (char.IsLetterOrDigit(text[index]) || text[index] == '_');
    }

    // Each address is matched once, so a long list takes linear time.
    [GeneratedRegex(
        $@"^(|{Number}|{FilePath}([:;]+{FilePath})*|(?>{Address}(,|\z))+)\z",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Setting();

    // Matches nothing, a switch, or a value that the mock supplies.
    [GeneratedRegex($@"^([Tt]rue|TRUE|[Ff]alse|FALSE|{Placeholder}{Folders}?)?\z")]
    private static partial Regex NoSecret();

    [GeneratedRegex("(?<=[a-z])(?=[A-Z])")]
    private static partial Regex CamelCaseBreak();

    // Matches the end of a word, as in PGPASSWORD and api-key-2, but not in keyspace.
    [GeneratedRegex(
        "(pass(word|wd|phrase|code)?|pwd?|secret|token|key|cred(ential)?|auth(orization)?"
        + "|login|salt|cookie|jwt|psk|licen[cs]e|(?<![a-z])pin)s?(?![a-z])",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex SecretWord();

    [GeneratedRegex(@"(file|path|dir)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex FileName();

    [GeneratedRegex(@"^(?!--no-)-[\w.:-]+\z")]
    private static partial Regex OptionName();

    [GeneratedRegex(@"(?<![\w.-])[\w.-]+(?==)")]
    private static partial Regex AssignedName();

    [GeneratedRegex(
        "pass(word|wd|phrase)|secret|token|authorization|api[_-]?key",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex PasswordWord();

    // Matches a shell's $NAME, ${name} or $(command), which only stands for a secret.
    [GeneratedRegex("""^["']?\$([A-Z_][A-Z0-9_]*(?![^\s"';&])|[{(])""")]
    private static partial Regex Reference();

    [GeneratedRegex(Name)]
    private static partial Regex AnyName();

    // Matches a name at a given place, and looks ahead for its value. The forms are those of a
    // connection string, an assignment, an option, JSON and a header. Within a text, only its
    // scheme tells a header from a message such as "Unexpected token: x".
    [GeneratedRegex(
        $$"""
        \G((?<=;\s{0,8}){{Name}}(?=\u0020*=(?>\u0020*)({{Quoted}}|(?<value>[^;\n]+)))
        |{{Name}}(?==({{Quoted}}|{{Unquoted}}))
        |(?<!\S)(?=-(?!-no-)){{Name}}(?=(?>\u0020+)(?!--)({{Quoted}}|{{Unquoted}}))
        |(?<=["']){{Name}}(?=\\?["']:\u0020*{{Quoted}})
        |(?<=^|["']){{Name}}(?=:(?>\u0020+){{AuthenticationScheme}}(?<value>[^"'\n]+))
        |{{Name}}(?=:(?>\u0020+)([Bb]earer|[Bb]asic)\u0020(?<value>[^\s"']+)))
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex NamedValue();

    [GeneratedRegex(
        $@"(?<!\S)(?<name>-u|--(proxy-)?user)[ =]*({Quoted}|{Unquoted})",
        RegexOptions.ExplicitCapture)]
    private static partial Regex UserOption();

    [GeneratedRegex(@"(?<!\S)(?<name>--?\w[\w-]*)[ =]?['""]?(?<value>\*\*\*)(?!\*)")]
    private static partial Regex MaskedOption();

    // Matches a variable of a task, as a framework logs its launch in JSON or as Python does.
    [GeneratedRegex(
        """
        ["']name["']:\u0020*["'](?<name>\w+)["'],\u0020*["']value["']:\u0020*
        ("(?<value>([^"\\]|\\.)*)"|'(?<value>([^'\\]|\\.)*)')
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex TaskVariable();

    // Matches user:password, but not a URL, a path of Windows, the ids 0:0 or a port's placeholder.
    [GeneratedRegex($@"^(?![0-9]+:[0-9]+\z)[^\s:/$]+:(?!//|\\|{Placeholder})")]
    private static partial Regex Login();

    // A password may have a slash or an @. A port before a path is no password.
    [GeneratedRegex(
        """
        \b(?<name>\w+://)
        (?<value>[^\s:/@"]*:(?!([0-9]{1,5}|\{\w+\})[/,?'])((?!://)[^\s"])*
        |[^\s:/@?\u0023"']+)(?=@)
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex UrlUser();

    /// <summary>The place of a secret in a text, and what may be printed to name it.</summary>
    private sealed record Part(string Name, int Start, int End);
}

/// <summary>A command that may be printed.</summary>
/// <param name="Words">The program and its arguments, with masks.</param>
/// <param name="Hidden">What the masks stand for. Only the names may be printed.</param>
internal sealed record MaskedCommand(
    IReadOnlyList<string> Words, IReadOnlyList<(string Name, string Value)> Hidden);
