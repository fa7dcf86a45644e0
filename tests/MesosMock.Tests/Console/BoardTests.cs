using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>The console's first screen, the board: what it shows, and what its keys do.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class BoardTests
{
    [SampledTheory(1)]
    [InlineData("f fail/drop task", "f f", "tasks force task(work-0.1) FAILED")]
    [InlineData("f fail/drop task", "f d", "tasks force task(work-0.1) DROPPED")]
    [InlineData("c partition", "c", "agents partition agent(S0)")]
    [InlineData("K kill agent", "K y", "agents kill agent(S0)")]
    [InlineData("R ratio", "R 3 0 Tab 5 s Enter", "ratio set task_failed=0.3 for 5s")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_key_press_on_the_console_board_injects_a_failure_and_shows_the_recovery(
        string hint, string keys, string line)
    {
        foreach (var (width, height) in ((int, int)[])[(80, 24), (120, 35)])
        {
            var console = new PlayedConsole(width, height);
            Assert.Contains(hint, console.Screen);

            console.Press(keys).Wait(15);

            Assert.Equal(line, console.Lines[^1]);

            // After a partition the story shows the sign for an open verdict, since the agent is
            // not back yet.
            var verdict = keys == "c"
                ? "◐ pending: recovered so far; S0 returns in 0:45, or now if you press u"
                : "✓ pass: recovered, 3 of 3 running";
            Assert.Contains(verdict, console.Screen);
            Assert.Matches(@"recovered after \d\.\d s, 3 of 3", console.Press("W Enter").Screen);
        }
    }

    [Fact]
    public void The_rescind_key_rescinds_an_open_offer_or_proposes_to_rescind_the_next()
    {
        var holding = new PlayedConsole(bug: Bug.HoldsOffers).Press("r");
        var declining = new PlayedConsole().Press("r");
        Assert.Contains(
            "no offer is outstanding; press A to rescind the next one", declining.Screen);

        declining.Press("A");
        declining.Run.Act("frameworks disconnect all", 10);

        Assert.Equal(["offers rescind offer(agent=S0)"], holding.Lines);
        Assert.Matches("RESCIND of [0-9a-f]{4}-O", holding.Screen);
        Assert.Contains(declining.Run.Journal.Entries, entry => entry.Type == "RESCIND");
    }

    [Theory]
    [InlineData("Up x", "actions on agent S0")]
    [InlineData("Up Up x", "actions on framework")]
    [InlineData("Right x", "actions on task work-1.2")]
    [InlineData("Right Right Left Enter", "Id:            work-1.2")]
    [InlineData("End Up x", "actions on task work-2.3")]
    public void The_cursor_of_the_console_board_can_select_frameworks_agents_and_tasks(
        string keys, string title) =>
        Assert.Contains(title, new PlayedConsole().Press(keys).Screen);

    [Fact]
    public void An_irreversible_suggested_action_asks_for_confirmation()
    {
        var console = new PlayedConsole(120, 35);
        console.Run.Act("agents add", 0);
        console.Run.Act("agents kill agent(S3)", 0);
        Assert.Contains("no task runs on S3; press A to hit", console.Wait(0).Screen);

        Assert.Empty(console.Press("A").Lines);
        Assert.StartsWith("agents kill", Assert.Single(console.Press("y").Lines));
    }

    [Fact]
    public void The_console_board_refuses_to_fail_a_task_that_has_already_ended()
    {
        var console = new PlayedConsole().Press("f f f");

        Assert.Single(console.Lines);
        Assert.Contains("this task has ended", console.Screen);
    }

    [Fact]
    public void Clicking_a_task_on_the_console_board_selects_it()
    {
        var console = new PlayedConsole();
        var rows = console.Screen.Split('\n');
        var y = Array.FindIndex(rows, row => row.Contains("work-2.3"));

        console.Terminal.Click(rows[y].IndexOf("work-2.3", StringComparison.Ordinal), y);

        Assert.Equal(["tasks force task(work-2.3) FAILED"], console.Press("f f").Lines);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_shows_a_dead_agent_differently_from_a_partitioned_one()
    {
        var console = new PlayedConsole().Press("c Right K y").Wait(8);

        Assert.Matches(@"(?s)╎ +\? PARTITIONED +╎║ +✖ KILLED +║.*╎ back in 0:52", console.Screen);
        Assert.Matches(@"S0 .* \? partitioned .*\n.*S1 .* ✖ killed ", console.Press("3").Screen);
        Assert.Matches(@"✖ S1 killed +\? S0 partitioned, 0:52 left", console.Screen.Split('\n')[0]);
    }

    [Theory]
    [InlineData("f f")]
    [InlineData("4 f f")]
    public void An_ended_task_with_no_replacement_stays_on_screen_until_the_cursor_moves(
        string keys)
    {
        var console = new PlayedConsole();
        console.Run.Act("offers withhold all", 0);
        console.Press(keys).Wait(30);
        console.Terminal.Time.Advance(TimeSpan.FromSeconds(30));

        Assert.Matches("▸.*work-0.1 .*FAILED", console.Wait(1).Screen);
        Assert.Matches("(?s)Id: +work-0.1.*State: +FAILED", console.Press("Enter").Screen);
        Assert.DoesNotMatch("✖ work-0.1|work-0.1 +✖", console.Press("Esc Down z").Screen);
    }

    [Theory]
    [InlineData(500, "by rack")]
    [InlineData(10_000, "by rack · 21 agents per symbol")]
    public void Many_agents_are_shown_as_cells_in_groups_that_keep_their_order(
        int count, string note)
    {
        AgentGroupOptions RackOf(string name) =>
            new() { Count = count / 2, Attributes = $"rack:{name}" };
        var cluster =
            new ObservedCluster(new() { Agents = [RackOf("r1"), RackOf("r2")] }, Instant.Epoch);
        cluster.Apply(new Command.Act("agents partition agent(rack=r2) --mode 100"));
        var console = new HeadlessConsole(90, 24);
        console.Obey(cluster);

        var screen = console.Screen();

        Assert.Contains(note, screen);
        Assert.Matches(@"(?s)║ r1[^?]*║ r2 .*\?", screen);
        Assert.Contains("100 agents partitioned, 1:00 left", screen);
        Assert.Contains("by state", console.Press("s").Screen());
        Assert.Contains("actions on partitioned (100 agents)", console.Press("Home", "x").Screen());
        Assert.Contains("partitioned, 0 tasks", console.Press("Esc", "d").Screen());
    }

    [Fact]
    public void The_Agents_pane_shows_attributes_and_can_be_searched_by_them()
    {
        var options = new ClusterOptions { Agents = [new() { Attributes = "rack:r2" }, new()] };
        var console = new HeadlessConsole(140, 30);
        console.Obey(new ObservedCluster(options, Instant.Epoch));

        var screen = console.Press("3", "/").Type("rack:r2").Press("Enter").Screen();

        Assert.Contains("attributes rack:r2", screen);
        Assert.Contains("1 of 2", screen);
        Assert.DoesNotContain("unknown column", screen);
    }

    [Theory]
    [InlineData(80, 24)]
    [InlineData(200, 50)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_board_with_failures_matches_its_golden_file(int width, int height)
    {
        var console = new PlayedConsole(
            width, height, agents: 5, theme: new ThemeFiles().Find("terminal").Theme);

        console.Press("c").Wait(9).Press("Right K y").Wait(2).Press("Right f f").Wait(1);

        Golden.Verify($"Console/board-{width}x{height}.txt", console.Terminal.StyledScreen());
    }
}
