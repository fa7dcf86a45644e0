namespace MesosMock.Observing.Stories;

/// <summary>The last lines of a framework's process, as steps of the story in which it exited.
/// </summary>
internal static class CrashOutput
{
    public static IEnumerable<StoryStep> StepsOf(ActionStory story, Observers observers)
    {
        var after = observers.Cluster.Now - story.Time;
        var process = observers.Scheduler.View;
        var lines = process?.LastLines ?? [];

        // What the framework wrote before the action says nothing about its crash.
        var later = (process?.Output ?? []).Where(line => line.At.LastEntry >= story.Sequence);
        var recent = lines.Intersect(later.Select(line => line.Text)).ToList();
        foreach (var line in recent is [] ? lines : lines.Where(recent.Contains))
        {
            var text = StorySteps.ClipOutput(line);
            yield return new(after, StoryStepKind.Output, text, IsCaused: false);
        }
    }
}
