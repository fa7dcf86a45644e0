namespace MesosMock.EndToEndTests.Page;

/// <summary>What the server sends for the web page; no browser is needed.</summary>
public sealed class PageEndpointTests
{
    [Fact]
    public async Task The_CSP_of_the_web_page_allows_only_the_script_and_style_with_its_nonce()
    {
        await using var master = await OwnMaster.StartAsync();
        using var http = new HttpClient();
        var url = new Uri($"http://127.0.0.1:{master.Port}/");

        using var response = await http.GetAsync(url);
        var next = await http.GetStringAsync(url);

        var page = await response.Content.ReadAsStringAsync();
        var nonce = page.Split("<style nonce=\"")[1].Split('"')[0];
        Assert.Equal(
            $"default-src 'none'; script-src 'nonce-{nonce}'; style-src 'nonce-{nonce}'; "
                + "connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; "
                + "frame-ancestors 'none'; require-trusted-types-for 'script'",
            Assert.Single(response.Headers.GetValues("Content-Security-Policy")));
        Assert.Equal(["nosniff"], response.Headers.GetValues("X-Content-Type-Options"));
        Assert.DoesNotContain(nonce, next, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_control_API_state_includes_the_web_page_overview_only_on_request()
    {
        await using var master = await OwnMaster.StartAsync();

        var (_, all) = await master.Control.GetAsync("state");
        var (_, named) = await master.Control.GetAsync("state?only=overview&match=s1");

        Assert.False(all.TryGetProperty("overview", out _));
        var agents = named.GetProperty("overview").GetProperty("agents").GetProperty("items");
        Assert.Equal(
            "mesos-agent-1",
            Assert.Single(agents.EnumerateArray()).GetProperty("hostname").GetString());
    }

    [Fact]
    public async Task The_web_page_overview_has_only_events_newer_than_the_last_one_fetched()
    {
        await using var master = await OwnMaster.StartAsync();
        await master.Control.DoAsync("time pause");
        var (_, first) = await master.Control.GetAsync("state?only=overview");
        var last = first.GetProperty("overview").GetProperty("last_event").GetInt64();
        await master.Control.DoAsync("time resume");

        var (_, second) = await master.Control.GetAsync($"state?only=overview&after={last}");

        var news = Assert.Single(second.GetProperty("overview").GetProperty("events")
            .EnumerateArray());
        Assert.StartsWith(
            "time goes on", news.GetProperty("text").GetString(), StringComparison.Ordinal);
    }
}
