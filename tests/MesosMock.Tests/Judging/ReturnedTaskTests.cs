using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>The return of a lost task mends nothing if its framework kills it as a stray.</summary>
public sealed class ReturnedTaskTests
{
    private const string Cut =
        "agents partition task(state=RUNNING) --mode one --detect 1s --return-after 8s";

    [SampledTheory(2)]
    [InlineData(1, 0, 0, true)]
    [InlineData(1, 0, 8, true)]
    [InlineData(1, 0, 12, false)]
    [InlineData(2, 0, 0, false)]
    [InlineData(2, 9, 8, false)]
    [InlineData(2, 15, 0, false)]
    public void A_job_stays_lost_if_its_returned_task_is_killed_soon_and_no_retry_comes(
        int tries, int backoff, int killDelay, bool isLost)
    {
        var run = Start(new() { TriesMax = tries, Backoff = backoff, KillDelay = killDelay }, "2m");

        run.Act(Cut, 40);

        var jobs = run.Cluster.ViewForConsole().Tested!.Jobs!;
        Assert.NotEqual(0, jobs.KilledTasks);
        Assert.Equal(isLost ? jobs.KilledTasks : 0, jobs.Lost);
    }

    [Fact]
    public void A_launch_before_the_return_may_be_the_retry_of_a_job_that_has_only_a_number()
    {
        var design = new JobDesign { Naming = (_, _, _, n) => ($"task {n}", $"{n}", "work") };
        var run = Start(design with { Backoff = 2 }, "10m");

        var story = run.Act(Cut, 170);

        Assert.NotEqual(0, run.Cluster.ViewForConsole().Tested!.Jobs!.KilledTasks);
        Assert.Equal(Verdict.Pass, story.Verdict);
    }

    [SampledTheory(1)]
    [InlineData(JobHabit.None, 1, 0, 0, "Fail")]
    [InlineData(JobHabit.None, 2, 0, 0, "Pass")]
    [InlineData(JobHabit.None, 2, 8, 4, "Pass")]
    [InlineData(JobHabit.None, 2, 15, 0, "Pass")]
    [InlineData(JobHabit.KeepsReturned, 1, 0, 0, "Pass")]
    public void A_service_that_was_killed_as_a_stray_stays_missing_when_services_are_counted_again(
        JobHabit habit, int tries, int backoff, int killDelay, string expected)
    {
        var run = Start(
            new(habit) { TriesMax = tries, Backoff = backoff, KillDelay = killDelay }, "never");
        var cut = run.Act(Cut, 13).Sequence;

        run.Act("expect set kind=service", 170);

        Assert.Equal(expected, $"{run.Stories.Single(story => story.Sequence == cut).Verdict}");
    }

    private static HandRun Start(JobDesign design, string runTime) =>
        new((design with { Stages = [3] }).ToTraits(), JobAccountTests.OptionsOf(runTime));
}
