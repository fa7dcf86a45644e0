namespace MesosMock.EndToEndTests.Http;

/// <summary>Clients that each stay within their own limits share one limit for their sum.</summary>
public sealed class TotalBacklogTests : IDisposable
{
    private const int Mebibyte = 1 << 20;
    private const string Json = "Content-Type: application/json";
    private const string LastChunk = "0\r\n\r\n";

    private readonly List<RawConnection> _connections = [];

    public void Dispose() => _connections.ForEach(connection => connection.Dispose());

    [LinuxTheory(Linux.Sockets)]
    [InlineData(16, false)]
    [InlineData(128, true)]
    public async Task Operators_that_do_not_read_are_dropped_above_the_sum(int total, bool allStay)
    {
        await using var own = await StartAsync(total);
        var reading = Keep(new RawConnection(own.Port));
        foreach (var stream in ConnectSlowly(own, 4).Append(reading))
        {
            stream.Send("POST", "/api/v1", """{"type":"SUBSCRIBE"}""", Json);
            await stream.ReadToAsync("\"HEARTBEAT\"");
        }

        var address = new string('a', Mebibyte);
        for (var events = 0; events < 12; events++)
        {
            var info = $$"""{"user":"u","name":"n","webui_url":"{{address}}"}""";
            Keep((await Subscriber.SubscribeAsync(own.Port, info)).Stream);
            await reading.ReadToAsync("\"FRAMEWORK_ADDED\"");
        }

        await Patience.UntilAsync(async () =>
        {
            var metrics = await RawConnection.AskAsync(own.Port, "GET", "/metrics/snapshot");
            var areFive = metrics.Body.Contains("event_stream_subscribers\":5.0");
            return areFive == allStay ? null : $"all five are subscribed: {areFive}";
        });
    }

    [LinuxFact(Linux.Sockets)]
    public async Task The_oldest_unread_answer_is_dropped_and_the_newest_is_whole()
    {
        await using var own = await StartAsync(total: 8, agents: 10_000);
        var clients = ConnectSlowly(own, 8);

        foreach (var client in clients)
        {
            client.Send("GET", "/state", "", "Connection: close");
            await client.ReadBytesAsync(1);
        }

        Assert.False((await clients[0].ReadToEndAsync()).EndsWith(LastChunk));
        Assert.EndsWith(LastChunk, await clients[^1].ReadToEndAsync());
    }

    [LinuxFact(Linux.Sockets)]
    public async Task The_oldest_unfinished_body_is_dropped_and_the_newest_is_answered()
    {
        const string End = """{"type":"GET_HEALTH"}""";
        await using var own = await StartAsync(total: 16);
        var clients = ConnectSlowly(own, 4);
        var blanks = new string(' ', 7 * Mebibyte);

        foreach (var client in clients)
        {
            client.Send(
                $"POST /api/v1 HTTP/1.1\r\nHost: x\r\n{Json}\r\n"
                + $"Content-Length: {blanks.Length + End.Length}\r\n\r\n{blanks}");
        }

        clients[^1].Send(End);
        Assert.Equal(200, (await clients[^1].ReadResponseAsync()).Status);
        Assert.Equal("", await clients[0].ReadToEndAsync());
    }

    [LinuxFact(Linux.Sockets)]
    public async Task A_client_that_is_slow_alone_gets_an_answer_above_the_sum()
    {
        await using var own = await StartAsync(total: 1, agents: 10_000);
        var client = ConnectSlowly(own, 1)[0];

        client.Send("GET", "/state", "", "Connection: close");

        Assert.EndsWith(LastChunk, await client.ReadToEndAsync());
    }

    private static Task<OwnMaster> StartAsync(int total, int agents = 1) =>
        OwnMaster.StartAsync(options => options with
        {
            TotalBacklogBytesMax = total * Mebibyte,
            Cluster = options.Cluster with { Agents = [new() { Count = agents }] },
        });

    private RawConnection[] ConnectSlowly(OwnMaster own, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => Keep(RawConnection.WithSmallBuffer(own.Port)))];

    private RawConnection Keep(RawConnection connection)
    {
        _connections.Add(connection);
        return connection;
    }
}
