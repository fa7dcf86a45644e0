using System.Globalization;
using System.Net;

namespace MesosMock.EndToEndTests.Readers;

/// <summary>What mesos-dns reads (mesosphere/mesos-dns, records/state/state.go): it rejects the
/// whole state if one member has the wrong type or one process id is invalid.</summary>
public sealed class MesosDnsTests(LivelyCluster cluster) : IClassFixture<LivelyCluster>
{
    [Fact]
    [Trait("Fact", "E-035, E-038, E-045, E-057")]
    public async Task Mesos_DNS_finds_the_leader_the_agents_and_the_running_tasks()
    {
        var state = await cluster.ReadAsync<State>("/master/state");

        Assert.Equal($"master@127.0.0.1:{cluster.Port}", state.Leader);
        Assert.Equal(2, state.Slaves.Length);
        Assert.All(state.Slaves, agent => Assert.True(IsProcessId(agent.Pid), agent.Pid));
        var framework = Assert.Single(state.Frameworks);
        Assert.Null(framework.Pid);
        Assert.Equal("s1.example", framework.Hostname);
        var task = Assert.Single(framework.Tasks);
        Assert.Equal("TASK_RUNNING", task.State);
        Assert.Contains(state.Slaves, agent => agent.Id == task.SlaveId);
        Assert.Equal([31000, 31001], Ports(task.Resources.Ports));
        var port = Assert.Single(task.Discovery!.Ports.Ports);
        Assert.Equal((31000, "http", "tcp"), (port.Number, port.Name, port.Protocol));
        var running = task.Statuses.Where(status => status.State == "TASK_RUNNING")
            .MaxBy(status => status.Timestamp)!;
        var address = running.ContainerStatus!.NetworkInfos[0].IpAddresses[0].IpAddress;
        Assert.True(IPAddress.TryParse(address, out _), address);
    }

    private static bool IsProcessId(string pid)
    {
        var at = pid.IndexOf('@', StringComparison.Ordinal);
        return at > 0 && IPEndPoint.TryParse(pid[(at + 1)..], out var end) && end.Port > 0;
    }

    private static IEnumerable<int> Ports(string text) =>
        from range in text[1..^1].Split(',')
        let ends = range.Trim().Split('-')
        let begin = int.Parse(ends[0], CultureInfo.InvariantCulture)
        from port in Enumerable.Range(
            begin, int.Parse(ends[1], CultureInfo.InvariantCulture) - begin + 1)
        select port;

    private sealed record State(string Leader, Agent[] Slaves, Framework[] Frameworks);

    private sealed record Agent(string Id, string Hostname, string Pid);

    private sealed record Framework(
        string Name, string Hostname, TaskOfState[] Tasks, string? Pid = null);

    private sealed record TaskOfState(
        string Id,
        string Name,
        string FrameworkId,
        string SlaveId,
        string State,
        Resources Resources,
        Status[] Statuses,
        Discovery? Discovery = null);

    private sealed record Resources(string Ports);

    private sealed record Status(
        string State, double Timestamp, Container? ContainerStatus = null);

    private sealed record Container(Network[] NetworkInfos);

    private sealed record Network(Address[] IpAddresses);

    private sealed record Address(string IpAddress);

    private sealed record Discovery(string Visibility, string Name, PortList Ports);

    private sealed record PortList(Port[] Ports);

    private sealed record Port(int Number, string Name, string Protocol);
}
