using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Common;

/// <summary>Quotes for bash, dash and zsh, with visible characters only.</summary>
internal static partial class PosixShell
{
    public static string Quote(string word)
    {
        if (PlainWord().IsMatch(word))
        {
            return word;
        }

        // dash has no $'…'. The shell drops line breaks at the very end of such a word.
        return IsVisible(word)
            ? QuoteVisible(word)
            : $"\"$({Print(Encoding.UTF8.GetBytes(word))})\"";
    }

    /// <summary>Quotes a text as it is: <c>it's</c> becomes <c>'it'\''s'</c>.</summary>
    public static string QuoteVisible(string text) =>
        $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <summary>The command that writes exactly these bytes.</summary>
    public static string Print(byte[] bytes) =>
        $"printf %b '{string.Concat(bytes.Select(Escape))}'";

    // SafeText keeps two characters that XML refuses.
    public static bool IsVisible(string word) =>
        SafeText.Of(word) == word && !word.AsSpan().ContainsAny("\uFFFE\uFFFF");

    // The history expansion of bash does not follow nested quotes, so it must see none.
    private static string Escape(byte code) => (char)code switch
    {
        '\n' => @"\n",
        '\\' or '\'' or '"' or '!' or < ' ' or > '~' =>
            @"\0" + Convert.ToString(code, toBase: 8).PadLeft(3, '0'),
        var character => $"{character}",
    };

    // zsh replaces =name by the path of that program.
    [GeneratedRegex(@"^(?!=)[A-Za-z0-9_./:=@%+-]+\z")]
    private static partial Regex PlainWord();
}
