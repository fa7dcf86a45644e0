namespace MesosMock.Tests.Console;

/// <summary>The model behind the console's lists, at any length.</summary>
public sealed class TableModelTests
{
    private static readonly TableColumn<int>[] Columns =
    [
        new("ID", 8, (row, line) => line.Add("row-").Add(row)),
        new("REST", 4, (row, line) => line.Add(row % 7))
        {
            Compare = (one, two) => (one % 7).CompareTo(two % 7),
        },
    ];

    private readonly TableModel<int> _table;

    public TableModelTests() => _table = new(Columns, row => new($"{row}"));

    [Fact]
    public void The_selected_table_row_stays_selected_when_rows_are_inserted_above_it()
    {
        _table.Update([3, 5, 8]);
        _table.Select(1);

        _table.Update([1, 2, 3, 5, 8]);

        Assert.True(_table.TrySelected(out var row));
        Assert.Equal((5, 3), (row, _table.Selected));
    }

    [Theory]
    [InlineData("row-1", "1 10 11 12")]
    [InlineData("row-1 !11", "1 10 12")]
    [InlineData("rest:4", "4 11")]
    [InlineData("id:=row-1", "1")]
    [InlineData("", "0 1 2 3 4 5 6 7 8 9 10 11 12")]
    public void The_search_text_of_a_table_accepts_words_exclusions_and_column_terms(
        string filter, string expected)
    {
        _table.Update([.. Enumerable.Range(0, 13)]);

        _table.Ask(new TableQuery(filter));

        Assert.Equal(expected, string.Join(' ', Shown()));
    }

    [Fact]
    public void Equal_rows_keep_their_order_when_sorted()
    {
        _table.Update([.. Enumerable.Range(0, 10)]);

        _table.Ask(new TableQuery("", SortColumn: 1, IsDescending: true));

        Assert.Equal([6, 5, 4, 3, 2, 9, 1, 8, 0, 7], Shown());
    }

    [Fact]
    public async Task A_large_table_keeps_its_old_order_while_it_is_sorted_in_the_background()
    {
        int[] rows = [.. Enumerable.Range(0, 200_000)];
        _table.Update(rows);
        await _table.Work;
        _table.Synchronize();
        _table.Ask(new TableQuery("", SortColumn: 1));

        Assert.Equal((200_000, 0), (_table.Count, _table.RowAt(0)));
        await _table.Work;
        _table.Synchronize();

        Assert.Equal((0, 7), (_table.RowAt(0), _table.RowAt(1)));
        Assert.False(_table.IsWorking);
        Assert.True(_table.TakeCost() > TimeSpan.Zero);
        Assert.Equal(TimeSpan.Zero, _table.TakeCost());
    }

    [Fact]
    public void A_marked_table_row_stays_marked_when_a_search_hides_it()
    {
        _table.Update([1, 2, 3]);
        _table.ToggleMark();
        _table.Ask(new TableQuery("row-3"));

        Assert.Equal([1], _table.Targets());
    }

    [Fact]
    public void A_removed_table_row_stays_listed_while_the_cursor_is_on_it()
    {
        _table.Update([7, 8, 9]);
        _table.Select(1);

        _table.Update([7, 9]);
        _table.Update([6, 7, 9]);
        Assert.Equal([8], _table.Targets());
        Assert.Equal([6, 7, 8, 9], Shown().Order());

        _table.Select(_table.Count - 1);
        Assert.Equal([9], _table.Targets());
        Assert.Equal([6, 7, 9], Shown());
    }

    [Fact]
    public void A_selected_table_row_that_is_removed_and_added_again_is_listed_once()
    {
        _table.Update([7, 8, 9]);
        _table.Update([8, 9]);

        _table.Update([8, 7, 9]);

        Assert.Equal([8, 7, 9], Shown());
        Assert.Equal([7], _table.Targets());
    }

    [Fact]
    public void If_all_marked_table_rows_are_removed_the_table_reports_the_marks_as_lost()
    {
        _table.Update([1, 2, 3]);
        _table.ToggleMark();
        _table.Select(1);

        _table.Update([2, 3]);

        Assert.Equal((0, true), (_table.Marks, _table.HasLostMarks));
    }

    [Fact]
    public void Marking_a_range_of_table_rows_starts_at_the_marked_row_even_if_it_moved()
    {
        _table.Update([1, 2, 3, 4]);
        _table.Select(1);
        _table.ToggleMark();
        _table.Update([2, 3, 4]);
        _table.Select(1);

        _table.MarkRange();

        Assert.Equal([2, 3], _table.Targets());
    }

    [Fact]
    public void A_table_keeps_its_selection_through_a_search_that_matches_nothing()
    {
        _table.Update([1, 2, 3]);
        _table.Select(2);

        _table.Ask(new TableQuery("nothing"));
        _table.Ask(new TableQuery());

        Assert.Equal([3], _table.Targets());
    }

    [Theory]
    [InlineData("row-1", 1)]
    [InlineData("row-1 rest:1", 1)]
    [InlineData("rest:4", 4)]
    [InlineData("row-19", 19)]
    public void A_new_table_search_selects_the_row_that_it_names_or_else_the_first_row(
        string filter, int expected)
    {
        _table.Update([.. Enumerable.Range(0, 200)]);
        _table.Select(198);
        _table.Top = 190;

        _table.Ask(new TableQuery(filter));

        Assert.Equal([expected], _table.Targets());
        Assert.Equal(0, _table.Top);
    }

    [Fact]
    public async Task A_table_row_selected_during_a_background_sort_stays_selected()
    {
        _table.Update([.. Enumerable.Range(0, 10_000)]);
        await _table.Work;
        _table.Synchronize();
        _table.Ask(new TableQuery("", SortColumn: 1, IsDescending: true));
        _table.Select(20);

        await _table.Work;
        _table.Synchronize();

        Assert.Equal([20], _table.Targets());
    }

    private IEnumerable<int> Shown() => Enumerable.Range(0, _table.Count).Select(_table.RowAt);
}
