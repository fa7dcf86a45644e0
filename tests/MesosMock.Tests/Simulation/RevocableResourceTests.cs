using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Revocable resources: who gets them, and how they are taken back.</summary>
public sealed class RevocableResourceTests
{
    private const string Revocable = "cpus{REV}:2; cpus:4; mem:4096";

    // src/master/allocator/mesos/hierarchical.cpp, stripIncapableResources and toOffer.
    [Theory]
    [Trait("Fact", "P-160")]
    [InlineData(CapacityMode.Infinite)]
    [InlineData(CapacityMode.Finite)]
    public void Revocable_resources_are_offered_only_with_REVOCABLE_RESOURCES_capability(
        CapacityMode capacity)
    {
        var cluster = Cluster(capacity);
        var plain = cluster.Subscribe("plain");
        Assert.Equal("cpus:4; mem:4096", Text(plain.Offers.Last()));
        plain.Decline(plain.Offers.Last(), 1000);

        Assert.Equal(Revocable, Text(Aware(cluster).Offers.Last()));
        Assert.Equal(
            "cpus:4; mem:4096; cpus{REV}:2", cluster.Cluster.View.AllAgents[0].Total.Text);
    }

    [Fact]
    [Trait("Fact", "P-161")]
    public void A_task_cannot_mix_revocable_and_non_revocable_cpus()
    {
        var framework = Aware(Cluster());
        var offer = framework.Offers.Single();

        framework.Accept(offer, TestFramework.LaunchOf(TestFramework.TaskOf(offer, "t") with
        {
            Resources = [Cpus(offer, true), Cpus(offer, false)],
        }));

        Assert.Equal(TaskState.Error, framework.Updates.Single().State);
        Assert.Contains(
            "Cannot use both revocable and non-revocable 'cpus'",
            framework.Updates.Single().Message,
            StringComparison.Ordinal);
    }

    // src/master/master.cpp, Master::updateSlave; src/slave/slave.cpp, _qosCorrections.
    [Theory]
    [Trait("Fact", "P-162")]
    [Trait("Fact", "P-163")]
    [InlineData(CapacityMode.Infinite, false, TaskState.Lost)]
    [InlineData(CapacityMode.Finite, false, TaskState.Lost)]
    [InlineData(CapacityMode.Finite, true, TaskState.Gone)]
    internal void A_new_revocable_estimate_rescinds_offers_and_preempts_tasks(
        CapacityMode capacity, bool isAware, TaskState expected)
    {
        var cluster = Cluster(capacity);
        var framework = Aware(
            cluster, isAware ? [FrameworkInfoCapabilityType.PartitionAware] : []);
        framework.Acknowledges = true;
        Launch(framework, "old", 1000);
        Launch(framework, "new", 500);
        cluster.Advance(3);
        var open = framework.Offers.Last();

        cluster.Act("agents oversubscribe agent:S0 cpus:1");

        Assert.Contains(open.Id, framework.Rescinded);
        var end = Assert.Single(framework.Updates, status => status.State == expected);
        Assert.Equal(
            ("new", TaskStatusReason.ContainerPreempted, "Container preempted by QoS correction"),
            (end.TaskId.Value, end.Reason, end.Message));
        Assert.Equal(
            "cpus:4; mem:4096; cpus{REV}:1", cluster.Cluster.View.AllAgents[0].Total.Text);

        cluster.Act("agents oversubscribe agent:S0 none");
        Assert.Equal("cpus:4; mem:4096", cluster.Cluster.View.AllAgents[0].Total.Text);
        cluster.Advance(6);
        Assert.Equal("cpus:4; mem:4096", Text(framework.Offers.Last()));

        void Launch(TestFramework user, string id, double thousandths)
        {
            var offer = user.Offers.Last();
            var resource = Cpus(offer, true) with { Scalar = new(thousandths / 1000) };
            user.Accept(
                [offer.Id],
                [TestFramework.LaunchOf(
                    TestFramework.TaskOf(offer, id) with { Resources = [resource] })],
                refuseSeconds: 0);
            cluster.Advance(1);
        }
    }

    // src/slave/flags.cpp, default_role; src/common/resources.cpp, fromSimpleString.
    [Fact]
    public void Agent_resources_without_a_role_are_reserved_for_the_default_role()
    {
        var cluster = new TestCluster(TestCluster.Options() with
        {
            Agents = [new() { Resources = "cpus:4;mem(*):1024;disk(b):5", DefaultRole = "a" }],
        });

        Assert.Equal(
            "cpus(reservations: [(STATIC,a)]):4; mem:1024; disk(reservations: [(STATIC,b)]):5",
            cluster.Cluster.View.AllAgents[0].Total.Text);
    }

    // src/master/allocator/mesos/hierarchical.cpp, isCapableOfReceivingAgent.
    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void GPU_agents_are_offered_only_to_frameworks_with_the_GPU_capability(
        bool isFiltered, int offers)
    {
        var cluster = new TestCluster(
            TestCluster.Options(resources: "cpus:4;mem:64;gpus:1") with
            {
                FilterGpuResources = isFiltered,
            });

        Assert.Equal(offers, cluster.Subscribe().Offers.Count());
    }

    private static TestCluster Cluster(CapacityMode capacity = CapacityMode.Infinite) =>
        new(TestCluster.Options(capacity: capacity) with
        {
            Agents = [new() { Resources = "cpus:4;mem:4096", Revocable = "cpus:2" }],
        });

    private static TestFramework Aware(
        TestCluster cluster, params FrameworkInfoCapabilityType[] more) =>
        cluster.Subscribe(
            "aware", null, [FrameworkInfoCapabilityType.RevocableResources, .. more]);

    private static string Text(Offer offer) =>
        string.Join("; ", offer.Resources.Select(ResourcePrinter.Print));

    private static Resource Cpus(Offer offer, bool isRevocable) => offer.Resources.First(
        one => one.Name == "cpus" && one.Revocable is not null == isRevocable) with
    {
        Scalar = new(0.5),
    };
}
