namespace MesosMock.Simulation.Judging;

/// <summary>The real-time limits within which an expectation must be met.</summary>
/// <param name="Prompt">After this time the verdict is weak.</param>
/// <param name="Timeout">After this time the verdict is a failure.</param>
internal readonly record struct Limits(TimeSpan Prompt, TimeSpan Timeout)
{
    /// <summary>The time limits of a framework's recovery, extended by the time for which it must
    /// then stay healthy.</summary>
    public static Limits Of(FrameworkDesign design)
    {
        var timeout = design.Timeout ?? Steadiness.RecoveryTimeout;
        return new(Prompt: (timeout / 4) + design.CalmTime, Timeout: timeout + design.CalmTime);
    }
}

/// <summary>
/// Tracks the time limits of a <see cref="Recovery"/>. Limits are in real time, and time in which
/// the framework is not to blame does not count. A limit only expires at a poll that finds the
/// expectation unmet.
/// </summary>
internal sealed class Deadline(Limits limits, TimeSpan calmTime, RealTime time)
{
    private TimeSpan _start = time.Now;
    private TimeSpan _totalStarvedAtLastLook = time.Starved;
    private TimeSpan _starved;
    private TimeSpan _lookedAt = time.Now;
    private TimeSpan _excused;
    private TimeSpan _plannedUntil = time.Now;
    private bool _wasExcused;
    private bool _wasLate;

    public TimeSpan Elapsed => time.Now - _start;

    /// <summary>The part of <see cref="Elapsed"/> that does not count towards the framework's
    /// recovery limits.</summary>
    public TimeSpan Excused => _excused + _starved;

    /// <summary>Whether the wait for recovery has lasted twice its timeout, and so ends even with
    /// an unclear verdict.</summary>
    public bool IsOverdue => time.Now - _plannedUntil >= 2 * limits.Timeout;

    /// <summary>Notes that the time so far was a planned delay, which does not count towards giving
    /// up the wait for recovery.</summary>
    public void OnPlannedDelay() => _plannedUntil = time.Now;

    /// <inheritdoc cref="Recovery.Skip"/>
    public void Skip(TimeSpan span)
    {
        _start += span;
        _lookedAt += span;
        _plannedUntil += span;
    }

    /// <summary>The verdict on an expectation that is met now.</summary>
    public Judgement DecideMet()
    {
        TrackTime(doubt: null);
        return new(_wasLate ? Verdict.Weak : Verdict.Pass);
    }

    /// <summary>The verdict on an expectation that is not met now. It is unclear as long as the
    /// framework may not be to blame.</summary>
    /// <param name="problem">Why the expectation is not met; null if it is not about being
    /// steady.</param>
    /// <param name="doubt">The doubt that excuses the framework; null for none.</param>
    public Judgement DecideUnmet(Problem? problem, Doubt? doubt)
    {
        TrackTime(doubt);
        var counted = Elapsed - Excused;
        _wasLate = counted >= limits.Prompt;
        if (problem is { IsFinal: true })
        {
            return new(Verdict.Fail, problem);
        }

        if (doubt is not null)
        {
            return new(Verdict.Unclear, problem, doubt);
        }

        // A framework that recovers just before the timeout gets extra time to settle.
        var allowsLate = limits.Timeout > limits.Prompt;
        var settlingLimit = limits.Timeout + (2 * calmTime);
        var hasTimeToSettle = allowsLate && counted < settlingLimit;
        if (problem is { IsSettling: true } && hasTimeToSettle)
        {
            return new(Verdict.Open, problem);
        }

        if (counted >= limits.Timeout)
        {
            return new(Verdict.Fail, problem);
        }

        var isDelayedBySlowComputer = _starved > _excused;
        if (IsOverdue && isDelayedBySlowComputer)
        {
            return new(Verdict.Unclear, problem, Doubt.OfSlowComputer(_starved));
        }

        return new(Verdict.Open, problem);
    }

    /// <summary>Adds up the time since the last poll that does not count towards the recovery
    /// limits.</summary>
    private void TrackTime(Doubt? doubt)
    {
        if (_wasExcused)
        {
            _excused += time.Now - _lookedAt;
        }
        else
        {
            _starved += time.Starved - _totalStarvedAtLastLook;
        }

        _totalStarvedAtLastLook = time.Starved;
        _lookedAt = time.Now;
        _wasExcused = doubt is not null;
    }
}
