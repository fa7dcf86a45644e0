using System.Text;

namespace MesosMock.Simulation.Common;

/// <summary>Removes the escape sequences of ECMA-48 from a program's output, which may arrive in
/// pieces. A sequence ends with its line at the latest, so a broken one hides no later line.
/// </summary>
internal sealed class EscapeFilter
{
    private const char ShiftOut = '\u000E';
    private const char ShiftIn = '\u000F';
    private const char Cancel = '\u0018';
    private const char Substitute = '\u001A';

    // Each C1 control stands for ESC and a character from @ to _.
    private const char FirstC1 = '\u0080';
    private const char LastC1 = '\u009F';

    private Place _place;

    private enum Place
    {
        Text,
        AfterEscape,

        /// <summary>Before the last character of a sequence such as <c>ESC ( B</c>.</summary>
        AfterIntermediate,

        /// <summary>After CSI.</summary>
        InSequence,

        /// <summary>After OSC, DCS, SOS, PM or APC.</summary>
        InString,
    }

    public static string Strip(string text)
    {
        if (SafeText.IsPlain(text))
        {
            return text;
        }

        var filter = new EscapeFilter();
        var kept = new StringBuilder(text.Length);
        foreach (var character in text)
        {
            if (filter.Keeps(character))
            {
                kept.Append(character);
            }
        }

        return kept.ToString();
    }

    /// <summary>Reads the next character, and returns whether it is text.</summary>
    public bool Keeps(char character)
    {
        var next = FindNextPlace(character);
        _place = next ?? Place.Text;
        return next is null;
    }

    /// <summary>Forgets an unfinished sequence.</summary>
    public void Reset() => _place = Place.Text;

    /// <returns>Null if the character is text.</returns>
    private Place? FindNextPlace(char character) => (_place, character) switch
    {
        (_, '\n' or '\r') => null,
        (_, '\e') => Place.AfterEscape,
        (_, >= FirstC1 and <= LastC1) => PlaceAfter((char)(character - FirstC1 + '@')),
        (not Place.Text, Cancel or Substitute) or (Place.InString, '\a') => Place.Text,

        // In tmux and on the Linux console, the reset of colours ends with a shift.
        (Place.InString, _) or (_, ShiftOut or ShiftIn or '\a') => _place,
        (Place.Text, _) or (_, < ' ' or > '~') => null,
        (Place.InSequence, < '@') => Place.InSequence,
        (_, < '0') => Place.AfterIntermediate,
        (Place.AfterEscape, _) => PlaceAfter(character),
        _ => Place.Text,
    };

    private static Place PlaceAfter(char escaped) => escaped switch
    {
        '[' => Place.InSequence,
        ']' or 'P' or 'X' or '^' or '_' => Place.InString,
        _ => Place.Text,
    };
}
