using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>What a correct framework does under failures does not look like a bug.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class CalmScreenTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_job_waits_for_its_retry_until_the_story_asks()
    {
        var run = Queue(Bug.IgnoresFailed);

        run.Act(Fail, 5);
        var early = run.Cluster.ViewForConsole();
        var story = run.Wait(130);
        var late = run.Cluster.ViewForConsole();

        Assert.EndsWith("finished, 1 to retry", JobsText.Of(early.Health[0].Jobs!));
        Assert.Matches(@"work-\d+ waiting for 5 s", HealthText.Of(early.Health[0], early));
        Assert.Equal(1, early.Health[0].Jobs!.Lost);
        Assert.NotNull(story.Judgement?.Question);
        Assert.EndsWith("1 lost", JobsText.Of(late.Health[0].Jobs!));
    }

    [Fact]
    public void A_job_waits_for_as_long_as_no_agent_can_take_it()
    {
        var run = Queue(Bug.None);

        run.Act("agents kill all", 100);

        var jobs = run.Cluster.ViewForConsole().Health[0].Jobs!;
        Assert.InRange(jobs.Waiting, 1, long.MaxValue);
        Assert.Equal(0, jobs.Overdue);
    }

    [Fact]
    public void A_job_that_needs_no_retry_is_lost_at_once()
    {
        var run = Queue(Bug.IgnoresFailed);
        run.Act("expect set retries_jobs=false", 0);

        run.Act(Fail, 1);

        Assert.Equal(1, run.Cluster.ViewForConsole().Health[0].Jobs!.Overdue);
    }

    [Fact]
    public void The_steps_of_a_ratio_are_its_failures_and_their_retries()
    {
        var story = Queue(Bug.None).Act("ratio set task_failed=0.3", 300);

        Assert.Contains(story.Steps, step => step.Text.Contains("FAILED"));
        Assert.Contains(story.Steps, step => step.Text.Contains("launched"));
        Assert.DoesNotContain(story.Steps, step => step.Text.Contains("FINISHED"));
        Assert.DoesNotContain(story.Steps, step => step.Text.Contains("RUNNING"));
    }

    [Fact]
    public void A_question_under_a_ratio_stays_on_the_screen()
    {
        var run = Queue(Bug.IgnoresFailed);
        run.Act("ratio set task_failed=0.3", 0);

        var verdicts = Enumerable.Range(0, 200).Select(_ => run.Wait(1).ShownVerdict).ToList();

        var later = verdicts.SkipWhile(verdict => verdict == Verdict.Open).ToList();
        Assert.Equal(Verdict.Unclear, later[0]);
        Assert.DoesNotContain(Verdict.Open, later);
    }

    [Fact]
    public void A_lasting_gap_under_a_ratio_names_what_excuses_it()
    {
        var run = new HandRun();
        run.Act("ratio set task_failed=0.3 --every 5s", 30);

        run.Act("agents kill all", 30);

        Assert.Matches(
            @"^so far \d+ tasks hit, \d+ recovered; no agent is alive", run.Stories[0].Summary);
    }

    [Fact]
    public void A_task_that_returns_and_is_killed_without_a_replacement_is_no_recovery()
    {
        var run = new HandRun(new FrameworkTraits { FailuresMax = 0 });
        run.Act("agents partition agent({agent}) --detect 1s --return-after 5s", 6);

        var times = Enumerable.Range(0, 40).Select(_ => run.Wait(0.5).TimeToRecover).ToList();

        Assert.Contains(run.Stories[0].Steps, step => step.Text.Contains("KILL"));
        Assert.All(times, time => Assert.Null(time));
    }

    [Fact]
    public void A_failure_amid_a_ratio_has_one_time_of_recovery()
    {
        var run = new HandRun();
        run.Act("ratio set task_lost=0.9 --every 4s", 20);
        run.AwaitRunningTask();

        var during = run.Act(Fail, 40);
        run.Act("heal", 60);

        var story = run.Stories[1];
        Assert.Equal("so far 1 task hit, 1 recovered; other failures go on", during.Summary);
        var time = SpanText.Tenths(story.TimeToRecover!.Value);
        Assert.StartsWith($"recovered after {time}, 3 of 3", story.End);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_fault_that_fails_no_task_leaves_a_lasting_problem_its_countdown()
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act("fault add update.duplicate", 0);

        run.Act(Fail, 20);

        Assert.All(run.Stories, story => Assert.StartsWith("fails in", story.Countdown));
    }

    [Theory]
    [InlineData(0.64, "0.6 s", "+0.6s")]
    [InlineData(149, "2 min 29 s", "+2:29")]
    [InlineData(24_066.1, "6 h 41 min", "+6:41:06")]
    public void A_time_is_readable_also_after_hours(double seconds, string length, string offset)
    {
        var span = TimeSpan.FromSeconds(seconds);

        Assert.Equal((length, offset), (SpanText.Tenths(span), SpanText.Offset(span)));
    }

    private static HandRun Queue(Bug bug)
    {
        var options = GradeCluster.For(FrameworkKind.Batch, SimulatedGrade.Full().Server);
        var run = new HandRun(new(bug, Purpose.Queue), options);
        run.AwaitRunningTask();
        return run;
    }
}
