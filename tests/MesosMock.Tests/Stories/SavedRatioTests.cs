namespace MesosMock.Tests.Stories;

/// <summary>After <c>ratio save</c>, the mock loads its own values from the file.</summary>
public sealed class SavedRatioTests
{
    [Theory]
    [InlineData(0.5, 0)]
    [InlineData(0.6, 1)]
    public void A_reloaded_ratio_gets_a_story_only_if_no_action_has_set_it(double ratio, int count)
    {
        var run = new HandRun();
        run.Act("ratio set task_failed=0.5", 1);
        var live = LiveOptions.Of(run.Cluster.Simulator.Options);

        run.Cluster.Apply(new Command.Reconfigure(
            live with { TaskState = live.TaskState with { RatioTaskFailed = ratio } }));

        Assert.Equal(count, run.Stories.Count(story => story.Source == StorySource.Configuration));
    }
}
