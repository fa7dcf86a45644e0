using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace MesosMock.SystemTests.ZooKeeper;

/// <summary>A TCP proxy between the mock and ZooKeeper, with which a test can break their
/// connection.</summary>
internal sealed class Relay : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _running;
    private volatile Func<byte[], Task<byte[]?>> _onAnswer = Task.FromResult<byte[]?>;
    private volatile bool _isDown;
    private int _connections;

    public Relay(int serverPort)
    {
        _listener.Start();
        _running = RunAsync(serverPort);
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public int Connections => Volatile.Read(ref _connections);

    /// <summary>Whether connections are closed at the next packet.</summary>
    public bool IsDown { get => _isDown; set => _isDown = value; }

    /// <summary>Maps a server response to the bytes that the client gets; null closes the
    /// connection.</summary>
    public Func<byte[], Task<byte[]?>> OnAnswer { get => _onAnswer; set => _onAnswer = value; }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        _listener.Dispose();
        _stopping.Dispose();
    }

    // Relays sequentially, since the mock's ZooKeeper client has one connection and one request at
    // a time.
    private async Task RunAsync(int serverPort)
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                using var client = await _listener.AcceptTcpClientAsync(_stopping.Token);
                Interlocked.Increment(ref _connections);
                using var server = new TcpClient();
                await server.ConnectAsync(IPAddress.Loopback, serverPort, _stopping.Token);
                await PassAsync(client.GetStream(), server.GetStream());
            }
            catch (Exception error) when (error is IOException or OperationCanceledException)
            {
                // One side of the relayed connection has closed, so the other is closed too.
            }
        }
    }

    private async Task PassAsync(NetworkStream client, NetworkStream server)
    {
        while (await ReadAsync(client) is var request && !IsDown)
        {
            await server.WriteAsync(request, _stopping.Token);
            var answer = await ReadAsync(server);
            while (IsNotification(answer))
            {
                await client.WriteAsync(answer, _stopping.Token);
                answer = await ReadAsync(server);
            }

            if (await OnAnswer(answer) is not { } passed)
            {
                return;
            }

            await client.WriteAsync(passed, _stopping.Token);
        }
    }

    private static bool IsNotification(byte[] packet) =>
        BinaryPrimitives.ReadInt32BigEndian(packet.AsSpan(sizeof(int))) == -1;

    private async Task<byte[]> ReadAsync(NetworkStream stream)
    {
        var length = new byte[sizeof(int)];
        await stream.ReadExactlyAsync(length, _stopping.Token);
        var rest = new byte[BinaryPrimitives.ReadInt32BigEndian(length)];
        await stream.ReadExactlyAsync(rest, _stopping.Token);
        return [.. length, .. rest];
    }
}
