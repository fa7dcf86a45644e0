using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>The console shows the failure of an agent or a task in its list row.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class FaultMarkTests
{
    [SampledTheory(1)]
    [InlineData("3", "b", "registered · fault", "agent.black-hole")]
    [InlineData("4", "z", "· fault", "kill.lost")]
    [InlineData("2", "s", "connected · fault", "conn.silent")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_marks_a_fault_in_the_row_of_its_target_and_names_it_in_details(
        string pane, string letter, string mark, string name)
    {
        var console = new DrivenConsole().Press(pane, "x", letter);

        Assert.Matches($"║▸.*{mark}", console.Screen());
        Assert.Matches($"║.*  fault {name}", console.Screen());

        console.Press("u");
        Assert.DoesNotContain(mark, console.Screen());
    }

    [Fact]
    public void The_F_menu_of_the_console_lists_faults_with_their_targets_and_heals_them()
    {
        using var console = new DrivenConsole().Press("F");
        Assert.Contains("nothing is active", console.Screen());

        console.Press("3", "x", "b", "F");
        Assert.Matches("a  black hole on S0", console.Screen());

        console.Press("1", "h");

        Assert.Equal("fault heal 1", console.Answers[^1].Line);
        Assert.True(console.Answers[^1].Reply.IsSuccess);
        Assert.Contains("nothing is active", console.Press("F").Screen());
    }

    [Fact]
    public void An_injected_failure_shows_in_the_row_of_its_target()
    {
        using var console = new DrivenConsole();

        Assert.Contains("◐ connected · no offers", console.Press("2", "x", "o").Screen());
        Assert.Contains("back in 1:00", console.Press("3", "x", "p").Screen());
        Assert.Matches(@"a  \? S0 partitioned .*1:00", console.Press("F").Screen());
    }

    [Fact]
    public void The_F_menu_says_when_there_are_more_faults_than_shortcut_letters()
    {
        using var console = new DrivenConsole(120, 50);
        for (var i = 0; i < 40; i++)
        {
            console.Cluster.Act("fault add update.duplicate");
        }

        console.Refresh();
        var screen = console.Press("F").Screen();

        Assert.Contains("These are 24 of 40", screen);
        Assert.Contains("z  fault update.duplicate", screen);
    }

    [Fact]
    public void The_Tasks_pane_shows_when_a_task_with_flapping_health_is_unhealthy()
    {
        using var console = new DrivenConsole();
        console.Cluster.Act("tasks flap-health task:web-1 period=1s");
        console.Cluster.Advance(5);

        var told = Enumerable.Range(0, 2).Select(_ =>
        {
            console.Cluster.Advance(1);
            console.Refresh();
            return console.Press("4").Screen().Contains("✖ RUNNING · fault");
        });

        Assert.Single(told, isUnhealthy => isUnhealthy);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_Agents_pane_shows_that_the_offers_of_an_agent_are_withheld()
    {
        using var console = new DrivenConsole();

        console.Cluster.Act("offers withhold agent:S1");
        console.Refresh();

        Assert.Contains("◌ withheld", console.Press("3").Screen());
    }

    [Theory]
    [InlineData("task(id=web-1, framework=demo)")]
    [InlineData("task(\"web-1\", framework=demo)")]
    [InlineData("task(web-*, framework=demo)")]
    public void The_console_marks_only_the_tasks_that_a_fault_rule_targets(string target)
    {
        using var console = new DrivenConsole();
        var other = console.Cluster.Subscribe("other");
        console.Cluster.Advance(1);
        other.Launch(other.Offers.Last(), "web-1");

        console.Cluster.Simulator.Faults.Add(new() { Fault = "kill.lost", Target = target });
        console.Press("4");

        Assert.Matches("web-1 .* · fault +demo", console.Screen());
        Assert.Matches("web-1 .* other", console.Screen());
        Assert.DoesNotMatch("fault +other", console.Screen());
    }

    [Fact]
    public void The_Offers_pane_says_why_no_offer_is_outstanding()
    {
        using var console = new DrivenConsole();
        console.Framework.Send(CallType.Suppress);
        foreach (var offer in console.Framework.Offers.ToArray())
        {
            console.Framework.Decline(offer);
        }

        console.Refresh();

        Assert.Contains("S0: no offer: suppressed", console.Press("5").Screen());
    }

    [Theory]
    [InlineData("3", "", "registered")]
    [InlineData("3", "agents partition agent:S0", "partitioned")]
    [InlineData("3", "agents drain agent:S0", "draining")]
    [InlineData("3", "agents deactivate agent:S0", "deactivated")]
    [InlineData("3", "agents gone agent:S0", "gone")]
    [InlineData("2", "", "connected")]
    [InlineData("2", "frameworks disconnect framework:demo", "disconnected")]
    public void The_console_names_a_state_with_the_word_that_selectors_and_searches_accept(
        string pane, string line, string word)
    {
        using var console = new DrivenConsole();
        if (line.Length > 0)
        {
            console.Cluster.Act(line);
        }

        console.Refresh();
        var kind = pane == "3" ? TargetKind.Agent : TargetKind.Framework;
        console.Press(pane, "/").Type($"state:={word}").Press("Enter");

        Assert.Null(TargetStates.Check(kind, word));
        Assert.Matches($"▸.* {word} ", console.Screen());
    }

    [Theory]
    [InlineData("killed")]
    [InlineData("disconnected")]
    public void A_killed_agent_is_found_by_its_row_and_by_the_state_in_its_details(string word)
    {
        using var console = new DrivenConsole();
        console.Cluster.Act("agents kill agent:S0");
        console.Refresh();

        var screen = console.Press("3", "/").Type($"state:={word}").Press("Enter").Screen();

        Assert.Matches("(?s)▸ S0 [^\n]*✖ killed .*✖ killed, disconnected", screen);
    }
}
