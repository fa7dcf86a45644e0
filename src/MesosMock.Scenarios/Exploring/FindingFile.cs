namespace MesosMock.Scenarios.Exploring;

/// <summary>Writes a failed burst as a scenario file with as few steps as show the failure.
/// </summary>
internal static class FindingFile
{
    public static string Write(CheckResult result, FrameworkFacts facts, GradePlan plan)
    {
        var file = new CheckFile(result.Check, facts, plan) { IsSteady = true };
        var isJob = facts.Kind == FrameworkKind.Batch;

        // The liveness probe begins with a need, which only saves time.
        CheckStep[] steps =
        [
            .. isJob ? file.Opening : OpeningOfService(facts),
            .. result.Rule is { } rule ? [new($"never = 'lint({rule})'")] : (CheckStep[])[],
            .. file.OwnSteps.Skip(file.Opening.Count),
            .. result.HasRecovered || result.HasFailedLiveness ? file.Liveness.Skip(1) : [],
            .. result.Rule is null ? [] : file.WaitForLinter,
        ];
        var server = isJob ? GradeCluster.ForJobs(plan.Server) : plan.Server;
        var isByNumber = result.Played is { Framework.IsByNumber: true };
        var tables = (isJob ? LinesOf(facts.Seen.Job, isByNumber) : [])
            .Concat(GradeCluster.LinesOf(server));
        return $"seed = {plan.Server.Cluster.Seed}\n{CheckFile.Write(steps, file.Variables)}"
            + string.Concat(tables.Select(line => $"{line}\n"));
    }

    private static CheckStep[] OpeningOfService(FrameworkFacts facts) =>
    [
        .. facts.NeedsWork ? [CheckFile.Work] : (CheckStep[])[],
        new("wait = 'steady', within = '2m'"),
    ];

    private static IEnumerable<string> LinesOf(JobOutcome job, bool isByNumber) =>
    [
        "",
        "[job]",
        isByNumber ? $"finishes = {job.Finished.Count}" : $"finishes = [{NamesOf(job)}]",
        .. job.ExitCode is { } code ? [$"exit_code = {code}"] : (string[])[],
    ];

    private static string NamesOf(JobOutcome job) =>
        string.Join(", ", job.Finished.Select(task => TomlText.Quote(task.Name)));
}
