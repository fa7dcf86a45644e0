using System.Drawing;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>The chart in the board's spare room.</summary>
public sealed class TrendChartTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void The_fall_of_one_rack_shows_with_its_number_and_has_the_mark_of_its_action()
    {
        var console = Watch(new BoardConsole(new(240, racks: 6), 120, 35), 40);

        var screen = Watch(console.Act("agents kill agent(rack=r2)", 0), 20).Screen;

        Assert.Matches(
            @"shop ━ services running ╌ expected ▆ 80 tasks hit.*▼ kill rack r2", screen);
        Assert.Matches(@"480┤ +━+┓╌+ ", screen);
        Assert.Matches(@"400┤ +400┗━+ ", screen);
        Assert.Matches(@" │ +▆ +", screen);
        Assert.DoesNotContain(" 0┤", screen);
        Assert.Matches(@"└─+.* -0:45 ─+ -0:30 ─*▼─* -0:15 ─+ ", screen);
    }

    [Fact]
    public void A_console_that_comes_amid_an_outage_draws_it()
    {
        var cluster = new BoardCluster(240, racks: 6);
        cluster.Mesos.Apply(new Command.Act("agents kill agent(rack=r2)"));
        cluster.Mesos.Advance(5);

        var screen = Watch(new BoardConsole(cluster, 120, 35), 10).Screen;

        Assert.Matches(@"(?s)480┤ +╌+ .*400┤ +400━+ ", screen);
    }

    [Fact]
    public void The_chart_follows_the_framework_under_the_cursor()
    {
        var console = new BoardConsole(new(3), 120, 40);
        console.Cluster.Mesos.Subscribe("other");

        Assert.Contains("shop ━ services running", console.Wait(1).Screen);
        Assert.Contains("other ━ services running", console.Press("Home Down").Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_queue_shows_its_finished_and_its_failed_jobs()
    {
        var console = JobsConsoleTests.Start(new(Purpose: Purpose.Queue));
        console.Terminal.Resize(120, 40);
        console.Run.AwaitRunningTask();
        console.Wait(0).Run.Act("tasks force task({task}) FAILED", 0);

        for (var second = 0; second < 40; second++)
        {
            console.Wait(1);
        }

        Assert.Matches(
            @"(?s)flawed ▆ jobs finished per 1 s ✖ 1 task hit.*┤ +█.*0┤.*✖│ +▆", console.Screen);
    }

    [SampledTheory(2)]
    [InlineData(1, 1, 80, 24, true)]
    [InlineData(5, 1, 80, 24, false)]
    [InlineData(5, 1, 100, 30, true)]
    [InlineData(60, 1, 100, 30, false)]
    [InlineData(60, 4, 119, 35, true)]
    [InlineData(240, 6, 80, 24, true)]
    [InlineData(2, 1, 120, 35, true)]
    [InlineData(5, 1, 120, 35, false)]
    [InlineData(5, 1, 120, 40, true)]
    [InlineData(24, 1, 120, 50, true)]
    [InlineData(60, 1, 200, 55, true)]
    [InlineData(5000, 1, 80, 24, false)]
    public void The_chart_takes_spare_room_and_costs_the_agents_no_size(
        int agents, int racks, int width, int height, bool hasChart)
    {
        var layout = new BoardConsole(new(agents, racks, tasksEach: 0), width, height).Board.Layout;

        var room = hasChart ? Rectangle.Union(layout.Area, layout.Chart) : layout.Area;
        var whole = BoardLayout.Of(
            [.. layout.Slots.SelectMany(slot => slot.Agents)], new(layout.GroupKey, false), room);

        Assert.Equal(hasChart, !layout.Chart.IsEmpty);
        Assert.True(layout.Size <= whole.Size && layout.AgentsPerCell <= whole.AgentsPerCell);
        Assert.DoesNotContain(layout.Slots, slot => slot.Area.IntersectsWith(layout.Chart));
    }

    [Fact]
    public void Two_cards_keep_their_height_beside_the_chart()
    {
        var layout = new BoardConsole(new(2), width: 100, height: 30).Board.Layout;

        Assert.All(layout.Slots, slot => Assert.Equal(layout.Chart.Height, slot.Area.Height));
    }

    [Fact]
    public void Five_cards_have_a_chart_at_each_height_above_the_first_that_has_one()
    {
        var console = new BoardConsole(new(5));

        var heights = Enumerable.Range(8, 40)
            .Where(height => !console.Board.Draw(new(98, height)).Texts.Any(IsCaption));

        Assert.Equal(Enumerable.Range(8, 6), heights);

        static bool IsCaption(PlacedText text) => text.Text.Text.Contains("running ╌ expected");
    }

    [Theory]
    [InlineData(5, 5, "⣿⣿")]
    [InlineData(4, 5, "⣶⣿")]
    [InlineData(99, 100, "⣶⣿")]
    [InlineData(1, 100, "⣤⣿")]
    [InlineData(0, 5, "⣀⣿")]
    [InlineData(6, 5, "⣿⣿")]
    [InlineData(300, 300, "⣿⣿")]
    public void A_sparkline_measures_the_services_against_the_expected_number(
        int running, int expected, string signs)
    {
        var trend = SteadyAfter(running, expected);

        Assert.Equal(signs, TrendChart.Sparkline(trend, 2, GraphSymbols.Braille).Text);
    }

    [Fact]
    public void A_sparkline_shows_a_copy_that_fails_the_framework_by_its_colour()
    {
        var trend = SteadyAfter(running: 6, expected: 5, HealthState.Failing);

        var runs = TrendChart.Sparkline(trend, 2, GraphSymbols.Braille).Runs;

        Assert.Equal([Tone.Failed, Tone.Running], runs.Select(run => run.Tone).Distinct());
    }

    [Theory]
    [InlineData(3, 3, 5)]
    [InlineData(6, 2, 5)]
    [InlineData(300, 300, 5)]
    [InlineData(300, 300, 12)]
    public void A_steady_framework_is_above_the_bottom_of_the_chart_whatever_it_ran_before(
        int running, int expected, int height)
    {
        var area = new Rectangle(0, 0, 40, height);
        var picture = new BoardPicture(area.Size, default, selectedTask: null);

        new TrendChart(SteadyAfter(running, expected), area).Draw(picture, []);

        var steady = Assert.Single(picture.Texts, text => text.Text.Text.EndsWith('━'));
        var bottom = Assert.Single(picture.Texts, text => text.Text.Text.Contains(" 0┤"));
        Assert.Contains(" 2┤", steady.Text.Text);
        Assert.InRange(steady.Y, 1, bottom.Y - 1);
    }

    [Theory]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(8)]
    [InlineData(14)]
    public void Each_dip_has_its_number_and_a_deeper_one_is_never_higher(int height)
    {
        var steady = new FrameworkHealth(new("id"), "shop", HealthState.Steady)
        {
            Expected = 100,
            Failures = 1,
        };
        var trend = new Trend(steady with { Running = 100 }, firstSecond: 0);
        foreach (var (place, running) in ((int[])[100, 99, 100, 80, 100, 120, 100, 70]).Index())
        {
            trend.Add(steady with { Running = running }, second: 6 * place);
        }

        var area = new Rectangle(0, 0, 80, height);
        var picture = new BoardPicture(area.Size, default, selectedTask: null);
        new TrendChart(trend, area).Draw(picture, []);

        Assert.InRange(RowOf("80"), RowOf("99"), RowOf("70"));
        Assert.Equal(height >= 8, picture.Texts.Any(text => text.Text.Text.Contains("70┤")));
        Assert.True(height < 8 || (RowOf("99") < RowOf("80") && RowOf("80") < RowOf("70")));

        int RowOf(string number) =>
            Assert.Single(picture.Texts, text => text.Text.Text.Contains($" {number}┗")).Y;
    }

    [Theory]
    [InlineData(6, 80)]
    [InlineData(6, 93)]
    [InlineData(7, 93)]
    [InlineData(8, 95)]
    public void A_surplus_leaves_two_dips_their_own_rows(int height, int deepest)
    {
        var steady = new FrameworkHealth(new("id"), "shop", HealthState.Steady)
        {
            Expected = 100,
            Failures = 1,
        };
        var trend = new Trend(steady with { Running = 100 }, firstSecond: 0);
        foreach (var (place, running) in ((int[])[100, 120, 100, 99, 100, deepest, 100]).Index())
        {
            trend.Add(steady with { Running = running }, second: 6 * place);
        }

        var area = new Rectangle(0, 0, 80, height);
        var picture = new BoardPicture(area.Size, default, selectedTask: null);
        new TrendChart(trend, area).Draw(picture, []);

        string[] marks = ["120┏", "100┤", " 99┗", $" {deepest}┗"];
        int[] rows =
            [.. marks.Select(mark => picture.Texts.Single(one => one.Text.Text.Contains(mark)).Y)];
        Assert.Equal(rows.Distinct().Order(), rows);
    }

    [Fact]
    public void One_lost_task_of_many_takes_one_row()
    {
        var scale = new ServiceScale([new(99, 100, HealthState.Recovering, 1, 0)], rows: 6);

        Assert.Equal([1, 2, 7], ((int[])[100, 99, 0]).Select(scale.RowOf));
    }

    [Fact]
    public void A_fall_of_a_moment_stays_in_a_column_of_many_seconds_until_it_is_too_old()
    {
        var steady = new FrameworkHealth(new("id"), "shop", HealthState.Steady)
        {
            Running = 5,
            Expected = 5,
        };
        var trend = new Trend(steady, firstSecond: 0);

        trend.Add(steady with { Running = 4, Failures = 1 }, second: 7);
        trend.Add(steady with { Failures = 1 }, second: 7);
        trend.Add(steady, second: 20);
        Assert.Equal(4, trend.Read(from: 0, count: 10)?.Running);

        trend.Add(steady, second: 1_000_000);
        Assert.Equal(Trend.SecondsMax, trend.Length);
        Assert.Null(trend.Read(from: 0, count: 10));
        Assert.Equal(5, trend.Read(from: 0, count: 1_000_001)?.Running);
    }

    /// <summary>Two seconds with some numbers, and then two with 2 of 2 services.</summary>
    private static Trend SteadyAfter(
        int running, int expected, HealthState state = HealthState.Steady)
    {
        var before = new FrameworkHealth(new("id"), "shop", state)
        {
            Running = running,
            Expected = expected,
            Failures = 1,
        };
        var trend = new Trend(before, firstSecond: 0);
        trend.Add(before, second: 0);
        var steady = before with { State = HealthState.Steady, Running = 2, Expected = 2 };
        trend.Add(steady, second: 2);
        trend.Add(steady, second: 3);
        return trend;
    }

    private static BoardConsole Watch(BoardConsole console, int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            console.Wait(1);
        }

        return console;
    }
}
