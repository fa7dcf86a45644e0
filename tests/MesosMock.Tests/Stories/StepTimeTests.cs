using MesosMock.Tests.Judging;

namespace MesosMock.Tests.Stories;

/// <summary>A story tells what happened, at the time at which it happened.</summary>
public sealed class StepTimeTests
{
    private const string Queue = "kind = 'queue'";
    private const string Partition = "agents partition task:a.1 --detect 1s";

    [Theory]
    [InlineData(
        Queue,
        $"launch a.1=a b=b c=c d=d; wait 15; {Partition}; wait 3; launch a.2=a; undo; wait 1; "
            + "finish a.1 a.2; wait 1",
        "finished twice")]
    [InlineData(
        "",
        "launch a.1 b.1; wait 15; fail a.1; wait 10; fail b.1; wait 5",
        "missing before this action")]
    [InlineData("", "launch a.1; wait 15; fail a.1; wait 5", "declined")]
    public void A_step_keeps_its_time_when_others_follow(string stated, string script, string words)
    {
        var run = new ScriptedRun(stated).Play(script);
        var place = run.Hand.Stories.ToList().FindIndex(story => story.Steps.Any(IsMeant));
        var before = run.Hand.Stories[place].Steps.Single(IsMeant);

        run.Play("wait 1; kill unknown; wait 1");

        var steps = run.Hand.Stories[place].Steps;
        Assert.Contains(steps, step => step.After > before.After);
        Assert.Equal(before.After, steps.Single(IsMeant).After);

        bool IsMeant(StoryStep step) => step.Text.Contains(words);
    }

    [Fact]
    public void A_retry_stands_below_the_failure_that_it_follows()
    {
        var run = new ScriptedRun().Play(
            "launch a.1; wait 15; ratio set task_failed=1 --every 4s",
            "wait 2; launch a.2; launch a.3; wait 1");

        var steps = string.Join('\n', run.Story.Steps.Select(step => step.Text));

        Assert.Matches(@"launched a\.2 on S\d\n.*FAILED: a\.2\n.*launched a\.3 ", steps);
    }

    [Fact]
    public void A_job_that_has_finished_behind_a_partition_has_not_run_again()
    {
        var design = new JobDesign(JobHabit.DropsFailed);
        var run = new HandRun(design.ToTraits(), JobAccountTests.OptionsOf("8s"), seconds: 20);
        run.AwaitRunningTask();

        var story = run.Act("agents partition agent({agent}) --detect 1s --return-after 40s", 90);

        Assert.EndsWith("seemed lost for 39 s, but had finished", story.End);
    }

    [Fact]
    public void A_job_that_returns_from_a_partition_has_not_run_again()
    {
        var run = new ScriptedRun(Queue);

        run.Play($"launch a.1=a; wait 15; {Partition} --return-after 40s; wait 3");
        run.Play("launch b=b c=c; wait 60");

        Assert.Contains("a seemed lost for 39 s, but was still running", run.Story.End);
    }

    [Fact]
    public void The_board_has_the_recovery_time_of_the_story_after_an_undo()
    {
        var run = new ScriptedRun().Play($"launch a.1; wait 15; {Partition}; wait 4; launch a.2");

        run.Play("wait 10; undo; wait 1; kill a.1; wait 15");

        var story = run.Hand.Stories[0];
        Assert.InRange(story.TimeToRecover.GetValueOrDefault().TotalSeconds, 4, 8);
        Assert.Equal(story.TimeToRecover, run.Line.RecoveredIn);
    }
}
