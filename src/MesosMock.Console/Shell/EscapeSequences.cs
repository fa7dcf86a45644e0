using System.Globalization;
using System.Runtime.CompilerServices;
using Terminal.Gui.Drivers;
using Terminal.Gui.Input;

namespace MesosMock.Console.Shell;

/// <summary>Handles keys that the library would lose: a key right after Esc, and key codes of some
/// terminals that would cause an error.</summary>
internal static class EscapeSequences
{
    private const string End = "~";

    // After Esc, these characters start a terminal response, not a key.
    private const string Beginnings = "[]NOPX^_\\";

    // Terminal.Gui handles these numbers in escape sequences such as Esc [ 3 ~, which is Delete.
    private static readonly int[] Known =
        [1, 2, 3, 4, 5, 6, 11, 12, 13, 14, 15, 17, 18, 19, 20, 21, 23, 24];

    // The screen of a fresh cluster has the input of the one before.
    private static readonly ConditionalWeakTable<IInputProcessor, object> Registered = [];

    public static void Register(IInputProcessor input)
    {
        if (!Registered.TryAdd(input, input))
        {
            return;
        }

        input.AnsiSequenceSwallowed += (_, text) => RestoreKeys(input, text);
        foreach (var number in Enumerable.Range(0, 256).Except(Known))
        {
            input.GetParser().ExpectResponse(
                End,
                number.ToString(CultureInfo.InvariantCulture),
                _ => Press(input, number),
                abandoned: null,
                persistent: true);
        }
    }

    /// <summary>Restores the keys that were typed right after Esc, which the library took for an
    /// escape sequence.</summary>
    private static void RestoreKeys(IInputProcessor input, string text)
    {
        var isKeyAfterEscape = text is ['\e', var next, ..] && !Beginnings.Contains(next);
        if (!isKeyAfterEscape)
        {
            return;
        }

        input.RaiseKeyDownEvent(new Key(Key.Esc));
        foreach (var character in text[1..])
        {
            input.RaiseKeyDownEvent(character switch
            {
                '\r' => new Key(Key.Enter),
                '\t' => new Key(Key.Tab),
                '\x7f' or '\b' => new Key(Key.Backspace),
                _ => new Key(character),
            });
        }
    }

    private static void Press(IInputProcessor input, int number)
    {
        // rxvt sends 7 for Home and 8 for End; the console needs none of its other key codes.
        if (number is 7 or 8)
        {
            input.RaiseKeyDownEvent(new Key(number == 7 ? Key.Home : Key.End));
        }
    }
}
