namespace MesosMock.Snapshots.Views;

/// <summary>The story that is chosen to be exported as a scenario, or to be played again.</summary>
/// <param name="Sequence">The number of the story's action.</param>
/// <param name="Title">A few words that name the story.</param>
internal sealed record StoryChoice(long Sequence, string Title)
{
    /// <summary>Chooses the newest story in which the framework failed, or else an open one if no
    /// time limit ends it, or else the story that was replayed.</summary>
    /// <returns>Null for none, and if only the whole run can explain a crash.</returns>
    public static StoryChoice? FindToReplay(ObservedView view)
    {
        if (HasCrashedOutsideStories(view))
        {
            return null;
        }

        // The edit of a message shares its verdict with the failure that it has come into.
        var wrong = view.StoriesByLastAction.Where(HasGoneWrong);
        var failed = wrong.LastOrDefault(story => !story.NeedsMessageChange)
            ?? wrong.LastOrDefault();
        if (view.Options.Design.HasNoTimeLimit)
        {
            // No limit ends a story that waits for a call, such as a RECONCILE.
            failed ??= view.StoriesByLastAction.LastOrDefault(
                story => story is { Source: StorySource.Action, Verdict: Verdict.Open });
        }

        if (view.Played is { } played)
        {
            // The configuration's story begins with the cluster, so before any scenario.
            var newer = view.StoriesByLastAction.Where(story => story.Rank > played.LastEntry
                || (story.Source == StorySource.Configuration
                    && story.Hits.Any(hit => hit is { IsOverdue: true, Line: not null })));
            failed = newer.LastOrDefault(story => HasGoneWrong(story) || MayYetFail(story));
            if (failed is null)
            {
                return new StoryChoice(played.FirstEntry, played.Title);
            }
        }

        if (failed is null)
        {
            return null;
        }

        // An action that ran when the framework already had a lasting problem is not the cause of
        // that problem.
        var failedSince = FindStartOfLastingProblem(failed) ?? failed.Rank;
        var cause = view.Stories.FirstOrDefault(story =>
            failed.Overlaps.Contains(story.Sequence)
            && FindStartOfLastingProblem(story) < failedSince);
        return Of(cause ?? failed);
    }

    public static StoryChoice Of(ActionStory story) => new(story.Sequence, story.Title);

    /// <summary>A story, and the others that may have a part in its outcome, the oldest first.
    /// </summary>
    public static IReadOnlyList<ActionStory> WithOverlapping(ActionStory story, ObservedView view)
    {
        var start = FindStartOfLastingProblem(story) ?? long.MaxValue;
        return [.. view.Stories.Where(other => other == story || HasPart(other))];

        // A story of the configuration goes on for the whole run, and so overlaps with any other.
        bool HasPart(ActionStory other) => story.Overlaps.Contains(other.Sequence) && other switch
        {
            { Source: StorySource.Configuration } =>
                other.Hits.Any(hit => hit.IsOpen || hit.Line is null),
            _ when story.Source == StorySource.Configuration =>
                other.Sequence < start && HasGoneWrong(other),
            _ => other.Sequence < start,
        };
    }

    /// <summary>Whether the framework's process has died while nothing was being judged.</summary>
    public static bool HasCrashedOutsideStories(ObservedView view)
    {
        if (view.Scheduler is not { State: SchedulerState.Exited, ExitCode: not 0 })
        {
            return false;
        }

        var lastJudged = view.StoriesByLastAction.LastOrDefault(HasJudgedFramework);
        var isInStory = lastJudged?.Judgement?.Problem?.Kind == ProblemKind.ProcessEnded;
        var isInScenario = view.Played is { HasSeenExit: true };
        return !isInStory && !isInScenario;
    }

    private static bool HasJudgedFramework(ActionStory story) =>
        story.Judgement?.Doubt?.Kind is not (DoubtKind.NoFramework or DoubtKind.NotInjected);

    private static bool MayYetFail(ActionStory story) =>
        story.Outcome is StoryOutcome.Open or StoryOutcome.Recovering && HasJudgedFramework(story);

    /// <summary>Whether the framework has failed or was weak in a story, or has a problem that
    /// lasts, or one that the story asks about.</summary>
    public static bool HasGoneWrong(ActionStory story)
    {
        var endsBadly = story.Outcome is StoryOutcome.Failed or StoryOutcome.Disturbed
            || story.Judgement is { IsRemarkable: true };
        var hasLastingProblem = story.OpenProblem?.Length >= LastingProblem.LengthMin
            || story.Stops.Any(stop => stop.OpenProblem?.Length >= LastingProblem.LengthMin)
            || FindStartOfLastingProblem(story) is not null;
        return endsBadly || hasLastingProblem;
    }

    /// <returns>The journal number of the story's action, repair or unmended failure; null if no
    /// problem of its own has lasted.</returns>
    private static long? FindStartOfLastingProblem(ActionStory story)
    {
        if (story.Source != StorySource.Operator
            && story.Hits.FirstOrDefault(hit => hit.IsOverdue) is { } overdue)
        {
            return overdue.Sequence;
        }

        if (story.OpenProblem?.Length >= LastingProblem.LengthMin)
        {
            return story.Source == StorySource.Configuration ? null : story.Sequence;
        }

        var outlastsUndo = story.Repair?.OpenProblem?.Length >= LastingProblem.LengthMin;
        return outlastsUndo ? story.LastAction : null;
    }
}
