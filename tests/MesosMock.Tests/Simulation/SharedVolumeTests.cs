using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>A shared volume appears in many offers at once, unlike all other resources.</summary>
public sealed class SharedVolumeTests
{
    private const string Reserved =
        """
        "name":"disk","type":"SCALAR","scalar":{"value":100},
        "reservations":[{"type":"DYNAMIC","role":"eng"}]
        """;

    private const string Volume =
        "{" + Reserved + ""","shared":{},"disk":{"persistence":{"id":"v"},"""
        + "\"volume\":{\"mode\":\"RW\",\"container_path\":\"data\"}}}";

    private const string Create =
        """[{"type":"RESERVE","reserve":{"resources":[{""" + Reserved + """}]}},"""
        + """{"type":"CREATE","create":{"volumes":[""" + Volume + """]}}]""";

    private const string Destroy =
        """[{"type":"DESTROY","destroy":{"volumes":[""" + Volume + """]}}]""";

    [Fact]
    [Trait("Fact", "S-162")]
    public void Destroying_a_shared_volume_rescinds_other_offers_that_contain_it()
    {
        var cluster = Cluster();
        var owner = Subscribe(cluster, FrameworkInfoCapabilityType.SharedResources);
        var other = Subscribe(cluster, FrameworkInfoCapabilityType.SharedResources);
        MakeVolume(owner, other, cluster);
        var offered = other.Offers.Last();
        Assert.Contains(offered.Resources, resource => resource.Shared is not null);

        Accept(owner, Destroy);

        Assert.Contains(offered.Id, other.Rescinded);
    }

    [Fact]
    [Trait("Fact", "S-113")]
    public void Shared_volumes_are_offered_only_with_the_SHARED_RESOURCES_capability()
    {
        var cluster = Cluster();
        var owner = Subscribe(cluster, FrameworkInfoCapabilityType.SharedResources);
        var other = Subscribe(cluster);
        MakeVolume(owner, other, cluster);

        Assert.Contains(owner.Offers.Last().Resources, resource => resource.Shared is not null);
        Assert.DoesNotContain(
            other.Offers.Last().Resources, resource => resource.Shared is not null);
    }

    [Fact]
    public void Tasks_can_use_one_offered_shared_volume_in_LAUNCH_but_not_LAUNCH_GROUP()
    {
        foreach (var isGroup in new[] { false, true })
        {
            var cluster = Cluster();
            var owner = Subscribe(cluster, FrameworkInfoCapabilityType.SharedResources);
            MakeVolume(owner, owner, cluster);
            var offer = owner.Offers.Last();
            var tasks = new[] { "a", "b" }
                .Select(id => TestFramework.TaskOf(offer, id))
                .Select(task => task with
                {
                    Resources = [.. task.Resources, cluster.Read<Resource>(Volume)],
                })
                .ToArray();

            owner.Accept(offer, isGroup ? GroupOf(owner, tasks) : TestFramework.LaunchOf(tasks));
            cluster.Advance(1);

            var expected = isGroup ? TaskState.Error : TaskState.Starting;
            Assert.Equal([expected, expected], owner.Updates.Select(update => update.State));
        }
    }

    private static OfferOperation GroupOf(TestFramework framework, TaskInfo[] tasks) => new()
    {
        Type = OfferOperationType.LaunchGroup,
        LaunchGroup = new()
        {
            Executor = new()
            {
                Type = ExecutorInfoType.Default,
                ExecutorId = new("e"),
                FrameworkId = framework.Id,
                Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
            },
            TaskGroup = new() { Tasks = [.. tasks] },
        },
    };

    private static TestCluster Cluster() =>
        new(TestCluster.Options(agents: 1, capacity: CapacityMode.Infinite));

    private static TestFramework Subscribe(
        TestCluster cluster, params FrameworkInfoCapabilityType[] capabilities) =>
        cluster.Subscribe(
            "demo",
            ["eng"],
            [FrameworkInfoCapabilityType.ReservationRefinement, .. capabilities]);

    /// <summary>One framework creates the volume, and both frameworks are offered the agent
    /// again.</summary>
    private static void MakeVolume(TestFramework owner, TestFramework other, TestCluster cluster)
    {
        Accept(owner, Create);
        Call(other, """{"type":"DECLINE","decline":{"offer_ids":[OFFER],FILTERS}}""");
        cluster.Advance(1);
    }

    private static void Accept(TestFramework framework, string operations) => Call(
        framework,
        """{"type":"ACCEPT","accept":{"offer_ids":[OFFER],"operations":"""
        + operations + """,FILTERS}}""");

    /// <summary>Answers the newest offer with a call that lets its resources be offered again at
    /// once.</summary>
    private static void Call(TestFramework framework, string call) =>
        framework.Call(call
            .Replace("OFFER", $$"""{"value":"{{framework.Offers.Last().Id.Value}}"}""")
            .Replace("FILTERS", "\"filters\":{\"refuse_seconds\":0}"));
}
