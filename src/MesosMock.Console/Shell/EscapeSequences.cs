using System.Runtime.CompilerServices;
using Terminal.Gui.Drivers;
using Terminal.Gui.Input;

namespace MesosMock.Console.Shell;

/// <summary>Takes the input from the library that it would lose or misread: a key right after Esc,
/// and the sequences of <see cref="KeySequences"/>.</summary>
internal static class EscapeSequences
{
    // After Esc, these characters start a terminal response, not a key.
    private const string Beginnings = "[]NOPX^_\\";

    // The screen of a fresh cluster has the input of the one before.
    private static readonly ConditionalWeakTable<IInputProcessor, object> Registered = [];

    public static void Register(IInputProcessor input)
    {
        if (!Registered.TryAdd(input, input))
        {
            return;
        }

        input.AnsiSequenceSwallowed += (_, text) => RestoreKeys(input, text);
        ReadMouse(input);

        // The library looks for expected responses before it looks for keys.
        foreach (var ending in KeySequences.Endings)
        {
            input.GetParser().ExpectResponse(
                ending,
                value: null,
                text => Press(input, text ?? ""),
                abandoned: null,
                persistent: true);
        }
    }

    /// <summary>Gives the library only real reports of the mouse. It would drop all else that ends
    /// in M or m, such as Esc O M, the keypad's Enter.</summary>
    private static void ReadMouse(IInputProcessor input)
    {
        var parser = input.GetParser();
        var reports = new AnsiMouseParser();
        SetHandleMouse(parser, value: false);
        parser.ExpectResponse("M", value: "<", Raise, abandoned: null, persistent: true);
        parser.ExpectResponse("m", value: "<", Raise, abandoned: null, persistent: true);

        void Raise(string? report)
        {
            if (reports.IsMouse(report) && reports.ProcessMouseInput(report) is { } mouse)
            {
                input.RaiseMouseEventParsed(mouse);
            }
        }
    }

    // In Terminal.Gui 2.5.0, the property is public, but its class is not.
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_HandleMouse")]
    private static extern void SetHandleMouse(
        [UnsafeAccessorType("Terminal.Gui.Drivers.AnsiResponseParserBase, Terminal.Gui")]
        object parser,
        bool value);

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

    private static void Press(IInputProcessor input, string text)
    {
        // Esc, 3 and u in quick succession also end as a key's sequence does.
        RestoreKeys(input, text);
        foreach (var key in KeySequences.Read(text))
        {
            input.RaiseKeyDownEvent(key);
        }
    }
}
