using Terminal.Gui.Input;
using Terminal.Gui.ViewBase;
using Terminal.Gui.Views;

#pragma warning disable CS0618 // Its replacement is in a separate package.

namespace MesosMock.Console.Shell;

internal sealed class DraftView : DialogView
{
    private const int ReasonRows = 2;

    private readonly Draft _draft;
    private readonly TextView _text;
    private bool _isOpen;

    public DraftView(Draft draft, Func<Look> look)
        : base(draft, look)
    {
        _draft = draft;
        _text = new TextView
        {
            X = 1,
            Width = Dim.Fill(1),
            Height = Dim.Fill(ReasonRows + 1),
            TabKeyAddsTab = false,
            Text = draft.Text,
        };
        _text.ContentsChanged += (_, _) => draft.Text = _text.Text;
        _text.KeyDown += (_, key) => key.Handled = TryEdit(key) || KeyReader.HasAlt(key);
        var reason = TextOf(
            () => (draft.Reason, Tone.Failed), Pos.AnchorEnd(ReasonRows + 1), ReasonRows);
        var keys = TextOf(() => (DescribeKeysAndPlace(), Tone.Dim), Pos.AnchorEnd(1));
        _text.UnwrappedCursorPositionChanged += (_, place) =>
        {
            if (_isOpen)
            {
                draft.Place = (place.Y, place.X);
            }

            keys.SetNeedsDraw();
        };
        FillRows();
        Add(_text, reason, keys);
    }

    protected override int WidthWanted => int.MaxValue;

    protected override void OnIsRunningChanged(bool newIsRunning)
    {
        // Mark the dialog as not open, since the UI library also moves the cursor while opening and
        // closing it.
        _isOpen = false;
        base.OnIsRunningChanged(newIsRunning);
        if (newIsRunning)
        {
            var (line, column) = _draft.Place;
            _text.SetFocus();
            _text.InsertionPoint = new(column, line);
            _isOpen = true;
        }
    }

    private bool TryEdit(Key key)
    {
        var line = string.Concat(_text.GetCurrentLine().Select(cell => cell.Grapheme));
        if (LineEdit.Of(KeyReader.NameOf(key), line, _text.CurrentColumn) is not { } edit)
        {
            return false;
        }

        _text.IsSelecting = false;
        _text.InsertionPoint = new(edit.Cursor, _text.CurrentRow);
        if (edit.Deleted > 0)
        {
            _text.SelectionStartRow = _text.CurrentRow;
            _text.SelectionStartColumn = edit.Cursor + edit.Deleted;
            _text.DeleteCharLeft();
        }

        return true;
    }

    private string DescribeKeysAndPlace()
    {
        var (line, column) = _draft.Place;
        return $"Press Ctrl-S to send, or Esc to cancel · line {line + 1}, column {column + 1}";
    }
}
