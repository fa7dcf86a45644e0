using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Reports;

/// <summary>Formats scenario results for a terminal.</summary>
internal static class TextReport
{
    public static IEnumerable<string> Begin(Scenario scenario) =>
        Wrap("", $"{scenario.Name} ({scenario.File}, seed {scenario.Server.Cluster.Seed})");

    /// <summary>The progress line printed as soon as a scenario step has a verdict.</summary>
    public static IEnumerable<string> Progress(StepResult step) => Wrap(
        $"  {step.Word,-7}{Watch.Text(step.Duration),8}  ",
        $"{step.Step.Number}. {step.Text}");

    /// <summary>The line between a run that does not count and the next attempt.</summary>
    public static IEnumerable<string> Miss(ScenarioResult result) =>
        Wrap("", result.Scenario.Attempts.DescribeMiss(result.Miss ?? ""));

    /// <summary>The summary at the end of a scenario.</summary>
    /// <param name="result">The scenario's result.</param>
    /// <param name="again">The command that repeats the scenario; null for none.</param>
    public static IEnumerable<string> End(ScenarioResult result, PrintedCommand? again)
    {
        var lines = new List<string>();
        foreach (var step in result.Steps)
        {
            if (step.Verdict > Verdict.Pass)
            {
                lines.AddRange(["", .. Explain(result, step)]);
            }
            else
            {
                var start = $"  step {step.Step.Number}: ";
                lines.AddRange(step.Details.SelectMany(note => Wrap(start, note)));
            }
        }

        if (result.AbortReason is { } reason && !result.Steps.Any(step => step.IsAborted))
        {
            lines.AddRange(["", .. Wrap("BROKEN   ", reason), .. FormatEvidence(result.Evidence)]);
        }

        lines.AddRange(FormatFindings(result.Findings));
        var output = OutputOf(result.Framework.ExitCode, result.Output);
        if (result.Verdict != Verdict.Pass)
        {
            var advice = StartText.Advise("", result.LikelyCause, result.LogFile);
            lines.AddRange([.. output, .. advice, ""]);
            if (again is not null)
            {
                lines.AddRange(Again("", again));
            }
        }
        else if (result.Framework.ExitCode is not (null or 0))
        {
            lines.AddRange(output);
        }

        var account = result.Framework.Jobs is { } jobs ? Wrap("", JobsText.WithNames(jobs)) : [];
        return [.. lines, "", .. account, .. Wrap("", Summarize(result)), ""];
    }

    /// <summary>The line with the totals, printed after several scenarios have run.</summary>
    public static IEnumerable<string> Total(IReadOnlyList<ScenarioResult> results, int files)
    {
        if (files == 1)
        {
            return [];
        }

        var counts = results
            .CountBy(result => (result.Verdict, result.Word))
            .OrderBy(count => (count.Key.Verdict, count.Key.Word))
            .Select(count => $"{count.Value} {count.Key.Word}")
            .ToList();
        var unverified = results.Count(result =>
            result is { Verdict: Verdict.Pass or Verdict.Weak, Unverified.Count: > 0 });
        var note = unverified == 0 ? "" : $"; {unverified} not fully verified";
        if (files > results.Count)
        {
            counts.Add($"{files - results.Count} not run");
        }

        return Wrap("", $"{files} scenarios: {string.Join(", ", counts)}{note}");
    }

    /// <summary>Why a step did not pass, with its evidence.</summary>
    public static IEnumerable<string> Explain(ScenarioResult result, StepResult step)
    {
        var word = step.Word.ToUpperInvariant();
        var place = $"{result.Scenario.File}:{step.Step.Line}: step {step.Step.Number}";
        List<string> lines = [.. Wrap($"{word,-9}", $"{place}: {step.Text}")];
        if (step.Because is { } because)
        {
            lines.AddRange(Wrap($"{Indent}because: ", because));
        }

        lines.AddRange(step.Details.SelectMany(detail => Wrap(Indent, detail)));
        lines.AddRange(FormatEvidence(step.Evidence));
        return lines;
    }

    /// <summary>The last line: the verdict, and which attempt has counted.</summary>
    public static string Summarize(ScenarioResult result) =>
        (result.AttemptText ?? result.Miss) is { } attempts
            ? $"{DescribeVerdict(result)}; {attempts}"
            : DescribeVerdict(result);

    /// <summary>The verdict, with its cause or what was learned of the framework.</summary>
    private static string DescribeVerdict(ScenarioResult result)
    {
        var text = $"{result.Scenario.Name}: {result.Word} after {Watch.Text(result.Duration)}";
        var framework = result.Framework;
        var failed = result.Steps.FirstOrDefault(step => step.Verdict == Verdict.Fail);
        if (failed is not null)
        {
            return $"{text}; {failed.Reason ?? failed.Text}";
        }

        if (result.Judgement is { IsAsked: true, Difference: { } difference })
        {
            return $"{text}; {difference.Text}";
        }

        var weak = result.Steps.FirstOrDefault(step => step.Verdict == Verdict.Weak);
        if (result.Verdict == Verdict.Weak && weak is not null)
        {
            text += $"; {weak.Reason ?? string.Join(": ", [weak.Text, .. weak.Details.Take(1)])}";
        }
        else if (result.Verdict == Verdict.Pass
            && framework is { Replicas: int replicas and > 0, HasStatedHealth: false }
            && framework.Problem is null or { Kind: ProblemKind.RecentChange })
        {
            var tasks = Counts.Of(replicas, "task");

            // What is not verified may be just this comparison.
            var naming = result.Unverified is [] ? $", compared by {framework.Naming}" : "";
            text += $"; {framework.Name} kept {tasks} running{naming}";
        }

        return text + JudgementText.NotVerified(result.Unverified);
    }
}
