using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Common;

/// <summary>Quotes for PowerShell, with visible characters only.</summary>
internal static partial class PowerShellWords
{
    public static string Quote(string word) => PlainWord().IsMatch(word) ? word : StringOf(word);

    /// <summary>Uses double quotes, so that a simple command suits cmd.exe, too.</summary>
    public static string StringOf(string word) =>
        $"\"{string.Concat(word.EnumerateRunes().Select(Escape))}\"";

    /// <summary>The expression that pipes exactly these bytes to a program, from PowerShell 7.4 on.
    /// A string would get a line break.</summary>
    public static string Print(byte[] bytes) =>
        $", [Convert]::FromBase64String('{Convert.ToBase64String(bytes)}')";

    // PowerShell takes typographic quotes for plain ones.
    private static string Escape(Rune rune) => rune.Value switch
    {
        '\n' => "`n",
        '$' or '`' or '"' or '\u201C' or '\u201D' or '\u201E' => $"`{rune}",
        _ when PosixShell.IsVisible($"{rune}") => $"{rune}",
        _ => $"`u{{{rune.Value:x}}}",
    };

    // PowerShell reads @name as a variable, and splits -name at a dot or a colon.
    [GeneratedRegex(@"^(?!@|-.*[.:])[A-Za-z0-9_./:=@%+-]+\z")]
    private static partial Regex PlainWord();
}
