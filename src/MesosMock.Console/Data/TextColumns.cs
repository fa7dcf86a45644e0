using System.Globalization;
using Wcwidth;

namespace MesosMock.Console.Data;

/// <summary>Measures, cuts and pads text by the columns of a terminal, as <see cref="SafeText"/>
/// shows it. A wide character takes two columns, and an accent stays with its letter.</summary>
internal static class TextColumns
{
    public static int Of(ReadOnlySpan<char> text) =>
        IsNarrow(text) ? text.Length : Measure(SafeText.Of(text.ToString()), int.MaxValue).Columns;

    /// <summary>The longest beginning that fits.</summary>
    public static string Head(string text, int width)
    {
        if (IsNarrow(text))
        {
            return text[..Math.Clamp(width, 0, text.Length)];
        }

        var safe = SafeText.Of(text);
        return safe[..Measure(safe, width).Length];
    }

    /// <summary>The longest end that fits.</summary>
    public static string Tail(string text, int width)
    {
        if (IsNarrow(text))
        {
            return text[^Math.Clamp(width, 0, text.Length)..];
        }

        var safe = SafeText.Of(text);
        var excess = Of(safe) - width;
        var (length, columns) = Measure(safe, excess);
        var rest = safe[length..];
        return columns < excess ? rest[StringInfo.GetNextTextElementLength(rest)..] : rest;
    }

    /// <summary>Cuts a text that is too wide, so that it fits with an ellipsis.</summary>
    public static string Fit(string text, int width)
    {
        if (Of(text) <= width)
        {
            return text;
        }

        return width > 0 ? $"{Head(text, width - 1)}…" : "";
    }

    /// <summary>Like <see cref="Fit"/>, but the ellipsis takes a further column.</summary>
    public static string Clip(string text, int width) =>
        Of(text) <= width ? text : $"{Head(text, width)}…";

    /// <summary>Cuts a text to the given width, or fills it with spaces.</summary>
    public static string Pad(string text, int width)
    {
        var fitted = Fit(text, width);
        return fitted + SpacesBeside(fitted, width);
    }

    public static string PadLeft(string text, int width) => SpacesBeside(text, width) + text;

    /// <summary>Whether a text has only ASCII and the console's usual symbols, which take one
    /// column each.</summary>
    public static bool IsNarrow(ReadOnlySpan<char> text)
    {
        if (SafeText.IsPlain(text))
        {
            return true;
        }

        foreach (var character in text)
        {
            var isDrawing = character is (>= '─' and <= '◐') or '·' or '…' or '✓' or '→' or '←';
            if (character is < ' ' or > '~' && !isDrawing && !ThemeMarks.All.Contains(character))
            {
                return false;
            }
        }

        return true;
    }

    private static string SpacesBeside(string text, int width) =>
        new(' ', Math.Max(0, width - Of(text)));

    /// <summary>The size of the longest beginning that fits.</summary>
    private static (int Length, int Columns) Measure(ReadOnlySpan<char> text, int width)
    {
        var length = 0;
        var columns = 0;
        while (length < text.Length)
        {
            var grapheme = text.Slice(length, StringInfo.GetNextTextElementLength(text[length..]));
            var wider = columns + OfGrapheme(grapheme);
            if (wider > width)
            {
                break;
            }

            length += grapheme.Length;
            columns = wider;
        }

        return (length, columns);
    }

    /// <summary>The UI library gives each grapheme one cell or two.</summary>
    private static int OfGrapheme(ReadOnlySpan<char> grapheme)
    {
        var columns = 0;
        foreach (var rune in grapheme.EnumerateRunes())
        {
            columns += UnicodeCalculator.GetWidth(rune);
        }

        return Math.Clamp(columns, 1, 2);
    }
}
