using System.Buffers;
using System.Net;
using System.Net.Sockets;
using MesosMock.Server.Http;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Http;

/// <summary>A long response, such as the state, and a client that reads more slowly than the server
/// writes.</summary>
public sealed class LongResponseTests : IAsyncLifetime, IDisposable
{
    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp);
    private readonly EndlessResponse _response = new();
    private readonly KestrelServer _server;

    public LongResponseTests()
    {
        _socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var backlogs = new Backlogs(long.MaxValue, NullLogger.Instance);
        var listener = KestrelFactory.CreateListener(_socket, NullLoggerFactory.Instance);
        _server =
            KestrelFactory.Create(new(), listener, null, NullLoggerFactory.Instance, backlogs);
    }

    public Task InitializeAsync() => _server.StartAsync(_response, default);

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        _server.Dispose();
        _socket.Dispose();
    }

    [Fact]
    public async Task A_long_response_is_written_no_faster_than_it_is_read()
    {
        using var stalled = Ask("/counted");
        await stalled.ReadBytesAsync(1);

        // While this second request is served, the server has time to write much more to the slow
        // client.
        using var reading = Ask("/");
        for (var megabytes = 0; megabytes < 96; megabytes++)
        {
            await reading.ReadBytesAsync(1 << 20);
        }

        // The limit allows for the operating system's socket buffers, which hold some megabytes.
        Assert.InRange(_response.Written, 1, 24 << 20);
    }

    [Fact]
    public async Task A_long_response_ends_when_its_client_disconnects()
    {
        using var client = Ask("/");
        await client.ReadBytesAsync(2 << 20);

        client.Reset();

        var sent = _response.Sent.Task;
        await sent.WaitAsync(Patience.Max)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing
                | ConfigureAwaitOptions.ContinueOnCapturedContext);
        Assert.True(sent.IsCompleted, "the response is still written, or ended with an exception");
    }

    private RawConnection Ask(string path)
    {
        var client = new RawConnection(((IPEndPoint)_socket.LocalEndPoint!).Port);
        client.Send("GET", path, "");
        return client;
    }

    private sealed class EndlessResponse : IHttpApplication<HttpContext>
    {
        private long _written;

        /// <summary>The bytes that were written for <c>/counted</c>.</summary>
        public long Written => Interlocked.Read(ref _written);

        /// <summary>Completes if the response ends without an exception.</summary>
        public TaskCompletionSource Sent { get; } = new();

        public HttpContext CreateContext(IFeatureCollection features) =>
            new DefaultHttpContext(features);

        public async Task ProcessRequestAsync(HttpContext context)
        {
            var isCounted = context.Request.Path == "/counted";
            await ChunkedResponse.SendAsync(
                context, "text/plain", pieces => WriteAsync(pieces, isCounted));
            Sent.TrySetResult();
        }

        public void DisposeContext(HttpContext context, Exception? exception)
        {
        }

        private async Task WriteAsync(IChunkWriter pieces, bool isCounted)
        {
            var part = new byte[64 * 1024];
            while (true)
            {
                pieces.Buffer.Write(part);
                Interlocked.Add(ref _written, isCounted ? part.Length : 0);
                await pieces.FlushAsync();
            }
        }
    }
}
