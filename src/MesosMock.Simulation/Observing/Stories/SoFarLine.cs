namespace MesosMock.Simulation.Stories;

/// <summary>
/// What people see of a story while a ratio or a fault keeps failing things. The judgement of one
/// poll then depends on the second: a pass between two failures, and unclear right after one. This
/// line counts instead, and names only a problem that lasts.
/// </summary>
/// <param name="Verdict">Open, or weak once a weakness was found.</param>
/// <param name="Summary">Such as <c>so far 120 of 123 recovered</c>; null to keep the usual one.
/// </param>
internal sealed record SoFarLine(Verdict Verdict, string? Summary)
{
    /// <param name="decision">The story's verdict at this moment.</param>
    /// <param name="facts">The facts behind it.</param>
    /// <param name="end">The story's count and weakness.</param>
    /// <param name="others">The failures of all stories; null unless some go on.</param>
    /// <returns>Null if the verdict of the moment is worth showing.</returns>
    public static SoFarLine? Find(
        StoryDecision decision, StoryFacts facts, StoryEnd end, OngoingFailures? others)
    {
        var verdict = decision.Judgement.Verdict;
        var goesOn = facts.Lasting is not null || (others is not null && facts.IsFollowed);
        if (!goesOn || facts.FrameworkEnd is not null || decision.HasMistake
            || verdict == Verdict.Fail || decision.Recovery.State == StoryState.Missed)
        {
            return null;
        }

        if (facts.Lasting is not null && end.DescribeWeakness() is { } weakness)
        {
            return new(Verdict.Weak, weakness);
        }

        var isBlamed = others is { Problem: not null, Doubt: null };
        if (verdict == Verdict.Weak || (isBlamed && decision.Outcome == StoryOutcome.Disturbed))
        {
            return null;
        }

        var isRoutine = facts.Problem is null or { EndsByItself: true }
            or { Damage: Damage.Lost or Damage.Twice };
        var hasOwnCount = facts.Lasting is not null && end.Failures.Count > 0;
        if (others is null || decision.AwaitsCall || !(isRoutine || hasOwnCount))
        {
            return new(Verdict.Open, Summary: null);
        }

        var count = end.Failures.Count > 0 ? $"so far {end.Failures.Summary}" : "no harm so far";
        return new(Verdict.Open, others switch
        {
            { Doubt: { IsOfRatio: false } doubt } => $"{count}; {JudgementText.ReasonOf(doubt)}",
            { Problem: { } problem, Doubt: null } => $"{count}; {JudgementText.Still(problem)}",
            _ => count,
        });
    }
}
