using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>A verdict gets the rows that it needs, and points only to what exists.</summary>
public sealed class ShortVerdictTests
{
    [Theory]
    [InlineData(CheckEntry.ReplayId, "kill agent S1", false)]
    [InlineData(CheckEntry.ScenarioId, "kill agent S1", false)]
    [InlineData(CheckEntry.ReplayId, "kill agent S1; not verified: that it can launch", true)]
    [InlineData("agent-dies", "recovered 2.0 s after the failure", true)]
    public void A_pass_points_to_the_stories_only_if_they_say_more(
        string id, string sentence, bool hasMore)
    {
        var run = new CheckRun(new(id, "kill agent S1"), "shop")
        {
            State = CheckState.Pass,
            Sentence = sentence,
        };

        Assert.Equal(hasMore, CheckText.VerdictOf(run).HasMore);
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(7, true)]
    public void A_story_without_its_steps_keeps_its_whole_verdict(int height, bool isOlder)
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Cluster.Simulator.Observers.Scheduler.Update(SchedulerConsoleTests.Running);
        console.Run.Act("tasks force all FAILED", 130);
        if (isOlder)
        {
            console.Run.Act("agents add 1", 0);
        }

        var panels = new StoryPanel(console.Wait(0).Terminal.App, ToneDrawing.Wrap);
        var text = string.Join('\n', panels.Write(new(50, height)));

        Assert.Matches(@"#\d+ +✖ fail: 3 tasks still missing:(\s+work-\d,?){3}", text);
    }
}
