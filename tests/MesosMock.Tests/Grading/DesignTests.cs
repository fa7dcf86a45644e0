using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary><c>grade</c> does not blame correct frameworks of common designs.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
[LongTests]
public sealed class DesignTests
{
    internal static readonly Dictionary<string, FrameworkTraits> Designs = new()
    {
        ["batch framework"] = new(Purpose: Purpose.Batch),
        ["pods"] = new() { Design = Design.Pod },
        ["database"] = new() { Design = Design.Database },
        ["custom executor"] = new() { Design = Design.Executor, HasExtras = true },
        ["operation feedback"] = new() { Design = Design.Reserving },
        ["cron"] = new() { TimeLimit = 20 },
        ["gang"] = new() { Design = Design.Gang },
        ["gang job"] = new(Purpose: Purpose.Batch) { Design = Design.Gang },
        ["daemon"] = new() { Design = Design.Daemon },
        ["rolling update"] = new() { UpdateEvery = 30 },
        ["lease"] = new() { Lease = 60 },
        ["patient"] = new() { Patience = 45 },
        ["slow start"] = new() { Boot = 70, WarmUp = 70 },
        ["supervised"] = new() { NeedsSupervisor = true },
        ["one name and UUIDs"] = new()
        {
            TaskName = "same",
            IdOf = (_, launch) => $"{launch:x8}-0000-4000-8000-000000000000",
        },
        ["ids that end in the name"] = new() { IdOf = (work, launch) => $"{launch:x12}.0.{work}" },
    };

    // The answers of the unusual designs. Without them, a check may ask, but never fails.
    private static readonly Dictionary<string, AppDesign> Answers = new()
    {
        ["gang"] = new() { GangSize = 3 },
        ["daemon"] = new() { Replicas = AppReplicas.PerAgent },
        ["patient"] = new() { UnreachableWait = TimeSpan.FromSeconds(45) },
    };

    public static TheoryData<string> Names => [.. Designs.Keys];

    [SampledTheory(0, VerdictCases = 6)]
    [MemberData(nameof(Names))]
    public async Task Each_correct_framework_design_passes_the_quick_grading_profile(string name)
    {
        var grade = await GradeAsync(name, Quick());

        Assert.Equal("", NotPassed(grade));
    }

    [SampledTheory(0, VerdictCases = 1)]
    [MemberData(nameof(Names))]
    public async Task No_grading_check_fails_or_is_unclear_for_a_correct_framework_design(
        string name)
    {
        var grade = await GradeAsync(name, Full());

        // Whether a database waits for an operator once its data is gone is a question of design.
        var open = grade.Checks.Where(check => !(check.IsAsked && check.Check.LosesVolumes
            && name == "database"));
        Assert.True((grade with { Checks = [.. open] }).Outcome.ExitCode == 0, Problems(grade));
        Golden.Verify(
            $"Designs/{name.Replace(' ', '-')}.txt",
            $"{grade.Facts.Kind}: {grade.Count(Verdict.Pass)} pass\n"
                + $"{NotPassed(grade).Replace(", ", "\n")}\n");
    }

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData("gang")]
    [InlineData("daemon")]
    [InlineData("patient")]
    public async Task An_unusual_design_that_is_not_stated_is_asked_and_never_fails(string name)
    {
        var grade = await RunAsync(Designs[name], Full());

        Assert.True(grade.Outcome.ExitCode == 4, Problems(grade));
        Assert.All(
            grade.Checks.Where(check => check.Verdict == Verdict.Unclear),
            check => Assert.True(check.Judgement.Question is not null, check.Sentence));
    }

    [SampledTheory(1)]
    [InlineData("gang", Bug.KillsTasksWhenSubscribed, "stream-closed wrong")]
    [InlineData("gang", Bug.CountsEachFailedUpdate, "update-twice wrong")]
    [InlineData("gang", Bug.KillsOnlyOnce, "kill-lost lost")]
    [InlineData("gang job", Bug.RelaunchesWhenSubscribed, "scheduler-restart twice")]
    [InlineData("daemon", Bug.KeepsReplacedTasks, "agent-returns twice")]
    [InlineData("daemon", Bug.IgnoresLost, "task-lost lost")]
    [InlineData("rolling update", Bug.KillsTasksWhenSubscribed, "stream-closed wrong")]
    [InlineData("lease", Bug.TrustsSavedLaunch, "crash-offers lost")]
    [InlineData("patient", Bug.KeepsReplacedTasks, "kill-lost twice")]
    [InlineData("patient", Bug.KillsOnlyOnce, "refused-kill twice")]
    [InlineData("patient", Bug.DropsKillsAtReconnect, "pending-kill-reconnect twice")]
    [InlineData("patient", Bug.TakesUnreachableTaskAsKilled, "pending-flap twice")]
    [InlineData("patient", Bug.ReconcilesOnlyExplicitly, "down-task-returns twice")]
    [InlineData("slow start", Bug.IgnoresLost, "task-lost lost")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Each_framework_design_fails_the_expected_grading_check_if_it_has_a_bug(
        string name, Bug bug, string expected)
    {
        var plan = Answer(name, Only(expected.Split(' ')[0]));

        var grade = await RunAsync(Designs[name] with { Bug = bug }, plan);

        Assert.Equal(expected, NotPassed(grade));
    }

    [Theory]
    [InlineData(Bug.None, "pass")]
    [InlineData(Bug.KeepsReplacedTasks, "twice")]
    public async Task Grading_lets_a_daemon_framework_launch_more_tasks_when_agents_are_added(
        Bug bug, string expected)
    {
        CheckStep[] steps =
        [
            CheckStep.Do("agents add 1"),
            CheckStep.Wait("steady", TimeSpan.FromSeconds(30)),
            .. CheckCatalogue.Find("agent-returns").Steps,
        ];
        var check = CheckCatalogue.Find("agent-returns") with { Steps = steps };

        var grade = await RunAsync(
            Designs["daemon"] with { Bug = bug },
            Answer("daemon", Full() with { Checks = [check] }));

        Assert.Equal(expected, grade.Checks[0].Word);
    }

    [Fact]
    public async Task A_batch_job_that_waits_for_an_unreachable_task_passes_grading()
    {
        var traits = Designs["patient"] with { Purpose = Purpose.Batch };

        var grade = await RunAsync(traits, Only("agent-dies"));

        Assert.Equal("", NotPassed(grade));
    }

    [Fact]
    public async Task Grading_suggests_the_supervise_flag_once_if_stream_loss_ends_the_framework()
    {
        var grade = await RunAsync(
            new() { NeedsSupervisor = true }, Only("stream-closed", "master-failover"));

        var summary = string.Join(' ', GradeText.Summary(grade).Select(line => line.Trim()));
        Assert.Matches("--supervise. It failed in 2 of 2 runs. again: .* the same in", summary);
        Assert.Single(grade.Causes);
    }

    [Fact]
    public async Task A_framework_with_a_fixed_port_passes_grading_checks_that_run_in_parallel()
    {
        var grade = await RunAsync(
            new() { HasFixedPort = true }, Only("task-lost", "agent-gone") with { Jobs = 2 });

        Assert.Equal(2, grade.Count(Verdict.Pass));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Grading_is_unclear_and_says_why_if_a_framework_kept_state_from_elsewhere()
    {
        var traits = new FrameworkTraits { Design = Design.Database, SharedStore = new() };

        var grade = await RunAsync(traits, Only("task-failed") with { Jobs = 2 });

        Assert.Equal("task-failed unclear", Problems(grade));
        Assert.EndsWith(StaleState.Advice, grade.Checks[0].Sentence);
    }

    [Fact]
    public async Task A_framework_that_reconciles_passes_grading_despite_state_from_another_mock()
    {
        var grade = await RunAsync(
            new() { SharedStore = new() }, Only("task-lost", "agent-gone") with { Jobs = 2 });

        Assert.Equal(2, grade.Count(Verdict.Pass));
    }

    private static Task<GradeResult> GradeAsync(string name, GradePlan plan) =>
        RunAsync(
            Designs[name],
            Answer(name, plan) with { IsSupervised = Designs[name].NeedsSupervisor });

    private static GradePlan Answer(string name, GradePlan plan) =>
        Answers.TryGetValue(name, out var keys)
            ? plan.Stating(plan.Design.With(new("work", keys)))
            : plan;
}
