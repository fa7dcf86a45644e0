using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests the addresses that agents advertise.</summary>
public sealed class AgentAddressTests
{
    /// <summary>
    /// Mesos src/master/master.cpp, Master::offer; src/slave/slave.cpp, Slave::initialize.
    /// </summary>
    [Fact]
    [Trait("Fact", "P-079, P-080")]
    public void Offers_libprocess_PIDs_and_task_statuses_show_the_address_of_the_agent()
    {
        var cluster = new TestCluster(Options(
            [new() { Hostname = "db.example", Ip = "192.168.1.7", Port = 6000 }]));
        var framework = cluster.Subscribe();
        framework.Launch(framework.Offers.First(), "t");
        cluster.Advance(10);

        var offer = framework.Offers.First();
        var agent = cluster.Cluster.View.Agents[0];
        var status = framework.Updates.Last(one => one.ContainerStatus is not null);

        Assert.Equal("db.example", offer.Hostname);
        Assert.Equal("http", offer.Url!.Scheme);
        Assert.Equal("/slave(1)", offer.Url.Path);
        Assert.Equal(
            new Address { Hostname = "db.example", Ip = "192.168.1.7", Port = 6000 },
            offer.Url.Address);
        Assert.Equal("slave(1)@192.168.1.7:6000", agent.ProcessId);
        Assert.Equal(6000, agent.Info.Port);
        Assert.Equal(
            "192.168.1.7", status.ContainerStatus!.NetworkInfos[0].IpAddresses[0].IpAddress);
    }

    [Theory]
    [Trait("Fact", "P-081")]
    [InlineData(null, null, null, null, "10.0.0.1:5051 10.0.0.2:5051")]
    [InlineData(null, 6000, null, null, "10.0.0.1:6000 10.0.0.2:6000")]
    [InlineData("1.2.3.4", null, null, null, "1.2.3.4:5051 1.2.3.4:5052")]
    [InlineData("1.2.3.4", 6000, null, 7000, "1.2.3.4:7000 1.2.3.4:7001")]
    [InlineData("1.2.3.4", 6000, "5.6.7.8", null, "5.6.7.8:6000 5.6.7.8:6001")]
    [InlineData(null, null, "5.6.7.8", 80, "5.6.7.8:80 5.6.7.8:81")]
    [InlineData(null, null, null, 80, "10.0.0.1:80 10.0.0.2:80")]
    public void The_advertised_address_of_an_agent_overrides_the_bound_one(
        string? ip, int? port, string? advertiseIp, int? advertisePort, string shown)
    {
        var cluster = new TestCluster(Options(
        [
            new()
            {
                Count = 2,
                Ip = ip,
                Port = port,
                AdvertiseIp = advertiseIp,
                AdvertisePort = advertisePort,
            },
        ]));

        Assert.Equal(shown, AddressesOf(cluster));
    }

    [Fact]
    [Trait("Fact", "P-081")]
    public void An_agent_bound_to_all_addresses_advertises_a_single_one()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2) with
        {
            Port = 5051,
            AgentPort = 5050,
            AgentIp = "0.0.0.0",
            AgentAdvertiseIp = "192.168.1.7",
        });
        cluster.Advance(1);

        Assert.Equal("192.168.1.7:5050 192.168.1.7:5052", AddressesOf(cluster));
        Assert.Equal(
            [new("0.0.0.0", 5050), new("0.0.0.0", 5052)],
            cluster.Effects.OfType<Effect.Listen>().Select(one => one.EndPoint));
    }

    [Fact]
    public void Agents_with_the_same_IP_address_get_different_ports()
    {
        var cluster = new TestCluster(Options(
            [new() { Count = 2, Ip = "1.2.3.4" }, new() { Ip = "1.2.3.4" }]));

        cluster.Act("agents add 1");

        Assert.Equal("1.2.3.4:5051 1.2.3.4:5052 1.2.3.4:5053 1.2.3.4:5054", AddressesOf(cluster));
    }

    [Fact]
    public void An_agent_that_returns_with_a_new_id_keeps_its_address()
    {
        var cluster = new TestCluster(Options([new() { Ip = "1.2.3.4", Port = 6000 }]));

        cluster.Act("agents new-id agent:S0 --down 1s");
        cluster.Advance(2);

        Assert.Equal("1.2.3.4:6000", AddressesOf(cluster));
    }

    [Fact]
    public void An_agent_with_a_real_port_listens_only_while_its_simulated_process_runs()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 1) with { AgentPort = 5050 });

        cluster.Act("agents partition agent:S0");
        cluster.Act("agents heal agent:S0");
        cluster.Act("agents restart agent:S0 --down 1s");
        cluster.Advance(2);
        cluster.Act("agents new-id agent:S0 --down 1s");
        cluster.Advance(2);
        cluster.Act("agents add 1");
        cluster.Act("agents remove agent:S1");

        // The agents' ports start at 5051, since the master has port 5050.
        Assert.Equal(
            "+M-S0:5051 -M-S0:5051 +M-S0:5051 -M-S0:5051 +M-S1:5051 +M-S2:5052 -M-S1:5051",
            string.Join(' ', cluster.Effects.OfType<Effect.Listen>().Select(one => cluster.Short(
                $"{(one.IsOpen ? '+' : '-')}{one.AgentId}:{one.EndPoint.Port}"))));
    }

    /// <summary>The order of effects must not depend on clock steps, since replaying a recording
    /// takes fewer simulator turns than the original run.</summary>
    [Fact]
    public void Effects_of_agent_restarts_come_in_the_same_order_for_any_clock_step_size()
    {
        Assert.Equal(Run(steps: 1), Run(steps: 100));

        static IEnumerable<string> Run(int steps)
        {
            var cluster = new ObservedCluster(
                TestCluster.Options(agents: 2) with { AgentPort = 5051 }, default);
            var effects = new List<Effect>();
            Assert.True(
                cluster.Apply(new Command.Act("agents restart agent:S0 --down 3s")).IsSuccess);
            Assert.True(
                cluster.Apply(new Command.Act("agents new-id agent:S1 --down 2s")).IsSuccess);
            for (var step = 1; step <= steps; step++)
            {
                cluster.AdvanceTo(Instant.Epoch + (TimeSpan.FromSeconds(10) * step / steps));
                cluster.TakeEffects(effects);
            }

            return effects.Select(effect => $"{effect}");
        }
    }

    [Fact]
    public void Adding_agents_beyond_1000_is_refused_if_agents_listen_on_real_ports()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2) with { AgentPort = 5051 });

        var reply = cluster.Apply(new Command.Act("agents add 999"));

        Assert.Equal("agent_port is for at most 1000 agents", reply.Body);
        Assert.Equal(2, cluster.Cluster.View.Agents.Count);
    }

    private static ClusterOptions Options(IReadOnlyList<AgentGroupOptions> groups) =>
        TestCluster.Options() with { Agents = groups };

    private static string AddressesOf(TestCluster cluster) => string.Join(
        ' ', cluster.Cluster.View.Agents.Select(agent => agent.ProcessId.Split('@')[1]));
}
