namespace MesosMock.Observing.Stories;

/// <summary>The answer of <see cref="StoryVerdict"/>.</summary>
/// <param name="Judgement">The story's verdict.</param>
/// <param name="Recovery">The part of it that is about the recovery.</param>
internal sealed record StoryDecision(Judgement Judgement, StoryRecovery Recovery)
{
    /// <summary>Whether a lint finding or a lapse counts against the framework.</summary>
    public bool HasMistake { get; init; }

    /// <summary>Whether only a call that the linter waits for keeps the story open.</summary>
    public bool AwaitsCall { get; init; }

    /// <summary>The name in snapshots and in the control API, where a lint warning is
    /// <see cref="StoryOutcome.Failed"/>, too.</summary>
    public StoryOutcome Outcome => this switch
    {
        { HasMistake: true } => StoryOutcome.Failed,
        { AwaitsCall: true } => StoryOutcome.Open,
        _ => Recovery.Outcome,
    };
}

/// <summary>The verdict on a story's recovery, without the linter.</summary>
internal sealed record StoryRecovery(StoryState State, Judgement Judgement)
{
    /// <summary>Whether the framework is steady, and more of the failure is to come.</summary>
    public bool AwaitsFailure { get; init; }

    /// <summary>What a pass has not verified, apart from a planned step of the failure.</summary>
    public IReadOnlyList<string> Untested { get; init; } = [];

    public bool IsOver => !AwaitsFailure
        && State is StoryState.Recovered or StoryState.CopesWithRatio or StoryState.Unharmed;

    public StoryOutcome Outcome => State switch
    {
        _ when AwaitsFailure => StoryOutcome.Open,
        _ when Judgement.Verdict == Verdict.Fail => StoryOutcome.Failed,
        StoryState.Harmed => StoryOutcome.Disturbed,
        StoryState.Reacting or StoryState.RecoveredSoFar => StoryOutcome.Recovering,
        StoryState.Recovered or StoryState.CopesWithRatio => StoryOutcome.Recovered,
        StoryState.Unharmed => StoryOutcome.Unharmed,
        _ => StoryOutcome.Open,
    };
}

/// <summary>Which rule has decided the verdict on a story's recovery.</summary>
internal enum StoryState
{
    /// <summary>The failure has hit nothing.</summary>
    Missed,

    /// <summary>The framework is not to blame.</summary>
    Excused,

    /// <summary>The framework's problem is young, or ends by itself.</summary>
    Reacting,
    Harmed,
    CopesWithRatio,
    ExcusedAmidFailures,
    HarmedAmidFailures,
    UnharmedSoFar,
    Unharmed,

    /// <summary>The calm time is not over yet.</summary>
    RecoveredSoFar,

    /// <summary>The user's next action may have brought the recovery.</summary>
    Helped,
    Recovered,
}

/// <summary>What a story has seen of its failure and of the recovery.</summary>
/// <param name="Newest">The judgement of the newest poll.</param>
/// <param name="Problem">Its problem; null if only the calm time is missing.</param>
/// <param name="WorstPass">The worst of the judge's passes; open before the first.</param>
/// <param name="Miss">The doubt that applies if the failure has hit nothing.</param>
internal sealed record StoryFacts(
    Judgement Newest, Problem? Problem, Judgement WorstPass, Doubt Miss)
{
    /// <summary>Whether more polls will follow.</summary>
    public bool IsFollowed { get; init; }

    public bool HasFramework { get; init; }

    /// <summary>Null unless the framework has left or exited, and no other is subscribed.</summary>
    public FrameworkEnd? FrameworkEnd { get; init; }

    /// <summary>The step of the failure before which the framework ended; null for none.</summary>
    public PlannedStep? Missed { get; init; }

    public bool IsUnfired { get; init; }

    public bool HasHitNothing { get; init; }

    public bool IsWindowAhead { get; init; }

    public bool IsNoticed { get; init; }

    /// <summary>The length of an outage that was shortened; null for none.</summary>
    public TimeSpan? FullOutage { get; init; }

    /// <summary>The fault or the ratio that goes on; null for none.</summary>
    public Doubt? Lasting { get; init; }

    /// <summary>The next step of the failure; null for none.</summary>
    public PlannedStep? Planned { get; init; }

    /// <summary>The real time for which the framework must still stay steady.</summary>
    public TimeSpan CalmLeft { get; init; }

    /// <summary>The time until that step; null if it is not known.</summary>
    public TimeSpan? PlannedDelay { get; init; }

    public bool HasCountedFailures { get; init; }

    /// <summary>Whether some failures of a ratio or a task rule are over, and none is
    /// overdue.</summary>
    public bool CopesWithRatio { get; init; }

    /// <summary>The real time for which the framework was to blame for its newest
    /// problem.</summary>
    public TimeSpan BlamedFor { get; init; }

    /// <summary>Whether the framework had a problem, and has ended it.</summary>
    public bool HasEndedProblem { get; init; }

    public bool IsRecoveryFirm { get; init; }

    /// <summary>A problem that had lasted too long for a pass when the next action came; null for
    /// none.</summary>
    public LastingProblem? LeftToNextAction { get; init; }

    /// <summary>Whether a further poll may still find something new.</summary>
    public bool IsWatched => IsFollowed && FrameworkEnd is null;

    public bool IsDead =>
        Newest.Doubt is null && Problem is ({ Damage: Damage.Dead } or { IsFinal: true });
}
