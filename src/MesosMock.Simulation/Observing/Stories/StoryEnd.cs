using System.Globalization;

namespace MesosMock.Simulation.Stories;

/// <summary>The last line of an action's story, which states the outcome.</summary>
internal sealed record LastLine(StoryOutcome Outcome, string Text, Judgement Judgement)
{
    /// <inheritdoc cref="ActionStory.Summary"/>
    public string Summary { get; init; } = Text;
}

/// <summary>Tracks the judge's verdicts after an action, and writes the last line of that action's
/// story.</summary>
/// <param name="start">When the action ran.</param>
/// <param name="cause">The effects that the action has started.</param>
/// <param name="simulator">The cluster.</param>
internal sealed class StoryEnd(Instant start, StoryCause cause, Simulator simulator)
{
    private const int UnverifiedMax = 3;

    // A problem up to this age is only the framework's usual delay in reacting.
    private static readonly TimeSpan UsualDelay = TimeSpan.FromSeconds(3);

    private bool _isHarmed;

    // The worst of the judge's passes; it has no verdict before the first.
    private Judgement _passed = new(Verdict.Open);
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
    private StoryRepair? _repair;
    private bool _isRepairNewest;

    public Judgement Judgement { get; private set; } = new(Verdict.Open);

    /// <summary>The time of the last poll that found a problem.</summary>
    public Instant ProblemSeenAt { get; private set; }

    public FailureCount Failures { get; } = new();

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

    /// <summary>When the frameworks recovered, if they then stayed steady for the calm time.
    /// </summary>
    public Instant? FirmRecovery => _isRecoveryFirm ? _recovery?.At : null;

    public TimeSpan? RecoveredAfter => (_firstRecovery?.At ?? FirmRecovery) - start;

    public LastingProblem? Unmended => _hasNextAction ? _unmendedBefore : FindUnmended(start);

    /// <summary>The <c>undo</c> or <c>heal</c> that has ended the injected failure; null for
    /// none.</summary>
    public StoryRepair? Repair => _isRepairNewest && _repair is { } repair
        ? repair with { Unmended = FindUnmended(repair.Time) }
        : _repair;

    /// <returns>Null without a framework.</returns>
    public static string? DescribeRunning(Judges judges)
    {
        var all = judges.All.ToList();
        if (all.Count == 0)
        {
            return null;
        }

        if (all[0].HasAllowedExit)
        {
            return $"; {JudgementText.AllowedExit}";
        }

        if (all[0].HasStatedHealth)
        {
            return ", healthy as stated";
        }

        var replicas = all.Sum(judge => judge.Steady?.Replicas ?? 0);
        var kind = all.Exists(judge => judge.HasJobs) ? " services" : "";
        return replicas == 0 ? "" : $", {replicas:N0} of {replicas:N0}{kind} running";
    }

    /// <summary>Tells the story that another action begins, which may repair the framework's
    /// current problem.</summary>
    public void OnNextAction()
    {
        _unmendedBefore = Unmended;
        _hasNextAction = true;
        _repair = Repair;
        _isRepairNewest = false;
        _isRecoveryOvertaken = _recovery is not null;
        _actionDuringProblem = _isHarmed ? (simulator.Now, IsRepair: false) : null;
    }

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
    public void OnRepair(long action)
    {
        _repair = new StoryRepair(action, simulator.Now, Unmended: null);
        _isRepairNewest = true;
        _actionDuringProblem = _isHarmed ? (simulator.Now, IsRepair: true) : null;
        _blamedSince = null;
    }

    /// <param name="judgement">The judgement of a poll.</param>
    /// <param name="changedAt">When tasks or streams last changed.</param>
    /// <param name="running">The end of a sentence that counts the tasks.</param>
    public void OnJudgement(Judgement judgement, Instant changedAt, string? running)
    {
        var hadProblem = Problem is not null;
        Judgement = judgement;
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
        var isCalmTimeOver = judgement.Problem is null;
        if (isCalmTimeOver)
        {
            _isRecoveryFirm = true;
        }

        Running = running;
    }

    /// <param name="isFollowed">Whether more polls will follow.</param>
    /// <param name="planned">The next step of the failure; null for none.</param>
    /// <param name="copesWithRatio">Whether some failures of a ratio or a rule are over, and none
    /// is overdue.</param>
    public LastLine Conclude(bool isFollowed, PlannedStep? planned, bool copesWithRatio)
    {
        // A framework's death counts even if the action hit no task, since the loss of an empty
        // agent may crash it.
        var isFatal = Problem is { Damage: Damage.Dead } or { IsFinal: true };
        var isDead = isFatal && Judgement.Doubt is null;
        var wasHarmless = cause.HasHitNothing && !isDead;
        var awaitsWindow = cause.IsWindowAhead && Problem is null;
        if (cause.IsUnfired || wasHarmless || awaitsWindow)
        {
            var miss = Unclear(cause.Miss);
            return cause.FindDelay() is { } delay ? new(miss.Outcome, delay, miss.Judgement) : miss;
        }

        var lasting = cause.FindLasting();
        var isProblemLasting = _blamedFor >= LastingProblem.LengthMin;
        var staysDead = isDead && isProblemLasting;
        var hasFailed = Judgement.Verdict == Verdict.Fail || staysDead;
        var isUsual = Problem is null or { EndsByItself: true } or { Damage: Damage.Lost };
        var isBlocked = Judgement.Doubt?.Kind is DoubtKind.NoRoom or DoubtKind.NoOffers;
        if (lasting is not null && copesWithRatio && cause.Rules is [] && isUsual && !isBlocked
            && !hasFailed && !isProblemLasting)
        {
            return WithSlowness(DescribeRatio(lasting));
        }

        if (lasting is not null && Failures.Count > 0 && !hasFailed)
        {
            return DescribeFailures(lasting, isProblemLasting);
        }

        if (Problem is { } problem)
        {
            return Describe(problem);
        }

        if (Judgement.Doubt is { } standstill)
        {
            return Unclear(standstill);
        }

        if (Running is null)
        {
            return Unclear(Doubt.NoFramework);
        }

        var line = DescribeSteady(isFollowed);
        if (lasting is not null)
        {
            return Pending(line, $"{lasting.Subject} goes on");
        }

        return line.Judgement.HasRecovered ? DescribePass(line, planned) : line;
    }

    private LastLine Pending(LastLine line, string reason) =>
        new(StoryOutcome.Open, $"{line.Text}; {reason}", new(Verdict.Open))
        {
            Summary = $"{(_recovery is null ? "no harm" : "recovered")} so far; {reason}",
        };

    private LastLine WithSlowness(LastLine pass)
    {
        if (pass.Judgement.Verdict != Verdict.Weak)
        {
            return pass;
        }

        var design = simulator.Options.Design;
        var limit = Seconds(Limits.Of(design).Prompt - design.CalmTime);
        return pass with
        {
            Text = $"{pass.Text}; a recovery that takes over {limit} is weak",
            Summary = "recovered, but slowly",
        };
    }

    private LastLine DescribePass(LastLine line, PlannedStep? planned)
    {
        if (planned?.FindDelay(simulator) <= RecoveryQuestion.HorizonMax)
        {
            return Pending(line, planned.Text);
        }

        var isNoticed = cause.IsNoticed || cause.IsRepair;
        var passed = Verdicts.WithUntested(line.Judgement, isNoticed, cause.FullOutage);
        var remark = planned is null ? "" : $"; {planned.Text}";
        var text = line.Text + remark + JudgementText.NotVerified(passed.Unverified);
        var judgement = Verdicts.WithUnseen(passed, planned);
        return WithSlowness(line with { Text = text, Judgement = judgement });
    }

    private static LastLine Unclear(Doubt doubt, Problem? problem = null) =>
        new(StoryOutcome.Open, $"unclear: {doubt.Text}", new(Verdict.Unclear, problem, doubt))
        {
            Summary = JudgementText.ReasonOf(doubt),
        };

    private void OnProblem(Problem problem, Instant changedAt)
    {
        var realNow = simulator.Observers.RealTime.Now;
        ProblemSeenAt = simulator.Now;
        if (Judgement.Doubt is null)
        {
            _blamedSince ??= (At: simulator.Now, RealTime: realNow);
            _blamedFor = realNow - _blamedSince.Value.RealTime;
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

    /// <summary>A ratio goes on for ever, so its verdict is about the failures that are over.
    /// </summary>
    private LastLine DescribeRatio(Doubt lasting)
    {
        var failures = Failures.Count > 0 ? Failures.Text : $"no harm{Running}";
        var passed = _passed.HasRecovered ? _passed : new(Verdict.Pass);
        var goesOn = $"; {lasting.Subject} goes on";
        var missing = Problem is { Damage: Damage.Lost } lost
            ? $"; {JudgementText.Still(lost)}"
            : "";
        var text = failures + missing + goesOn + JudgementText.NotVerified(passed.Unverified);
        return new(StoryOutcome.Recovered, text, passed)
        {
            Summary = (Failures.Count > 0 ? Failures.Summary : "no harm") + goesOn,
        };
    }

    /// <summary>While a fault or a ratio keeps hitting, one poll says little, so the story's
    /// outcome stays open.</summary>
    private LastLine DescribeFailures(Doubt lasting, bool isProblemLasting)
    {
        if (Problem is { } problem && isProblemLasting)
        {
            var still = JudgementText.Still(problem, $" after {SpanText.Rough(_blamedFor)}");
            return new(StoryOutcome.Open, $"{Failures.Text}; {still}", Judgement)
            {
                Summary = JudgementText.Still(problem),
            };
        }

        // A lack of free resources or offers explains the missing recovery better than the ongoing
        // fault or ratio does.
        var doubt = Judgement.Doubt is { Kind: DoubtKind.NoRoom or DoubtKind.NoOffers } other
            ? other
            : lasting;

        // A ratio excuses a framework for minutes, so the line says what is missing meanwhile.
        var missing = Problem is { Damage: Damage.Lost } lost && cause.Rules is []
            ? $"{JudgementText.Still(lost)}; "
            : "";
        return Unclear(doubt, Problem) with
        {
            Text = $"{Failures.Text}; {missing}{doubt.Text}",
            Summary = $"{Failures.Summary}; {JudgementText.ReasonOf(doubt)}",
        };
    }

    private LastLine Describe(Problem problem)
    {
        if (Judgement.Doubt is { } doubt)
        {
            return Unclear(doubt, problem);
        }

        var hasFailed = Judgement.Verdict == Verdict.Fail;
        var end = hasFailed ? ProblemSeenAt : simulator.Now;
        var time = $" after {SpanText.Rough(end - (FailedAt ?? start))}";
        var isUsual = problem.EndsByItself || _blamedFor < UsualDelay;
        var open = isUsual ? StoryOutcome.Recovering : StoryOutcome.Disturbed;
        var outcome = hasFailed ? StoryOutcome.Failed : open;
        return new(outcome, JudgementText.Still(problem, time), Judgement)
        {
            Summary = JudgementText.Still(problem),
        };
    }

    private LastLine DescribeSteady(bool isFollowed)
    {
        var open = new Judgement(Verdict.Open);
        if (_recovery is not { } recovery)
        {
            return isFollowed
                ? new(StoryOutcome.Open, $"no harm so far{Running}", open)
                : new(StoryOutcome.Unharmed, $"no harm{Running}", _passed);
        }

        if (!_isRecoveryFirm)
        {
            var text = $"back {DescribeNewest(recovery)}{Running}; not steady yet";
            return new(StoryOutcome.Recovering, text, open)
            {
                Summary = $"recovered so far{Running}",
            };
        }

        var showsCount = cause.MayRepeat && Failures.Count > 1;
        var end = $"recovered {DescribeNewest(recovery)}{Running}";
        if (!showsCount && _firstRecovery is { } first)
        {
            end = $"recovered {After(first)}, and again {Within(recovery)}{Running}";
        }

        // If the framework's problem had lasted long, the user's next action may have fixed it,
        // rather than the framework.
        var promptLimit = Limits.Of(simulator.Options.Design).Prompt * simulator.Clock.Speed;
        LastingProblem?[] problems = [Unmended, Repair?.Unmended];
        if (problems.FirstOrDefault(problem => problem?.Length >= promptLimit) is { } left)
        {
            var unclear = Unclear(Doubt.OfOtherAction("the next action"));
            return unclear with { Text = $"when the next action came, {left.Text}; {end}" };
        }

        return new(StoryOutcome.Recovered, showsCount ? $"{end}; {Failures.Text}" : end, _passed)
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
        var sinceFailure = $"after {Seconds(recovery.At - (FailedAt ?? start))}";
        if (recovery.Action is not { } action)
        {
            return sinceFailure;
        }

        var sinceAction = Seconds(recovery.At - action.At);
        return action.IsRepair
            ? $"{sinceAction} after the repair"
            : $"{sinceFailure} ({sinceAction} after the next action)";
    }

    /// <summary>The time that a later problem has lasted, whenever it began.</summary>
    private static string Within(Comeback recovery) =>
        $"within {Seconds(recovery.At - (recovery.Action?.At ?? recovery.HarmedAt))}";

    private static string Seconds(TimeSpan span) => string.Create(
        CultureInfo.InvariantCulture, $"{Math.Max(0, span.TotalSeconds):0.0} s");

    /// <summary>A recovery from one problem.</summary>
    /// <param name="At">When the problem ended.</param>
    /// <param name="HarmedAt">When it began.</param>
    /// <param name="Action">The user's last action while it lasted; null for none.</param>
    private sealed record Comeback(
        Instant At, Instant HarmedAt, (Instant At, bool IsRepair)? Action);
}
