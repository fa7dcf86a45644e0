namespace MesosMock.Scenarios.Running;

/// <summary>Decides the verdicts of a scenario and of its steps, as pure functions. The steps
/// choose the words afterwards.</summary>
internal static class StepVerdict
{
    /// <summary>A step that expects nothing has been carried out.</summary>
    public static Judgement Done { get; } = new(Verdict.Pass);

    public static Judgement OfMissedCrashPoint(Step step) =>
        step.IsOptional ? Done : Verdicts.NotApplicable;

    public static Judgement OfViolatedNever(Step step) => new(step.Otherwise);

    /// <param name="isForgotten">Whether the journal has dropped entries that the step
    /// needs.</param>
    /// <param name="unmatched">The selectors that have matched nothing, as clauses.</param>
    public static Judgement OfKeptNever(bool isForgotten, IReadOnlyList<string> unmatched) =>
        new(isForgotten ? Verdict.Unclear : Verdict.Pass) { Unverified = unmatched };

    public static Judgement OfUnmet(Step step, UnmetStep unmet)
    {
        // The framework is to blame for its exit, unless the doubt is final.
        var doubt = unmet is { IsDecidedByExit: true, Doubt.IsFinal: false } ? null : unmet.Doubt;
        if (unmet.EarlierHarm is { } harm)
        {
            return new(Verdict.Fail, harm, doubt);
        }

        var verdict = step.Verb switch
        {
            _ when unmet.IsForgotten => Verdict.Unclear,
            Verb.Expect when doubt is null => step.Otherwise,
            Verb.Need when !unmet.FollowsOpenRecovery => Verdict.NotApplicable,
            _ => Verdict.Unclear,
        };
        return new(verdict, unmet.Problem, doubt);
    }

    /// <summary>The framework may have reacted to a stall of the mock, as by a new SUBSCRIBE. A
    /// verdict on its recovery stands, since that excludes the stalled time.</summary>
    public static Weighed AfterStall(Judgement judgement, Circumstances stall)
    {
        var isOfRecovery = judgement.Problem is { Kind: not ProblemKind.Removed };
        return judgement.IsRemarkable && !isOfRecovery
            ? Verdicts.Weigh(judgement, stall)
            : new(judgement);
    }

    /// <summary>Ranks a step's verdict; a worse one has a higher rank. A question is a result, so
    /// a step that does not apply cannot hide it.</summary>
    public static int RankOf(Judgement judgement) => judgement switch
    {
        { Verdict: Verdict.Fail } => Verdicts.RankOf(Verdict.Fail) + 1,
        { IsAsked: true } => Verdicts.RankOf(Verdict.Fail),
        _ => Verdicts.RankOf(judgement.Verdict),
    };

    /// <summary>The worst verdict of the steps. An abort makes it at least unclear. It only asks if
    /// all steps could be carried out.</summary>
    public static Judgement OfScenario(IReadOnlyList<StepResult> steps, bool isAborted)
    {
        var least = isAborted ? Verdict.Unclear : Verdict.Pass;
        var judgements = steps.Select(step => step.Judgement).Append(new(least)).ToList();
        var verdict = judgements.OrderBy(RankOf).Last().Verdict;
        var isBroken = judgements.Exists(one => one.Verdict == Verdict.Unclear && !one.IsAsked);
        var asked = judgements.Where(one => one.IsAsked && !isBroken);
        return new(verdict)
        {
            Differences = Verdicts.Merge([.. asked.SelectMany(one => one.Differences)]),
            Unverified = [.. steps.SelectMany(step => step.Unverified).Distinct()],
        };
    }

    /// <summary>Adds clauses, unless the run may have ended before its failures.</summary>
    public static Judgement WithUnverified(Judgement judgement, IEnumerable<string> clauses) =>
        judgement.Verdict is Verdict.Pass or Verdict.Weak
            ? judgement with { Unverified = [.. judgement.Unverified, .. clauses] }
            : judgement;

    /// <summary>A replay whose steps neither cause nor await a failure has tested only the
    /// framework's start.</summary>
    public static Judgement OfReplay(Judgement judgement, bool leavesFailuresToChance) =>
        judgement.Verdict == Verdict.Pass && leavesFailuresToChance ? Verdicts.Broken : judgement;
}

/// <summary>What is known when a step stops waiting for its expression.</summary>
/// <param name="Problem">Why the framework was not steady; null unless the expression is just
/// <c>steady</c>.</param>
/// <param name="Doubt">Why the framework may not be to blame; null for no such reason.</param>
internal sealed record UnmetStep(Problem? Problem, Doubt? Doubt)
{
    public bool IsDecidedByExit { get; init; }

    /// <summary>Whether an earlier step has excused work that is still missing. The scenario then
    /// applies, and cannot tell whether the framework recovers.</summary>
    public bool FollowsOpenRecovery { get; init; }

    /// <summary>Whether the journal has dropped entries that the step needs.</summary>
    public bool IsForgotten { get; init; }

    /// <summary>The harm of an earlier action, after which this action has waited for its task in
    /// vain; null for none.</summary>
    public Problem? EarlierHarm { get; init; }
}
