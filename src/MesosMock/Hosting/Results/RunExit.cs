using MesosMock.Simulation;

namespace MesosMock.Hosting;

/// <summary>Decides the outcome of a run of the mock.</summary>
/// <param name="settings">The configuration of the run.</param>
/// <param name="hasConsole">Whether a user has watched the run in the console.</param>
internal sealed class RunExit(Settings settings, bool hasConsole)
{
    private const string Noun = "verdict";

    // In the console and the demo a user fails things to see what happens, and a test that owns a
    // mock has its own result.
    public bool IsTest => settings.FailOn is not null
        || (!hasConsole
            && settings is { Framework: not null, IsDemo: false, Server.IsDrivenByTest: false });

    private Severity FailOn => settings.FailOn ?? Severity.Error;

    /// <summary>The findings that make the run fail.</summary>
    public List<Finding> FindFailing(LintView findings) => IsTest ? [.. findings.From(FailOn)] : [];

    /// <param name="results">The verdicts of all clusters.</param>
    /// <param name="summary">The totals of all clusters.</param>
    /// <param name="findings">The findings that count.</param>
    /// <param name="hasBrokenFile">Whether a file of the run is incomplete.</param>
    /// <returns>Null if the run is no test, and has nothing to report.</returns>
    public RunOutcome? Decide(
        RunResults results, ClusterSummary summary, LintView findings, bool hasBrokenFile)
    {
        var failure = IsTest ? FindFailure(results, findings) : null;
        if (failure is null && hasBrokenFile)
        {
            return RunOutcome.Failed("a file is incomplete");
        }

        return IsTest ? failure ?? DecideWithoutFailure(results, summary) : null;
    }

    private RunOutcome? FindFailure(RunResults results, LintView findings)
    {
        Verdict[] counted = FailOn < Severity.Error ? [Verdict.Fail, Verdict.Weak] : [Verdict.Fail];
        var failures = counted.SelectMany(one => Enumerable.Repeat(one, results.CountOf(one)));
        if (failures.Any())
        {
            return RunOutcome.OfFailures(Noun, failures);
        }

        string[] rules = [.. FindFailing(findings).Select(finding => finding.Rule).Distinct()];
        return rules is []
            ? null
            : RunOutcome.Failed($"the linter has found {JudgementText.List(rules)}");
    }

    private RunOutcome DecideWithoutFailure(RunResults results, ClusterSummary summary)
    {
        if (summary.FrameworksSeen == 0)
        {
            return RunOutcome.NoFramework;
        }

        // An unclear verdict may be about the crash, so it comes first.
        if (results.CountOf(Verdict.Unclear) is > 0 and var unclear)
        {
            return RunOutcome.OfUnclear(Noun, unclear);
        }

        if (results.HasCrashed)
        {
            return RunOutcome.Failed("the framework's process has exited with an error");
        }

        if (results.Unjudged is { } problem)
        {
            return RunOutcome.Unclear($"the run was stopped or reset before a verdict: {problem}");
        }

        var lacksWork = summary.TasksLaunched == 0
            && settings.Server.Inherited.Count == 0
            && settings.Cluster.Design.Kind != FrameworkKind.Idle;
        const string NoTask = $"{RunOutcome.NothingTested}: the framework has launched no task; if "
            + "that is intended, set kind = \"idle\" in [framework]";
        return lacksWork
            ? RunOutcome.Unclear(NoTask)
            : RunOutcome.Passed("nothing failed, and nothing was wrong at the end");
    }
}
