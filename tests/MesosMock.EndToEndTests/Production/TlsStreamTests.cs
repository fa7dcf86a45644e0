namespace MesosMock.EndToEndTests.Production;

/// <summary>Streams and the faults of sockets behave over TLS as they do without.</summary>
public sealed class TlsStreamTests
{
    private const string LastChunk = "0\r\n\r\n";

    // The agents' offers are 7 MB, more than the operating system buffers.
    private const int ManyAgents = 10_000;

    [LinuxTheory(Linux.Sockets)]
    [InlineData("rst", true, false)]
    [InlineData("fin", false, false)]
    [InlineData("mid-record", true, true)]
    public async Task A_fault_aborts_an_event_stream_over_TLS(
        string how, bool isReset, bool isWithinRecord)
    {
        await using var master = await TlsMaster.StartAsync();
        using var framework = await SubscribeAsync(master);

        await ActAsync(master, $"fault add conn.reset how={how} max=1");
        var rest = await framework.Stream.ReadToAsync(isWithinRecord ? "100\n{\r\n" : "");
        await (isReset ? master.Clock.AllowResetAsync() : Task.CompletedTask);
        rest += await framework.Stream.ReadToEndAsync();

        Assert.Equal(isReset, framework.Stream.WasReset);
        Assert.Equal(isWithinRecord, rest.Contains("100\n{\r\n", StringComparison.Ordinal));
        Assert.DoesNotContain(LastChunk, rest);
    }

    [LinuxTheory(Linux.Sockets)]
    [InlineData("fin", false)]
    [InlineData("rst", true)]
    public async Task A_fault_aborts_an_HTTP_response_midway_over_TLS(string how, bool isReset)
    {
        await using var master = await TlsMaster.StartAsync();
        await ActAsync(master, $"fault add read.cut how={how} share=0.5");
        using var connection = await master.ConnectAsync();

        connection.Send("GET", "/state", "");
        var head = new RawResponse(await connection.ReadToAsync("\r\n\r\n"));
        await connection.ReadBytesAsync(int.Parse(head.Header("Content-Length")!) / 2);
        await (isReset ? master.Clock.AllowResetAsync() : Task.CompletedTask);
        var rest = await connection.ReadToEndAsync();

        Assert.Equal(("", isReset), (rest, connection.WasReset));
    }

    [Theory]
    [InlineData("close")]
    [InlineData("reset")]
    [InlineData("end TLS")]
    public async Task A_TLS_stream_ends_when_its_client_disconnects(string how)
    {
        await using var master = await TlsMaster.StartAsync();
        using var connection = new RawConnection(master.Port);
        var tls = await connection.StartTlsAsync(master.Client());
        using var framework = await Subscriber.SubscribeAsync(master.Port, connection);

        switch (how)
        {
            case "close":
                connection.CloseSendingSide();
                break;
            case "reset":
                connection.Reset();
                break;
            default:
                await tls.ShutdownAsync();
                break;
        }

        await Patience.UntilAsync(async () =>
            (await master.AskAsync("GET", "/frameworks")).Body is var body
            && body.Contains("\"connected\":false", StringComparison.Ordinal) ? null : body);
        Assert.Empty(master.Warnings);
    }

    [LinuxTheory(Linux.Sockets)]
    [InlineData(64 << 10, false)]
    [InlineData(64 << 20, true)]
    public async Task A_slow_TLS_reader_is_disconnected_only_over_the_buffer_limit(
        int bound, bool isWhole)
    {
        await using var master = await TlsMaster.StartAsync(configure: options => options with
        {
            StreamBacklogBytesMax = bound,
            Cluster = options.Cluster with { Agents = [new() { Count = ManyAgents }] },
        });
        using var stream = await master.ConnectAsync(RawConnection.WithSmallBuffer(master.Port));
        using var framework = await Subscriber.SubscribeAsync(master.Port, stream);
        await stream.ReadToAsync("OFFERS");

        var response = await master.AskAsync(
            "POST",
            Subscriber.Path,
            $$"""{"framework_id":{"value":"{{framework.FrameworkId}}"},"type":"TEARDOWN"}""",
            Subscriber.Json,
            framework.StreamIdHeader);
        var rest = await (isWhole ? stream.ReadToAsync(LastChunk) : stream.ReadToEndAsync());

        Assert.Equal(202, response.Status);
        Assert.Equal(isWhole, rest.EndsWith(LastChunk, StringComparison.Ordinal));
        Assert.Equal(isWhole, rest.Split("\"agent_id\"").Length - 1 == ManyAgents);
    }

    private static async Task<Subscriber> SubscribeAsync(TlsMaster master) =>
        await Subscriber.SubscribeAsync(master.Port, await master.ConnectAsync());

    private static async Task ActAsync(TlsMaster master, string action)
    {
        var response = await master.AskAsync(
            "POST", "/mesosmock/v1/actions", $$"""{"action":"{{action}}"}""", Subscriber.Json);
        Assert.True(response.Status == 200, response.Body);
    }
}
