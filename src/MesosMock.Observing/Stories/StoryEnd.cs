namespace MesosMock.Observing.Stories;

/// <summary>Tracks the judge's verdicts after an action, and so the framework's recovery.
/// <see cref="StoryEndText"/> puts that into words.</summary>
/// <param name="start">When the action ran.</param>
/// <param name="cause">The effects that the action has started.</param>
/// <param name="observers">The cluster's observers.</param>
internal sealed class StoryEnd(Instant start, StoryCause cause, Observers observers)
{
    private const int UnverifiedMax = 3;

    // The judge's newest judgement, and the statements at that time.
    private (Judgement Judgement, FrameworkDesign Design) _polled = (Verdicts.Open, new());
    private bool _isHarmed;

    // The differences that count whatever follows, also those that an answer allows.
    private List<Problem> _differences = [];

    // The worst of the judge's passes, without their differences; open before the first.
    private Judgement _passed = Verdicts.Open;
    private bool _isRecoveryFirm;

    // Whether another action has come since the recovery. A new problem then does not undo it.
    private bool _isRecoveryOvertaken;

    // When the present problem began, and the user's last action since then.
    private Instant _harmedAt;
    private (Instant At, bool IsRepair)? _actionDuringProblem;

    // Since when the framework has been to blame for its problem, and for how much real time.
    private (Instant At, TimeSpan RealTime)? _blamedSince;
    private TimeSpan _blamedFor;
    private LastingProblem? _openProblemBefore;
    private bool _hasNextAction;

    // Whether another action has had an effect since the failure, or since its repair.
    private bool _hasNextEffect;
    private LastingProblem? _leftToNextAction;
    private StoryUndo? _repair;
    private bool _isRepairNewest;
    private FrameworkEnd? _frameworkEnd;
    private PlannedStep? _missed;

    // What a ratio hits after the framework's end tests nothing.
    private bool _hasEndedUnhit;

    public Judgement Judgement { get; private set; } = Verdicts.Open;

    /// <summary>The time of the last poll that found a problem.</summary>
    public Instant ProblemSeenAt { get; private set; }

    /// <inheritdoc cref="Judgement.Differences"/>
    public IReadOnlyList<Problem> Differences => Verdicts.Merge(
    [
        .. _differences.Concat(Judgement.Differences)
            .Select(one => Retries.Revise(one).WithAnswer(Cluster.Options.Design))
            .OfType<Problem>(),
    ]);

    /// <inheritdoc cref="Judgement.Difference"/>
    public Problem? Difference => Differences is [var worst, ..] ? worst : null;

    public bool HasWeakPass => _passed.Verdict == Verdict.Weak;

    /// <summary>The recovery from the newest problem; null without one, and while a problem lasts.
    /// </summary>
    public StoryComeback? LastRecovery { get; private set; }

    /// <summary>The first recovery that counts although a new problem has followed; null for none.
    /// </summary>
    public StoryComeback? FirstRecovery { get; private set; }

    public LateRetries Retries { get; } = new();

    /// <summary>The longest real time for which the framework was to blame for a problem.
    /// </summary>
    public TimeSpan LongestBlame { get; private set; }

    public FailureCount Failures { get; } = new(observers);

    /// <summary>When the failure happened that the last line is about; null for the story's start.
    /// </summary>
    public Instant? FailedAt { get; private set; }

    /// <summary>The framework's problem at the judge's last poll; null if there was none, or if it
    /// only had yet to stay healthy for <c>calm_time</c>.</summary>
    public Problem? Problem =>
        Judgement is { Problem.Kind: ProblemKind.RecentChange, Verdict: not Verdict.Fail }
            ? null
            : Judgement.Problem;

    /// <summary>The count of running tasks that ends a story's last line; null without a
    /// framework.</summary>
    public string? Running { get; private set; }

    /// <inheritdoc cref="JobJudge.ExplainCounts"/>
    public IReadOnlyList<string> JobReasons { get; set; } = [];

    /// <summary>When the frameworks recovered, if they then stayed steady for the calm time.
    /// </summary>
    public Instant? FirmRecovery => _isRecoveryFirm ? LastRecovery?.At : null;

    public TimeSpan? RecoveredAfter =>
        Retries.FindEnd(Difference, FirstRecovery?.At ?? FirmRecovery) - start;

    /// <inheritdoc cref="ActionStory.TimeToRecover"/>
    public TimeSpan? TimeToRecover => cause.MayRepeat && Failures.Count > 1
        ? Failures.Longest
        : (Failures.BackAt ?? Retries.FindEnd(Difference, (FirstRecovery ?? LastRecovery)?.At))
            - (FailedAt ?? start);

    /// <summary>Whether the work that is missing is not that of this story's one failure.</summary>
    public bool LacksOnlyOtherWork =>
        Problem is { Damage: Damage.Lost } && Failures.BackAt is not null && !cause.MayRepeat;

    public LastingProblem? PresentProblem => FindOpenProblem(start);

    public LastingProblem? OpenProblem => _hasNextAction ? _openProblemBefore : PresentProblem;

    /// <summary>The <c>undo</c> or <c>heal</c> that has ended the injected failure; null for
    /// none.</summary>
    public StoryUndo? Repair => _isRepairNewest && _repair is { } repair
        ? repair with { OpenProblem = FindOpenProblem(repair.Time) }
        : _repair;

    /// <summary>Whether a ratio or a fault has kept failing things during the story. The judge's
    /// times of recovery then belong to no single failure.</summary>
    public bool WasAmidFailures { get; set; }

    /// <summary>Whether the cluster has had several frameworks during the story.</summary>
    public bool NamesOwner { get; set; }

    /// <summary>Whether a cause that can hit again has done so once.</summary>
    public bool HasCountedFailures => Failures.Count > 0 && cause.MayRepeat;

    private Judgement WorstPass => Verdicts.WithDifferences(
        _passed.HasRecovered || Differences is [] ? _passed : Verdicts.Passed, Differences);

    private TimeSpan Prompt => Limits.Of(Cluster.Options.Design).Prompt;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Notes how far the story had got, since its export repeats both actions.</summary>
    public void OnNextAction()
    {
        _openProblemBefore = OpenProblem;
        _hasNextAction = true;
        _repair = Repair;
        _isRepairNewest = false;
    }

    /// <summary>Another action may end the present problem, in place of the framework.</summary>
    public void OnEffectOfNextAction()
    {
        var isTimed = observers.TimeLimits.WereOnFor(Prompt);
        var mayFail = isTimed && Problem?.AtWorst is null;
        var problem = mayFail && !_hasNextEffect ? FindOpenProblem(start) : null;
        _leftToNextAction ??= problem?.Length >= Prompt * Cluster.Clock.Speed ? problem : null;
        _hasNextEffect = true;
        _isRecoveryOvertaken = LastRecovery is not null;
        _actionDuringProblem = _isHarmed ? (Cluster.Now, IsRepair: false) : null;
    }

    /// <summary>The next failure gets a new baseline, so this one's result so far is final.
    /// </summary>
    public void KeepResult(bool isLate)
    {
        _differences = Verdicts.Merge([.. _differences, .. Judgement.Differences]);
        _passed = isLate ? Verdicts.Weaken(_passed) : _passed;
    }

    /// <summary>Judges the story again by the user's present statements.</summary>
    public void OnAnswer()
    {
        Judgement = _polled.Judgement;
        if (Judgement is { Verdict: Verdict.Fail, Problem.Unstated: { } asked }
            && Cluster.Options.Design.Of(asked.App) != _polled.Design.Of(asked.App))
        {
            _differences = Verdicts.Merge([asked, .. _differences]);
            _passed = _passed.HasRecovered ? _passed : Verdicts.Passed;
            _isRecoveryFirm = true;
            Running = "";
            Judgement = Verdicts.Passed;
        }

        if (Judgement.Verdict != Verdict.Fail
            && Differences.FirstOrDefault(one => one.IsFinal) is { } forbidden)
        {
            Judgement = Recovery.Failed(forbidden).Judgement;
        }
    }

    /// <summary>A failure of the configuration comes after a calm time, perhaps long after the
    /// story's start.</summary>
    public void OnNewFailure()
    {
        if (Judgement.Verdict != Verdict.Fail)
        {
            FailedAt = Cluster.Now;
            FirstRecovery = null;
            LastRecovery = null;
        }
    }

    /// <summary>Restarts the framework's time limit for recovery, because an action has ended the
    /// injected failure.</summary>
    public void OnRepair(long action, string title)
    {
        _repair = new StoryUndo(action, Cluster.Now, OpenProblem: null) { Title = title };
        _isRepairNewest = true;
        _hasNextEffect = false;
        _actionDuringProblem = _isHarmed ? (Cluster.Now, IsRepair: true) : null;
        _blamedSince = null;
    }

    /// <param name="end">Null if a framework is subscribed again.</param>
    /// <param name="isFollowed">Whether more polls will follow.</param>
    public void OnFrameworkEnd(FrameworkEnd? end, bool isFollowed)
    {
        var rest = cause.FindRest();
        var goesOn = isFollowed || rest is not null || cause.FindLasting() is not null;
        if (_missed is not null && !goesOn)
        {
            // The missed step has passed, so no later framework can test it.
            return;
        }

        _hasEndedUnhit = end is not null
            && (_frameworkEnd is null ? cause.HasHitNothing : _hasEndedUnhit);
        _frameworkEnd = end;

        // A story that has its pass keeps it, however the framework ends later.
        var counts = end is not null && (end.IsAllowed || cause.IsRestAwaited());
        _missed = counts ? _missed ?? rest : null;
    }

    /// <param name="judgement">The judgement of a poll.</param>
    /// <param name="changedAt">When tasks or streams last changed.</param>
    /// <param name="running">The end of a sentence that counts the tasks.</param>
    public void OnJudgement(Judgement judgement, Instant changedAt, string? running)
    {
        var hadProblem = Problem is not null;
        Judgement = judgement;
        _polled = (judgement, Cluster.Options.Design);
        Failures.OnPoll(isSteady: Problem is null && Difference is null);
        if (judgement.HasRecovered)
        {
            KeepResult(isLate: false);
            var pass = Verdicts.WithoutDifferences(judgement);
            var worst = _passed.HasRecovered ? Verdicts.Worst([_passed, pass]) : pass;
            _passed = worst with { Unverified = [.. worst.Unverified.Take(UnverifiedMax)] };
        }

        if (Problem is { } problem)
        {
            OnProblem(problem, changedAt);
            return;
        }

        if (hadProblem && _isHarmed)
        {
            var at = changedAt > ProblemSeenAt ? changedAt : ProblemSeenAt;
            LastRecovery = new StoryComeback(at, _harmedAt, _actionDuringProblem);
        }

        _isHarmed = false;
        _blamedSince = null;
        if (judgement.Difference is not null)
        {
            // The difference has taken the place of the problem.
            _blamedFor = TimeSpan.Zero;
        }

        var isCalmTimeOver = judgement.Problem is null;
        if (isCalmTimeOver)
        {
            _isRecoveryFirm = true;
        }

        Running = _frameworkEnd is null ? running : running ?? Running;
    }

    /// <param name="isFollowed">Whether more polls will follow.</param>
    /// <param name="planned">The next step of the failure; null for none.</param>
    /// <param name="copesWithRatio">Whether some failures of a ratio or a rule are over, and none
    /// is overdue.</param>
    /// <param name="calmLeft">The time for which the framework must still stay steady.</param>
    public StoryFacts GatherFacts(
        bool isFollowed, PlannedStep? planned, bool copesWithRatio, TimeSpan calmLeft) =>
        new(Judgement with { Differences = Differences }, Problem, WorstPass, cause.Miss)
        {
            IsFollowed = isFollowed,
            CalmLeft = calmLeft,
            FrameworkEnd = _frameworkEnd,
            Missed = _missed,
            HasFramework = Running is not null,
            IsUnfired = cause.IsUnfired,
            HasHitNothing = cause.HasHitNothing || _hasEndedUnhit,
            IsWindowAhead = cause.IsWindowAhead,
            IsNoticed = cause.IsNoticed || cause.IsRepair,
            FullOutage = cause.FullOutage,
            Lasting = cause.FindLasting(),
            Planned = planned,
            PlannedDelay = planned?.FindDelay(Cluster),
            HasCountedFailures = HasCountedFailures,
            CopesWithRatio = copesWithRatio && cause.Rules is [],
            BlamedFor = _blamedFor,
            HasEndedProblem = LastRecovery is not null,
            IsRecoveryFirm = _isRecoveryFirm,
            LeftToNextAction = _leftToNextAction,
        };

    private void OnProblem(Problem problem, Instant changedAt)
    {
        var realNow = observers.RealTime.Now;
        ProblemSeenAt = Cluster.Now;
        if (Judgement.Doubt is null)
        {
            _blamedSince ??= (At: Cluster.Now, RealTime: realNow);
            _blamedFor = realNow - _blamedSince.Value.RealTime;
            LongestBlame = Durations.Max(LongestBlame, _blamedFor);
        }
        else
        {
            _blamedSince = null;
            _blamedFor = TimeSpan.Zero;
        }

        if (problem.Kind == ProblemKind.AgentAway)
        {
            // A fault that took a task's agent away counts as having hit the task, even if the
            // agent is back before the task changes state.
            if (cause.Rules.Count > 0 && !cause.IsUnfired)
            {
                cause.HasReachedTask = true;
            }

            return;
        }

        cause.HasReachedFramework = true;
        if (!_isHarmed)
        {
            _harmedAt = changedAt;
            _actionDuringProblem = null;
        }

        if (_isRecoveryFirm || _isRecoveryOvertaken)
        {
            FirstRecovery ??= LastRecovery;
        }

        _isHarmed = true;
        LastRecovery = null;
        _isRecoveryFirm = false;
        _isRecoveryOvertaken = false;
    }

    private LastingProblem? FindOpenProblem(Instant from)
    {
        if (Problem is not { } problem || _blamedSince is not { } since)
        {
            return null;
        }

        // An unrecoverable problem counts as lasting at once, so the minimum duration of a lasting
        // problem is added to its age.
        var length = problem.IsFinal ? LastingProblem.LengthMin + _blamedFor : _blamedFor;
        return new(since.At - from, length * Cluster.Clock.Speed, JudgementText.Still(problem));
    }
}

/// <summary>A recovery from one problem.</summary>
/// <param name="At">When the problem ended.</param>
/// <param name="HarmedAt">When it began.</param>
/// <param name="Action">The user's last action while it lasted; null for none.</param>
internal sealed record StoryComeback(
    Instant At, Instant HarmedAt, (Instant At, bool IsRepair)? Action);
