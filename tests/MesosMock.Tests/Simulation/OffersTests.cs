using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

public class OffersTests
{
    [Fact]
    [Trait("Fact", "S-106")]
    [Trait("Fact", "S-107")]
    public void An_allocation_sends_one_event_with_one_offer_per_agent_and_role()
    {
        var cluster = new TestCluster(TestCluster.Options(2));
        var framework = cluster.Subscribe("a", ["x", "y"]);
        var other = cluster.Subscribe("b");

        var offers = Assert.Single(framework.Events, message => message.Offers is not null)
            .Offers!.Offers;
        Assert.Equal(
            ["S0 x", "S0 y", "S1 x", "S1 y"],
            offers.Select(offer =>
                $"{cluster.Short(offer.AgentId.Value)[2..]} {offer.AllocationInfo!.Role}").Order());
        Assert.Equal(
            ["M-O0", "M-O1", "M-O2", "M-O3", "M-O4", "M-O5"],
            framework.Offers.Concat(other.Offers).Select(offer => cluster.Short(offer.Id.Value)));
    }

    [Fact]
    [Trait("Fact", "S-108")]
    [Trait("Fact", "S-109")]
    [Trait("Fact", "S-110")]
    public void A_framework_without_capabilities_gets_offers_in_the_old_resource_format()
    {
        var cluster = new TestCluster(TestCluster.Options(resources: "cpus:4"));

        Assert.Equal(
            """
            {"id":{"value":"M-O0"},"framework_id":{"value":"M-0000"},"agent_id":{"value":"M-S0"},
            "hostname":"mesos-agent-0","url":{"scheme":"http","address":{"hostname":"mesos-agent-0",
            "ip":"10.0.0.1","port":5051},"path":"/slave(1)"},
            "resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":4.0},"role":"*"}]}
            """.ReplaceLineEndings(""),
            cluster.Short(TestCluster.Json(cluster.Subscribe().Offers.Single())));
    }

    [Fact]
    [Trait("Fact", "S-108")]
    [Trait("Fact", "S-109")]
    public void With_reservation_refinement_offers_have_allocation_info_and_no_star_role()
    {
        var cluster = new TestCluster(TestCluster.Options(resources: "cpus:4"));
        var framework = cluster.Subscribe(
            "n", ["a"], FrameworkInfoCapabilityType.ReservationRefinement);

        var offer = framework.Offers.Single();

        Assert.Equal("a", offer.AllocationInfo!.Role);
        Assert.Equal("a", offer.Resources[0].AllocationInfo!.Role);
        Assert.Null(offer.Resources[0].Role);
    }

    [Theory]
    [Trait("Fact", "S-113")]
    [InlineData(true)]
    [InlineData(false)]
    public void Revocable_resources_are_offered_only_with_REVOCABLE_RESOURCES_capability(
        bool isAware)
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe(
            "n", null, isAware ? [FrameworkInfoCapabilityType.RevocableResources] : []);
        var resources = ResourceSet.FromWire([cluster.Read<Resource>(
            """{"name":"cpus","type":"SCALAR","scalar":{"value":1},"revocable":{}}""")]);

        var seen = Eligibility.Strip(framework.Record.Roles.Single(), resources);

        Assert.Equal(isAware, !seen.IsEmpty);
    }

    [Theory]
    [Trait("Fact", "S-114")]
    [Trait("Fact", "S-115")]
    [Trait("Fact", "S-116")]
    [InlineData(null, 5)]
    [InlineData(0.0, 1)]
    [InlineData(-1.0, 5)]
    [InlineData(0.2, 1)]
    [InlineData(30.0, 30)]
    [InlineData(1e9, 31_536_000)]
    public void Declined_resources_are_filtered_for_refuse_seconds(double? seconds, int expected)
    {
        var cluster = new TestCluster(TestCluster.Options() with
        {
            AllocationInterval = TimeSpan.FromSeconds(expected > 1000 ? 3600 : 1),
        });
        var framework = cluster.Subscribe();
        framework.Decline(framework.Offers.Single(), seconds);

        cluster.Advance(expected - 0.5);
        Assert.Single(framework.Offers);
        cluster.Advance(expected > 1000 ? 3601 : 1.5);
        Assert.Equal(2, framework.Offers.Count());
    }

    [Theory]
    [Trait("Fact", "S-117")]
    [InlineData(CapacityMode.Finite, 2)]
    [InlineData(CapacityMode.Infinite, 1)]
    public void A_decline_filter_does_not_block_a_larger_offer(CapacityMode capacity, int offers)
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: capacity));
        var framework = cluster.Subscribe();
        framework.Acknowledges = true;
        var offer = framework.Offers.Single();
        framework.Accept(
            [offer.Id], [TestFramework.LaunchOf(TestFramework.TaskOf(offer, "t-1"))], 1000);

        cluster.Advance(11.5);
        Assert.Equal(TaskState.Finished, framework.Updates.Last().State);
        cluster.Advance(1);

        Assert.Equal(offers, framework.Offers.Count());
    }

    [Fact]
    [Trait("Fact", "S-117")]
    public void A_decline_filter_also_blocks_a_smaller_offer()
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: CapacityMode.Finite));
        var refuser = cluster.Subscribe("refuser");
        refuser.Decline(refuser.Offers.Single(), 1000);
        var user = cluster.Subscribe("user");
        var offer = user.Offers.Single();
        user.Accept(
            [offer.Id],
            [TestFramework.LaunchOf(TestFramework.TaskOf(offer, "t", "cpus:1;mem:64"))],
            refuseSeconds: 1000);

        cluster.Advance(5);

        Assert.Single(refuser.Offers);
        Assert.Single(user.Offers);
    }

    [Fact]
    [Trait("Fact", "O-096")]
    public void Maintenance_sends_an_inverse_offer_with_the_unavailability()
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe();
        var window = new Unavailability { Start = new(5), Duration = new(7) };

        cluster.Announce(cluster.Simulator.AgentTable[0], window);

        var asked = Assert.Single(framework.Events[^1].InverseOffers!.InverseOffers);
        Assert.Equal((cluster.AgentId(0), window), (asked.AgentId, asked.Unavailability));
        Assert.True(asked.Resources.IsEmpty);
    }

    [Fact]
    public void SUPPRESS_keeps_decline_filters()
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe();
        framework.Decline(framework.Offers.Single(), 1000);

        framework.Send(CallType.Suppress);

        Assert.Equal(1, framework.Record.Roles.Single().Slots.FilterCount);
    }

    [Fact]
    [Trait("Fact", "S-112")]
    public void Agents_of_another_region_are_offered_only_to_region_aware_frameworks()
    {
        var cluster = new TestCluster(TestCluster.Options() with
        {
            Region = "eu",
            Zone = "eu-1",
            Agents =
            [
                new() { Count = 1, Hostname = "near", Region = "eu", Zone = "eu-2" },
                new() { Count = 1, Hostname = "far", Region = "us", Zone = "us-1" },
                new() { Count = 1, Hostname = "anywhere" },
            ],
        });

        var plain = cluster.Subscribe("plain");
        var aware = cluster.Subscribe("aware", null, FrameworkInfoCapabilityType.RegionAware);

        Assert.Equal(["near", "anywhere"], plain.Offers.Select(offer => offer.Hostname));
        Assert.Equal(["near", "far", "anywhere"], aware.Offers.Select(offer => offer.Hostname));
        var master = plain.Events[0].Subscribed!.MasterInfo!;
        Assert.Equal("eu", master.Domain!.FaultDomain!.Region.Name);
    }

    [Fact]
    public void An_ended_offer_that_is_still_known_keeps_no_memory_of_later_offers()
    {
        var cluster = new TestCluster(TestCluster.Options(2));
        var framework = cluster.Subscribe();
        var first = framework.Record.Offers.First!;
        DeclineOldest(times: 100);
        var page = WatchPageOfOldestOffer(framework);

        DeclineOldest(times: 300);

        GC.Collect();
        Assert.False(page.IsAlive);
        GC.KeepAlive(first);

        void DeclineOldest(int times)
        {
            for (var i = 0; i < times; i++)
            {
                var id = framework.Record.Offers.First!.Id;
                framework.Decline(framework.Offers.Last(offer => offer.Id == id), refuseSeconds: 0);
                cluster.Advance(1);
            }
        }
    }

    // Not inlined, so that the test's own stack frame does not keep the page alive.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference WatchPageOfOldestOffer(TestFramework framework) =>
        new(framework.Record.Offers.First!.PageSlot.Page);
}
