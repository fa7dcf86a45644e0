using System.Net;
using System.Text.Json;
using MesosMock.Server.Endpoints;
using Microsoft.AspNetCore.Http;

namespace MesosMock.EndToEndTests.Http;

/// <summary>A mock in a container is reached by names and ports that it does not know.</summary>
public sealed class HostNameTests
{
    private const string State = "/mesosmock/v1/state";
    private const string Actions = "/mesosmock/v1/actions";
    private const string Heal = """{"action":"heal"}""";
    private const string Subscribe =
        """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"n"}}}""";

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task The_control_API_accepts_the_configured_names_in_the_Host_header()
    {
        string[] known =
        [
            "mock:5050", "MOCK.", "screen:32768", "192.0.2.7:5050", "[2001:db8::7]:5050",
            "0.0.0.0:5050",
        ];
        string[] unknown = ["other:5050", "192.0.2.8:5050"];
        using var file = new TemporaryFile(
            """control.hosts = ["screen", "192.0.2.7", "2001:db8::7"]""");
        await using var mock = await MockProcess.StartAsync("--hostname", "mock", "-c", file.Path);

        foreach (var host in known.Concat(unknown))
        {
            var answer = await AskAsync(mock.Port, host, State);

            Assert.Equal((host, known.Contains(host) ? 200 : 403), (host, answer.Status));
        }
    }

    [Fact]
    public async Task The_error_for_a_refused_host_name_says_how_to_allow_it()
    {
        await using var master = await OwnMaster.StartAsync();

        var answer = await AskAsync(master.Port, "mock:5050", State);

        Assert.Contains("--hostname mock or [control] hosts", answer.Body);
        Assert.Contains("MESOSMOCK_TOKEN", answer.Body);
    }

    [Theory]
    [InlineData("Authorization: Bearer secret", 200)]
    [InlineData("Authorization: Bearer other", 401)]
    [InlineData("Accept: */*", 401)]
    public async Task A_control_API_request_with_an_unlisted_Host_header_needs_the_token(
        string header, int expected)
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { ControlToken = "secret" });

        var answer = await AskAsync(master.Port, "any:1", Actions, Heal, header);

        Assert.Equal(expected, answer.Status);
    }

    [Theory]
    [InlineData("http://any:1", "Authorization: Bearer secret", 200)]
    [InlineData("http://any:1", "Accept: */*", 403)]
    [InlineData("http://evil.example", "Authorization: Bearer secret", 403)]
    public async Task A_web_page_on_an_unlisted_host_needs_the_control_token_and_the_same_origin(
        string origin, string header, int expected)
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { ControlToken = "secret" });

        var answer = await AskAsync(
            master.Port, "any:1", Actions, Heal, $"Origin: {origin}", header);

        Assert.Equal(expected, answer.Status);
    }

    [Theory]
    [InlineData("localhost", "mock:32768", "mock:32768")]
    [InlineData("localhost", "[::1]:32768", "[::1]:32768")]
    [InlineData("mock", "mock:32768", "mock:32768")]
    [InlineData("mock", "localhost:32768", "localhost:32768")]
    [InlineData("mock", "localhost:PORT", "mock:PORT")]
    [InlineData("localhost", "mock:0", "mock:PORT")]
    public async Task A_redirect_uses_the_address_that_the_client_used(
        string hostname, string host, string expected)
    {
        await using var master = await StartForAllAsync(hostname);

        var answer = await AskAsync(
            master.Port, host.Replace("PORT", $"{master.Port}"), "/master/redirect");

        Assert.Equal($"//{expected.Replace("PORT", $"{master.Port}")}", answer.Header("Location"));
    }

    [Theory]
    [InlineData("localhost:5050", "localhost", 5050)]
    [InlineData("other:5050", "mock", 5050)]
    [InlineData("other", "other", 80)]
    public void A_remote_client_gets_an_address_that_works_through_its_mapped_port(
        string used, string host, int port)
    {
        var context = new DefaultHttpContext { Request = { Host = new(used) } };
        context.Connection.RemoteIpAddress = IPAddress.Parse("192.0.2.1");

        var address = new AdvertisedAddresses(new() { Ip = "0.0.0.0", Hostname = "mock" })
            .Of(context);

        Assert.Equal((host, port), (address?.Host, address?.Port));
    }

    [Fact]
    public async Task A_mock_on_loopback_advertises_its_own_address()
    {
        await using var master = await OwnMaster.StartAsync();

        var answer = await AskAsync(master.Port, "mock:32768", "/master/redirect");

        Assert.Equal($"//localhost:{master.Port}", answer.Header("Location"));
    }

    [Fact]
    public async Task The_leader_address_follows_the_Host_header_of_the_request()
    {
        await using var master = await StartForAllAsync("localhost");
        using var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{master.Port}") };
        http.DefaultRequestHeaders.Host = "mock:32768";

        var state = await http.GetStringAsync(new Uri("/state", UriKind.Relative));
        var answer = await AskAsync(
            master.Port, "192.0.2.7:32768", "/api/v1", """{"type":"GET_MASTER"}""");

        var leader = JsonDocument.Parse(state).RootElement.GetProperty("leader_info");
        Assert.Equal(
            "master@mock:32768 mock 32768",
            $"{leader.GetProperty("pid")} {leader.GetProperty("hostname")} "
                + $"{leader.GetProperty("port")}");
        Assert.Contains(
            """{"hostname":"192.0.2.7","ip":"192.0.2.7","port":32768}""", answer.Body);
    }

    [Fact]
    public async Task A_scheduler_gets_master_and_agent_addresses_with_the_host_it_used()
    {
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Address = IPAddress.Any,
            IsControlEnabled = false,
            Cluster = options.Cluster with { Ip = "0.0.0.0", AgentPort = 0 },
        });
        var stream = Send(master.Port, "mock:32768", Subscriber.Path, Subscribe, []);
        using var framework = await Subscriber.OpenAsync(master.Port, stream);

        var subscribed = await framework.ReadEventAsync();
        var next = await framework.ReadEventAsync();
        while (!next.TryGetProperty("offers", out _))
        {
            next = await framework.ReadEventAsync();
        }

        Assert.Contains("master@mock:32768", subscribed.GetRawText());
        var agent = next.GetProperty("offers").GetProperty("offers")[0]
            .GetProperty("url").GetProperty("address");
        Assert.Equal(
            "mock 127.0.0.1", $"{agent.GetProperty("hostname")} {agent.GetProperty("ip")}");
        var health = await AskAsync(agent.GetProperty("port").GetInt32(), "mock", "/health");
        Assert.Equal(200, health.Status);
    }

    /// <summary>Starts a mock whose cluster is configured as if it listened on all
    /// addresses.</summary>
    private static Task<OwnMaster> StartForAllAsync(string hostname) =>
        OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { Ip = "0.0.0.0", Hostname = hostname },
        });

    private static async Task<RawResponse> AskAsync(
        int port, string host, string path, string body = "", params string[] headers)
    {
        using var connection = Send(port, host, path, body, headers);
        return await connection.ReadResponseAsync();
    }

    private static RawConnection Send(
        int port, string host, string path, string body, string[] headers)
    {
        var connection = new RawConnection(port);
        string[] lines =
            [$"Host: {host}", Subscriber.Json, $"Content-Length: {body.Length}", .. headers];
        connection.Send($"{(body.Length > 0 ? "POST" : "GET")} {path} HTTP/1.1\r\n"
            + $"{string.Join("\r\n", lines)}\r\n\r\n{body}");
        return connection;
    }
}
