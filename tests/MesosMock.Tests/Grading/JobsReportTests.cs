using System.Text;
using System.Text.Json.Nodes;
using MesosMock.Observing.Lint;
using MesosMock.Protocol.V1;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Grading;

/// <summary>The account of jobs in the reports of runs, scenarios and checks.</summary>
public sealed class JobsReportTests
{
    private const string Line = "jobs: 41 finished, 3 retried, 30 lost, 1 finished twice";
    private const string OneLost = @"jobs: \d+ finished, 1 lost";

    private const string Scenario = """
        cluster.run_for = '5s'
        framework = { kind = 'queue', retries_jobs = true }
        step = [{ wait = 'steady' }, { wait = 'count(task(state=RUNNING)) > 0' },
          { do = 'tasks force task(state=RUNNING) FAILED --mode one' }, { expect = 'steady' }]
        """;

    private static readonly FrameworkTraits Dropping = new(Bug.DropsFailedWork, Purpose.Queue);

    private static readonly JobsView Jobs = new(41, 3, 30, 1)
    {
        FinishedTasks = 42,
        FailedTasks = 33,
        Listed =
        [
            new("<i>a", JobFate.Lost, [new("<i>a.1", "", default, null, null)]) { Failures = 2 },
            new("b", JobFate.Twice, [new("b.1", "S2", default, TaskState.Finished, new(0))]),
        ],
    };

    [Fact]
    public void The_list_has_each_launch_and_says_that_it_is_cut() => Assert.Equal(
        [
            "<i>a is lost: no further retry so far, after 2 failures",
            "  noon  <i>a.1: the master has not accepted the launch",
            "b has finished more than once",
            "  noon  b.1 on S2: TASK_FINISHED after 0.0 s",
            "only the newest 20 jobs of each kind are listed",
        ],
        JobsText.List(Jobs, _ => "noon"));

    [Fact]
    public void Jobs_that_are_alike_have_only_numbers_of_tasks()
    {
        var alike = Jobs with { AreAlike = true, Listed = [] };

        var report = Write(stream =>
            JsonParts.WriteReport(stream, RunOutcome.Interrupted, json => json.Write(alike)));

        Assert.Equal(
            "jobs cannot be told apart; tasks: 42 finished, 33 failed; "
                + "unless they are copies, give each job its own name or command",
            JobsText.WithNames(alike));
        Assert.Contains("\"lost\": null", report);
        Assert.Empty(JobsText.List(alike, _ => ""));
    }

    [Fact]
    public void A_run_ends_with_its_jobs_in_the_terminal_and_on_its_page()
    {
        var results = new RunResults();
        results.Update(new(default, [], [], LintView.Off) { Jobs = Jobs });

        var html = Write(new ResultsPage(results).Prepare());

        Assert.Equal([$"{Line}; lost: <i>a and 29 more; twice: b"], results.Describe(listed: []));
        Assert.Contains(Line, html);
        Assert.Contains("&lt;i&gt;a is lost", html);
        Assert.DoesNotContain("<i>a", html);
    }

    [Fact]
    public void A_run_keeps_the_jobs_of_its_first_and_its_newest_clusters()
    {
        var results = new RunResults();

        for (var i = 1; i <= 8; i++)
        {
            results.Update(new(new Instant(i), [], [], LintView.Off) { Jobs = Jobs });
        }

        Assert.Equal([1, 5, 6, 7, 8], results.Jobs.Keys);
        Assert.EndsWith("(cluster 8)", results.Describe(listed: []).Last());
    }

    [Fact]
    public async Task Each_report_of_a_scenario_has_the_lost_job()
    {
        var result = await HandRun.PlayAsync(Scenario, Dropping);

        var reports = new ScenarioReports([result], _ => new(["mesosmock"], []));

        AssertHasLostJob(TextReport.End(result, again: null), reports, "scenarios");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task Each_report_of_a_grade_has_the_lost_job()
    {
        var plan = SimulatedGrade.Only("task-failed");
        plan = plan.Stating(plan.Design with { RetriesJobs = true });

        var grade = await SimulatedGrade.RunAsync(Dropping, plan);

        AssertHasLostJob(GradeText.Summary(grade), new GradeReports(grade), "checks");
    }

    private static void AssertHasLostJob(IEnumerable<string> lines, IReports reports, string list)
    {
        var jobs = JsonNode.Parse(Write(reports.WriteJson))?[list]?.AsArray()[^1]?["jobs"];
        Assert.Matches($@"{OneLost}; lost: work-\d+", string.Join('\n', lines));
        Assert.Matches($"(?s){OneLost}.* is lost: .*TASK_FAILED after", Write(reports.WriteHtml));
        Assert.Equal(1, (int?)jobs?["lost"]);
        Assert.Equal("TASK_FAILED", (string?)jobs?["listed"]?[0]?["launches"]?[0]?["state"]);
    }

    private static string Write(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);
        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
