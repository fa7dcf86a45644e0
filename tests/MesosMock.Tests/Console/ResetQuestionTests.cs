using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>Ctrl-R asks before it discards a failure that no export has.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ResetQuestionTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    [SampledTheory(1)]
    [InlineData(Bug.None, 0, false)]
    [InlineData(Bug.None, 30, true)]
    [InlineData(Bug.IgnoresFailed, 0, true)]
    [Trait(Tier.Name, Tier.Fast)]
    public void Only_a_failed_or_weak_story_needs_the_question(Bug bug, int outage, bool asks)
    {
        var console = new PlayedConsole(bug: bug);
        console.Run.Runner.IsInDebugger = outage > 0;
        console.Run.Act(Fail, outage / 2.0);
        console.Run.Runner.IsInDebugger = false;

        var screen = console.Wait(140).Press("Ctrl-R").Screen;
        var waitsAfterEnter = console.Press("Enter").Lines is [];
        console.Press("y");

        Assert.Equal(asks, screen.Contains("This discards 1 failure that you have not exported"));
        Assert.Equal(asks, waitsAfterEnter);
        Assert.Equal(["cluster reset --keep"], console.Lines);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(null, false)]
    public void An_export_covers_its_story_or_all_of_them(int? story, bool asks)
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Act(Fail, 140);
        console.Run.Act(Fail, 140);
        var context = console.Wait(0).Terminal.App.Context;
        var source = new ScenarioSource(
            "a", context.View!, new HashSet<long>())
        {
            Story = story is { } place ? console.Run.Stories[place].Sequence : null,
        };

        context.Verdicts.MarkExported(source);

        Assert.Equal(asks, console.Press("Ctrl-R").Screen.Contains("This discards 1 failure"));
    }

    [Fact]
    public void The_question_also_comes_while_a_replay_has_the_next_cluster()
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Act(Fail, 140);
        console.Wait(0).Terminal.App.Update(new HandRun().Cluster.View);

        var screen = console.Terminal.Press("Ctrl-R").Screen();

        Assert.Contains("This discards 1 failure", screen);
        Assert.DoesNotContain("To export", screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_letter_for_a_menu_of_the_old_cluster_does_not_hit_the_fresh_one()
    {
        var console = new PlayedConsole().Press("x");

        var successor = console.Terminal.App.CreateSuccessor(PaneTable.Create);
        successor.Update(console.Run.Cluster.ViewForConsole());
        successor.Press("c");

        Assert.Empty(successor.Context.TakeIntents());
    }
}
