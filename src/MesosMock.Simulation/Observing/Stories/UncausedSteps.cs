using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Stories;

/// <summary>Adds the journal entries without a known cause to the stories that are being recorded.
/// </summary>
/// <param name="all">The stories, the oldest first.</param>
/// <param name="followed">The stories that record steps now.</param>
internal sealed class UncausedSteps(List<StoryDraft> all, List<StoryDraft> followed)
{
    /// <summary>Rules out entries about the normal lifecycle of tasks early, since they are most of
    /// the journal.</summary>
    public bool MayBeRelevant(in JournalEntry entry)
    {
        if (entry is not { Kind: JournalKind.Event, Task: { } task })
        {
            return followed.Count > 0;
        }

        foreach (var story in followed)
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

        foreach (var story in followed)
        {
            story.Add(entry.Time, text, isCaused: false);
            if (entry is { Type: "KILL", Task: { } killed })
            {
                story.AwaitUpdateOf(killed);
            }
        }
    }

    private void AddUpdate(in JournalEntry update, StepText text, string task)
    {
        // A repeated update belongs to the story that has the first copy.
        var isKnown = all.TakeLast(KeptStories.FollowedMax).Any(recent => recent.Knows(task));
        var stories = isKnown ? followed.Where(story => story.Knows(task)) : followed;
        foreach (var story in stories)
        {
            var isRelevant = StoryEntries.IsRelevant(update, story.Knows(task));
            if (isRelevant && story.TryChange(task, update))
            {
                story.Add(update.Time, text, isCaused: false);
            }
        }
    }
}
