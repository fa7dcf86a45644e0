using Terminal.Gui.Input;
using Terminal.Gui.Text;
using Terminal.Gui.ViewBase;
using Rectangle = System.Drawing.Rectangle;

namespace MesosMock.Console.Shell;

/// <summary>The board on the screen.</summary>
internal sealed class BoardView : FramedView
{
    private readonly BoardPane _pane;
    private readonly ConsoleApp _app;
    private readonly TextLine _line = new();
    private readonly List<PlacedText> _texts = [];
    private int _print;

    public BoardView(BoardPane pane, ConsoleApp app, Func<Look> look)
        : base(look) => (_pane, _app) = (pane, app);

    public void Show(Rectangle area)
    {
        var isFocused = _app.Pane == _pane;
        _ = Arrange(area, isFocused);

        // The texts are kept, since a key may change the board before the library draws it.
        var print = default(HashCode);
        _texts.Clear();
        foreach (var placed in _pane.Draw(new(area.Width - 2, area.Height - 2)).Texts)
        {
            var text = isFocused || placed.RowLook != RowLook.Selected
                ? placed
                : placed with { RowLook = RowLook.Normal };
            _texts.Add(text);
            print.Add((text.X, text.Y, text.RowLook, text.Text.Text));
            Array.ForEach(text.Text.Runs, print.Add);
        }

        if (_print != print.ToHashCode())
        {
            _print = print.ToHashCode();
            SetNeedsDraw();
        }

        Title = Caption(_pane, _line, area.Width);
    }

    protected override bool OnDrawingContent(DrawContext? context)
    {
        var look = CurrentLook();
        foreach (var (x, y, width, text, row) in _texts)
        {
            var fitted = ToneDrawing.Fit(text.Text, width);
            var spaces = row == RowLook.Normal && x > 0 ? 0 : width - fitted.GetColumns();
            _ = Move(x, y);
            this.DrawRuns(fitted + new string(' ', Math.Max(0, spaces)), text.Runs, look, row);
        }

        return true;
    }

    protected override bool OnMouseEvent(Mouse mouse)
    {
        var isRight = mouse.Flags.HasFlag(MouseFlags.RightButtonClicked);
        if (mouse.Position is not { } place
            || !(isRight || mouse.Flags.HasFlag(MouseFlags.LeftButtonPressed)))
        {
            return false;
        }

        _app.Show(_pane);
        if (_pane.Point(place.X, place.Y) && isRight)
        {
            _app.Run("chaos");
        }

        return true;
    }
}
