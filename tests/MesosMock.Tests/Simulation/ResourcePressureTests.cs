using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests agents that temporarily lose resources, and background frameworks that compete
/// for resources.</summary>
public sealed class ResourcePressureTests
{
    private static readonly DurationDistribution LongTime =
        DurationDistribution.Constant(TimeSpan.FromHours(1));

    [Fact]
    public void The_resource_loss_ratio_removes_a_share_of_free_resources_for_a_while()
    {
        var (cluster, framework) = Start(CapacityMode.Finite, new()
        {
            RatioLost = 0.25,
            DelayReturn = DurationDistribution.Constant(TimeSpan.FromSeconds(30)),
        });

        cluster.Advance(61);
        Assert.Single(framework.Rescinded);
        Assert.Equal(3000, CpusOf(framework));
        cluster.Advance(30);

        Assert.Equal(1000, CpusOf(framework));
        Assert.Equal(4000, cluster.Simulator.AgentTable[0].Total.Scalar("cpus"));
    }

    [Fact]
    public void The_resource_loss_ratio_never_removes_resources_that_a_task_uses()
    {
        var (cluster, framework) = Start(CapacityMode.Finite, new() { RatioLost = 1 });
        framework.Launch(framework.Offers.First(), "t", "cpus:3;mem:64");

        cluster.Advance(61);

        Assert.Equal(3000, cluster.Simulator.AgentTable[0].Total.Scalar("cpus"));
    }

    [Fact]
    public void Infinite_capacity_disables_resource_loss_and_competing_frameworks()
    {
        var (cluster, framework) = Start(
            CapacityMode.Infinite, new() { RatioLost = 1, Competitors = 3 });

        cluster.Advance(200);

        Assert.Empty(framework.Rescinded);
        Assert.Single(cluster.Simulator.FrameworkTable.Known);
    }

    [Fact]
    public void Simulated_competing_frameworks_hold_only_their_configured_resources()
    {
        var (cluster, framework) = Start(
            CapacityMode.Finite,
            new() { Competitors = 2, CompetitorCpus = 1, CompetitorMem = 512 });

        cluster.Advance(5);

        var phantoms = cluster.Simulator.FrameworkTable.Known
            .Where(known => known.Info.Name.StartsWith("competitor", StringComparison.Ordinal))
            .ToArray();
        Assert.Equal(2, phantoms.Length);
        Assert.All(phantoms, phantom => Assert.Equal(
            1000, phantom.Tasks.Sum(task => task.Resources.Scalar("cpus"))));
        Assert.Equal(2000, CpusOf(framework));
    }

    [Fact]
    public void Simulated_competing_frameworks_launch_again_when_their_tasks_end()
    {
        var (cluster, _) = Start(
            CapacityMode.Finite,
            new() { Competitors = 1, CompetitorCpus = 1, CompetitorMem = 512 });

        cluster.Advance(100);

        var phantom = cluster.Simulator.FrameworkTable.Known.First(
            known => known.Info.Name == "competitor-1");
        Assert.InRange(phantom.CompletedTasks.Count, 3, 20);
        Assert.DoesNotContain(
            cluster.Effects.Select(effect => $"{effect}"),
            text => text.Contains("phantom-", StringComparison.Ordinal));
    }

    [Fact]
    public void Competing_frameworks_whose_tasks_fail_at_once_do_not_stall_the_clock()
    {
        var (cluster, _) = Start(CapacityMode.Finite, new() { Competitors = 1 });
        cluster.Act("agents black-hole all --for 1h");

        cluster.Advance(60);

        var phantom = cluster.Simulator.FrameworkTable.Known.First(
            known => known.Info.Name == "competitor-1");
        Assert.InRange(phantom.CompletedTasks.Count, 1, 200);
    }

    private static long? CpusOf(TestFramework framework) =>
        ResourceSet.FromWire(framework.Offers.Last().Resources).Scalar("cpus");

    private static (TestCluster Cluster, TestFramework Framework) Start(
        CapacityMode capacity, ResourceEmulationOptions resources)
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: capacity) with
        {
            Resources = resources,
            TaskRules = [new() { Match = "task(t)", RunFor = LongTime }],
        });
        cluster.Advance(0);
        var framework = cluster.Subscribe(
            "demo", null, FrameworkInfoCapabilityType.PartitionAware);
        framework.Acknowledges = true;
        cluster.Advance(1);
        return (cluster, framework);
    }
}
