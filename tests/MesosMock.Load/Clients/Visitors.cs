using System.Net;
using System.Net.Sockets;
using MesosMock.Load.Http;

namespace MesosMock.Load.Clients;

/// <summary>Extra clients during a soak test: frameworks that come and go, one that reads a byte
/// now and then, and connections that stop in the middle of a request.</summary>
internal sealed class Visitors(IPEndPoint server) : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Stay = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _stop = new();
    private readonly List<Task> _visits = [];
    private Task _run = Task.CompletedTask;
    private int _next;
    private int _count;

    /// <summary>How many peers have connected so far.</summary>
    public int Count => _count;

    public void Start() => _run = RunAsync();

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(_visits).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        while (true)
        {
            _visits.RemoveAll(visit => visit.IsCompleted);
            _visits.Add(VisitAsync(_next++));
            await Task.Delay(Pause, _stop.Token);
        }
    }

    private async Task VisitAsync(int number)
    {
        using var socket = new TcpClient();
        await socket.ConnectAsync(server, _stop.Token);
        Interlocked.Increment(ref _count);
        var stream = socket.GetStream();
        var request = Subscribe(number);

        // One peer in three never completes its request; one in three reads hardly anything.
        var isHalfOpen = number % 3 == 0;
        await stream.WriteAsync(isHalfOpen ? request.AsMemory(0, 80) : request, _stop.Token);
        if (isHalfOpen)
        {
            await Task.Delay(Stay, _stop.Token);
            return;
        }

        var buffer = new byte[number % 3 == 1 ? 1 : 64 * 1024];
        using var end = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        end.CancelAfter(Stay);
        while (await stream.ReadAsync(buffer, end.Token) > 0)
        {
            await Task.Delay(Pause, end.Token);
        }
    }

    private static byte[] Subscribe(int number) => Connection.Request(
        "/api/v1/scheduler",
        "",
        $$$$"""
        {"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u",
        "name":"visitor-{{{{number}}}}","roles":["visitors"],
        "capabilities":[{"type":"MULTI_ROLE"}]}}}
        """);
}
