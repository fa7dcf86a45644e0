namespace MesosMock.Observing.Stories;

/// <summary>The story of one action while it is recorded.</summary>
internal sealed class StoryDraft(ActionStory head, StoryCause cause, Observers observers)
{
    // The most tasks whose states a story remembers. Beyond this, the story may list a resent
    // update twice.
    private const int TasksMax = 20_000;

    // A snapshot has at most this many names of a problem's tasks.
    private const int NamesMax = 20;

    // Further related actions, such as each time step during a long pause, are left out of the test
    // exported from the story.
    private const int RelatedMax = 1_000;

    // The last journal entry of a story that is still being recorded: any later entry may belong to
    // it.
    private const long OpenEnded = long.MaxValue;

    private readonly Dictionary<string, (string? State, bool IsUnhealthy)> _states = [];
    private readonly SortedSet<long> _overlaps = [];
    private readonly SortedSet<long> _related = [];
    private readonly List<(Finding Finding, Instant At)> _findings = [];
    private readonly List<StoryStep> _output = [];

    private IReadOnlyList<string> _openTasks = [];
    private bool _hasUnlistedFailures;
    private SeenWork? _work;
    private bool _hasGrown;
    private int? _jobsBefore;
    private bool _needsMessageChange = head.NeedsMessageChange;
    private bool _hasRepeatedJobs;
    private StoryStep? _twice;
    private Instant? _probeFailedAt;
    private Lapse? _lapse;
    private Suggestion? _suggestion = head.Suggestion;
    private CachedView? _view;

    public ActionStory Head => head;

    public StoryCause Cause => cause;

    /// <inheritdoc cref="ActionResult.StoryNote"/>
    public string? Note { get; init; }

    public StorySteps Steps { get; } = new(head.Time);

    public StoryEnd End { get; } = new(head.Time, cause, observers);

    public StoryHits Hits { get; } = new(observers);

    public ToldOfStory Told { get; } = new();

    public HitFrameworks Frameworks { get; } = new(observers);

    public StoryStops Stops { get; } = new(head, observers);

    public ExcerptDraft Excerpt { get; } = new(head, observers);

    /// <summary>Null while no task or job is missing.</summary>
    public OfferEvidence? Evidence { get; private set; }

    public IEnumerable<long> Related => _related;

    /// <summary>Whether an action has asked for the failure. Only those matter to waits and tests.
    /// </summary>
    public bool IsOfAction => head.Source == StorySource.Action;

    /// <summary>Whether this story is being recorded, so that the frameworks' current calls and
    /// events become its steps.</summary>
    public bool IsFollowed { get; private set; }

    /// <inheritdoc cref="ActionStory.EndedAt"/>
    public Instant? EndedAt { get; private set; }

    /// <summary>The story that the repair of this one has for programs; null for none. It gets the
    /// same effects and findings.</summary>
    public StoryDraft? OfRepair { get; set; }

    /// <summary>The story whose ratios this one has set anew after they had hit; null for none.
    /// </summary>
    public StoryDraft? Overwritten { get; set; }

    /// <summary>Whether the action came amid a recovery, and has had no effect yet.</summary>
    public bool AwaitsEffect { get; set; }

    /// <summary>How many services were missing before the action.</summary>
    public int LackBefore { get; set; }

    /// <summary>The real time of the action's newest effect.</summary>
    public TimeSpan LastEffect { get; private set; }

    /// <summary>The number of the last journal entry written while the story was being
    /// recorded.</summary>
    public long LastEntry { get; private set; }

    /// <summary>Whether the story has failed, whatever follows.</summary>
    public bool HasFailed => End.Judgement.Verdict == Verdict.Fail
        || _lapse is not null || Worst?.Severity == Severity.Error;

    /// <summary>Whether the story's cause has failed something, and will do so again.</summary>
    public bool KeepsFailing => End.HasCountedFailures && cause.FindLasting() is not null;

    /// <summary>The first of the worst lint findings; null without a warning or an error.</summary>
    private Finding? Worst => _findings.Select(kept => kept.Finding)
        .Where(finding => finding.Severity > Severity.Hint)
        .MaxBy(finding => finding.Severity);

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Starts or resumes recording the story, because its action has had an effect, at
    /// once or much later.</summary>
    public void Follow()
    {
        IsFollowed = true;
        EndedAt = null;
        LastEffect = observers.RealTime.Now;
        LastEntry = OpenEnded;
    }

    public void StopFollowing()
    {
        IsFollowed = false;
        EndedAt = Cluster.Now;
        LastEntry = Cluster.Journal.Last;
        Excerpt.Take(this);
        _view = null;
    }

    /// <inheritdoc cref="StoryEnd.OnNextAction"/>
    public void OnNextAction()
    {
        End.OnNextAction();
        _suggestion = null;
        _view = null;
    }

    /// <summary>Records in the story that a repair has ended its action.</summary>
    public void OnRepair(long action, string title)
    {
        OnNextAction();
        End.OnEffectOfNextAction();
        cause.EndsAt = null;
        End.OnRepair(action, title);
        Add(Cluster.Now, StepText.OfRepair(title), isCaused: false);
    }

    /// <summary>A framework has noticed the action, perhaps after the story's verdict.</summary>
    public void OnReached()
    {
        cause.HasReachedFramework = true;
        _view = null;
    }

    public void Add(Instant time, StepText text, bool isCaused)
    {
        Steps.Add(time, text, isCaused);
        _view = null;
        if (isCaused)
        {
            OfRepair?.Add(time, text, isCaused);
        }
    }

    /// <summary>The framework has been told that the action has failed a task.</summary>
    public void OnHit(ClusterTask task)
    {
        End.Failures.OnHit(task);

        // The master rescinds the earlier offers of an agent when that gets a window.
        if (cause.Scheduled is not [] && task.LaunchedAt > head.Time)
        {
            Add(Cluster.Now, StepText.OfIgnoredWindow(task), isCaused: false);
        }
    }

    /// <summary>Says once that failures have come too fast to be listed.</summary>
    public void OnUnlistedFailure()
    {
        if (!_hasUnlistedFailures)
        {
            _hasUnlistedFailures = true;
            const string Text = "too many failures to list; the Timeline has them";
            Add(Cluster.Now, new(StoryStepKind.Cluster, Text), isCaused: true);
        }
    }

    public void Add(Finding finding, Instant now, IEnumerable<StoryDraft> cited)
    {
        if (_findings.Exists(
            kept => kept.Finding.Rule == finding.Rule && kept.Finding.Severity == finding.Severity))
        {
            return;
        }

        Frameworks.Add(finding);
        Add(now, MistakeText.StepOf(finding), isCaused: false);
        _findings.Add((finding, now));
        OfRepair?.Add(finding, now, cited);
        RelatedActions.RelateCited(this, finding, cited);
    }

    public void Withdraw(Finding finding)
    {
        // A warning that has become an error has two steps.
        var withdrawn = _findings.FindAll(kept => kept.Finding.Number == finding.Number);
        if (withdrawn is [])
        {
            return;
        }

        _findings.RemoveAll(withdrawn.Contains);
        withdrawn.ForEach(kept => Steps.Remove(MistakeText.StepOf(kept.Finding)));
        var text = $"lint {finding.Rule} is withdrawn: the time limits are off";
        Add(Cluster.Now, new(StoryStepKind.Cluster, text), isCaused: false);
    }

    public void Add(Lapse lapse)
    {
        _lapse ??= lapse;
        _view = null;
    }

    /// <summary>When a framework's lint error failed the story; null if none has.</summary>
    public Instant? FindMistakeOf(string framework)
    {
        var errors = _findings.Where(kept =>
            kept.Finding.Severity == Severity.Error && kept.Finding.Framework == framework);
        return errors.Max(kept => (Instant?)kept.At);
    }

    public void Relate(long action)
    {
        if (action != head.Sequence && _related.Count < RelatedMax)
        {
            _related.Add(action);
            _view = null;
        }
    }

    /// <summary>The user has changed a held message. A story that had gone wrong before has not
    /// needed that.</summary>
    public void OnMessageChange() =>
        _needsMessageChange |= End.LongestBlame < StoryVerdict.UsualDelay;

    /// <summary>Whether the story tells of a framework's failure.</summary>
    public bool IsAbout(string framework) =>
        head.Kind == StoryKind.Disturbance && Frameworks.Includes(framework);

    /// <summary>Whether the story tells of a failure that a framework had at some time.</summary>
    public bool IsAbout(string framework, Instant time) =>
        head.Time <= time && !(EndedAt < time) && IsAbout(framework);

    public bool IsRelated(long action) => _related.Contains(action);

    /// <summary>Whether this action's story tracks the task, having seen its update, its KILL, or
    /// its launch as a service or a replacement.</summary>
    public bool Knows(string task) => _states.ContainsKey(task);

    /// <summary>Whether a newly launched task does the work of a task that this story tracks.
    /// </summary>
    public bool IsContinuedBy(ClusterTask task)
    {
        if (task.Replaces is { } old && Knows(old.Id.Value))
        {
            return true;
        }

        var account = observers.Jobs.Of(task.Framework);
        return account.FindLaunch(task.Id)?.Job is { } job && !account.IsAlike(job)
            && job.Launches.Any(launch => launch.WasLost && Knows(launch.Id));
    }

    /// <summary>Adds a task to the story without a state, so that its next status update counts as
    /// a change.</summary>
    public void AwaitUpdateOf(string task) => TryChange(task, update: default);

    /// <summary>Remembers a task's state and health; false if both are unchanged.</summary>
    public bool TryChange(string task, in JournalEntry update)
    {
        var state = (update.State, IsUnhealthy: update.Healthy is false);
        if (_states.TryGetValue(task, out var known) && known == state)
        {
            return false;
        }

        if (_states.Count >= TasksMax)
        {
            _states.Clear();
        }

        _states[task] = state;
        return true;
    }

    /// <summary>Whether a judgement ends the story's recording.</summary>
    public bool IsDecidedBy(Judgement judgement)
    {
        var design = Cluster.Options.Design;
        var sinceLastEffect = observers.RealTime.Now - LastEffect;
        var isSteady = judgement.Problem is null;
        if (isSteady || judgement.Verdict == Verdict.Fail)
        {
            // The configuration's failures began before there was any work to compare with.
            var goesOn = isSteady && IsOfAction && cause.GoesOn(judgement.Verdict);
            return sinceLastEffect >= design.CalmTime && !goesOn;
        }

        return judgement.Doubt is { IsFinal: true }
            && sinceLastEffect >= observers.TimeLimits.OfStories.Prompt;
    }

    /// <summary>Notes the framework's work before the failure, and its growth afterwards.</summary>
    public void OnWork(SeenWork? work)
    {
        // After a weak verdict the judge expects the surplus, which a fresh framework lacks.
        var hasSurplus = End.Difference?.Damage == Damage.Twice && work?.Services > _work?.Services;
        if (work is not null && End.Judgement.Verdict != Verdict.Fail && !hasSurplus)
        {
            _hasGrown |= work.MayGrow;
            var first = _work ?? work;
            _work = work with { Running = first.Running, IsStarting = first.IsStarting };
        }
    }

    public void OnJobs(JobAccount account)
    {
        _jobsBefore ??= (int)Math.Min(account.FinishedTasks, int.MaxValue);
        _hasRepeatedJobs |= account.Repeats.Any();
    }

    /// <param name="end">Null if a framework is subscribed again.</param>
    public void OnFrameworkEnd(FrameworkEnd? end)
    {
        End.OnFrameworkEnd(end, IsFollowed);
        _view = null;
    }

    public void OnReturn(ManualStop stop)
    {
        Stops.OnReturn(stop, this);
        _view = null;
    }

    public void ExplainCounts(JobJudge jobs)
    {
        End.Retries.Follow(jobs, End.Difference);
        var reasons = jobs.ExplainCounts(head.Time);
        if (!reasons.SequenceEqual(End.JobReasons))
        {
            End.JobReasons = reasons;
            _view = null;
        }

        var twice = jobs.FindTwice(head.Time);
        var names = JobsText.NameTwice(twice.ConvertAll(job => jobs.Account.Describe(job).Title));
        if (names is not null && StorySteps.Keep(names) is var text && text != _twice?.Text)
        {
            var first = twice.Min(job => job.Finished?.EndedAt) ?? Cluster.Now;
            var after = _twice?.After ?? (first - head.Time);
            _twice = new StoryStep(after, StoryStepKind.Cluster, text, IsCaused: false);
            _view = null;
        }
    }

    /// <summary>Follows a change from services to jobs, or back.</summary>
    public void OnOtherWork(SeenWork? work)
    {
        if (work is not null && _work is not null && work.HasOnlyJobs != _work.HasOnlyJobs)
        {
            _work = work with { Running = _work.Running };
        }

        _view = null;
    }

    /// <param name="judgement">The judgement of a poll.</param>
    /// <param name="changedAt">When tasks or streams last changed.</param>
    /// <param name="running">The end of a sentence that counts the tasks.</param>
    /// <param name="followed">The newest stories that see this judgement.</param>
    public void OnJudgement(
        Judgement judgement, Instant changedAt, string? running, IEnumerable<StoryDraft> followed)
    {
        if (End.Judgement.Verdict == Verdict.Fail)
        {
            return;
        }

        if (judgement is { Verdict: Verdict.Fail, Problem.Kind: ProblemKind.ProcessEnded })
        {
            _output.AddRange(CrashOutput.StepsOf(head, observers));
        }

        var recoveryBefore = End.FirmRecovery;
        End.OnJudgement(Stops.KeepCause(judgement), changedAt, running);
        Hits.Choose(End.Problem ?? End.Difference, _work?.Services ?? 0);
        Excerpt.OnJudgement(this);
        _openTasks = End.Problem is null ? [] : FindOpenTasks();
        _probeFailedAt = End.Problem?.Output is [_, ..] ? _probeFailedAt ?? Cluster.Now : null;
        if (followed.Contains(this))
        {
            Evidence = OfferEvidence.Follow(Evidence, this, observers);
        }

        if (recoveryBefore is { } time && End is { FirmRecovery: null, Difference: null }
            && !End.WasAmidFailures)
        {
            // The framework has a new problem, so its earlier recovery moves from the story's last
            // line to a step.
            var step = new StepText(StoryStepKind.Recovered, $"recovered{End.Running}");
            Steps.Add(time, step, isCaused: false);
        }

        if (End.Problem is not null && followed.Contains(this))
        {
            var others = followed.Where(one => one != this && one.Head.Kind != StoryKind.Step
                && one.Frameworks.Overlaps(Frameworks));
            _overlaps.UnionWith(others.Select(other => other.Head.Sequence));
        }
    }

    /// <param name="owed">What the linter waits for; null for nothing.</param>
    /// <param name="ongoing">The failures of all stories; null unless some go on.</param>
    public ActionStory View(Owed? owed, OngoingFailures? ongoing)
    {
        var delay = cause.FindDelay();
        var planned = cause.FindPlannedStep();
        var text = new StoryEndText(End, head.Time, cause, Cluster);
        var draw = text.DescribeNextDraw();
        var countdown = planned?.Describe(Cluster.Now) + draw;
        Pending pending = new(owed, delay, planned, countdown, End.Difference);
        if (!IsFollowed && _view?.Pending == pending && !KeepsFailing
            && ReferenceEquals(_view.Story.Excerpt, Excerpt.Taken))
        {
            return _view.Story;
        }

        var hasResult = End.Difference is not null || (Hits.IsAnyOver && !Hits.IsOverdue);
        var facts = End.GatherFacts(IsFollowed, planned, hasResult, FindCalmLeft());
        var mistakes = new Circumstances
        {
            Finding = Worst?.Severity,
            HasLapse = _lapse is not null,
        };
        var decision = StoryVerdict.Decide(facts, mistakes, owed);

        var ofRecovery =
            Stops.Cause is { } kept ? new(kept) : text.Describe(decision.Recovery, facts);
        var line = new MistakeText(Worst, _lapse, head.Time, End.NamesOwner)
            .AddTo(ofRecovery, decision, End.HasCountedFailures)
            ?? StoryEndText.AddOwed(ofRecovery, decision, owed?.Text);
        var soFar = SoFarLine.Find(decision, facts, End, text.DescribeDifference(), ongoing);
        line = text.Show(line, Stops.Cause is null ? soFar : null, facts);
        line = StoryEndText.AddNextDraw(line, draw, decision, facts);
        var hasNoEffect = cause.Ratios.Count > 0 ? delay is not null : _states.Count == 0;
        var isBad = soFar is null or { IsBlamed: true }
            && decision.Recovery.Outcome is StoryOutcome.Disturbed or StoryOutcome.Failed;
        var isUnrecovered = cause.HasHitNothing || (isBad && !End.LacksOnlyOtherWork);
        var steps = Steps.ToList([.. NotesOf(decision.Recovery, isBad), .. _output]);
        var lastTime = steps is [.., var last] ? last.After : TimeSpan.Zero;
        var story = Stops.AddTo(head) with
        {
            Steps = [.. steps, .. GuessesOf(decision.Recovery, isBad, lastTime)],
            Outcome = decision.Outcome,
            End = StorySteps.Keep(line.Text),
            Summary = StorySteps.Keep(line.Summary),
            RecoveredAfter = cause.HasHitNothing ? null : End.RecoveredAfter,
            Overlaps = [.. _overlaps],
            Suggestion = hasNoEffect ? _suggestion : null,
            OpenProblem = End.OpenProblem,
            Lapse = _lapse,
            Judgement = Shorten(decision.Judgement),
            Related = [.. _related],
            Findings = _findings.ConvertAll(
                kept => new StoryFinding(kept.Finding.Rule, kept.At, kept.Finding.Waited)),
            Repair = End.Repair,
            FirstHit = Hits.First,
            Hits = Hits.Views,
            OpenTasks = _openTasks,
            EndedAt = EndedAt,
            Excerpt = Excerpt.Taken,

            // A late task may have been taken for the replacement of a lost one, so the number of
            // tasks is then exact only where a surplus is the problem.
            Work = _hasGrown && _work is not null && End.Problem?.Damage != Damage.Twice
                ? _work with { MayGrow = true }
                : _work,
            Told = [.. Told.Newest],
            HasMoreHits = Hits.IsPartial,
            JobsBefore = _jobsBefore.GetValueOrDefault(),
            HasRepeatedJobs = _hasRepeatedJobs,
            NeedsMessageChange = _needsMessageChange,
            TasksHit = End.Failures.Tasks,
            TimeToRecover = isUnrecovered ? null : End.TimeToRecover,
            Awaits = line.Awaits,
            Missed = line.Missed,
            HasAllowedExit = facts.FrameworkEnd is { IsAllowed: true, ExitCode: not null },
            VerdictSoFar = soFar?.Verdict,
            IsAmidFailures = ongoing is not null && IsFollowed,
            Frameworks = DescribeFrameworks(decision.Judgement.Verdict),
        };
        _view = new CachedView(story, pending);
        return story;
    }

    private StoryFramework[] DescribeFrameworks(Verdict verdict)
    {
        // Beside one framework's failure, another's warning or passing problem decides nothing.
        var isFail = verdict == Verdict.Fail;
        var problem = !isFail || End.Judgement.Verdict == Verdict.Fail ? End.Problem : null;
        var difference = isFail ? null : End.Difference;
        var finding = !isFail || Worst?.Severity == Severity.Error ? Worst : null;
        return Frameworks.Describe(verdict, (problem ?? difference)?.Framework, finding?.Framework);
    }

    /// <summary>The calm time runs from the last change, and from the action's last effect.
    /// </summary>
    private TimeSpan FindCalmLeft()
    {
        var sinceLastEffect = observers.RealTime.Now - LastEffect;
        var ofJudge = End.Judgement.Problem?.CalmLeft ?? TimeSpan.Zero;
        return Durations.Max(ofJudge, Cluster.Options.Design.CalmTime - sinceLastEffect);
    }

    /// <summary>The steps that explain the story, such as the health probe's output.</summary>
    private IEnumerable<StoryStep> NotesOf(StoryRecovery recovery, bool isBad)
    {
        var (_, problem, doubt) = recovery.Judgement;
        var showsOutput = isBad || doubt?.Kind is DoubtKind.UnhealthyBefore or DoubtKind.NoProbe;
        foreach (var text in showsOutput ? problem?.Output ?? [] : [])
        {
            var clipped = StorySteps.ClipOutput($"probe: {text}");
            var after = (_probeFailedAt ?? head.Time) - head.Time;
            yield return new(after, StoryStepKind.Output, clipped, IsCaused: false);
        }

        if (isBad && LackBefore > 0 && problem is { Kind: ProblemKind.WorkMissing })
        {
            var text = $"{Counts.Of(LackBefore, "task")} had been missing before this action";
            yield return new(TimeSpan.Zero, StoryStepKind.Cluster, text, IsCaused: false);
        }

        if (Note is not null)
        {
            var text = StorySteps.Keep(Note);
            yield return new(TimeSpan.Zero, StoryStepKind.Cluster, text, IsCaused: false);
        }

        if (_twice is not null)
        {
            yield return _twice;
        }

        foreach (var (at, fact) in OfferEvidence.Explains(problem) ? Evidence?.Facts ?? [] : [])
        {
            var text = StorySteps.Keep(fact);
            yield return new(at - head.Time, StoryStepKind.Evidence, text, IsCaused: false);
        }
    }

    /// <summary>The assumption on which a failing verdict rests.</summary>
    private IEnumerable<StoryStep> GuessesOf(StoryRecovery recovery, bool isBad, TimeSpan after)
    {
        var (verdict, problem, _) = recovery.Judgement;
        var isLasting = End.OpenProblem?.Length >= LastingProblem.LengthMin;
        var isBlamed = verdict == Verdict.Fail || (isBad && isLasting);
        foreach (var guess in JudgementText.GuessOf(isBlamed ? problem : null))
        {
            yield return new(after, StoryStepKind.Cluster, guess, IsCaused: false)
            {
                IsDetail = true,
            };
        }
    }

    /// <inheritdoc cref="ActionStory.OpenTasks"/>
    private string[] FindOpenTasks()
    {
        var open = Cluster.FrameworkTable.Known.SelectMany(known => known.Succession.Open)
            .Where(task => Knows(task.Id.Value))
            .Take(NamesMax)
            .ToList();
        var certain = open.FindIndex(task => !task.IsReplaced);
        return [.. open.Take(certain + 1).Select(task => task.Id.Value)];
    }

    private static Judgement Shorten(Judgement judgement) => judgement.Problem is { } problem
        ? judgement with { Problem = problem.WithFirstTasks(NamesMax) }
        : judgement;

    /// <summary>What changes the snapshot of a story that is no longer recorded.</summary>
    private sealed record Pending(
        Owed? Owed, string? Delay, PlannedStep? Planned, string? Countdown, Problem? Difference);

    private sealed record CachedView(ActionStory Story, Pending Pending);
}
