using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>How the grader learns about a framework, and what happens between the checks.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class GraderTests
{
    [Theory]
    [InlineData(Purpose.Service, 42, "a service: keeps 3 tasks running (work-0 ran again after")]
    [InlineData(Purpose.Queue, 42, "a queue: its tasks come and go (other work followed when")]
    [InlineData(Purpose.Batch, 41, "a batch framework: finishes 6 tasks in 6.5 s and exits with 0")]
    [InlineData(Purpose.OnDemand, 42, "a batch framework: finishes 6 tasks in 6.8 s and stays")]
    [InlineData(Purpose.Idle, 13, "idle: runs no task")]
    public async Task Each_framework_kind_is_recognised_and_passes_all_applicable_grade_checks(
        Purpose purpose, int passed, string expected)
    {
        var grade = await RunAsync(new(Purpose: purpose), Plain());

        Assert.StartsWith($"flawed is {expected}", GradeText.DescribeFramework(grade.Facts));
        Assert.Equal(("", passed), (Problems(grade), grade.Count(Verdict.Pass)));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Grade_says_within_a_minute_that_the_tasks_of_a_queue_are_jobs()
    {
        var plan = Only("task-failed");
        var listener = new SimulatedGrade(new(Purpose: Purpose.Queue), plan);

        var grade = await new Grader(plan, listener.StartAsync, listener, default).RunAsync();

        var note = listener.Notes.First(note => note.Text.Contains("its tasks are jobs"));
        Assert.InRange(note.At, TimeSpan.Zero, TimeSpan.FromMinutes(1));
        Assert.Equal(("", FrameworkKind.Queue), (NotPassed(grade), grade.Facts.Kind));
    }

    [Fact]
    public async Task Grade_fails_a_queue_that_drops_a_failed_job_if_it_is_said_to_retry()
    {
        var plan = Only("task-failed");
        plan = plan.Stating(plan.Design with { RetriesJobs = true });

        var correct = await RunAsync(new(Purpose: Purpose.Queue), plan);
        var broken = await RunAsync(new(Bug.DropsFailedWork, Purpose.Queue), plan);

        Assert.Equal(("", "task-failed lost"), (NotPassed(correct), NotPassed(broken)));
    }

    [Fact]
    public async Task Grade_recognises_a_batch_job_that_is_said_to_retry()
    {
        var plan = Only("task-failed");

        var grade = await RunAsync(
            new(Purpose: Purpose.Batch), plan.Stating(plan.Design with { RetriesJobs = true }));

        Assert.Equal(("", FrameworkKind.Batch), (NotPassed(grade), grade.Facts.Kind));
    }

    [Theory]
    [InlineData(Purpose.Batch)]
    [InlineData(Purpose.OnDemand)]
    public async Task Grade_recognises_a_batch_job_whose_tasks_finish_by_themselves(
        Purpose purpose)
    {
        var plan = Only("baseline", "task-failed");

        var grade = await RunAsync(
            new(Purpose: purpose),
            plan with { Server = GradeCluster.For(FrameworkKind.Batch, plan.Server) });

        Assert.Equal(("", FrameworkKind.Batch), (NotPassed(grade), grade.Facts.Kind));
    }

    [Fact]
    public async Task A_never_steady_framework_fails_the_baseline_check_and_the_rest_are_unclear()
    {
        var grade = await RunAsync(new(Bug.NeverAcknowledges), Only("baseline", "task-lost"));

        Assert.Equal(
            ("baseline wrong, task-lost unclear", 1),
            (Problems(grade), grade.Outcome.ExitCode));
        Assert.Contains("(ACK-MISSING)", grade.Checks[0].Sentence);
    }

    [Fact]
    public async Task Grade_says_why_a_framework_is_never_steady_even_without_the_baseline_check()
    {
        var grade = await RunAsync(new(Bug.NeverAcknowledges), Only("task-lost"));

        Assert.Equal(4, grade.Outcome.ExitCode);
        Assert.Contains(GradeText.Summary(grade), line => line.Contains("ACK-MISSING"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_lint_rule_violated_in_the_baseline_check_affects_no_other_grade_check()
    {
        var grade = await RunAsync(new(Bug.ReusesTaskIds), Only("baseline", "task-lost"));

        Assert.Equal("baseline noisy", NotPassed(grade));
        Assert.Equal(
            (0, 1),
            (grade.Outcome.ExitCode, (grade with { FailOn = Verdict.Weak }).Outcome.ExitCode));
    }

    [Fact]
    public async Task A_slow_service_whose_tasks_share_a_name_is_not_graded_as_a_batch_job()
    {
        var traits = new FrameworkTraits(Bug.RelaunchesLate)
        {
            TaskName = "same",
            IdOf = (_, launch) => $"task.{launch}",
            Lateness = 15,
        };

        var grade = await RunAsync(traits, Only("task-failed"));

        Assert.Equal(("", FrameworkKind.Service), (NotPassed(grade), grade.Facts.Kind));
    }

    [Fact]
    public async Task A_service_that_crashes_when_a_task_finishes_is_not_graded_as_a_batch_job()
    {
        var grade = await RunAsync(new(Bug.CrashesAtFinish), Only("baseline"));

        Assert.Equal("baseline dead", Problems(grade));
    }

    [Fact]
    public async Task Grade_learns_the_replica_count_of_a_service_that_starts_tasks_one_by_one()
    {
        var grade = await RunAsync(new() { Ramp = 25 }, Only("baseline", "task-failed"));

        Assert.Equal(("", 3), (NotPassed(grade), grade.Facts.Seen.Replicas));
    }

    [Fact]
    public async Task A_batch_job_that_resumes_work_saved_in_an_earlier_check_is_not_penalised()
    {
        var traits = new FrameworkTraits(Bug.IgnoresLost, Purpose.Batch) { Checkpoint = [] };

        var grade = await RunAsync(traits, Only("task-failed", "task-lost", "update-twice"));

        Assert.Equal("task-lost lost", NotPassed(grade));
    }

    [Fact]
    public async Task Grade_keeps_earlier_results_when_the_reset_command_fails_at_a_later_check()
    {
        var grade = await RunAsync(
            new() { ResetFailsAt = "task-lost" }, Only("task-failed", "task-lost"));

        Assert.Equal(("task-lost unclear", 4), (Problems(grade), grade.Outcome.ExitCode));
        Assert.Contains("--reset", grade.Checks[1].Sentence);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task The_crash_loop_check_of_grade_also_works_if_all_tasks_share_a_name()
    {
        var traits = new FrameworkTraits(Bug.RelaunchesWithoutPause) { TaskName = "same" };

        var grade = await RunAsync(traits, Only("crash-loop"));

        Assert.Equal("noisy", grade.Checks[0].Word);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_idle_framework_gets_the_hint_on_work_only_if_it_had_none(bool hadWork)
    {
        var facts = new FrameworkFacts(FrameworkKind.Idle, How: "") { NeedsWork = hadWork };

        Assert.Equal(!hadWork, facts.FindUnmetNeed(Needs.Tasks)?.Contains("--work"));
    }

    [Fact]
    public async Task An_idle_framework_without_a_failover_timeout_passes_the_grade_checks()
    {
        var grade = await RunAsync(new(Bug.HasNoFailoverTimeout, Purpose.Idle), Plain());

        Assert.Equal(("", 13), (Problems(grade), grade.Count(Verdict.Pass)));
    }

    [Theory]
    [InlineData(Bug.RelaunchesLate, "agent-gone", 120, "agent-gone slow")]
    [InlineData(Bug.HasNoLaunchTimeout, "launch-lost", 120, "launch-lost unclear")]
    [InlineData(Bug.None, "stream-one-way", 8, "")]
    public async Task A_grade_timeout_rates_a_possibly_correct_framework_at_worst_unclear(
        Bug bug, string id, int patience, string expected)
    {
        var plan = Only(id) with
        {
            Profile = Profile.Standard,
        };
        plan = plan.Stating(
            new() { Kind = FrameworkKind.Service, Timeout = TimeSpan.FromSeconds(patience) });

        var grade = await RunAsync(new(bug) { Lateness = 120 }, plan);

        Assert.Equal(expected, NotPassed(grade));
    }

    [Theory]
    [InlineData(Bug.NeverForgetsFailures, "task-lost", "")]
    [InlineData(Bug.CrashesAtSecondEnd, "task-lost", "task-lost dead")]
    public async Task Grading_tolerates_backoff_after_a_second_task_loss_but_fails_a_crash(
        Bug bug, string id, string expected)
    {
        var grade = await RunAsync(new(bug), Only(id).As(FrameworkKind.Service));

        Assert.Equal(expected, NotPassed(grade));
    }

    [Fact]
    public async Task The_grade_summary_shows_a_prerequisite_check_if_it_fails()
    {
        var grade = await RunAsync(new(Bug.GivesUpAtFailure), Only("offer-rescinded"));

        Assert.Matches(
            "(?s)\nDEAD .*\n  check  task-failed", string.Join('\n', GradeText.Summary(grade)));
    }

    [Fact]
    public async Task A_late_lint_warning_caused_by_one_check_does_not_fail_the_next_check()
    {
        var plan = Only("stream-closed", "agent-restarts");
        Check[] checks =
            [plan.Checks[0], plan.Checks[1] with { Lasts = TimeSpan.FromSeconds(130) }];

        var grade = await RunAsync(
            new(Bug.NeverReconciles) { IsByHand = true }, plan with { Checks = checks });

        Assert.Equal("", NotPassed(grade));
        Assert.Contains(GradeText.Rest(grade), line => line.Contains("warning RECON-MISSING"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_framework_with_fewer_tasks_than_configured_is_graded_as_never_steady()
    {
        var grade = await RunAsync(
            new(), Only("task-lost").Stating(new() { Replicas = 5 }));

        Assert.Equal("it was never steady: 3 tasks running, not 5", grade.Checks[0].Sentence);
    }

    [Fact]
    public async Task Grade_exits_with_3_if_only_a_framework_with_another_name_subscribes()
    {
        var grade = await RunAsync(new(), Only("baseline") with { Framework = "other" });

        Assert.Equal(3, grade.Outcome.ExitCode);
        Assert.Contains("only flawed has", GradeText.DescribeFramework(grade.Facts));
    }

    [SampledTheory(0, VerdictCases = 2)]
    [InlineData(Bug.None, "", 39)]
    [InlineData(Bug.HoldsOffers, "offer-share wrong", 39)]
    [InlineData(Bug.DropsWorkWithoutOffers, "offer-drought lost, offer-small unclear, "
        + "offer-share unclear, offer-held unclear, call-ambiguous unclear, id-removed unclear, "
        + "takeover unclear", 33)]
    public async Task Grading_a_manually_started_framework_continues_if_it_recovers(
        Bug bug, string expected, int passed)
    {
        var grade = await RunAsync(new(bug) { IsByHand = true }, Plain());

        Assert.Equal((expected, passed), (Problems(grade), grade.Count(Verdict.Pass)));
    }

    [Fact]
    public void Grade_takes_the_agents_from_a_configuration_but_not_its_faults()
    {
        using var file = new TemporaryFile("""
            [[agents]]
            count = 2
            resources = "cpus:8;mem:1024;gpus:1"
            [emulation.task_state]
            ratio_task_failed = 0.5
            [[fault]]
            fault = "update.duplicate"
            """);

        var loaded = GradeCluster.Load(file.Path, null);

        Assert.Empty(loaded.Problems.Concat(loaded.Warnings));
        var cluster = GradeCluster.Calm(loaded.Settings!.Server).Cluster;
        Assert.Equal(
            (2, 0, 0.0),
            (cluster.Agents.Single().Count, cluster.Faults.Count, cluster.TaskState.EndRatioSum));
        Assert.Equal(2, GradeCluster.WarnOfIgnored(loaded).Count());
    }
}
