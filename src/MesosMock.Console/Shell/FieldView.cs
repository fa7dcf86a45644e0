using System.Globalization;
using Terminal.Gui.Input;
using Terminal.Gui.Views;

namespace MesosMock.Console.Shell;

/// <summary>A text field with a shell's editing keys.</summary>
internal sealed class FieldView : TextField
{
    private int Graphemes => new StringInfo(Text).LengthInTextElements;

    protected override bool OnKeyDown(Key key)
    {
        if (LineEdit.Of(KeyReader.NameOf(key), Text, InsertionPoint) is not { } edit)
        {
            return KeyReader.HasAlt(key) || base.OnKeyDown(key);
        }

        ClearAllSelection();
        if (edit.Deleted > 0)
        {
            int[] starts = [.. StringInfo.ParseCombiningCharacters(Text), Text.Length];
            Text = Text[..starts[edit.Cursor]] + Text[starts[edit.Cursor + edit.Deleted]..];
        }

        InsertionPoint = edit.Cursor;
        SetNeedsDraw();
        return true;
    }

    /// <summary>Keeps the cursor behind a typed accent. Terminal.Gui 2.5.0 misplaces it when a
    /// character joins the one before, as most vowels of Thai do.</summary>
    protected override bool OnKeyDownNotHandled(Key a)
    {
        var graphemes = Graphemes;
        var place = InsertionPoint;
        var replacesText = SelectedLength > 0 || !Used;
        var wasTyped = base.OnKeyDownNotHandled(a);
        if (wasTyped && !replacesText && Graphemes == graphemes)
        {
            InsertionPoint = place;
        }

        return wasTyped;
    }
}
