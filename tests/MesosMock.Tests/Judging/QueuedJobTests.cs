namespace MesosMock.Tests.Judging;

/// <summary>A failed job may wait behind others, and its story tells what has become of it.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class QueuedJobTests
{
    private const string Queue = "kind = 'queue'";
    private const string Retries = "retries_jobs = true";
    private const string Loss = "launch a.1=a; wait 15; fail a.1";
    private const string Retry = "launch a.2=a; wait 10";
    private const string Others = "launch d=d; wait 42; launch e=e; wait 42";

    [SampledTheory(1)]
    [InlineData("", Retry, "Pass", @"; a ran again after 4\d s, behind 2 other jobs")]
    [InlineData(Retries, Retry, "Pass", @"; a ran again after 4\d s, behind 2 other jobs")]
    [InlineData("", Others, "Unclear WorkMissing", "^a did not run again")]
    [InlineData(Retries, Others, "Fail WorkMissing", "still missing: a")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_job_behind_others_has_the_whole_limit(
        string stated, string rest, string outcome, string summary)
    {
        var run = new ScriptedRun($"{Queue}\n{stated}").Play(Loss, "launch b=b c=c; wait 42");
        Assert.Equal(
            (Verdict.Open, HealthState.Recovering, 1),
            (run.Story.Verdict, run.Line.State, run.Line.Jobs?.Waiting));

        run.Play(rest);

        Assert.Equal(outcome, run.Outcome);
        Assert.Matches(summary, run.Story.Summary);
    }

    [Theory]
    [InlineData("", 20, "Pass")]
    [InlineData("", 38, "Weak JobRetriedLate")]
    [InlineData(Retries, 35, "Weak")]
    public void The_wait_ends_once_the_other_jobs_are_long_over(
        string stated, int pause, string outcome)
    {
        var run = new ScriptedRun($"{Queue}\n{stated}").Play(Loss, "launch b=b; wait 15; kill b");

        Assert.Equal(outcome, run.Play($"wait {pause}", Retry).Outcome);
        Assert.Empty(run.Story.Findings);
    }

    [Fact]
    public void The_end_of_the_wait_is_no_recovery_and_a_later_job_does_not_renew_it()
    {
        var run = new ScriptedRun(Queue).Play(Loss, "wait 40; launch b=b");

        Assert.Equal("Unclear WorkMissing", run.Outcome);
        Assert.Equal((null, null), (run.Line.RecoveredIn, run.Story.TimeToRecover));
        Assert.Null(run.Hand.Wait(10).RecoveredAfter);
        Assert.Equal(0, run.Line.Jobs?.Waiting);
    }

    [Theory]
    [InlineData("web-1.2=web", true)]
    [InlineData("web-new=mail", false)]
    public void The_end_of_the_wait_for_a_service_is_no_recovery(string task, bool passes)
    {
        var run = new ScriptedRun()
            .Play("launch web-1.1=web web-2.1=web web-3.1=web; wait 15; fail web-1.1")
            .Play($"launch {task}; wait 45");

        Assert.Equal(passes ? Verdict.Pass : Verdict.Unclear, run.Story.Verdict);
        Assert.Equal(passes, run.Line.RecoveredIn is not null);
    }

    [Fact]
    public void A_job_waits_anew_when_the_limits_are_turned_on()
    {
        var run = new ScriptedRun(Queue).Play(DebuggerTests.Off, Loss, "launch b=b; wait 200");

        run.Play("expect set timeout=auto; wait 45", Retry);

        Assert.True(run.Story.Judgement?.Difference is null, run.Story.End);
        Assert.Contains("a ran again after 4 min, behind 1 other job", run.Story.End);
    }

    [Theory]
    [InlineData(JobHabit.None, false)]
    [InlineData(JobHabit.StopsAtFailure, true)]
    public void A_long_queue_does_not_fail_under_a_ratio(JobHabit habit, bool fails)
    {
        var design = new JobDesign(habit) { Backoff = 45 };
        var run = new Stories.HandRun(design.ToTraits(), JobAccountTests.OptionsOf("6s", ""));

        run.Act("ratio set ratio_task_failed=0.2", 400);
        run.Act("ratio set ratio_task_failed=0", 150);

        Assert.Equal(fails, run.Stories.Any(story => story.Verdict == Verdict.Fail));
        Assert.True(fails || run.Stories[0].Judgement?.Difference is null, run.Stories[0].End);
    }

    [Fact]
    public void An_old_story_and_its_export_tell_of_a_retry_after_the_verdict()
    {
        var run = new ScriptedRun(Queue).Play(Loss, "wait 40; disconnect; wait 10", Retry);

        var story = run.Hand.Stories[0];

        Assert.Matches(@"^a ran again after 5\d s$", story.End);
        Assert.InRange(story.TimeToRecover.GetValueOrDefault().TotalSeconds, 50, 60);
        Assert.Contains("recorded: a ran again after 5", run.Hand.Export(story.Sequence));
    }

    [Fact]
    public void The_late_retry_of_one_job_does_not_hide_that_another_is_lost()
    {
        var run = new ScriptedRun(Queue).Play("launch b=b", Loss, "fail b; wait 40", Retry);

        Assert.StartsWith("b did not run again", run.Story.End);
    }

    [Fact]
    public void A_further_failure_during_the_wait_is_no_help()
    {
        var run = new ScriptedRun(Queue).Play(Loss, "launch b=b; wait 50; disconnect", Retry);

        Assert.All(run.Hand.Stories, story => Assert.Equal(Verdict.Pass, story.Verdict));
    }

    [Theory]
    [InlineData(5, "Pass")]
    [InlineData(40, "Weak")]
    public void The_wait_excuses_no_other_problem(int delay, string outcome)
    {
        var run = new ScriptedRun($"{Queue}\nhealthy = 'count(task(state=RUNNING)) >= 2'")
            .Play("launch x=x y=y", Loss, $"kill x y; launch b=b; wait {delay}; launch c=c");

        Assert.Equal(outcome, run.Play("wait 40", Retry).Outcome);
    }

    [Theory]
    [InlineData(0, "Pass")]
    [InlineData(12, "Weak")]
    public void A_problem_that_outlasts_the_wait_keeps_its_limit(int delay, string outcome)
    {
        var run = new ScriptedRun($"{Queue}\nhealthy = 'count(task(state=RUNNING)) >= 3'")
            .Play("launch x=x y=y", Loss, "kill x y; launch b=b; wait 12", Retry);

        Assert.Equal(outcome, run.Play($"wait {delay}; launch c=c; wait 10").Outcome);
        Assert.DoesNotContain("behind", run.Story.End);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void After_the_unclear_verdict_of_a_short_test_a_job_has_only_its_usual_time()
    {
        var run = new ScriptedRun(Queue).Play(Loss, "launch b=b");

        var test = run.Hand.Ask(new() { Timeout = TimeSpan.FromSeconds(2) });

        Assert.Equal((Verdict.Unclear, "Pass"), (test.Verdict, run.Play("wait 7", Retry).Outcome));
    }

    [Fact]
    public void A_job_with_no_other_ahead_has_a_quarter_of_the_limit() => Assert.InRange(
        new ScriptedRun(Queue).Play(Loss, "wait 10").Story.TimeLeft?.TotalSeconds ?? 0, 19, 21);

    [Theory]
    [InlineData("8s", "Pass")]
    [InlineData("10m", "Weak")]
    public void Only_a_task_from_before_the_new_stream_keeps_a_story_waiting_for_a_RECONCILE(
        string runTime, string verdict)
    {
        var run = new Stories.HandRun(
            new(Grading.Bug.NeverReconciles, Grading.Purpose.Queue),
            JobAccountTests.OptionsOf(runTime, Queue),
            seconds: 3);

        run.Act("frameworks disconnect all", 20);
        var meanwhile = Enumerable.Range(0, 90).Select(_ => run.Wait(1).Verdict).Distinct();

        Assert.Equal([verdict == "Pass" ? Verdict.Pass : Verdict.Open], meanwhile.ToList());
        Assert.Equal(verdict, $"{run.Wait(30).Verdict}");
    }
}
