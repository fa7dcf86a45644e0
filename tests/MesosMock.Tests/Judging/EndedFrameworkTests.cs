using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>The verdict on a batch framework that ends during its failure.</summary>
public sealed class EndedFrameworkTests
{
    private const string Fail = "tasks force task(state=RUNNING) FAILED --mode one";
    private const string Cut =
        "agents partition task(state=RUNNING) --mode one --detect 1s --return-after 3m";

    private const string NoRetries = "kind = 'batch'\nretries_jobs = false";

    [SampledTheory(1)]
    [InlineData(JobHabit.GivesUpAtFailure, Fail, NoRetries, "Pass")]
    [InlineData(JobHabit.GivesUpAtFailure, Cut, NoRetries, "Pass")]
    [InlineData(JobHabit.GivesUpAtFailure, Fail, "retries_jobs = false", "Pass")]
    [InlineData(JobHabit.GivesUpAtFailure, Fail, "retries_jobs = true", "Fail")]
    [InlineData(JobHabit.GivesUpAtFailure, Fail, "kind = 'queue'\nretries_jobs = false", "Fail")]
    [InlineData(JobHabit.CrashesAtFailure, Fail, NoRetries, "Fail")]
    public async Task A_batch_framework_without_retries_may_give_up_with_an_error(
        JobHabit habit, string failure, string statement, string expected)
    {
        var design = new JobDesign(habit) { Stages = [6] };
        var run = Start(design, statement);

        var story = run.Act(failure, 3);
        var replay = await HandRun.PlayAsync(run.Export(), design.ToTraits());
        var later = run.Wait(240);

        Verdict[] verdicts = [story.Verdict, replay.Verdict, later.Verdict];
        Assert.All(verdicts, verdict => Assert.Equal(expected, $"{verdict}"));
    }

    [Theory]
    [InlineData(JobHabit.GivesUpAtFailure, true)]
    [InlineData(JobHabit.CrashesAtFailure, false)]
    public void Without_a_statement_the_failure_names_the_key_that_would_allow_the_exit(
        JobHabit habit, bool isNamed)
    {
        var story = Start(new(habit) { Stages = [6] }).Act(Fail, 10);

        Assert.Equal(Verdict.Fail, story.Verdict);
        Assert.Equal(isNamed, story.Steps.Any(step => step.Text.Contains("retries_jobs = false")));
    }

    [SampledTheory(1)]
    [InlineData(Cut, "the return of S")]
    [InlineData(
        "agents black-hole task(state=RUNNING) --mode one --for 3m",
        "the end of fault agent.black-hole")]
    [InlineData("fault add update.duplicate", "the end of fault update.duplicate")]
    public void A_story_decides_when_its_framework_ends_and_keeps_saying_what_it_has_not_tested(
        string failure, string untested)
    {
        var run = Start(new() { Stages = [6] });
        run.Act(failure, 0);

        var atExit = AwaitExit(run);
        var later = run.Wait(240);

        Assert.All([atExit, later], story =>
        {
            Assert.True(story.Judgement!.HasRecovered, story.End);
            Assert.Contains($"not verified: {untested}", story.Summary);
            Assert.Contains(story.Judgement.Unverified, one => one.Contains(untested));
        });
    }

    [Fact]
    public void A_framework_that_outlasts_the_failure_has_verified_its_end()
    {
        var run = Start(new() { Stages = [60] });

        var open = run.Act(Cut, 100);
        var story = AwaitExit(run);

        Assert.Equal((Verdict.Open, Verdict.Pass), (open.Verdict, story.Verdict));
        Assert.DoesNotContain("not verified", story.Summary);
    }

    [Theory]
    [InlineData("3m", "Fail Fail")]
    [InlineData("1h", "Pass Pass")]
    public void A_late_error_exit_fails_only_a_story_that_still_waits(string away, string expected)
    {
        var run = Start(new(JobHabit.FailsAfterTeardown) { Stages = [6] });
        run.Act(Cut.Replace("3m", away), 0);

        var story = AwaitExit(run);

        Assert.Equal(expected, $"{story.Verdict} {run.Wait(240).Verdict}");
    }

    [Fact]
    public void A_test_does_not_wait_for_a_return_that_no_framework_would_see()
    {
        var run = Start(new() { Stages = [6] });
        var action = run.Act(Cut, 0).Sequence;

        var pass = run.Ask(new() { Timeout = TimeSpan.FromMinutes(2), Action = action });

        Assert.Equal(Verdict.Pass, pass.Verdict);
        Assert.Contains(pass.Unverified, one => one.Contains("end of the failure"));
        Assert.InRange(run.Runner.Now.TotalSeconds, 20, 60);
    }

    private static ActionStory AwaitExit(HandRun run)
    {
        while (run.Runner.ExitCode is null)
        {
            run.Runner.Wait(1);
            Assert.True(run.Runner.Now < TimeSpan.FromMinutes(20), "the work has no end");
        }

        return run.Wait(1);
    }

    private static HandRun Start(JobDesign design, string statement = "")
    {
        var run = new HandRun(design.ToTraits(), JobAccountTests.OptionsOf("10s", statement), 0);
        run.Runner.ShowsProcess = true;
        run.Wait(5);
        return run;
    }
}
