namespace MesosMock.Tests.Console;

/// <summary>Mouse clicks in the console: on notes, on views that cover them, and on the screen's
/// last line.</summary>
public sealed class ClickTests
{
    [Fact]
    public void The_note_of_an_action_takes_it_back_and_others_do_not()
    {
        var console = WithNote(40);

        Assert.Equal(
            new Intent.Act("undo 10 --if-last"),
            Assert.Single(ClickOn(console, "✓ agent S1 partitioned").Wishes()));
        console.App.Context.Notify("a note that is too long for the line above the keys");
        Assert.Empty(ClickOn(console, "a note that").Wishes());
    }

    [Fact]
    public void The_way_back_in_the_line_above_the_keys_is_clicked() => Assert.Equal(
        new Intent.Act("undo 10 --if-last"),
        Assert.Single(ClickOn(WithNote(100), "u heals").Wishes()));

    [Fact]
    public void What_lies_over_a_note_is_clicked_and_not_the_note()
    {
        var console = WithNote(40);
        var (x, y) = PlaceOf(console, "✓ agent S1 partitioned");

        console.Press("?").Screen();
        console.Click(x, y);

        Assert.DoesNotContain(console.Wishes(), wish => wish is Intent.Act);
    }

    [Fact]
    public void A_click_on_a_title_of_the_ratios_leaves_them_in_their_order()
    {
        var console = new HeadlessConsole(100, 24).Press("6");
        console.App.Update(new DrivenConsole().Cluster.Cluster.View);

        ClickOn(console, "SETTING");

        Assert.Equal(-1, console.App.Deck.List.Table.Query.SortColumn);
    }

    [Fact]
    public void A_click_on_esc_in_the_last_line_closes_what_is_open()
    {
        var console = WithNote(100).Press("x");

        Assert.Null(ClickOn(console, "Esc close").App.Context.Dialog);
    }

    private static HeadlessConsole WithNote(int width)
    {
        var cluster = new DrivenConsole().Cluster.Cluster;
        var console = new HeadlessConsole(width, 24).Press("3");
        const string Line = "agents partition agent:S1";
        console.App.Complete(Line, cluster.Apply(new Command.Act(Line)));
        console.App.Update(cluster.View);
        return console;
    }

    private static HeadlessConsole ClickOn(HeadlessConsole console, string text)
    {
        var (x, y) = PlaceOf(console, text);
        return console.Click(x, y);
    }

    /// <summary>The position of a text on the screen; the lowest if there are several.</summary>
    private static (int X, int Y) PlaceOf(HeadlessConsole console, string text)
    {
        var rows = console.Screen().Split('\n');
        var y = Array.FindLastIndex(rows, row => row.Contains(text, StringComparison.Ordinal));
        Assert.True(y >= 0, $"{text} is not in\n{string.Join('\n', rows)}");
        return (rows[y].IndexOf(text, StringComparison.Ordinal), y);
    }
}
