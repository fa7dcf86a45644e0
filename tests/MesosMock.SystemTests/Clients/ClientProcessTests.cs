using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using MesosMock.Server.Processes;

namespace MesosMock.SystemTests.Clients;

/// <summary>Tests what the server finds at the other end of a connection.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ClientProcessTests
{
    private const string Script = """
        import os, socket, sys
        port, role = int(sys.argv[1]), sys.argv[2]
        if role != "plain":
            own = socket.create_server(("127.0.0.1", 0))
        if "proxy" in role:
            framework = socket.create_connection(own.getsockname())
            accepted = own.accept()
        if role == "child of a proxy":
            if os.fork():
                sys.exit(os.wait()[1])
            own.close()
        master = socket.create_connection(("127.0.0.1", port))
        master.recv(1)
        """;

    [TheoryWith("python3")]
    [InlineData("plain", false, false)]
    [InlineData("with an idle API", false, true)]
    [InlineData("proxy", true, true)]
    [InlineData("child of a proxy", true, false)]
    public async Task A_relay_is_known_by_its_sockets_whatever_its_name(
        string role, bool isRelay, bool isListening)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        using var master = new TcpListener(IPAddress.Loopback, 0);
        master.Start();
        var port = ((IPEndPoint)master.LocalEndpoint).Port;
        using var client = Process.Start("python3", ["-c", Script, $"{port}", role]);
        using var connection = await master.AcceptSocketAsync(limit.Token);
        var address = Assert.IsType<IPEndPoint>(connection.RemoteEndPoint);

        var found = new ClientProcesses(TimeProvider.System).Find(address, port);

        Assert.NotNull(found);
        Assert.Equal((isRelay, isListening), (found.IsRelay, found.IsListening));
        Assert.True(ClientProcesses.IsRunning(found));
        connection.Close();
        await client.WaitForExitAsync(limit.Token);
        Assert.False(ClientProcesses.IsRunning(found));
    }
}
