namespace MesosMock.Scenarios.Grading;

/// <summary>Plays the export of a story on a fresh mock that a person uses. So its verdict is the
/// one that the exported file gets.</summary>
internal static class LiveReplay
{
    public static LoadedScenario Read(PlayedScenario played) =>
        ScenarioReader.Read(CheckEntry.ReplayId, played.Body, ScenarioOverrides.None);

    /// <param name="played">The scenario, which starts the framework.</param>
    /// <param name="live">The mock.</param>
    /// <param name="process">The framework.</param>
    /// <param name="onAction">Gets the number of each action.</param>
    /// <param name="cancellationToken">Ends it with <see cref="Verdict.Skipped"/>.</param>
    public static async Task<(Verdict Verdict, string Sentence)> PlayAsync(
        PlayedScenario played,
        LiveChecks live,
        SchedulerProcess process,
        Action<long> onAction,
        CancellationToken cancellationToken)
    {
        var scenario = Read(played).Scenario!; // SchedulerHost has refused an invalid one
        var assumptions = scenario.Assumptions with { EndsAtFailure = true };
        var plan = new RunPlan(Command: null, Work: null)
        {
            StartFramework = new BorrowedProcess(process).Start,
            OnAction = (sequence, _) => onAction(sequence),
        };

        process.Keep(played);
        await using var runner = new ScenarioRunner(live.Server, live.Setup, plan, live.Time);
        var result = await runner.PlayAsync(
            scenario with { Assumptions = assumptions }, cancellationToken);
        process.Keep(played with { LastEntry = live.Server.Journal.Last });
        return cancellationToken.IsCancellationRequested
            ? (Verdict.Skipped, "it has no verdict")
            : Conclude(result);
    }

    private static (Verdict Verdict, string Sentence) Conclude(ScenarioResult result)
    {
        var verdict = result.HasFailure ? Verdict.Fail : result.Verdict;
        if (verdict == Verdict.Pass)
        {
            return (verdict, $"{result.Framework.Name} did all that the test expects");
        }

        if (result.Steps.FirstOrDefault(step => step.Verdict == verdict) is not { } step)
        {
            return (verdict, result.AbortReason ?? "");
        }

        var details = string.Join("; ", step.Details.Prepend(step.Text));
        return (verdict, step.Problem?.Text ?? step.Because ?? details);
    }
}
