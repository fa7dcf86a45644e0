using System.Drawing;

namespace MesosMock.Tests.Console;

/// <summary>The board, Offers, Ratios and the stories on one screen.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class FirstScreenTests
{
    [SampledTheory(2)]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData(120, 30, true)]
    [InlineData(119, 30, false)]
    [InlineData(120, 29, false)]
    [InlineData(120, 35, true)]
    [InlineData(200, 50, true)]
    public void From_120x30_on_four_parts_share_the_screen(int width, int height, bool isShared)
    {
        var screen = new BoardConsole(new(5), width, height).Screen;

        Assert.Matches(@"(?s)1 Board ─.*● web-4\.1.*Next step", screen);
        Assert.Equal(isShared, screen.Contains("outstanding "));
        Assert.Equal(isShared, screen.Contains("tasks get FAILED"));
    }

    [Fact]
    public void A_ratio_is_stepped_while_the_board_shows_its_effect()
    {
        var console = new BoardConsole(new(5), 120, 30);

        var explained = console.Press("6").Screen;
        var stepped = console.Press("Shift-Right").Wait(1).Screen;

        Assert.Contains("This share of the jobs gets TASK_FAILED.", explained);
        Assert.Matches(@"(?s)1 Board ─.*✖ web-\d.*tasks get FAILED +10%.*fail 10% of", stepped);
    }

    [Theory]
    [InlineData(5, 1, 120, 30)]
    [InlineData(60, 6, 120, 35)]
    [InlineData(12, 3, 200, 50)]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void No_failure_and_no_key_of_these_panes_moves_a_frame(
        int agents, int racks, int width, int height)
    {
        var console = new BoardConsole(new(agents, racks), width, height);
        var before = LayoutOf(console);
        Action[] steps =
        [
            () => console.Press("5"),
            () => console.Press("6 Right"),
            () => console.Press("1"),
            () => console.Act("agents kill agent(S1)", 100),
            () => console.Act("agents partition agent(S2)", 100),
            () => console.Cluster.Mesos.Subscribe("other"),
            () => console.Act("master failover", 30),
        ];

        foreach (var step in steps)
        {
            step();

            Assert.Equal(before, LayoutOf(console.Wait(0)));
        }
    }

    [Fact]
    public void Offers_and_ratios_give_way_before_an_agent_loses_the_names_of_its_tasks()
    {
        var console = new BoardConsole(new(36), 120, 30);

        Assert.Contains("● web-35.1", console.Screen);
        Assert.DoesNotContain("tasks get FAILED", console.Screen);
        Assert.Matches("(?s)S35 .*●●.*tasks get FAILED", console.Press("6").Screen);
        Assert.Contains("● web-35.1", console.Press("1").Screen);
    }

    [Fact]
    public void Offers_and_ratios_stay_where_the_agents_have_no_room_for_names_anyway() =>
        Assert.Contains("tasks get FAILED", new BoardConsole(new(60), 120, 30).Screen);

    [Fact]
    public void A_further_framework_gets_a_row_if_the_agents_would_lose_their_names()
    {
        var console = new BoardConsole(new(24), 120, 30);
        Assert.Contains("tasks get FAILED", console.Screen);

        console.Cluster.Mesos.Subscribe("other");

        Assert.Contains("● web-23.1", console.Wait(1).Screen);
    }

    [Fact]
    public void The_card_of_one_of_two_agents_names_six_tasks() =>
        Assert.Contains("● web-1.5", new BoardConsole(new(2, tasksEach: 6), 120, 35).Screen);

    [Theory]
    [InlineData("Offers", 3, 3)]
    [InlineData("Offers", 30, 0)]
    [InlineData("Offers", 4, 1)]
    [InlineData("Ratios", 43, 2)]
    public void A_click_gives_a_pane_the_focus_and_changes_nothing(string title, int x, int y)
    {
        var console = new BoardConsole(new(5), 120, 35);
        var deck = console.Terminal.App.Deck;
        var pane = (ListPane)deck.Panes.Single(one => one.Title == title);
        var area = AreaOf(console, pane);

        console.Terminal.Click(area.X + x, area.Y + y);

        Assert.Same(pane, deck.Focused);
        Assert.Equal(-1, pane.Table.Query.SortColumn);
        Assert.Empty(console.Wait(1).Lines);
    }

    [Fact]
    public void Offers_shows_its_first_rows_again_when_it_loses_the_focus()
    {
        var console = new BoardConsole(new(12), 120, 30);

        Assert.DoesNotMatch("S0 .* outstanding", console.Press("5 End").Screen);
        Assert.Matches("S0 .* outstanding", console.Press("1").Screen);
    }

    [Theory]
    [InlineData(120, 35, false)]
    [InlineData(200, 50, true)]
    public void Another_list_leaves_the_board_in_place_only_in_a_large_terminal(
        int width, int height, bool hasBoard)
    {
        var console = new BoardConsole(new(5), width, height);
        var first = LayoutOf(console);

        var withTasks = LayoutOf(console.Press("4"));

        Assert.Equal(hasBoard ? first.Board : Rectangle.Empty, withTasks.Board);
        Assert.Equal(hasBoard, withTasks.Stories != first.Stories);
        Assert.Equal(hasBoard, console.Press("1").Screen.Contains("4 Tasks ─"));
        Assert.Equal(first, LayoutOf(console.Press("5")));
    }

    [Fact]
    public void The_cause_of_a_refused_role_stands_above_how_to_connect()
    {
        var cluster = new TestCluster(TestCluster.Options());
        cluster.Cluster.Observers.StartLinter(new());
        cluster.Subscribe(TestCluster.InfoOf("hello", ["my team"]));
        var console = new HeadlessConsole(80, 24);

        console.Obey(cluster);

        Assert.Matches("(?s)SUB-REFUSED.*'my team'.*Point your framework", console.Screen());
    }

    [Theory]
    [InlineData(0, "Select an agent")]
    [InlineData(1, "Select a task")]
    public void The_first_hint_names_something_that_the_board_has(int tasks, string hint) =>
        Assert.Contains(hint, new BoardConsole(new(2, tasksEach: tasks)).Screen);

    private static Rectangle AreaOf(BoardConsole console, Pane pane)
    {
        console.Terminal.Screen();
        return console.Terminal.App.Deck.AreaOf(pane);
    }

    /// <summary>Without a long answer, which covers the end of the stories.</summary>
    private static ScreenLayout LayoutOf(BoardConsole console)
    {
        console.Terminal.App.Context.Status.Clear();
        console.Terminal.Screen();
        return console.Terminal.App.Deck.Layout;
    }
}
