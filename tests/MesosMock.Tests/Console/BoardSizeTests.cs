using System.Text.RegularExpressions;

namespace MesosMock.Tests.Console;

/// <summary>The four sizes of an agent on the screen: what each shows, and what keys and clicks do
/// there.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class BoardSizeTests
{
    /// <summary>Numbers of agents that are cards, rows, tiles and cells in two racks at 120x37.
    /// </summary>
    public static TheoryData<int, string> Sizes =>
        new() { { 6, "Card" }, { 24, "Row" }, { 60, "Tile" }, { 240, "Cell" } };

    [SampledTheory(1)]
    [InlineData(80, 24, 12, 1)]
    [InlineData(80, 24, 12, 6)]
    [InlineData(120, 35, 30, 1)]
    [InlineData(200, 55, 80, 7)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_terminal_shows_many_agents_with_their_offers_and_the_names_of_their_tasks(
        int width, int height, int agents, int racks)
    {
        var screen = new BoardConsole(new(agents, racks), width, height).Screen;

        Assert.All(Enumerable.Range(0, agents), agent => Assert.Matches(
            $@"S{agent} +■·+ ◇[ ▸]● web-{agent}\.0[ ▸]+● web-{agent}\.1", screen));
    }

    [Theory]
    [InlineData(80, 24, 24, 1)]
    [InlineData(80, 24, 50, 1)]
    [InlineData(120, 35, 60, 6)]
    [InlineData(200, 55, 200, 1)]
    public void A_terminal_shows_more_agents_with_their_offers_and_a_symbol_for_each_task(
        int width, int height, int agents, int racks)
    {
        var screen = new BoardConsole(new(agents, racks), width, height).Screen;

        Assert.All(
            Enumerable.Range(0, agents),
            agent => Assert.Matches($"S{agent} [ ■·]*◇ ?●●", screen));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void Clicks_and_keys_work_on_a_task_an_offer_an_agent_and_a_group(
        int agents, string size)
    {
        var console = new BoardConsole(new(agents, racks: 2), 120, 37);
        Assert.Equal(size, $"{console.Board.Layout.Size}");

        console.Click(BoardKind.Agent, target => target.Agent!.Name == "S1").Press("x i");
        console.Click(BoardKind.Agent, target => target.Agent!.Name == "S2");
        console.Click(BoardKind.Task, target => target.Task.Id == "web-2.1").Press("f d");
        console.Click(BoardKind.Offers, target => target.Agent!.Name == "S2").Press("r");
        console.Click(BoardKind.Group, target => target.Name == "rack r2").Press("K y");

        Assert.Collection(
            console.Lines,
            line => Assert.Equal("agents deactivate agent(S1)", line),
            line => Assert.Equal("tasks force task(web-2.1) DROPPED", line),
            line => Assert.Equal("offers rescind offer(agent=S2)", line),
            line => Assert.Equal("agents kill agent(rack=r2)", line));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void The_cursor_keeps_the_symbol_and_the_colour_of_a_dead_agent(int agents, string size)
    {
        var theme = new ThemeFiles().Find("terminal").Theme;
        var console = new BoardConsole(new(agents, racks: 2), 120, 37, theme);
        console.Click(BoardKind.Agent, target => target.Agent!.Name == "S1").Press("K y").Wait(2);

        var area = console.Board.Picture.Selected!.Area;
        var rows = console.Terminal.StyledScreen().Split('\n');

        // The board begins in the fourth row, and the first line of a card has only its name.
        var row = 2 * (3 + area.Y + (size == "Card" ? 1 : 0));
        Assert.Contains("✖", rows[row].Substring(area.X + 1, area.Width));
        Assert.Matches("#E83B3B/Bold, (Underline, )?Reverse", rows[row + 1]);
    }

    [Theory]
    [InlineData(12, @"S3 .* ✖ web-3\.8.* \+\d")]
    [InlineData(60, @"S3  ◇●?✖\+")]
    public void A_troubled_task_is_not_among_those_that_a_number_stands_for(int agents, string line)
    {
        var console = new BoardConsole(new(agents, tasksEach: 9));

        Assert.Matches(line, console.Act("tasks force task(web-3.8) FAILED").Screen);
    }

    [Theory]
    [InlineData(80, 24, 1, @"│S17\? \?\?\?│S25 ◇●●●│")]
    [InlineData(120, 35, 4, @"│S17\?  \?\?\? ░+│S19 ◇ ●●● +│")]
    [InlineData(119, 35, 1, @"│S17 \? +\?\?\? ░+│S\d+ ■··· ◇ ●●● +│")]
    public void A_tile_sets_its_tasks_apart_from_its_trouble_and_from_the_next_agent(
        int width, int height, int racks, string line)
    {
        var console = new BoardConsole(new(60, racks, tasksEach: 3), width, height);

        Assert.Matches(line, console.Act("agents partition agent(S17)", 5).Screen);
    }

    [Theory]
    [InlineData(32, true)]
    [InlineData(33, false)]
    public void The_smallest_usual_terminal_has_a_bar_of_use_for_up_to_32_tiles(
        int agents, bool hasBars) =>
        Assert.Equal(hasBars, new BoardConsole(new(agents)).Screen.Contains("■···"));

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Enter_on_the_number_of_further_tasks_lists_them()
    {
        var console = new BoardConsole(new(12, tasksEach: 9));

        console.Click(BoardKind.MoreTasks, target => target.Agent!.Name == "S1").Press("Enter");

        Assert.Contains("4 Tasks ─ 9 of 108", console.Screen);
    }

    [Fact]
    public void A_shared_cell_shows_its_busiest_agent()
    {
        var cluster = new BoardCluster(1_000, tasksEach: 0);
        var offers = cluster.Framework.Offers.Where(offer => offer.AgentId.Value
            .EndsWith("01", StringComparison.Ordinal));
        foreach (var offer in offers.ToArray())
        {
            cluster.Framework.Launch(offer, $"{ShortId.Of(offer.Id.Value)}", "cpus:8;mem:8");
        }

        var console = new BoardConsole(cluster).Wait(5);

        Assert.Contains("3 agents per symbol", console.Screen);
        Assert.Equal(9, console.Screen.AsSpan().Count('▇'));
    }

    [Theory]
    [InlineData(6, "rack r1 (40 agents)")]
    [InlineData(1, "S0 to S39 (40 agents)")]
    public void Dialogs_and_the_story_name_a_group_as_the_user_chose_it(int racks, string name)
    {
        var console = new BoardConsole(new(240, racks), 80, 24).Press("Home Down");

        Assert.Contains($"actions on {name}", console.Press("x").Screen);
        Assert.Contains($"on {name}", console.Press("Esc c").Screen);
        Assert.Matches($@"│ partition {Regex.Escape(name)}", console.Press("Enter").Screen);
    }

    [Fact]
    public void An_opened_group_counts_the_trouble_outside_it_and_the_next_trouble_leaves_it()
    {
        var console = new BoardConsole(new(240, racks: 6)).Press("Home Down Down Enter");
        Assert.Matches(
            @"(?s)Board ─ rack r2 \(40 agents\) · press Esc to go back.*▸S40 .*◇.*●●",
            console.Screen);

        console.Act("tasks force task(web-200.1) FAILED");
        Assert.Contains("trouble on 1 other agent", console.Screen);

        Assert.Matches(@"(?s)by rack.*▸✖ web-200\.1 FAILED", console.Press("n").Screen);
    }

    [Fact]
    public void Escape_returns_to_the_label_of_the_opened_group() => Assert.Contains(
        "▸r2", new BoardConsole(new(240, racks: 6)).Press("Home Down Down Enter Down Esc").Screen);

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Agents_are_grouped_by_state_only_on_request()
    {
        var console = new BoardConsole(new(12)).Act("agents kill agent(S7)");
        Assert.DoesNotContain("by state", console.Screen);

        Assert.Matches("(?s)by state.* killed +S7 .* well +.?S0", console.Press("s").Screen);
        Assert.DoesNotContain("by state", console.Press("s").Screen);
    }

    [Fact]
    public void A_long_note_and_the_first_job_move_no_agent()
    {
        var console = new BoardConsole(new(16));
        var before = console.Board.Layout.Slots.Select(slot => slot.Area).ToArray();

        console.Act("expect set run_for=1s", 5);
        console.Terminal.App.Context.Notify(new string('x', 200));

        Assert.Matches("(?s)jobs: .*x{70}\n x{70}", console.Screen);
        Assert.Equal(before, console.Board.Layout.Slots.Select(slot => slot.Area));
    }

    [Fact]
    public void The_next_trouble_may_be_another_task_of_the_same_agent()
    {
        var console = new BoardConsole(new(12)).Act("tasks force task(web-3.*) FAILED");

        Assert.Contains("▸✖ web-3.0", console.Press("n").Screen);
        Assert.Contains("▸✖ web-3.1", console.Press("n").Screen);
    }

    [Fact]
    public void Keys_hit_the_new_id_of_a_host_and_the_task_that_runs_there_again()
    {
        var console = new BoardConsole(new(12, tasksEach: 1))
            .Click(BoardKind.Task, target => target.Task.Id == "web-3.0")
            .Act("agents new-id agent(S3) --down 1s", 3);
        var framework = console.Cluster.Framework;
        var offer = framework.Offers.Last(one => ShortId.Of(one.AgentId.Value) is "S12");
        Assert.Contains("kill agent S12", console.Press("K").Screen);

        framework.Launch(offer, "web-3.0");
        console.Press("Esc").Wait(8).Press("f f");

        Assert.Equal(["tasks force task(web-3.0) FAILED"], console.Lines);
    }

    [Fact]
    public void The_board_forgets_a_mock_that_has_restarted()
    {
        var console = new BoardConsole(new(12)).Press("Down").Act("agents new-id agent(S3)", 9);
        var restarted =
            new ObservedCluster(TestCluster.Options(12), Instant.Epoch + TimeSpan.FromHours(1));

        console.Terminal.App.Update(restarted.View);

        Assert.Matches(@"(?s)S2 .*S3 .*S4 ", console.Screen);
        Assert.DoesNotContain("web-", console.Screen);
    }

    [Fact]
    public void A_key_that_a_release_has_left_free_keeps_its_configured_meaning()
    {
        var console = new BoardConsole(new(3));
        console.Terminal.App.Context.Facts = new()
        {
            Keys = new Dictionary<string, string> { ["n"] = "key force" },
        };

        Assert.Contains("fail or drop task", console.Press("n").Screen);
    }

    [Fact]
    public void A_dead_rack_is_one_trouble()
    {
        var console = new BoardConsole(new(240, racks: 6)).Press("Home");
        console.Act("agents kill agent(rack=r2)").Act("agents kill agent(S200)");

        Assert.Contains("▸S40 ", console.Press("n").Screen);
        Assert.Contains("▸S200 ", console.Press("n").Screen);
    }

    [Fact]
    public void The_arrows_reach_a_framework_that_has_no_room()
    {
        var console = new BoardConsole(new(3));
        console.Cluster.Mesos.Subscribe("analytics-batch-prod");
        console.Cluster.Mesos.Subscribe("analytics-batch-test");
        console.Cluster.Mesos.Subscribe("analytics-stream-prod");
        Assert.DoesNotContain("stream-prod", console.Wait(1).Screen);

        Assert.Contains("▸✓ analytics-stream-prod", console.Press("Home Down Down Down").Screen);
    }

    [Theory]
    [InlineData("3f2a9c1e-1111-4222-8333-444455556666", "etl-18", "● etl-18")]
    [InlineData("3f2a9c1e-1111-4222-8333-444455556666", "task", "● task 3f2a")]
    [InlineData("payments-gateway-116.3f2a9c1e", "payments-gateway-116", "● payments-gateway-116 ")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_row_prefers_a_telling_name_to_a_random_id(string id, string name, string shown)
    {
        var cluster = new BoardCluster(12, tasksEach: 0);
        var offer = cluster.Framework.Offers.First();
        var task = TestFramework.TaskOf(offer, id) with { Name = name };

        cluster.Framework.Accept(offer, TestFramework.LaunchOf(task));

        var rows = new BoardConsole(cluster).Wait(8).Screen.Split('\n');
        Assert.Contains(rows, row => row.Contains('■') && row.Contains(shown));
    }

    [Fact]
    public void The_cursor_waits_on_a_framework_that_a_new_master_does_not_know_yet()
    {
        var console = new BoardConsole(new(3)).Press("Home").Act("master failover --gap 9s", 1);

        Assert.Contains("▸◐ shop", console.Screen);
        Assert.Contains("the master does not know this framework", console.Press("c").Screen);
    }

    [Theory]
    [InlineData("rack:r1", 8)]
    [InlineData("rack:=r1", 2)]
    [InlineData("!rack:r1 web-2", 2)]
    [InlineData("r1", 0)]
    public void The_list_of_tasks_is_filtered_by_an_attribute_of_their_agents(
        string filter, int count)
    {
        var console = new BoardConsole(new(12, racks: 12)).Press("4 /");

        console.Terminal.Type(filter);

        Assert.Contains($"4 Tasks ─ {count} of 24", console.Press("Enter").Screen);
    }
}
