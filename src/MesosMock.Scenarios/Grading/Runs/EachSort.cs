namespace MesosMock.Scenarios.Grading;

/// <summary>Reruns a check for each category of task that it has not yet targeted. The runs are
/// separate, since several failures in one would add up to a long backoff.</summary>
internal static class EachSort
{
    private const int RunsMax = 8;

    // Limits the reruns that find no target. If task names differ between runs, each would wait for
    // a task that never comes.
    private const int RunsInVainMax = 2;

    /// <returns>The worst result; the first in case of a tie.</returns>
    public static async Task<CheckResult> PlayAsync(
        ICheckPlayer player, Check check, FrameworkFacts facts)
    {
        var first = await player.PlayAsync(check, facts);
        if (!AppliesTo(check, facts))
        {
            return first;
        }

        if (!first.IsJudged || first.Verdict == Verdict.Fail)
        {
            return first.Verdict == Verdict.Fail ? NameHitSorts(first) : first;
        }

        // Several failures of one sort of job might exceed its retry limit.
        var sparesJobs = check.Needs.HasFlag(Needs.Service) || check.CausesBackoff;
        var sorts = facts.Seen.Sorts.Where(sort => !(sort.IsJob && sparesJobs)).ToList();
        List<CheckResult> results = [first];
        if (player is not FreshPlayer)
        {
            // No reruns on a shared mock, where their failures would add up to a long backoff.
            return Combine(results, sorts);
        }

        var learned = facts.LearnDesign(first);
        var runsInVain = 0;

        // Target long-running tasks first, since they are sure to be running.
        foreach (var sort in sorts.OrderBy(sort => sort.IsJob))
        {
            var hasRunsLeft = results.Count + runsInVain < RunsMax && runsInVain < RunsInVainMax;
            if (!hasRunsLeft || !FindMissed(sorts, results).Contains(sort))
            {
                continue;
            }

            var result = await player.PlayAsync(check, learned with { Victim = sort });
            result = result with { FirstSort = first };
            switch (result)
            {
                case { Verdict: Verdict.Fail }:
                    result = NameHitSorts(result);
                    return result with { Duration = DurationOf([.. results, result]) };
                case { IsJudged: true }:
                    results.Add(result);
                    break;
                default:
                    runsInVain++;
                    break;
            }
        }

        return Combine(results, sorts);
    }

    /// <summary>Whether to rerun a check for each task category. Not if it hits an agent of a batch
    /// framework, which may then have to redo a stage whose output was there.</summary>
    private static bool AppliesTo(Check check, FrameworkFacts facts)
    {
        var hitsAgent = check.Steps.Any(step => step.Uses(Template.Agent));
        var mayRedoWork = hitsAgent && facts.Kind == FrameworkKind.Batch;
        return check.HitsEachSort && facts.Seen.Sorts.Count > 1 && !mayRedoWork;
    }

    private static CheckResult NameHitSorts(CheckResult failed)
    {
        TaskSort[] hit = [.. failed.Played?.Framework.HitSorts ?? []];
        return hit is []
            ? failed
            : failed with { Sentence = $"{failed.Sentence}; the failure hit {List(hit)}" };
    }

    private static TaskSort[] FindMissed(List<TaskSort> sorts, List<CheckResult> results)
    {
        var hit = results.SelectMany(result => result.Played?.Framework.HitSorts ?? []);
        return [.. sorts.Except(hit)];
    }

    private static TimeSpan DurationOf(List<CheckResult> results) =>
        results.Aggregate(TimeSpan.Zero, (sum, result) => sum + result.Duration);

    private static CheckResult Combine(List<CheckResult> results, List<TaskSort> sorts)
    {
        var worst = results.OrderByDescending(result => Verdicts.RankOf(result.Verdict)).First();
        var missed = FindMissed(sorts, results);
        var unverified = results.SelectMany(result => result.Unverified).Distinct().ToList();
        if (missed is not [])
        {
            unverified.Add($"the same failure of {List(missed)}");
        }

        var sentence = worst.Outcome;
        if (missed.Length < sorts.Count)
        {
            sentence += $"; tried with {List(sorts.Except(missed))}";
        }

        return worst with
        {
            Duration = DurationOf(results),
            Outcome = sentence,
            Sentence = sentence + JudgementText.NotVerified(unverified),
            Judgement = worst.Judgement with
            {
                Unverified = unverified,
                Differences = Verdicts.Merge([.. results.SelectMany(DifferencesOf)]),
            },
        };
    }

    private static IReadOnlyList<Problem> DifferencesOf(CheckResult result) =>
        result.Judgement.Differences;

    private static string List(IEnumerable<TaskSort> sorts) =>
        JudgementText.List([.. sorts.Select(sort => sort.Text)]);
}
