using Terminal.Gui.Drawing;
using Terminal.Gui.ViewBase;
using Rectangle = System.Drawing.Rectangle;

namespace MesosMock.Console.Shell;

/// <summary>A part of the screen in a frame that shows whether it has the focus.</summary>
internal abstract class FramedView : View
{
    private (Rectangle Area, Look? Look, bool IsFocused) _arranged;

    protected FramedView(Func<Look> look)
    {
        CurrentLook = look;
        CanFocus = false;
        HotKeySpecifier = KeyReader.NoHotKey;
        BorderStyle = LineStyle.Rounded;
    }

    protected Func<Look> CurrentLook { get; }

    protected static string Caption(Pane pane, TextLine line, int width)
    {
        var caption = pane.Label;
        line.Room = Math.Max(0, width - caption.Length - 8);
        pane.WriteNote(line.Clear());
        var note = TextColumns.Fit(line.ToString(), line.Room);
        return note.Length > 0 ? $"{caption} ─ {note}" : caption;
    }

    /// <summary>Sets the area only if it has changed, because that triggers a redraw.</summary>
    /// <returns>Whether anything has changed.</returns>
    protected bool Arrange(Rectangle area, bool isFocused)
    {
        var look = CurrentLook();
        if (_arranged == (area, look, isFocused))
        {
            return false;
        }

        _arranged = (area, look, isFocused);
        X = area.X;
        Y = area.Y;
        Width = area.Width;
        Height = area.Height;
        BorderStyle = isFocused ? LineStyle.Double : LineStyle.Rounded;
        Border.View?.SetScheme(isFocused ? look.FocusedBorder : look.Border);
        SetScheme(look.Window);
        SetNeedsDraw();
        return true;
    }
}

/// <summary>A framed panel with a few lines of text. A click runs the key binding that shows
/// more.</summary>
internal sealed class PanelView : FramedView
{
    private readonly LineView _text;
    private IReadOnlyList<ToneText> _lines = [];

    public PanelView(Func<Look> look, Action click)
        : base(look)
    {
        _text = new LineView(look, WriteLine, (_, _) => click())
        {
            X = 1,
            Width = Dim.Fill(1),
            Height = Dim.Fill(),
        };
        Add(_text);
    }

    public void Show(
        Rectangle area, string title, Func<System.Drawing.Size, IReadOnlyList<ToneText>> write)
    {
        Visible = !area.IsEmpty;
        if (Visible)
        {
            Arrange(area, isFocused: false);
            var sizeInsideFrame = new System.Drawing.Size(area.Width - 4, area.Height - 2);
            _lines = write(sizeInsideFrame);
            _text.Refresh();
            Title = title;
        }
    }

    private bool WriteLine(int index, TextLine line)
    {
        if (index >= _lines.Count)
        {
            return false;
        }

        line.Add(_lines[index]);
        return true;
    }
}
