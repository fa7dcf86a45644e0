namespace MesosMock.Console.Data;

/// <summary>Layout of a column; its width is in characters.</summary>
internal abstract record TableColumn(string Title, int Width)
{
    public bool IsRight { get; init; }

    /// <summary>Whether the column gets the remaining width; at most one does.</summary>
    public bool IsWide { get; init; }

    /// <summary>Maximum growth of a wide column, so that the columns after short texts stay
    /// close.</summary>
    public int GrowthMax { get; init; } = int.MaxValue;

    /// <summary>Minimum width in a narrow terminal; null for the default.</summary>
    public int? WidthMin { get; init; }

    /// <summary>Whether this is the ID column: shortened in its middle on the screen, but complete
    /// in exported files.</summary>
    public bool IsId { get; init; }

    /// <summary>Whether the screen shows short names for the IDs in this column. Files get the IDs,
    /// and filters match both.</summary>
    public bool HasShortNames { get; init; }

    /// <summary>Whether filters match short names although the screen shows the IDs.</summary>
    public bool HasWholeIds { get; init; }

    /// <summary>Whether the column is hidden until the user asks for it.</summary>
    public bool IsHiddenAtFirst { get; init; }

    /// <summary>Whether the column is about another object than the row. Files leave it out, and
    /// plain words of a filter do not search it.</summary>
    public bool IsOfOtherObject { get; init; }

    /// <summary>In a narrow terminal, columns with the highest priority number are hidden first; 0
    /// is never hidden.</summary>
    public int Priority { get; init; }

    /// <summary>The column's title in exported files, which contain its numeric value if it has
    /// one; null for the normal title.</summary>
    public string? FileTitle { get; init; }

    /// <summary>Whether the numbers are milliseconds, so that filters accept durations.</summary>
    public bool IsDuration { get; init; }
}

internal sealed record TableColumn<TRow>(string Title, int Width, Action<TRow, TextLine> Write)
    : TableColumn(Title, Width)
{
    /// <summary>Writes the cell on the screen, if that differs from what filters and files get.
    /// </summary>
    public Action<TRow, TextLine>? WriteShown { get; init; }

    /// <summary>Whether filters and copied lines also take the cell on the screen.</summary>
    public bool SearchesShown { get; init; }

    /// <summary>How to sort rows by this column. Default: by number, or else by text.</summary>
    public Comparison<TRow>? Compare
    {
        get
        {
            if (field is null && Number is { } number)
            {
                return (left, right) => number(left).CompareTo(number(right));
            }

            return field;
        }

        init;
    }

    /// <summary>The attributes behind the text, which a filter such as <c>rack:r5</c> searches by
    /// their names; null for none.</summary>
    public Func<TRow, KeyValuePair<string, string>[]>? Attributes { get; init; }

    /// <summary>The tasks behind the text, which a filter finds by name, id or label; null for
    /// none.</summary>
    public Func<TRow, IReadOnlyList<TaskLabel>>? Tasks { get; init; }

    /// <summary>The number behind the text, for filters such as <c>size:&gt;10k</c>; null for
    /// none.</summary>
    public Func<TRow, double>? Number { get; init; }
}

/// <summary>Search text and sort order of a table.</summary>
/// <param name="Filter">
/// Words that a row must contain. <c>!</c> in front excludes a word; <c>title:</c> in front
/// searches one column only. There, <c>&gt;10k</c> and <c>&lt;5</c> compare numbers, and
/// <c>=web-1</c> matches the whole text.
/// </param>
/// <param name="SortColumn">Index of a column; -1 for the default order.</param>
/// <param name="IsDescending">Whether the largest value comes first.</param>
internal sealed record TableQuery(
    string Filter = "", int SortColumn = -1, bool IsDescending = false);

/// <summary>Identifies a row across snapshots and in actions. The framework is empty where IDs are
/// unique without it.</summary>
internal readonly record struct TargetKey(string Id, string Framework = "");
