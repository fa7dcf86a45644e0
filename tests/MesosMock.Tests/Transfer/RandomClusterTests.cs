namespace MesosMock.Tests.Transfer;

/// <summary>Snapshots of random clusters reach another process without any loss.</summary>
[Trait(Tier.Name, Tier.Fuzz)]
public sealed class RandomClusterTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 12)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Every_snapshot_of_a_random_cluster_reaches_a_remote_console_unchanged(int seed)
    {
        ViewsArrive? rule = null;

        var result = SeedRun.Execute(
            seed, new FuzzOptions { Steps = 300 }, world => rule = new ViewsArrive(world));

        Assert.Null(rule!.Difference); // made by the run
        Assert.False(result.HasFailed);
        Assert.InRange(rule.Sent, 10, 1000);
        var fresh = new Journey();
        _ = fresh.Send(rule.Last!); // sent, as just asserted
        Assert.Equal(fresh.Writer.ObjectCount, rule.ObjectCount);
    }
}
