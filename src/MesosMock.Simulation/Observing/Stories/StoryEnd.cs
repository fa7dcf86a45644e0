namespace MesosMock.Simulation.Stories;

/// <summary>Tracks the judge's verdicts after an action, and writes the last line of that action's
/// story.</summary>
/// <param name="start">When the action ran.</param>
/// <param name="cause">The effects that the action has started.</param>
/// <param name="simulator">The cluster.</param>
internal sealed class StoryEnd(Instant start, StoryCause cause, Simulator simulator)
{
    private const int UnverifiedMax = 3;

    private bool _isHarmed;

    // The worst of the judge's passes; it has no verdict before the first.
    private Judgement _passed = Verdicts.Open;
    private Comeback? _firstRecovery;
    private Comeback? _recovery;
    private bool _isRecoveryFirm;

    // Whether another action has come since the recovery. A new problem then does not undo it.
    private bool _isRecoveryOvertaken;

    // When the present problem began, and the user's last action since then.
    private Instant _harmedAt;
    private (Instant At, bool IsRepair)? _actionDuringProblem;

    // Since when the framework has been to blame for its problem, and for how much real time.
    private (Instant At, TimeSpan RealTime)? _blamedSince;
    private TimeSpan _blamedFor;
    private LastingProblem? _unmendedBefore;
    private bool _hasNextAction;

    // Whether another action has had an effect since the failure, or since its repair.
    private bool _hasNextEffect;
    private LastingProblem? _leftToNextAction;
    private StoryRepair? _repair;
    private bool _isRepairNewest;
    private FrameworkEnd? _frameworkEnd;
    private PlannedStep? _missed;

    // A poll that excuses the framework reports no weakness, although that is still there.
    private Problem? _lastWeakness;

    public Judgement Judgement { get; private set; } = Verdicts.Open;

    /// <summary>The time of the last poll that found a problem.</summary>
    public Instant ProblemSeenAt { get; private set; }

    /// <inheritdoc cref="Judgement.Weakness"/>
    public Problem? Weakness => Retries.Revise(_passed.Weakness ?? Judgement.Weakness);

    public LateRetries Retries { get; } = new();

    /// <summary>The longest real time for which the framework was to blame for a problem.
    /// </summary>
    public TimeSpan LongestBlame { get; private set; }

    public FailureCount Failures { get; } = new(simulator);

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
    public Instant? FirmRecovery => _isRecoveryFirm ? _recovery?.At : null;

    public TimeSpan? RecoveredAfter =>
        Retries.FindEnd(Weakness, _firstRecovery?.At ?? FirmRecovery) - start;

    /// <inheritdoc cref="ActionStory.TimeToRecover"/>
    public TimeSpan? TimeToRecover => cause.MayRepeat && Failures.Count > 1
        ? Failures.Longest
        : (Failures.BackAt ?? Retries.FindEnd(Weakness, (_firstRecovery ?? _recovery)?.At))
            - (FailedAt ?? start);

    /// <summary>Whether the work that is missing is not that of this story's one failure.</summary>
    public bool LacksOnlyOtherWork =>
        Problem is { Damage: Damage.Lost } && Failures.BackAt is not null && !cause.MayRepeat;

    public LastingProblem? PresentProblem => FindUnmended(start);

    public LastingProblem? Unmended => _hasNextAction ? _unmendedBefore : PresentProblem;

    /// <summary>The <c>undo</c> or <c>heal</c> that has ended the injected failure; null for
    /// none.</summary>
    public StoryRepair? Repair => _isRepairNewest && _repair is { } repair
        ? repair with { Unmended = FindUnmended(repair.Time) }
        : _repair;

    /// <summary>Whether a ratio or a fault has kept failing things during the story. The judge's
    /// times of recovery then belong to no single failure.</summary>
    public bool WasAmidFailures { get; set; }

    /// <summary>Whether a cause that can hit again has done so once.</summary>
    public bool HasCountedFailures => Failures.Count > 0 && cause.MayRepeat;

    private TimeSpan Prompt => Limits.Of(simulator.Options.Design).Prompt;

    /// <summary>Notes how far the story had got, since its export repeats both actions.</summary>
    public void OnNextAction()
    {
        _unmendedBefore = Unmended;
        _hasNextAction = true;
        _repair = Repair;
        _isRepairNewest = false;
    }

    /// <summary>Another action may end the present problem, in place of the framework.</summary>
    public void OnEffectOfNextAction()
    {
        var isTimed = simulator.Observers.TimeLimits.WereOnFor(Prompt);
        var mayFail = isTimed && Problem?.AtWorst is null;
        var problem = mayFail && !_hasNextEffect ? FindUnmended(start) : null;
        _leftToNextAction ??= problem?.Length >= Prompt * simulator.Clock.Speed ? problem : null;
        _hasNextEffect = true;
        _isRecoveryOvertaken = _recovery is not null;
        _actionDuringProblem = _isHarmed ? (simulator.Now, IsRepair: false) : null;
    }

    public void RuleOutPass() => _passed = Verdicts.Weaken(_passed, Weakness);

    /// <summary>A failure of the configuration comes after a calm time, perhaps long after the
    /// story's start.</summary>
    public void OnNewFailure()
    {
        if (Judgement.Verdict != Verdict.Fail)
        {
            FailedAt = simulator.Now;
            _firstRecovery = null;
            _recovery = null;
        }
    }

    /// <summary>Restarts the framework's time limit for recovery, because an action has ended the
    /// injected failure.</summary>
    public void OnRepair(long action, string title)
    {
        _repair = new StoryRepair(action, simulator.Now, Unmended: null) { Title = title };
        _isRepairNewest = true;
        _hasNextEffect = false;
        _actionDuringProblem = _isHarmed ? (simulator.Now, IsRepair: true) : null;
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
        _lastWeakness = judgement.Doubt is null ? judgement.Weakness : _lastWeakness;
        Failures.OnPoll(isSteady: Problem is null && Weakness is null);
        if (judgement.HasRecovered)
        {
            var worst = _passed.HasRecovered ? Verdicts.Worst([_passed, judgement]) : judgement;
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
            _recovery = new Comeback(at, _harmedAt, _actionDuringProblem);
        }

        _isHarmed = false;
        _blamedSince = null;
        if (judgement.Weakness is not null)
        {
            // The weakness has taken the place of the problem.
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
        new(Retries.Revise(Judgement), Problem, Retries.Revise(_passed), cause.Miss)
        {
            IsFollowed = isFollowed,
            CalmLeft = calmLeft,
            FrameworkEnd = _frameworkEnd,
            Missed = _missed,
            HasFramework = Running is not null,
            IsUnfired = cause.IsUnfired,
            HasHitNothing = cause.HasHitNothing,
            IsWindowAhead = cause.IsWindowAhead,
            IsNoticed = cause.IsNoticed || cause.IsRepair,
            FullOutage = cause.FullOutage,
            Lasting = cause.FindLasting(),
            Planned = planned,
            PlannedDelay = planned?.FindDelay(simulator),
            HasCountedFailures = HasCountedFailures,
            CopesWithRatio = copesWithRatio && cause.Rules is [],
            BlamedFor = _blamedFor,
            HasEndedProblem = _recovery is not null,
            IsRecoveryFirm = _isRecoveryFirm,
            LeftToNextAction = _leftToNextAction,
        };

    /// <summary>Puts a verdict of <see cref="StoryVerdict"/> into words.</summary>
    public LastLine Describe(StoryRecovery recovery, StoryFacts facts)
    {
        var judgement = recovery.Judgement;
        return (recovery.State, facts.Problem, judgement.Doubt) switch
        {
            (StoryState.Missed, _, { } doubt) when facts.Missed is not null => Describe(doubt),
            (StoryState.Missed, _, _) when cause.FindDelay() is { } delay =>
                new(delay) { Awaits = cause.FindOpenEnd() },

            // The countdown to the next leader, or to the detection, says all of it.
            (StoryState.Excused, _, { } doubt)
                when facts is { IsWatched: true, Planned: { } step } && step.Ends(doubt) =>
                AddWait(Describe(doubt), step) with { Summary = step.Describe(simulator.Now) },
            (StoryState.Missed or StoryState.Excused, _, { } doubt) =>
                AddWait(Describe(doubt), facts.IsWatched ? facts.Planned : null),
            (StoryState.Reacting or StoryState.Harmed, { } problem, _) => Describe(problem),
            (StoryState.CopesWithRatio, _, _) => DescribeRatio(judgement, facts),
            (StoryState.ExcusedAmidFailures, _, { } doubt) =>
                DescribeFailures(doubt) with { Awaits = cause.FindOpenEnd() },
            (StoryState.HarmedAmidFailures, { } problem, _) => DescribeFailures(problem),
            _ => AddRestOfFailure(DescribeSteady(recovery.State, facts), recovery, facts),
        };
    }

    /// <summary>Shows a line that counts in place of one that tells of the moment.</summary>
    public LastLine Show(LastLine line, SoFarLine? soFar, StoryFacts facts)
    {
        if (soFar?.Summary is not { } summary)
        {
            return line;
        }

        // The usual text of an action's story would tell of the other failures.
        return facts.Lasting is null && !HasCountedFailures
            ? AddWait(new(summary), facts.Planned)
            : new(line.Text) { Summary = summary, Awaits = cause.FindOpenEnd() };
    }

    /// <returns>Null if the framework has not been weak.</returns>
    public string? DescribeWeakness()
    {
        if ((Weakness ?? _lastWeakness) is { } weakness)
        {
            return JudgementText.OfWeakness(weakness);
        }

        return _passed.Verdict == Verdict.Weak ? JudgementText.Slow : null;
    }

    private LastLine AddRestOfFailure(LastLine line, StoryRecovery recovery, StoryFacts facts)
    {
        var isOpen = recovery.State is StoryState.RecoveredSoFar or StoryState.UnharmedSoFar;
        if (isOpen || recovery.AwaitsFailure)
        {
            var reason = facts.Lasting is { } lasting
                ? $"{lasting.Subject} goes on"
                : facts.Planned?.Text;
            var soFar = recovery.AwaitsFailure ? $"{line.Text}; {reason}" : line.Text;
            return AddOpenWait(new(soFar) { Summary = SummarizeSoFar() }, facts);
        }

        if (!recovery.Judgement.HasRecovered)
        {
            return line;
        }

        line = line.With(JobReasons);
        var remark = facts is { Planned: { } planned, Missed: null } ? $"; {planned.Text}" : "";
        var text = line.Text + remark + JudgementText.NotVerified(recovery.Untested);
        line = AddWeakness(line with { Text = text }, recovery.Judgement);
        if (facts.Missed is not { } missed)
        {
            return line;
        }

        return line with
        {
            Summary = line.Summary + JudgementText.NotVerified([missed.Name]),
            Missed = new(missed.Change, missed.ReturningAgents),
        };
    }

    private string SummarizeSoFar()
    {
        if (Weakness is { } weakness)
        {
            return weakness.Text;
        }

        var took = _recovery is null ? null : TimeToRecover;
        return took is { } time ? $"recovered in {SpanText.Tenths(time)}" : "no harm so far";
    }

    /// <summary>Says what the verdict on a steady framework waits for, and for how long.</summary>
    private LastLine AddOpenWait(LastLine line, StoryFacts facts)
    {
        if (facts.Lasting is { } lasting)
        {
            // The top line of the screen says that a ratio is on.
            return lasting.IsOfRatio
                ? line with { Awaits = cause.FindOpenEnd() }
                : line.Await($"{lasting.Subject} goes on", cause.FindOpenEnd());
        }

        if (facts.PlannedDelay <= RecoveryQuestion.HorizonMax)
        {
            return AddWait(line, facts.Planned);
        }

        if (facts.CalmLeft > TimeSpan.Zero)
        {
            return line.Await(JudgementText.VerdictIn(facts.CalmLeft));
        }

        return facts.Newest.Problem is { Detail: not "" } pending
            ? line.Await(pending.Detail)
            : line;
    }

    private LastLine AddWait(LastLine line, PlannedStep? planned)
    {
        if (planned is not { At: not null })
        {
            return line;
        }

        var wait = new StoryWait(planned.Change, planned.ReturningAgents);
        return line.Await(planned.Describe(simulator.Now), wait);
    }

    private LastLine AddWeakness(LastLine line, Judgement pass)
    {
        if (pass.Verdict != Verdict.Weak)
        {
            return line;
        }

        if (pass.Weakness is { } weakness)
        {
            var text = JudgementText.OfWeakness(weakness);
            var showsCount = cause.MayRepeat && Failures.Count > 1;
            return new(showsCount ? $"{text}; {Failures.Text}" : text) { Summary = text };
        }

        var limit = SpanText.Tenths(Limits.TimeForPass(simulator.Options.Design));
        return new($"{line.Text}; a recovery that takes over {limit} is weak")
        {
            Summary = JudgementText.Slow,
        };
    }

    private static LastLine Describe(Doubt doubt) =>
        new($"unclear: {doubt.Text}") { Summary = JudgementText.ReasonOf(doubt) };

    private void OnProblem(Problem problem, Instant changedAt)
    {
        var realNow = simulator.Observers.RealTime.Now;
        ProblemSeenAt = simulator.Now;
        if (Judgement.Doubt is null)
        {
            _blamedSince ??= (At: simulator.Now, RealTime: realNow);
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
            _firstRecovery ??= _recovery;
        }

        _isHarmed = true;
        _recovery = null;
        _isRecoveryFirm = false;
        _isRecoveryOvertaken = false;
    }

    private LastingProblem? FindUnmended(Instant from)
    {
        if (Problem is not { } problem || _blamedSince is not { } since)
        {
            return null;
        }

        // An unrecoverable problem counts as lasting at once, so the minimum duration of a lasting
        // problem is added to its age.
        var length = problem.IsFinal ? LastingProblem.LengthMin + _blamedFor : _blamedFor;
        return new(since.At - from, length * simulator.Clock.Speed, JudgementText.Still(problem));
    }

    private LastLine DescribeRatio(Judgement pass, StoryFacts facts)
    {
        var failures = Failures.Count > 0 ? Failures.Text : $"no harm{Running}";
        var goesOn = $"; {facts.Lasting?.Subject} goes on";
        var missing = Problem is { Damage: Damage.Lost } lost
            ? $"; {JudgementText.Still(lost)}"
            : "";
        var text = failures + missing + goesOn + JudgementText.NotVerified(pass.Unverified);
        var summary = Failures.Count > 0 ? Failures.Summary : "no harm";
        return AddWeakness(new LastLine(text) { Summary = summary }.With(JobReasons), pass);
    }

    private LastLine DescribeFailures(Problem problem)
    {
        var still = JudgementText.Still(problem);
        return new($"{Failures.Text}; {still}") { Summary = still };
    }

    private LastLine DescribeFailures(Doubt doubt)
    {
        // A ratio excuses a framework for minutes, so the line says what is missing meanwhile.
        var missing = Problem is { Damage: Damage.Lost } lost && cause.Rules is []
            ? $"{JudgementText.Still(lost)}; "
            : "";
        return new($"{Failures.Text}; {missing}{doubt.Text}")
        {
            Summary = $"{Failures.Summary}; {JudgementText.ReasonOf(doubt)}",
        };
    }

    private LastLine Describe(Problem problem)
    {
        var end = Judgement.Verdict == Verdict.Fail ? ProblemSeenAt : simulator.Now;
        var time = $" after {SpanText.Rough(end - (FailedAt ?? start))}";
        return new(JudgementText.Still(problem, time)) { Summary = JudgementText.Still(problem) };
    }

    private LastLine DescribeSteady(StoryState state, StoryFacts facts)
    {
        if (Weakness is { } weakness && state != StoryState.Helped)
        {
            return new(weakness.Text);
        }

        if (_recovery is not { } recovery)
        {
            var soFar = state == StoryState.UnharmedSoFar ? " so far" : "";
            var outcome = JobReasons is [] ? "no harm" : "as expected";
            return new($"{outcome}{soFar}{Running}");
        }

        if (state == StoryState.RecoveredSoFar)
        {
            return new($"back {DescribeNewest(recovery)}{Running}; not steady yet");
        }

        var showsCount = cause.MayRepeat && Failures.Count > 1;
        var end = $"recovered {DescribeNewest(recovery)}{Running}";
        if (WasAmidFailures)
        {
            var time = showsCount || Failures.Count == 0 ? null : TimeToRecover;
            var after = time is { } took ? $" after {SpanText.Tenths(took)}" : "";
            end = $"recovered{after}{Running}";
        }
        else if (!showsCount && _firstRecovery is { } first)
        {
            end = $"recovered {After(first)}, and again {Within(recovery)}{Running}";
        }

        if (state == StoryState.Helped)
        {
            var text = $"when the next action came, {facts.LeftToNextAction?.Text}; {end}";
            return Describe(Doubt.NextAction) with { Text = text };
        }

        return new(showsCount ? $"{end}; {Failures.Text}" : end)
        {
            Summary = $"recovered{Running}",
        };
    }

    private string DescribeNewest(Comeback recovery) =>
        _firstRecovery is null ? After(recovery) : Within(recovery);

    /// <summary>The time from the failure to a recovery. The time until a repair is the user's.
    /// Another action may or may not have delayed the recovery, so both times are given.</summary>
    private string After(Comeback recovery)
    {
        var sinceFailure = $"after {SpanText.Tenths(recovery.At - (FailedAt ?? start))}";
        if (recovery.Action is not { } action)
        {
            return sinceFailure;
        }

        var sinceAction = SpanText.Tenths(recovery.At - action.At);
        return action.IsRepair
            ? $"{sinceAction} after the undo"
            : $"{sinceFailure} ({sinceAction} after the next action)";
    }

    /// <summary>The time that a later problem has lasted, whenever it began.</summary>
    private static string Within(Comeback recovery) =>
        $"within {SpanText.Tenths(recovery.At - (recovery.Action?.At ?? recovery.HarmedAt))}";

    /// <summary>A recovery from one problem.</summary>
    /// <param name="At">When the problem ended.</param>
    /// <param name="HarmedAt">When it began.</param>
    /// <param name="Action">The user's last action while it lasted; null for none.</param>
    private sealed record Comeback(
        Instant At, Instant HarmedAt, (Instant At, bool IsRepair)? Action);
}
