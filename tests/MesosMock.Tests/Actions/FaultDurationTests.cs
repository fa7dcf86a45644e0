using System.Text;

namespace MesosMock.Tests.Actions;

/// <summary>Tests the ambiguous parameter <c>for</c>, which both a fault rule and some faults
/// have.</summary>
public sealed class FaultDurationTests
{
    private readonly TestCluster _cluster = new();

    [Theory]
    [InlineData("agent.black-hole for=1h", "1h")]
    [InlineData("call.hang for=3s", "3s")]
    [InlineData("conn.one-way for=1h", "1h")]
    [InlineData("conn.silent for=10m", "10m")]
    [InlineData("offer.drought for=never", "never")]
    [InlineData("task.stuck-staging for=1h then=running", "1h")]
    [InlineData("task.stuck-staging for=1h parameters.for=3s then=failed", "3s")]
    [InlineData("conn.silent for=1h every=5m", null)]
    [InlineData("task.stuck-staging for=1h every=5m then=failed", null)]
    public void The_duration_in_fault_add_becomes_a_parameter_of_the_fault(
        string fault, string? expected)
    {
        _cluster.Act($"fault add {fault}");

        var parameters = Assert.Single(_cluster.Simulator.Faults.Rules).Options.Parameters;
        Assert.Equal(expected, parameters.SingleOrDefault(given => given.Key == "for").Value);
    }

    [Theory]
    [InlineData("for = '10m'", "10m")]
    [InlineData("for = '10m'\nparameters.for = '3s'", "3s")]
    [InlineData("for = '10m'\nevery = '5m'", null)]
    [InlineData("for = 'off'\nmode = 'one'", null)]
    public void A_fault_duration_means_the_same_in_a_config_file_as_in_a_fault_add_action(
        string keys, string? expected)
    {
        var file = Encoding.UTF8.GetBytes($"[[fault]]\nfault = 'conn.silent'\n{keys}");

        var loaded = ConfigurationLoader.Read("file", file, []);

        var parameters = Assert.Single(loaded.Settings!.Server.Cluster.Faults).Parameters;
        Assert.Equal(expected, parameters.SingleOrDefault(given => given.Key == "for").Value);
        Assert.Empty(loaded.Warnings);
    }

    [Theory]
    [InlineData("fault add task.stuck-staging for=3s then=failed", "write parameters.for=3s")]
    [InlineData("tasks stick task(web-*) --for 3s then=failed", "write parameters.for=3s")]
    [InlineData("tasks stick all at=8s for=9s parameters.for=3s then=failed", "for=3s without")]
    [InlineData("fault add conn.silent at=1m for=30s", "before it fires")]
    public void A_fault_rule_that_would_expire_before_its_fault_takes_effect_is_refused(
        string line, string expected)
    {
        var reply = _cluster.Apply(new Command.Act(line));

        Assert.Equal(400, reply.Status);
        Assert.Contains(expected, reply.Body);
    }
}
