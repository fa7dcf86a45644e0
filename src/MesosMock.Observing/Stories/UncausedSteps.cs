using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Stories;

/// <summary>Adds the journal entries without a known cause to the stories that are being recorded.
/// </summary>
internal sealed class UncausedSteps(KeptStories kept, Observers observers)
{
    private readonly List<StoryDraft> _followed = kept.Followed;

    /// <summary>Rules out entries about the normal lifecycle of tasks early, since they are most of
    /// the journal.</summary>
    public bool MayBeRelevant(in JournalEntry entry)
    {
        if (entry is not { Kind: JournalKind.Event, Task: { } task })
        {
            return _followed.Count > 0;
        }

        foreach (var story in _followed)
        {
            if (StoryEntries.IsRelevant(entry, story.Knows(task)))
            {
                return true;
            }
        }

        return false;
    }

    public void Add(in JournalEntry entry, StepText text)
    {
        if (entry is { Kind: JournalKind.Event, Task: { } task })
        {
            AddUpdate(entry, text, task);
            return;
        }

        if (text.Kind == StoryStepKind.Cluster || entry.EventType == EventType.Rescind)
        {
            return;
        }

        foreach (var story in FindFollowers(entry.Framework))
        {
            story.Add(entry.Time, text, isCaused: false);
            if (entry is { Type: "KILL", Task: { } killed })
            {
                story.AwaitUpdateOf(killed);
            }
        }
    }

    /// <param name="task">A task that was launched in this turn.</param>
    /// <param name="isAmidFailures">Whether a ratio or a fault keeps failing things. Most launches
    /// then answer the failures of other stories.</param>
    public void AddLaunch(ClusterTask task, bool isAmidFailures)
    {
        var isService = observers.IsService(task);
        foreach (var story in FindFollowers(task.Framework.Info.Name))
        {
            var failures = story.End.Failures;
            var isStep = isAmidFailures && task.Replaces is not null
                ? failures.Lacks(task)
                : isService || story.IsContinuedBy(task);
            if (isStep)
            {
                story.AwaitUpdateOf(task.Id.Value);
                story.Add(task.LaunchedAt, StepText.OfLaunch(task), isCaused: false);
            }
        }
    }

    private IEnumerable<StoryDraft> FindFollowers(string? framework) =>
        _followed.Where(story => !story.Frameworks.Spares(framework));

    private void AddUpdate(in JournalEntry update, StepText text, string task)
    {
        // A repeated update belongs to the story that has the first copy.
        var isKnown = kept.All.TakeLast(KeptStories.FollowedMax).Any(recent => recent.Knows(task));
        var stories = FindFollowers(update.Framework).Where(story => !isKnown || story.Knows(task));

        // The count of a cause that goes on says that its replacements run.
        var isRoutine = update.Healthy is not false
            && update.TaskState is TaskState.Running or TaskState.Finished or TaskState.Killed;
        foreach (var story in stories)
        {
            var isRelevant = StoryEntries.IsRelevant(update, story.Knows(task));
            if (isRelevant && story.TryChange(task, update)
                && !(isRoutine && story.End.HasCountedFailures))
            {
                story.Add(update.Time, text, isCaused: false);
            }
        }
    }
}
