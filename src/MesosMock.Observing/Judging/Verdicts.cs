namespace MesosMock.Observing.Judging;

/// <summary>How verdicts combine with each other, with the linter, and with outside causes.
/// </summary>
internal static class Verdicts
{
    // The verdicts from best to worst. Fail ranks worse even than a verdict that ended the test
    // early.
    private static readonly Verdict[] BestFirst =
    [
        Verdict.Skipped, Verdict.Pass, Verdict.Weak, Verdict.Open, Verdict.Unclear,
        Verdict.NotApplicable, Verdict.Fail,
    ];

    /// <summary>The framework has recovered, and has no difference.</summary>
    public static Judgement Passed { get; } = new(Verdict.Pass);

    /// <summary>There is no verdict yet.</summary>
    public static Judgement Open { get; } = new(Verdict.Open);

    /// <summary>The test was cancelled, or never reached.</summary>
    public static Judgement Skipped { get; } = new(Verdict.Skipped);

    /// <summary>The test needs something that the framework or the cluster lacks.</summary>
    public static Judgement NotApplicable { get; } = new(Verdict.NotApplicable);

    /// <summary>The test could not be carried out, so it says nothing about the
    /// framework.</summary>
    public static Judgement Broken { get; } = new(Verdict.Unclear);

    /// <summary>A user's test finds that its framework has exited, or has never
    /// subscribed.</summary>
    public static Judgement OfAbsentFramework { get; } = new(Verdict.Fail);

    /// <summary>Ranks a verdict; a worse verdict has a higher rank.</summary>
    public static int RankOf(Verdict verdict) => Array.IndexOf(BestFirst, verdict);

    public static Verdict Worst(params IEnumerable<Verdict> verdicts) => verdicts.MaxBy(RankOf);

    /// <summary>The judgement on the framework that does worst; a pass if there are no
    /// judgements.</summary>
    public static Judgement Worst(IReadOnlyList<Judgement> judgements)
    {
        var worst = judgements.MaxBy(RankOf) ?? new(Verdict.Pass);
        var unverified = judgements.SelectMany(judgement => judgement.Unverified);
        var differences = judgements.SelectMany(judgement => judgement.Differences);
        return worst with
        {
            Unverified = [.. unverified.Distinct()],
            Differences = Merge([.. worst.Differences, .. differences]),
        };
    }

    /// <summary>
    /// Combines a judgement with all else that counts. A mistake counts even if the framework has
    /// recovered or was excused. A cause outside the test makes the verdict unclear, but hides no
    /// crash and no lint error.
    /// </summary>
    public static Weighed Weigh(Judgement judgement, Circumstances circumstances)
    {
        // A mistake may be the framework's answer to a state that it cannot know.
        if (judgement.Doubt is { Kind: DoubtKind.MissingCapability })
        {
            return new(judgement);
        }

        var hasError = circumstances.HasLapse || circumstances.Finding == Severity.Error;
        if (circumstances.HasMistake)
        {
            var fails = hasError || judgement.Verdict == Verdict.Fail;
            var problem = judgement.Doubt is null ? judgement.Problem : null;
            var isAsked = problem is null && judgement.Difference is { IsOnlySlow: false };
            var mild = isAsked ? Verdict.Unclear : Verdict.Weak;
            judgement = new(fails ? Verdict.Fail : mild, problem)
            {
                Differences = judgement.Differences,
            };
        }

        var doubt = judgement.Verdict switch
        {
            _ when circumstances.HasCrashed => null,
            Verdict.Skipped => null,
            Verdict.Pass => circumstances.Help,
            _ when hasError || circumstances.HasLintError => null,
            _ => circumstances.Disturbance,
        };
        return doubt is null
            ? new(judgement)
            : new(judgement with { Verdict = Verdict.Unclear, Doubt = doubt }, doubt);
    }

    /// <summary>The verdict on a test's wait that has ended unmet.</summary>
    /// <param name="doubt">Why the framework is not to blame; null if it is.</param>
    public static Judgement OfUnmetWait(Doubt? doubt) =>
        new(doubt is null ? Verdict.Fail : Verdict.Unclear, Doubt: doubt);

    /// <summary>Adds to a pass what its failure has not tested.</summary>
    /// <param name="pass">The pass.</param>
    /// <param name="isNoticed">Whether the failure has reached the framework.</param>
    /// <param name="fullOutage">The length of an outage that was shortened; null for none.</param>
    public static Judgement WithUntested(Judgement pass, bool isNoticed, TimeSpan? fullOutage)
    {
        pass = isNoticed ? pass : With(pass, JudgementText.Noticed);
        return fullOutage is { } length ? With(pass, JudgementText.FullOutage(length)) : pass;
    }

    /// <summary>Adds to a pass that it has come before a planned step of its failure.</summary>
    public static Judgement WithUnseen(Judgement pass, PlannedStep? planned) =>
        planned is { At: not null } ? With(pass, planned.Unverified) : pass;

    /// <summary>The judgement on the framework's health before a failure. If the user's health
    /// condition does not hold then, nothing is tested.</summary>
    public static Judgement OfPrecondition(Judgement judgement) =>
        judgement is { Verdict: Verdict.Fail, Problem: { IsOfStatedHealth: true } problem }
            ? new(Verdict.Unclear, problem, new Doubt(DoubtKind.UnhealthyBefore, problem.Detail))
            : judgement;

    /// <summary>No key of <c>[framework]</c> applies to a bystander, so its verdict names none.
    /// </summary>
    public static Judgement WithoutGuesses(Judgement judgement) => judgement with
    {
        Problem = judgement.Problem is { } problem ? problem with { Guess = Guess.None } : null,
        Differences = [.. judgement.Differences.Select(one => one with { Question = null })],
    };

    /// <summary>A recovery as it would count without its differences.</summary>
    public static Judgement WithoutDifferences(Judgement recovered) => recovered.Difference is null
        ? recovered
        : recovered with { Verdict = Verdict.Pass, Differences = [] };

    /// <summary>The framework has recovered so far, and its verdict waits for something.</summary>
    public static Judgement Postpone(Judgement recovered, Problem wait) =>
        new(Verdict.Open, wait) { Differences = recovered.Differences };

    /// <summary>A recovery that was too slow for a pass.</summary>
    public static Judgement Weaken(Judgement pass) =>
        pass.IsAsked ? pass : pass with { Verdict = Verdict.Weak };

    /// <summary>The verdict on a framework that has recovered, with further differences. Doubt is
    /// no success: each one that is not only slow makes it unclear.</summary>
    public static Judgement WithDifferences(Judgement pass, IEnumerable<Problem> differences)
    {
        var all = Merge([.. pass.Differences, .. differences]);
        var verdict = all switch
        {
            [] => pass.Verdict,
            [{ IsOnlySlow: true }, ..] => Verdict.Weak,
            _ => Verdict.Unclear,
        };

        return pass with { Verdict = verdict, Differences = all };
    }

    /// <summary>Keeps the first of equal differences, and puts the slow ones last. A task that was
    /// replaced late ends the question why its app lacks one.</summary>
    public static List<Problem> Merge(IReadOnlyList<Problem> differences) =>
    [
        .. differences
            .Where(one => one is not { IsOfNumber: true, Damage: Damage.Lost } || !differences.Any(
                late => late.Kind == ProblemKind.ReplacedLate && late.App == one.App))
            .DistinctBy(one => (one.Framework, one.Kind, one.App))
            .OrderBy(one => one.IsOnlySlow),
    ];

    /// <summary>A framework that was away before a failure may stay away, as when its user has
    /// stopped it.</summary>
    public static Judgement OfEarlierAbsence(Problem absence) =>
        new(Verdict.Unclear, absence, Doubt.OfEarlierAbsence(absence.Framework));

    /// <summary>A failure has hit a framework that was not there to answer it.</summary>
    public static Judgement OfUntested(string framework) =>
        new(Verdict.Unclear, Doubt: Doubt.OfUntested(framework));

    public static Judgement With(Judgement pass, string unverified) =>
        pass with { Unverified = [.. pass.Unverified, unverified] };

    private static (int Verdict, bool IsAsked, bool IsHarmed) RankOf(Judgement judgement)
    {
        // One framework's unclear verdict must not hide another's problem that is about to become a
        // failure.
        var isFailing = judgement is { Verdict: Verdict.Open, Problem.EndsByItself: false };
        var rank = judgement.IsAsked ? RankOf(Verdict.Weak) : RankOf(judgement.Verdict);
        var harm = judgement.Difference ?? judgement.Problem;
        var isHarmed = harm is { Kind: not ProblemKind.RecentChange };

        return (isFailing ? RankOf(Verdict.Unclear) + 1 : rank, judgement.IsAsked, isHarmed);
    }
}
