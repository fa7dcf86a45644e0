namespace MesosMock.Console.Data;

/// <summary>The filtered and sorted rows of a table. Immutable.</summary>
internal sealed class TableIndex<TRow>
{
    // Indexes of the rows; null for all rows in their order, which saves memory.
    private readonly int[]? _order;

    private TableIndex(IReadOnlyList<TRow> rows, TableQuery query, int[]? order)
    {
        Rows = rows;
        Query = query;
        _order = order;
    }

    public IReadOnlyList<TRow> Rows { get; }

    public TableQuery Query { get; }

    /// <summary>A row that is still shown although it has left the list, and its position; null for
    /// none.</summary>
    public (TRow Row, int Place)? Kept { get; private init; }

    public int Count
    {
        get
        {
            var listed = _order?.Length ?? Rows.Count;
            return Kept is null ? listed : listed + 1;
        }
    }

    public TRow this[int place]
    {
        get
        {
            if (Kept is not { } kept || place < kept.Place)
            {
                return Listed(place);
            }

            if (place == kept.Place)
            {
                return kept.Row;
            }

            return Listed(place - 1);
        }
    }

    /// <summary>A copy with another row that stays shown after it has left the list; null for no
    /// such row.</summary>
    public TableIndex<TRow> With((TRow Row, int Place)? kept) =>
        new(Rows, Query, _order) { Kept = kept };

    public static TableIndex<TRow> Build(
        IReadOnlyList<TRow> rows,
        IReadOnlyList<TableColumn<TRow>> columns,
        TableQuery query,
        Comparison<TRow>? usualOrder = null)
    {
        var isSorted = query.SortColumn >= 0 && query.SortColumn < columns.Count;
        var filter = new TableFilter<TRow>(columns, query.Filter);
        if (filter.IsEmpty && !isSorted && usualOrder is null)
        {
            return new(rows, query, order: null);
        }

        var order = new int[rows.Count];
        var count = 0;
        for (var i = 0; i < order.Length; i++)
        {
            if (filter.Matches(rows[i]))
            {
                order[count] = i;
                count++;
            }
        }

        Array.Resize(ref order, count);
        if (isSorted)
        {
            Sort(order, rows, columns[query.SortColumn], query.IsDescending);
        }
        else if (usualOrder is not null)
        {
            Sort(order, rows, usualOrder, sign: 1);
        }

        return new(rows, query, order);
    }

    /// <summary>Position of the row whose first column equals the filter; null if there is
    /// none.</summary>
    public int? FindExactMatch(IReadOnlyList<TableColumn<TRow>> columns)
    {
        if (Query.Filter.Length == 0)
        {
            return null;
        }

        var exact = new TableFilter<TRow>(columns, $"{columns[0].Title}:={Query.Filter}");
        for (var i = 0; i < Count; i++)
        {
            if (exact.Matches(this[i]))
            {
                return i;
            }
        }

        return null;
    }

    private TRow Listed(int place) => _order is null ? Rows[place] : Rows[_order[place]];

    private static void Sort(
        int[] order, IReadOnlyList<TRow> rows, TableColumn<TRow> column, bool isDescending)
    {
        var sign = isDescending ? -1 : 1;
        if (column.Compare is { } compare)
        {
            Sort(order, rows, compare, sign);
            return;
        }

        var line = new TextLine();
        var texts = Array.ConvertAll(order, i =>
        {
            column.Write(rows[i], line.Clear());
            return (Text: ThemeMarks.ToPlain(line.ToString()), Place: i);
        });
        var byText = Comparer<(string Text, int Place)>.Create((left, right) =>
        {
            var comparison = sign * NameOrder.Compare(left.Text, right.Text);
            return comparison != 0 ? comparison : left.Place.CompareTo(right.Place);
        });
        Array.Sort(texts, order, byText);
    }

    private static void Sort(
        int[] order, IReadOnlyList<TRow> rows, Comparison<TRow> compare, int sign)
    {
        // The indexer of a list in parts searches for the part.
        TRow[] all = [.. rows];
        Array.Sort(order, (left, right) =>
        {
            var comparison = sign * compare(all[left], all[right]);
            return comparison != 0 ? comparison : left.CompareTo(right);
        });
    }
}
