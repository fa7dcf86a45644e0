using System.Globalization;
using System.Text;

namespace MesosMock.Simulation.Common;

/// <summary>Makes user text safe for all terminals: no control characters, no change of writing
/// direction, no characters whose width depends on the terminal.</summary>
internal static class SafeText
{
    private const char Removed = '·';
    private const int Joiner = 0x200D;
    private const int FirstFlag = 0x1F1E6;
    private const int LastFlag = 0x1F1FF;

    /// <summary>Sanitizes a text for terminals; returns the same object if nothing had to
    /// change.</summary>
    public static string Of(string text)
    {
        if (IsPlain(text))
        {
            return text;
        }

        var safe = new StringBuilder(text.Length);
        Append(text, safe);
        return safe.ToString();
    }

    /// <summary>Whether all characters are printable ASCII, as in most texts.</summary>
    public static bool IsPlain(ReadOnlySpan<char> text) =>
        text.IndexOfAnyExceptInRange(' ', '~') < 0;

    public static void Append(ReadOnlySpan<char> text, StringBuilder safe)
    {
        var previous = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            // Many terminals cannot draw joined emoji, so only the first part is kept.
            var followsJoiner = previous == Joiner;
            previous = rune.Value;
            if (rune.Value == Joiner || followsJoiner || IsVariation(rune.Value))
            {
                continue;
            }

            var category = Rune.GetUnicodeCategory(rune);
            if (IsControl(category) || IsDirectionMark(rune.Value))
            {
                safe.Append(Removed);
            }
            else if (rune.Value is >= FirstFlag and <= LastFlag)
            {
                // A flag emoji consists of two regional indicator symbols, which are shown as the
                // letters of its country code.
                safe.Append((char)('A' + rune.Value - FirstFlag));
            }
            else if (safe.Length == 0 && IsCombining(category))
            {
                // An accent without a letter would join whatever stands before the text.
                safe.Append(Removed).Append(rune.ToString());
            }
            else if (category != UnicodeCategory.Format)
            {
                safe.Append(rune.ToString());
            }
        }
    }

    private static bool IsControl(UnicodeCategory category) => category is UnicodeCategory.Control
        or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;

    private static bool IsCombining(UnicodeCategory category) =>
        category is UnicodeCategory.NonSpacingMark
            or UnicodeCategory.SpacingCombiningMark or UnicodeCategory.EnclosingMark;

    /// <summary>Whether a code point is a variation selector or a skin tone modifier.</summary>
    private static bool IsVariation(int code) =>
        code is 0xFE0E or 0xFE0F or (>= 0x1F3FB and <= 0x1F3FF);

    /// <summary>Whether a code point changes the writing direction.</summary>
    private static bool IsDirectionMark(int code) =>
        code is 0x200E or 0x200F or 0x061C
            or (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069);
}
