namespace MesosMock.Simulation.Judging;

/// <summary>How long something may take, in real time.</summary>
/// <param name="Prompt">After this it is weak.</param>
/// <param name="Timeout">After this it has failed.</param>
internal readonly record struct Limits(TimeSpan Prompt, TimeSpan Timeout)
{
    /// <summary>The limits of <c>grade</c>, plus the calm time that proves a recovery.</summary>
    public static Limits Usual => new(
        Prompt: (Steadiness.RecoveryTimeout / 4) + Steadiness.CalmTime,
        Timeout: Steadiness.RecoveryTimeout + Steadiness.CalmTime);
}

/// <summary>
/// Turns problems into a verdict, by the one rule for time: limits are real time, and time under a
/// doubt does not count. A limit only runs out at a look that finds it unmet.
/// </summary>
internal sealed class Deadline(Limits limits, RealTime time)
{
    private readonly TimeSpan _start = time.Now;
    private TimeSpan _totalStarvedAtLastLook = time.Starved;
    private TimeSpan _starved;
    private TimeSpan _lookedAt = time.Now;
    private TimeSpan _excused;
    private bool _wasExcused;
    private bool _wasLate;

    public TimeSpan Elapsed => time.Now - _start;

    /// <summary>Whether a wait has lasted so long that it ends, although it is unclear.</summary>
    public bool IsOverdue => Elapsed >= 2 * limits.Timeout;

    /// <summary>The verdict on what holds now.</summary>
    public Judgement DecideMet()
    {
        TrackTime(doubt: null);
        return new(_wasLate ? Verdict.Weak : Verdict.Pass);
    }

    /// <summary>The verdict on what does not hold now. It is unclear while a doubt lasts.</summary>
    /// <param name="problem">Why not; null if it is no question of being steady.</param>
    /// <param name="doubt">What excuses that; null for nothing.</param>
    public Judgement DecideUnmet(Problem? problem, Doubt? doubt)
    {
        TrackTime(doubt);
        var counted = Elapsed - _excused - _starved;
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
        var settlingLimit = limits.Timeout + (2 * Steadiness.CalmTime);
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
            var tooSlow = new Doubt(DoubtKind.TooSlow, SpanText.Rough(_starved));
            return new(Verdict.Unclear, problem, tooSlow);
        }

        return new(Verdict.Open, problem);
    }

    /// <summary>Adds up the time since the last look that does not count.</summary>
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
