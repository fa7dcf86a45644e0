namespace MesosMock.Tests.Console;

/// <summary>The console's search keys n and N, in lists and in texts.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SearchTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_N_key_goes_to_the_next_row_that_matches_the_last_search_text()
    {
        var console = OfAgents(5).Press("3", "/").Type("agent-2").Press("Enter", "Escape", "n");
        Assert.Matches("▸ S2", console.Screen());

        Assert.Matches("▸ S2", console.Press("End", "n").Screen());
        Assert.Matches("▸ S2", console.Press("End", "N").Screen());
    }

    [Fact]
    public void The_N_key_shows_a_hint_if_no_search_text_has_been_entered_yet() =>
        Assert.Contains("no filter yet", OfAgents(2).Press("3", "n").Screen());

    [Fact]
    public void The_body_of_a_message_in_the_Traffic_pane_can_be_searched_as_in_a_pager()
    {
        var console = new HeadlessConsole(100, 30);
        console.App.Context.Sources.Traffic = new FakeTraffic();
        console.App.Update(new ObservedCluster(new ClusterOptions(), Instant.Epoch).View);
        console.Press("7", "/").Type("ack").Press("Enter", "End", "Enter").Screen();
        console.Press("/").Type("value").Press("Enter");
        var first = SelectedLine(console);
        Assert.Contains("value", first);

        var second = SelectedLine(console.Press("n"));

        Assert.Contains("value", second);
        Assert.NotEqual(first, second);
        Assert.Equal(first, SelectedLine(console.Press("N")));
        console.Press("/", "Escape");
        Assert.NotNull(console.App.Context.Dialog);
        Assert.Contains("/xyz not found", console.Press("/").Type("xyz").Press("Enter").Screen());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_log_view_of_the_console_can_be_searched()
    {
        using var console = new HeadlessConsole(100, 30);
        for (var i = 0; i < 200; i++)
        {
            console.App.Context.Log(new(default, Tone.Text, $"line {i}"));
        }

        console.Press(":").Type("log").Press("Enter", "Home", "/").Type("line 57");
        console.Press("Enter");

        Assert.Contains("00:00:00.000 line 57 ", console.Screen());
        Assert.Contains("00:00:00.000 line 157 ", console.Press("End", "/").Type("157").Screen());
    }

    [Fact]
    public void The_log_keeps_its_scroll_position_while_lines_are_added_and_dropped()
    {
        using var console = new HeadlessConsole(100, 30);
        Log(0, 1_000);
        console.Press(":").Type("log").Press("Enter").Screen();
        var before = LinesOf(console.Press("PageUp", "PageUp").Screen());

        Log(1_000, 150);

        Assert.NotEmpty(before);
        Assert.Equal(before, LinesOf(console.Screen()));

        void Log(int first, int count)
        {
            for (var i = first; i < first + count; i++)
            {
                console.App.Context.Log(new(default, Tone.Text, $"line {i}"));
            }
        }

        static string[] LinesOf(string screen) =>
            [.. screen.Split('\n').Where(row => row.Contains(" line ", StringComparison.Ordinal))
                .Select(row => row[..30])];
    }

    private static string SelectedLine(HeadlessConsole console)
    {
        var page = Assert.IsType<MessagePage>(console.App.Context.Dialog);
        var line = new TextLine();
        page.Write(page.Selected, line);
        return line.ToString();
    }

    private static HeadlessConsole OfAgents(int count)
    {
        var console = new HeadlessConsole();
        var options = new ClusterOptions { Agents = [new() { Count = count }] };
        console.App.Update(new ObservedCluster(options, Instant.Epoch).View);
        return console;
    }
}
