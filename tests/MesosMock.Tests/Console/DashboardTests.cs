using System.Text.RegularExpressions;

namespace MesosMock.Tests.Console;

/// <summary>Tests which panes the console's dashboard shows, and where.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class DashboardTests
{
    [SampledTheory(1)]
    [InlineData(120, 35, "What followed")]
    [InlineData(200, 50, "1 Board|What followed")]
    [Trait(Tier.Name, Tier.Fast)]
    public void Panes_keep_their_places_when_the_focus_moves(int width, int height, string titles)
    {
        var console = With(width, height);
        string PlacesIn(string screen) => string.Join(' ', titles.Split('|')
            .Select(title => Regex.Match(screen, $"[╡┤]{title}").Index)
            .Select(at => (screen.AsSpan(0, at).Count('\n'), at - screen.LastIndexOf('\n', at))));
        var places = PlacesIn(console.Screen());

        foreach (var key in (string[])["4", "7", "6", "1"])
        {
            Assert.Equal(places, PlacesIn(console.Press(key).Screen()));
            Assert.Contains($"╔╡{key} ", console.Screen());
        }
    }

    [Fact]
    public void The_screen_is_fully_redrawn_after_a_clear_even_if_a_row_has_changed()
    {
        var wanted = With(120, 35).Press("3", "Down").Screen();
        using var console = With(120, 35).Press("3");
        console.Screen();

        console.Press("Down");
        console.DrawAnew();

        Assert.Equal(wanted, console.Screen());
    }

    [Fact]
    public void A_console_list_draws_correctly_if_it_shrinks_just_before_a_redraw()
    {
        using var console = new HeadlessConsole(100, 30);
        var options = new ClusterOptions { Agents = [new() { Count = 200 }] };
        console.App.Update(new ObservedCluster(options, Instant.Epoch).View);
        console.Press("3", "End").Screen();

        console.App.Pane.UseFilter("agent-199");
        console.DrawAnew();

        Assert.Contains("S199", console.Screen());
        Assert.DoesNotContain("S198", console.Screen());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_console_list_draws_correctly_if_its_columns_change_just_before_a_redraw(
        int presses)
    {
        string[] keys = ["3", .. Enumerable.Repeat("M", presses)];
        var wanted = With(120, 35).Press(keys).Screen();
        var console = With(120, 35).Press(keys[..^1]);
        console.Screen();

        console.App.Press("M");
        console.DrawAnew();

        Assert.Equal(wanted, console.Screen());
    }

    [Fact]
    public void Zoom_gives_a_pane_the_whole_screen_and_Escape_restores_the_others()
    {
        var console = With(200, 50).Press("3");
        Assert.Contains("╭┤1 Board", console.Screen());

        Assert.DoesNotContain("╭┤1 Board", console.Press("z").Screen());
        Assert.Contains("╭┤1 Board", console.Press("Escape").Screen());
    }

    [Fact]
    public void A_small_terminal_shows_one_console_pane_and_tabs_in_whole_words()
    {
        var screen = With(80, 24).Press("4").Screen();

        Assert.Contains("╔╡4 Tasks", screen);
        Assert.DoesNotContain("╭┤1 Board", screen);
        Assert.Contains(
            "1 Board 2 Frameworks 3 Agents [4 Tasks] 5 Offers 6 Ratios 7 Traffic 8 Timeline\n",
            screen);
    }

    [Theory]
    [InlineData(39, 10)]
    [InlineData(40, 9)]
    public void A_terminal_that_is_too_small_shows_a_notice(int width, int height) =>
        Assert.StartsWith($"terminal {width}x{height}, need 40x10", With(width, height).Screen());

    [Fact]
    public void At_the_smallest_size_the_folded_tab_leads_to_the_later_panes()
    {
        var console = With(40, 10).Press("4");
        Assert.Contains("1 Board  [4 Tasks]  +6 panes\n", console.Screen());

        Assert.Equal("Offers", console.Click(24, 1).App.Pane.Title);
    }

    [Fact]
    public void Clicking_a_side_pane_gives_it_the_focus()
    {
        var console = With(200, 50).Press("3", "1");
        var rows = console.Screen().Split('\n');
        var y = Array.FindIndex(
            rows, row => row.Contains("3 Agents ─", StringComparison.Ordinal));

        Assert.Equal("Agents", console.Click(5, y + 2).App.Pane.Title);
    }

    [Fact]
    public void Backspace_returns_to_the_previous_console_pane_with_its_search_text()
    {
        var console = With(100, 30).Press("3", "/").Type("agent-1").Press("Enter", "5");

        Assert.Contains("/agent-1", console.Press("Backspace").Screen());
        Assert.Equal("Board", console.Press("Backspace").App.Pane.Title);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Notices_cover_neither_the_selected_row_nor_its_detail()
    {
        var console = With(80, 24).Press("3");
        var before = console.Screen().Split('\n');
        console.App.Context.Notify(new string('n', 90));
        var after = console.Screen().Split('\n');

        Assert.Contains(after, row => row.Contains("nnn", StringComparison.Ordinal));
        Assert.Equal(before[4], after[4]);
        Assert.Subset(after.ToHashSet(), before[^7..^4].ToHashSet());
    }

    [Fact]
    public void A_short_console_notice_covers_no_table_row()
    {
        var console = With(80, 24).Press("3");
        var before = console.Screen().Split('\n');
        console.App.Context.Notify("said");

        var after = console.Screen().Split('\n');

        Assert.StartsWith(" said", after[^3], StringComparison.Ordinal);
        Assert.Equal(before[..^3], after[..^3]);
    }

    [Fact]
    public void The_Traffic_pane_title_counts_calls_and_shows_the_acknowledgement_latency()
    {
        var console = With(140, 30).Press("7");
        var traffic = new FakeTraffic();
        console.App.Context.Sources.Traffic = traffic;
        Update(console);
        for (var i = 0; i < 8; i++)
        {
            traffic.Add(new TrafficRecord { IsCall = true });
        }

        // The dashboard's totals also count calls and events that the traffic capture has
        // discarded.
        traffic.Forget();
        console.Time.Advance(TimeSpan.FromSeconds(2));
        Update(console);

        Assert.Matches(
            @"4 calls/s, \d acks/s, 0 events/s · last acknowledged in 25.0 ms", console.Screen());
    }

    private static HeadlessConsole With(int width, int height)
    {
        var console = new HeadlessConsole(width, height);
        Update(console);
        console.Screen();
        return console;
    }

    private static void Update(HeadlessConsole console) =>
        console.App.Update(new ObservedCluster(new ClusterOptions(), Instant.Epoch).View);
}
