using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Stories;

/// <summary>Traces the entries of the journal back to the actions that have caused them.</summary>
/// <param name="stories">The stories, the oldest first.</param>
internal sealed class CauseTracer(List<StoryDraft> stories)
{
    // The most journal entries whose effects can still be traced to an action; older ones are
    // forgotten.
    private const int CausesMax = 100_000;

    // Maps each journal entry to the number of the action that caused it.
    private readonly Dictionary<long, long> _actionsByEntry = [];
    private readonly Queue<long> _causeOrder = new();
    private readonly Dictionary<int, StoryDraft> _storiesByRule = [];

    // Maps the id of each launched task that a fault is going to fail to that fault's story.
    private readonly Dictionary<string, StoryDraft> _storiesByFailingTask = [];

    /// <summary>The story of the failure that the next journal entries are about; null for none.
    /// </summary>
    public StoryDraft? Due { get; set; }

    public void Add(StoryDraft story)
    {
        foreach (var rule in story.Cause.Rules)
        {
            _storiesByRule[rule.Number] = story;
        }

        Remember(story.Head.Sequence, story);
    }

    public void Forget(StoryDraft story)
    {
        foreach (var (number, _) in _storiesByRule.Where(rule => rule.Value == story).ToArray())
        {
            _storiesByRule.Remove(number);
        }
    }

    public void Remember(long entry, StoryDraft story)
    {
        _actionsByEntry[entry] = story.Head.Sequence;
        _causeOrder.Enqueue(entry);
        if (_causeOrder.Count > CausesMax)
        {
            _actionsByEntry.Remove(_causeOrder.Dequeue());
        }
    }

    public void OnLaunch(ClusterTask task)
    {
        if (_storiesByRule.Values.FirstOrDefault(story => story.Cause.WillFail(task)) is { } cause)
        {
            if (_storiesByFailingTask.Count >= CausesMax)
            {
                _storiesByFailingTask.Clear();
            }

            _storiesByFailingTask[task.Id.Value] = cause;
        }
    }

    /// <summary>Traces a new journal entry back to the action that caused it.</summary>
    /// <returns>The story of the entry's cause; null for none.</returns>
    public StoryDraft? Trace(in JournalEntry entry)
    {
        var cause = TakeDue(entry) ?? TakeStoryOfFailedLaunch(entry) ?? FindCause(entry);
        if (cause is not null && StoryEntries.PassesCauseOn(entry))
        {
            Remember(entry.Sequence, cause);
        }

        return cause;
    }

    /// <summary>The story that a failure belongs to; null for none.</summary>
    public StoryDraft? Find(FailureHit hit) => hit switch
    {
        { Fault: { } rule } => FindByRule(rule.Number),
        { Ratio: { } ratio } => FindByRatio(key => key == ratio),
        _ => stories.FindLast(story => story.Cause.HasTaskRules),
    };

    public StoryDraft? FindByRule(int number) => _storiesByRule.GetValueOrDefault(number);

    /// <summary>The story of the action that caused a journal entry, or else the newest story that
    /// was being recorded at that time.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="isMeant">Chooses the stories by the frameworks that they are about.</param>
    public StoryDraft? FindByEntry(long entry, Predicate<HitFrameworks> isMeant) =>
        FindRememberedCause(entry) is { } cause && isMeant(cause.Frameworks)
            ? cause
            : stories.FindLast(story => WasRecording(story, entry) && isMeant(story.Frameworks));

    /// <summary>The stories that may have led to some entries. The journal gives no cause for a
    /// framework's reaction, such as its SUBSCRIBE after a failover, so each story of that time
    /// counts. The configuration needs no action to act again.</summary>
    public IEnumerable<StoryDraft> FindAll(long[] entries) => stories.Where(story =>
        story.Head.Source != StorySource.Configuration
        && entries.Any(entry => WasRecording(story, entry)));

    private static bool WasRecording(StoryDraft story, long entry) =>
        story.Head.Sequence <= entry && entry <= story.LastEntry;

    public StoryDraft? FindRememberedCause(long entry) =>
        _actionsByEntry.TryGetValue(entry, out var action) ? FindStory(action) : null;

    private StoryDraft? TakeDue(in JournalEntry entry)
    {
        // The entry of a timer comes only with the timer's first effect.
        var due = Due;
        if (entry.Kind != JournalKind.Timer)
        {
            Due = null;
        }

        return due;
    }

    /// <summary>If a task that a fault was going to fail has failed, forgets the task and returns
    /// the fault's story.</summary>
    private StoryDraft? TakeStoryOfFailedLaunch(in JournalEntry entry)
    {
        var isFailure = entry.TaskState is TaskState.Failed or TaskState.Gone or TaskState.Lost;
        if (!isFailure || entry.Task is not { } task)
        {
            return null;
        }

        return _storiesByFailingTask.Remove(task, out var story) ? story : null;
    }

    /// <summary>The action that the journal gives as an entry's cause; null for none.</summary>
    private StoryDraft? FindCause(in JournalEntry entry)
    {
        if (entry.Kind is JournalKind.Call or JournalKind.Lint)
        {
            return null;
        }

        if (entry.RuleNumber is { } ruleNumber && !_actionsByEntry.ContainsKey(entry.Cause))
        {
            return _storiesByRule.GetValueOrDefault(ruleNumber);
        }

        if (entry is { Kind: JournalKind.Timer, Type: nameof(AgentEmulation) })
        {
            return FindByRatio(key => key.IsOfAgents);
        }

        if (entry is { Kind: JournalKind.Timer, Type: nameof(ResourcePressure) })
        {
            return FindByRatio(key => key.IsOfResources);
        }

        return FindRememberedCause(entry.Cause);
    }

    private StoryDraft? FindStory(long action) =>
        stories.FindLast(story => story.Head.Sequence == action);

    private StoryDraft? FindByRatio(Func<EmulationSetting, bool> isMeant) =>
        stories.FindLast(story => story.Cause.HasActiveRatio(isMeant));
}
