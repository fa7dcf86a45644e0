namespace MesosMock.Scenarios.Grading;

/// <summary>Makes the result of a played check: first its verdict, and then its sentence.</summary>
internal static class CheckResults
{
    public static CheckResult Of(
        Check check, CheckFile file, FrameworkFacts facts, ScenarioResult played)
    {
        var ofFailedStart = CheckSentences.DoubtOfFailedStart(played);
        var judged = new CheckVerdict(check, file, facts, played).Judge(ofFailedStart);
        var outcome = new CheckSentences(check, file, facts, played).Describe(judged);
        if (judged.Verdict is not (Verdict.Pass or Verdict.Weak))
        {
            // Its outcome stays the whole sentence, also if a caller adds to that.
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
        var doubt = CheckSentences.DoubtOfFailedStart(start);
        return CheckVerdict.JudgeFailedStart(check, start, doubt) with { Sentence = doubt.Text };
    }
}
