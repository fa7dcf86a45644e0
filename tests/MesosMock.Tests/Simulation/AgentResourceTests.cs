using MesosMock.Protocol.V1;
using static MesosMock.Tests.Simulation.TestFramework;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests agents' resources, from the flag to the offer and back.</summary>
public sealed class AgentResourceTests
{
    private const string Disks =
        """
        [{"name":"cpus","type":"SCALAR","scalar":{"value":4}},
         {"name":"mem","type":"SCALAR","scalar":{"value":1024}},
         {"name":"disk","type":"SCALAR","scalar":{"value":500}},
         {"name":"disk","type":"SCALAR","scalar":{"value":1000},
          "disk":{"source":{"type":"PATH","path":{"root":"/mnt/data"}}}},
         {"name":"disk","type":"SCALAR","scalar":{"value":2000},
          "disk":{"source":{"type":"MOUNT","mount":{"root":"/mnt/d1"}}}},
         {"name":"ports","type":"RANGES",
          "ranges":{"range":[{"begin":9,"end":9},{"begin":1,"end":5}]}}]
        """;

    private const string Mount = "[MOUNT:/mnt/d1]";

    // src/common/values.cpp, parse; src/master/allocator/mesos/hierarchical.cpp, toOffer.
    [Fact]
    [Trait("Fact", "P-146")]
    public void Resources_keep_their_configured_order_but_offers_list_scalars_last()
    {
        var cluster = Cluster("zones:{c,a,b};ports:[31005-31010, 31000-31004];mem:1024;cpus:4");
        var framework = cluster.Subscribe();

        Assert.Equal(
            "zones:{c, a, b}; ports:[31000-31010]; mem:1024; cpus:4",
            cluster.Cluster.View.AllAgents[0].Total.Text);
        Assert.Equal(
            "zones:{c, a, b}; ports:[31000-31010]; mem:1024; cpus:4", Text(framework));
        Assert.Equal(
            "ports:[1-2]; mem:5; cpus:4", Text(Cluster("mem:5;cpus:4;ports:[1-2]").Subscribe()));
    }

    // src/master/allocator/mesos/hierarchical.hpp, Slave: available is total less allocated.
    [Theory]
    [InlineData(CapacityMode.Infinite, "ports:[31001-31002]; cpus:4; mem:4096")]
    [InlineData(CapacityMode.Finite, "ports:[31001-31002]; cpus:3; mem:4096")]
    public void Ports_in_use_are_not_offered(CapacityMode capacity, string expected)
    {
        var cluster = Cluster("cpus:4;mem:4096;ports:[31000-31002]", capacity);
        var framework = cluster.Subscribe();
        framework.Acknowledges = true;

        framework.Accept(
            [framework.Offers.Last().Id],
            [LaunchOf(TaskOf(framework.Offers.Last(), "t", "cpus:1;ports:[31000-31000]"))],
            refuseSeconds: 0);
        cluster.Advance(1);

        Assert.Equal(expected, Text(framework));

        cluster.Advance(60);
        Assert.Equal(TaskState.Finished, framework.Updates.Last().State);
        foreach (var offer in framework.Offers.ToArray())
        {
            framework.Decline(offer, 0);
        }

        cluster.Advance(1);
        Assert.Equal("ports:[31000-31002]; cpus:4; mem:4096", Text(framework));
    }

    [Fact]
    public void With_infinite_capacity_a_launch_on_a_taken_port_gets_TASK_LOST()
    {
        var cluster = Cluster("cpus:4;mem:4096;ports:[31000-31002]");
        var (first, second) = (cluster.Subscribe("a"), cluster.Subscribe("b"));
        var old = second.Offers.Single();

        first.Launch(first.Offers.Single(), "t", "cpus:1;ports:[31000-31001]");
        second.Launch(old, "u", "cpus:1;ports:[31001-31002]");

        Assert.Equal(
            (TaskState.Lost, TaskStatusReason.InvalidOffers),
            (second.Updates.Single().State, second.Updates.Single().Reason));
        cluster.Advance(1);
        Assert.Equal("ports:[31002-31002]; cpus:4; mem:4096", Text(second));
        second.Launch(second.Offers.Last(), "v", "cpus:1;ports:[31002-31002]");
        cluster.Advance(3);
        Assert.DoesNotContain(second.Updates, status => status.State == TaskState.Error);
    }

    [Theory]
    [InlineData("agents restart agent:S0")]
    [InlineData("agents partition agent:S0 --detect 1s --return-after 5s")]
    [InlineData("master failover")]
    [InlineData("tasks force task:t state=UNREACHABLE --follow-capabilities=false")]
    public void A_port_stays_allocated_to_its_task_through_agent_outages_and_failovers(
        string action)
    {
        var cluster = new TestCluster(TaskStory.Options());
        var framework = cluster.Subscribe(TestCluster.InfoOf("a") with
        {
            Checkpoint = true,
            FailoverTimeout = 1000,
        });
        framework.Acknowledges = true;
        framework.Launch(framework.Offers.First(), "t", "cpus:1;ports:[31000-31000]");
        cluster.Advance(3);

        cluster.Act(action);
        cluster.Advance(20);
        cluster.Act("agents restart agent:S0");
        cluster.Advance(20);

        var agent = cluster.Simulator.AgentTable[0];
        Assert.Contains(agent.Tasks, task => task.HoldsResources);
        Assert.Equal("ports:[31001-32000]", agent.Unallocated.ToString());
    }

    // src/common/resources.cpp, Resources::fromJSON and subtractable; docs/multiple-disk.md.
    [Theory]
    [Trait("Fact", "P-146")]
    [Trait("Fact", "P-148")]
    [InlineData(CapacityMode.Infinite)]
    [InlineData(CapacityMode.Finite)]
    public void Agent_disks_configured_in_JSON_are_offered_as_separate_resources(
        CapacityMode capacity)
    {
        var cluster = Cluster(Disks, capacity);

        Assert.Equal(
            "ports:[9-9, 1-5]; cpus:4; mem:1024; disk:500; disk[PATH:/mnt/data]:1000;"
                + " disk[MOUNT:/mnt/d1]:2000",
            Text(cluster.Subscribe()));
    }

    [Theory]
    [Trait("Fact", "P-149")]
    [Trait("Fact", "P-150")]
    [InlineData(CapacityMode.Infinite)]
    [InlineData(CapacityMode.Finite)]
    public void A_task_that_asks_for_only_part_of_a_mount_disk_gets_TASK_ERROR(
        CapacityMode capacity)
    {
        var cluster = Cluster(Disks, capacity);
        var framework = cluster.Subscribe();
        framework.Acknowledges = true;
        var offer = framework.Offers.Single();
        var whole = offer.Resources.Single(one => one.Disk?.Source?.Mount is not null);

        framework.Accept([offer.Id], [LaunchOf(
            With(offer, "half", whole with { Scalar = new(1000) }),
            TaskOf(offer, "sum", "cpus:1;disk:3500"),
            With(offer, "whole", whole))], refuseSeconds: 0);
        cluster.Advance(3);

        Assert.Equal(
            ["half", "sum"],
            framework.Updates.Where(status => status.State == TaskState.Error)
                .Select(status => status.TaskId.Value));
        Assert.Contains(framework.Updates, status => status.TaskId.Value == "whole");
        Assert.DoesNotContain(Mount, Text(framework), StringComparison.Ordinal);
    }

    // docs/multiple-disk.md: the volume is the disk, which comes back when it is destroyed.
    [Theory]
    [Trait("Fact", "P-151")]
    [Trait("Fact", "P-152")]
    [InlineData(CapacityMode.Infinite)]
    [InlineData(CapacityMode.Finite)]
    public void Destroying_a_volume_created_on_a_mount_disk_restores_the_original_disk(
        CapacityMode capacity)
    {
        var cluster = Cluster(Disks, capacity);
        var framework = cluster.Subscribe(
            "f", ["eng"], FrameworkInfoCapabilityType.ReservationRefinement);
        var plain = framework.Offers.Single().Resources.Single(
            one => one.Disk?.Source?.Mount is not null);
        var reserved = plain with
        {
            Reservations = [new() { Type = ResourceReservationInfoType.Dynamic, Role = "eng" }],
        };
        var volume = reserved with
        {
            Disk = reserved.Disk! with
            {
                Persistence = new() { Id = "v1" },
                Volume = new() { ContainerPath = "data", Mode = VolumeMode.Rw },
            },
        };

        framework.Accept(
            [framework.Offers.Last().Id],
            [
                new()
                {
                    Type = OfferOperationType.Reserve,
                    Reserve = new() { Resources = [reserved] },
                },
                new() { Type = OfferOperationType.Create, Create = new() { Volumes = [volume] } },
            ],
            refuseSeconds: 0);
        cluster.Advance(1);

        Assert.Contains(
            "disk(reservations: [(DYNAMIC,eng)])[MOUNT:/mnt/d1,v1:data]:2000", Text(framework),
            StringComparison.Ordinal);
        Assert.DoesNotContain($"disk{Mount}", Text(framework), StringComparison.Ordinal);

        framework.Accept(
            [framework.Offers.Last().Id],
            [
                new() { Type = OfferOperationType.Destroy, Destroy = new() { Volumes = [volume] } },
                new()
                {
                    Type = OfferOperationType.Unreserve,
                    Unreserve = new() { Resources = [reserved] },
                },
            ],
            refuseSeconds: 0);
        cluster.Advance(1);

        Assert.Contains($"disk{Mount}:2000", Text(framework), StringComparison.Ordinal);
    }

    // src/common/resources.cpp, Resources::validate and operator<<.
    [Theory]
    [InlineData("5-1", "ports:[5-1]", "begin > end")]
    [InlineData("1-5 3-9", "ports:[1-5, 3-9]", "overlapping ranges")]
    public void The_error_for_invalid_port_ranges_prints_them_as_they_were_sent(
        string sent, string printed, string why)
    {
        var cluster = Cluster("cpus:4;mem:4096;ports:[1-9]");
        var framework = cluster.Subscribe();

        framework.Accept(
            framework.Offers.Single(), LaunchOf(With(framework.Offers.Single(), "t", Ports(sent))));

        Assert.Equal(
            $"Resource '{printed}' is invalid: Invalid ranges resource: {why}",
            framework.Updates.Single().Message);
    }

    [Fact]
    public void The_error_for_ports_beyond_the_offer_prints_the_ranges_as_they_were_sent()
    {
        var cluster = Cluster("cpus:4;mem:4096;ports:[3-9]");
        var framework = cluster.Subscribe();
        var offer = framework.Offers.Single();

        framework.Accept(offer, LaunchOf(With(offer, "t", Ports("5-6 1-2"))));

        Assert.Contains(
            "ports(allocated: *):[5-6, 1-2]", framework.Updates.Single().Message,
            StringComparison.Ordinal);
    }

    // src/common/resources.cpp, validateCommandLineResources; src/slave/slave.cpp, initialize.
    [Theory]
    [Trait("Fact", "P-148")]
    [InlineData("\"revocable\":{}", "Revocable resources cannot be specified at the command line")]
    [InlineData(
        "\"reservations\":[{\"type\":\"DYNAMIC\",\"role\":\"a\"}]",
        "Dynamic reservations cannot be specified at the command line")]
    [InlineData(
        "\"disk\":{\"persistence\":{\"id\":\"v\"}}",
        "Persistent volumes cannot be specified at the command line")]
    [InlineData(
        "\"disk\":{\"source\":{\"type\":\"RAW\"}}",
        "Unsupported 'DiskInfo.Source.Type' in 'disk[RAW]:1'")]
    [InlineData(
        "\"disk\":{\"source\":{\"type\":\"MOUNT\"}}",
        "MOUNT disk root directory is not specified 'disk[MOUNT]:1'")]
    public void Resources_that_a_real_agent_rejects_in_its_flag_are_refused(
        string part, string expected)
    {
        var (_, error) = ResourceSetText.Read(
            $$"""[{"name":"disk","type":"SCALAR","scalar":{"value":1},{{part}}}]""");

        Assert.StartsWith(expected, error, StringComparison.Ordinal);
    }

    private static TestCluster Cluster(
        string resources, CapacityMode capacity = CapacityMode.Infinite) =>
        new(TestCluster.Options(1, resources, capacity));

    private static string Text(TestFramework framework) => string.Join(
        "; ", framework.Offers.Last().Resources.Select(
            one => ResourcePrinter.Print(one with { AllocationInfo = null })));

    private static TaskInfo With(Offer offer, string id, Resource more)
    {
        var task = TaskOf(offer, id, "cpus:0.1");
        return task with { Resources = task.Resources.Add(more) };
    }

    private static Resource Ports(string ranges) => new()
    {
        Name = "ports",
        Type = ValueKind.Ranges,
        Ranges = new()
        {
            Range =
            [
                .. from range in ranges.Split(' ')
                   let ends = range.Split('-')
                   select new ValueRange(ulong.Parse(ends[0]), ulong.Parse(ends[1])),
            ],
        },
    };
}
