namespace MesosMock.Scenarios.Exploring;

/// <summary>Writes a failing fault sequence as a scenario file with the fewest steps that show the
/// failure.</summary>
internal static class FindingFile
{
    public static string Write(CheckResult result, FrameworkFacts facts, GradePlan plan)
    {
        var file = new CheckFile(result.Check, facts, plan) { IsSteady = true };
        var steps = SelectSteps(result, facts, file, plan);

        // The scenario file learns the number of replicas, so that its tasks are as old as those of
        // the fault sequence.
        var design = facts.AddTo(plan.Design) with { Replicas = plan.Replicas };
        var server = GradeCluster.For(facts.Kind, plan.For(result.Check).Stating(design).Server);
        var tables = new List<string>();
        if (facts.Kind == FrameworkKind.Batch)
        {
            var isByNumber = result.Played is { Framework.IsByNumber: true };
            tables.AddRange(LinesOf(facts.Seen.Job, isByNumber));
        }

        tables.AddRange(GradeCluster.LinesOf(server));
        var head = $"seed = {plan.Server.Cluster.Seed}\n";
        if (facts.SubscribeTime > TimeSpan.Zero)
        {
            var limit = DurationText.Format(plan.Timeout + facts.SubscribeTime);
            head += $"subscribe_timeout = '{limit}'\n";
        }

        return head + file.ScenarioOf(steps).ToToml()
            + string.Concat(tables.Select(line => $"{line}\n"));
    }

    private static List<CheckStep> SelectSteps(
        CheckResult result, FrameworkFacts facts, CheckFile file, GradePlan plan)
    {
        var opening = facts.Kind == FrameworkKind.Batch ? file.Opening : OpeningOfService(facts);
        List<CheckStep> steps = [.. opening];
        var learnsNothing = facts.Seen.HasStatedHealth || plan.Replicas is not null;
        if (facts.Kind == FrameworkKind.Queue
            || (facts.Kind == FrameworkKind.Service && learnsNothing))
        {
            steps.AddRange(file.Opening);
        }

        if (result.Rule is not null)
        {
            steps.Add(CheckStep.Never($"lint({result.Rule})"));
        }

        var played = result.Played;
        CheckStep[] pinned =
            [.. PinnedTargets.Pin(file.Steps, played?.Steps ?? [], played?.Framework.Problem)];
        steps.AddRange(pinned[file.Opening.Count..file.OwnSteps.Count]);
        if (result.HasRecovered || result.HasFailedLiveness)
        {
            // Fail a task and expect recovery. Leave out the opening check for steady, which only
            // ends a hopeless run early.
            var probe = pinned.Skip(file.OwnSteps.Count).Take(file.Liveness.Count);
            steps.AddRange(probe.Skip(1));
        }

        if (result.Rule is not null)
        {
            steps.AddRange(file.WaitForLinter);
        }

        return steps;
    }

    private static CheckStep[] OpeningOfService(FrameworkFacts facts)
    {
        var waitForSteady = CheckStep.Wait(CheckStep.Steady, TimeSpan.FromMinutes(2));
        return facts.NeedsWork ? [CheckFile.Work, waitForSteady] : [waitForSteady];
    }

    private static List<string> LinesOf(JobOutcome job, bool isByNumber)
    {
        var finishes = isByNumber ? $"{job.Finished.Count}" : $"[{NamesOf(job)}]";
        List<string> lines = ["", "[job]", $"finishes = {finishes}"];
        if (job.ExitCode is { } code)
        {
            lines.Add($"exit_code = {code}");
        }

        return lines;
    }

    private static string NamesOf(JobOutcome job) =>
        string.Join(", ", job.Finished.Select(task => TomlText.Quote(task.Name)));
}
