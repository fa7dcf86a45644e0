using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>What the panel of stories says before a verdict, and whose times it gives.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class StoryToneTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_story_shows_the_time_left_and_is_red_only_once_that_is_over()
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Cluster.Observers.Scheduler.Update(SchedulerConsoleTests.Running);

        var early = console.Run.Act(Fail, 20);
        var before = console.Wait(0).Screen;
        var late = console.Run.Wait(110);

        Assert.Matches(@"◐ pending: 1 task still missing: work-\d; fails in 1:4[56]", before);
        Assert.DoesNotContain("fix your code", before);
        Assert.Equal([Tone.Changing, Tone.Failed], new[] { early, late }.Select(ToneOf));
        Assert.Matches("✖ fail: 1 task still missing[^;]*\n.*your fix", console.Wait(0).Screen);
    }

    [Fact]
    public void A_guess_of_the_judge_stands_only_in_the_whole_story_and_has_no_time()
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Act(Fail, 130);

        var panel = console.Wait(0).Screen;
        var page = console.Press("W Enter").Screen;

        Assert.Contains("flawed declined", panel);
        Assert.DoesNotContain("guessed", panel);
        Assert.Matches("║ +guessed: it wants the same tasks again", page);
    }

    [Theory]
    [InlineData(Bug.None, 25, @"^recovered after \d\.\d s, and again within [01]\.\d s")]
    [InlineData(Bug.WaitsForUnreachable, 8, @"^recovered [01]\.\d s after the undo")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_time_until_the_user_heals_is_not_counted_as_the_frameworks(
        Bug bug, int seconds, string pattern)
    {
        var run = new PlayedConsole(bug: bug).Run;
        run.Act("agents partition agent({agent})", seconds);

        var story = run.Act("undo", 30);

        Assert.Matches(pattern, story.End);
    }

    [Fact]
    public void A_further_action_during_the_calm_time_does_not_lengthen_the_first_recovery()
    {
        var alone = new PlayedConsole().Run.Act(Fail, 30).RecoveredAfter!.Value;
        var run = new PlayedConsole().Run;
        run.Act(Fail, alone.TotalSeconds + 2);

        run.Act("agents kill agent({agent})", 30);

        Assert.Equal(alone, run.Stories[0].RecoveredAfter);
        Assert.Contains(", and again within", run.Stories[0].End);
    }

    [Theory]
    [InlineData("1")]
    [InlineData("4")]
    public void A_narrow_header_keeps_the_address_and_no_ratio_is_shown_twice(string pane)
    {
        var console = new PlayedConsole();
        console.Terminal.App.Context.Sources.Url = "http://127.0.0.1:5050";
        console.Run.Act("ratio set task_failed=0.2 agent_partitioned=0.05", 0);

        var top = string.Join('\n', console.Wait(0).Press(pane).Screen.Split('\n')[..4]);

        Assert.Contains("http://127.0.0.1:5050", top);
        Assert.Equal(2, top.Split("20%").Length);
    }

    private static Tone ToneOf(ActionStory story) => StoryText.VerdictOf(story).Tone;
}
