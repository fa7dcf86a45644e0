using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests defining a framework's health by <c>[framework]</c> or a probe, and the mock's
/// guesses without them.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class StatedHealthTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Jobs = "[[cluster.task_rule]]\nmatch = 'task(*)'\nrun_for = '6s'";

    [Theory]
    [InlineData("replica = 3", "did you mean \"replicas\"")]
    [InlineData("kind = 'queu'", "did you mean \"queue\"")]
    [InlineData("healthy = 'cuont(task(*)) > 1'", "did you mean \"count\"")]
    [InlineData("healthy = 'steady'", "steady cannot be part of the condition")]
    [InlineData("probe = 'curl'", "give --probe")]
    [InlineData("calm_time = '1h'", "is longer than 2m")]
    [InlineData("retries_jobs = 1", "retries_jobs")]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_invalid_framework_setting_is_reported_with_file_line_and_nearest_name(
        string line, string advice)
    {
        var problem = Assert.Single(Read(line).Problems);

        Assert.StartsWith("a.toml:4:", problem);
        Assert.Contains(advice, problem);
    }

    [Theory]
    [InlineData("Healthy", "Pass")]
    [InlineData("Unhealthy", "Fail")]
    [InlineData("TimedOut", "Fail")]
    [InlineData("NotStarted", "Unclear")]
    [InlineData(null, "Fail")]
    public void Recovery_passes_only_if_the_health_probe_succeeds_after_the_calm_time(
        string? later, string expected)
    {
        ProbeState? state = ProbeState.Healthy;
        var run = new HandRun(new FrameworkTraits { Probe = _ => state });
        run.Act(Fail, 3);

        state = later is null ? null : Enum.Parse<ProbeState>(later);
        var story = run.Wait(200);

        Assert.Equal(expected, $"{story.Judgement!.Verdict}");
    }

    [Fact]
    public void A_probe_failing_before_the_fault_is_noted_but_its_output_is_not_exported()
    {
        var run = new HandRun(new FrameworkTraits { Probe = _ => ProbeState.Unhealthy });

        var story = run.Act(Fail, 200);

        Assert.Equal(DoubtKind.UnhealthyBefore, story.Judgement!.Doubt?.Kind);
        var output = Assert.Single(story.Steps, step => step.Text == "probe: degraded");
        Assert.True(output.After < story.Steps[^1].After, "the output has moved in time");
        Assert.DoesNotContain("degraded", run.Export());
    }

    [Theory]
    [InlineData(Bug.NeverResubscribes, "master failover", "NotSubscribed")]
    [InlineData(Bug.DropsIdAtSilence, "frameworks silence all", "NewId")]
    [InlineData(Bug.RelaunchesWhenSubscribed, "frameworks disconnect all", "WorkTwice")]
    [InlineData(Bug.KeepsReplacedTasks, "agents partition agent({agent})", "WorkTwice")]
    public void A_protocol_violation_fails_a_framework_even_if_its_health_probe_passes(
        Bug bug, string line, string problem)
    {
        var run = new HandRun(new FrameworkTraits(bug) { Probe = _ => ProbeState.Healthy });

        var judgement = run.ExpectRecovery(60, line);

        Assert.Equal($"Fail {problem}", $"{judgement.Verdict} {judgement.Problem?.Kind}");
    }

    [Fact]
    public void The_recovery_verdict_compares_the_running_task_count_of_each_app_by_name()
    {
        var story = Start(new(Bug.ReplacesWithOtherApp, Purpose.Apps), "").Act(Fail, 130);

        Assert.Equal((Verdict.Fail, "web"), (story.Verdict, story.Judgement?.Problem?.App));
    }

    [Theory]
    [InlineData(Bug.IgnoresFailed, Purpose.Service, Fail)]
    [InlineData(Bug.KillsTasksWhenSubscribed, Purpose.Service, "frameworks disconnect all")]
    [InlineData(Bug.IgnoresFailed, Purpose.Periodic, "tasks force task(state=RUNNING) FAILED")]
    [InlineData(Bug.None, Purpose.Service, "agents kill agent({agent})")]
    public void Applying_the_setting_that_a_failed_verdict_suggests_makes_it_a_pass(
        Bug bug, Purpose purpose, string action)
    {
        var traits = new FrameworkTraits(bug, purpose) { Patience = 280 };
        var rules = purpose == Purpose.Periodic ? Jobs : "";

        var guessed = Start(traits, rules).Act(action, 200);
        var line = guessed.Steps[^1].Text.Replace("if not: [framework] ", "");
        var stated = Start(traits, $"{line}\n{rules}").Act(action, 320);

        Assert.False(guessed.Judgement!.HasRecovered);
        Assert.StartsWith("guessed:", guessed.Steps[^2].Text);
        Assert.True(stated.Judgement!.HasRecovered, stated.End);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_framework_that_keeps_waiting_for_a_dead_agent_fails_by_a_guess()
    {
        var story = Start(new() { Patience = 300 }, "").Act("agents kill agent({agent})", 200);

        Assert.Equal(Verdict.Fail, story.Judgement!.Verdict);
        Assert.Equal(Guess.ReplacesUnreachable, story.Judgement.Problem?.Guess);
        Assert.Contains(story.Steps, step => step.Text.Contains("unreachable_wait"));
    }

    [Theory]
    [InlineData("{0}.{1}", Bug.None, "Pass 0")]
    [InlineData("{0}.{1}", Bug.DropsFailedWork, "Fail 0")]
    [InlineData("{1}", Bug.DropsFailedWork, "Pass 1")]
    public void If_tasks_share_a_name_a_retry_is_recognised_by_task_id_or_is_unverified(
        string id, Bug bug, string expected)
    {
        var traits = new FrameworkTraits(bug, Purpose.Queue)
        {
            TaskName = "job",
            IdOf = (work, launch) => id.Replace("{0}", work).Replace("{1}", $"{launch}"),
        };

        var judgement = Start(traits, $"retries_jobs = true\n{Jobs}").ExpectRecovery(30, Fail);

        Assert.Equal(expected, $"{judgement.Verdict} {judgement.Unverified.Count}");
    }

    [Theory]
    [InlineData(Bug.None, "Pass")]
    [InlineData(Bug.RelaunchesWhenSubscribed, "Fail JobRepeated")]
    public void A_job_that_ends_during_a_failover_must_not_run_again(Bug bug, string expected)
    {
        var run = Start(new(bug, Purpose.Queue), $"kind = 'queue'\nretries_jobs = true\n{Jobs}");

        var judgement = run.ExpectRecovery(60, "master failover --gap 10s");

        Assert.Equal(expected, $"{judgement.Verdict} {judgement.Problem?.Kind}".TrimEnd());
    }

    [Fact]
    public void A_job_that_had_finished_before_a_failover_must_not_run_again()
    {
        // The first job after the failover has the name of the queue's first job.
        var hasFailedOver = false;
        string? renamed = null;
        var traits = new FrameworkTraits(Purpose: Purpose.Queue)
        {
            NameOf = Rename,
            IdOf = (work, launch) => $"{Rename(work)}.{launch}",
        };
        var run = Start(traits, $"kind = 'queue'\n{Jobs}");
        run.Ask(new() { PrecedesAction = true });
        run.AwaitRunningTask();
        run.Act("master failover --gap 10s", 0);
        hasFailedOver = true;

        var story = run.Wait(60);

        Assert.Equal(Verdict.Fail, story.Verdict);
        Assert.Equal("work-0 ran again after it had finished", story.End);

        string Rename(string work)
        {
            renamed ??= hasFailedOver ? work : null;
            return work == renamed ? "work-0" : work;
        }
    }

    [Theory]
    [InlineData(
        Bug.ReplacesWithOtherApp, "apps", "task-failed agent-returns", "api in place of web")]
    [InlineData(Bug.IgnoresFailed, "autoscaler", "task-failed", null)]
    public async Task With_stated_health_grade_names_a_cause_only_with_evidence(
        Bug bug, string design, string checks, string? cause)
    {
        var row = AgreementTests.Designs[design].RowOf(new(bug, Fail), isStated: true);
        var plan = SimulatedGrade.Only(checks.Split(' ')) with { Server = row.Options };

        var grade = await SimulatedGrade.RunAsync(row.Traits, plan);

        var text = new CauseText(Assert.Single(grade.Causes));
        Assert.All(grade.Checks, check => Assert.Equal("lost", check.Word));
        Assert.Equal(cause is null, text.Remedy is "");
        Assert.Contains(cause ?? "probe", string.Join('\n', GradeText.Summary(grade)));
    }

    [Fact]
    public void Resubscribing_does_not_extend_the_allowed_wait_for_an_unreachable_task()
    {
        var traits = new FrameworkTraits(Bug.WaitsForUnreachable) { StreamLife = 40 };
        var run = Start(traits, "unreachable_wait = '1m'");

        var judgement = run.ExpectRecovery(60, "agents kill agent({agent})");

        Assert.Equal(Verdict.Fail, judgement.Verdict);
        Assert.InRange(run.Runner.Now.TotalSeconds, 150, 220);
    }

    [Theory]
    [InlineData(Bug.None, true)]
    [InlineData(Bug.IgnoresFailed, false)]
    [Trait(Tier.Name, Tier.Fast)]
    public void Recovery_is_judged_correctly_if_a_framework_scales_up_between_two_failures(
        Bug bug, bool recovers)
    {
        var run = new HandRun(new(bug) { Ramp = 100 }, seconds: 0);
        Assert.True(run.ExpectRecovery(30, "frameworks disconnect all").HasRecovered);
        run.Wait(102 - run.Runner.Now.TotalSeconds);

        var second = run.ExpectRecovery(30, Fail);

        Assert.Equal(recovers, second.HasRecovered);
        Assert.Equal(2, run.Cluster.Observers.Awaited.Judge!.Steady!.Replicas);
    }

    [Theory]
    [InlineData(Bug.None, "master failover --gap 57s", true)]
    [InlineData(Bug.NeverResubscribes, "master failover --gap 5s", false)]
    public void A_steady_wait_is_unclear_if_the_injected_failure_used_up_its_hard_timeout(
        Bug bug, string line, bool isUnclear)
    {
        var run = new HandRun(bug);
        run.Act(line, 0);
        var steady =
            WaitExpression.Of(new SteadyQuestion { OwnTimeout = TimeSpan.FromMinutes(1) });

        for (var second = 0; second <= 60; second++)
        {
            Assert.False(steady.IsMet(run.Cluster.Observers));
            run.Wait(1);
        }

        Assert.Equal(isUnclear, steady.Doubt is not null);
    }

    [Fact]
    public void Recovery_is_judged_with_the_configured_calm_time_and_timeout()
    {
        const string Times = "replicas = 3\ncalm_time = '1s'\ntimeout = '20s'";

        Assert.Equal(Verdict.Pass, Start(new(), Times).Act(Fail, 4).Judgement!.Verdict);
        Assert.Equal(
            Verdict.Fail, Start(new(Bug.IgnoresFailed), Times).Act(Fail, 22).Judgement!.Verdict);
    }

    [Fact]
    public async Task With_the_settings_that_grade_prints_a_rerun_need_not_learn_the_framework()
    {
        var plain = new FrameworkTraits();
        var plan = SimulatedGrade.Only("task-failed", "update-twice");
        var table = GradeText.LearnedTable(await SimulatedGrade.RunAsync(plain, plan)).Skip(3);

        var design = Read(string.Join('\n', table)).Scenario!.Server.Cluster.Design;
        var again = await SimulatedGrade.RunAsync(plain, plan.Stating(design));

        Assert.Equal(["kind = \"service\"", "replicas = 3", "gang_size = 1"], table);
        Assert.Equal(2, again.Count(Verdict.Pass));
        Assert.Empty(GradeText.LearnedTable(again));
    }

    [Fact]
    public async Task The_grade_summary_counts_unverified_passes_separately()
    {
        var queue = new FrameworkTraits(Bug.DropsFailedWork, Purpose.Queue);

        var grade = await SimulatedGrade.RunAsync(queue, SimulatedGrade.Quick());

        Assert.Equal(4, grade.Outcome.ExitCode);
        Assert.Equal("2 passed, 8 not fully verified", GradeText.Tally(grade).First().Parts);
    }

    [Theory]
    [InlineData(Design.Pod, Bug.None, null, "Pass")]
    [InlineData(Design.Gang, Bug.None, null, "Unclear")]
    [InlineData(Design.Gang, Bug.None, 3, "Pass")]
    [InlineData(Design.Task, Bug.CountsEachFailedUpdate, null, "Unclear")]
    [InlineData(Design.Task, Bug.CountsEachFailedUpdate, 1, "Fail")]
    public async Task The_scenario_file_of_a_grade_check_gives_the_same_verdict_as_the_check(
        Design design, Bug bug, int? gangSize, string expected)
    {
        var check = CheckCatalogue.Find("update-twice");
        var plan = SimulatedGrade.Quick().Stating(new() { GangSize = gangSize });
        var file = new CheckFile(check, FrameworkFacts.Typical, plan).Show();

        var result = await HandRun.PlayAsync(file, new FrameworkTraits(bug) { Design = design });

        Assert.Equal(expected, $"{result.Verdict}");
    }

    private static HandRun Start(FrameworkTraits traits, string keys) =>
        new(traits, Read(keys).Scenario!.Server);

    private static LoadedScenario Read(string keys) => ScenarioReader.Read(
        "a.toml",
        "step = [{ wait = 'steady' }]\ncluster.like_mesos = true\n" + $"[framework]\n{keys}",
        ScenarioOverrides.None with { Flags = [new("mesos.agent_count", "", "4", true)] });
}
