namespace MesosMock.Observing.Stories;

/// <summary>The stories that <see cref="StoryRecorder"/> keeps, within fixed bounds. Each list has
/// its oldest story first.</summary>
internal sealed class KeptStories
{
    /// <summary>The most stories that are kept; older ones are dropped.</summary>
    public const int StoriesMax = 200;

    /// <summary>The most stories that record steps at the same time. Older ones only get their
    /// verdicts.</summary>
    public const int FollowedMax = 8;

    // The newest failed stories stay, since the user has yet to replay or export them. So do
    // the stories before the newest one, since its export may repeat their failures.
    private const int FailedMax = 50;
    private const int BeforeFailedMax = 100;

    public List<StoryDraft> All { get; } = [];

    public List<StoryDraft> OfActions { get; } = [];

    /// <summary>The stories that record steps.</summary>
    public List<StoryDraft> Followed { get; } = [];

    /// <summary>The stories that wait for their verdicts.</summary>
    public List<StoryDraft> Undecided { get; } = [];

    /// <summary>The stories whose causes kept failing things when that was last checked.</summary>
    public List<StoryDraft> Failing { get; private set; } = [];

    public bool IsActionUndecided => Undecided.Exists(story => story.IsOfAction);

    /// <summary>Whether an open story waits for a framework to become steady.</summary>
    public bool IsAmidRecovery =>
        Undecided.Exists(story => story.End.Judgement.Problem is not null);

    public CauseTracer Causes => field ??= new(All);

    public void FindFailing() => Failing = All.FindAll(story => story.KeepsFailing);

    /// <summary>A task runs, or has finished. A retry may come after its story has gone quiet.
    /// </summary>
    public void OnRunning(ClusterTask task)
    {
        foreach (var story in Undecided)
        {
            story.End.Failures.OnRunning(task);
        }

        foreach (var story in Failing)
        {
            if (!story.IsFollowed)
            {
                story.End.Failures.OnRunning(task);
            }
        }
    }

    /// <summary>The stories into which an action comes. Those of the configuration are left out,
    /// since that keeps injecting failures whatever the user does, and so are those of other
    /// frameworks.</summary>
    /// <param name="own">The action's story; null for none.</param>
    public List<StoryDraft> FindEarlier(StoryDraft? own)
    {
        var before = All.TakeWhile(story => story != own)
            .Where(story => own?.Frameworks.Overlaps(story.Frameworks) ?? true)
            .ToList();
        var recent = Followed.Intersect(before).Union(before.TakeLast(1));
        return [.. recent.Where(story => story.Head.Source != StorySource.Configuration)];
    }

    /// <summary>Adds the story of something that somebody has just done.</summary>
    public void Add(StoryDraft story)
    {
        // Each move of a slider in the console is an action, and only the last one matters.
        if (All is [.., { IsOfAction: true } last] && story.Cause.OverwritesRatiosOf(last.Cause))
        {
            var isIdle = last.Steps.Count == 0;
            story.Overwritten = isIdle ? last.Overwritten : last;
            last.Overwritten = null;
            if (isIdle)
            {
                Drop(last);
            }
        }

        Keep(story);
    }

    /// <summary>Makes a repair a step of the stories that it ends.</summary>
    /// <param name="repaired">Those stories.</param>
    /// <param name="action">The repair's number.</param>
    /// <param name="title">What the user did.</param>
    /// <param name="own">The repair's own story; null for none.</param>
    /// <returns>The stories that go on. The repair's own may have replaced one.</returns>
    public List<StoryDraft> AddRepair(
        List<StoryDraft> repaired, long action, string title, StoryDraft? own)
    {
        var kept = repaired.FindAll(All.Contains);
        if (own is not null)
        {
            kept = [.. kept.Select(SkipIdleRatio).Distinct()];
        }

        foreach (var story in kept)
        {
            story.OnRepair(action, title);
            story.OfRepair = own;
        }

        // A journal entry can belong to only one story. A story about agents is preferred, since
        // most effects of a repair come from agents that return.
        var ofAgents = kept.FindLast(story => story.Cause is { NeedsTask: true, Ratios: [] });
        if ((ofAgents ?? kept.LastOrDefault()) is { } cause)
        {
            Causes.Remember(action, cause);
        }

        return kept;
    }

    public void Keep(StoryDraft story)
    {
        All.Add(story);
        Causes.Add(story);
        if (story.IsOfAction)
        {
            OfActions.Add(story);
        }

        if (All.Count > StoriesMax)
        {
            Drop(FindOldestToDrop(story));
        }
    }

    public void Follow(StoryDraft story)
    {
        if (!story.IsFollowed)
        {
            Undecided.Add(story);
        }

        if (!Followed.Contains(story))
        {
            Followed.Add(story);
        }

        story.Follow();
        if (Followed.Count > FollowedMax)
        {
            Followed.RemoveAt(0);
        }
    }

    public void StopFollowing(StoryDraft story)
    {
        story.StopFollowing();
        Followed.Remove(story);
        Undecided.Remove(story);
    }

    /// <summary>On its way to 0, a slider passes values that hit nothing. Its end then belongs to
    /// the story of the last value that did.</summary>
    private StoryDraft SkipIdleRatio(StoryDraft story)
    {
        if (story is not { Steps.Count: 0, Overwritten: { HasFailed: false } earlier }
            || earlier.End.Repair is not null || !All.Contains(earlier))
        {
            return story;
        }

        Drop(story);
        return earlier;
    }

    private StoryDraft FindOldestToDrop(StoryDraft newest)
    {
        var failed = All.FindAll(story => story.HasFailed);
        var before = failed is [.., var last] ? All.TakeWhile(story => story != last) : [];
        HashSet<StoryDraft> needed =
            [newest, .. failed.TakeLast(FailedMax), .. before.TakeLast(BeforeFailedMax)];
        return All.Find(old => !needed.Contains(old) && !IsLasting(old)) ?? All[0];

        // A part of the configuration has no other story for its next failure.
        static bool IsLasting(StoryDraft story) =>
            story.Head.Source == StorySource.Configuration && story.Cause.FindLasting() is not null;
    }

    private void Drop(StoryDraft story)
    {
        All.Remove(story);
        OfActions.Remove(story);
        Followed.Remove(story);
        Undecided.Remove(story);
        Causes.Forget(story);
    }
}
