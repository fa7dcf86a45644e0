namespace MesosMock.Scenarios.Grading;

/// <summary>Makes the result of a played check: first its verdict, and then its sentence.</summary>
internal static class CheckResults
{
    public static CheckResult Of(
        Check check, CheckFile file, FrameworkFacts facts, ScenarioResult played)
    {
        var judged = new CheckVerdict(check, file, facts, played).Judge();
        var outcome = new CheckSentences(check, file, facts, played).Describe(judged);
        if (judged.Verdict is not (Verdict.Pass or Verdict.Weak))
        {
            return judged with { Sentence = outcome };
        }

        return judged with
        {
            Outcome = outcome,
            Sentence = outcome + JudgementText.NotVerified(judged.Unverified),
        };
    }

    /// <inheritdoc cref="CheckVerdict.JudgeBaseline"/>
    public static CheckResult OfBaseline(FrameworkFacts facts, ScenarioResult played)
    {
        var judged = CheckVerdict.JudgeBaseline(facts, played);
        return judged with { Sentence = CheckSentences.DescribeBaseline(judged, facts) };
    }

    /// <inheritdoc cref="CheckVerdict.JudgeFailedStart"/>
    public static CheckResult OfFailedStart(Check check, ScenarioResult start)
    {
        var judged = CheckVerdict.JudgeFailedStart(check, start);
        return judged with { Sentence = judged.Doubt!.Text }; // a failed start is a doubt
    }
}
