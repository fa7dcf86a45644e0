using System.Text;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Http;

/// <summary>What a web page that the user visits can do to a mock: nothing.</summary>
public sealed class PageTests
{
    private const string Evil = "http://evil.example";
    private const string Chrome = "User-Agent: Mozilla/5.0 (X11) AppleWebKit/537.36 Chrome/120.0";
    private const string FirefoxAsCurl =
        "User-Agent: curl/8|Accept-Language: *|Connection: keep-alive";

    private const string Node = $"{FirefoxAsCurl}|Sec-Fetch-Mode: cors";
    private const string PowerShell = "User-Agent: Mozilla/5.0 (Linux; en-US) PowerShell/7.4";
    private const string Script = $"{Chrome}|Sec-Fetch-Mode: no-cors|Sec-Fetch-Site: ";
    private const string Link = $"{Chrome}|Sec-Fetch-Mode: navigate|Sec-Fetch-Site: ";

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
    [InlineData("/state", "evil.example", Chrome, 403, 403)]
    [InlineData("/state", "evil.example", FirefoxAsCurl, 403, 403)]
    [InlineData("/metrics", "evil.example", Chrome, 403, 403)]
    [InlineData("/state", "evil.example", "User-Agent: curl/8", 200, 200)]
    [InlineData("/state", "evil.example", Node, 200, 200)]
    [InlineData("/state", "evil.example", PowerShell, 200, 200)]
    [InlineData("/state", "192.0.2.7", Chrome, 200, 200)]
    [InlineData("/state", "allowed.example", Chrome, 200, 200)]
    [InlineData("/state", "localhost", Link + "cross-site", 200, 200)]
    [InlineData("/state", "localhost", Script + "cross-site", 403, 200)]
    [InlineData("/state?jsonp=f", "localhost", Script + "cross-site", 403, 200)]
    [InlineData("/state?jsonp=f", "localhost", Script + "same-site", 403, 200)]
    [InlineData("/state?jsonp=f", "192.0.2.7", Chrome, 403, 200)]
    [InlineData("/state?jsonp=f", "192.0.2.7", FirefoxAsCurl, 403, 200)]
    [InlineData("/state?jsonp=f", "localhost", Script + "same-origin", 200, 200)]
    [InlineData("/state?jsonp=f", "evil.example", "User-Agent: curl/8", 200, 200)]
    [InlineData("/logging/toggle", "192.0.2.7", Chrome, 403, 403)]
    [InlineData("/logging/toggle", "192.0.2.7", "User-Agent: curl/8", 200, 200)]
    public async Task Only_pages_of_other_sites_cannot_read_and_the_key_jsonp_allows_only_JSONP(
        string path, string host, string headers, int byDefault, int withJsonp)
    {
        await using var plain = await OwnMaster.StartAsync(
            options => options with { ControlHosts = ["allowed.example"] });
        await using var open = await OwnMaster.StartAsync(
            options => options with { ControlHosts = ["allowed.example"], IsJsonpEnabled = true });

        var (first, _) = await AskAsync(plain.Port, "GET", path, host, HeadersOf(headers));
        var (second, _) = await AskAsync(open.Port, "GET", path, host, HeadersOf(headers));

        Assert.Equal((byDefault, withJsonp), (first, second));
    }

    [Fact]
    public async Task Under_an_unknown_name_the_web_page_loads_without_figures()
    {
        await using var master = await OwnMaster.StartAsync();

        var known = await AskAsync(master.Port, "GET", "/", "localhost", HeadersOf(Chrome));
        var unknown = await AskAsync(master.Port, "GET", "/", "evil.example", HeadersOf(Chrome));

        Assert.Equal((200, true), (known.Status, known.Body.Contains("</b>tasks running")));
        Assert.Equal((200, false), (unknown.Status, unknown.Body.Contains("</b>tasks running")));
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

    private static (string, string)[] HeadersOf(string text) =>
        [.. text.Split('|').Select(line => line.Split(": ")).Select(pair => (pair[0], pair[1]))];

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
            request.Headers.TryAddWithoutValidation(name, value);
        }

        if (method != "GET")
        {
            request.Content = new StringContent("x=y", Encoding.UTF8, "text/plain");
        }

        using var response = await http.SendAsync(request);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }
}
