using System.Diagnostics;

namespace MesosMock.Console.Data;

/// <summary>The interface through which a table is drawn, independent of the row type.</summary>
internal interface ITableModel
{
    IReadOnlyList<TableColumn> ShownColumns { get; }

    TableQuery Query { get; }

    int Count { get; }

    int Selected { get; }

    /// <summary>First visible row; drawing keeps it in range.</summary>
    int Top { get; set; }

    /// <summary>Number of visible rows when the table was last drawn.</summary>
    int PageSize { get; set; }

    bool IsHidden(int column);

    bool IsMarked(int place);

    /// <summary>The tone of a row with a problem; <see cref="Tone.Text"/> for others.</summary>
    Tone ProblemToneOf(int place) => Tone.Text;

    void Write(int place, int column, TextLine line);

    void Select(int place);

    /// <summary>Applies the results of background work; call it before drawing.</summary>
    void Synchronize();
}

/// <summary>Rows, selection and marks of a table. Large tables are filtered and sorted in the
/// background; the old rows stay until that is done.</summary>
internal sealed class TableModel<TRow>(
    IReadOnlyList<TableColumn<TRow>> columns, Func<TRow, TargetKey> keyOf) : ITableModel
{
    /// <summary>Tables with more rows than this are filtered and sorted in the
    /// background.</summary>
    public const int RowsAtOnceMax = 5_000;

    private readonly HashSet<TargetKey> _marks = [];
    private readonly HashSet<int> _hidden =
        [.. Enumerable.Range(0, columns.Count).Where(place => columns[place].IsHiddenAtFirst)];

    private IReadOnlyList<TRow> _rows = [];
    private TableIndex<TRow> _index = TableIndex<TRow>.Build([], columns, new TableQuery());
    private Task<Outcome>? _work;
    private bool _isStale;
    private TargetKey? _selectedKey;
    private TargetKey? _wantedKey;
    private TargetKey? _markedLast;
    private TimeSpan _cost;

    /// <summary>Other columns to show temporarily; filter and sorting still use the normal
    /// ones.</summary>
    public IReadOnlyList<TableColumn<TRow>>? OtherColumns { get; set; }

    public IReadOnlyList<TableColumn> ShownColumns => OtherColumns ?? columns;

    public TableQuery Query { get; private set; } = new();

    public int Count => _index.Count;

    public int Total => _rows.Count;

    /// <summary>Whether the selected row is still listed only because it is selected.</summary>
    public bool IsKeeping => _index.Kept is not null;

    /// <summary>Finds the current version of a row that has left the list.</summary>
    public Func<TRow, TRow> FindNewest { get; init; } = row => row;

    public Func<TRow, Tone> FindProblemTone { get; init; } = _ => Tone.Text;

    /// <summary>The order without a sorted column; null for that of the rows.</summary>
    public Comparison<TRow>? UsualOrder { get; init; }

    public int Selected { get; private set; }

    /// <summary>Whether the user's latest selection was the bottom row; initially true. Later
    /// changes of the rows do not affect it.</summary>
    public bool IsAtEnd { get; private set; } = true;

    /// <summary>Whether all marked rows have disappeared, and the user has not been notified. An
    /// action that was meant for them would then hit the selected row.</summary>
    public bool HasLostMarks { get; set; }

    public int Top { get; set; }

    public int PageSize { get; set; } = 1;

    public string FilterProblem { get; private set; } = "";

    public int Marks => _marks.Count;

    /// <summary>Number of marked rows that the filter hides. Checks every row.</summary>
    public int HiddenMarks
    {
        get
        {
            if (Marks == 0)
            {
                return 0;
            }

            var shown = Enumerable.Range(0, Count).Count(i => IsMarked(_index[i]));
            return Marks - shown;
        }
    }

    public bool IsWorking => _work is not null;

    /// <summary>The background filtering and sorting; completed if none is running.</summary>
    public Task Work => _work ?? Task.CompletedTask;

    public TRow RowAt(int place) => _index[place];

    public bool IsHidden(int column) => OtherColumns is null && _hidden.Contains(column);

    public bool IsMarked(int place) => IsMarked(_index[place]);

    public Tone ProblemToneOf(int place) => FindProblemTone(_index[place]);

    public void Write(int place, int column, TextLine line)
    {
        var shown = (OtherColumns ?? columns)[column];
        var write = shown.WriteShown ?? shown.Write;
        write(_index[place], line);
    }

    public void ToggleHidden(int column)
    {
        var isAlwaysShown = column == 0 && !columns[0].IsHiddenAtFirst;
        if (isAlwaysShown)
        {
            return;
        }

        if (!_hidden.Remove(column))
        {
            _hidden.Add(column);
        }
    }

    public bool IsMarked(TRow row) => _marks.Count > 0 && _marks.Contains(keyOf(row));

    /// <summary>Returns the selected row; false if no row is shown.</summary>
    public bool TrySelected(out TRow row)
    {
        if (Count == 0)
        {
            row = default!; // Callers do not read the row after false.
            return false;
        }

        row = _index[Selected];
        return true;
    }

    /// <summary>The marked rows that still exist, or the selected row if none is marked.</summary>
    public IReadOnlyList<TRow> Targets()
    {
        if (_marks.Count > 0)
        {
            return [.. _rows.Where(row => _marks.Contains(keyOf(row)))];
        }

        return TrySelected(out var row) ? [row] : [];
    }

    /// <summary>Replaces the table's rows. Passing the same list object means that they are
    /// unchanged.</summary>
    public void Update(IReadOnlyList<TRow> rows)
    {
        if (!ReferenceEquals(rows, _rows))
        {
            _rows = rows;
            Refresh();
        }
    }

    public void Ask(TableQuery query)
    {
        if (query.Filter != Query.Filter)
        {
            FilterProblem = new TableFilter<TRow>(columns, query.Filter).Problem;
        }

        Query = query;
        _wantedKey = null;
        Refresh();
    }

    public void Synchronize()
    {
        if (_work is { IsCompleted: true } work)
        {
            _work = null;
            var outcome = work.GetAwaiter().GetResult();
            _cost = outcome.Cost;
            Accept(outcome);
            if (_isStale)
            {
                Refresh();
            }

            if (_wantedKey is { } wanted)
            {
                SelectKey(wanted);
            }
        }
    }

    /// <summary>Selects a row if it is listed, now or after the background work.</summary>
    public void SelectKey(TargetKey key)
    {
        _wantedKey = IsWorking ? key : null;
        var place = PlaceOf(_index, key, Selected);
        if (IsAt(_index, place, key))
        {
            var hasLostMarks = HasLostMarks;
            Select(place);
            HasLostMarks = hasLostMarks;
        }
    }

    /// <summary>Time that background work took since the last call.</summary>
    public TimeSpan TakeCost()
    {
        var cost = _cost;
        _cost = TimeSpan.Zero;
        return cost;
    }

    /// <summary>Selects a row at the user's request; does nothing without rows.</summary>
    public void Select(int place)
    {
        if (Count > 0)
        {
            place = Math.Clamp(place, 0, Count - 1);
            _wantedKey = null;
            IsAtEnd = place == Count - 1;
            HasLostMarks = false;
            if (_index.Kept is { Place: var kept } && kept != place)
            {
                _index = _index.With(kept: null);
                if (place > kept)
                {
                    place--;
                }
            }

            MoveSelection(place);
        }
    }

    /// <summary>Removes a row that is only still listed because it is selected.</summary>
    public void Release()
    {
        if (IsKeeping)
        {
            _index = _index.With(kept: null);
            MoveSelection(Selected);
        }
    }

    public void ToggleMark()
    {
        if (TrySelected(out var row))
        {
            _markedLast = keyOf(row);
            if (!_marks.Remove(keyOf(row)))
            {
                _marks.Add(keyOf(row));
            }
        }
    }

    /// <summary>Marks all rows between the last marked one and the selected one.</summary>
    public void MarkRange()
    {
        var from = PlaceOf(_index, _markedLast, Selected);
        var first = Math.Min(from, Selected);
        var last = Math.Max(from, Selected);
        for (var i = first; i <= last && i < Count; i++)
        {
            _marks.Add(keyOf(_index[i]));
        }

        _markedLast = _selectedKey;
    }

    public void MarkShown()
    {
        for (var i = 0; i < Count; i++)
        {
            _marks.Add(keyOf(_index[i]));
        }
    }

    public void ClearMarks() => _marks.Clear();

    private void Refresh()
    {
        if (_work is not null)
        {
            _isStale = true;
            return;
        }

        _isStale = false;
        var rows = _rows;
        var query = Query;
        var key = _selectedKey;
        var place = Selected;
        var isNewFilter = query.Filter != _index.Query.Filter;
        HashSet<TargetKey> unmatchedMarks = [.. _marks];
        if (rows.Count <= RowsAtOnceMax)
        {
            Accept(BuildIndex());
        }
        else
        {
            _work = Task.Run(BuildIndex);
        }

        Outcome BuildIndex()
        {
            var start = Stopwatch.GetTimestamp();
            var index = TableIndex<TRow>.Build(rows, columns, query, UsualOrder);
            RemoveKeysOf(rows, unmatchedMarks);
            var newPlace = PlaceOf(index, key, place);
            var exactMatch = isNewFilter ? index.FindExactMatch(columns) : null;
            var cost = Stopwatch.GetElapsedTime(start);
            return new Outcome(index, key, newPlace, exactMatch, unmatchedMarks, cost)
            {
                IsNewFilter = isNewFilter,
            };
        }
    }

    private void RemoveKeysOf(IReadOnlyList<TRow> rows, HashSet<TargetKey> keys)
    {
        for (var i = 0; i < rows.Count && keys.Count > 0; i++)
        {
            keys.Remove(keyOf(rows[i]));
        }
    }

    private void Accept(Outcome outcome)
    {
        var previousIndex = _index;
        _index = outcome.Index;
        if (_marks.Overlaps(outcome.VanishedMarks))
        {
            _marks.ExceptWith(outcome.VanishedMarks);
            HasLostMarks = _marks.Count == 0;
        }

        if (_selectedKey is not { } key)
        {
            MoveSelection(Selected);
            return;
        }

        // The user may have selected another row in the meantime.
        var isSameSelection = key == outcome.SelectedKey;
        if (isSameSelection && outcome.ExactMatch is { } exactMatch)
        {
            Top = 0;
            MoveSelection(exactMatch);
            return;
        }

        var place = isSameSelection ? outcome.SelectedPlace : PlaceOf(_index, key, Selected);
        var isStillListed = IsAt(_index, place, key);
        if (isStillListed)
        {
            // The list scrolls with the row, so the row stays on the same line of the screen. A
            // list that shows its start keeps showing it.
            Top += Top > 0 ? place - Selected : 0;
            Selected = place;
        }
        else if (outcome.IsNewFilter)
        {
            Top = 0;
            MoveSelection(outcome.ExactMatch ?? 0);
        }
        else if (previousIndex.Count > 0 && previousIndex.Query == _index.Query)
        {
            var keptPlace = Keep(previousIndex[Selected]);
            MoveSelection(keptPlace);
        }
        else
        {
            MoveSelection(Selected);
        }
    }

    /// <summary>Keeps showing the selected row after it has left the list, unless the list has a
    /// successor for it.</summary>
    /// <returns>The row's position.</returns>
    private int Keep(TRow row)
    {
        var newest = FindNewest(row);
        var key = keyOf(newest);
        var isSameRow = key == keyOf(row);
        var listedPlace = isSameRow ? Selected : PlaceOf(_index, key, Selected);
        if (IsAt(_index, listedPlace, key))
        {
            return listedPlace;
        }

        var keptPlace = Math.Min(Selected, Count);
        _index = _index.With(kept: (newest, keptPlace));
        return keptPlace;
    }

    /// <summary>Moves the selection. If there are no rows, remembers the selected row, which may
    /// return.</summary>
    private void MoveSelection(int place)
    {
        Selected = Math.Clamp(place, 0, Math.Max(0, Count - 1));
        if (Count > 0)
        {
            _selectedKey = keyOf(_index[Selected]);
        }
    }

    /// <summary>New position of a row, or its old position if it disappeared.</summary>
    private int PlaceOf(TableIndex<TRow> index, TargetKey? wanted, int place)
    {
        if (wanted is { } key && !IsAt(index, place, key))
        {
            for (var i = 0; i < index.Count; i++)
            {
                if (IsAt(index, i, key))
                {
                    return i;
                }
            }
        }

        return place;
    }

    private bool IsAt(TableIndex<TRow> index, int place, TargetKey key) =>
        place < index.Count && keyOf(index[place]) == key;

    /// <summary>
    /// Result of filtering and sorting: the new positions of the row that was selected when the
    /// work began, and of the row that a new filter names exactly (null for none).
    /// </summary>
    private sealed record Outcome(
        TableIndex<TRow> Index,
        TargetKey? SelectedKey,
        int SelectedPlace,
        int? ExactMatch,
        HashSet<TargetKey> VanishedMarks,
        TimeSpan Cost)
    {
        public bool IsNewFilter { get; init; }
    }
}
