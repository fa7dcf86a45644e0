namespace MesosMock.Simulation.Stories;

/// <summary>
/// Works out the story of each action from the journal's entries and the frameworks' tasks. Like
/// the linter it only observes: it sets no timer and writes no entry, so a run is the same without
/// it. It does nothing before the first action.
/// </summary>
internal sealed class StoryRecorder(Simulator simulator)
{
    /// <summary>Stories that are kept; older ones are dropped.</summary>
    public const int StoriesMax = 200;

    // Entries whose effects can still be traced to an action; older ones are forgotten.
    private const int CausesMax = 100_000;

    // At most so many stories get steps. Older ones only get their verdicts.
    private const int FollowedMax = 8;

    // The pause between two looks while no task and no stream changes.
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(500);

    private readonly Judges _judges = new(simulator);
    private readonly List<StoryDraft> _stories = [];
    private readonly List<StoryDraft> _followed = [];
    private readonly List<StoryDraft> _undecided = [];

    // The numbers of actions by the entries that they caused.
    private readonly Dictionary<long, long> _causes = [];
    private readonly Queue<long> _causeOrder = new();
    private readonly Dictionary<int, StoryDraft> _rules = [];
    private readonly Dictionary<string, StoryDraft> _doomed = [];
    private readonly List<ClusterTask> _launches = [];

    // The entries of the action that runs now; its story begins when it has succeeded.
    private List<JournalEntry>? _ofAction;
    private int _lastRule;

    private bool _hasChanged;
    private Instant _changedAt;
    private TimeSpan _lookedAt;

    // The story that was followed last, and until when.
    private (StoryDraft Story, TimeSpan Until)? _last;

    public bool IsEmpty => _stories.Count == 0;

    /// <summary>Whether a story waits for its verdict, which needs real time to pass.</summary>
    public bool IsFollowing => _undecided.Count > 0;

    /// <summary>Whether the recorder needs the entries of the journal.</summary>
    public bool IsOn => _stories.Count > 0 || _ofAction is not null;

    /// <summary>The stories, the oldest first.</summary>
    public IReadOnlyList<ActionStory> Views
    {
        get
        {
            if (_stories.Count == 0)
            {
                return [];
            }

            // While the clock is paused, the interval between two looks never ends.
            if (IsFollowing && _hasChanged && simulator.Clock.IsPaused)
            {
                Look();
            }

            var owed = (simulator.Linter?.FindOwed() ?? [])
                .ToLookup(owed => FindByEntry(owed.Entry), owed => owed.Text);
            return _stories.ConvertAll(story => story.View(owed[story].FirstOrDefault()));
        }
    }

    private TimeSpan Now => simulator.RealTime.Now;

    /// <summary>Answers a wait for <c>steady</c>.</summary>
    /// <param name="began">The real time at which the wait began.</param>
    public Judgement JudgeWait(TimeSpan began)
    {
        EndTurn();
        return _judges.JudgeWait(IsFollowing, began);
    }

    /// <summary>Whether failures were injected after an entry, and none has hit anything.</summary>
    public bool HasOnlyMissed(long entry)
    {
        var failures =
            _stories.FindAll(story => story.Head.Sequence > entry && !story.Cause.IsRepair);
        return _stories.Count < StoriesMax && failures is not []
            && failures.TrueForAll(story => story.Cause.HasHitNothing);
    }

    /// <summary>An action is about to run, and may change what it is compared with.</summary>
    public void BeforeAction(ActionInfo info)
    {
        if (!simulator.Journal.IsKept || !StoryStart.HasStory(info))
        {
            return;
        }

        if (IsFollowing)
        {
            Look();
        }

        _undecided.FindAll(story => story.End.Judgement.Verdict == Verdict.Fail)
            .ForEach(StopFollowing);
        if (!_followed.Exists(story => story.End.Problem is not null))
        {
            _judges.Presume(learnsWork: true);
        }

        _ofAction = [];
        _lastRule = simulator.Faults.Rules is [.., var last] ? last.Number : 0;
    }

    /// <param name="action">The action that has run.</param>
    /// <param name="result">What it did; null if it was refused.</param>
    public void AfterAction(ParsedAction action, ActionResult? result)
    {
        var entries = _ofAction;
        _ofAction = null;
        if (entries is null || result is null)
        {
            return;
        }

        FaultRule[] rules = [.. simulator.Faults.Rules.Where(rule => rule.Number > _lastRule)];
        var story = new StoryStart(action, result, simulator).Begin(rules);
        var earlier = _followed.Find(followed => followed.End.Problem is not null)?.End.Judgement;
        Add(story);
        Array.ForEach(rules, rule => _rules[rule.Number] = story);
        Remember(result.Sequence, story);
        Follow(story);
        if (earlier is not null)
        {
            // If this action ends an earlier problem at once, its story also shows a recovery.
            _followed.ForEach(followed => followed.See(earlier, simulator.Now, null, _followed));
        }

        _judges.OnAction();
        entries.ForEach(entry => Observe(entry));
        Look();
    }

    public void Observe(in JournalEntry entry)
    {
        if (_ofAction is not null)
        {
            _ofAction.Add(entry);
            return;
        }

        if (entry is { Kind: JournalKind.Stream or JournalKind.End or JournalKind.Note }
            or { Kind: JournalKind.Event, Type: "UPDATE" or "SUBSCRIBED" })
        {
            NoteChange(entry.Time);
            foreach (var story in _followed)
            {
                story.End.Failures.Observe(entry);
            }
        }

        WatchForLapses(entry);
        var cause = FindCause(entry);
        if (cause is not null
            && entry is { Kind: JournalKind.Timer or JournalKind.Fault or JournalKind.Draw }
                or { Kind: JournalKind.Note, Type: ProcessEntries.Type })
        {
            Remember(entry.Sequence, cause);
        }

        if ((cause is not null || MayBeRelevant(entry)) && StepOf(entry) is { } text)
        {
            Tell(entry, text, cause);
        }
    }

    public void OnLaunch(ClusterTask task)
    {
        if (simulator.Faults.Launches is not null && !task.Framework.IsPhantom)
        {
            NoteDoomed(task);
        }

        if (_followed.Count > 0 && !task.Framework.IsPhantom)
        {
            _launches.Add(task);
        }
    }

    /// <param name="finding">A finding that is new, or has happened again.</param>
    /// <param name="entry">The newest entry of its evidence; 0 for none.</param>
    public void OnFinding(Finding finding, long entry)
    {
        if (!finding.IsIgnored)
        {
            FindByEntry(entry > 0 ? entry : simulator.Journal.Last)?.Add(finding, simulator.Now);
        }
    }

    /// <summary>A command or a timer has been handled, or time has passed.</summary>
    public void EndTurn()
    {
        if (_stories.Count == 0)
        {
            return;
        }

        RecordLaunches();
        if (!_judges.MayLook || (!_hasChanged && Now - _lookedAt < IdlePause))
        {
            return;
        }

        // A job has only recovered if it does not give up soon afterwards.
        if (!IsFollowing && _hasChanged && _last is var (story, until)
            && Now - until < Steadiness.Patience
            && _judges.All.Any(judge => !judge.Framework.IsConnected && judge.HasWorkUndone))
        {
            Follow(story);
        }

        if (IsFollowing)
        {
            Look();
        }
        else if (_hasChanged)
        {
            // An action may take effect much later, so what it is compared with stays current.
            _judges.Presume(learnsWork: false);
            _hasChanged = false;
        }
    }

    private void Add(StoryDraft story)
    {
        // Each step of a slider is an action, and only the last one matters.
        if (_stories is [.., { Cause.Ratios.Count: > 0, Steps.Count: 0 } last]
            && last.Cause.Ratios.All(old => story.Cause.Ratios.Any(ratio => ratio.Key == old.Key)))
        {
            Drop(last);
        }

        foreach (var earlier in _followed.Union(_stories.TakeLast(1)))
        {
            earlier.OnNextAction();
        }

        _stories.Add(story);
        if (_stories.Count > StoriesMax)
        {
            Drop(_stories[0]);
        }
    }

    private void Drop(StoryDraft story)
    {
        _stories.Remove(story);
        _followed.Remove(story);
        _undecided.Remove(story);
        foreach (var (number, _) in _rules.Where(rule => rule.Value == story).ToArray())
        {
            _rules.Remove(number);
        }
    }

    private void Remember(long entry, StoryDraft story)
    {
        _causes[entry] = story.Head.Sequence;
        _causeOrder.Enqueue(entry);
        if (_causeOrder.Count > CausesMax)
        {
            _causes.Remove(_causeOrder.Dequeue());
        }
    }

    private void Follow(StoryDraft story)
    {
        if (!story.IsFollowed)
        {
            _undecided.Add(story);
        }

        if (!_followed.Contains(story))
        {
            _followed.Add(story);
        }

        story.Follow();
        if (_followed.Count > FollowedMax)
        {
            _followed.RemoveAt(0);
        }
    }

    private void StopFollowing(StoryDraft story)
    {
        story.StopFollowing();
        _last = (story, Now);
        _followed.Remove(story);
        _undecided.Remove(story);
    }

    private void WatchForLapses(in JournalEntry entry)
    {
        if (entry is { Kind: JournalKind.Stream, Type: "closed by client" }
            && entry.Framework is { } name
            && simulator.FrameworkTable.Known.FirstOrDefault(known => known.Info.Name == name)
                is { } framework)
        {
            var now = simulator.Now;
            foreach (var rule in simulator.Faults.Rules)
            {
                if (Lapses.ForbidsClosing(rule, framework, now)
                    && _rules.TryGetValue(rule.Number, out var story))
                {
                    story.Add(Lapses.OfClosing(now - story.Head.Time));
                }
            }
        }
    }

    /// <summary>The action that the journal gives as an entry's cause; null for none.</summary>
    private StoryDraft? FindCause(in JournalEntry entry) => entry switch
    {
        { Kind: JournalKind.Call or JournalKind.Lint } => null,
        { Task: { } task, State: "TASK_FAILED" or "TASK_GONE" or "TASK_LOST" }
            when _doomed.Remove(task, out var doom) => doom,
        { Kind: JournalKind.Fault } when _rules.TryGetValue(entry.Count, out var adder)
            && !_causes.ContainsKey(entry.Cause) => adder,
        { Kind: JournalKind.Draw, State: { } state and not "TASK_FINISHED" } =>
            FindByRatio(key => key.Name.Equals(state, StringComparison.OrdinalIgnoreCase))
                ?? FindCauseOf(entry.Cause),
        { Kind: JournalKind.Timer, Type: nameof(AgentEmulation) } =>
            FindByRatio(key => key.IsOfAgents),
        _ => FindCauseOf(entry.Cause),
    };

    private StoryDraft? FindCauseOf(long entry) => _causes.TryGetValue(entry, out var action)
        ? FindStory(action)
        : null;

    private StoryDraft? FindStory(long action) =>
        _stories.FindLast(story => story.Head.Sequence == action);

    private StoryDraft? FindByRatio(Func<EmulationSetting, bool> isMeant) => _stories.FindLast(
        story => story.Cause.Ratios.Count > 0 && story.Cause.Ratios
            .Any(ratio => isMeant(ratio.Key) && story.Cause.IsInEffect(ratio)));

    /// <summary>The action that caused an entry, else the newest that was followed then.</summary>
    private StoryDraft? FindByEntry(long entry) => FindCauseOf(entry)
        ?? _stories.FindLast(story => story.Head.Sequence <= entry && entry <= story.LastEntry);

    /// <summary>Rules out the usual life of tasks early, since that is most of the journal.
    /// </summary>
    private bool MayBeRelevant(in JournalEntry entry)
    {
        foreach (var story in _followed)
        {
            if (entry is not { Kind: JournalKind.Event, Task: { } task }
                || IsRelevant(entry, story.Knows(task)))
            {
                return true;
            }
        }

        return false;
    }

    private StepText? StepOf(in JournalEntry entry)
    {
        var name = entry.Framework;
        var isSilent = entry.Kind == JournalKind.Event && !simulator.Faults.Shapes.IsEmpty
            && simulator.FrameworkTable.Known.Any(
                known => known.Info.Name == name
                    && simulator.Faults.Shapes.IsSilent(known.StreamId));
        return StepText.Of(entry, arrives: !isSilent);
    }

    private void Tell(in JournalEntry entry, StepText text, StoryDraft? cause)
    {
        var task = entry.Kind == JournalKind.Event ? entry.Task : null;
        if (cause is not null)
        {
            if (task is null || cause.TryChange(task, entry.State))
            {
                Follow(cause);
                _judges.OnEffect();
                cause.Cause.HasReachedTask |= task is not null;
                if (cause.Cause.MayRepeat)
                {
                    cause.End.Failures.OnEffect(entry);
                }

                cause.Add(entry.Time, text, isCaused: true);
            }

            return;
        }

        // A repeated update belongs to the story that has the first copy.
        var isOfOne = task is not null
            && _stories.TakeLast(FollowedMax).Any(recent => recent.Knows(task));
        foreach (var story in _followed.Where(story => !isOfOne || story.Knows(task ?? "")))
        {
            var isNews = task is null
                ? text.Kind != StoryStepKind.Cluster && entry.Type != "RESCIND"
                : IsRelevant(entry, story.Knows(task)) && story.TryChange(task, entry.State);
            if (isNews)
            {
                story.Add(entry.Time, text, isCaused: false);
                if (entry is { Type: "KILL", Task: { } killed })
                {
                    story.TryChange(killed, null);
                }
            }
        }
    }

    /// <summary>Whether an update without a known cause is more than a task's usual life.</summary>
    private static bool IsRelevant(in JournalEntry update, bool isKnown) => update.State switch
    {
        "TASK_STAGING" or "TASK_STARTING" or "TASK_KILLING" => false,
        "TASK_RUNNING" or "TASK_KILLED" or "TASK_FINISHED" => isKnown,
        _ => true,
    };

    private void NoteDoomed(ClusterTask task)
    {
        if (_rules.Values.FirstOrDefault(story => story.Cause.Dooms(task)) is { } cause)
        {
            if (_doomed.Count >= CausesMax)
            {
                _doomed.Clear();
            }

            _doomed[task.Id.Value] = cause;
        }
    }

    /// <summary>Only now is it known how long the tasks of this turn will run.</summary>
    private void RecordLaunches()
    {
        foreach (var task in _launches)
        {
            var isService = task.IsService(simulator);
            foreach (var story in _followed)
            {
                story.End.Failures.OnLaunch(task, isService);
                if (isService || story.MayBeReplacedBy(task))
                {
                    story.TryChange(task.Id.Value, null);
                    story.Add(task.LaunchedAt, StepText.OfLaunch(task), isCaused: false);
                }
            }

            NoteChange(task.LaunchedAt);
        }

        _launches.Clear();
    }

    private void NoteChange(Instant time)
    {
        _hasChanged = true;
        _changedAt = time;
    }

    /// <summary>Tells the followed stories what the judges say.</summary>
    private void Look()
    {
        var judgement = _judges.Look();
        var changedAt = _hasChanged ? _changedAt : simulator.Now;
        var running = DescribeRunning();
        _undecided.ForEach(story => story.See(judgement, changedAt, running, _followed));
        _hasChanged = false;
        _lookedAt = Now;

        var quiet = judgement switch
        {
            { Verdict: Verdict.Pass or Verdict.Weak or Verdict.Fail } => Steadiness.CalmTime,
            { Doubt.IsFinal: true } => Limits.Usual.Prompt,
            _ => TimeSpan.MaxValue,
        };
        _undecided.FindAll(story => Now - story.LastEffect >= quiet).ForEach(StopFollowing);
        if (!IsFollowing)
        {
            _judges.Presume(learnsWork: false);
        }
    }

    /// <returns>Null without a framework.</returns>
    private string? DescribeRunning()
    {
        var judges = _judges.All.ToList();
        var level = judges.Sum(judge => judge.Steady?.Level ?? 0);
        var kind = judges.Exists(judge => judge.HasJobs) ? " services" : "";
        var count = level == 0 ? "" : $", {level:N0} of {level:N0}{kind} running";
        var isByNumber = judges.Exists(judge => judge.Steady is { IsByNumber: true });
        var method = isByNumber ? $", {JudgementText.ByNumber}" : "";
        return judges is [] ? null : count + method;
    }
}
