using System.Text.RegularExpressions;

namespace MesosMock.Tests.Console;

/// <summary>What Agents, Tasks and Offers show first, and where their cursors stay.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ListOrderTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Names_are_ordered_with_their_numbers_by_value()
    {
        string[] ordered =
            ["", "9", "10", "api", "web", "web-1", "web-1.2", "web-1.10", "web-2", "web-10", "x"];

        foreach (var (first, left) in ordered.Index())
        {
            Assert.All(ordered.Index(), right => Assert.Equal(
                first.CompareTo(right.Index), Math.Sign(NameOrder.Compare(left, right.Item))));
        }
    }

    [Fact]
    public void Tasks_stand_by_name_with_a_failed_one_in_its_place_and_finished_ones_last()
    {
        using var console = new DrivenConsole();
        console.LaunchMany(10);
        console.Cluster.Advance(1);
        console.Cluster.Act("tasks force task(web-10) FAILED");
        console.Cluster.Act("tasks force task(web-2) FINISHED");
        console.Cluster.Advance(0.1);

        var screen = console.Press("z", "4", "Home").Screen();

        var numbers = Regex.Matches(screen, @"║. web-(\d+) ").Select(row => row.Groups[1].Value);
        Assert.Equal("1 3 4 5 6 7 8 9 10 11 2", string.Join(' ', numbers));
        Assert.Contains("11 tasks by name, finished ones last", screen);
    }

    [Fact]
    public void Agents_show_their_memory_at_80_columns() => Assert.Matches(
        @"S0 +mesos-agent-0 +● registered .*0\.04/8 .*0\.02/8 GB +2 +1║",
        new BoardConsole(new(3)).Press("3").Screen);

    [Fact]
    public void All_agents_have_a_bar_for_their_memory_or_none_has()
    {
        var console = new BoardConsole(new(3)).Act("agents add").Press("3");

        for (var width = 76; width <= 90; width++)
        {
            console.Terminal.Resize(width, 24);
            var bars = Regex.Count(console.Screen, @"· [\d.]+/\d+ GB");
            Assert.True(bars is 0 or 4, console.Screen);
        }
    }

    [Fact]
    public void Offers_open_on_an_outstanding_offer_if_that_of_the_board_has_ended()
    {
        var console = new BoardConsole(new(3)).Press("3").Act("offers rescind all", 0).Wait(2);

        Assert.Matches("▸.* S0 .* outstanding", console.Press("5").Screen);
    }

    [Fact]
    public void Outstanding_offers_come_first_and_the_cursor_follows_its_agent()
    {
        var console = new BoardConsole(new(3)).Press("5 Home Down");

        for (var i = 0; i < 15; i++)
        {
            console.Act("offers rescind all", 0).Wait(2);
        }

        var rows = console.Screen.Split('\n')[4..];
        Assert.All(rows[..3], row => Assert.Contains("outstanding", row));
        Assert.Matches("▸.* S1 ", rows[1]);
        Assert.Contains("rescinded", rows[3]);
    }

    [Fact]
    public void A_cursor_that_the_user_has_put_on_an_ended_offer_stays_there()
    {
        var console = new BoardConsole(new(3)).Press("5 End").Act("offers rescind all");

        Assert.Matches("▸.* accepted", console.Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_click_on_an_ended_offer_leaves_the_cursor_there()
    {
        const int FirstEndedRow = 7;
        var console = new BoardConsole(new(3)).Press("5 Home Down").Wait(1);

        console.Terminal.Click(20, FirstEndedRow);

        Assert.Matches("▸.* accepted", console.Wait(1).Screen);
    }

    [Theory]
    [InlineData("1")]
    [InlineData("1 Right")]
    [InlineData("4")]
    [InlineData("4 End")]
    [InlineData("3 End")]
    public void The_cursor_keeps_its_subject_through_a_failover(string keys)
    {
        var console = new PlayedConsole(agents: 5);
        console.Run.Act("agents drain agent(S0)", 20);
        console.Wait(0).Press(keys);
        var app = console.Terminal.App;
        var before = app.Pane.SelectedSelector;
        Assert.DoesNotContain("-S0", app.Pane.FindSelection()!.Agents[0].Id.Value);

        console.Run.Act("master failover --agents-back uniform(1s,9s)", 0);

        for (var second = 0; second < 20; second++)
        {
            _ = console.Wait(1).Screen;
            Assert.Equal(before, app.Pane.SelectedSelector);
        }
    }
}
