namespace MesosMock.Observing.Judging;

/// <summary>Makes the sentences of a verdict say which of several frameworks they are about.
/// </summary>
internal static class ProblemOwners
{
    public static Judgement Name(Judgement judgement) => judgement with
    {
        Problem = Name(judgement.Problem),
        Differences = [.. judgement.Differences.Select(Name).OfType<Problem>()],
    };

    public static Problem? Name(Problem? problem) => problem is null || IsInSentence(problem)
        ? problem
        : problem with { BeginsWithOwner = true };

    private static bool IsInSentence(Problem problem) => problem.Kind
        is ProblemKind.Left or ProblemKind.Removed or ProblemKind.NewId
        or ProblemKind.NotSubscribed or ProblemKind.StreamSilent or ProblemKind.Unanswered
        or ProblemKind.HealthyTaskKilled or ProblemKind.HealthyTaskCopied or ProblemKind.CallFlood
        or ProblemKind.OffersUnanswered or ProblemKind.FewerJobs or ProblemKind.JobAbandoned;
}
