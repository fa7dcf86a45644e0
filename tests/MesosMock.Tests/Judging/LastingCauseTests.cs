using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests that an action's story counts the failures that an ongoing fault or ratio keeps
/// causing.</summary>
public sealed class LastingCauseTests
{
    private const string Loop = "tasks crash-loop task({task}) --for 100s";

    [SampledTheory(1)]
    [InlineData($"{Loop} after=1s")]
    [InlineData($"{Loop} after=20s")]
    [InlineData("fault add conn.reset --every 12s --for 100s")]
    [InlineData("agents black-hole all --for 100s --mode all;tasks force task({task}) FAILED")]
    public void A_lasting_fault_gets_a_verdict_with_a_failure_count_only_after_it_ends(
        string line)
    {
        var run = new HandRun();
        Array.ForEach(line.Split(';'), part => run.Act(part, 0));

        var during = Enumerable.Range(0, 99).Select(_ => Wait(1)).ToList();
        var after = Wait(100);

        Assert.All(during, story => Assert.True(story.Outcome == StoryOutcome.Open, story.End));
        Assert.Matches(@"^\d+ of \d+ recovered(, in .* s)?; fault [a-z]", during[^1].End);
        Assert.Matches(@"^recovered.*; (\d+) of \1 recovered, in", after.End);

        ActionStory Wait(int seconds)
        {
            run.Wait(seconds);
            return run.Stories[0];
        }
    }

    [Fact]
    public void A_ratio_is_judged_by_the_failures_that_are_over_and_counts_the_recoveries()
    {
        var options = GradeCluster.For(FrameworkKind.Batch, SimulatedGrade.Full().Server);
        var run = new HandRun(new(Purpose: Purpose.Queue), options);
        run.Act("ratio set task_failed=0.3", 0);

        var during = Enumerable.Range(0, 200).Select(_ => run.Wait(1)).ToList();

        var early = during.Where(story => story.End.StartsWith("0 of ", StringComparison.Ordinal));
        Assert.All(early, story => Assert.True(story.Outcome == StoryOutcome.Open, story.End));
        Assert.Equal(Verdict.Pass, during[^1].Judgement?.Verdict);
        Assert.Matches(@"^\d\d of \d\d recovered, .*the ratio task_failed", during[^1].End);
    }

    [Fact]
    public void A_framework_without_backoff_is_never_judged_recovered_from_a_crash_loop()
    {
        var run = new HandRun(new(Bug.RelaunchesWithoutPause), SimulatedGrade.Full().Server);
        run.Act($"{Loop} after=1s", 0);

        var stories = Enumerable.Range(0, 130).Select(_ => run.Wait(1)).ToList();

        Assert.DoesNotContain(stories, story => story.Outcome == StoryOutcome.Recovered);
        Assert.StartsWith("lint warning LAUNCH-NO-PAUSE", stories[^1].End);
    }
}
