namespace MesosMock.Console.Data;

/// <summary>Distributes the width of a table among its columns.</summary>
internal static class ColumnLayout
{
    private const int WideMin = 10;

    /// <summary>Chooses the columns to show, and gives the remaining width to the wide one. Hidden
    /// columns get width 0.</summary>
    public static int[] Arrange(
        IReadOnlyList<TableColumn> columns, Func<int, bool> isHidden, int width)
    {
        List<int> kept = [.. Enumerable.Range(0, columns.Count).Where(place => !isHidden(place))];
        while (kept.Count > 1 && TotalWidth() > width)
        {
            // Narrow the columns before an important one is dropped.
            var leastImportant = kept.Max(place => columns[place].Priority);
            var slack = kept.Sum(place => SlackOf(columns[place]));
            var areAllImportant = leastImportant == 0;
            if (areAllImportant && TotalWidth() - slack <= width)
            {
                break;
            }

            var dropped = kept.FindLastIndex(place => columns[place].Priority == leastImportant);
            kept.RemoveAt(dropped);
        }

        var widths = new int[columns.Count];
        var spare = width - TotalWidth();
        var narrow = kept.Where(place => !columns[place].IsWide);
        var wide = kept.Where(place => columns[place].IsWide);
        foreach (var place in narrow.Concat(wide))
        {
            var column = columns[place];
            var columnWidth = column.Width;
            if (spare < 0)
            {
                var missing = -spare;
                var shrinkage = Math.Min(missing, SlackOf(column));
                columnWidth -= shrinkage;
                spare += shrinkage;
            }
            else if (column.IsWide)
            {
                var growth = Math.Min(spare, column.GrowthMax);
                columnWidth += growth;
                spare -= growth;
            }

            widths[place] = Math.Min(columnWidth, Math.Max(1, width));
        }

        return widths;

        // One space separates two columns.
        int TotalWidth() => kept.Sum(place => columns[place].Width + 1) - 1;
    }

    /// <summary>How much narrower a column can get.</summary>
    private static int SlackOf(TableColumn column)
    {
        var defaultMin = column.IsWide ? WideMin : column.Width;
        var widthMin = column.WidthMin ?? defaultMin;
        return Math.Max(0, column.Width - widthMin);
    }
}
