using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A ratio with an interval goes on failing services.</summary>
public sealed class ServiceRatioTests
{
    private const string Set = "ratio set task_failed=0.3 --every 10s";

    [Theory]
    [InlineData($"{Set}@1", 1)]
    [InlineData($"{Set}@95", 9)]
    [InlineData($"{Set} --for 15s@95", 2)]
    [InlineData($"{Set}@1;{Set}@1", 1)]
    [InlineData($"{Set}@1;undo@95", 1)]
    [InlineData($"{Set}@1;panic@95", 1)]
    [InlineData($"{Set}@1;ratio reset@95", 1)]
    [InlineData($"{Set}@1;ratio reset@20;undo@1", 2)]
    [InlineData($"{Set}@1;ratio set task_failed=0@20;undo@1", 2)]
    [InlineData("ratio set task_failed=0.3@95", 0)]
    [InlineData("ratio set failed=0.1 lost=0.1 dropped=0.1 --every 1m@30", 3)]
    [InlineData("ratio set gone=0.1 gone_by_operator=0.1 unreachable=0.1 --every 1m@30", 3)]
    public void It_ends_its_share_in_each_round_while_it_lasts(string lines, int count) =>
        Assert.Equal(count, VictimsOf(lines).Length);

    [Fact]
    public void The_same_seed_ends_the_same_tasks_whenever_it_is_set() =>
        Assert.Equal(VictimsOf($"{Set}@95"), VictimsOf($"fault list@40;{Set}@95"));

    [Theory]
    [InlineData("ratio set task_failed=0.3 --every 0s")]
    [InlineData("ratio set agent_killed=0.3 --every 10s")]
    public void A_useless_interval_is_refused(string line) =>
        Assert.Equal(400, new HandRun().Cluster.Apply(new Command.Act(line)).Status);

    [Fact]
    public void A_correct_framework_is_not_blamed_and_recovers_after_the_undo()
    {
        var run = RepairTests.Play(Bug.None, "ratio set task_failed=0.6 --every 2s@200");
        Assert.Null(StoryChoice.FindFailed(run.Cluster.View));

        Assert.Matches(@"^recovered .*; (\d+) failures, \1 mended", run.Act("undo", 90).End);
    }

    [Theory]
    [Trait(Tier.Name, Tier.Verdicts)]
    [InlineData($"{Set}@30")]
    [InlineData($"{Set}@200")]
    [InlineData($"{Set} --for 1m@90")]
    [InlineData($"{Set}@30;undo@20")]
    public Task Its_export_fails_with_the_bug_and_passes_without_it(string lines) =>
        ExportedBugTests.AssertTellsApartAsync(
            RepairTests.Play(Bug.IgnoresFailed, lines).ExportFailed(), Bug.IgnoresFailed);

    private static string?[] VictimsOf(string lines) =>
    [
        .. RepairTests.Play(Bug.None, lines).Journal.Entries
            .Where(entry => entry.Kind == JournalKind.Draw)
            .Select(entry => entry.Task),
    ];
}
