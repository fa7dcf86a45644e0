using Terminal.Gui.Input;
using Terminal.Gui.ViewBase;
using Rectangle = System.Drawing.Rectangle;

namespace MesosMock.Console.Shell;

/// <summary>The widget that draws the board, the console's overview of the cluster.</summary>
internal sealed class BoardView(BoardPane pane, ConsoleApp app, Func<Look> look) : FramedView(look)
{
    private readonly TextLine _line = new();

    // The texts are kept, since a key press may change the board before the UI library draws it.
    private ILookup<int, PlacedText> _rows = Array.Empty<PlacedText>().ToLookup(text => text.Y);
    private int[] _hashes = [];

    // Drawing all rows of cells takes longer than a frame, so usually only the changed rows are
    // drawn.
    private int[] _changedRows = [];
    private bool _drawsAllRows = true;

    /// <param name="area">The frame.</param>
    /// <param name="size">The size that the frame has while no long note covers its end.</param>
    public void Show(Rectangle area, System.Drawing.Size size)
    {
        var isFocused = app.Pane == pane;
        Arrange(area, isFocused);

        var picture = pane.Draw(new(size.Width - 2, size.Height - 2));
        var texts = isFocused ? picture.Texts : picture.Texts.Select(WithoutSelection);
        _rows = texts.ToLookup(text => text.Y);
        int[] hashes = [.. Enumerable.Range(0, area.Height).Select(HashOf)];
        int[] changed = [.. Enumerable.Range(0, hashes.Length)
            .Where(y => hashes[y] != _hashes.ElementAtOrDefault(y))];
        _changedRows = changed;

        // If no row has changed, a draw request comes from the UI library, which expects all rows.
        _drawsAllRows = NeedsDraw || changed.Length == 0;
        _hashes = hashes;
        if (changed.Length > 0)
        {
            SetNeedsDraw();
        }

        Title = CurrentLook().WithMarks(Caption(pane, _line, area.Width));
    }

    /// <summary>Redraws everything next time, because a dialog covered the board.</summary>
    public void RedrawAll() => _drawsAllRows = true;

    /// <summary>Skips clearing the viewport: each row is cleared when it is drawn.</summary>
    protected override bool OnClearingViewport() => true;

    protected override bool OnDrawingContent(DrawContext? context)
    {
        var look = CurrentLook();
        var rowsToDraw = _drawsAllRows ? Enumerable.Range(0, Viewport.Height) : _changedRows;
        foreach (var y in rowsToDraw)
        {
            Move(0, y);
            SetAttribute(look.Window.Normal);
            AddStr(new string(' ', Viewport.Width));
            foreach (var (x, _, width, text, rowLook) in _rows[y])
            {
                // A highlight covers the whole width.
                var fitted = rowLook == RowLook.Normal
                    ? TextColumns.Fit(text.Text, width)
                    : TextColumns.Pad(text.Text, width);
                Move(x, y);
                this.DrawRuns(fitted, text.Runs, look, rowLook);
            }
        }

        _drawsAllRows = true;
        return true;
    }

    protected override bool OnMouseEvent(Mouse mouse)
    {
        var isRight = mouse.Flags.HasFlag(MouseFlags.RightButtonClicked);
        var isClick = isRight || mouse.Flags.HasFlag(MouseFlags.LeftButtonPressed);
        if (!isClick || mouse.Position is not { } place)
        {
            return false;
        }

        app.Context.Status.Clear();
        var hasHitTarget = pane.TryMoveCursorTo(place.X, place.Y);
        if (hasHitTarget && isRight)
        {
            app.Run("chaos");
        }

        return true;
    }

    private static PlacedText WithoutSelection(PlacedText text)
    {
        var runs = text.Text.Runs.Select(
            run => run.RowLook == RowLook.Selected ? run with { RowLook = RowLook.Normal } : run);
        return text with
        {
            Text = text.Text with { Runs = [.. runs] },
            RowLook = text.RowLook == RowLook.Selected ? RowLook.Normal : text.RowLook,
        };
    }

    private int HashOf(int y)
    {
        var hash = default(HashCode);
        foreach (var text in _rows[y])
        {
            hash.Add((text.X, text.Width, text.RowLook, text.Text.Text));
            foreach (var run in text.Text.Runs)
            {
                hash.Add(run);
            }
        }

        return hash.ToHashCode();
    }
}
