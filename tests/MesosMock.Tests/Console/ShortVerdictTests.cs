using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>A verdict gets the rows that it needs, and points only to what exists.</summary>
public sealed class ShortVerdictTests
{
    [Theory]
    [InlineData(2, false)]
    [InlineData(7, true)]
    public void A_story_without_its_steps_keeps_its_whole_verdict(int height, bool isOlder)
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Cluster.Observers.Scheduler.Update(SchedulerConsoleTests.Running);
        console.Run.Act("tasks force all FAILED", 130);
        if (isOlder)
        {
            console.Run.Act("agents add 1", 0);
        }

        var panels = new StoryPanel(console.Wait(0).Terminal.App, ToneDrawing.Wrap);
        var text = ThemeMarks.ToPlain(string.Join('\n', panels.Write(new(50, height))));

        Assert.Matches(@" ✖ fail: 3 tasks still missing:(\s+work-\d,?){3}", text);
    }
}
