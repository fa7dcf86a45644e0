using System.Net;
using System.Net.Sockets;
using MesosMock.Server.ZooKeeper;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Faults;

/// <summary>Tests the relay to ZooKeeper, in front of a socket that stands in for
/// ZooKeeper.</summary>
public sealed class ZooKeeperAwayTests
{
    [Fact]
    public async Task The_ZooKeeper_fault_closes_connections_until_it_is_healed()
    {
        using var zooKeeper = new TcpListener(IPAddress.Loopback, 0);
        zooKeeper.Start();
        var url = $"zk://{zooKeeper.LocalEndpoint}/mesos";
        Assert.True(ZooKeeperUrl.TryParse(url, out var parsed, out _));
        await using var relay = new ZooKeeperRelay(parsed, 0, NullLogger.Instance);
        var port = relay.Url.Hosts[0].Port;
        using var before = new RawConnection(port);
        using var first = await zooKeeper.AcceptSocketAsync();
        await first.SendAsync("hello."u8.ToArray());
        await before.ReadToAsync(".");

        relay.SetAway(true);
        using var during = new RawConnection(port);
        string[] ends = [await before.ReadToEndAsync(), await during.ReadToEndAsync()];
        relay.SetAway(false);
        using var after = new RawConnection(port);
        using var second = await zooKeeper.AcceptSocketAsync();
        await second.SendAsync("again."u8.ToArray());

        Assert.Equal(["", ""], ends);
        Assert.StartsWith("again", await after.ReadToAsync("."));
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task The_mock_logs_its_ZooKeeper_relay_address_and_an_action_blocks_the_relay()
    {
        using var zooKeeper = new TcpListener(IPAddress.Loopback, 0);
        zooKeeper.Start();
        using var file = new TemporaryFile("[master]\nzk_relay_port = 0");
        await using var mock = await MockProcess.StartAsync(
            "-c", file.Path, "--zk", $"zk://{zooKeeper.LocalEndpoint}/mesos");
        const string Before = "can lose ZooKeeper at zk://127.0.0.1:";
        await Patience.UntilAsync(
            () => Task.FromResult(mock.Errors.Contains(Before) ? null : Before));
        using var framework =
            new RawConnection(int.Parse(mock.Errors.Split(Before)[1].Split('/')[0]));

        await mock.Control.DoAsync("fault add zookeeper.away lasts=1h");

        Assert.Equal("", await framework.ReadToEndAsync());
    }
}
