using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Decides what is printed of the framework's variables and arguments.</summary>
internal static partial class Secrets
{
    public const string Mask = "***";

    public const string Warning =
        $"Paths, and arguments without {Mask}, are printed whole; check for secrets.";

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

    /// <summary>A variable's value is printed only if it is a number, a path, a placeholder or an
    /// address without credentials, and the variable is not named like a secret.</summary>
    public static bool IsPrinted(string name, string value) =>
        Setting().IsMatch(value) && !IsNamedSecret(name, value);

    /// <summary>Masks the values of arguments that are named like a secret, and the passwords of
    /// URLs.</summary>
    public static MaskedCommand MaskIn(IEnumerable<string> command)
    {
        List<string> words = [];
        List<(string, string)> found = [];
        var previous = "";
        foreach (var word in command)
        {
            var isValue = OptionName().IsMatch(previous) && word is not ['-', '-', ..];
            var isSecret = isValue && IsNamedSecret(previous, word);
            words.Add(isSecret ? Hide(previous, word) : MaskInside(MaskUrl(word)));
            previous = word;
        }

        return new(words, found);

        string MaskInside(string word)
        {
            foreach (Match name in AssignedName().Matches(BeforeSpace(word)))
            {
                var start = name.Index + name.Length + 1;
                if (IsNamedSecret(name.Value, word[start..]))
                {
                    return word[..start] + Hide(name.Value, word[start..]);
                }
            }

            return word;
        }

        string MaskUrl(string word)
        {
            var head = BeforeSpace(word);
            var user = UrlUser().Match(head);
            var start = user.Index + user.Length + 1;
            var end = head.LastIndexOf('@');
            return user.Success && end > start
                ? word[..start] + Hide(user.Value, word[start..end]) + word[end..]
                : word;
        }

        string Hide(string name, string value)
        {
            found.Add((name, value));
            return Mask;
        }
    }

    /// <summary>The text after a space may be a script, in which nothing tells where a value ends.
    /// </summary>
    private static string BeforeSpace(string word) =>
        string.Concat(word.TakeWhile(character => !char.IsWhiteSpace(character)));

    private static bool IsNamedSecret(string name, string value)
    {
        var words = CamelCaseBreak().Replace(name, "_");
        return SecretWord().IsMatch(words) && !FileName().IsMatch(name)
            && !NoSecret().IsMatch(value);
    }

    // Each address is matched once, so a long list takes linear time.
    [GeneratedRegex(
        $@"^(|{Number}|{FilePath}([:;]+{FilePath})*|(?>{Address}(,|\z))+)\z",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Setting();

    // Matches nothing, a switch, or a value that the mock supplies.
    [GeneratedRegex($@"^(true|false|{Placeholder}{Folders}?)?\z")]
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

    [GeneratedRegex(@"\b\w+://[^:/@]*(?=:)")]
    private static partial Regex UrlUser();
}

/// <summary>A command that may be printed.</summary>
/// <param name="Words">The program and its arguments, with masks.</param>
/// <param name="Hidden">What the masks stand for. Only the names may be printed.</param>
internal sealed record MaskedCommand(
    IReadOnlyList<string> Words, IReadOnlyList<(string Name, string Value)> Hidden);
