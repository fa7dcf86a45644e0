using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using static MesosMock.Simulation.Master.MasterCounter;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Simulation;

public class OperationsTests
{
    private const string Disk =
        """
        {"name":"disk","type":"SCALAR","scalar":{"value":100},
        "reservations":[{"type":"DYNAMIC","role":"eng"}]}
        """;

    private const string Volume =
        """
        {"name":"disk","type":"SCALAR","scalar":{"value":100},
        "reservations":[{"type":"DYNAMIC","role":"eng"}],
        "disk":{"persistence":{"id":"v"},"volume":{"mode":"RW","container_path":"data"}}}
        """;

    private static readonly string Shared = Volume.TrimEnd()[..^1] + ",\"shared\":{}}";

    private readonly TestCluster _cluster = new(TestCluster.Options(capacity: CapacityMode.Finite));
    private readonly TestFramework _framework;

    public OperationsTests() => _framework = _cluster.Subscribe(
        "demo", ["eng"], FrameworkInfoCapabilityType.ReservationRefinement);

    private WireOffer Offer => _framework.Offers.Last();

    [Fact]
    [Trait("Fact", "S-152")]
    public void A_task_may_use_resources_reserved_in_the_same_call()
    {
        const string cpus =
            """
            {"name":"cpus","type":"SCALAR","scalar":{"value":1},
            "reservations":[{"type":"DYNAMIC","role":"eng"}]}
            """;
        var task = TestFramework.TaskOf(Offer, "t") with
        {
            Resources = [_cluster.Read<Resource>(cpus)],
        };

        _framework.Accept(Offer, Reserve(cpus), TestFramework.LaunchOf(task));
        _cluster.Advance(1);

        Assert.Equal(TaskState.Starting, _framework.Updates.Single().State);
    }

    [Fact]
    [Trait("Fact", "S-155")]
    public void The_status_of_a_finished_operation_is_resent_until_acknowledged()
    {
        _framework.Accept(Offer, Reserve(Disk, "op"));

        var status = Assert.Single(_framework.OperationUpdates);
        Assert.Equal(OperationState.Finished, status.State);
        Assert.Equal(_cluster.AgentId(0), status.AgentId);
        Assert.Equal(16, status.Uuid!.Value.Value.Length);
        _cluster.Advance(10);
        Assert.Equal([status, status], _framework.OperationUpdates);
        Acknowledge(status);
        _cluster.Advance(1000);
        Assert.Equal(2, _framework.OperationUpdates.Count());
    }

    [Fact]
    public void An_acknowledgement_with_a_wrong_uuid_does_not_stop_operation_retries()
    {
        _framework.Accept(Offer, Reserve(Disk, "op"));
        var status = _framework.OperationUpdates.Single();
        var uuid = status.Uuid!.Value.Value.Span.ToArray();
        uuid[0] ^= 1;

        Acknowledge(status with { Uuid = new Uuid(new Bytes(uuid)) });
        _cluster.Advance(10);

        Assert.Equal([status, status], _framework.OperationUpdates);
        Assert.Equal(1, _cluster.Simulator.Metrics[InvalidStatusUpdateAcknowledgements]);
    }

    [Fact]
    public void A_destroyed_volume_is_not_offered_again()
    {
        var cluster = new TestCluster(TestCluster.Options());
        var capabilities = new[]
        {
            FrameworkInfoCapabilityType.ReservationRefinement,
            FrameworkInfoCapabilityType.SharedResources,
        };
        var first = cluster.Subscribe("a", ["eng"], capabilities);
        first.Accept(
            [first.Offers.Last().Id],
            [
                Of(cluster, "RESERVE", "reserve", "resources", Disk),
                Of(cluster, "CREATE", "create", "volumes", Shared),
            ],
            0);
        cluster.Advance(1);
        var offered = first.Offers.Last();
        Assert.Contains(offered.Resources, resource => resource.Disk is not null);
        first.Accept(offered, Of(cluster, "DESTROY", "destroy", "volumes", Shared));

        Assert.Empty(first.OperationUpdates);
        cluster.Advance(1);
        Assert.DoesNotContain(
            first.Offers.Last().Resources, resource => resource.Disk is not null);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Operations_on_a_gone_or_unregistered_agent_are_removed(bool isGone)
    {
        _framework.Accept(Offer, Reserve(Disk, "op"));
        var id = _cluster.AgentId(0);

        _cluster.Apply(isGone ? new Command.MarkAgentGone(id) : new Command.UnregisterAgent(id));
        _cluster.Advance(1000);

        Assert.Equal(
            isGone ? [OperationState.Finished, OperationState.GoneByOperator]
                : [OperationState.Finished],
            _framework.OperationUpdates.Select(status => status.State));
        Assert.Empty(_framework.Record.Operations);
        Assert.Empty(_framework.Record.OperationsById);
    }

    [Fact]
    public void An_ACCEPT_with_invalid_offers_gives_OPERATION_ERROR_to_operations_with_ids()
    {
        _framework.Accept(
            [], [Reserve(Disk, "op"), Reserve(Disk), new OfferOperation { Id = new("what") }]);

        Assert.Equal(
            ["op", "what"],
            _framework.OperationUpdates.Select(status => status.OperationId!.Value.Value));
        Assert.All(_framework.OperationUpdates, status => Assert.Equal(
            (OperationState.Error, "Operation attempted with invalid offers: No offers specified"),
            (status.State, status.Message)));
    }

    [Fact]
    public void Operation_errors_from_the_master_arrive_before_updates_from_the_agent()
    {
        const string plain = """{"name":"cpus","type":"SCALAR","scalar":{"value":1}}""";

        _framework.Accept(Offer, Reserve(Disk, "good"), Reserve(plain, "bad"));

        Assert.Equal(
            ["bad", "good"],
            _framework.OperationUpdates.Select(status => status.OperationId!.Value.Value));
    }

    [Fact]
    public void The_offer_filter_applies_to_resources_reserved_and_unreserved_in_one_call()
    {
        _framework.Accept(
            Offer, Reserve(Disk), Of(_cluster, "UNRESERVE", "unreserve", "resources", Disk));

        _cluster.Advance(4.9);
        Assert.Single(_framework.Offers);
        _cluster.Advance(1.1);

        Assert.Equal(2, _framework.Offers.Count());
    }

    [Fact]
    public void Disk_freed_by_a_shrink_is_offered_at_once_but_unusable_in_that_call()
    {
        _framework.Accept(
            Offer, Reserve(Disk), Of(_cluster, "CREATE", "create", "volumes", Volume));
        _cluster.Advance(1);
        var freed = _cluster.Read<Resource>(Disk.Replace("100", "40"));
        var task = TestFramework.TaskOf(Offer, "t") with { Resources = [freed] };

        _framework.Accept(Offer, ShrinkBy40(), TestFramework.LaunchOf(task));
        Assert.Equal(TaskState.Error, _framework.Updates.Single().State);
        _cluster.Advance(1);

        Assert.Equal(
            [40.0, 60.0],
            Offer.Resources.Where(resource => !resource.Reservations.IsEmpty)
                .Select(resource => resource.Scalar!.Value.Value).Order());
    }

    [Fact]
    public void Disk_freed_by_a_shrink_merges_with_the_same_disk_in_the_offer()
    {
        _framework.Accept(
            Offer,
            Reserve(Disk.Replace("100", "200")),
            Of(_cluster, "CREATE", "create", "volumes", Volume));
        _cluster.Advance(1);
        var total = _cluster.Simulator.AgentTable[0].Total;

        _framework.Accept(Offer, ShrinkBy40());

        Assert.Equal(total.Quantities, _cluster.Simulator.AgentTable[0].Unallocated.Quantities);
    }

    private static OfferOperation Of(
        TestCluster cluster,
        string type,
        string body,
        string field,
        string resource,
        string? id = null)
    {
        var named = id is null ? "" : $"\"id\":{{\"value\":\"{id}\"}},";
        return cluster.Read<OfferOperation>(
            $"{{\"type\":\"{type}\",{named}\"{body}\":{{\"{field}\":[{resource}]}}}}");
    }

    private void Acknowledge(OperationStatus status) => _framework.Call(new Call
    {
        Type = CallType.AcknowledgeOperationStatus,
        AcknowledgeOperationStatus = new()
        {
            AgentId = status.AgentId,
            OperationId = status.OperationId!.Value, // of one that asked for feedback
            Uuid = status.Uuid!.Value.Value, // by an agent, so it has one
        },
    });

    private OfferOperation ShrinkBy40() => _cluster.Read<OfferOperation>(
        """{"type":"SHRINK_VOLUME","shrink_volume":{"volume":"""
        + Volume + ""","subtract":{"value":40}}}""");

    private OfferOperation Reserve(string resource, string? id = null) =>
        Of(_cluster, "RESERVE", "reserve", "resources", resource, id);
}
