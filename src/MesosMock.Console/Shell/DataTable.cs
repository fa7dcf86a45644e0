using System.Runtime.InteropServices;
using Terminal.Gui.Drawing;
using Terminal.Gui.Input;
using Terminal.Gui.ViewBase;

namespace MesosMock.Console.Shell;

/// <summary>A custom table widget. The UI library's own draws each cell four times and in one
/// colour, and always draws all rows.</summary>
internal sealed class DataTable : View
{
    // The row's marker symbol takes the first column, so column n of the model is column n + 1 on
    // the screen.
    private const int SignColumn = 0;
    private const int WheelRows = 3;

    private static readonly TextRun[] Plain = [new(0, Tone.Text)];

    private readonly Func<Look> _look;
    private readonly TextLine _line = new();
    private readonly int _titleRows;

    // Visible rows to redraw; empty for all.
    private readonly List<int> _changedRows = [];
    private readonly ITableModel _model;
    private int[] _widths;
    private int _layoutHash;
    private int[] _rowHashes = [];

    // The columns and rows as last shown. A key press may change the list before Terminal.Gui draws
    // it.
    private IReadOnlyList<TableColumn> _columns;
    private Row?[] _rows = [];
    private bool _isShowing;

    public DataTable(ITableModel model, Func<Look> look, bool hasTitles = true)
    {
        _model = model;
        _look = look;
        _titleRows = hasTitles ? 1 : 0;
        _columns = model.ShownColumns;
        _widths = new int[_columns.Count];
        Width = Dim.Fill();
        HotKeySpecifier = KeyReader.NoHotKey;
        MouseBindings.Clear();
        ViewportSettings |= ViewportSettingsFlags.HasVerticalScrollBar;
    }

    /// <summary>Whether the selected row is highlighted.</summary>
    public bool IsActive { get; set; } = true;

    /// <summary>Whether to show the last rows, independent of the selection.</summary>
    public bool IsAtEnd { get; set; }

    /// <summary>Whether to show the first rows, independent of the selection.</summary>
    public bool IsAtStart { get; set; }

    /// <inheritdoc cref="ListPane.FindDrawnRow"/>
    public Func<int, int> FindDrawnRow { get; init; } = place => place;

    public Action<int>? TitleClicked { get; init; }

    /// <summary>Handles a click or drag in a row: its index, the column, and the horizontal
    /// position in it.</summary>
    public Action<int, int, double>? RowPointed { get; init; }

    /// <summary>Whether a click also works on an unselected row. It may close a dialog, so it
    /// counts when the button is released.</summary>
    public bool TakesFirstClick { get; init; }

    public Action? MenuWanted { get; init; }

    public void Show()
    {
        // Mark the table as being updated, since a new row count may show or hide the scroll bar,
        // and so change the available width.
        _isShowing = true;
        if (VerticalScrollBar.GetScheme() != _look().Border)
        {
            VerticalScrollBar.SetScheme(_look().Border);
        }

        _model.Synchronize();
        _columns = _model.ShownColumns;
        SetContentHeight(_model.Count + _titleRows);
        var rows = Math.Max(1, Viewport.Height - _titleRows);

        // The UI library gives the scroll bar its size only when the row count changes.
        VerticalScrollBar.VisibleContentSize = Viewport.Height;
        VerticalScrollBar.ScrollableContentSize = _model.Count + _titleRows;
        _widths = ColumnLayout.Arrange(_columns, _model.IsHidden, Viewport.Width - 2);
        if (rows > _model.PageSize && _model.Selected < rows)
        {
            // A row that was selected before the first layout must not push earlier ones out.
            _model.Top = 0;
        }

        _model.PageSize = rows;
        _model.Top = ChooseTop(rows);
        if (Viewport.Y != _model.Top)
        {
            Viewport = Viewport with { Y = _model.Top };
        }

        UpdateChangedRows(rows);
        _isShowing = false;
    }

    protected override void OnViewportChanged(DrawEventArgs e)
    {
        base.OnViewportChanged(e);
        if (IsInitialized && !_isShowing && e.OldViewport.Size != e.NewViewport.Size)
        {
            Show();
        }
    }

    /// <summary>Redraws everything next time, for example after a dialog covered the
    /// table.</summary>
    public void RedrawAll() => _changedRows.Clear();

    protected override bool OnDrawingContent(DrawContext? context)
    {
        if (_changedRows.Count > 0)
        {
            _changedRows.ForEach(DrawRow);
            _changedRows.Clear();
            return true;
        }

        if (_titleRows > 0)
        {
            DrawTitles();
        }

        for (var row = 0; row < _rows.Length; row++)
        {
            DrawRow(row);
        }

        return true;
    }

    /// <summary>Skips clearing the viewport: each line is cleared when it is drawn.</summary>
    protected override bool OnClearingViewport() => true;

    protected override bool OnMouseEvent(Mouse mouse)
    {
        var isWheeledUp = mouse.Flags.HasFlag(MouseFlags.WheeledUp);
        if (isWheeledUp || mouse.Flags.HasFlag(MouseFlags.WheeledDown))
        {
            _model.Select(_model.Selected + (isWheeledUp ? -WheelRows : WheelRows));
            Show();
            return true;
        }

        var leftClick = TakesFirstClick
            ? MouseFlags.LeftButtonClicked
            : MouseFlags.LeftButtonPressed;
        var isRight = mouse.Flags.HasFlag(MouseFlags.RightButtonClicked);
        var isClick = isRight || mouse.Flags.HasFlag(leftClick);
        if (!isClick || mouse.Position is not { } place)
        {
            return false;
        }

        // A click that gives the focus must neither sort the list nor set a ratio.
        var (column, x, width, _) = ColumnPositions().Last(cell => cell.X <= place.X);
        var row = _model.Top + place.Y - _titleRows;
        if (place.Y < _titleRows)
        {
            if (column > SignColumn && IsActive)
            {
                TitleClicked?.Invoke(ModelColumnOf(column));
            }
        }
        else if (row < _model.Count)
        {
            row = FindDrawnRow(row);
            var isSelected = IsActive && row == _model.Selected;
            _model.Select(row);
            if (isRight)
            {
                MenuWanted?.Invoke();
            }
            else if (column > SignColumn && (isSelected || TakesFirstClick))
            {
                var share = (place.X - x) / (double)Math.Max(1, width - 1);
                RowPointed?.Invoke(row, ModelColumnOf(column), Math.Clamp(share, 0, 1));
            }
        }

        Show();
        return true;
    }

    private static int ModelColumnOf(int screenColumn) => screenColumn - 1;

    private static int ScreenColumnOf(int modelColumn) => modelColumn + 1;

    /// <summary>The first visible row. It moves only as far as the selection needs.</summary>
    private int ChooseTop(int rows)
    {
        var topOfLastPage = Math.Max(0, _model.Count - rows);
        if (IsAtStart || IsAtEnd)
        {
            return IsAtEnd ? topOfLastPage : 0;
        }

        var withSelectionLast = _model.Selected - rows + 1;
        var withSelectionFirst = Math.Max(0, _model.Selected);
        var top = Math.Clamp(_model.Top, withSelectionLast, withSelectionFirst);
        return Math.Clamp(top, 0, topOfLastPage);
    }

    /// <summary>Finds the changed rows and redraws only those, because drawing a cell is much
    /// slower than writing its text.</summary>
    private void UpdateChangedRows(int rows)
    {
        var layout = default(HashCode);
        layout.Add(_look());
        layout.Add(_model.Top);
        layout.Add(_model.Count);
        layout.Add(_model.Query);
        layout.Add(Viewport.Size);
        layout.AddBytes(MemoryMarshal.AsBytes(_widths.AsSpan()));
        var hash = layout.ToHashCode();
        var isLayoutChanged = hash != _layoutHash || _rows.Length != rows;
        var redrawsAll = isLayoutChanged || NeedsDraw;
        _layoutHash = hash;
        if (_rows.Length != rows)
        {
            _rows = new Row?[rows];
            _rowHashes = new int[rows];
        }

        _changedRows.Clear();
        for (var i = 0; i < rows; i++)
        {
            var place = _model.Top + i;
            var rowHash = place < _model.Count ? HashOf(place) : 0;
            if (isLayoutChanged || _rowHashes[i] != rowHash)
            {
                _rowHashes[i] = rowHash;
                _rows[i] = place < _model.Count ? BuildRow(place) : null;
                _changedRows.Add(i);
            }
        }

        if (redrawsAll || _changedRows.Count > 0)
        {
            SetNeedsDraw();
        }

        if (redrawsAll)
        {
            RedrawAll();
        }
    }

    private int HashOf(int place)
    {
        var hash = default(HashCode);
        hash.Add(LookOf(place));
        hash.Add(_model.ProblemToneOf(place));
        hash.Add(_model.IsMarked(place));

        // An id is cut differently once there is another to tell it from.
        hash.Add(_model.Count > 1);
        for (var column = 0; column < _widths.Length; column++)
        {
            if (_widths[column] > 0)
            {
                _line.Room = _widths[column];
                _model.Write(place, column, _line.Clear());
                _line.AddTo(ref hash);
            }
        }

        return hash.ToHashCode();
    }

    private Row BuildRow(int place)
    {
        var look = LookOf(place);
        var sign = " ";
        if (look != RowLook.Normal)
        {
            sign = _model.IsMarked(place) ? ThemeMarks.Marked : "▸";
        }

        var cells = new ToneText[_widths.Length + 1];
        var problemTone = _model.ProblemToneOf(place);
        cells[SignColumn] = new(sign, Colour(Plain, problemTone));

        // A wide cell may also use the empty cells that follow it, so those are built first.
        var emptyAfter = 0;
        for (var column = _widths.Length - 1; column >= 0; column--)
        {
            var width = _widths[column];
            _line.Room = width;
            _model.Write(place, column, _line.Clear());
            var cell = _line.Finish();
            if (_columns[column].HasShortNames)
            {
                cell = cell.Change(ShortNames.Of);
            }

            var isId = _columns[column] is { IsId: true } or { HasShortNames: true, IsWide: false };
            var room = _columns[column].IsWide ? width + emptyAfter : width;
            var fitted = isId ? IdText.FitAmong(cell.Text, room, FirstCellsOf(column)) : cell.Text;
            var text = TextColumns.Fit(fitted, room);
            if (width > 0)
            {
                emptyAfter = text is "" ? emptyAfter + width + 1 : 0;
            }

            var runs = cell.Runs.Length > 0 ? cell.Runs : Plain;
            cells[ScreenColumnOf(column)] = new(text, Colour(runs, problemTone));
        }

        return new(look, cells);
    }

    private IEnumerable<string> FirstCellsOf(int column)
    {
        for (var place = 0; place < Math.Min(_model.Count, IdText.OthersMax); place++)
        {
            _model.Write(place, column, _line.Clear());
            yield return _line.ToString();
        }
    }

    /// <summary>Colours a whole row with a problem, except for its bars.</summary>
    private static TextRun[] Colour(TextRun[] runs, Tone problemTone)
    {
        if (problemTone == Tone.Text)
        {
            return runs;
        }

        static bool IsBar(TextRun run) => run.RowLook is not null;
        return Array.ConvertAll(runs, run => IsBar(run) ? run : run with { Tone = problemTone });
    }

    private void DrawTitles()
    {
        var titleStyle = _look()[Tone.Dim];
        foreach (var (column, x, width, gap) in ColumnPositions())
        {
            Move(x, 0);
            SetAttribute(titleStyle);
            var title = TitleOf(column, width, gap);
            var overhang = Math.Max(0, TextColumns.Of(title) - width);
            AddStr(Pad(title, column, width, gap - overhang).Text);
        }
    }

    /// <summary>The mark of the sorted column may take the gap after it, and is never cut.
    /// </summary>
    private string TitleOf(int column, int width, int gap)
    {
        if (column == SignColumn)
        {
            return "";
        }

        var modelColumn = ModelColumnOf(column);
        var title = _columns[modelColumn].Title;
        if (modelColumn != _model.Query.SortColumn)
        {
            return TextColumns.Fit(title, width);
        }

        var mark = _model.Query.IsDescending ? "▼" : "▲";
        return TextColumns.Fit(title, gap > 0 ? width : width - 1) + mark;
    }

    private void DrawRow(int row)
    {
        var y = row + _titleRows;
        if (_rows[row] is not { } shown)
        {
            Move(0, y);
            SetAttribute(GetAttributeForRole(VisualRole.Normal));
            AddStr(new string(' ', Viewport.Width));
            return;
        }

        // From the right, so that an empty cell does not erase the text that reaches into it.
        foreach (var (column, x, width, gap) in ColumnPositions().Reverse())
        {
            var cell = shown.Cells[column];
            var (text, start) = Pad(cell.Text, column, width, gap);
            Move(x, y);
            this.DrawRuns(text, cell.Runs, _look(), shown.Look, start);
        }
    }

    private IEnumerable<(int Column, int X, int Width, int Gap)> ColumnPositions()
    {
        var x = 0;
        var lastModelColumn = Array.FindLastIndex(_widths, width => width > 0);
        var lastColumn = ScreenColumnOf(lastModelColumn);
        for (var column = 0; column <= lastColumn; column++)
        {
            var width = column == SignColumn ? 1 : _widths[ModelColumnOf(column)];
            if (width > 0)
            {
                var restOfRow = Math.Max(0, Viewport.Width - x - width);
                var gap = column == lastColumn ? restOfRow : 1;
                yield return (column, x, width, gap);
                x += width + 1;
            }
        }
    }

    private (string Text, int Start) Pad(string text, int column, int width, int gap)
    {
        var spaces = Math.Max(0, width - TextColumns.Of(text));
        if (column > SignColumn && _columns[ModelColumnOf(column)].IsRight)
        {
            return (new string(' ', spaces) + text + new string(' ', gap), spaces);
        }

        return (text + new string(' ', spaces + gap), 0);
    }

    private RowLook LookOf(int place)
    {
        if (IsActive && place == _model.Selected)
        {
            return _model.ProblemToneOf(place) == Tone.Text ? RowLook.Selected : RowLook.Alarm;
        }

        return _model.IsMarked(place) ? RowLook.Marked : RowLook.Normal;
    }

    private sealed record Row(RowLook Look, ToneText[] Cells);
}
