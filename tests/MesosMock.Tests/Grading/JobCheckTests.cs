using static MesosMock.Tests.Grading.JobGrades;

namespace MesosMock.Tests.Grading;

/// <summary>The verdicts and causes of <c>grade</c> for queues and batch frameworks.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class JobCheckTests
{
    [SampledTheory(1)]
    [InlineData(Stated, "task-rare-ends", "", "drops-killed", "lost", "did not run again")]
    [InlineData(Unstated, "task-lost", "", "drops-lost", "unclear", @"work-\d+ did not run again")]
    [InlineData(Stated, "task-lost", "", "drops-lost", "lost", @"work-\d+ did not run again")]
    [InlineData(Stated, "task-lost", "counter", "drops-lost", "lost", "did not run again")]
    [InlineData(Stated, "master-failover", "", "doubles", "twice", "the same work twice")]
    [InlineData(Stated, "scheduler-restart", "counter", "forgets-launches", "twice", "same work")]
    [InlineData(Stated, "scheduler-restart", "", "forgets-progress", "twice", "work-0 ran again")]
    [InlineData(Stated, "scheduler-restart", "", "AcknowledgesBeforeSaving", "twice", "ran again")]
    [InlineData(Stated, "task-failed", "", "reruns", "pass", @"\d+ jobs finished twice")]
    [InlineData(Stated, "task-failed", "", "reruns-forever", "pass", "3 jobs finished twice")]
    [InlineData(Batch, "task-failed", "finite", "reruns", "pass", "6 jobs finished twice")]
    [InlineData(Stated + Once, "task-failed", "", "reruns", "twice", "without any failure")]
    [InlineData(Stated + Once, "task-failed", "", "reruns-forever", "twice", "without any failure")]
    [InlineData(Batch + Once, "task-failed", "finite", "reruns", "twice", "without any failure")]
    [InlineData(Once, "baseline", "", "reruns-forever", "twice", "without any failure")]
    [InlineData(Batch, "task-failed", "finite", "IgnoresFailed", "lost", "did not finish")]
    [InlineData(Batch + Retries, "task-failed", "finite", "GivesUpAtFailure", "dead", "code 1")]
    [InlineData(Batch, "task-rare-ends", "finite", "IgnoresKilled", "lost", "did not finish")]
    [InlineData(Batch, "master-failover", "finite", "NeverReconciles", "weak", "not reconcile")]
    [InlineData(Stated, "kill-lost", "", "KillsOnlyOnce", "twice", "both ran on")]
    [InlineData(Unstated, "kill-lost", "finite", "KillsOnlyOnce", "twice", "both ran on")]
    [InlineData(Queue, "away-task-returns", "", "ReconcilesOnlyExplicitly", "twice", "both ran")]
    [InlineData(Stated, "pending-two", "", "RemembersOneFailure", "lost", "did not run again")]
    [InlineData(Queue, "crash-first-accept", "", "SavesLaunchAfterAccept", "wrong", "in use")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_check_tells_a_job_framework_with_a_bug_from_one_without(
        string statement, string id, string design, string bug, string word, string pattern)
    {
        var flawed = await GradeAsync(statement, id, $"{design} {bug}");
        var correct = await GradeAsync(statement, id, design);

        Assert.Equal(word, flawed.Checks.Single().Word);
        Assert.Matches(pattern, flawed.Checks.Single().Sentence);
        Assert.Equal(
            word switch { "pass" or "weak" => 0, "unclear" => 4, _ => 1 }, flawed.Outcome.ExitCode);
        Assert.Equal("", SimulatedGrade.NotPassed(correct));
        Assert.DoesNotMatch(pattern, correct.Checks.Single().Sentence);
    }

    [Theory]
    [InlineData(Stated)]
    [InlineData(Queue)]
    public async Task A_queue_that_stops_after_its_first_jobs_is_told_so_before_any_check(
        string statement)
    {
        var stopped = await GradeAsync(statement, "task-failed", "stops");
        var periodic = await GradeAsync(statement, "task-failed", "cron");

        Assert.Contains("no further job", stopped.Facts.AbortReason);
        Assert.NotEqual(0, stopped.Outcome.ExitCode);
        Assert.Null(periodic.Facts.AbortReason);
    }

    [Theory]
    [InlineData("refused-accept", "HasNoLaunchTimeout", "(?s)reconcile.*ACCEPT.*503", "backoff")]
    [InlineData("task-failed", "IgnoresFailed", "again after TASK_FAILED", "REVIVE")]
    [InlineData("scheduler-restart", "forgets-launches", "Store each launch", "finished")]
    [InlineData("scheduler-restart", "forgets-progress", "a job has finished", "same work")]
    [InlineData("crash-loop", "limit", @"gave up work-\d+ after 3 tries", "Keep each piece")]
    [InlineData("kill-lost", "KillsOnlyOnce", "did not repeat a KILL", "launched")]
    public async Task The_cause_of_a_failure_comes_from_the_launches_of_the_affected_job(
        string id, string bug, string pattern, string contradicted)
    {
        var grade = await GradeAsync(Stated, id, bug);

        var cause = Describe(grade.Causes.Single());
        Assert.Matches(pattern, cause);
        Assert.DoesNotContain(contradicted, cause);
    }

    [Theory]
    [InlineData(Stated, "")]
    [InlineData(Batch, "finite")]
    public async Task A_correct_job_framework_passes_each_check_of_the_default_profile(
        string statement, string design)
    {
        var grade = await GradeAsync(statement, nameof(Profile.Standard), design);

        Assert.Equal("", SimulatedGrade.NotPassed(grade));
    }

    [Theory]
    [InlineData(Batch, "offer-rescinded task-rare-ends", "finite one-retry")]
    [InlineData(Stated, "crash-loop task-rare-ends", "one-retry")]
    [InlineData(Queue, "kill-lost task-rare-ends", "cron")]
    [InlineData(Queue, "kill-lost", "cron KeepsReplacedTasks")]
    [InlineData(Queue, "stream-quiet", "speculates")]
    [InlineData(Batch, "stream-quiet kill-lost", "finite speculates")]
    [InlineData(Batch, "stream-quiet", "finite time-limit")]
    [InlineData(Queue, "pending-replacement", "one-name")]
    public async Task A_correct_design_is_asked_at_most_once_when_checks_keep_or_fail_many_jobs(
        string statement, string ids, string design)
    {
        var first = await GradeAsync(statement, ids, design);
        var answers = first.Checks.Select(check => check.Judgement.Question?.Yes.Line).Distinct();
        var answered = await GradeAsync(statement + string.Join('\n', answers), ids, design);

        Assert.Equal(0, first.Count(Verdict.Fail));
        Assert.All(answered.Checks, check => Assert.True(
            check.Judgement.IsSuccess || check.Reason is CheckReason.MayBeOtherJob,
            check.Sentence));
    }

    [Theory]
    [InlineData(Batch, "on-demand drops-failed")]
    [InlineData(Queue, "drops-failed")]
    public async Task A_job_that_is_not_retried_is_unclear_only_in_the_checks_that_fail_one(
        string statement, string design)
    {
        var grade = await GradeAsync(statement, "task-failed stream-closed update-twice", design);

        Assert.Equal("task-failed unclear, update-twice unclear", SimulatedGrade.NotPassed(grade));
        Assert.Single(grade.Causes);
    }

    [Fact]
    public async Task A_doubtful_job_before_the_failure_does_not_make_a_framework_never_steady()
    {
        var traits = TraitsOf("cron") with { StreamLife = 14 };

        var grade = await SimulatedGrade.RunAsync(traits, PlanOf(Queue, "baseline"));

        Assert.Null(grade.Facts.AbortReason);
    }

    [Theory]
    [InlineData("cron", "a service", "for periodic jobs, give --kind queue")]
    [InlineData("", "a queue", "other work followed")]
    public async Task Without_a_statement_grade_soon_finds_jobs_or_states_its_doubt(
        string design, string kind, string reason)
    {
        var plan = PlanOf(Unstated, "baseline");
        var mocks = new SimulatedGrade(TraitsOf(design), plan);

        var grade = await new Grader(plan, mocks.StartAsync, mocks, default).RunAsync();

        Assert.StartsWith(kind, grade.Facts.Text);
        Assert.Contains(reason, grade.Facts.How);
        Assert.InRange(mocks.Elapsed.TotalSeconds, 0, 120);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("[[cluster.task_rule]]\nmatch = 'all'\nrun_for = '3s'", true)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_scenario_of_a_stated_queue_passes_or_names_the_missing_run_time(
        string rule, bool mustPass)
    {
        const string Steps = "step = [{ wait = 'steady', within = '20s' }, { expect = 'steady' }]";
        var text = $"{Steps}\n[framework]\n{Stated}{rule}";
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario!;

        var result = await new SimulatedRunner(scenario.Server, TraitsOf(""))
            .PlayAsync(scenario, CancellationToken.None);

        var why = CheckSentences.WhyStopped(result);
        Assert.True(result.Verdict == Verdict.Pass || (!mustPass && why.Contains("run_for")), why);
    }
}
