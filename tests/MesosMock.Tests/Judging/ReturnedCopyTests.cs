using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A replaced task comes back, and the framework is interrupted before it has killed
/// that task. The framework has launched no copy.</summary>
public sealed class ReturnedCopyTests
{
    public static TheoryData<string> Interruptions =>
        ["master failover", "frameworks disconnect all", "agents restart all --down 1s"];

    [Theory]
    [MemberData(nameof(Interruptions))]
    public void A_framework_that_repeats_its_lost_KILL_is_not_failed(string interruption)
    {
        var run = Interrupt(Bug.None, interruption);

        run.Wait(150);

        Assert.All(run.Stories, story => Assert.NotEqual(Verdict.Fail, story.Verdict));
        Assert.Equal(3, run.Cluster.View.Frameworks.Single().Tasks.Count);
    }

    [SampledTheory(1)]
    [MemberData(nameof(Interruptions))]
    public void A_framework_that_keeps_both_copies_is_not_blamed_for_a_launch(string interruption)
    {
        var run = Interrupt(Bug.KeepsReplacedTasks, interruption);

        var story = run.Wait(150);

        Assert.Equal(Verdict.Fail, story.Verdict);
        Assert.Equal(ProblemKind.WorkTwice, story.Judgement?.Problem?.Kind);
    }

    private static HandRun Interrupt(Bug bug, string interruption)
    {
        var run = new HandRun(bug);
        run.Act("agents kill agent({agent})", 20);
        run.Act("fault add kill.lost --max 1", 0);
        run.Act("agents heal all", 3);
        run.Act(interruption, 0);
        return run;
    }
}
