namespace MesosMock.Observing.Stories;

/// <summary>Decides the verdict of a story, as a pure function. <see cref="StoryEnd"/> gathers the
/// facts, and <see cref="StoryEndText"/> chooses the words afterwards.</summary>
internal static class StoryVerdict
{
    /// <summary>A problem up to this age is only the framework's usual delay in reacting.</summary>
    public static readonly TimeSpan UsualDelay = TimeSpan.FromSeconds(3);

    /// <param name="facts">The failure, and the recovery from it.</param>
    /// <param name="circumstances">The framework's mistakes during the story.</param>
    /// <param name="owed">The call that the linter still waits for; null for none.</param>
    public static StoryDecision Decide(
        StoryFacts facts, Circumstances circumstances, Owed? owed)
    {
        var recovery = DecideRecovery(facts);
        if (circumstances.HasMistake)
        {
            var weighed = Verdicts.Weigh(recovery.Judgement, circumstances);

            // Weak means recovered, so a warning settles nothing while a problem lasts.
            var isOpen = facts is { IsFollowed: true, Problem: not null }
                && (facts.Lasting is not null || facts.Newest.Doubt is null);
            var isWeak = weighed.Judgement.Verdict == Verdict.Weak;
            var judgement = isWeak && isOpen ? recovery.Judgement : weighed.Judgement;
            return new(judgement, recovery) { HasMistake = true };
        }

        // A warning would change no question.
        return owed is not null && recovery.IsOver && (owed.IsError || !recovery.Judgement.IsAsked)
            ? new(Verdicts.Open, recovery) { AwaitsCall = true }
            : new(recovery.Judgement, recovery);
    }

    /// <summary>The verdict that people see. A story that only waits for the next step of its
    /// failure is open, not unclear.</summary>
    public static Verdict ShownFor(Judgement judgement) => judgement.Doubt switch
    {
        { EndsByItself: true } or { Kind: DoubtKind.NotDetected } => Verdict.Open,
        { Kind: DoubtKind.NoLeader, EndLine: null } => Verdict.Open,
        _ => judgement.Verdict,
    };

    private static StoryRecovery DecideRecovery(StoryFacts facts)
    {
        // A framework's death counts even if the action hit no task, since the loss of an empty
        // agent may crash it.
        var wasHarmless = facts.HasHitNothing && !facts.IsDead;
        var awaitsWindow = facts.IsWindowAhead && facts.Problem is null;
        if (facts.IsUnfired || wasHarmless || awaitsWindow)
        {
            return new(StoryState.Missed, Unclear(facts.Miss));
        }

        if (facts.Lasting is { } lasting && DecideAmidFailures(facts, lasting) is { } amid)
        {
            return amid;
        }

        if (facts.Newest.Doubt is { } doubt)
        {
            return new(StoryState.Excused, Unclear(doubt, facts.Problem));
        }

        if (facts.Problem is { } problem)
        {
            var isUsual = problem.EndsByItself || facts.BlamedFor < UsualDelay;
            return new(isUsual ? StoryState.Reacting : StoryState.Harmed, facts.Newest);
        }

        if (facts is { HasFramework: true, FrameworkEnd.IsAllowed: false, Missed: { } missed })
        {
            return new(StoryState.Excused, Unclear(new(DoubtKind.NoFramework, missed.Name)));
        }

        return facts.HasFramework
            ? WithRestOfFailure(DecideSteady(facts), facts)
            : new(StoryState.Excused, Unclear(Doubt.NoFramework));
    }

    /// <summary>While a fault or a ratio keeps hitting, one poll says little.</summary>
    /// <returns>Null if the newest poll decides all the same.</returns>
    private static StoryRecovery? DecideAmidFailures(StoryFacts facts, Doubt lasting)
    {
        var isProblemLasting = facts.BlamedFor >= LastingProblem.LengthMin;
        if (facts.Newest.Verdict == Verdict.Fail || (facts.IsDead && isProblemLasting))
        {
            return null;
        }

        var obstacle = facts.Newest.Doubt is { Kind: DoubtKind.NoRoom or DoubtKind.NoOffers } doubt
            ? doubt
            : null;
        var isUsual = facts.Problem is null or { EndsByItself: true } or { Damage: Damage.Lost };
        if (facts.CopesWithRatio && isUsual && obstacle is null && !isProblemLasting)
        {
            // A ratio goes on for ever, so its verdict is about the failures that are over.
            var passed = facts.WorstPass.HasRecovered ? facts.WorstPass : new(Verdict.Pass);
            return new(StoryState.CopesWithRatio, passed);
        }

        if (!facts.HasCountedFailures || facts.FrameworkEnd is not null)
        {
            return null;
        }

        // A lack of free resources or offers explains the missing recovery better than the ongoing
        // fault or ratio does.
        return facts.Problem is not null && isProblemLasting
            ? new(StoryState.HarmedAmidFailures, facts.Newest)
            : new(StoryState.ExcusedAmidFailures, Unclear(obstacle ?? lasting, facts.Problem));
    }

    private static StoryRecovery DecideSteady(StoryFacts facts) => facts switch
    {
        { HasEndedProblem: false, IsWatched: true } =>
            new(StoryState.UnharmedSoFar, Verdicts.Open),
        { HasEndedProblem: false } => new(StoryState.Unharmed, facts.WorstPass),
        { IsRecoveryFirm: false } => new(StoryState.RecoveredSoFar, Verdicts.Open),

        // If the framework's problem had lasted long, the user's next action may have fixed it,
        // rather than the framework.
        { LeftToNextAction: not null } => new(StoryState.Helped, Unclear(Doubt.NextAction)),
        _ => new(StoryState.Recovered, facts.WorstPass),
    };

    private static StoryRecovery WithRestOfFailure(StoryRecovery steady, StoryFacts facts)
    {
        var isPass = steady.Judgement.HasRecovered;
        var isStepNear = facts.PlannedDelay <= RecoveryQuestion.HorizonMax;
        var hasMoreToSee = facts.Lasting is not null || (isPass && isStepNear);
        if (hasMoreToSee && facts.FrameworkEnd is null)
        {
            var open = Verdicts.Open with { Differences = steady.Judgement.Differences };
            return steady with { Judgement = open, AwaitsFailure = true };
        }

        if (!isPass)
        {
            return steady;
        }

        var passed = Verdicts.WithUntested(steady.Judgement, facts.IsNoticed, facts.FullOutage);
        if (facts.Missed is { } missed)
        {
            passed = Verdicts.With(passed, JudgementText.EndedBefore(missed));
            return steady with { Judgement = passed, Untested = passed.Unverified };
        }

        return steady with
        {
            Judgement = Verdicts.WithUnseen(passed, facts.Planned),
            Untested = passed.Unverified,
        };
    }

    private static Judgement Unclear(Doubt doubt, Problem? problem = null) =>
        new(Verdict.Unclear, problem, doubt);
}
