using System.Net;
using MesosMock.Demo.MesosApi;

namespace MesosMock.Tests.Demo;

/// <summary>Tests how the demo framework finds the leading master, with canned HTTP
/// responses.</summary>
public sealed class MasterFinderTests
{
    private const string Dead = "dead";

    private static readonly DemoOptions Three = new()
    {
        Master = new("https://a:1"),
        OtherMasters = [new("https://b:2"), new("https://c:3")],
    };

    private readonly List<string> _asked = [];

    [Theory]
    [InlineData("//c:3/master/api/v1/scheduler")]
    [InlineData("http://c:3/master/api/v1/scheduler")]
    public async Task The_leader_search_follows_a_redirect_with_the_URL_scheme_of_the_client(
        string location)
    {
        var finder = new MasterFinder(Three);

        using var response = await SearchAsync(finder, host => host == "a" ? location : "200");

        Assert.Equal(["https://a:1/", "https://c:3/"], _asked);
        Assert.Equal(new("https://c:3"), finder.Leader);
    }

    [Theory]
    [InlineData(Dead)]
    [InlineData("503")]
    [InlineData("nowhere")]
    [InlineData("//a:1")]
    public async Task The_leader_search_skips_a_master_that_does_not_point_to_the_leader(
        string answer)
    {
        var finder = new MasterFinder(Three);

        using var response = await SearchAsync(finder, host => host == "a" ? answer : "200");

        Assert.Equal((HttpStatusCode.OK, new("https://b:2")), (response.StatusCode, finder.Leader));
    }

    [Fact]
    public async Task In_a_redirect_loop_each_master_is_asked_once()
    {
        var error = await Assert.ThrowsAsync<HttpRequestException>(
            () => SearchAsync(new(Three), host => host == "a" ? "//b:2" : "//a:1"));

        Assert.Equal(3, _asked.Count);
        Assert.Equal("the redirects do not end: a:1 -> b:2 -> a:1", error.Message);
    }

    [Fact]
    public async Task The_leader_search_fails_once_it_exceeds_the_redirect_limit()
    {
        var finder = new MasterFinder(Three with { OtherMasters = [] });

        await Assert.ThrowsAsync<HttpRequestException>(
            () => SearchAsync(finder, host => $"//{host}a:1"));

        Assert.Equal(MasterFinder.RedirectsMax + 1, _asked.Count);
    }

    [Fact]
    public async Task The_RedirectHost_option_replaces_the_host_name_in_a_master_redirect()
    {
        var finder = new MasterFinder(Three with { RedirectHost = "c" });

        using var response = await SearchAsync(finder, host => host == "a" ? "//other:3" : "200");

        Assert.Equal(["https://a:1/", "https://c:3/"], _asked);
    }

    /// <summary>Searches for the leader among fake masters, each of which gives an HTTP status or a
    /// redirect Location, or is <see cref="Dead"/>.</summary>
    private Task<HttpResponseMessage> SearchAsync(
        MasterFinder finder, Func<string, string> answerOf) => finder.SendToLeaderAsync(master =>
    {
        _asked.Add(master.AbsoluteUri);
        var answer = answerOf(master.Host);
        if (answer == Dead)
        {
            throw new HttpRequestException("refused");
        }

        var response = new HttpResponseMessage(int.TryParse(answer, out var status)
            ? (HttpStatusCode)status
            : HttpStatusCode.TemporaryRedirect);
        response.Headers.TryAddWithoutValidation("Location", answer);
        return Task.FromResult(response);
    });
}
