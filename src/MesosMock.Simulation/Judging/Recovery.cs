namespace MesosMock.Simulation.Judging;

/// <summary>
/// Decides whether the framework has recovered. Stories, waits, scenarios and checks each hold an
/// instance, pass it the observations of their <see cref="Judge"/>, and take its verdict.
/// </summary>
/// <param name="limits">The framework's time limits. They restart after each step of the
/// failure.</param>
/// <param name="simulator">The cluster.</param>
internal sealed class Recovery(Limits limits, Simulator simulator)
{
    /// <summary>The longest time that a verdict waits for an injected failure to end.</summary>
    public static readonly TimeSpan HorizonMax = TimeSpan.FromMinutes(10);

    // Limits how often the failure's next scheduled event is looked up: that scans every story, and
    // a wait asks after every turn.
    private static readonly TimeSpan SearchInterval = TimeSpan.FromMilliseconds(200);

    private TimeSpan _start = simulator.Observers.RealTime.Now;
    private Deadline _deadline = StartDeadline(limits, simulator);
    private PlannedStep? _planned;
    private TimeSpan _nextSearchAt;
    private TimeSpan? _plannedSeenAt;
    private bool _wasStepAwaited;
    private bool _wasLate;
    private TimeSpan? _waitsSince;
    private bool _hasWaitedLong;

    /// <summary>How long the verdict may wait for an injected failure's scheduled events, such as
    /// an agent's return.</summary>
    public TimeSpan Horizon { get; init; } = HorizonMax;

    /// <summary>Whether a pass waits for an injected failure's scheduled events. If not, they only
    /// extend the time in which the framework is excused.</summary>
    public bool AwaitsEnd { get; init; }

    /// <summary>Whether a pass also waits for a partitioned agent's return if the user gave no
    /// duration. A test may intend to end such a partition itself.</summary>
    public bool AwaitsDefaultReturn { get; init; } = true;

    /// <summary>Whether it may be the framework's policy to wait for an unreachable task.</summary>
    public bool AllowsWaiting { get; init; }

    /// <summary>Whether the injected failure has hit nothing, which turns a passing verdict into an
    /// unclear one.</summary>
    public Func<bool> HasHitNothing { get; init; } = () => false;

    /// <summary>Whether the last judgement is final.</summary>
    public bool IsOver { get; private set; }

    public TimeSpan Elapsed => Now - _start;

    private TimeSpan Now => simulator.Observers.RealTime.Now;

    /// <summary>Whether the verdict waits for a scheduled event of an injected failure.</summary>
    public static bool IsAwaited(PlannedStep? step, TimeSpan horizon, Simulator simulator)
    {
        if (step?.At is not { } at || simulator.Clock.IsPaused)
        {
            return false;
        }

        return (at - simulator.Now).TotalSeconds / simulator.Clock.Speed <= horizon.TotalSeconds;
    }

    /// <summary>Excludes some of the time since the last poll from the framework's recovery
    /// time.</summary>
    public void Skip(TimeSpan span)
    {
        _start += span;
        _plannedSeenAt += span;
        _waitsSince += span;
        _deadline.Skip(span);
    }

    public Judgement Decide(Observation seen)
    {
        var awaited = TrackPlannedStep();
        var judgement = seen.Holds ? DecideMet(seen, awaited) : DecideUnmet(seen, awaited);
        var isDoubtPending = judgement.Verdict == Verdict.Unclear && !seen.Holds
            && !_deadline.IsOverdue;
        IsOver = judgement.Verdict != Verdict.Open && !isDoubtPending;
        return judgement;
    }

    /// <summary>Why the framework is not to blame if a wall-clock timeout, which also counts
    /// excused time, ends the wait now; null if it is to blame.</summary>
    public Doubt? FindExcuseAtTimeout(Judgement last)
    {
        var excused = _deadline.Excused;
        var wasNearlySteady = excused > TimeSpan.Zero && last.Problem is { EndsByItself: true };
        var isUsedUp = excused > Elapsed / 2 || wasNearlySteady;
        var hasEnded = last.Problem is { Kind: ProblemKind.ProcessEnded or ProblemKind.Left };
        return last.Verdict == Verdict.Open && isUsedUp && !hasEnded
            ? new Doubt(DoubtKind.TimeUsedUp, SpanText.Rough(excused))
            : last.Doubt;
    }

    private static Deadline StartDeadline(Limits limits, Simulator simulator) =>
        new(limits, simulator.Options.Design.CalmTime, simulator.Observers.RealTime);

    private PlannedStep? TrackPlannedStep()
    {
        if (Now >= _nextSearchAt)
        {
            _planned = simulator.Observers.Stories.FindPlannedStep();
            _nextSearchAt = Now + SearchInterval;
        }

        var timeLeft = (Horizon < HorizonMax ? Horizon : HorizonMax) - Elapsed;
        var isLeftToUser = !AwaitsDefaultReturn && _planned is { IsDefaultReturn: true };
        var isAwaited =
            !isLeftToUser && timeLeft >= TimeSpan.Zero && IsAwaited(_planned, timeLeft, simulator);

        // The calm time begins at the first poll after the step, so that a stall cannot use it up.
        if (isAwaited || _wasStepAwaited)
        {
            _plannedSeenAt = Now;
        }

        _wasStepAwaited = isAwaited;
        return isAwaited ? _planned : null;
    }

    private Judgement DecideMet(Observation seen, PlannedStep? awaited)
    {
        _wasLate |= _deadline.DecideMet().Verdict == Verdict.Weak;
        var hasJustEnded = Now - _plannedSeenAt < simulator.Options.Design.CalmTime;
        if (AwaitsEnd && hasJustEnded)
        {
            _deadline = StartDeadline(limits, simulator);
            var detail = awaited?.Text ?? "the calm time after its last step has not passed";
            return new(Verdict.Open, new(ProblemKind.FailureNotOver, "") { Detail = detail });
        }

        if (!_wasLate && HasHitNothing())
        {
            return new(Verdict.Unclear, Doubt: Doubt.NotInjected);
        }

        List<string> unverified = [.. seen.Unverified];
        if (_hasWaitedLong)
        {
            unverified.Add("that it replaces tasks which stay unreachable");
        }

        if (AwaitsEnd && _planned is { At: not null } tooLate)
        {
            unverified.Add(tooLate.Unverified);
        }

        var isWeak = _wasLate || _hasWaitedLong;
        return new(isWeak ? Verdict.Weak : Verdict.Pass) { Unverified = unverified };
    }

    private Judgement DecideUnmet(Observation seen, PlannedStep? awaited)
    {
        var mayWait = AllowsWaiting && seen.Problem is { Guess: Guess.ReplacesUnreachable };
        var awaitsReturn = mayWait && awaited is { IsReturn: true } && seen.Doubt is null;
        var doubt = awaitsReturn ? new Doubt(DoubtKind.MayWait, "until they return") : seen.Doubt;
        if (doubt is not null && (doubt.EndsByItself || awaited is not null))
        {
            _deadline.OnPlannedDelay();
        }

        var judgement = _deadline.DecideUnmet(seen.Problem, doubt);
        if (awaitsReturn)
        {
            _waitsSince ??= Now;
            _hasWaitedLong = Now - _waitsSince >= limits.Prompt;

            // The verdict stays open instead of unclear, since most frameworks will soon replace
            // the unreachable tasks.
            return new(Verdict.Open, seen.Problem);
        }

        var isStillWaiting = mayWait && judgement.Verdict == Verdict.Fail;
        return isStillWaiting ? judgement with { Verdict = Verdict.Weak } : judgement;
    }
}

/// <summary>The result of one poll of the cluster.</summary>
/// <param name="Holds">Whether the framework is steady, or another expectation is met.</param>
/// <param name="Problem">Why the framework is not steady; null if the expectation is not about
/// being steady.</param>
/// <param name="Doubt">Why the framework is not to blame for the problem; null if it is.</param>
internal sealed record Observation(bool Holds, Problem? Problem = null, Doubt? Doubt = null)
{
    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified { get; init; } = [];
}

/// <summary>The next scheduled event of an injected failure that is still in progress.</summary>
/// <param name="Text">Such as <c>S0 has yet to return</c>.</param>
/// <param name="At">When the step comes; null if it needs another action.</param>
internal sealed record PlannedStep(string Text, Instant? At)
{
    /// <summary>Whether the failure's scheduled event is an agent's return.</summary>
    public bool IsReturn { get; init; }

    /// <summary>Whether the scheduled event ends a partition for which the user gave no
    /// duration.</summary>
    public bool IsDefaultReturn { get; init; }

    public string Unverified => $"that it survives the end of the failure ({Text})";

    /// <returns>Null without a step.</returns>
    public static PlannedStep? Earliest(IEnumerable<PlannedStep?> steps) =>
        steps.OfType<PlannedStep>().MinBy(step => step.At?.Ticks ?? long.MaxValue);
}
