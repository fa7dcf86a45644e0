using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A replaced task comes back, and the framework does not kill it at once, as when it is
/// interrupted. The framework has launched no copy.</summary>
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

    /// <summary>The mock links only 1,000 lost tasks to their replacements, and the failure comes
    /// while the framework may still be starting.</summary>
    [Theory]
    [InlineData(true, "Pass")]
    [InlineData(false, "Fail TooManyTasks")]
    public void More_returned_tasks_than_the_mock_can_trace_do_not_count_as_new_replicas(
        bool killsCopies, string expected)
    {
        var numbers = Enumerable.Range(0, 1010).ToList();
        var run = new ScriptedRun().Play("tasks-per-offer 505", Launch("old"));
        run.Play("agents partition agent(framework=*) --detect 1s --return-after 8s; wait 2");
        run.Play(Launch("new"), "wait 7");
        var copies = run.Framework.ListedTasks.Where(task => task.OverAt is not null)
            .ToLookup(task => task.IsUntraced, task => task.Id.Value);
        Assert.Equal((1000, 10), (copies[false].Count(), copies[true].Count()));

        if (killsCopies)
        {
            run.Play($"kill {string.Join(' ', copies[false])}; wait 3");
            run.Play($"kill {string.Join(' ', copies[true])}");
        }

        Assert.Equal(expected, run.Play("wait 150").Outcome);

        string Launch(string stem) =>
            $"launch {string.Join(' ', numbers.Select(number => $"web@{stem}{number}"))}";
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
