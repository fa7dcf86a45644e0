namespace MesosMock.Scenarios.Export;

/// <summary>Finds the earlier times that a framework has met the failure of a story that went
/// wrong. If it has survived that failure on the same app, one failure does not show the bug: the
/// framework may leak something each time.</summary>
internal static class Repetitions
{
    // Each adds about 20 s to a replay. The console's suggestions cause one failure up to 16 times.
    private const int CountMax = 15;

    /// <returns>The stories of the same failure on any app, the oldest first; empty if the story's
    /// own failure may be enough.</returns>
    public static List<ActionStory> Find(ActionStory story, TestedChoice tested, ObservedView view)
    {
        if (story.Failure is null || !StoryChoice.HasGoneWrong(story))
        {
            return [];
        }

        var survived = view.Stories
            .Where(other => other.Sequence < story.Sequence && other.Failure == story.Failure)
            .Where(other => other.Kind == StoryKind.Disturbance && !tested.IsOfOthers(other))
            .Where(other => HasEndedBetter(other, story))
            .TakeLast(CountMax)
            .ToList();
        return survived.Exists(other => HitsSameApp(other, story)) ? survived : [];
    }

    private static bool HasEndedBetter(ActionStory earlier, ActionStory story) =>
        earlier.ShownVerdict == Verdict.Pass
        || (earlier.ShownVerdict == Verdict.Weak && story.ShownVerdict != Verdict.Weak);

    /// <summary>A failure without tasks, such as a failover, is the same each time.</summary>
    private static bool HitsSameApp(ActionStory earlier, ActionStory story) =>
        story.Apps is [] || earlier.Apps.Intersect(story.Apps).Any();
}
