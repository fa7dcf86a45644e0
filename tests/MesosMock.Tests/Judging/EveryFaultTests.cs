using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>The judge never blames a correct framework for a fault, however long the fault
/// lasts.</summary>
public sealed class EveryFaultTests
{
    public static TheoryData<string> Faults => [.. FaultCatalogue.All.Select(fault => fault.Id)];

    [Theory]
    [MemberData(nameof(Faults))]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void No_fault_added_after_a_task_failure_gets_a_correct_framework_judged_failed(
        string fault)
    {
        var run = new HandRun();
        run.Act("tasks force task({task}) FAILED", 0);

        run.Act($"fault add {fault}", 200);

        var story = run.Stories[0];
        Assert.True(
            story.Judgement?.Verdict is Verdict.Pass or Verdict.Weak or Verdict.Unclear, story.End);
    }
}
