using System.Text.RegularExpressions;

namespace MesosMock.Tests.Console;

/// <summary>The tasks of a lost agent until the master marks it unreachable.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class UnconfirmedTaskTests
{
    private const string Kill = "agents kill agent(S1) --detect 43s";

    [SampledTheory(1)]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData(6, @"\? web-1\.0 +agent down")]
    [InlineData(24, @"S1 .*\? web-1\.0 +\? web-1\.1")]
    [InlineData(60, @"S1 +✖[^S]*\?\?")]
    [InlineData(240, "[▸ ]✖")]
    public void The_board_does_not_show_them_as_running(int agents, string look)
    {
        var screen = new BoardConsole(new(agents, racks: 2), 120, 37).Act(Kill).Screen;

        Assert.Matches(look, screen);
        Assert.DoesNotContain("● web-1.", screen);
        Assert.Contains($"{(2 * agents) - 2}/{2 * agents} services, 2 unconfirmed", screen);
    }

    [Theory]
    [InlineData(120, "2 unconfirmed  S1 will be marked unreachable in 0:41")]
    [InlineData(70, "2 unconfirmed  S1 unreachable in 0:41")]
    public void The_frameworks_line_says_when_the_master_will_notice(int width, string text) =>
        Assert.Contains(text, new BoardConsole(new(agents: 2), width).Act(Kill).Screen);

    [Fact]
    public void After_a_failover_the_story_counts_down_the_time_to_reregister()
    {
        var console = new PlayedConsole();
        console.Run.Act("master failover", 1);

        console.Run.Act("agents kill agent(S1)", 19);

        var screen = console.Wait(0).Screen;
        Assert.Contains("pending: S1 will be marked unreachable in 9:45", screen);
        Assert.Contains("2/3 services, 1 unconfirmed", screen);
    }

    [Fact]
    public void A_failover_ends_the_old_masters_countdown_and_the_console_names_the_new_one()
    {
        var console = new BoardConsole(new(agents: 2), 200, 50).Act(Kill);

        Assert.DoesNotContain("unreachable in 0:", console.Act("master failover", 1).Screen);
        Assert.Matches(
            @"in 9:\d\d, by the new master's agent_reregister_timeout",
            console.Wait(20).Press("3 Down").Screen);
    }

    [Fact]
    public void The_console_says_that_an_agent_returns_before_the_master_notices()
    {
        var console = new BoardConsole(new(agents: 2), 110, 24);

        console.Act("agents partition agent(S1) --detect 60s --return-after 20s");

        Assert.Contains("back in 0:18, before the master notices", console.Press("3 Down").Screen);
    }

    [Fact]
    public void An_agent_that_returns_in_time_is_not_said_to_become_unreachable()
    {
        var console = new PlayedConsole(120, 35);

        console.Run.Act("agents restart agent(S1) --down 20s", 5);

        var screen = console.Wait(0).Screen;
        Assert.Contains("the master has no contact with S1; S1 returns in 0:15", screen);
        Assert.Contains("back in 0:15", screen);
        Assert.DoesNotContain("unreachable", screen);
    }

    [Theory]
    [InlineData(2, 120, "marked unreachable in 0:41")]
    [InlineData(5, 120, "unreachable in 0:41")]
    [InlineData(6, 110, "noticed in 0:41")]
    [InlineData(5, 80, "timeout 0:41")]
    public void A_card_has_words_for_its_width(int agents, int width, string words) =>
        Assert.Matches($"[║╚] ?{words}", new BoardConsole(new(agents), width).Act(Kill).Screen);

    [Theory]
    [InlineData(Kill)]
    [InlineData("agents partition agent(S1) --detect 43s")]
    public void The_countdown_hides_no_task_that_the_card_has_shown(string action)
    {
        for (var tasks = 1; tasks <= 8; tasks++)
        {
            var console = new BoardConsole(new(agents: 2, tasksEach: tasks));
            var before = Regex.Count(console.Screen, @"● web-1\.");

            var screen = console.Act(action).Screen;

            Assert.Matches("[║╚╎└] ?(marked )?unreachable in 0:41", screen);
            var shown = Regex.Count(screen, @"\? web-1\.");
            Assert.True(shown == tasks || before < tasks, screen);
        }
    }

    [Fact]
    public void The_card_gives_no_time_before_a_new_master_leads()
    {
        var console = new BoardConsole(new(agents: 2)).Act("master failover --gap 20s");

        Assert.Contains("not noticed until a master leads", console.Act(Kill).Screen);
        Assert.Matches("║ marked unreachable in 9:5", console.Wait(20).Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_countdown_ends_when_the_master_notices()
    {
        var console = new BoardConsole(new(agents: 2)).Act(Kill).Wait(40);
        Assert.Contains("║ marked unreachable in 0:01", console.Screen);

        Assert.DoesNotMatch("unreachable in|unconfirmed|time unknown", console.Wait(2).Screen);
    }

    [Fact]
    public void The_verdicts_do_not_say_that_no_task_is_hit()
    {
        var console = new PlayedConsole();
        console.Run.Act("agents kill agent(S1) --detect 20s", 5);

        Assert.Matches("kill agent S1.* unknown ", console.Wait(0).Press("W").Screen);
        Assert.Matches("kill agent S1.*  1 ", console.Wait(20).Screen);
    }
}
