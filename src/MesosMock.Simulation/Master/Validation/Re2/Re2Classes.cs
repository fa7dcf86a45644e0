using System.Text;

namespace MesosMock.Simulation.Master;

/// <summary>RE2's named classes of characters. A method returns null for an unknown name.</summary>
internal static class Re2Classes
{
    // In the order of UnicodeCategory. RE2 has no class of unassigned characters.
    private static readonly string[] Categories =
    [
        "Lu", "Ll", "Lt", "Lm", "Lo", "Mn", "Mc", "Me", "Nd", "Nl", "No", "Zs", "Zl", "Zp", "Cc",
        "Cf", "Cs", "Co", "Pc", "Pd", "Ps", "Pe", "Pi", "Pf", "Po", "Sm", "Sc", "Sk", "So", "",
    ];

    public static bool IsWord(char character) =>
        char.IsAsciiLetterOrDigit(character) || character == '_';

    /// <summary>Finds a Perl character class such as <c>\d</c>.</summary>
    public static Re2Characters? FindPerl(char letter) => letter switch
    {
        'd' or 'D' => Ascii(char.IsDigit),
        's' or 'S' => Ascii("\t\n\f\r ".Contains),
        'w' or 'W' => Ascii(IsWord),
        _ => null,
    };

    /// <summary>Finds a POSIX character class such as <c>[:digit:]</c>.</summary>
    public static Re2Characters? FindPosix(string name) => name switch
    {
        "alnum" => Ascii(char.IsLetterOrDigit),
        "alpha" => Ascii(char.IsLetter),
        "ascii" => Ascii(_ => true),
        "blank" => Ascii("\t ".Contains),
        "cntrl" => Ascii(char.IsControl),
        "digit" => Ascii(char.IsDigit),
        "graph" => Ascii(character => character is >= '!' and <= '~'),
        "lower" => Ascii(char.IsLower),
        "print" => Ascii(character => character is >= ' ' and <= '~'),
        "punct" => Ascii(character => char.IsPunctuation(character) || char.IsSymbol(character)),
        "space" => Ascii("\t\n\v\f\r ".Contains),
        "upper" => Ascii(char.IsUpper),
        "word" => Ascii(IsWord),
        "xdigit" => Ascii(char.IsAsciiHexDigit),
        _ => null,
    };

    /// <summary>Finds a Unicode general category such as <c>\pL</c>. .NET has no table of Unicode
    /// scripts.</summary>
    public static Re2Characters? FindUnicode(string name)
    {
        if (name == "Any")
        {
            return Re2Characters.Any;
        }

        var isIncluded = Array.ConvertAll(
            Categories, category => category.StartsWith(name, StringComparison.Ordinal));
        return name.Length > 0 && isIncluded.Contains(true)
            ? Re2Characters.OfCategory(name, Includes)
            : null;

        bool Includes(Rune character) => isIncluded[(int)Rune.GetUnicodeCategory(character)];
    }

    private static Re2Characters Ascii(Predicate<char> includes) => Re2Characters.OfAscii(includes);
}
