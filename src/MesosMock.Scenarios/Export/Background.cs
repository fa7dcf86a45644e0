namespace MesosMock.Scenarios.Export;

/// <summary>What was under way when a story's action came, such as a ratio that had failed tasks
/// for an hour. It overlaps with the story, but its past is no part of the story.</summary>
/// <param name="story">The exported story.</param>
/// <param name="view">The cluster.</param>
internal sealed class Background(ActionStory story, ObservedView view)
{
    /// <summary>Whether a story is that of a ratio, a rule, or a fault that has fired again.
    /// </summary>
    public static bool KeepsFailing(ActionStory source) => source.Source != StorySource.Operator
        && source.Hits is [.., { Fault: null } or { Firings: > 1 }];

    /// <summary>To repeat such a failure, a scenario must first run all jobs before that one.
    /// </summary>
    public static bool HitsJob(StoryHit hit) => hit.Facts.Tasks.Any(task => !task.IsService);

    /// <summary>Whether another story only prepares the cluster for the exported one.</summary>
    public bool Contains(ActionStory other)
    {
        if (other.Sequence >= story.Sequence || KeepsFailing(story))
        {
            return false;
        }

        var age = story.Time - other.Time;
        var isOld = age > Steadiness.RecoveryTimeout * view.Options.Speed;
        var hasLeftProblem = other.OpenProblem?.From < age;
        return KeepsFailing(other) || (isOld && !hasLeftProblem);
    }

    /// <summary>The failures of a source that the story needs: those in its time, and after a bad
    /// outcome those that may have caused it.</summary>
    /// <param name="source">A story that keeps failing things.</param>
    /// <param name="replicas">The work that the story is about.</param>
    public IEnumerable<StoryHit> FindNeeded(ActionStory source, IReadOnlySet<int> replicas)
    {
        var hits = source.Hits.Where(hit => !(hit.Time > story.EndedAt)).ToList();

        // The ratio excuses a missing task for a while, although it may never run again.
        var lacksTask = story is { EndedAt: null, OpenTasks: not [] };
        if (!StoryChoice.HasGoneWrong(story) && !story.IsDisturbed && !lacksTask)
        {
            return hits.Where(IsAmidStory);
        }

        var blamed = hits.Where(IsBlamed)
            .SelectMany(hit => hit.Facts.Tasks, (_, task) => task.Replica)
            .Union(replicas)
            .ToHashSet();
        return hits.Where(hit => IsAmidStory(hit) || (IsActive(hit) && !HitsJob(hit))
            || hit.Facts.Tasks.Any(task => blamed.Contains(task.Replica)));
    }

    /// <summary>Whether a failure and the story's recovery overlap. A task may survive its agent's
    /// restart, and be replaced an hour later.</summary>
    private bool IsAmidStory(StoryHit hit)
    {
        var longest = LastingProblem.LengthMin * view.Options.Speed;
        var isInTime = hit.Time + Durations.Min(hit.ReplacedAfter, longest) >= story.Time
            && hit.Time <= story.Time + (story.TimeToRecover ?? longest);
        return isInTime && !HitsJob(hit);
    }

    /// <summary>Whether a failure had yet to end by itself, as a partition does.</summary>
    private bool IsActive(StoryHit hit) => hit.Time <= story.Time
        && ActionLines.Parse(hit.Line ?? "") is { } action
        && StepList.LengthsOf(action).Any(length => hit.Time + length >= story.Time);

    private bool IsBlamed(StoryHit hit)
    {
        var named = (story.Judgement?.Problem ?? story.Judgement?.Difference)?.Tasks ?? [];
        return hit.IsOpen
            || hit.Facts.Tasks.Any(task => named.Contains(task.Id) || named.Contains(task.Name));
    }
}
