using System.Text;
using Terminal.Gui.Input;

namespace MesosMock.Console.Shell;

internal static class KeyReader
{
    /// <summary>Disables hot keys by marking them with a character that no title contains. The
    /// default marker is an underscore.</summary>
    public static readonly Rune NoHotKey = new('\xffff');

    /// <summary>Whether a key has Alt, and so types nothing. Windows reports AltGr as Ctrl and Alt.
    /// </summary>
    public static bool HasAlt(Key key) => key.IsAlt && !key.IsCtrl;

    /// <summary>Name of a key as in <see cref="KeyNames"/>; null for a modifier such as Shift
    /// alone.</summary>
    public static string? NameOf(Key key)
    {
        if (key.IsModifierOnly || !key.IsValid)
        {
            return null;
        }

        var isPlain = !key.IsCtrl && !key.IsAlt;
        if (isPlain && key.AsGrapheme is { Length: > 0 } text && KeyNames.IsCharacter(text))
        {
            return text;
        }

        var code = key.NoAlt.NoCtrl.NoShift.KeyCode;
        var rune = Key.ToRune(code);

        // The UI library calls the arrow keys CursorUp and so on; the console drops "Cursor".
        var libraryName = Enum.GetName(code)?.Replace("Cursor", "") ?? "";
        var name = rune.Value > ' ' ? rune.ToString() : KeyNames.Find(libraryName);
        if (name is null)
        {
            return null;
        }

        if (!KeyNames.IsCharacter(name))
        {
            return KeyNames.Of(name, key.IsCtrl, key.IsAlt, key.IsShift);
        }

        if (key.IsAlt && key.IsShift)
        {
            name = name.ToUpperInvariant();
        }

        return KeyNames.Of(name, key.IsCtrl, key.IsAlt, shift: false);
    }
}
