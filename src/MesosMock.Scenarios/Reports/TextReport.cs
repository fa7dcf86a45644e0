using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Reports;

/// <summary>The report of scenarios for a terminal.</summary>
internal static class TextReport
{
    public static IEnumerable<string> Begin(Scenario scenario) =>
        Wrap("", $"{scenario.Name} ({scenario.File}, seed {scenario.Server.Cluster.Seed})");

    /// <summary>The line of a step as soon as it has a verdict.</summary>
    public static IEnumerable<string> Progress(StepResult step) => Wrap(
        $"  {ScenarioResult.WordOf(step.Verdict),-6} {Watch.Text(step.Duration),8}  ",
        $"{step.Step.Number}. {step.Text}");

    /// <summary>All that is to say at the end of a scenario.</summary>
    /// <param name="result">What came of it.</param>
    /// <param name="again">The words of the command that repeats it; empty for none.</param>
    public static IEnumerable<string> End(ScenarioResult result, IReadOnlyList<string> again)
    {
        var lines = new List<string>();
        foreach (var step in result.Steps)
        {
            lines.AddRange(step.Verdict > Verdict.Pass
                ? ["", .. Explain(result, step)]
                : step.Details.SelectMany(note => Wrap($"  step {step.Step.Number}: ", note)));
        }

        if (result.AbortReason is { } trouble
            && !result.Steps.Any(step => step.Details.Contains(trouble)))
        {
            lines.AddRange(["", .. Wrap("BROKEN   ", trouble), .. Of(result.Evidence)]);
        }

        lines.AddRange(Of(result.Findings));
        var output = OutputOf(result.Framework.ExitCode, result.Output);
        if (result.Verdict != Verdict.Pass)
        {
            lines.AddRange([.. output, "", .. again.Count > 0 ? Again("", again) : []]);
        }
        else if (result.Framework.ExitCode is not (null or 0))
        {
            lines.AddRange(output);
        }

        return [.. lines, "", .. Wrap("", Summarize(result)), ""];
    }

    /// <summary>The last line after several scenarios.</summary>
    public static IEnumerable<string> Total(IReadOnlyList<ScenarioResult> results, int files) =>
        files == 1 ? [] : Wrap("", $"{files} scenarios: " + string.Join(", ", results
            .CountBy(result => result.Verdict)
            .OrderBy(count => count.Key)
            .Select(count => $"{count.Value} {ScenarioResult.WordOf(count.Key)}")
            .Concat(files > results.Count ? [$"{files - results.Count} not run"] : [])));

    /// <summary>Why a step did not pass, with its evidence.</summary>
    public static IEnumerable<string> Explain(ScenarioResult result, StepResult step) =>
    [
        .. Wrap(
            $"{ScenarioResult.WordOf(step.Verdict).ToUpperInvariant(),-9}",
            $"{result.Scenario.File}:{step.Step.Line}: step {step.Step.Number}: {step.Text}"),
        .. step.Because is { } because ? Wrap($"{Indent}because: ", because) : [],
        .. step.Details.SelectMany(detail => Wrap(Indent, detail)),
        .. Of(step.Evidence),
    ];

    /// <summary>The verdict, and what was learned of the framework.</summary>
    public static string Summarize(ScenarioResult result) =>
        $"{result.Scenario.Name}: {ScenarioResult.WordOf(result.Verdict)} after "
        + Watch.Text(result.Duration)
        + (result.Framework is { Level: { } level, Name: var name, Naming: var naming }
            ? $"; {name} kept {Counts.Of(level, "task")} running, compared by {naming}"
            : "");
}
