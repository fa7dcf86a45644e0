namespace MesosMock.Observing.Judging;

/// <summary>Adds up the time between the polls of a history, by how it counts for a
/// <see cref="Recovery"/>. What one poll has found holds until the next.</summary>
/// <param name="start">When the question began.</param>
internal sealed class RecoveryTimes(TimeSpan start)
{
    private TimeSpan? _polledAt;
    private ExcuseKind _excuse;
    private bool _isAgentAway;
    private bool _hasLackedWork;

    public TimeSpan Elapsed => _polledAt.GetValueOrDefault(start) - start;

    /// <summary>The time in which both the mock and the framework could run.</summary>
    public TimeSpan Ran { get; private set; }

    /// <summary>The time that counts towards the limits.</summary>
    public TimeSpan Counted { get; private set; }

    /// <summary>The time since the limits began in which the framework was not to blame.</summary>
    public TimeSpan Excused { get; private set; }

    /// <summary>The other time since the limits began in which it or the mock could not run.
    /// </summary>
    public TimeSpan Lost { get; private set; }

    /// <summary>The time after which a wait gives up even with an unclear verdict. Delays with a
    /// known end do not count.</summary>
    public TimeSpan SinceLastPlannedDelay { get; private set; }

    /// <summary>How long the framework has waited for the return of unreachable tasks.</summary>
    public TimeSpan Waited { get; private set; }

    /// <summary>The time in which both could run while an agent had yet to return.</summary>
    public TimeSpan RanInOutage { get; private set; }

    /// <summary>How long the mock or the framework stood still while an agent had yet to return.
    /// </summary>
    public TimeSpan StoodInOutage { get; private set; }

    /// <summary>Whether the framework has replaced missing work while an agent had yet to return.
    /// </summary>
    public bool HasRecoveredInOutage { get; private set; }

    public bool IsExcused => _excuse != ExcuseKind.None;

    /// <param name="poll">The next poll.</param>
    /// <param name="isAgentAway">Whether an agent's return is awaited from now on.</param>
    public void Advance(Poll poll, bool isAgentAway)
    {
        if (_polledAt is { } before)
        {
            Add(poll.At - before, poll);
        }

        if (poll.RestartsLimit)
        {
            Counted = TimeSpan.Zero;
        }

        _polledAt = poll.At;
        _isAgentAway = isAgentAway;
        HasRecoveredInOutage |= isAgentAway && _hasLackedWork && !poll.IsUnhealthy;
        _hasLackedWork |= poll.Problem is { Damage: Damage.Lost };
    }

    /// <summary>Keeps of the polls so far only what they tell about the failure.</summary>
    public void BeginQuestion()
    {
        if (_polledAt is { } before)
        {
            Add(start - before, new Poll(start));
        }

        if (HasRecoveredInOutage)
        {
            Waited = TimeSpan.Zero;
        }

        RestartLimit();
        Ran = TimeSpan.Zero;
        _polledAt = null;
        _excuse = ExcuseKind.None;
    }

    /// <summary>Says how the time until the next poll counts.</summary>
    public void Excuse(ExcuseKind excuse)
    {
        _excuse = excuse;
        if (excuse is ExcuseKind.PlannedDelay or ExcuseKind.WaitsForReturn)
        {
            SinceLastPlannedDelay = TimeSpan.Zero;
        }
    }

    /// <summary>The framework is steady, so its next problem has the whole time again.</summary>
    public void RestartLimit()
    {
        Counted = TimeSpan.Zero;
        Excused = TimeSpan.Zero;
        Lost = TimeSpan.Zero;
        SinceLastPlannedDelay = TimeSpan.Zero;
    }

    private void Add(TimeSpan span, Poll poll)
    {
        // A framework's wait for a processor becomes known later, and so may exceed the span.
        var ran = span - poll.Lost;
        Ran = Durations.Max(TimeSpan.Zero, Ran + ran);
        if (_excuse is ExcuseKind.None or ExcuseKind.Doubt)
        {
            SinceLastPlannedDelay += span;
        }

        if (IsExcused)
        {
            Excused += span;
        }
        else
        {
            Lost += poll.Lost;
            Counted = Durations.Max(TimeSpan.Zero, Counted + ran);
        }

        if (_excuse == ExcuseKind.WaitsForReturn)
        {
            Waited += ran;
        }

        if (_isAgentAway)
        {
            RanInOutage += ran;
            StoodInOutage += poll.Lost + poll.Stall;
        }
    }
}

/// <summary>Why some time does not count towards a framework's limits.</summary>
internal enum ExcuseKind
{
    None,

    /// <summary>The framework is not to blame, for a reason without a known end.</summary>
    Doubt,

    /// <summary>The framework is not to blame, for a reason with a known end.</summary>
    PlannedDelay,

    /// <summary>The framework may be waiting for a planned return of unreachable tasks.</summary>
    WaitsForReturn,
}
