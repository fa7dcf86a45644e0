using System.Text;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Http;

/// <summary>Tests the stream that an operator's SUBSCRIBE opens, byte by byte.</summary>
public sealed class OperatorStreamTests
{
    private const string Subscribe = """{"type":"SUBSCRIBE"}""";

    [Fact]
    [Trait("Fact", "O-127, O-128, O-129, O-131")]
    public async Task An_operator_event_stream_is_chunked_and_begins_with_state_and_heartbeat()
    {
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { Agents = [new() { Count = 0 }] },
        });

        using var stream = new RawConnection(master.Port);
        var head = await OpenAsync(stream);

        Assert.Equal(200, head.Status);
        Assert.Equal("chunked", head.Header("Transfer-Encoding"));
        Assert.Equal("application/json", head.Header("Content-Type"));
        Assert.Null(head.Header("Mesos-Stream-Id"));
        Assert.Equal(
            "296\n{\"type\":\"SUBSCRIBED\",\"subscribed\":{\"get_state\":{\"get_tasks\":"
            + "{\"tasks\":[],\"unreachable_tasks\":[],\"completed_tasks\":[]},\"get_executors\":"
            + "{\"executors\":[]},\"get_frameworks\":{\"frameworks\":[],"
            + "\"completed_frameworks\":[]},\"get_agents\":{\"agents\":[],"
            + "\"recovered_agents\":[]}},\"heartbeat_interval_seconds\":15.0}}",
            await stream.ReadChunkAsync());
        Assert.Equal("20\n{\"type\":\"HEARTBEAT\"}", await stream.ReadChunkAsync());
    }

    [Fact]
    public async Task Every_operator_event_stream_gets_the_same_events_in_order()
    {
        await using var master = await OwnMaster.StartAsync();
        using var first = await BegunAsync(master.Port);
        using var second = await BegunAsync(master.Port);

        using var framework = await Subscriber.SubscribeAsync(master.Port);
        var added = await first.ReadChunkAsync();

        Assert.Contains("{\"type\":\"FRAMEWORK_ADDED\"", added, StringComparison.Ordinal);
        Assert.Equal(added, await second.ReadChunkAsync());
        await framework.CallAsync("\"type\":\"TEARDOWN\"");
        var removed = await first.ReadChunkAsync();
        Assert.Contains("{\"type\":\"FRAMEWORK_REMOVED\"", removed, StringComparison.Ordinal);
        Assert.Equal(removed, await second.ReadChunkAsync());
    }

    [Fact]
    [Trait("Fact", "P-044")]
    public async Task A_framework_that_the_ACLs_hide_is_neither_in_the_state_nor_in_events()
    {
        const string Acls =
            """{"view_frameworks":[{"principals":{"type":"ANY"},"users":{"type":"NONE"}}]}""";
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { Acls = Acls },
        });
        using var earlier = await Subscriber.SubscribeAsync(master.Port);
        using var stream = new RawConnection(master.Port);
        await OpenAsync(stream);
        var state = await stream.ReadChunkAsync();
        Assert.Contains("HEARTBEAT", await stream.ReadChunkAsync(), StringComparison.Ordinal);

        await earlier.CallAsync("\"type\":\"TEARDOWN\"");
        await master.Control.DoAsync("agents add 1");

        Assert.Contains("\"frameworks\":[]", state, StringComparison.Ordinal);
        Assert.Contains("AGENT_ADDED", await stream.ReadChunkAsync(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Fact", "O-130")]
    public async Task An_operator_event_stream_sends_a_heartbeat_every_15_seconds()
    {
        await using var master = await OwnMaster.StartAsync();
        using var stream = await BegunAsync(master.Port);

        for (var beat = 0; beat < 2; beat++)
        {
            await master.Clock.EndDelayAsync(TimeSpan.FromSeconds(15));
            Assert.Contains("\"HEARTBEAT\"", await stream.ReadChunkAsync());
        }
    }

    [Fact]
    [Trait("Fact", "O-132, O-133")]
    public async Task An_operator_event_stream_over_the_limit_closes_the_oldest_one_cleanly()
    {
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { OperatorStreamsMax = 1 },
        });
        using var oldest = await BegunAsync(master.Port);
        using var newest = await BegunAsync(master.Port);

        Assert.Equal("", await oldest.ReadChunkAsync());
        var metrics = await RawConnection.AskAsync(
            master.Port, "POST", "/api/v1", """{"type":"GET_METRICS","get_metrics":{}}""", Json);
        Assert.Contains(
            "{\"name\":\"master/operator_event_stream_subscribers\",\"value\":1.0}",
            metrics.Body,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operator_event_stream_is_in_protobuf_if_the_client_accepts_protobuf()
    {
        await using var master = await OwnMaster.StartAsync();
        using var stream = new RawConnection(master.Port);

        var head = await OpenAsync(stream, "Accept: application/x-protobuf");

        Assert.Equal("application/x-protobuf", head.Header("Content-Type"));
        await stream.ReadChunkAsync();
        Assert.Equal("2\n\b\t", await stream.ReadChunkAsync()); // type 9: HEARTBEAT
    }

    [LinuxFact(Linux.Sockets)]
    public async Task An_operator_stream_sends_a_large_state_as_one_chunked_record_and_stays_up()
    {
        await using var master = await OwnMaster.StartAsync(
            options => WithAgents(options, ManyAgents));
        using var stream = RawConnection.WithSmallBuffer(master.Port);
        await OpenAsync(stream);

        // Far more data than the stream's backlog limit is waiting for a client that has read
        // almost nothing so far.
        var chunks = new List<byte[]> { await stream.ReadChunkBytesAsync() };
        var line = Array.IndexOf(chunks[0], (byte)'\n');
        var left = int.Parse(Encoding.ASCII.GetString(chunks[0][..line])) + line + 1;
        for (left -= chunks[0].Length; left > 0; left -= chunks[^1].Length)
        {
            chunks.Add(await stream.ReadChunkBytesAsync());
        }

        Assert.True(chunks.Count > 1);
        var body = chunks.SelectMany(chunk => chunk).Skip(line + 1).ToArray();
        using var json = JsonDocument.Parse(body);
        Assert.Equal(ManyAgents, json.RootElement.GetProperty("subscribed")
            .GetProperty("get_state").GetProperty("get_agents").GetProperty("agents")
            .GetArrayLength());
        Assert.Equal("20\n{\"type\":\"HEARTBEAT\"}", await stream.ReadChunkAsync());
    }

    [LinuxFact(Linux.Sockets)]
    public async Task An_operator_stream_client_that_stops_reading_does_not_block_shutdown()
    {
        // The stream's data exceeds the 4 MiB that Linux may buffer for a connection.
        await using var master = await OwnMaster.StartAsync(
            options => WithAgents(options, 4 * ManyAgents));
        using var stream = RawConnection.WithSmallBuffer(master.Port);
        await OpenAsync(stream);
        await stream.ReadToAsync("SUBSCRIBED");

        await master.StopAsync();

        var last = await stream.ReadToEndAsync();
        Assert.False(last.EndsWith("0\r\n\r\n", StringComparison.Ordinal));
    }

    private const string Json = "Content-Type: application/json";
    private const int ManyAgents = 5000;

    private static MasterServerOptions WithAgents(MasterServerOptions options, int count) =>
        options with
        {
            StreamBacklogBytesMax = 64 * 1024,
            Cluster = options.Cluster with { Agents = [new() { Count = count }] },
        };

    private static async Task<RawResponse> OpenAsync(
        RawConnection stream, params string[] headers)
    {
        stream.Send("POST", "/api/v1", Subscribe, [Json, .. headers]);
        return new(await stream.ReadToAsync("\r\n\r\n"));
    }

    private static async Task<RawConnection> BegunAsync(int port)
    {
        var stream = new RawConnection(port);
        await OpenAsync(stream);
        await stream.ReadChunkAsync();
        await stream.ReadChunkAsync();
        return stream;
    }
}
