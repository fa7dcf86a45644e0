using System.Net;
using System.Net.Sockets;

namespace MesosMock.EndToEndTests.Faults;

public sealed class RefusedConnectionTests
{
    [LinuxFact(Linux.Sockets)]
    public async Task No_other_program_can_take_a_port_that_refuses()
    {
        await using var master = await OwnMaster.StartAsync();
        await master.Control.DoAsync("fault add conn.refused lasts=1h");
        using var other = new TcpListener(IPAddress.Loopback, master.Port);

        Assert.Throws<SocketException>(other.Start);
    }

    [Fact]
    public async Task The_port_refuses_connections_until_an_open_one_heals_the_fault()
    {
        await using var master = await OwnMaster.StartAsync();

        for (var i = 0; i < 2; i++)
        {
            await master.Control.DoAsync("fault add conn.refused lasts=1h");
            using var client = new TcpClient(AddressFamily.InterNetwork);
            var error = await Assert.ThrowsAsync<SocketException>(
                () => client.ConnectAsync(IPAddress.Loopback, master.Port));
            await master.Control.DoAsync("panic");
            using var framework = await Subscriber.SubscribeAsync(master.Port);

            Assert.Equal(SocketError.ConnectionRefused, error.SocketErrorCode);
            Assert.NotEmpty(framework.FrameworkId);
        }
    }
}
