namespace MesosMock.Observing.Judging;

/// <summary>What the judges need to know about the failures that actions have injected.</summary>
internal interface IInjectedFailures
{
    /// <summary>Whether no action has changed the cluster yet.</summary>
    bool IsEmpty { get; }

    /// <summary>Whether a failure still waits for its verdict.</summary>
    bool IsFollowing { get; }

    FailureState State { get; }

    /// <summary>How often a failure has taken a later step, such as an agent's return. Read
    /// <see cref="State"/> first.</summary>
    long Steps { get; }

    /// <summary>The differences of the stories after a journal entry.</summary>
    IEnumerable<Problem> FindDifferences(long after);

    /// <summary>The work done twice that has failed a story after a journal entry; null for none.
    /// No later recovery takes it back.</summary>
    Problem? FindWorkDoneTwice(long after);
}

/// <summary>How far the injected failures have got. A failure is named by the journal entry of its
/// action, and 0 stands for none.</summary>
internal sealed record FailureState
{
    public static FailureState None { get; } = new();

    /// <summary>The next step of any failure that is not over; null for none.</summary>
    public PlannedStep? Planned { get; init; }

    public long First { get; init; }

    public long Newest { get; init; }

    /// <summary>The newest failure that has hit a target.</summary>
    public long NewestHit { get; init; }

    /// <summary>The newest failure that is known to have reached a framework.</summary>
    public long NewestNoticed { get; init; }

    /// <summary>The newest failure that has caused a message to a framework, even if it has hit
    /// none of its tasks.</summary>
    public long NewestTold { get; init; }

    /// <summary>Why the newest failure has tested nothing, if it has not.</summary>
    public Doubt Miss { get; init; } = Doubt.NotInjected;

    /// <summary>Why the newest failure of an action has tested nothing; null if it has hit a
    /// target, and without one.</summary>
    public Doubt? MissOfAction { get; init; }

    /// <summary>The newest failure whose outage was shortened.</summary>
    public long NewestShortened { get; init; }

    /// <summary>The time that the shortened outage would have taken.</summary>
    public TimeSpan FullOutage { get; init; }

    /// <summary>Whether failures were injected after a journal entry, and none of them has hit a
    /// target.</summary>
    public bool HasOnlyMissed(long entry) => Newest > entry && NewestHit <= entry;
}

/// <summary>The next scheduled event of an injected failure that is still in progress.</summary>
/// <param name="Text">Such as <c>S0 has yet to return</c>.</param>
/// <param name="At">When the step comes; null if it needs another action.</param>
internal sealed record PlannedStep(string Text, Instant? At)
{
    /// <summary>The words before a countdown, such as <c>S0 returns</c>.</summary>
    public string Coming { get; init; } = "";

    /// <summary>When that comes, if it is an earlier part of the step; else null.</summary>
    public Instant? ComesAt { get; init; }

    /// <summary>The step as a noun, such as <c>the return of S0</c>.</summary>
    public string Name { get; init; } = "the end of the failure";

    /// <summary>The kind of active change that ends with the step; null for none.</summary>
    public ActiveChangeKind? Change { get; init; }

    /// <summary>How many agents have yet to return, if the step is the return of the first.
    /// </summary>
    public int ReturningAgents { get; init; }

    /// <summary>Whether the master marks agents as unreachable at the step.</summary>
    public bool IsDetection { get; init; }

    public bool IsReturn => ReturningAgents > 0;

    /// <summary>Whether the step comes when the reason not to judge the framework ends.</summary>
    public bool Ends(Doubt doubt) => doubt.Kind switch
    {
        DoubtKind.NoLeader => ComesAt is not null,
        DoubtKind.NotDetected => IsDetection,
        _ => false,
    };

    /// <summary>Whether the scheduled event ends a partition for which the user gave no
    /// duration.</summary>
    public bool IsDefaultReturn { get; init; }

    public string Unverified => $"that it survives the end of the failure ({Text})";

    /// <returns>Null without a step.</returns>
    public static PlannedStep? Earliest(IEnumerable<PlannedStep?> steps) =>
        steps.OfType<PlannedStep>().MinBy(step => step.At?.Ticks ?? long.MaxValue);

    /// <summary>Such as <c>S0 returns in 0:41</c>, in simulated time.</summary>
    public string Describe(Instant now) =>
        (ComesAt ?? At) is { } at ? $"{Coming} in {SpanText.Countdown(at - now)}" : Text;

    /// <summary>The real time until the step; null if it needs another action, or the cluster's
    /// time stands still.</summary>
    public TimeSpan? FindDelay(IClusterFacts cluster)
    {
        if (At is not { } at || cluster.Clock.IsPaused)
        {
            return null;
        }

        // A far step at a low speed would overflow a TimeSpan.
        var seconds = (at - cluster.Now).TotalSeconds / cluster.Clock.Speed;
        return TimeSpan.FromSeconds(Math.Min(seconds, Limits.None.TotalSeconds));
    }
}
