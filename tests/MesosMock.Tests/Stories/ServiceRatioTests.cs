using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A failure ratio that is set with an interval makes running services fail
/// repeatedly.</summary>
public sealed class ServiceRatioTests
{
    private const string Set = "ratio set task_failed=0.3 --every 10s";

    [SampledTheory(3)]
    [InlineData($"{Set}@1", 1)]
    [InlineData($"{Set}@95", 9)]
    [InlineData($"{Set} --for 15s@95", 2)]
    [InlineData($"{Set}@1;{Set}@1", 1)]
    [InlineData($"{Set}@1;undo@95", 1)]
    [InlineData($"{Set}@1;heal@95", 1)]
    [InlineData($"{Set}@1;ratio reset@95", 1)]
    [InlineData($"{Set}@1;ratio reset@20;undo@1", 2)]
    [InlineData($"{Set}@1;ratio set task_failed=0@20;undo@1", 2)]
    [InlineData("ratio set task_failed=0.3@95", 9)]
    [InlineData("ratio set task_failed=0.3 --every never@95", 0)]
    [InlineData("ratio set failed=0.1 lost=0.1 dropped=0.1 --every 1m@30", 3)]
    [InlineData("ratio set gone=0.1 gone_by_operator=0.1 unreachable=0.1 --every 1m@30", 3)]
    public void A_periodic_failure_ratio_fails_that_share_of_tasks_at_each_interval(
        string lines, int count) =>
        Assert.Equal(count, VictimsOf(lines).Length);

    [Fact]
    public void With_one_seed_a_failure_ratio_ends_the_same_tasks_no_matter_when_it_is_set() =>
        Assert.Equal(VictimsOf($"{Set}@95"), VictimsOf($"fault list@40;{Set}@95"));

    [Theory]
    [InlineData("ratio set task_failed=0.3 --every 0s")]
    [InlineData("ratio set agent_killed=0.3 --every 10s")]
    public void A_periodic_failure_ratio_with_a_useless_interval_is_refused(string line) =>
        Assert.Equal(400, new HandRun().Cluster.Apply(new Command.Act(line)).Status);

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_correct_framework_passes_a_periodic_failure_ratio_and_recovers_on_undo()
    {
        var run = RepairTests.Play(Bug.None, "ratio set task_failed=0.6 --every 2s@200");
        Assert.Null(StoryChoice.FindToReplay(run.Cluster.View));

        Assert.Matches(@"^recovered.*; (\d+) of \1 recovered", run.Act("undo", 90).End);
    }

    [Theory]
    [Trait(Tier.Name, Tier.Verdicts)]
    [InlineData($"{Set}@30")]
    [InlineData($"{Set}@200")]
    [InlineData($"{Set} --for 1m@90")]
    [InlineData($"{Set}@30;undo@20")]
    public Task An_exported_failure_ratio_fails_a_buggy_framework_and_passes_a_correct_one(
        string lines) =>
        ExportedBugTests.AssertTellsApartAsync(
            RepairTests.Play(Bug.IgnoresFailed, lines).ExportFailed(), Bug.IgnoresFailed);

    private static string?[] VictimsOf(string lines) =>
    [
        .. RepairTests.Play(Bug.None, lines).Journal.Entries
            .Where(entry => entry.Kind == JournalKind.Draw)
            .Select(entry => entry.Task),
    ];
}
