using System.Text.RegularExpressions;

namespace MesosMock.Console.Shell;

/// <summary>What the characters from an Esc on are, so far.</summary>
internal enum SequenceShape
{
    /// <summary>The start of a sequence, or keys that the user has typed.</summary>
    Doubtful,
    Keys,
    Begun,
    Whole,

    /// <summary>A whole sequence that the console has not asked for, and whose end the library
    /// would take for keys.</summary>
    Unwanted,

    /// <summary>A sequence that something else has cut off.</summary>
    Broken,
}

/// <summary>Finds where an escape sequence ends (ECMA-48, 5.4 and 5.6).</summary>
internal static partial class SequenceShapes
{
    public const string PasteEnd = "\e[201~";

    private const string PasteStart = "\e[200~";

    // The terminal's answers with a text: OSC, DCS, and the APC of kitty's pictures.
    [GeneratedRegex(@"^\e(\][0-9]+;|P[01]?[$+>!=]|_G)")]
    private static partial Regex AnswerStart { get; }

    [GeneratedRegex(@"^\e(\][0-9]{0,4}|P[01]?|_)?\z")]
    private static partial Regex PartOfAnswerStart { get; }

    // [ is a key of the console. After an Esc that has acted, it needs such a rest to be none.
    [GeneratedRegex(@"^\e\[([0-9<?>A-Z]|\[[A-E])")]
    private static partial Regex LateStart { get; }

    // rxvt ends its keys with Shift or Ctrl like this.
    [GeneratedRegex(@"^\e\[[0-9]+[$^]\z")]
    private static partial Regex RxvtKey { get; }

    /// <summary>Whether a sequence has begun that may contain any character.</summary>
    public static bool HasText(ReadOnlySpan<char> text) =>
        text.StartsWith(PasteStart) || AnswerStart.IsMatch(text);

    /// <summary>Whether the sequence of a key, of the mouse or of an answer ends like this.
    /// </summary>
    public static bool IsEndOfKey(char character) => "ABCDFHMPQRSZcmtu~".Contains(character);

    /// <summary>Whether a known sequence goes on with this character. Alt-[ and Alt-O send what
    /// begins one.</summary>
    public static bool MayFollow(ReadOnlySpan<char> text, char next) => text switch
    {
        _ when HasText(text) => true,
        [_, '['] => "0123456789<?>[ABCDFHMPQRSZ".Contains(next),
        [_, 'O'] => $"0123456789ABCDFHPQRS{KeySequences.KeypadLetters}".Contains(next),
        [_, '[', '['] => next is >= 'A' and <= 'E',
        [_, '[', 'M', ..] => true,
        [_, '[', .., '$'] => next == 'y',
        [_, '[' or 'O', ..] => "0123456789;:$^@".Contains(next) || IsEndOfKey(next),
        _ => true,
    };

    /// <param name="text">Begins with Esc. Without its last character, it had not ended.</param>
    /// <param name="hasEscActed">Whether the Esc came alone.</param>
    public static SequenceShape Of(ReadOnlySpan<char> text, bool hasEscActed) => text switch
    {
        _ when text.StartsWith(PasteStart) =>
            text.EndsWith(PasteEnd) ? SequenceShape.Whole : SequenceShape.Begun,
        [_, '[' or 'O'] or [_, '[', '['] =>
            hasEscActed ? SequenceShape.Doubtful : SequenceShape.Begun,
        [_, '[', ..] when hasEscActed && !LateStart.IsMatch(text) => SequenceShape.Keys,

        // A terminal without the SGR form reports the mouse by three characters of any kind.
        [_, '[', 'M', .. var rest] =>
            rest.Length < 3 ? SequenceShape.Begun : SequenceShape.Unwanted,
        _ when RxvtKey.IsMatch(text) => SequenceShape.Unwanted,
        [_, '[' or 'O', .., >= '@' and <= '~'] => SequenceShape.Whole,
        [_, '[' or 'O', .., >= ' ' and < '@'] => SequenceShape.Begun,
        [_, '[' or 'O', ..] => SequenceShape.Broken,
        _ when AnswerStart.IsMatch(text) => OfAnswer(text),
        _ => PartOfAnswerStart.IsMatch(text) ? SequenceShape.Doubtful : SequenceShape.Keys,
    };

    private static SequenceShape OfAnswer(ReadOnlySpan<char> text) => text switch
    {
        [.., '\a'] or [.., '\e', '\\'] =>
            text[1] == ']' ? SequenceShape.Whole : SequenceShape.Unwanted,
        [.., '\e', _] => SequenceShape.Broken,
        _ => SequenceShape.Begun,
    };
}
