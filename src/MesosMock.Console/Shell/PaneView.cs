using Terminal.Gui.Drawing;
using Terminal.Gui.ViewBase;
using Rectangle = System.Drawing.Rectangle;

namespace MesosMock.Console.Shell;

/// <summary>A pane on the screen: a list in a frame, and the detail of the selected row
/// below.</summary>
internal sealed class PaneView : View
{
    private const int DetailHeightMin = 14;
    private const int DetailRowsMax = 12;

    private readonly Pane _pane;
    private readonly ConsoleApp _app;
    private readonly Func<Look> _look;
    private readonly TextLine _line = new();
    private readonly DataTable _table;
    private readonly LineView _nothing;
    private readonly LineView _detail;
    private (Rectangle Area, Look? Look, int Detail, bool IsFocused) _arranged;

    public PaneView(Pane pane, ConsoleApp app, Func<Look> look)
    {
        (_pane, _app, _look) = (pane, app, look);
        CanFocus = false;
        HotKeySpecifier = KeyReader.NoHotKey;
        BorderStyle = LineStyle.Rounded;
        _table = new DataTable(pane.Table, look)
        {
            TitleClicked = column => Click(() => pane.SortBy(column)),
            RowPointed = (place, column, share) =>
                Click(() => pane.Point(place, column, share, app.Context)),
            MenuWanted = () => Click(() => _ = app.Press("x")),
        };
        _nothing = new LineView(look, WriteNothing) { X = 3, Y = 2 };
        _detail = new LineView(look, (index, line) => pane.WriteDetail(index, line.Add(' ')))
        {
            BorderStyle = LineStyle.Single,
        };
        _detail.Border.Thickness = new(0, 1, 0, 0);
        Add(_nothing, _table, _detail);
    }

    private bool IsFocused => _app.Pane == _pane;

    public void Show(Rectangle area)
    {
        var look = _look();
        var detail = area.Height < DetailHeightMin || !IsFocused || _pane.DetailRows == 0 ? 0
            : _pane.IsDetailed ? area.Height - DetailHeightMin + _pane.DetailRows
            : Math.Clamp(area.Height / 4, _pane.DetailRows, DetailRowsMax);
        Arrange(area, look, detail);
        if (detail > 0)
        {
            _pane.WriteDetailTitle(_line.Clear());
            _detail.Title = ToneDrawing.Fit(_line.ToString(), area.Width - 8);
            _pane.FitDetail(area.Width - 4, ToneDrawing.Wrap);
            _detail.Refresh();
        }

        _table.IsActive = IsFocused;
        _table.IsAtEnd = _pane.Follows && !IsFocused;
        _table.Show();
        _table.Visible = _pane.Table.Count > 0;
        _nothing.Visible = !_table.Visible;
        if (_nothing.Visible)
        {
            _nothing.Refresh();
        }

        // Set the title last: it makes the library redraw the pane, but the list has not changed.
        Title = Caption(area.Width);
    }

    /// <summary>The list covers everything above the detail.</summary>
    protected override bool OnClearingViewport() => _table.Visible;

    /// <summary>Arranges the parts after a change only, because every change triggers a
    /// redraw.</summary>
    private void Arrange(Rectangle area, Look look, int detail)
    {
        var wanted = (area, look, detail, IsFocused);
        if (_arranged == wanted)
        {
            return;
        }

        _arranged = wanted;
        (X, Y, Width, Height) = (area.X, area.Y, area.Width, area.Height);
        BorderStyle = IsFocused ? LineStyle.Double : LineStyle.Rounded;
        _ = Border.View?.SetScheme(look.Border);
        _ = SetScheme(look.Window);
        _table.Height = Dim.Fill(detail);
        _detail.Visible = detail > 0;
        (_detail.Y, _detail.Height) = (Pos.AnchorEnd(detail), detail);
        _ = _detail.Border.View?.SetScheme(look.Border);
        SetNeedsDraw();
    }

    public void ForgetScreen() => _table.ForgetScreen();

    private string Caption(int width)
    {
        var caption = $"{_pane.Number} {_pane.Title}";
        _line.Room = Math.Max(0, width - caption.Length - 8);
        _pane.WriteNote(_line.Clear());
        var note = ToneDrawing.Fit(_line.ToString(), _line.Room);
        return note.Length > 0 ? $"{caption} ─ {note}" : caption;
    }

    private bool WriteNothing(int index, TextLine line)
    {
        // All panes show the reason, but only the focused one shows what to do.
        var text = _pane.Nothing;
        var end = IsFocused ? -1 : text.IndexOf(';');
        _ = line.Add(Tone.Dim, end < 0 ? text : text[..end]);
        return index == 0;
    }

    private void Click(Action act)
    {
        if (!IsFocused)
        {
            _app.Show(_pane);
        }

        act();
    }
}
