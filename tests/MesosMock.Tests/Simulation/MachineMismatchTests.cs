using System.Text;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests maintenance of machines whose hostname or ip is not that of their
/// agent.</summary>
public sealed class MachineMismatchTests
{
    private const string OneAddress = """{"hostname":"127.1.0.1","ip":"127.1.0.1"}""";

    [Theory]
    [InlineData(OneAddress, "give the machine that ip, or set ip = \"{loopback}\"")]
    [InlineData("""{"hostname":"127.1.0.1"}""", "has this hostname, but its ip is '10.0.0.1'")]
    [InlineData("""{"ip":"10.0.0.1"}""", "has this ip, but its hostname is '127.1.0.1'")]
    [InlineData("""{"hostname":"db","ip":"10.0.0.1"}""", "set hostname = \"db\" in [[agents]]")]
    public void Each_maintenance_call_warns_of_a_machine_that_matches_an_agent_by_half(
        string machine, string expected)
    {
        var cluster = Start("");

        Maintain(cluster, machine);

        Assert.Equal(3, cluster.Warnings.Count(warning => warning.Contains(expected)));
    }

    [Theory]
    [InlineData("""{"hostname":"127.1.0.1","ip":"10.0.0.1"}""")]
    [InlineData("""{"hostname":"other","ip":"10.9.9.9"}""")]
    public void A_machine_that_matches_in_full_or_not_at_all_gets_no_warning(string machine)
    {
        var cluster = Start("");

        Maintain(cluster, machine);

        Assert.DoesNotContain(cluster.Warnings, warning => warning.Contains("matches no agent"));
    }

    [Fact]
    public void With_a_loopback_ip_one_address_names_the_machine_of_an_agent()
    {
        var cluster = Start("ip = '{loopback}'");
        cluster.Act("agents add");
        var agents = cluster.Simulator.AgentTable.All.ToList();

        Maintain(cluster, OneAddress);

        Assert.Equal(["127.1.0.1", "127.1.0.2", "127.1.0.3"], agents.Select(agent => agent.Ip));
        Assert.Equal([false, true, true], agents.Select(agent => agent.IsRegistered));
    }

    private static TestCluster Start(string keys)
    {
        var text = $"like_mesos = true\n[[agents]]\ncount = 2\n{keys}";
        var loaded = ConfigurationLoader.Read("config.toml", Encoding.UTF8.GetBytes(text), []);
        return new TestCluster(loaded.Settings!.Cluster);
    }

    private static void Maintain(TestCluster cluster, string machine)
    {
        var window =
            $$$"""{"machine_ids":[{{{machine}}}],"unavailability":{"start":{"nanoseconds":1} } }""";
        Call("update_maintenance_schedule", $$"""{"schedule":{"windows":[{{window}}]} }""");
        Call("start_maintenance", $$"""{"machines":[{{machine}}]}""");
        Call("stop_maintenance", $$"""{"machines":[{{machine}}]}""");

        void Call(string name, string body)
        {
            var type = name.ToUpperInvariant();
            var reply = cluster.Operate($$"""{"type":"{{type}}","{{name}}":{{body}} }""");
            Assert.True(reply.IsSuccess, reply.Body);
        }
    }
}
