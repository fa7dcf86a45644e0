namespace MesosMock.Observing.Stories;

/// <summary>Gives the judges their baselines just before a failure, unless an earlier one has a
/// planned step, or the frameworks are still recovering from it.</summary>
internal sealed class StoryBaselines(KeptStories stories, Judges judges, IClusterFacts cluster)
{
    /// <param name="action">The action; null for a failure of the configuration or an
    /// operator.</param>
    public void Take(ActionInfo? action)
    {
        var servesWaits = action is not null || stories.IsActionUndecided;
        judges.ServesWaits |= servesWaits;

        if (stories.Followed.Exists(story => story.End.Problem is not null))
        {
            return;
        }

        KeepResults();
        judges.ServesWaits = servesWaits;
        if (!stories.Undecided.Exists(NeedsItsBaseline))
        {
            judges.AssumeBaselines(learnsWork: true);
        }

        // A restart of the framework ends its absence, and is judged by the tasks at its return.
        if (action is not ({ Role: ActionRole.Repair } or { Noun: SchedulerActions.Noun }))
        {
            judges.WatchAbsentFramework();
        }

        // A failure that nobody has asked for may come before the framework was ever healthy.
        if (action is not null)
        {
            judges.All.FirstOrDefault()?.CheckPrecondition();
        }
    }

    /// <summary>A story that waits for its verdict shares its baseline with the next failure,
    /// unless it has a difference that is none of that failure's business.</summary>
    private static bool NeedsItsBaseline(StoryDraft story) =>
        story.IsOfAction && (story.Cause.HasNextStep || story.End.Difference is null);

    /// <summary>A story may lack only its calm time when the next failure restarts the time limit.
    /// </summary>
    private void KeepResults()
    {
        var timeForPass = Limits.TimeForPass(cluster.Options.Design);
        foreach (var story in stories.Undecided)
        {
            // Amid lasting failures, the time since the last calm belongs to no single recovery, so
            // the story's own tasks must have been late.
            var took = story.End.Failures.Longest / cluster.Clock.Speed;
            var isLate = judges.IsLate(story.Frameworks.Includes)
                && (stories.Failing is [] || took > timeForPass);
            story.End.KeepResult(isLate);
        }
    }
}
