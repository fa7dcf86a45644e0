namespace MesosMock.Tests.Console;

/// <summary>A key on a row that is over is refused, and hits no other row.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class EndedRowTests
{
    [SampledTheory(1)]
    [InlineData("r")]
    [InlineData("c")]
    [InlineData("K y")]
    [InlineData("x r")]
    [InlineData("x w")]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_ended_offer_is_not_exchanged_for_the_next_of_its_agent(string keys)
    {
        var console = new BoardConsole(new(2)).Press($"5 End {keys}");

        Assert.Empty(console.Lines);
        Assert.Contains("O0 is over: accepted", console.Screen);
    }

    [Fact]
    public void An_action_is_not_repeated_on_an_ended_offer()
    {
        var console = new BoardConsole(new(2)).Press("5 r").Wait(2).Press("End x v .");

        Assert.Single(console.Lines);
        Assert.Contains("O0 is over: accepted", console.Screen);
    }

    [Fact]
    public void Of_the_marked_offers_only_the_outstanding_ones_are_rescinded()
    {
        var console = new BoardConsole(new(2)).Press("5 End Space Home Down Space r");

        Assert.Equal(["offers rescind offer(O3)"], console.Lines);
    }

    [Fact]
    public void The_word_selected_names_the_ended_offer_itself() => Assert.EndsWith(
        "-O0)", new BoardConsole(new(2)).Press("5 End").Terminal.App.Pane.SelectedSelector);

    [Fact]
    public void The_Offers_pane_has_no_task_to_fail()
    {
        var console = new BoardConsole(new(2)).Press("5 f");

        Assert.Null(console.Terminal.App.Context.Dialog);
        Assert.Contains("no task to fail here", console.Screen);
    }

    [Theory]
    [InlineData("c")]
    [InlineData("K y")]
    [InlineData("r")]
    public void An_ended_task_does_not_stand_for_its_agent(string keys)
    {
        var console = new BoardConsole(new(2)).Act("tasks force task(web-0.0) FAILED");

        console.Press($"4 Home {keys}");

        Assert.Empty(console.Lines);
        Assert.Contains("web-0.0 is over: FAILED", console.Screen);
    }

    [Theory]
    [InlineData("f f")]
    [InlineData("x k")]
    public void An_ended_task_is_not_exchanged_for_a_new_one_with_its_id(string keys)
    {
        var console = new BoardConsole(new(2)).Act("tasks force task(web-0.0) FAILED");
        var framework = console.Cluster.Framework;
        framework.Launch(framework.Offers.Last(), "web-0.0");

        console.Wait(1).Press($"4 Home {keys}");

        Assert.Empty(console.Lines);
        Assert.Contains("web-0.0 is over: FAILED", console.Screen);
    }

    [Fact]
    public void An_ended_task_can_still_get_an_illegal_update()
    {
        var console = new BoardConsole(new(2)).Act("tasks force task(web-0.0) FAILED");

        Assert.Contains("also ended tasks", console.Press("4 Home f Right").Screen);
    }

    [Theory]
    [InlineData("3", "agents gone agent(S0)", "S0 is over: gone", "c,K y,r,f f,x b")]
    [InlineData("3", "agents new-id agent(S0)", "S0 is over: removed", "c,K y,r,f f,x p,x b")]
    [InlineData("2", "frameworks remove all", "shop is over: removed", "c,r,x d")]
    public void An_agent_or_framework_that_is_over_is_refused(
        string pane, string action, string refusal, string keyLists)
    {
        foreach (var keys in keyLists.Split(','))
        {
            var console = new BoardConsole(new(2)).Press($"{pane} Home").Act(action, seconds: 20);

            console.Press(keys);

            Assert.Empty(console.Lines);
            Assert.Contains(refusal, console.Screen);
        }
    }
}
