using System.Text.RegularExpressions;

namespace MesosMock.CommandLine;

/// <summary>An argument of <c>--env</c> or <c>--task-env</c>.</summary>
/// <param name="Name">The variable's name.</param>
/// <param name="Value">The value with its placeholders; null for that of this process.</param>
internal sealed partial record FrameworkVariable(string Name, string? Value)
{
    // A placeholder is judged as a number between two separators.
    private const string PlainStandIn = "/0/";

    /// <summary>The argument for a printed command: only the name, if the value may be a
    /// secret.</summary>
    public string Shown => IsHidden ? Name : $"{Name}={Value}";

    public bool IsHidden => Value is null || MayBeSecret(Value);

    public static FrameworkVariable Parse(string text)
    {
        var parts = text.Split('=', 2);
        return new(Name: parts[0], Value: parts.ElementAtOrDefault(1));
    }

    /// <returns>Null if no value is given, and this process has no such variable.</returns>
    public string? FindValue() => Value ?? Environment.GetEnvironmentVariable(Name);

    public KeyValuePair<string, string> Resolve() => new(Name, FindValue() ?? "");

    /// <summary>A secret can have any name, so a value counts as one unless it is plainly a
    /// setting: words, small numbers, a path or an address.</summary>
    private bool MayBeSecret(string value)
    {
        if (Placeholder().Replace(value, "") is "")
        {
            return false;
        }

        var text = Placeholder().Replace(value, PlainStandIn);
        var isPlain = Separator().Split(text).All(PlainPart().IsMatch);
        return !isPlain || SecretWord().IsMatch(Name) || SecretWord().IsMatch(text);
    }

    [GeneratedRegex(@"\{(url|address|port|free_port|state_dir|masters|zk|(ca|cert|key)_file)\}")]
    private static partial Regex Placeholder();

    // A colon separates only before a port or a path, since it also joins a user and a password.
    [GeneratedRegex("[-_./,= ]|:(?=[/0-9])")]
    private static partial Regex Separator();

    // Matches nothing, a word, or a small number with its unit.
    [GeneratedRegex(@"^([A-Z]?[a-z]{0,14}|[A-Z]{1,15}|[0-9]{1,5}[a-z]{0,2})\z")]
    private static partial Regex PlainPart();

    [GeneratedRegex(
        "pass|pw|secret|token|key|cred|auth|login|salt|cookie|session|private|jwt|licen[cs]e"
        + "|(^|_)pin($|_)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex SecretWord();
}
