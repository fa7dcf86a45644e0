namespace MesosMock.Tests.Console;

/// <summary>A list of two hundred thousand rows: the work per key press or frame is bounded by the
/// number of rows on the screen.</summary>
public sealed class LargeListTests
{
    private const int Rows = 200_000;
    private const int ScreenRows = 40;

    private readonly TableModel<int> _model;

    private readonly TextLine _line = new();
    private int _written;
    private int _named;

    public LargeListTests()
    {
        TableColumn<int>[] columns =
        [
            new("ID", 12, (row, line) =>
            {
                Interlocked.Increment(ref _written);
                line.Add("task-").Add(row);
            }),
            new("REST", 6, (row, line) => line.Add(row % 7))
            {
                Compare = (one, two) => (one % 7).CompareTo(two % 7),
            },
        ];
        _model = new(columns, row =>
        {
            Interlocked.Increment(ref _named);
            return new($"{row}");
        });
    }

    [Fact]
    public async Task Scrolling_and_drawing_a_large_table_process_only_the_visible_rows()
    {
        await FillAsync();
        foreach (var key in (string[])["PgDn", "End", "Up"])
        {
            _written = 0;
            _named = 0;
            var moves = KeyBinding.CreateMoves(() => _model, (place, _) => _model.Select(place));
            moves.Single(move => move.Keys.Split(' ').Contains(key)).Run(new(TimeProvider.System));
            Draw();

            Assert.InRange(_written, 1, ScreenRows);
            Assert.InRange(_named, 0, ScreenRows);
        }
    }

    [Fact]
    public async Task A_large_list_is_filtered_and_sorted_in_the_background()
    {
        await FillAsync();
        _written = 0;
        _named = 0;
        _model.Ask(new TableQuery("task-19999", SortColumn: 1));
        Assert.True(_model.IsWorking);
        Assert.Equal(Rows, _model.Count);

        await _model.Work;
        Draw();

        Assert.Equal(11, _model.Count);
    }

    [Fact]
    public async Task Updating_a_large_console_table_with_unchanged_rows_does_no_work()
    {
        var rows = await FillAsync();
        _written = 0;
        _named = 0;

        _model.Update(rows);

        Assert.False(_model.IsWorking);
        Assert.Equal((0, 0), (_written, _named));
    }

    private async Task<int[]> FillAsync()
    {
        int[] rows = [.. Enumerable.Range(0, Rows)];
        _model.Update(rows);
        await _model.Work;
        Draw();
        return rows;
    }

    private void Draw()
    {
        _model.Synchronize();
        _model.PageSize = ScreenRows;
        var top = Math.Clamp(_model.Selected, 0, Math.Max(0, _model.Count - ScreenRows));
        for (var place = top; place < Math.Min(_model.Count, top + ScreenRows); place++)
        {
            _model.Write(place, 0, _line.Clear());
            _model.IsMarked(place);
        }
    }
}
