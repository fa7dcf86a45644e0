using System.Net;
using MesosMock.Client.Control;
using MesosMock.Snapshots.Transfer;
using MesosMock.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace MesosMock.EndToEndTests.Control;

/// <summary>Behind a proxy that loses a request or its answer, an action runs at most once, and
/// the client says that it cannot tell.</summary>
public sealed class LostAnswerTests
{
    private const string InDoubt = "the action may or may not have run: ";
    private const int BadGateway = 502;
    private const int Unavailable = 503;
    private const int GatewayTimeout = 504;
    private const int Broken = 0;

    public static TheoryData<int, bool, string> Losses => new()
    {
        { BadGateway, true, $"{InDoubt}HTTP 502 from " },
        { BadGateway, false, $"{InDoubt}HTTP 502 from " },
        { Unavailable, true, $"{InDoubt}HTTP 503 from " },
        { GatewayTimeout, true, $"{InDoubt}HTTP 504 from " },
        { Broken, true, $"{InDoubt}http://127.0.0.1:" },
        { Broken, false, $"{InDoubt}http://127.0.0.1:" },
    };

    [Theory]
    [MemberData(nameof(Losses))]
    public async Task The_library_sends_an_action_once(int status, bool arrives, string message)
    {
        await using var mock = await MockCluster.StartAsync();
        await using var proxy = await LossyProxy.StartAsync(mock.Url, "actions", status, arrives);
        await using var test = await MockCluster.ConnectAsync(proxy.Url);

        var error = await Assert.ThrowsAnyAsync<Exception>(() => test.ActAsync("agents add"));

        Assert.StartsWith(message, error.Message);
        Assert.Equal(arrives ? 3 : 2, (await mock.GetStateAsync()).Agents.Count);
    }

    [Theory]
    [MemberData(nameof(Losses))]
    public async Task Ctl_sends_a_reset_once(int status, bool arrives, string message)
    {
        await using var mock = await MockCluster.StartAsync();
        await using var proxy = await LossyProxy.StartAsync(mock.Url, "actions", status, arrives);

        var (code, _, errors) =
            await MockCommand.RunAsync("ctl", "--url", $"{proxy.Url}", "cluster reset");

        Assert.Equal(status == Broken ? 3 : 1, code);
        Assert.StartsWith($"mesosmock: {message}", errors);
        Assert.Equal(1, proxy.Requests);
    }

    [Theory]
    [MemberData(nameof(Losses))]
    public async Task A_remote_console_sends_an_action_once(
        int status, bool arrives, string message)
    {
        await using var mock = await MockCluster.StartAsync();
        await using var proxy = await LossyProxy.StartAsync(mock.Url, "actions", status, arrives);
        using var control = new ControlClient(proxy.Url);
        var actions = new RemoteActions(control, new(proxy.Url));
        await actions.CheckAsync([], default); // leaves a connection to reuse

        var reply = await actions.ActAsync("agents add", isTyped: true, default);

        Assert.StartsWith(message, reply.Body);
        Assert.Equal(arrives ? 3 : 2, (await mock.GetStateAsync()).Agents.Count);
    }

    [Fact]
    public async Task A_proxys_page_on_a_wait_is_named()
    {
        await using var mock = await MockCluster.StartAsync();
        await using var proxy = await LossyProxy.StartAsync(mock.Url, "wait", BadGateway, false);
        using var control = new ControlClient(proxy.Url);
        control.Session = new(TimeProvider.System) { WaitsOutRefusals = true };

        var error = await Assert.ThrowsAsync<ControlException>(
            () => control.WaitAsync("count(agent(*)) == 2"));

        Assert.StartsWith("HTTP 502 from ", error.Message);
    }

    [Fact]
    public async Task An_action_waits_with_a_GET_while_a_proxy_cannot_reach_the_mock()
    {
        await using var mock = await MockCluster.StartAsync();
        await using var proxy = await LossyProxy.StartAsync(mock.Url, "connect", BadGateway, false);

        var reset = await MockCommand.RunAsync("ctl", "--url", $"{proxy.Url}", "cluster reset");

        Assert.Equal((0, 2), (reset.ExitCode, proxy.Requests));
    }

    /// <summary>Replaces the first answer of one route by a status, or breaks its connection.
    /// </summary>
    private sealed class LossyProxy(WebApplication server) : IAsyncDisposable
    {
        private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
        private int _requests;

        public Uri Url => new(server.Urls.Single());

        /// <summary>The number of requests to that route.</summary>
        public int Requests => Volatile.Read(ref _requests);

        public static async Task<LossyProxy> StartAsync(
            Uri mock, string route, int status, bool arrives)
        {
            var builder = WebApplication.CreateEmptyBuilder(new());
            builder.WebHost.UseKestrelCore()
                .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
            var server = builder.Build();
            var proxy = new LossyProxy(server);
            server.Run(async context =>
            {
                var isLost = context.Request.Path == $"/mesosmock/v1/{route}"
                    && Interlocked.Increment(ref proxy._requests) == 1;
                if (!isLost)
                {
                    var (code, text) = await proxy.PassAsync(mock, context.Request);
                    context.Response.Headers[MockVersion.Header] = ProgramVersion.Text;
                    context.Response.StatusCode = code;
                    await context.Response.WriteAsync(text);
                    return;
                }

                if (arrives)
                {
                    await proxy.PassAsync(mock, context.Request);
                }

                await LoseAsync(context, status);
            });
            await server.StartAsync();
            return proxy;
        }

        public ValueTask DisposeAsync()
        {
            _http.Dispose();
            return server.DisposeAsync();
        }

        private static async Task LoseAsync(HttpContext context, int status)
        {
            if (status == Broken)
            {
                context.Abort();
                return;
            }

            context.Response.StatusCode = status;
            await context.Response.WriteAsync(
                status == BadGateway ? "<html>" : """{"error":"Gateway Timeout"}""");
        }

        private async Task<(int Status, string Text)> PassAsync(Uri mock, HttpRequest request)
        {
            var url = new Uri(mock, $"{request.Path}{request.QueryString}");
            using var passed = new HttpRequestMessage(new(request.Method), url);
            if (request.ContentType is { } type)
            {
                passed.Content = new StreamContent(request.Body);
                passed.Content.Headers.Add("Content-Type", type);
            }

            using var response = await _http.SendAsync(passed);
            return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
        }
    }
}
