namespace MesosMock.Tests.Console;

/// <summary>Mouse clicks in the console: on notes, on views that cover them, and on the screen's
/// last line.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ClickTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Clicking_the_notice_of_an_action_undoes_it_and_other_notices_are_inert()
    {
        var console = WithNote(40);

        Assert.Equal(
            new Intent.Act("undo"),
            Assert.Single(ClickOn(console, "✓ agent S1 partitioned").Wishes()));
        console.App.Context.Notify("a note that is too long for the line above the keys");
        Assert.Empty(ClickOn(console, "a note that").Wishes());
    }

    [Fact]
    public void Clicking_the_undo_hint_above_the_key_bar_undoes_the_action() => Assert.Equal(
        new Intent.Act("undo"),
        Assert.Single(ClickOn(WithNote(100), "press u to undo").Wishes()));

    [Fact]
    public void A_click_on_a_dialog_does_not_reach_the_notice_under_it()
    {
        var console = WithNote(40);
        var (x, y) = PlaceOf(console, "✓ agent S1 partitioned");

        console.Press("?").Screen();
        console.Click(x, y);

        Assert.DoesNotContain(console.Wishes(), wish => wish is Intent.Act);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Clicking_a_column_header_does_not_sort_the_ratios()
    {
        var console = new HeadlessConsole(100, 24).Press("6");
        console.App.Update(new DrivenConsole().Cluster.Cluster.View);

        ClickOn(console, "SETTING");

        Assert.Equal(-1, console.App.Deck.List.Table.Query.SortColumn);
    }

    [Fact]
    public void Clicking_Esc_in_the_key_bar_closes_the_open_dialog()
    {
        var console = WithNote(100).Press("x");

        Assert.Null(ClickOn(console, "Esc close").App.Context.Dialog);
    }

    private static HeadlessConsole WithNote(int width)
    {
        var cluster = new DrivenConsole().Cluster.Cluster;
        var console = new HeadlessConsole(width, 24).Press("3");
        const string Line = "agents partition agent:S1";
        console.Complete(Line, cluster.Apply(new Command.Act(Line)));
        console.Obey(cluster);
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
