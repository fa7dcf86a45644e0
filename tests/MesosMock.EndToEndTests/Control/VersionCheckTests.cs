using System.Collections.Concurrent;
using System.Net;
using MesosMock.Client.Control;
using MesosMock.Server.Control;
using MesosMock.Snapshots.Transfer;
using MesosMock.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace MesosMock.EndToEndTests.Control;

/// <summary>The mock names its version, and <c>ctl</c> and the library refuse an older one.
/// </summary>
public sealed class VersionCheckTests
{
    private const string Action = "POST actions";

    public static TheoryData<string?, string> OlderMocks => new()
    {
        { "0.2.0", "0.2.0" },
        { null, "0.12.0 or older" },
    };

    [Theory]
    [InlineData("GET /mesosmock/v1/connect", "", 200)]
    [InlineData("GET /mesosmock/v1/journal", "", 200)]
    [InlineData("GET /mesosmock/v1/nothing", "", 404)]
    [InlineData("POST /mesosmock/v1/actions", "Origin: http://other.test\r\n", 403)]
    [InlineData("GET /master/mesosmock/v1/state", "", 421)]
    public async Task Each_answer_of_the_control_API_has_the_version(
        string request, string headers, int status)
    {
        await using var master = await OwnMaster.StartAsync();
        using var connection = new RawConnection(master.Port);

        connection.Send($"{request} HTTP/1.1\r\nHost: localhost\r\n{headers}\r\n");

        var answer = await connection.ReadResponseAsync();
        Assert.Equal(status, answer.Status);
        Assert.Equal(ProgramVersion.Text, answer.Header(MockVersion.Header));
    }

    [Fact]
    public async Task An_endpoint_of_Mesos_does_not_name_the_mocks_version()
    {
        await using var master = await OwnMaster.StartAsync();
        using var connection = new RawConnection(master.Port);

        connection.Send("GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n");

        Assert.Null((await connection.ReadResponseAsync()).Header(MockVersion.Header));
    }

    [Theory]
    [MemberData(nameof(OlderMocks))]
    public async Task Ctl_refuses_an_older_mock_before_its_action(string? version, string named)
    {
        await using var mock = await OtherServer.StartAsync(version);

        var (code, output, errors) =
            await MockCommand.RunAsync("ctl", "--url", $"{mock.Url}", "--json", "heal");

        Assert.Equal((2, ""), (code, output));
        Assert.Equal($"mesosmock: {RefusalOf(mock, named)}", errors.TrimEnd());
        Assert.NotEqual(Action, Assert.Single(mock.Requests));
    }

    [Theory]
    [MemberData(nameof(OlderMocks))]
    public async Task The_library_refuses_an_older_mock(string? version, string named)
    {
        await using var mock = await OtherServer.StartAsync(version);
        using var control = new ControlClient(mock.Url);

        ControlException[] errors =
        [
            await Assert.ThrowsAsync<ControlException>(() => MockCluster.ConnectAsync(mock.Url)),
            await Assert.ThrowsAsync<ControlException>(() => control.ActAsync("heal")),
        ];

        Assert.All(errors, error => Assert.Equal(RefusalOf(mock, named), error.Message));
        Assert.DoesNotContain(Action, mock.Requests);
    }

    [Theory]
    [InlineData("0.100.0")]
    [InlineData("99.0.0-rc1+1aa55d8")]
    public async Task A_newer_mock_is_asked_for_its_version_once(string version)
    {
        await using var mock = await OtherServer.StartAsync(version);
        using var control = new ControlClient(mock.Url);

        await control.ActAsync("heal");
        await control.ActAsync("heal");

        Assert.Equal([Action, Action], mock.Requests.Skip(1));
    }

    [Theory]
    [InlineData(200, "sends no header MesosMock-Version: it is no MesosMock")]
    [InlineData(404, "is not an answer of mesosmock")]
    public async Task Another_server_is_not_called_an_older_mock(int status, string message)
    {
        await using var other = await OtherServer.StartAsync(null, status, isMock: false);

        var (code, _, errors) = await MockCommand.RunAsync("ctl", "--url", $"{other.Url}", "heal");

        Assert.Equal(1, code);
        Assert.Contains(message, errors);
        Assert.DoesNotContain(Action, other.Requests);
    }

    [Fact]
    public async Task Asking_for_the_version_does_not_make_ctl_a_test_that_must_not_be_locked_out()
    {
        await using var master = await OwnMaster.StartAsync();
        await master.Control.DoAsync("time pause");

        var (code, _, _) = await MockCommand.RunAsync(
            "ctl", "--url", $"http://127.0.0.1:{master.Port}", "fault add conn.refused");
        master.Clock.Advance(TimeSpan.FromSeconds(LockOutGuard.SecondsMax));

        var (_, answer) = await master.Control.GetAsync("faults");
        Assert.Equal(0, code);
        Assert.NotEqual("healed", answer.GetProperty("faults")[0].Text("state"));
    }

    private static string RefusalOf(OtherServer mock, string version) =>
        $"the mock at {mock.Url}mesosmock/v1/ is version {version}, this client "
        + $"{ProgramVersion.Text}: upgrade the mock";

    /// <summary>Answers each request with an empty object, and the headers of some version.
    /// </summary>
    private sealed class OtherServer(WebApplication server) : IAsyncDisposable
    {
        public Uri Url => new(server.Urls.Single());

        public ConcurrentQueue<string> Requests { get; } = new();

        public static async Task<OtherServer> StartAsync(
            string? version, int status = 200, bool isMock = true)
        {
            var builder = WebApplication.CreateEmptyBuilder(new());
            builder.WebHost.UseKestrelCore()
                .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
            var server = builder.Build();
            var other = new OtherServer(server);
            server.Run(context =>
            {
                var route = $"{context.Request.Path}"["/mesosmock/v1/".Length..];
                other.Requests.Enqueue($"{context.Request.Method} {route}");
                var headers = context.Response.Headers;
                headers[MockVersion.Header] = version;
                headers[TestSession.ClusterHeader] = isMock ? "1" : null;
                context.Response.StatusCode = status;
                return context.Response.WriteAsync("{}");
            });
            await server.StartAsync();
            return other;
        }

        public ValueTask DisposeAsync() => server.DisposeAsync();
    }
}
