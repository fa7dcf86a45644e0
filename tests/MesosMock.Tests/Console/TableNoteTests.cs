namespace MesosMock.Tests.Console;

/// <summary>Tests the notes in the border of a console list when space is tight.</summary>
public sealed class TableNoteTests
{
    [Theory]
    [InlineData(59, "11 of 100 · /row-1 !row-2 · following ▼")]
    [InlineData(35, "11 of 100 · /row-1 !… · following ▼")]
    [InlineData(22, "11 of 100 · /row-1 !r…")]
    [InlineData(15, "11 of 100 · /r…")]
    public void A_narrow_table_caption_truncates_the_search_text_but_never_hides_it(
        int room, string expected)
    {
        var model = new TableModel<int>(
            [new("ID", 8, (row, line) => line.Add("row-").Add(row))],
            row => new($"{row}"));
        model.Update([.. Enumerable.Range(0, 100)]);
        model.Ask(new TableQuery("row-1 !row-2"));

        var note = new TextLine { Room = room };
        TableNote.Write(
            note, model, TableNote.OlderGone, isPaused: false, isFollowing: true, 0, "100");

        Assert.Equal(expected, note.ToString());
    }
}
