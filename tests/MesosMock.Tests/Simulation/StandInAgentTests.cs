namespace MesosMock.Tests.Simulation;

public sealed class StandInAgentTests
{
    private static readonly AgentEndPoint Address = new("127.0.0.1", 6000);

    private readonly TestCluster _cluster =
        new(TestCluster.Options() with { Agents = [], AgentPort = 6000 });

    private IReadOnlyList<Agent> Agents => _cluster.Simulator.AgentTable.All;

    [Theory]
    [InlineData("agents heal all")]
    [InlineData("heal")]
    [InlineData("agents new-id all")]
    [InlineData("agents reconfigure all --reboot")]
    [InlineData("agents maintenance all --in 0s --for 5s")]
    [InlineData("master failover")]
    public void No_control_action_revives_a_stand_in_agent_whose_process_has_exited(string action)
    {
        Start(Address, new());
        _cluster.Apply(new Command.SignalAgent(Address, AgentSignal.Exit));

        _cluster.Apply(new Command.Act(action));
        _cluster.Advance(60);
        Assert.DoesNotContain(Agents, agent => agent.IsConnected);

        Start(Address, new(), Agents[0].Id.Value);
        Assert.Single(Agents, agent => agent.IsConnected);
    }

    [Theory]
    [InlineData("b", "cpus:1;gpus:1", "domain")]
    [InlineData("a", "cpus:1", "resources")]
    public void An_agent_restarted_with_a_changed_domain_or_resources_needs_a_new_id(
        string zone, string resources, string changed)
    {
        var first = new AgentGroupOptions { Region = "r", Zone = "a", Resources = "cpus:1;gpus:1" };
        var second = first with { Zone = zone, Resources = resources };
        Start(Address, first);
        _cluster.Apply(new Command.SignalAgent(Address, AgentSignal.Exit));

        var refusal = Start(Address, second, Agents[0].Id.Value).Body;
        Start(Address, second);

        Assert.Contains($"other {changed}; remove meta/slaves/latest", refusal);
        Assert.Equal(zone, Agents[1].Info.Domain?.FaultDomain?.Zone.Name);
    }

    [Fact]
    public void A_partitioned_agent_whose_process_is_stopped_returns_only_after_SIGCONT()
    {
        Start(Address, new());
        _cluster.Act("agents partition all --return-after never");
        _cluster.Apply(new Command.SignalAgent(Address, AgentSignal.Pause));

        _cluster.Act("heal");
        Assert.False(Agents[0].IsReachable);

        _cluster.Apply(new Command.SignalAgent(Address, AgentSignal.Resumption));
        Assert.True(Agents[0].IsReachable);
    }

    [Fact]
    public void An_agent_restarted_on_another_port_needs_a_new_id()
    {
        Start(Address, new());
        _cluster.Apply(new Command.SignalAgent(Address, AgentSignal.Exit));

        var reply = Start(Address with { Port = 6001 }, new(), Agents[0].Id.Value);

        Assert.Contains("other port; remove meta/slaves/latest", reply.Body);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Agent_processes_that_have_shut_down_do_not_count_against_the_agent_limit()
    {
        for (var port = 6000; port < 7100; port++)
        {
            var address = Address with { Port = port };
            Assert.True(Start(address, new()).IsSuccess);
            _cluster.Apply(new Command.SignalAgent(address, AgentSignal.Shutdown));
        }
    }

    [Fact]
    public void An_agent_restarted_with_other_flags_for_its_executors_uses_them()
    {
        var flags = AgentFlagsReader.Read(new Dictionary<string, string?>
        {
            ["recovery_timeout"] = "24hrs",
            ["executor_shutdown_grace_period"] = "1mins",
        });
        Start(Address, new());
        _cluster.Apply(new Command.SignalAgent(Address, AgentSignal.Exit));

        Start(Address, flags.Settings.Group, Agents[0].Id.Value);

        Assert.Equal(TimeSpan.FromHours(24), Assert.Single(Agents).Flags.RecoveryTimeout);
        Assert.Equal(TimeSpan.FromMinutes(1), Agents[0].Flags.ExecutorShutdownGracePeriod);
    }

    [Fact]
    public void A_master_without_a_domain_warns_that_Mesos_ignores_an_agent_with_one()
    {
        Start(Address, new() { Region = "r", Zone = "a" });

        Assert.Contains("a real master without a domain ignores", Assert.Single(_cluster.Warnings));
    }

    [Fact]
    public void An_agent_that_is_stopped_during_a_failover_is_out_of_contact()
    {
        Start(Address, new());
        _cluster.Act("master failover");
        Assert.False(Agents[0].View.IsOutOfContact);

        _cluster.Apply(new Command.SignalAgent(Address, AgentSignal.Pause));

        Assert.True(Agents[0].View.IsOutOfContact);
    }

    private CallReply Start(AgentEndPoint address, AgentGroupOptions group, string? id = null)
    {
        group = group with { Hostname = "localhost" };
        var reply = _cluster.Apply(
            new Command.StartAgent(address, new(group, IsAdditive: false), new(Exists: true, id)));
        _cluster.Advance(0.1);
        return reply;
    }
}
