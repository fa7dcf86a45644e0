using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>An offer filter that ends early leaves no timer behind.</summary>
public sealed class FilterTimersTests
{
    private const double Year = 365 * 24 * 3600;

    private readonly TestCluster _cluster = new(TestCluster.Options(2));

    [Fact]
    public void Repeated_REVIVE_calls_leak_no_timers()
    {
        var framework = _cluster.Subscribe();
        var before = _cluster.Simulator.Timers.Count;

        for (var times = 0; times < 100; times++)
        {
            framework.Decline(framework.Offers.Last(), Year);
            framework.Send(CallType.Revive);
        }

        Assert.Equal(before, _cluster.Simulator.Timers.Count);
    }

    [Fact]
    public void An_agent_that_repeatedly_leaves_and_returns_leaks_no_timers()
    {
        var framework = _cluster.Subscribe();
        var before = _cluster.Simulator.Timers.Count;

        for (var times = 0; times < 100; times++)
        {
            framework.Decline(
                framework.Offers.Last(offer => offer.AgentId == _cluster.AgentId(0)), Year);
            _cluster.Apply(new Command.LoseAgent(_cluster.AgentId(0), "gone"));
            _cluster.Apply(new Command.ReturnAgent(_cluster.AgentId(0)));
        }

        Assert.Equal(before, _cluster.Simulator.Timers.Count);
    }

    [Theory]
    [InlineData(CapacityMode.Infinite)]
    [InlineData(CapacityMode.Finite)]
    public void Framework_that_is_removed_leaves_no_timers_behind(CapacityMode capacity)
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: capacity));
        var before = cluster.Simulator.Timers.Count;
        var framework = cluster.Subscribe("demo", ["a", "b"]);
        framework.Decline(framework.Offers.Last(), Year);

        framework.Send(CallType.Teardown);

        Assert.Equal(before, cluster.Simulator.Timers.Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Inverse_offer_filters_are_removed_with_their_framework_or_agent(bool isFramework)
    {
        var framework = _cluster.Subscribe();
        _cluster.Announce(_cluster.Simulator.AgentTable[0], new() { Start = new(5) });
        framework.Call(new Call
        {
            Type = CallType.DeclineInverseOffers,
            DeclineInverseOffers = new()
            {
                InverseOfferIds = [framework.Events[^1].InverseOffers!.InverseOffers[0].Id],
                Filters = new() { RefuseSeconds = Year },
            },
        });
        Assert.Equal(1, _cluster.Simulator.Maintenance.InverseOffers.FilterCount);

        _cluster.Apply(isFramework
            ? new Command.Scheduler(
                framework.StreamId, new() { Type = CallType.Teardown, FrameworkId = framework.Id })
            : new Command.MarkAgentGone(_cluster.AgentId(0)));

        Assert.Equal(0, _cluster.Simulator.Maintenance.InverseOffers.FilterCount);
    }

    [Fact]
    public void Losing_one_agent_does_not_change_when_decline_filters_for_others_expire()
    {
        var framework = _cluster.Subscribe();
        framework.Call(new Call
        {
            Type = CallType.Decline,
            Decline = new()
            {
                OfferIds = [.. framework.Offers.Select(offer => offer.Id)],
                Filters = new() { RefuseSeconds = 10 },
            },
        });
        _cluster.Apply(new Command.LoseAgent(_cluster.AgentId(0), "gone"));
        framework.Events.Clear();

        _cluster.Advance(9);
        Assert.Empty(framework.Offers);
        _cluster.Advance(2);

        Assert.Equal(_cluster.AgentId(1), framework.Offers.Single().AgentId);
    }
}
