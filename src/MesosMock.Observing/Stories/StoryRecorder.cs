namespace MesosMock.Observing.Stories;

/// <summary>
/// Works out the story of each failure from the journal's entries and the frameworks' tasks. Like
/// the linter it only observes: it sets no timer and writes no entry, so a run is the same without
/// it. Waits and tests hear only of the failures that actions have asked for.
/// </summary>
internal sealed class StoryRecorder(Observers observers, Judges judges) : IInjectedFailures
{
    // With this many pauses between them, the polls for a reader take 1 % of the time at most.
    private const int ReaderPauses = 4;

    // The interval between two polls of the frameworks' health while no task and no stream changes.
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(500);

    private readonly KeptStories _stories = new();
    private readonly List<ClusterTask> _launches = [];
    private readonly List<ClusterTask> _unheardOfRunningAction = [];
    private readonly FailureRate _rate = new();
    private readonly LateHarm _lateHarm = new(judges, observers);

    // The journal entries of the action that runs now; its story begins when it has succeeded.
    private List<JournalEntry>? _entriesOfRunningAction;
    private int _lastOldRule;
    private StoryMoment? _moment;

    // What the operator's call that runs now is about to hit; null for other commands.
    private FailureHit? _operatorHit;

    // The agents that an older rule has failed since the running action has fired or armed it.
    private FailureHit? _firedByAction;

    private bool _hasHadFailure;
    private bool _hasChanged;
    private Instant _changedAt;
    private TimeSpan _polledAt;

    public IReadOnlyList<StoryDraft> Drafts => _stories.All;

    /// <inheritdoc cref="KeptStories.Followed"/>
    public IReadOnlyList<StoryDraft> Followed => _stories.Followed;

    public ToldFailures Told { get; } = new(observers);

    public ActionLog Actions => field ??= new(_stories.All, Cluster);

    public FailureReach Reach => field ??= new(Causes, judges, observers);

    public bool IsEmpty => _stories.OfActions.Count == 0;

    public bool IsFollowing => _stories.IsActionUndecided;

    /// <summary>Whether a story waits for its verdict, which needs real time to pass.</summary>
    public bool NeedsTurns => _stories.Undecided.Count > 0;

    /// <summary>Whether a story may still fail by its time limit.</summary>
    public bool HasUnfailedStory => _stories.Undecided.Exists(story => !story.HasFailed);

    /// <summary>Whether a ratio or a fault keeps failing things.</summary>
    public bool KeepsFailing => _stories.Failing.Count > 0;

    /// <summary>When the first such cause began; null before it has hit.</summary>
    public Instant? RepeatsSince { get; private set; }

    /// <summary>Whether the recorder needs the entries of the journal.</summary>
    public bool IsOn => (_hasHadFailure && !OnlyCounts) || _entriesOfRunningAction is not null;

    /// <summary>Snapshots of the stories, the oldest first.</summary>
    public IReadOnlyList<ActionStory> Views
    {
        get
        {
            if (_stories.All.Count == 0)
            {
                return [];
            }

            // Polls the frameworks' health at once while the clock is paused, since the poll
            // interval would never elapse.
            if (NeedsTurns && _hasChanged && Cluster.Clock.IsPaused)
            {
                PollJudges();
            }

            var allOwed = observers.Linter?.FindOwed() ?? [];
            var owedByStory = allOwed.ToLookup(
                one => Causes.FindByEntry(one.Owed.Entry, hit => hit.Includes(one.Framework)),
                one => one.Owed);
            return _stories.All.ConvertAll(
                story => story.View(
                    owedByStory[story].MaxBy(owed => owed.IsError), Polls.FindOngoing(story)));
        }
    }

    public FailureState State => Progress.State;

    public long Steps => Progress.Steps;

    /// <summary>Whether the configuration's failures are counted and judged, but get no steps.
    /// Reading each journal entry took a sixth of the simulator's time in a load test.</summary>
    private bool OnlyCounts => IsEmpty && _rate.IsHigh(Now);

    private TimeSpan Now => observers.RealTime.Now;

    private CauseTracer Causes => _stories.Causes;

    private UncausedSteps Uncaused => field ??= new(_stories, observers);

    private ActionEffects Effects => field ??= new(_stories, judges, observers);

    private StoryPoll Polls => field ??= new(_stories, judges, observers);

    private FailureProgress Progress => field ??= new(_stories.OfActions, observers);

    private IClusterFacts Cluster => observers.Cluster;

    public IEnumerable<Problem> FindDifferences(long after) => _stories.OfActions
        .Where(story => story.Head.Sequence > after)
        .SelectMany(story => story.End.Differences)
        .Where(difference => !difference.IsOnlySlow);

    public Problem? FindWorkDoneTwice(long after) => _stories.OfActions
        .Where(story => story.Head.Sequence > after && story.End.Judgement.Verdict == Verdict.Fail)
        .Select(story => story.End.Judgement.Problem)
        .FirstOrDefault(problem => problem is { IsFinal: true, Damage: Damage.Twice });

    /// <summary>Remembers the full length of the outages that are about to be shortened.</summary>
    public void BeforeShortening() => Progress.BeforeShortening();

    /// <summary>Notes the frameworks' state before an action changes it, as the reference for
    /// judging their recovery.</summary>
    public void BeforeAction(ActionInfo info)
    {
        if (!Cluster.Journal.IsKept || !info.HasStory)
        {
            return;
        }

        if (NeedsTurns)
        {
            PollJudges();
        }

        TakeBaselines(info);
        _entriesOfRunningAction = [];
        _firedByAction = null;
        Reach.BeforeAction();
        _moment = judges.Tested is { } tested
            ? StoryMoment.Of(tested, Cluster) with { WasAway = judges.IsTestedAway }
            : null;
        _lastOldRule = Cluster.Faults.Rules is [.., var last] ? last.Number : 0;
    }

    /// <summary>Adds the story of a part of the configuration. It waits for its first failure.
    /// </summary>
    public void Begin(ConfiguredSource source, long entry) =>
        _stories.Keep(new SourceStories(observers).Begin(source, entry));

    /// <summary>Notes the frameworks' state before a ratio, a rule or a fault changes it.</summary>
    /// <returns>The story, if this failure opens it; else null.</returns>
    public StoryDraft? BeforeHit(FailureHit hit)
    {
        if (_entriesOfRunningAction is not null && hit.Fault is { Definition.FailsAgents: true })
        {
            _firedByAction = hit;
            return null;
        }

        if (Causes.Find(hit) is not { } story)
        {
            return null;
        }

        _rate.Add(Now);
        Reach.BeforeHit(story, hit);
        Causes.Due = hit.Fault is null ? story : null;
        if (story.End.Judgement.Verdict != Verdict.Fail)
        {
            story.Hits.Add(hit);
        }

        story.Cause.HasReachedTask |= hit.Tasks.Count > 0;
        if (OnlyCounts && story.IsFollowed)
        {
            Count(hit, story);
        }

        if (story.IsOfAction || story.IsFollowed)
        {
            return null;
        }

        if (!NeedsTurns && _entriesOfRunningAction is null)
        {
            TakeBaselines(action: null);
            judges.OnAction();
        }

        story.End.OnNewFailure();
        Follow(story);
        return story;
    }

    public void BeforeOperatorCall(Protocol.V1.Master.Call call)
    {
        _operatorHit = Cluster.Journal.IsKept ? new OperatorFailures(Cluster).Find(call) : null;
        if (_operatorHit is not null)
        {
            TakeBaselines(action: null);
            _entriesOfRunningAction = [];
        }
    }

    /// <param name="call">The call.</param>
    /// <param name="entry">The call's journal entry.</param>
    /// <param name="isDone">Whether the master has carried it out.</param>
    /// <returns>The call's story; null if it has none.</returns>
    public StoryDraft? AfterOperatorCall(Protocol.V1.Master.Call call, long entry, bool isDone)
    {
        if (_operatorHit is not { } hit || _entriesOfRunningAction is not { } entries)
        {
            return null;
        }

        _entriesOfRunningAction = null;
        var story = isDone ? new SourceStories(observers).Begin(call, hit, entry) : null;
        if (story is not null)
        {
            story.Hits.Add(hit);
            story.Frameworks.Add(hit);
            _stories.Add(story);
            Follow(story);
            Effects.OnOperatorCall(story);
        }

        CatchUp(entries);
        return story;
    }

    /// <param name="action">The action that has run.</param>
    /// <param name="result">The action's result; null if it was refused.</param>
    /// <param name="repaired">The stories of which the action is a step.</param>
    public void AfterAction(ParsedAction action, ActionResult? result, List<StoryDraft> repaired)
    {
        Actions.AfterAction(action.Action.Info, result);
        var entries = _entriesOfRunningAction;
        _entriesOfRunningAction = null;
        if (entries is null || result is null)
        {
            Reach.AfterAction(action.Action.Info, story: null, repaired);
            return;
        }

        var problems = Polls.FindProblems();
        var start = new StoryStart(action, result, observers)
        {
            IsStep = repaired is not [],
            IsAmidStory = NeedsTurns,
        };
        var own = start.NeedsOwnStory(entries) ? Begin(start) : null;
        Reach.AfterAction(action.Action.Info, own, repaired);
        own?.LackBefore = judges.All.Where(own.Frameworks.Includes).Sum(judge => judge.Lack);
        Effects.OnAction(result, own, repaired);
        if (repaired is not [])
        {
            var title = StorySteps.Keep(result.Title);
            _stories.AddRepair(repaired, result.Sequence, title, own).ForEach(Follow);
        }

        Polls.Repeat(problems);
        Progress.OnAction();
        CatchUp(entries);
        PollJudges();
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
            foreach (var story in _stories.Followed)
            {
                story.End.Failures.Observe(entry);
            }
        }

        Lapses.Watch(entry, Causes, observers);
        var cause = Causes.Trace(entry);
        cause?.Frameworks.OnEffect(entry, cause.Cause);
        Progress.Observe(entry, cause);
        Told.Observe(entry, cause);
        var isRelevant = cause is not null || Uncaused.MayBeRelevant(entry);
        if (!isRelevant || StoryEntries.StepOf(entry, Cluster) is not { } text)
        {
            return;
        }

        if (cause is null)
        {
            Uncaused.Add(entry, text);
        }
        else
        {
            AddCausedStep(entry, text, cause);
        }
    }

    public void OnLaunch(ClusterTask task)
    {
        if (Cluster.Faults.MayHitLaunches && !task.Framework.IsPhantom)
        {
            Causes.OnLaunch(task);
        }

        if (!task.Framework.IsPhantom)
        {
            Progress.OnDemand();
        }

        if (_stories.Followed.Count > 0 && !task.Framework.IsPhantom)
        {
            _launches.Add(task);
        }
    }

    public void OnRunning(ClusterTask task) => _stories.OnRunning(task);

    /// <summary>A task has failed, and no update tells of it, since its framework is away.
    /// </summary>
    public void OnUnheardFailure(ClusterTask task)
    {
        if (_entriesOfRunningAction is not null)
        {
            _unheardOfRunningAction.Add(task);
        }
        else if ((Causes.Due ?? Causes.FindRememberedCause(Cluster.Journal.CurrentCause))
            is { } story)
        {
            story.Cause.HasReachedTask = true;
            story.End.Failures.OnHit(task);
            story.Frameworks.Add(task.Framework);
            GiveMoreTime(story);
            NoteChange(Cluster.Now);
        }
    }

    /// <param name="finding">A finding that is new, or has happened again.</param>
    /// <param name="evidence">The entries that prove it this time; 0 stands for none.</param>
    public void OnFinding(Finding finding, long[] evidence)
    {
        if (!finding.IsIgnored)
        {
            var newest = evidence.Where(entry => entry > 0).DefaultIfEmpty(Cluster.Journal.Last);
            var story = Causes.FindByEntry(newest.Max(), hit => hit.Includes(finding));
            story?.Add(finding, Cluster.Now, Causes.FindAll(evidence));
        }
    }

    /// <summary>Updates the stories after the simulator has handled a command or a timer, or time
    /// has passed.</summary>
    public void EndTurn()
    {
        if (!_hasHadFailure)
        {
            return;
        }

        Causes.Due = null;
        RecordLaunches();
        var isPollDue = _hasChanged || Now - _polledAt >= IdlePause;
        if (!isPollDue || !judges.MayPoll)
        {
            return;
        }

        if (!NeedsTurns && _hasChanged && _lateHarm.FindStory(Now) is { } harmed)
        {
            judges.OnEffect(wasIdle: true);
            Follow(harmed);
        }

        if (NeedsTurns)
        {
            PollJudges();
        }
        else if (_hasChanged)
        {
            _lateHarm.UpdateReasons();

            // An action may take effect much later, so the frameworks' reference states for judging
            // recovery are kept current.
            judges.AssumeBaselines(learnsWork: false);
            _hasChanged = false;
        }

        Polls.Ends.Update();
    }

    /// <summary>Judges the open stories by the new expectation. A story that is over follows an
    /// answer to its question, and its test runs the tasks as they run now.</summary>
    public void OnExpectationChanged()
    {
        if (!_hasHadFailure)
        {
            return;
        }

        judges.OnExpectationChanged();
        PollJudges();
        _stories.All.ForEach(story => story.End.OnAnswer());
        var work = judges.DescribeWork();
        _stories.All.ForEach(story => story.OnOtherWork(work));
    }

    /// <summary>Polls as soon as the cluster's size allows it, since a wait or a scenario needs a
    /// verdict at once.</summary>
    public void Poll()
    {
        RecordLaunches();
        if (NeedsTurns && judges.MayPoll)
        {
            PollJudges();
        }
    }

    /// <summary>No wait asks about the failures of a configured ratio, so their judges poll seldom.
    /// This brings them up to date for the console or the web page.</summary>
    public void PollForReader()
    {
        _stories.FindFailing();
        if (NeedsTurns && _hasChanged && Now >= _polledAt + (ReaderPauses * judges.Pauses.Uncapped))
        {
            PollJudges();
        }
    }

    private void TakeBaselines(ActionInfo? action)
    {
        _stories.Undecided.FindAll(story => story.End.Judgement.Verdict == Verdict.Fail)
            .ForEach(StopFollowing);
        Polls.RenewSpared();
        new StoryBaselines(_stories, judges, Cluster).Take(action);
    }

    /// <summary>Adds what an action has done before its story could begin.</summary>
    private void CatchUp(List<JournalEntry> entries)
    {
        entries.ForEach(entry => Observe(entry));
        _unheardOfRunningAction.ForEach(OnUnheardFailure);
        _unheardOfRunningAction.Clear();
    }

    private void Count(FailureHit hit, StoryDraft story)
    {
        foreach (var task in hit.Tasks)
        {
            story.End.Failures.OnHit(task);
        }

        story.OnUnlistedFailure();
        GiveMoreTime(story);
        NoteChange(Cluster.Now);
    }

    private void GiveMoreTime(StoryDraft story)
    {
        Effects.OnEffect(story);
        RepeatsSince ??= story.Cause.MayRepeat ? story.Head.Time : null;
        if (!NeedsTurns || !story.AwaitsEffect)
        {
            judges.OnEffect(wasIdle: !NeedsTurns, story.Cause.MayRepeat);
        }

        Follow(story);
    }

    private StoryDraft Begin(StoryStart start)
    {
        FaultRule[] rules = [.. Cluster.Faults.Rules.Where(rule => rule.Number > _lastOldRule)];
        var story = start.Begin(rules, _moment);
        if (_firedByAction is { } hit)
        {
            story.Hits.Add(hit);
        }

        _stories.Add(story);
        Follow(story);
        return story;
    }

    private void Follow(StoryDraft story)
    {
        _hasHadFailure = true;
        judges.ServesWaits |= story.IsOfAction;
        if (!story.IsFollowed)
        {
            story.OnWork(judges.DescribeWork());
        }

        _stories.Follow(story);
    }

    private void StopFollowing(StoryDraft story)
    {
        _stories.StopFollowing(story);
        _lateHarm.OnStoryOver(story, Now);
    }

    private void AddCausedStep(in JournalEntry entry, StepText text, StoryDraft story)
    {
        if (entry is { Kind: JournalKind.Event, Task: { } id })
        {
            if (!story.TryChange(id, entry))
            {
                return;
            }

            story.Cause.HasReachedTask = true;
        }

        GiveMoreTime(story);
        if (story.IsOfAction && !story.AwaitsEffect)
        {
            TellWaits(story, text);
        }

        story.Add(entry.Time, text, isCaused: true);
        if (Told.FindFailedTask(entry) is { } task)
        {
            story.OnHit(task);
        }
        else if (story.Cause.MayRepeat)
        {
            story.End.Failures.OnOtherHit(entry);
        }
    }

    private void TellWaits(StoryDraft story, StepText text)
    {
        Progress.OnEffect(story);
        if (story.Cause.MayRepeat ? story.Cause.MayBeLastHit : text.Kind == StoryStepKind.Told)
        {
            // Restarts the health condition's counts: what the framework did before it learned of
            // this failure says nothing about its recovery.
            observers.Health?.RestartCounts();
        }
    }

    /// <summary>Adds the launches to the stories at the end of a simulator turn, since only then is
    /// it known how long the tasks will run.</summary>
    private void RecordLaunches()
    {
        foreach (var task in _launches)
        {
            if (!OnlyCounts)
            {
                Uncaused.AddLaunch(task, KeepsFailing);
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
    private void PollJudges()
    {
        if (judges.IsAbsenceFinal())
        {
            _stories.Undecided.ToList().ForEach(StopFollowing);
        }

        var decided = Polls.Run(_hasChanged ? _changedAt : Cluster.Now);
        _hasChanged = false;
        _polledAt = Now;
        decided.ForEach(StopFollowing);
        if (!NeedsTurns)
        {
            judges.AssumeBaselines(learnsWork: false);
        }
    }
}
