using System.Text;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Http;

/// <summary>What a web page that the user visits can do to a mock: read by JSONP, and no more.
/// </summary>
public sealed class PageTests
{
    private const string Evil = "http://evil.example";

    [Theory]
    [InlineData("POST", "/teardown", "Origin", Evil)]
    [InlineData("POST", "/teardown", "Origin", "null")]
    [InlineData("POST", "/teardown", "Origin", "file://")]
    [InlineData("POST", "/master/maintenance/schedule", "Sec-Fetch-Site", "cross-site")]
    [InlineData("POST", "/quota", "Sec-Fetch-Site", "same-site")]
    [InlineData("DELETE", "/quota/role", "Origin", Evil)]
    [InlineData("PUT", "/weights", "Origin", Evil)]
    [InlineData("POST", "/api/v1", "Origin", Evil)]
    [InlineData("POST", "/api/v1/scheduler", "Origin", Evil)]
    [InlineData("POST", "/mesosmock/v1/actions", "Origin", Evil)]
    [InlineData("GET", "/logging/toggle?level=1&duration=1secs", "Sec-Fetch-Site", "cross-site")]
    public async Task A_cross_origin_web_page_gets_403_for_requests_that_change_the_cluster(
        string method, string path, string header, string value)
    {
        await using var master = await OwnMaster.StartAsync();

        var (status, body) = await AskAsync(master.Port, method, path, null, (header, value));

        Assert.Equal(403, status);
        Assert.Contains("change nothing here", body, StringComparison.Ordinal);
        Assert.Equal(header == "Origin", body.Contains("Host header", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(null, null, 400)]
    [InlineData("Sec-Fetch-Site", "same-origin", 400)]
    [InlineData("Sec-Fetch-Site", "none", 400)]
    public async Task Plain_clients_and_same_origin_pages_are_served_normally(
        string? header, string? value, int expected)
    {
        await using var master = await OwnMaster.StartAsync();

        var (status, _) = await AskAsync(
            master.Port, "POST", "/teardown", null, header is null ? [] : [(header, value!)]);

        Assert.Equal(expected, status);
    }

    [Fact]
    public async Task DNS_rebinding_gives_a_web_page_no_access()
    {
        await using var master = await OwnMaster.StartAsync();
        var host = $"evil.example:{master.Port}";

        var (page, _) = await AskAsync(
            master.Port, "POST", "/teardown", host, ("Origin", $"http://{host}"));
        var (client, _) = await AskAsync(master.Port, "POST", "/teardown", host);

        // Only a web page is refused for an unknown Host header: other clients reach a mock in a
        // container by names that it does not know.
        Assert.Equal((403, 400), (page, client));
    }

    [Theory]
    [InlineData(true, 200)]
    [InlineData(false, 403)]
    public async Task Reading_by_jsonp_can_be_switched_off(bool isEnabled, int expected)
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { IsJsonpEnabled = isEnabled });

        var (status, _) = await AskAsync(master.Port, "GET", "/master/state?jsonp=read", null);
        var (plain, _) = await AskAsync(master.Port, "GET", "/master/state", null);

        Assert.Equal((expected, 200), (status, plain));
    }

    [Theory]
    [InlineData(null, 401)]
    [InlineData("Bearer secre", 401)]
    [InlineData("Bearer secret", 200)]
    public async Task If_a_control_token_is_set_the_control_API_refuses_requests_without_it(
        string? sent, int expected)
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { ControlToken = "secret" });

        var (status, _) = await AskAsync(
            master.Port,
            "GET",
            "/mesosmock/v1/state",
            null,
            sent is null ? [] : [("Authorization", sent)]);

        Assert.Equal(expected, status);
    }

    [Fact]
    public async Task The_test_library_sends_the_configured_token_to_the_control_API()
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { ControlToken = "secret" });
        var url = new Uri($"http://127.0.0.1:{master.Port}");

        await using var cluster = await MockCluster.ConnectAsync(
            url, new() { Token = "secret" });

        Assert.Equal(2, (await cluster.Control.GetStateAsync("agents")).Agents.Count);
        await Assert.ThrowsAsync<ControlException>(
            () => MockCluster.ConnectAsync(url, new() { Token = "other" }));
    }

    private static async Task<(int Status, string Body)> AskAsync(
        int port,
        string method,
        string path,
        string? host,
        params (string Name, string Value)[] headers)
    {
        using var http = new HttpClient();
        using var request = new HttpRequestMessage(
            new HttpMethod(method), new Uri($"http://127.0.0.1:{port}{path}"));
        request.Headers.Host = host;
        foreach (var (name, value) in headers)
        {
            request.Headers.Add(name, value);
        }

        if (method != "GET")
        {
            request.Content = new StringContent("x=y", Encoding.UTF8, "text/plain");
        }

        using var response = await http.SendAsync(request);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }
}
