using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Stories;

/// <summary>
/// Works out the story of each action from the journal's entries and the frameworks' tasks. Like
/// the linter it only observes: it sets no timer and writes no entry, so a run is the same without
/// it. It does nothing before the first action.
/// </summary>
internal sealed class StoryRecorder(Simulator simulator, Judges judges) : IInjectedFailures
{
    /// <summary>The most stories that are kept; older ones are dropped.</summary>
    public const int StoriesMax = 200;

    // The most stories that record steps at the same time. Older ones only get their verdicts.
    private const int FollowedMax = 8;

    // The interval between two polls of the frameworks' health while no task and no stream changes.
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(500);

    private readonly List<StoryDraft> _stories = [];
    private readonly List<StoryDraft> _followed = [];
    private readonly List<StoryDraft> _undecided = [];

    private readonly List<ClusterTask> _launches = [];

    // The journal entries of the action that runs now; its story begins when it has succeeded.
    private List<JournalEntry>? _entriesOfRunningAction;
    private int _lastOldRule;

    private bool _hasChanged;
    private Instant _changedAt;
    private TimeSpan _lookedAt;

    // The story that was recorded most recently, and when its recording stopped.
    private StoryDraft? _lastFollowed;
    private TimeSpan _lastFollowedUntil;

    public IReadOnlyList<StoryDraft> Drafts => _stories;

    public bool IsEmpty => _stories.Count == 0;

    /// <summary>Whether a story waits for its verdict, which needs real time to pass.</summary>
    public bool IsFollowing => _undecided.Count > 0;

    /// <summary>Whether the recorder needs the entries of the journal.</summary>
    public bool IsOn => _stories.Count > 0 || _entriesOfRunningAction is not null;

    /// <summary>Snapshots of the actions' stories, the oldest first.</summary>
    public IReadOnlyList<ActionStory> Views
    {
        get
        {
            if (_stories.Count == 0)
            {
                return [];
            }

            // Polls the frameworks' health at once while the clock is paused, since the poll
            // interval would never elapse.
            if (IsFollowing && _hasChanged && simulator.Clock.IsPaused)
            {
                Look();
            }

            var allOwed = simulator.Observers.Linter?.FindOwed() ?? [];
            var owedByStory =
                allOwed.ToLookup(owed => Causes.FindByEntry(owed.Entry), owed => owed.Text);
            return _stories.ConvertAll(story => story.View(owedByStory[story].FirstOrDefault()));
        }
    }

    public FailureState State => Progress.State;

    public long Steps => Progress.Steps;

    private TimeSpan Now => simulator.Observers.RealTime.Now;

    private CauseTracer Causes => field ??= new(_stories);

    private FailureProgress Progress => field ??= new(_stories, simulator);

    private FrameworkDesign Design => simulator.Options.Design;

    /// <summary>Remembers the full length of the outages that are about to be shortened.</summary>
    public void BeforeShortening() => Progress.BeforeShortening();

    /// <summary>Notes the frameworks' state before an action changes it, as the reference for
    /// judging their recovery.</summary>
    public void BeforeAction(ActionInfo info)
    {
        if (!simulator.Journal.IsKept || !info.HasStory)
        {
            return;
        }

        if (IsFollowing)
        {
            Look();
        }

        _undecided.FindAll(story => story.End.Judgement.Verdict == Verdict.Fail)
            .ForEach(StopFollowing);
        if (_followed.TrueForAll(story => story.End.Problem is null))
        {
            judges.AssumeBaselines(learnsWork: true);
            judges.All.FirstOrDefault()?.CheckPrecondition();
            simulator.Observers.Scheduler.NoteBaseline();
        }

        _entriesOfRunningAction = [];
        _lastOldRule = simulator.Faults.Rules is [.., var last] ? last.Number : 0;
    }

    /// <param name="action">The action that has run.</param>
    /// <param name="result">The action's result; null if it was refused.</param>
    /// <param name="repaired">The stories of which the action is a step.</param>
    public void AfterAction(ParsedAction action, ActionResult? result, List<StoryDraft> repaired)
    {
        var entries = _entriesOfRunningAction;
        _entriesOfRunningAction = null;
        if (entries is null || result is null)
        {
            return;
        }

        var storyWithProblem = _followed.Find(followed => followed.End.Problem is not null);
        var earlierJudgement = storyWithProblem?.End.Judgement;
        if (repaired.Count > 0)
        {
            Continue(repaired, action, result);
        }
        else if (StoryStart.NeedsOwnStory(action, result, entries))
        {
            Begin(action, result);
        }

        if (earlierJudgement is not null)
        {
            // Give the stories the judgement from before this action, so that they show a recovery
            // if the action ends an earlier problem at once.
            foreach (var followed in _followed)
            {
                followed.OnJudgement(earlierJudgement, simulator.Now, running: null, _followed);
            }
        }

        judges.OnAction();
        Progress.OnAction();
        entries.ForEach(entry => Observe(entry));
        Look();
    }

    public void Observe(in JournalEntry entry)
    {
        if (_entriesOfRunningAction is not null)
        {
            _entriesOfRunningAction.Add(entry);
            return;
        }

        if (StoryEntries.IsChange(entry))
        {
            NoteChange(entry.Time);
            foreach (var story in _followed)
            {
                story.End.Failures.Observe(entry);
            }
        }

        WatchForLapses(entry);
        var cause = Causes.Trace(entry);
        Progress.Observe(entry, cause);
        var isRelevant = cause is not null || MayBeRelevant(entry);
        if (!isRelevant || StepOf(entry) is not { } text)
        {
            return;
        }

        if (cause is null)
        {
            AddUncausedStep(entry, text);
        }
        else
        {
            AddCausedStep(entry, text, cause);
        }
    }

    public void OnLaunch(ClusterTask task)
    {
        if (simulator.Faults.Launches is not null && !task.Framework.IsPhantom)
        {
            Causes.OnLaunch(task);
        }

        if (!task.Framework.IsPhantom)
        {
            Progress.OnDemand();
        }

        if (_followed.Count > 0 && !task.Framework.IsPhantom)
        {
            _launches.Add(task);
        }
    }

    /// <param name="finding">A finding that is new, or has happened again.</param>
    /// <param name="entry">The newest entry of the finding's evidence; 0 for none.</param>
    public void OnFinding(Finding finding, long entry)
    {
        if (!finding.IsIgnored)
        {
            var evidence = entry > 0 ? entry : simulator.Journal.Last;
            Causes.FindByEntry(evidence)?.Add(finding, simulator.Now);
        }
    }

    /// <summary>Updates the stories after the simulator has handled a command or a timer, or time
    /// has passed.</summary>
    public void EndTurn()
    {
        if (_stories.Count == 0)
        {
            return;
        }

        RecordLaunches();
        var isLookDue = _hasChanged || Now - _lookedAt >= IdlePause;
        if (!isLookDue || !judges.MayLook)
        {
            return;
        }

        // Reopen the last story if a batch framework gives up soon after it seemed to recover.
        if (!IsFollowing && _hasChanged && _lastFollowed is not null && HasJobGivenUp())
        {
            judges.OnEffect(wasIdle: true);
            Follow(_lastFollowed);
        }

        if (IsFollowing)
        {
            Look();
        }
        else if (_hasChanged)
        {
            // An action may take effect much later, so the frameworks' reference states for judging
            // recovery are kept current.
            judges.AssumeBaselines(learnsWork: false);
            _hasChanged = false;
        }
    }

    /// <summary>Polls as soon as the cluster's size allows it, since a wait or a scenario needs a
    /// verdict at once.</summary>
    public void Poll()
    {
        RecordLaunches();
        if (IsFollowing && judges.MayLook)
        {
            Look();
        }
    }

    private bool HasJobGivenUp() =>
        Now - _lastFollowedUntil < Steadiness.RecoveryTimeout
        && judges.All.Any(judge => !judge.Framework.IsConnected && judge.HasWorkUndone);

    private void Begin(ParsedAction action, ActionResult result)
    {
        FaultRule[] rules = [.. simulator.Faults.Rules.Where(rule => rule.Number > _lastOldRule)];
        var story = new StoryStart(action, result, simulator).Begin(rules);
        Add(story);
        Causes.Add(story);
        Follow(story);
    }

    private void Continue(List<StoryDraft> repaired, ParsedAction action, ActionResult result)
    {
        AnnounceNextAction();
        var title = new StoryTitle(action, result, simulator).Write();
        foreach (var story in repaired)
        {
            story.OnRepair(result.Sequence, title);
            Follow(story);
        }

        // A journal entry can belong to only one story. A story about agents is preferred, since
        // most effects of a repair come from agents that return.
        var ofAgents = repaired.FindLast(story => story.Cause is { NeedsTask: true, Ratios: [] });
        Causes.Remember(result.Sequence, ofAgents ?? repaired[^1]);
    }

    private void AnnounceNextAction()
    {
        foreach (var earlier in _followed.Union(_stories.TakeLast(1)))
        {
            earlier.OnNextAction();
        }
    }

    private void Add(StoryDraft story)
    {
        // Each move of a slider in the console is an action, and only the last one matters.
        var last = _stories.LastOrDefault();
        if (last is not null && last.Steps.Count == 0 && story.Cause.OverwritesRatiosOf(last.Cause))
        {
            Drop(last);
        }

        AnnounceNextAction();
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
        Causes.Forget(story);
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
        _lastFollowed = story;
        _lastFollowedUntil = Now;
        _followed.Remove(story);
        _undecided.Remove(story);
    }

    private void WatchForLapses(in JournalEntry entry)
    {
        if (entry.StreamChange != StreamChange.ClosedByClient || entry.Framework is not { } name)
        {
            return;
        }

        var frameworks = simulator.FrameworkTable.Known;
        var framework = frameworks.FirstOrDefault(known => known.Info.Name == name);
        if (framework is null)
        {
            return;
        }

        var now = simulator.Now;
        foreach (var rule in simulator.Faults.Rules)
        {
            if (Lapses.ForbidsClosing(rule, framework, now)
                && Causes.FindByRule(rule.Number) is { } story)
            {
                story.Add(Lapses.OfClosing(now - story.Head.Time));
            }
        }
    }

    /// <summary>Rules out entries about the normal lifecycle of tasks early, since they are most of
    /// the journal.</summary>
    private bool MayBeRelevant(in JournalEntry entry)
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

    private StepText? StepOf(in JournalEntry entry)
    {
        var isSilent = entry.Kind == JournalKind.Event && HasSilentStream(entry.Framework);
        return StepText.Of(entry, arrives: !isSilent);
    }

    private bool HasSilentStream(string? frameworkName)
    {
        var shapes = simulator.Faults.Shapes;
        return !shapes.IsEmpty && simulator.FrameworkTable.Known.Any(
            known => known.Info.Name == frameworkName && shapes.IsSilent(known.StreamId));
    }

    private void AddCausedStep(in JournalEntry entry, StepText text, StoryDraft story)
    {
        if (entry is { Kind: JournalKind.Event, Task: { } task })
        {
            if (!story.TryChange(task, entry.State))
            {
                return;
            }

            story.Cause.HasReachedTask = true;
        }

        judges.OnEffect(wasIdle: !IsFollowing);
        Follow(story);
        Progress.OnEffect(story);
        if (story.Cause.MayRepeat)
        {
            story.End.Failures.OnEffect(entry);
        }

        if (story.Cause.MayRepeat ? story.Cause.MayBeLastHit : text.Kind == StoryStepKind.Told)
        {
            // Restarts the health condition's counts: what the framework did before it learned of
            // this failure says nothing about its recovery.
            simulator.Observers.Health?.RestartCounts();
        }

        story.Add(entry.Time, text, isCaused: true);
    }

    private void AddUncausedStep(in JournalEntry entry, StepText text)
    {
        if (entry is { Kind: JournalKind.Event, Task: { } task })
        {
            AddUncausedUpdate(entry, text, task);
            return;
        }

        if (text.Kind == StoryStepKind.Cluster || entry.EventType == EventType.Rescind)
        {
            return;
        }

        foreach (var story in _followed)
        {
            story.Add(entry.Time, text, isCaused: false);
            if (entry is { Type: "KILL", Task: { } killed })
            {
                story.AwaitUpdateOf(killed);
            }
        }
    }

    private void AddUncausedUpdate(in JournalEntry update, StepText text, string task)
    {
        // A repeated update belongs to the story that has the first copy.
        var isKnown = _stories.TakeLast(FollowedMax).Any(recent => recent.Knows(task));
        var stories = isKnown ? _followed.Where(story => story.Knows(task)) : _followed;
        foreach (var story in stories)
        {
            var isRelevant = StoryEntries.IsRelevant(update, story.Knows(task));
            if (isRelevant && story.TryChange(task, update.State))
            {
                story.Add(update.Time, text, isCaused: false);
            }
        }
    }

    /// <summary>Adds the launches to the stories at the end of a simulator turn, since only then is
    /// it known how long the tasks will run.</summary>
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
                    story.AwaitUpdateOf(task.Id.Value);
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

    /// <summary>Polls the judges, and passes their judgement to the stories that are being
    /// recorded.</summary>
    private void Look()
    {
        var judgement = judges.Look();
        var changedAt = _hasChanged ? _changedAt : simulator.Now;
        var running = StoryEnd.DescribeRunning(judges);
        _undecided.ForEach(story => story.OnJudgement(judgement, changedAt, running, _followed));
        _hasChanged = false;
        _lookedAt = Now;

        var decided = _undecided.FindAll(story => IsDecided(story, judgement));
        decided.ForEach(StopFollowing);
        if (!IsFollowing)
        {
            judges.AssumeBaselines(learnsWork: false);
        }
    }

    private bool IsDecided(StoryDraft story, Judgement judgement)
    {
        var sinceLastEffect = Now - story.LastEffect;
        var isSteady = judgement.Problem is null;
        if (isSteady || judgement.Verdict == Verdict.Fail)
        {
            return sinceLastEffect >= Design.CalmTime;
        }

        return judgement.Doubt is { IsFinal: true } && sinceLastEffect >= Limits.Of(Design).Prompt;
    }
}
