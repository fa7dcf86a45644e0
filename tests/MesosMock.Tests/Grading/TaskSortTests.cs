using MesosMock.Protocol.V1;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>In a grade, failing one task is not representative of all kinds of task.</summary>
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
    public void Numbers_and_ids_make_no_sort(string one, string other, bool isSame) =>
        Assert.Equal(isSame, TaskSort.PatternOf(one) == TaskSort.PatternOf(other));

    [Theory]
    [InlineData("task-failed", TaskState.Failed, "lost")]
    [InlineData("task-lost", TaskState.Lost, "lost")]
    [InlineData("task-finished", TaskState.Finished, "weak")]
    [InlineData("task-rare-ends", TaskState.Killed, "lost")]
    [InlineData("launch-lost", TaskState.Gone, "lost")]
    [InlineData("agent-gone", TaskState.GoneByOperator, "lost")]
    [InlineData("agent-dies", TaskState.Unreachable, "weak")]
    [InlineData("agent-drained", TaskState.Killed, "lost")]
    [InlineData("away-agent-new-id", TaskState.Unknown, "lost")]
    public async Task Each_app_is_hit(string id, TaskState state, string expected)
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
    public async Task A_task_of_another_make_is_hit(Design design, Purpose purpose, string sort)
    {
        // The last task of a batch job runs only after the first ones.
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
    public async Task A_job_and_a_service_are_both_hit(int? flawedWork, string expected)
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
    public async Task A_sort_that_does_not_run_again_is_named_and_blames_nobody()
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
    public async Task A_framework_with_one_sort_gets_one_run()
    {
        var result = await PlayAsync(new(), Only("task-lost"));

        Assert.Equal(result.Played?.Duration, result.Duration);
    }

    [Theory]
    [InlineData("db", "task-failed lost")]
    [InlineData("web", "task-failed lost, offer-drought n/a")]
    public async Task The_first_run_decides_whether_later_checks_apply(string odd, string expected)
    {
        var traits = Apps with { OddWork = odd, Gap = new(TaskState.Failed) };
        var plan = Only("task-failed", "offer-drought").As(FrameworkKind.Service);

        var grade = await RunAsync(traits, plan);

        Assert.Equal(expected, NotPassed(grade));
        Assert.EndsWith($"; the failure hit {odd}", grade.Checks[0].Sentence);
    }

    [Fact]
    public async Task A_sort_that_is_not_replaced_is_one_cause()
    {
        var traits = Apps with { OddWork = "db", Gap = new(TaskState.Failed) };
        var plan = Only("task-failed", "launch-lost", "pending-all").As(FrameworkKind.Service);

        var grade = await RunAsync(traits, plan);

        Assert.Equal(
            "it replaced other tasks after TASK_FAILED, but not db",
            new CauseText(Assert.Single(grade.Causes)).Title);
    }

    [Fact]
    public async Task A_shared_mock_gets_one_run_and_names_the_other_sorts()
    {
        var plan = Only("task-failed").As(FrameworkKind.Service);

        var result = await PlayAsync(Apps with { IsByHand = true }, plan);

        Assert.EndsWith("with web; not verified: the same failure of api, db", result.Sentence);
    }

    [Fact]
    public void An_action_is_aimed_however_it_spells_its_selector()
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
