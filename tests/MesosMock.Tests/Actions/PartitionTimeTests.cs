namespace MesosMock.Tests.Actions;

/// <summary>Tests <c>agents partition --return-after</c> with a distribution.</summary>
public sealed class PartitionTimeTests
{
    private const string Line = "agents partition all --detect 1s --return-after uniform(10s,30s)";

    private readonly TestCluster _cluster = new(TestCluster.Options(agents: 20));

    private int Back => _cluster.Simulator.AgentTable.All.Count(agent => agent.IsReachable);

    [Fact]
    public void With_a_random_return_time_each_partitioned_agent_draws_its_own_delay()
    {
        var effect = _cluster.Act(Line);

        Assert.Contains("back in uniform(10s,30s)", effect, StringComparison.Ordinal);
        _cluster.Advance(9.9);
        Assert.Equal(0, Back);
        _cluster.Advance(10);
        Assert.InRange(Back, 1, 19);
        _cluster.Advance(10.2);
        Assert.Equal(20, Back);
    }

    [Fact]
    public void No_effect_is_predicted_for_an_agent_partition_with_a_random_return_time() =>
        Assert.Null(Assert.Single(_cluster.Cluster.Forecast([Line])));
}
