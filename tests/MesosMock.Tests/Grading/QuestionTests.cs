using System.Text;
using System.Text.Json;
using MesosMock.Protocol.V1;
using static MesosMock.Tests.Grading.JobGrades;

namespace MesosMock.Tests.Grading;

/// <summary>What may be a bug or a design makes a check or a scenario ask.</summary>
public sealed class QuestionTests
{
    private const string Failure = """
        { wait = 'steady and count(task(state=RUNNING)) > 0', within = '20s' },
        { do = 'tasks force task(state=RUNNING) FAILED --mode one' },
        { expect = 'steady' },
        """;

    private static readonly Dictionary<string, FrameworkTraits> Services = new()
    {
        ["waits"] = new() { Patience = 200 },
        ["ignores-error"] = new() { Gap = new(TaskState.Error) },
        ["gang"] = new() { Design = Design.Gang },
        ["daemon"] = new() { Design = Design.Daemon },
    };

    [SampledTheory(1)]
    [InlineData(Queue, "task-failed", "drops-failed")]
    [InlineData(Stated, "crash-loop", "one-retry")]
    [InlineData(Batch, "task-failed", "on-demand drops-failed")]
    [InlineData(Batch, "stream-quiet", "finite speculates")]
    [InlineData(Queue, "stream-quiet", "speculates")]
    [InlineData(Unstated, "agent-dies", "waits")]
    [InlineData(Unstated, "agent-dies", "daemon")]
    [InlineData(Unstated, "task-failed", "gang")]
    [InlineData(Unstated, "task-rare-ends", "ignores-error")]
    [Trait(Tier.Name, Tier.Verdicts)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Each_answer_to_the_question_of_a_check_decides_its_verdict(
        string statement, string id, string design)
    {
        var asked = await RunAsync("");
        var question = asked.Checks.Single().Judgement.Question;
        Assert.True(question is not null, asked.Checks.Single().Sentence);

        var yes = await RunAsync(question.Yes.Line);
        var no = await RunAsync(question.No.Line);

        Assert.Equal(
            (4, 0, 1),
            (asked.Outcome.ExitCode, yes.Outcome.ExitCode, no.Outcome.ExitCode));
        Assert.Equal("", SimulatedGrade.NotPassed(yes));

        Task<GradeResult> RunAsync(string answer) => SimulatedGrade.RunAsync(
            Services.GetValueOrDefault(design) ?? TraitsOf(design), PlanOf(statement + answer, id));
    }

    [Fact]
    public async Task Each_report_of_a_grade_has_the_question_and_both_answers()
    {
        var grade = await GradeAsync(Queue, "task-failed", "drops-failed");
        var reports = new GradeReports(grade);

        AssertAsks(reports, GradeText.Summary(grade));
        Assert.Contains("retries_jobs = false", reports.Annotations().Single());
        Assert.Null(grade.WhyUntested);
    }

    [Fact]
    public async Task A_baseline_file_excuses_a_question_that_it_lists_as_weak_or_has_written()
    {
        var grade = await GradeAsync(Queue, "task-failed", "drops-failed");
        using var file = new TemporaryFile("task-failed.verdict = 'weak'");

        var stored = grade with { Baseline = Baseline.Load(file.Path, problems: []) };
        var written = grade with { Baseline = Baseline.None.After(grade) };

        Assert.Equal(
            (4, 0, 0),
            (grade.Outcome.ExitCode, stored.Outcome.ExitCode, written.Outcome.ExitCode));
    }

    [Fact]
    public async Task A_scenario_that_asks_has_counted_and_is_not_called_broken()
    {
        var result = await PlayAsync(Failure);
        var reports = new ScenarioReports([result], _ => PrintedCommand.None);
        string[] text = [.. TextReport.End(result, again: null)];

        AssertAsks(reports, text);
        Assert.DoesNotMatch(
            "(?i)broken", string.Concat(text) + TextOf(reports.WriteJUnit));
        using var json = JsonDocument.Parse(TextOf(reports.WriteJson));
        var scenario = json.RootElement.GetProperty("scenarios")[0];
        Assert.Equal("broken", scenario.GetProperty("verdict").GetString());
        Assert.True(scenario.GetProperty("attempts")[0].GetProperty("counted").GetBoolean());
    }

    [Theory]
    [InlineData("{ expect = 'not call(KILL)' }", "unclear", 4)]
    [InlineData("{ need = 'call(KILL)', within = '1s' }", "unclear", 4)]
    [InlineData("{ wait = 'call(KILL)', within = '1s' }", "broken", 4)]
    [InlineData("{ expect = 'call(KILL)', within = '1s' }", "fail", 1)]
    public async Task Only_a_worse_step_changes_the_verdict_of_a_scenario_that_asks(
        string later, string word, int exitCode)
    {
        var result = await PlayAsync(Failure + later);

        Assert.Equal((word, exitCode), (result.Word, ScenarioOutcome.Of([result]).ExitCode));
    }

    [Fact]
    public async Task A_step_asks_even_if_steady_is_only_a_part_of_its_expression()
    {
        var steps = Failure.Replace("'steady' }", "'steady and not call(KILL)', within = '2m' }");

        var result = await PlayAsync(steps);

        Assert.True(result.Judgement.IsAsked, string.Join("; ", result.Steps[^1].Details));
    }

    private static Task<ScenarioResult> PlayAsync(string steps)
    {
        var text = $"step = [{steps}]\n[framework]\n{Queue}"
            + "[[cluster.task_rule]]\nmatch = 'all'\nrun_for = '3s'";
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario;
        Assert.NotNull(scenario);

        return new SimulatedRunner(scenario.Server, TraitsOf("drops-failed"))
            .PlayAsync(scenario, CancellationToken.None);
    }

    private static void AssertAsks(IReports reports, IEnumerable<string> summary)
    {
        string[] texts =
        [
            string.Join(' ', summary.Select(line => line.Trim())),
            TextOf(reports.WriteJson), TextOf(reports.WriteJUnit), TextOf(reports.WriteHtml),
        ];

        Assert.All(texts, text => Assert.Matches(
            @"(?s)did not run again.*alone by\s+design\?"
                + @".*apps\.work\.retries_jobs = false.*apps\.work\.retries_jobs = true",
            text));
    }

    private static string TextOf(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);

        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
