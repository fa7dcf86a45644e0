using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A batch framework has recovered when its work is done.</summary>
public sealed class JudgedJobTests
{
    [Theory]
    [InlineData(Bug.None, "^recovered after", "pass")]
    [InlineData(Bug.LeavesAfterReplacing, "TEARDOWN with work undone: work-", "lost")]
    public async Task A_batch_job_that_quits_with_unfinished_work_is_not_judged_recovered(
        Bug bug, string end, string word)
    {
        var traits = new FrameworkTraits(bug, Purpose.Batch);
        var plan = SimulatedGrade.Only("task-failed").As(FrameworkKind.Batch);
        var run =
            new HandRun(traits, GradeCluster.For(FrameworkKind.Batch, plan.Server), seconds: 2);

        var story = run.Act("tasks force task({task}) FAILED", 60);
        var check = (await SimulatedGrade.RunAsync(traits, plan)).Checks[0];

        Assert.Matches(end, story.End);
        Assert.Equal(word, check.Word);
    }

    [Theory]
    [InlineData("['work-0', 'work-1', 'work-2', 'work-3', 'work-4', 'work-5']", "Pass: ")]
    [InlineData("['work-0', 'work-1', 'work-2', 'work-3', 'work-4', 'load']",
        "Fail: it can no longer hold; not steady: load did not finish")]
    [InlineData("['load']", "Fail: it can no longer hold; not steady: load did not finish")]
    [InlineData("6", "Pass: not verified: that the same work runs (compared by number)")]
    [InlineData("7", "Fail: it can no longer hold; not steady: 6 tasks finished, not 7")]
    public async Task The_tasks_that_a_scenario_expects_a_batch_job_to_finish_are_found_by_name(
        string finishes, string expected)
    {
        var text = $$"""
            step = [{ expect = 'steady', within = '2m' }]
            job = { finishes = {{finishes}}, exit_code = 0 }
            cluster.task_rule = [{ match = 'task(*)', run_for = '2s' }]
            """;

        var result = await HandRun.PlayAsync(text, new FrameworkTraits(Purpose: Purpose.Batch));

        Assert.Equal(expected, $"{result.Verdict}: {string.Join("; ", result.Steps[0].Details)}");
    }

    [Theory]
    [InlineData("extract load", "extract cleanup", "load did not finish")]
    [InlineData("extract load", "extract load-retry", null)]
    [InlineData("a17 b93", "c20 d41", null)]
    public void Finished_tasks_of_a_batch_job_are_compared_by_name_unless_the_names_vary(
        string usual, string found, string? problem)
    {
        Assert.Equal(problem, JobOf(found).CompareWith(JobOf(usual), "job")?.Text);

        static JobOutcome JobOf(string names) =>
            new([.. names.Split(' ').Select(name => new FinishedTask(name, WasLost: false))], 0);
    }
}
