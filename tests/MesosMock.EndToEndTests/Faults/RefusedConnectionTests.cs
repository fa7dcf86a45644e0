using System.Net;
using System.Net.Sockets;

namespace MesosMock.EndToEndTests.Faults;

public sealed class RefusedConnectionTests
{
    [LinuxFact(Linux.Sockets)]
    public async Task No_other_program_can_bind_the_port_while_a_fault_refuses_connections()
    {
        // The mock runs apart: a child that another test forks would briefly hold the old socket.
        await using var master = await MockProcess.StartAsync();
        await master.Control.DoAsync("fault add conn.refused lasts=1h");
        using var other = new TcpListener(IPAddress.Loopback, master.Port);

        Assert.Throws<SocketException>(other.Start);
    }

    [Fact]
    public async Task A_fault_refuses_new_connections_and_can_be_healed_over_an_existing_one()
    {
        await using var master = await OwnMaster.StartAsync();

        for (var i = 0; i < 2; i++)
        {
            await master.Control.DoAsync("fault add conn.refused lasts=1h");
            using var client = new TcpClient(AddressFamily.InterNetwork);
            var error = await Assert.ThrowsAsync<SocketException>(
                () => client.ConnectAsync(IPAddress.Loopback, master.Port));
            await master.Control.DoAsync("heal");
            using var framework = await Subscriber.SubscribeAsync(master.Port);

            Assert.Equal(SocketError.ConnectionRefused, error.SocketErrorCode);
            Assert.NotEmpty(framework.FrameworkId);
        }
    }
}
