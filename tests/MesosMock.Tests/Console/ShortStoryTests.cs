using MesosMock.Tests.Judging;

namespace MesosMock.Tests.Console;

/// <summary>What the panel keeps of a story that has more steps than it has rows.</summary>
public sealed class ShortStoryTests
{
    private const string RestartOfAll = "launch a.1 b.1 c.1; wait 15; fail a.1; wait 1; "
        + "kill b.1 c.1; wait 4; launch a.2; wait 4; launch b.2; wait 4; launch c.2";

    [Theory]
    [InlineData(80, 24)]
    [InlineData(120, 35)]
    public void It_keeps_a_kill_rather_than_its_echo_and_marks_the_gap(int width, int height)
    {
        var run = new ScriptedRun().Play(RestartOfAll);

        var screen = new PlayedConsole(width, height, run: run.Hand).Screen;

        Assert.Contains("sent KILL for 2 tasks", screen);
        Assert.Contains("launched c.2", screen);
        Assert.DoesNotContain("2 tasks KILLED", screen);
        Assert.Matches(@"ago; press W for \d+ more lines", screen);
        Assert.Matches(@"… +\+\d+\.\ds", screen);
    }

    [Fact]
    public void It_keeps_a_failover_rather_than_the_jobs_that_have_finished_meanwhile()
    {
        var run = new ScriptedRun(runFor: "30s").Play(
            "launch a.1 b.1; wait 15; master failover --gap 30s; wait 50");

        var steps = StoryText.Choose(run.Story, count: 3).Steps.Select(one => one.Step.Text);

        Assert.Contains(run.Story.Steps, step => step.Text.Contains("FINISHED"));
        Assert.DoesNotContain(steps, text => text.Contains("FINISHED"));
        Assert.Contains(steps, text => text.Contains("SUBSCRIBE"));
    }

    [Fact]
    public void A_whole_story_has_no_mark()
    {
        var run = new ScriptedRun().Play("launch a.1; wait 15; fail a.1; launch a.2");

        var screen = new PlayedConsole(120, 35, run: run.Hand).Screen;

        Assert.Contains("launched a.2", screen);
        Assert.DoesNotContain("more line", screen);
    }

    [Theory]
    [InlineData(20)]
    [InlineData(140)]
    public void The_smallest_panel_and_the_whole_story_have_the_evidence(int seconds)
    {
        const string Evidence = @"declined \d+ offers that fit a \(S";
        var run = new ScriptedRun().Play(
            "launch a.1 b.1; wait 15; fail a.1; wait 5; kill x; wait 5; kill y", $"wait {seconds}");

        var console = new PlayedConsole(80, 24, run: run.Hand);

        Assert.Matches(Evidence, console.Screen);
        Assert.Matches(Evidence, console.Press("W Enter").Screen);
    }
}
