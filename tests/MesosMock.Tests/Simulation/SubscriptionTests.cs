using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

public class SubscriptionTests
{
    private readonly TestCluster _cluster = new();

    [Fact]
    [Trait("Fact", "S-073")]
    public void The_SUBSCRIBED_event_has_the_heartbeat_interval_and_the_master_info()
    {
        var framework = _cluster.Subscribe();

        Assert.Equal(
            """
            {"type":"SUBSCRIBED","subscribed":{"framework_id":{"value":"M-0000"},
            "heartbeat_interval_seconds":15.0,
            "master_info":{"id":"M","ip":16777343,"port":5050,"pid":"master@127.0.0.1:5050",
            "hostname":"localhost","version":"1.11.0",
            "address":{"hostname":"localhost","ip":"127.0.0.1","port":5050},
            "capabilities":[{"type":"AGENT_UPDATE"},{"type":"AGENT_DRAINING"},
            {"type":"QUOTA_V2"}]}}}
            """.ReplaceLineEndings(""),
            _cluster.Short(TestCluster.Json(framework.Events[0])));
    }

    [Theory]
    [Trait("Fact", "S-073")]
    [InlineData("localhost", 16777343, "127.0.0.1")]
    [InlineData("10.1.2.3", 50462986, "10.1.2.3")]
    [InlineData("a.b.example.com", 0, null)]
    public void A_master_bound_to_all_addresses_advertises_its_hostname(
        string hostname, int packed, string? ip)
    {
        var cluster = new TestCluster(
            TestCluster.Options() with { Ip = "0.0.0.0", Hostname = hostname });

        var master = cluster.Subscribe().Events[0].Subscribed!.MasterInfo!;

        Assert.Equal($"master@{hostname}:5050", master.Pid);
        Assert.Equal((hostname, ip), (master.Address!.Hostname, master.Address.Ip));
        Assert.Equal((uint)packed, master.Ip);
    }

    [Fact]
    [Trait("Fact", "S-074")]
    public void A_heartbeat_follows_the_subscription_at_once()
    {
        var framework = _cluster.Subscribe();

        Assert.Equal(EventType.Heartbeat, framework.Events[1].Type);
    }

    [Fact]
    [Trait("Fact", "S-081")]
    public void SUBSCRIBE_is_refused_if_it_suppresses_a_role_that_the_framework_lacks()
    {
        var framework = _cluster.Subscribe(TestCluster.InfoOf("n", ["a"]), ["x"]);

        Assert.Equal(
            "Suppressed roles { x } are not contained in the set of roles", framework.Error);
    }

    [Fact]
    [Trait("Fact", "S-083")]
    public void SUBSCRIBE_is_refused_if_it_has_offer_constraints_for_an_unsubscribed_role()
    {
        var constraints = _cluster.Read<OfferConstraints>(
            """{"role_constraints":{"x":{"groups":[{"attribute_constraints":[]}]}}}""");

        var framework = _cluster.Subscribe(TestCluster.InfoOf("n", ["a"]), null, constraints);

        Assert.Equal(
            "Offer constraints specify `role_constraints` for a role 'x'"
            + "not contained in the set of roles",
            framework.Error);
    }

    [Fact]
    [Trait("Fact", "S-088")]
    public void Resubscribing_does_not_change_user_and_checkpoint()
    {
        var framework = _cluster.Subscribe();

        var again = _cluster.Subscribe(TestCluster.InfoOf("renamed") with
        {
            Id = framework.Id,
            User = "other",
            Checkpoint = true,
        });

        Assert.Null(again.Error);
        Assert.Equal("user", again.Record.Info.User);
        Assert.False(again.Record.Info.Checkpoint);
        Assert.Equal("renamed", again.Record.Info.Name);
    }
}
