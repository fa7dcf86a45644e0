using System.Drawing;
using System.Text.RegularExpressions;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;

namespace MesosMock.Tests.Console;

/// <summary>A state has one look, and stays in sight at every size.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class EvenScreenTests
{
    [Theory]
    [InlineData(6, 120, 37, "Card")]
    [InlineData(24, 120, 37, "Row")]
    [InlineData(24, 80, 24, "Tile")]
    [InlineData(50, 80, 24, "Tile")]
    [InlineData(240, 120, 37, "Cell")]
    public void A_shortage_marks_each_agent(int agents, int width, int height, string size)
    {
        var console = new BoardConsole(new(agents, capacity: CapacityMode.Finite), width, height);
        Assert.DoesNotContain('▒', console.Screen);

        console.Act("resources shortage");

        Assert.Equal(size, $"{console.Board.Layout.Size}");
        Assert.All(SlotTexts(console), text => Assert.Contains('▒', text));
    }

    [Fact]
    public void The_key_that_ends_a_failover_is_offered_as_the_way_to_a_leader() => Assert.Matches(
        @"leads in 0:0\d, or now if you press u", new PlayedConsole().Press("m f").Wait(1).Screen);

    [Fact]
    public void The_age_of_several_missing_tasks_is_that_of_the_first()
    {
        var console = new PlayedConsole(bug: Grading.Bug.IgnoresFailed);
        console.Run.Act("tasks force task(work-0) FAILED", 10);
        console.Run.Act("tasks force task(work-1) FAILED", 2);

        Assert.Matches("1/3 services  .*missing for up to", console.Wait(2).Screen);
    }

    [Fact]
    public void The_story_of_a_shortage_does_not_call_it_a_ratio()
    {
        var console = new BoardConsole(new(5, capacity: CapacityMode.Finite), 120, 35);

        console.Act("ratio set task_failed=0.3", 1).Act("resources shortage", 12);

        Assert.Matches("the shortage ends in .*; press u to end it", console.Screen);
    }

    [Theory]
    [InlineData("2")]
    [InlineData("3")]
    [InlineData("4")]
    [InlineData("5")]
    public void The_menu_of_each_list_has_the_shortage(string pane)
    {
        var console = new BoardConsole(new(3, capacity: CapacityMode.Finite));

        Assert.StartsWith("resources shortage", Assert.Single(console.Press($"{pane} x %").Lines));
    }

    [Theory]
    [InlineData(160, 45)]
    [InlineData(200, 50)]
    [InlineData(150, 60)]
    [InlineData(119, 35)]
    public void The_agents_of_a_partitioned_rack_look_alike_whatever_tasks_they_have(
        int width, int height)
    {
        var console = new BoardConsole(new(50, racks: 5, tasksEach: 4), width, height);
        console.Act("tasks force task(web-10.1,web-10.2,web-10.3,web-11.2,web-11.3) FINISHED");

        console.Act("agents partition agent(rack=r2) --detect 1s", 5);

        var rack = SlotTexts(console).Skip(10).Take(10).ToList();
        Assert.Single(rack.Select(text => Regex.Match(text, @"S1\d(.*?\?.*?)\?").Groups[1].Value)
            .Distinct());
        Assert.Single(rack.Select(text => Regex.IsMatch(text, @"\d\.\d")).Distinct());
    }

    [Theory]
    [InlineData(160, 45, "partition", "partitioned")]
    [InlineData(200, 50, "partition", "partitioned")]
    [InlineData(170, 48, "partition", "partitioned")]
    [InlineData(160, 45, "kill", "killed")]
    [InlineData(200, 50, "drain", "drained")]
    [InlineData(160, 45, "deactivate", "deactivated")]
    public void The_state_of_a_whole_rack_stands_once_at_its_label(
        int width, int height, string action, string word)
    {
        var console = new BoardConsole(new(50, racks: 5), width, height);

        console.Act($"agents {action} agent(rack=r2)", 5);

        var frame = console.Terminal.App.Deck.Layout.Board;
        var rows = console.Screen.Split('\n').Skip(frame.Y + 1);
        var band = console.Board.Layout.Bands[1].Label;
        var lines = rows.Skip(band.Y).Take(band.Height).ToList();
        Assert.Contains(word, string.Concat(lines.Select(line => line[..(1 + band.Right)])));
        Assert.Equal(1, Regex.Count(string.Concat(lines), word));
    }

    [Theory]
    [InlineData(160, 45)]
    [InlineData(170, 48)]
    public void The_large_demo_gives_up_the_names_of_tasks_before_its_chart(int width, int height)
    {
        var layout = new BoardConsole(new(50, racks: 5), width, height).Board.Layout;
        BoardAgent[] agents = [.. layout.Slots.SelectMany(slot => slot.Agents)];

        var kept = ChartRoom.KeepChart(agents, new("rack", true), layout.Area);

        Assert.Equal((AgentSize.Row, Rectangle.Empty), (layout.Size, layout.Chart));
        Assert.Equal(AgentSize.Tile, kept.Size);
        Assert.False(kept.Chart.IsEmpty);
    }

    [Fact]
    public void Cards_get_the_rows_that_are_too_few_for_a_chart() =>
        Assert.Contains("● web-1.5", new BoardConsole(new(5, tasksEach: 6), 120, 35).Screen);

    [Fact]
    public void The_small_pane_of_ratios_has_what_acts_and_then_each_kind_of_failure()
    {
        var console = new BoardConsole(new(5), 120, 35);
        Assert.Matches(
            @"get FAILED .*\n.*get DROPPED .*\n.*agents are killed .*\n.*random resource shortage",
            console.Screen);

        console.Press("6 End 1").Act("ratio set agent_restarted=0.01");

        Assert.Matches(@"SETTING .*\n.*agents restart +1% .*\n.*get FAILED", console.Screen);
        Assert.Matches("▸ MB that each one wants", console.Press("6").Screen);
    }

    [Fact]
    public void A_click_on_the_small_pane_of_ratios_selects_the_row_that_it_showed()
    {
        var console = new BoardConsole(new(5), 120, 35);
        var rows = console.Screen.Split('\n');
        var y = Array.FindIndex(rows, row => row.Contains("agents are killed"));

        console.Terminal.Click(rows[y].IndexOf("agents are killed", StringComparison.Ordinal), y);

        Assert.Contains("▸ agents are killed", console.Screen);
    }

    [Fact]
    public void An_ended_offer_has_its_age() => Assert.Matches(
        @"accepted +1\d s ", new BoardConsole(new(2), 120, 35).Wait(5).Screen);

    [Theory]
    [InlineData("3", "ID", @"S(\d+) ")]
    [InlineData("3", "HOST", @"agent-(\d+) ")]
    [InlineData("4", "ID", @"web-(\d+)\.0 ")]
    [InlineData("4", "AGENT", @" S(\d+) ")]
    [InlineData("5", "OFFER", @" O(\d+) ")]
    [InlineData("5", "AGENT", @" S(\d+) ")]
    public void Ids_sort_by_their_numbers(string pane, string title, string id)
    {
        var console = new BoardConsole(new(12, tasksEach: 1), 140, 50).Press($"z {pane}");
        var list = (ListPane)console.Terminal.App.Pane;

        list.SortBy(list.Table.ShownColumns.IndexOrEnd(column => column.Title == title));

        var rows = console.Press("Home").Screen.Split('\n').Skip(4).Take(list.Table.Count);
        int[] numbers = [.. rows.Select(row => int.Parse(Regex.Match(row, id).Groups[1].Value))];
        Assert.Contains(10, numbers);
        Assert.Equal(numbers.Order(), numbers);
    }

    [Theory]
    [InlineData("2")]
    [InlineData("3")]
    [InlineData("4")]
    [InlineData("5")]
    public void The_mark_of_the_sorted_column_is_never_cut(string pane)
    {
        var console = new BoardConsole(new(3), 200, 24).Press(pane);
        var table = ((ListPane)console.Terminal.App.Pane).Table;

        foreach (var column in table.ShownColumns)
        {
            var titles = console.Press("s").Screen.Split('\n')[3];

            Assert.True(column.IsHiddenAtFirst || titles.Contains($"{column.Title}▲"), titles);
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    [InlineData(15)]
    public void The_form_of_expectations_always_opens_on_the_time_limit(int seconds)
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed).Press("f f").Wait(seconds);

        Assert.Equal("expect set timeout=40s", console.Press("V 4 0 s Enter").Lines[^1]);
    }

    [Fact]
    public void The_top_line_counts_the_pending_stories_beside_the_verdicts()
    {
        var console = new PlayedConsole(120, 35).Press("f f").Wait(60);

        Assert.Contains("verdicts: 1 passed, 1 pending", console.Press("f f").Wait(0.1).Screen);
    }

    [Fact]
    public void A_pending_story_says_that_its_failure_has_ended()
    {
        var console = new BoardConsole(new(3), 120, 35).Act("ratio set task_failed=0.9");

        console.Press("u").Act("master failover");

        Assert.Matches("earlier: .*pending: .* · ended: fail 90% of tasks", console.Screen);
    }

    [Theory]
    [InlineData("apps.a.replicas=0", "4/1 services  a has 3 too many")]
    [InlineData("apps.a.replicas=0 apps.b.replicas=0", " 4 services  a has 3 too many")]
    public void A_surplus_names_its_app_and_is_not_counted_against_none(string keys, string line)
    {
        var run = new ScriptedRun().Play("launch a.1 a.2 a.3 b.4; wait 30");

        run.Play($"expect set {keys}; wait 5");

        Assert.Contains(line, new PlayedConsole(120, 35, run: run.Hand).Screen);
    }

    private static IEnumerable<string> SlotTexts(BoardConsole console)
    {
        var rows = console.Screen.Split('\n');
        var frame = console.Terminal.App.Deck.Layout.Board;
        return
            from slot in console.Board.Layout.Slots
            let lines = rows.Skip(frame.Y + 1 + slot.Area.Y).Take(slot.Area.Height)
            select string.Concat(
                lines.Select(line => line.Substring(1 + slot.Area.X, slot.Area.Width)));
    }
}
