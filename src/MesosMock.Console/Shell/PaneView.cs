using Terminal.Gui.Drawing;
using Terminal.Gui.ViewBase;
using Rectangle = System.Drawing.Rectangle;

namespace MesosMock.Console.Shell;

/// <summary>A pane on the screen: a list in a frame, perhaps a picture above it, and the detail of
/// the selected row below.</summary>
internal sealed class PaneView : FramedView
{
    private const int DetailHeightMin = 14;

    // The rows that a picture leaves to the list, with its titles and the pane's frame.
    private const int ListRowsMin = 7;
    private const int PicturePercentMax = 60;

    // The columns of the frame, of the cursor and of the scroll bar.
    private const int ListMargin = 5;

    private readonly ListPane _pane;
    private readonly ConsoleApp _app;
    private readonly TextLine _line = new();
    private readonly DataTable _table;
    private readonly LineView _placeholder;
    private readonly LineView _detail;
    private readonly LineView _picture;
    private IReadOnlyList<ToneText> _pictureLines = [];
    private (int Picture, int Detail)? _rows;

    public PaneView(ListPane pane, ConsoleApp app, Func<Look> look)
        : base(look)
    {
        _pane = pane;
        _app = app;
        _table = new DataTable(pane.Table, look)
        {
            FindDrawnRow = pane.FindDrawnRow,
            TitleClicked = pane.SortBy,
            RowPointed = (place, column, share) => pane.Point(place, column, share, app.Context),
            MenuWanted = () => app.Run("chaos"),
        };
        _placeholder = new LineView(look, WritePlaceholder) { X = 3 };
        _picture = new LineView(look, WritePicture);
        _detail = new LineView(look, WriteIndentedDetail)
        {
            BorderStyle = LineStyle.Single,
        };
        _detail.Border.Thickness = new(0, 1, 0, 0);
        Add(_picture, _placeholder, _table, _detail);
    }

    private bool IsFocused => _app.Pane == _pane;

    public void Show(Rectangle area)
    {
        _pane.FitRows(area.Width - ListMargin, ToneDrawing.Wrap);
        _pictureLines = DrawPicture(area);
        var detail = DetailRowsOf(area.Height - _pictureLines.Count);
        _pane.ShowsDetail = detail > 0;
        ArrangeParts(area, _pictureLines.Count, detail);
        _picture.Refresh();
        if (detail > 0)
        {
            _pane.WriteDetailTitle(_line.Clear());
            var title = CurrentLook().WithMarks(_line.ToString());
            _detail.Title = TextColumns.Fit(title, area.Width - 8);
            _pane.FitDetail(area.Width - 4, ToneDrawing.Wrap);
            _detail.Refresh();
        }

        _table.IsActive = IsFocused;
        _table.IsAtStart = _pane.IsOnFirstScreen && !IsFocused;
        _table.IsAtEnd = _pane.Follows && !IsFocused;
        _table.Show();
        _table.Visible = _pane.Table.Count > 0;
        _placeholder.Visible = !_table.Visible;
        if (_placeholder.Visible)
        {
            _placeholder.Refresh();
        }

        // Set the title last: it makes Terminal.Gui redraw the pane, although the pane's list has
        // not changed.
        Title = CurrentLook().WithMarks(Caption(_pane, _line, area.Width));
    }

    /// <summary>Skips the clearing while the list covers everything above the detail.</summary>
    protected override bool OnClearingViewport() => _table.Visible;

    /// <summary>An enlarged detail takes the picture's place.</summary>
    private IReadOnlyList<ToneText> DrawPicture(Rectangle area)
    {
        var height = Math.Min(area.Height - ListRowsMin, area.Height * PicturePercentMax / 100);
        var room = new System.Drawing.Size(area.Width - 4, height);
        return _pane.IsDetailed ? [] : _pane.DrawPicture(room, TextColumns.Pad);
    }

    private int DetailRowsOf(int height)
    {
        const int FrameAndTitleRows = 3;
        var hasRoom = height >= DetailHeightMin
            && height >= FrameAndTitleRows + _pane.RowsBeforeDetail + _pane.DetailRows;
        if (!hasRoom || !IsFocused || _pane.DetailRows == 0)
        {
            return 0;
        }

        var spareRows = height - DetailHeightMin;
        return _pane.IsDetailed
            ? _pane.DetailRows + spareRows
            : Math.Clamp(height / 4, _pane.DetailRows, _pane.DetailRowsMax);
    }

    private void ArrangeParts(Rectangle area, int picture, int detail)
    {
        var isChanged = Arrange(area, IsFocused);
        if (!isChanged && _rows == (picture, detail))
        {
            return;
        }

        _rows = (picture, detail);
        _picture.Visible = picture > 0;
        _picture.Height = picture;
        _placeholder.Y = picture + 2;
        _table.Y = picture;
        _table.Height = Dim.Fill(detail);
        _detail.Visible = detail > 0;
        _detail.Y = Pos.AnchorEnd(detail);
        _detail.Height = detail;
        _detail.Border.View?.SetScheme(CurrentLook().Border);
        SetNeedsDraw();
    }

    public void RedrawAll() => _table.RedrawAll();

    private bool WritePicture(int index, TextLine line)
    {
        if (index >= _pictureLines.Count)
        {
            return false;
        }

        line.Add(' ').Add(_pictureLines[index]);
        return true;
    }

    private bool WriteIndentedDetail(int index, TextLine line) =>
        _pane.WriteDetail(index, line.Add(' '));

    private bool WritePlaceholder(int index, TextLine line)
    {
        // All empty panes show why they are empty, but only the focused one shows what to do.
        var placeholder = _pane.Placeholder;
        line.Add(Tone.Dim, IsFocused ? placeholder.FullText : placeholder.Reason);
        return index == 0;
    }
}
