using MesosMock.Simulation;

namespace MesosMock.Scenarios.Exploring;

/// <summary>Writes a failed burst as a scenario file with as few steps as show the failure.
/// </summary>
internal static class FindingFile
{
    public static string Write(CheckResult result, FrameworkFacts facts, GradePlan plan)
    {
        var file = new CheckFile(result.Check, facts, plan) { IsSteady = true };

        // The liveness probe begins with a need, which only saves time.
        CheckStep[] steps =
        [
            .. facts.NeedsWork ? [CheckFile.Work] : (CheckStep[])[],
            new("wait = 'steady', within = '2m'"),
            .. result.Rule is { } rule ? [new($"never = 'lint({rule})'")] : (CheckStep[])[],
            .. file.OwnSteps,
            .. result.HasRecovered || result.HasFailedLiveness ? file.Liveness.Skip(1) : [],
        ];
        var cluster = ClusterTables.LinesOf(new Cluster(plan.Server.Cluster, Instant.Epoch).View);
        return $"seed = {plan.Server.Cluster.Seed}\n{CheckFile.Write(steps, file.Variables)}"
            + string.Concat(cluster.Select(line => $"{line}\n"));
    }
}
