using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Terminal.Gui.Drivers;
using Terminal.Gui.Input;

namespace MesosMock.Console.Shell;

/// <summary>Says which keys an escape sequence stands for. Terminal.Gui 2.5.0 alone would take
/// Super-C for c, type the keypad's Enter as U+E046, and throw at a number that it does not know.
/// The numbers are those of the kitty keyboard protocol.</summary>
internal static partial class KeySequences
{
    private const int Release = 3;

    // The keypad from KP_0 to KP_SEPARATOR. Its arrows and editing keys follow, up to KP_DELETE.
    private const string KeypadCharacters = "0123456789./*-+\r=,";
    private const int KeypadFirst = 57399;
    private const int KeypadLast = 57426;

    // In application mode, the same keys send Esc O and one of these letters.
    public const string KeypadLetters = "pqrstuvwxynojmkMXl";

    private static readonly AnsiKeyboardParser Library = new();
    private static readonly Dictionary<string, Key> Fixed = ListFixed();

    [Flags]
    private enum Modifiers
    {
        None = 0,
        Shift = 1,
        Alt = 2,
        Ctrl = 4,
        Super = 8,
        Hyper = 16,
        Meta = 32,
        CapsLock = 64,
    }

    /// <summary>How the sequences end that <see cref="Read"/> must get.</summary>
    public static IEnumerable<string> Endings => "u~ABCDFHPQRSZ"
        .SelectMany(final => "0123456789".Select(digit => $"{digit}{final}"))
        .Concat(Fixed.Keys);

    /// <returns>One key, or several for a composed text; none if nothing should happen.</returns>
    public static IReadOnlyList<Key> Read(string sequence)
    {
        if (Fixed.TryGetValue(sequence, out var known))
        {
            return [new Key(known)];
        }

        var fields = Fields().Match(sequence);
        var modifiers = (Modifiers)((NumberOf(fields.Groups["modifiers"]) ?? 1) - 1);
        var isForDesktop = (modifiers & (Modifiers.Super | Modifiers.Hyper | Modifiers.Meta)) != 0;
        var isRelease = NumberOf(fields.Groups["event"]) == Release;
        if (NumberOf(fields.Groups["code"]) is not { } code || isForDesktop || isRelease)
        {
            return [];
        }

        var final = sequence[^1];
        if (final == 'u')
        {
            return ReadCharacter(code, modifiers, fields);
        }

        return final != '~' || IsKnownBeforeTilde(code) ? AskLibrary(code, modifiers, final) : [];
    }

    /// <summary>The sequence of Alt and the key that sends a character; null if none does.
    /// </summary>
    public static string? FindWithAlt(char character) => character switch
    {
        '\b' => "\e[127;3u",
        '\t' or '\r' or >= ' ' => $"\e[{(int)character};3u",
        >= '\x01' and <= '\x1a' => $"\e[{'a' + character - 1};7u",
        _ => null,
    };

    private static Key[] ReadCharacter(int code, Modifiers modifiers, Match fields)
    {
        var isTyping = (modifiers & (Modifiers.Alt | Modifiers.Ctrl)) == 0;
        var text = fields.Groups["text"].Captures.Select(NumberOf).OfType<int>().ToArray();
        if (isTyping && text.Length > 0 && text.All(IsPrintable))
        {
            return [.. text.Select(character => new Key(character))];
        }

        if (code is >= KeypadFirst and <= KeypadLast)
        {
            var index = code - KeypadFirst;
            var sameKey = index < KeypadCharacters.Length ? KeypadCharacters[index] : code;
            return AskLibrary(sameKey, modifiers, 'u');
        }

        if (code is '\e' or '\t' or '\r' or '\x7f')
        {
            return AskLibrary(code, modifiers, 'u');
        }

        var character = CharacterOf(code, modifiers, fields);
        if (character == 'c' && modifiers.HasFlag(Modifiers.Ctrl | Modifiers.Shift))
        {
            // The user wants to copy, not to quit.
            return [];
        }

        // Locks, modifiers, media keys and F13 to F35 have private codes, which are not printable.
        return IsPrintable(character)
            ? AskLibrary(character, modifiers & ~Modifiers.Shift, 'u')
            : [];
    }

    private static int CharacterOf(int code, Modifiers modifiers, Match fields)
    {
        if (modifiers.HasFlag(Modifiers.Ctrl))
        {
            // With a Russian layout, Ctrl-C is on the key that has C in the standard layout.
            return code > '~' ? NumberOf(fields.Groups["standard"]) ?? code : code;
        }

        var isShifted = modifiers.HasFlag(Modifiers.Shift);
        if (code is >= 'a' and <= 'z')
        {
            var isCapital = isShifted != modifiers.HasFlag(Modifiers.CapsLock);
            return isCapital ? char.ToUpperInvariant((char)code) : code;
        }

        return isShifted ? NumberOf(fields.Groups["shifted"]) ?? code : code;
    }

    private static Key[] AskLibrary(int code, Modifiers modifiers, char final)
    {
        var sequence = $"\e[{code};{(int)modifiers + 1}{final}";
        return Library.IsKeyboard(sequence)?.GetKey(sequence) is { } key ? [key] : [];
    }

    /// <summary>The editing keys and F1 to F12; Esc [ 3 ~ is Delete.</summary>
    private static bool IsKnownBeforeTilde(int code) =>
        code is (>= 1 and <= 6) or (>= 11 and <= 24 and not 16 and not 22);

    private static bool IsPrintable(int code) => Rune.TryCreate(code, out var rune)
        && !Rune.IsControl(rune)
        && Rune.GetUnicodeCategory(rune) != UnicodeCategory.PrivateUse;

    private static int? NumberOf(Capture field) =>
        int.TryParse(field.ValueSpan, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static Dictionary<string, Key> ListFixed()
    {
        // rxvt has its own Home and End, and the Linux console its own F1 to F5.
        Dictionary<string, Key> keys = new()
        {
            ["\e[7~"] = Key.Home,
            ["\e[8~"] = Key.End,
            ["\e[[A"] = Key.F1,
            ["\e[[B"] = Key.F2,
            ["\e[[C"] = Key.F3,
            ["\e[[D"] = Key.F4,
            ["\e[[E"] = Key.F5,
        };
        foreach (var (letter, character) in KeypadLetters.Zip(KeypadCharacters))
        {
            keys[$"\eO{letter}"] = new Key(character);
        }

        return keys;
    }

    [GeneratedRegex(
        """
        ^\e\[ (?<code>\d+) (:(?<shifted>\d*) (:(?<standard>\d*))?)?
        (; (?<modifiers>\d*) (:(?<event>\d*))? (; (?<text>\d+) (:(?<text>\d+))*)?)? \D$
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Fields();
}
