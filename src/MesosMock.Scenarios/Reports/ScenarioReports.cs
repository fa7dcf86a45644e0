using System.Text.Json;

namespace MesosMock.Scenarios.Reports;

/// <summary>Writes the report files for scenario results.</summary>
/// <param name="results">The results of the scenarios.</param>
/// <param name="commandFor">The command that repeats a scenario.</param>
internal sealed class ScenarioReports(
    IReadOnlyList<ScenarioResult> results, Func<Scenario, PrintedCommand> commandFor)
    : IReports
{
    private const string Command = "scenario";

    /// <summary>The mildest verdict that makes the exit code 1.</summary>
    public Verdict FailOn { get; init; } = Verdict.Fail;

    /// <summary>The scenarios before which the run has ended.</summary>
    public IReadOnlyList<Scenario> NotRun { get; init; } = [];

    /// <summary>That of the results, unless something else has ended the run.</summary>
    public RunOutcome Outcome
    {
        get => field ?? ScenarioOutcome.Of(results, FailOn);
        init;
    }

    private IEnumerable<Scenario> Scenarios => results.Select(one => one.Scenario).Concat(NotRun);

    public void WriteJson(Stream stream) => JsonParts.WriteReport(stream, Outcome, WriteScenarios);

    /// <summary>Each scenario file is a suite, and its assertions are the test cases.</summary>
    public void WriteJUnit(Stream stream) => JUnitFile.Write(
        stream, Command, [.. results.Select(SuiteOf), .. NotRun.Select(SuiteOf)], Outcome);

    public void WriteHtml(Stream stream) => HtmlPage.Write(
        stream,
        $"mesosmock {Command}",
        [
            Outcome.Line,
            .. results.Select(TextReport.Summarize),
            .. NotRun.Select(scenario => $"{scenario.Name}: not run"),
        ],
        [.. results.Select(SectionOf)]);

    private void WriteScenarios(Utf8JsonWriter json)
    {
        json.WriteObjects("scenarios", results, result => Write(json, result));
        json.WriteStrings("not_run", NotRun.Select(scenario => scenario.File));
    }

    private void Write(Utf8JsonWriter json, ScenarioResult result)
    {
        json.WriteString("name", result.Scenario.Name);
        json.WriteString("file", result.Scenario.File);
        json.WriteNumber("seed", result.Scenario.Server.Cluster.Seed);
        json.Write(commandFor(result.Scenario));
        json.WriteString("verdict", ScenarioResult.WordOf(result.Verdict));
        json.WriteQuestion(result.Judgement);
        json.WriteSeconds("seconds", result.Duration.TotalSeconds);
        json.WriteString("trouble", result.AbortReason);
        json.WriteStrings("unverified", result.Unverified);
        WriteAttempts(json, result);
        json.Write(result.Evidence);
        json.WriteStartObject("framework");
        json.WriteString("name", result.Framework.Name);
        json.WriteNumberOrNull("level", result.Framework.Replicas);
        json.WriteString("compared_by", result.Framework.Naming);
        json.WriteString("expects", DescribeExpectation(result));
        json.WriteNumberOrNull("exit_code", result.Framework.ExitCode);
        json.WriteStrings("output", result.Output);
        json.WriteEndObject();
        json.WriteObjects("steps", result.Steps, step =>
        {
            json.WriteString("step", step.Step.Number);
            json.WriteNumber("line", step.Step.Line);
            json.WriteString("text", step.Text);
            json.WriteString("verdict", ScenarioResult.WordOf(step.Verdict));
            json.WriteSeconds("seconds", step.Duration.TotalSeconds);
            json.WriteString("because", step.Because);
            json.WriteStrings("details", step.Details);
            json.WriteStrings("unverified", step.Unverified);
            json.Write(step.Evidence);
            json.WriteQuestion(step.Judgement);
        });
        json.Write(result.Framework.Jobs);
        json.Write(result.Findings);
        json.Write(result.Timeline);
    }

    private static void WriteAttempts(Utf8JsonWriter json, ScenarioResult result)
    {
        var earlier = result.Scenario.Attempts.Misses.Select(miss => miss.Difference);
        string?[] misses = [.. earlier, result.Miss];
        json.WriteObjects("attempts", misses.Index(), attempt =>
        {
            json.WriteNumber("attempt", attempt.Index + 1);
            json.WriteBoolean("counted", attempt.Item is null && !result.IsBroken);
            json.WriteString("difference", attempt.Item);
        });
    }

    private JUnitSuite SuiteOf(ScenarioResult result) => new(
        Name: NameOf(result.Scenario),
        Duration: result.Duration,
        Properties:
        [
            ("seed", $"{result.Scenario.Server.Cluster.Seed}"),
            ("level", $"{result.Framework.Replicas}"),
        ],
        Cases: [.. CasesOf(result)],
        Output: TextReport.End(result, commandFor(result.Scenario)));

    private JUnitSuite SuiteOf(Scenario scenario)
    {
        var name = NameOf(scenario);
        var test = new JUnitCase($"{Command}.{name}", "run", TimeSpan.Zero, JUnitOutcome.Skipped)
        {
            Message = "the run ended before",
        };
        return new(name, TimeSpan.Zero, Properties: [], [test], Output: []);
    }

    /// <summary>A scenario's name in the JUnit report. It must be unique, since GitLab keeps only
    /// one of two cases with the same names.</summary>
    private string NameOf(Scenario scenario)
    {
        var isAmbiguous =
            Scenarios.Any(other => other.Name == scenario.Name && other.File != scenario.File);
        return isAmbiguous ? $"{scenario.Name} ({scenario.File})" : scenario.Name;
    }

    /// <summary>Each "expect" or "never" step is a test case, and so is any other step that did not
    /// pass.</summary>
    private IEnumerable<JUnitCase> CasesOf(ScenarioResult result)
    {
        var className = $"{Command}.{NameOf(result.Scenario)}";
        var commands = TerminalLines.Again(TerminalLines.Indent, commandFor(result.Scenario));
        var steps = result.Steps.Where(step =>
            step.Step.Verb is Verb.Expect or Verb.Never || step.Verdict > Verdict.Pass);
        foreach (var step in steps)
        {
            var outcome = step.Verdict switch
            {
                _ when ScenarioOutcome.Fails(result, step, FailOn) => JUnitOutcome.Failure,
                Verdict.Pass or Verdict.Weak => JUnitOutcome.Passed,
                Verdict.Unclear => JUnitOutcome.Error,
                _ => JUnitOutcome.Skipped,
            };

            // The test case's name has no values of variables, so that it is the same in each run.
            var name = $"step {step.Step.Number}: {step.Step.Text}";
            yield return new(className, name, step.Duration, outcome)
            {
                Type = step.Word,
                Message = step.Verdict == Verdict.Skipped ? "the scenario ended before" : Why(step),
                Lines = step.Verdict > Verdict.Pass
                    ? [.. TextReport.Explain(result, step), .. commands]
                    : [],
            };
        }

        var hasErrorCase = result.Steps.Any(
            step => step.Judgement is { Verdict: Verdict.Unclear, IsAsked: false });
        if (!hasErrorCase && result.AbortReason is { } reason)
        {
            var output = TerminalLines.OutputOf(result.Framework.ExitCode, result.Output);
            var ofStart = result.HasNoFramework ? output.Concat(CauseOf(result)) : [];
            yield return new(className, "run", result.Duration, JUnitOutcome.Error)
            {
                Type = ScenarioResult.WordOf(Verdict.Unclear),
                Message = reason,
                Lines = [.. ofStart, .. commands],
            };
        }
        else if (!steps.Any())
        {
            // Add a passing test case, since Jenkins fails a build whose report has none.
            yield return new(className, "run", result.Duration, JUnitOutcome.Passed);
        }
    }

    /// <summary>Without a stated time limit, each step has its own.</summary>
    private static string? DescribeExpectation(ScenarioResult result) =>
        result.Framework.Expectation switch
        {
            null => null,
            { Stated.Timeout: null } expectation => ExpectationText.WithoutLimit(expectation),
            var expectation => ExpectationText.Of(expectation),
        };

    private static string[] CauseOf(ScenarioResult result) =>
        result.LikelyCause is { } cause ? [$"likely cause: {cause}"] : [];

    private static string[] AttemptsOf(ScenarioResult result) =>
        result.AttemptText is { } text ? [text] : [];

    private static string Why(StepResult step)
    {
        var details = string.Join("; ", step.Details);
        return step.Verdict == Verdict.Unclear ? details : step.Because ?? details;
    }

    private static string NoteOf(StepResult step)
    {
        var outcome = string.Join("; ", [step.Word, .. step.Details]);
        return $"{step.Step.Number}. {step.Text}: {outcome}";
    }

    private HtmlSection SectionOf(ScenarioResult result)
    {
        var worst = result.DecidingStep is { Verdict: > Verdict.Pass } deciding
            ? deciding
            : result.Steps.FirstOrDefault(step => step.Verdict > Verdict.Pass);
        var sentence = worst is null
            ? result.AbortReason ?? "all steps passed"
            : $"step {worst.Step.Number}: {Why(worst)}";
        var expects = DescribeExpectation(result) is { } text ? $"; the mock {text}" : "";
        return new(result.Scenario.Name, result.Verdict, result.Word, sentence)
        {
            Description =
                $"{result.Scenario.File}, seed {result.Scenario.Server.Cluster.Seed}{expects}",
            Duration = result.Duration,
            Notes = [.. AttemptsOf(result), .. result.Steps.Select(NoteOf), .. CauseOf(result)],
            Jobs = result.Framework.Jobs,
            Timeline = result.Timeline,
            Evidence = worst?.Evidence ?? result.Evidence,
            Findings = result.Findings,
            Output = result.Verdict == Verdict.Pass ? [] : result.Output,
            Again = commandFor(result.Scenario),
        };
    }
}
