using System.Text.Json.Nodes;

namespace MesosMock.EndToEndTests.Http;

/// <summary>Behind a proxy, the mock's URLs are those that the proxy's client can use.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class ForwardedHeaderTests
{
    [LinuxTheory(Linux.Processes)]
    [InlineData("https", "https")]
    [InlineData("HTTPS, http", "https")]
    [InlineData("http", "http")]
    [InlineData("javascript", "http")]
    public async Task The_OpenAPI_document_and_the_page_have_the_scheme_of_the_proxy(
        string forwarded, string scheme)
    {
        await using var mock = await MockProcess.StartAsync();

        var document = await AskAsync(mock.Port, "/mesosmock/v1/openapi.json", forwarded);
        var page = await AskAsync(mock.Port, "/", forwarded);

        var server = JsonNode.Parse(document.Body)!["servers"]![0]!["url"];
        Assert.Equal($"{scheme}://localhost/mesos/mesosmock/v1", $"{server}");
        Assert.Contains($"curl -N {scheme}://localhost/api/v1/scheduler", page.Body);
    }

    [Fact]
    public async Task Redirects_follow_the_scheme_of_the_proxy()
    {
        await using var mock = await OwnMaster.StartAsync(
            options => options with { Cluster = options.Cluster with { Ip = "0.0.0.0" } });

        var right = await AskAsync(mock.Port, "/redirect", "https");
        await mock.Control.DoAsync("fault add master.bad-redirect --location wrong-scheme");
        var wrong = await AskAsync(mock.Port, "/redirect", "https");

        Assert.Equal("//localhost:443", right.Header("Location"));
        Assert.Equal("http://localhost:443", wrong.Header("Location"));
    }

    private static async Task<RawResponse> AskAsync(int port, string path, string scheme)
    {
        using var connection = new RawConnection(port);
        connection.Send($"GET {path} HTTP/1.1\r\nHost: localhost\r\n"
            + $"X-Forwarded-Proto: {scheme}\r\nX-Forwarded-Prefix: /mesos\r\n\r\n");
        return await connection.ReadResponseAsync();
    }
}
