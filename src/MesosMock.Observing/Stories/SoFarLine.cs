namespace MesosMock.Observing.Stories;

/// <summary>
/// What people see of a story while a ratio or a fault keeps failing things. The judgement of one
/// poll then depends on the second: a pass between two failures, and unclear right after one. This
/// line counts instead, and names only a problem that lasts.
/// </summary>
/// <param name="Verdict">Open; weak or unclear once a difference was found.</param>
/// <param name="Summary">Such as <c>so far 123 tasks hit, 120 recovered</c>; null to keep the
/// usual one.</param>
internal sealed record SoFarLine(Verdict Verdict, string? Summary)
{
    /// <summary>Whether the framework is to blame for a problem that lasts.</summary>
    public bool IsBlamed { get; private init; }

    /// <param name="decision">The story's verdict at this moment.</param>
    /// <param name="facts">The facts behind it.</param>
    /// <param name="end">The story's count.</param>
    /// <param name="difference">How the framework differs from before; null for none.</param>
    /// <param name="others">The failures of all stories; null unless some go on.</param>
    /// <returns>Null if the verdict of the moment is worth showing.</returns>
    public static SoFarLine? Find(
        StoryDecision decision,
        StoryFacts facts,
        StoryEnd end,
        string? difference,
        OngoingFailures? others)
    {
        var verdict = decision.Judgement.Verdict;
        var hasOnlyMistake = decision.HasMistake && facts.Problem is null;
        if (facts.FrameworkEnd is not null || hasOnlyMistake || verdict == Verdict.Fail
            || decision.Recovery.State == StoryState.Missed)
        {
            return null;
        }

        var isBlamed = decision.Recovery.Outcome == StoryOutcome.Disturbed
            && others is null or { Problem: not null, Doubt: null };
        var goesOn = facts.Lasting is not null || (others is not null && facts.IsFollowed);
        if (goesOn && end.HasCountedFailures && difference is not null)
        {
            // A problem that runs towards a failure matters more than the difference.
            var worse = isBlamed && facts.Problem is { AtWorst: null } problem ? problem : null;
            var text = worse is null ? difference : JudgementText.Still(worse);
            var mild = end.Difference is { IsOnlySlow: false } ? Verdict.Unclear : Verdict.Weak;
            return new(mild, text) { IsBlamed = isBlamed };
        }

        if (!goesOn || decision.Judgement.IsRemarkable || isBlamed)
        {
            return null;
        }

        return new(Verdict.Open, decision.AwaitsCall ? null : Count(facts, end.Failures, others));
    }

    /// <returns>Null if the usual line says more.</returns>
    private static string? Count(StoryFacts facts, FailureCount failures, OngoingFailures? others)
    {
        var isRoutine = facts.Problem is null or { EndsByItself: true }
            or { Damage: Damage.Lost or Damage.Twice };
        var hasOwnCount = facts.Lasting is not null && failures.Count > 0;
        if (others is null || !(isRoutine || hasOwnCount))
        {
            return null;
        }

        var count = failures.SoFar;
        var awaitsOnlyCalm = facts is { Lasting: null, Planned: not { At: not null } };
        return others switch
        {
            { Doubt: { IsOfRatio: false } doubt } => $"{count}; {JudgementText.SummaryOf(doubt)}",
            { Problem: { } problem, Doubt: null } => $"{count}; {JudgementText.Still(problem)}",
            _ when awaitsOnlyCalm => $"{count}; other failures go on",
            _ => count,
        };
    }
}
