using System.Net;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Faults;

/// <summary>Tests what service discovery and dashboards see when reads fail.</summary>
public sealed class ReadFaultTests
{
    private const string GetState = """{"type":"GET_STATE"}""";

    [Theory]
    [InlineData("/master/state")]
    [InlineData("/metrics/snapshot")]
    [InlineData("/version")]
    public async Task The_refused_read_fault_answers_503_No_leader_elected(string path)
    {
        await using var master = await StartAsync("read.refused");
        using var client = new HttpClient();

        using var response = await client.GetAsync(Url(master, path));

        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Equal("No leader elected", await response.Content.ReadAsStringAsync());
        using var next = await client.GetAsync(Url(master, path));
        Assert.Equal(HttpStatusCode.OK, next.StatusCode);
    }

    [Fact]
    public async Task A_read_fault_delays_operator_API_reads_but_not_changes()
    {
        var delay = TimeSpan.FromSeconds(7);
        await using var master = await StartAsync("read.slow", "delay=7");
        using var client = new HttpClient();

        using var change = await PostAsync(client, master, """{"type":"TEARDOWN"}""");
        var reading = PostAsync(client, master, GetState);
        await master.Clock.UntilDelayAsync(delay);
        var isEarly = reading.IsCompleted;
        master.Clock.Advance(delay);
        using var read = await reading;

        Assert.Equal(HttpStatusCode.BadRequest, change.StatusCode);
        Assert.Equal((false, HttpStatusCode.OK), (isEarly, read.StatusCode));
    }

    [LinuxTheory(Linux.Sockets)]
    [InlineData("fin", false)]
    [InlineData("rst", true)]
    public async Task The_cut_read_fault_breaks_off_an_HTTP_response_in_the_middle_of_its_body(
        string how, bool isReset)
    {
        await using var master = await StartAsync("read.cut", $"how={how}", "share=0.5");
        using var connection = new RawConnection(master.Port);
        connection.Send("GET", "/state", "");

        var head = new RawResponse(await connection.ReadToAsync("\r\n\r\n"));
        await connection.ReadBytesAsync(int.Parse(head.Header("Content-Length")!) / 2);
        await (isReset ? master.Clock.AllowResetAsync() : Task.CompletedTask);
        var rest = await connection.ReadToEndAsync();

        Assert.Equal(("", isReset), (rest, connection.WasReset));
    }

    [Fact]
    public async Task The_cut_read_fault_can_send_truncated_JSON_as_a_complete_HTTP_response()
    {
        await using var master = await StartAsync("read.cut", "how=short");
        using var client = new HttpClient();

        var text = await client.GetStringAsync(Url(master, "/state"));

        Assert.StartsWith("{\"version\"", text, StringComparison.Ordinal);
        Assert.ThrowsAny<JsonException>(() => JsonDocument.Parse(text));
    }

    [Fact]
    public async Task The_stale_read_fault_makes_an_endpoint_return_an_earlier_cluster_state()
    {
        await using var master = await StartAsync("read.stale");
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        using var client = new HttpClient();

        var stale = await client.GetStringAsync(Url(master, "/frameworks"));
        var present = await client.GetStringAsync(Url(master, "/frameworks"));

        Assert.Contains("\"frameworks\":[]", stale, StringComparison.Ordinal);
        Assert.DoesNotContain("\"frameworks\":[]", present, StringComparison.Ordinal);
    }

    private static Task<HttpResponseMessage> PostAsync(
        HttpClient client, OwnMaster master, string call) =>
        client.PostAsync(Url(master, "/api/v1"), new StringContent(call, null, "application/json")
        {
            Headers = { ContentType = new("application/json") },
        });

    private static Uri Url(OwnMaster master, string path) =>
        new($"http://127.0.0.1:{master.Port}{path}");

    /// <summary>Starts a master with a fault that makes the first state query fail.</summary>
    private static Task<OwnMaster> StartAsync(string fault, params string[] parameters) =>
        OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with
            {
                Faults =
                [
                    new()
                    {
                        Fault = fault,
                        Max = 1,
                        Parameters = [.. parameters.Select(one => one.Split('='))
                            .Select(parts => KeyValuePair.Create(parts[0], parts[1]))],
                    },
                ],
            },
        });
}
