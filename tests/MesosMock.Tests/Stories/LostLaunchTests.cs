using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A lost launch makes no task and no update, but its story and the timeline tell of it.
/// </summary>
public sealed class LostLaunchTests
{
    [Theory]
    [InlineData("fault add launch.lost", @"so far \d+ launch(es)? lost")]
    [InlineData("fault add task.stuck-staging", "no task has failed")]
    public void Amid_other_failures_the_story_does_not_deny_its_hits(string line, string summary)
    {
        var run = new HandRun();
        run.Act(line, 1);

        run.Act("ratio set task_failed=0.5", 12);

        Assert.Matches(summary, run.Stories[0].Summary);
    }

    [Fact]
    public void Alone_the_story_counts_them()
    {
        var run = new HandRun(new FrameworkTraits(Purpose: Purpose.Autoscaler));

        var story = run.Act("fault add launch.lost --for 60s", 40);

        Assert.Matches($"^{run.Cluster.View.Faults[0].Fired} launch(es)? lost", story.End);
    }

    [Theory]
    [InlineData("")]
    [InlineData("known_to_master=true")]
    public void Each_is_one_hit_in_the_table_of_verdicts(string keys)
    {
        var run = new HandRun(new FrameworkTraits(Purpose: Purpose.Autoscaler));
        var console = new PlayedConsole(run: run);

        run.Act($"fault add launch.lost --for 60s {keys}", 40);
        var table = console.Wait(0).Press("W").Screen;

        Assert.NotEqual(0, run.Cluster.View.Faults[0].Fired);
        Assert.Equal(run.Cluster.View.Faults[0].Fired, run.Stories[0].TasksHit);
        Assert.DoesNotContain("no harm", table);
    }

    [Fact]
    public void The_timeline_has_a_row_for_them_and_names_a_ratio_in_words()
    {
        var run = new HandRun();
        run.Act("fault add launch.lost", 1);
        run.Act("ratio set task_failed=1", 12);
        var view = run.Cluster.ViewForConsole();

        var rows = new PictureRows(view.Timeline!, TimeWindows.Recent(view)).Arrange(16);

        Assert.Equal(("launches", $"{view.Faults[0].Fired} lost"), (rows[^1].Label, rows[^1].Note));
        Assert.Contains(view.Timeline!.Marks, mark => mark.Text == "tasks get FAILED");
    }
}
