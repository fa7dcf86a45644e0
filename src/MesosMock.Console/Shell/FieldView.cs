using System.Globalization;
using Terminal.Gui.Input;
using Terminal.Gui.Views;

namespace MesosMock.Console.Shell;

/// <summary>A text field whose cursor stays behind a typed accent. Terminal.Gui 2.5.0 misplaces it
/// when a character joins the one before, as most vowels of Thai do.</summary>
internal sealed class FieldView : TextField
{
    private int Graphemes => new StringInfo(Text).LengthInTextElements;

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
