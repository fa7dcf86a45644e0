using Terminal.Gui.Input;
using Terminal.Gui.ViewBase;

namespace MesosMock.Console.Shell;

/// <summary>A widget with a few lines of text, rebuilt for each frame. A click on a part acts as a
/// key press.</summary>
internal sealed class LineView : View
{
    private readonly TextLine _line = new();
    private readonly Func<Look> _look;
    private readonly Func<int, TextLine, bool> _write;
    private readonly Action<int, int>? _click;
    private int _hash;

    public LineView(
        Func<Look> look, Func<int, TextLine, bool> write, Action<int, int>? click = null)
    {
        _look = look;
        _write = write;
        _click = click;
        Width = Dim.Fill();
        Height = 1;
        CanFocus = false;
        HotKeySpecifier = KeyReader.NoHotKey;
    }

    /// <summary>Redraws the lines only if their text has changed, because drawing is much slower
    /// than building the text.</summary>
    public void Refresh()
    {
        var hash = default(HashCode);
        hash.Add(_look());
        hash.Add(Viewport.Size);
        for (var y = 0; TryWrite(y); y++)
        {
            _line.AddTo(ref hash);
        }

        var newHash = hash.ToHashCode();
        if (newHash != _hash)
        {
            _hash = newHash;
            SetNeedsDraw();
        }
    }

    protected override bool OnDrawingContent(DrawContext? context)
    {
        var look = _look();
        for (var y = 0; TryWrite(y); y++)
        {
            var finished = _line.Finish();
            Move(0, y);
            var text = TextColumns.Fit(finished.Text, Viewport.Width);
            this.DrawRuns(text, finished.Runs, look);
        }

        return true;
    }

    protected override bool OnMouseEvent(Mouse mouse)
    {
        if (_click is null || !mouse.Flags.HasFlag(MouseFlags.LeftButtonClicked)
            || mouse.Position is not { } place)
        {
            return false;
        }

        _click(place.X, place.Y);
        return true;
    }

    private bool TryWrite(int y)
    {
        _line.Room = Viewport.Width;
        return y < Viewport.Height && _write(y, _line.Clear());
    }
}
