using MesosMock.Protocol.V1;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>Tests that <c>grade</c> fails each kind of task of a framework, since one task does not
/// represent all.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class TaskSortTests
{
    private static readonly FrameworkTraits Apps = new(Purpose: Purpose.Apps);

    [Theory]
    [InlineData("web-0", "web-12", true)]
    [InlineData("worker1", "worker2", true)]
    [InlineData("web-x7k2p", "web-9qqrs", true)]
    [InlineData("abcdef.web", "12ab9c.web", true)]
    [InlineData(
        "a.aaaaaaaa-bbbb-4ccc-addd-eeeeeeeeeeee", "a.12345678-1234-4234-8234-123456789012", true)]
    [InlineData("web1", "db1", false)]
    [InlineData("node-0-server", "node-0-backup", false)]
    public void Grading_groups_tasks_whose_names_differ_only_in_numbers_or_ids(
        string one, string other, bool isSame) =>
        Assert.Equal(isSame, NamePattern.Of(one) == NamePattern.Of(other));

    [Theory]
    [InlineData("task-failed", TaskState.Failed, "lost")]
    [InlineData("task-lost", TaskState.Lost, "lost")]
    [InlineData("task-finished", TaskState.Finished, "unclear")]
    [InlineData("task-rare-ends", TaskState.Killed, "lost")]
    [InlineData("launch-lost", TaskState.Gone, "lost")]
    [InlineData("agent-gone", TaskState.GoneByOperator, "lost")]
    [InlineData("agent-dies", TaskState.Unreachable, "unclear")]
    [InlineData("agent-drained", TaskState.Killed, "lost")]
    [InlineData("away-agent-new-id", TaskState.Unknown, "lost")]
    internal async Task A_grade_check_injects_its_failure_into_a_task_of_each_app(
        string id, TaskState state, string expected)
    {
        var plan = Only(id).As(FrameworkKind.Service);

        var correct = await PlayAsync(Apps, plan);
        var flawed = await PlayAsync(Apps with { OddWork = "db", Gap = new(state) }, plan);

        Assert.Equal(("pass", expected), (correct.Word, flawed.Word));
        Assert.Contains("; tried with web, api, db", correct.Sentence);
    }

    [Theory]
    [InlineData(Design.Pod, Purpose.Service, "work-* (pod)")]
    [InlineData(Design.Executor, Purpose.Service, "work-* (custom executor)")]
    [InlineData(Design.Database, Purpose.Service, "work-* (volume)")]
    [InlineData(Design.Executor, Purpose.Batch, "work-* (job, custom executor)")]
    public async Task A_grade_check_also_targets_a_task_that_is_launched_unlike_the_others(
        Design design, Purpose purpose, string sort)
    {
        // In a batch framework the differently launched task is work-5, which starts only after
        // earlier tasks have finished.
        var odd = purpose == Purpose.Batch ? "work-5" : "work-2";
        var traits = new FrameworkTraits(Purpose: purpose) { Design = design, OddWork = odd };
        var plan = Only("task-lost");

        var correct = await PlayAsync(traits, plan);
        var flawed = await PlayAsync(traits with { Gap = new(TaskState.Lost) }, plan);

        Assert.Equal(("pass", "lost"), (correct.Word, flawed.Word));
        Assert.Contains($", {sort}", correct.Sentence);
    }

    [Theory]
    [InlineData(null, "pass")]
    [InlineData(0, "lost")]
    [InlineData(1, "lost")]
    public async Task A_grade_check_targets_both_the_batch_and_the_service_tasks_of_a_framework(
        int? flawedWork, string expected)
    {
        using var file = new TemporaryFile("""
            task_rule = [{ match = 'task(work-0)', run_for = '6s' }]
            framework.healthy = '''count(task(work-1,work-2,state=RUNNING)) == 2
              and event(UPDATE, task=work-0.*, state=FINISHED)'''
            """);
        var server = GradeCluster.ServerOf(GradeCluster.Load(file.Path, null), keepsRunTimes: true);
        var traits = new FrameworkTraits(Purpose: Purpose.Periodic)
        {
            OddWork = $"work-{flawedWork}",
            Gap = new(TaskState.GoneByOperator),
        };

        var result = await PlayAsync(traits, Only("agent-gone") with { Server = server });

        Assert.Equal(expected, result.Word);
    }

    [Fact]
    public async Task Grade_lists_a_kind_of_task_that_ran_only_once_as_not_verified()
    {
        using var file = new TemporaryFile("framework.replicas = 3");
        var server = GradeCluster.ServerOf(GradeCluster.Load(file.Path, null));
        var launches = 0;
        var traits = new FrameworkTraits
        {
            NameOf = work => ++launches == 3 ? "once" : work,
        };
        var plan = (Only("task-failed") with { Server = server }).As(FrameworkKind.Service);

        var result = await PlayAsync(traits, plan);

        Assert.Equal("pass", result.Word);
        Assert.Equal(["the same failure of once"], result.Unverified);
    }

    [Fact]
    public async Task A_grade_check_runs_once_for_a_framework_with_one_sort_of_task()
    {
        var result = await PlayAsync(new(), Only("task-lost"));

        Assert.Equal(result.Played?.Duration, result.Duration);
    }

    [Theory]
    [InlineData("db", "task-failed lost")]
    [InlineData("web", "task-failed lost, offer-drought n/a")]
    public async Task Dependent_grade_checks_are_skipped_only_if_the_first_kind_of_task_fails(
        string odd, string expected)
    {
        var traits = Apps with { OddWork = odd, Gap = new(TaskState.Failed) };
        var plan = Only("task-failed", "offer-drought").As(FrameworkKind.Service);

        var grade = await RunAsync(traits, plan);

        Assert.Equal(expected, NotPassed(grade));
        Assert.EndsWith($"; the failure hit {odd}", grade.Checks[0].Sentence);
    }

    [Fact]
    public async Task Grade_reports_a_sort_of_task_that_is_never_replaced_as_one_cause()
    {
        var traits = Apps with { OddWork = "db", Gap = new(TaskState.Failed) };
        var plan = Only("task-failed", "launch-lost", "pending-all").As(FrameworkKind.Service);

        var grade = await RunAsync(traits, plan);

        Assert.Equal(
            "it replaced other tasks after TASK_FAILED, but not db",
            new CauseText(Assert.Single(grade.Causes)).Title);
    }

    [Fact]
    public async Task On_a_shared_mock_a_grade_check_runs_once_and_lists_untested_sorts_of_tasks()
    {
        var plan = Only("task-failed").As(FrameworkKind.Service);

        var result = await PlayAsync(Apps with { IsByHand = true }, plan);

        Assert.EndsWith("with web; not verified: the same failure of api, db", result.Sentence);
    }

    [Fact]
    public void A_grade_check_targets_the_chosen_task_however_its_selector_is_spelled()
    {
        const string Tasks = "task(state=RUNNING, framework={framework})";
        var step = new CheckStep(new Step(Verb.Do)
        {
            Expression = $"count({Tasks}) > 1",
            Lines = [$"tasks crash {Tasks}"],
        });
        var facts = FrameworkFacts.Typical with { Victim = new("db", false, false, false, false) };

        var file = new CheckFile(CheckCatalogue.TaskFailed with { Steps = [step] }, facts, Quick());

        Assert.Contains($"count({Tasks}) > 1', do = 'tasks crash task({{task}})'", file.Show());
    }

    private static async Task<CheckResult> PlayAsync(FrameworkTraits traits, GradePlan plan) =>
        (await RunAsync(traits, plan)).Checks.Single();
}
