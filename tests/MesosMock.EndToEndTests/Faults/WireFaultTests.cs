using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace MesosMock.EndToEndTests.Faults;

/// <summary>Tests what faults do to sockets, byte by byte.</summary>
public sealed class WireFaultTests
{
    private const string Json = Subscriber.Json;

    private const string Subscribe =
        """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"n"}}}""";

    private static readonly TimeSpan Heartbeats = new ClusterOptions().HeartbeatInterval;

    // The fault's delay. No other timer of the server has this duration, so the test can recognize
    // it.
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(7);

    [Fact]
    public async Task A_silenced_stream_stays_open_and_later_sends_all_events_but_heartbeats()
    {
        await using var master = await StartAsync();
        using var framework = await SubscribeAsync(master);
        await master.Control.DoAsync("fault add conn.silent --max 1");

        master.Clock.Advance(Heartbeats);
        await master.Control.DoAsync("offers rescind all", "time step 1m");
        var isEarly = framework.Stream.HasUnread;
        await master.Control.DoAsync("time step 1m");

        Assert.False(isEarly);
        Assert.Contains("RESCIND", await framework.Stream.ReadChunkAsync());
    }

    [Theory]
    [InlineData("buffer", true)]
    [InlineData("discard", false)]
    public async Task The_silent_stream_fault_delays_or_drops_events_as_configured(
        string events, bool comeLater)
    {
        await using var master = await StartAsync();
        using var framework = await SubscribeAsync(master);
        await master.Control.DoAsync(
            $"fault add conn.silent events={events} heartbeats=keep --max 1", "offers rescind all");

        master.Clock.Advance(Heartbeats);
        var during = await framework.Stream.ReadChunkAsync();
        await master.Control.DoAsync("time step 2m", "frameworks error all enough");
        var after = await framework.Stream.ReadToAsync("enough");

        Assert.Contains("HEARTBEAT", during);
        Assert.Equal(comeLater, after.Contains("RESCIND", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_one_way_fault_answers_calls_with_403_and_later_closes_the_stream()
    {
        await using var master = await StartAsync();
        using var framework = await SubscribeAsync(master);
        await master.Control.DoAsync("fault add conn.one-way --max 1");

        var reply = await framework.CallAsync("\"type\":\"REVIVE\"");
        await master.Control.DoAsync("time step 1m");
        var rest = await framework.Stream.ReadToEndAsync();

        Assert.Equal((403, "Framework is not subscribed"), (reply.Status, reply.Body));
        Assert.Equal(("", false), (rest, framework.Stream.WasReset));
    }

    [LinuxTheory(Linux.Sockets)]
    [InlineData("rst", true, "")]
    [InlineData("fin", false, "")]
    [InlineData("mid-record", true, "5\r\n100\n{\r\n")]
    public async Task A_fault_aborts_the_event_stream(string how, bool isReset, string last)
    {
        await using var master = await StartAsync();
        using var framework = await SubscribeAsync(master);

        await master.Control.DoAsync($"fault add conn.reset how={how} --max 1");
        var before = await framework.Stream.ReadToAsync(last);
        await (isReset ? master.Clock.AllowResetAsync() : Task.CompletedTask);
        var rest = await framework.Stream.ReadToEndAsync();

        Assert.Equal((last, isReset), (before + rest, framework.Stream.WasReset));
    }

    [Theory]
    [InlineData("bytes", 1)]
    [InlineData("random", 16)]
    public async Task A_fault_splits_RecordIO_records_into_small_HTTP_chunks(
        string split, int sizeMax)
    {
        await using var master = await StartAsync(Fault("wire.fragment", $"split={split}"));
        using var connection = await OpenAsync(master.Port);

        var text = "";
        while (!text.Contains("\"SUBSCRIBED\"", StringComparison.Ordinal))
        {
            var chunk = await connection.ReadChunkAsync();
            Assert.InRange(chunk.Length, 1, sizeMax);
            text += chunk;
        }
    }

    [Fact]
    public async Task A_fault_merges_several_RecordIO_records_into_one_HTTP_chunk()
    {
        await using var master = await StartAsync(
            Fault("wire.fragment", "split=none", "coalesce=2"));
        using var connection = await OpenAsync(master.Port);

        var chunk = await connection.ReadChunkAsync();

        Assert.Contains("SUBSCRIBED", chunk);
        Assert.Contains("HEARTBEAT", chunk);
    }

    [Theory]
    [InlineData("length")]
    [InlineData("digits")]
    [InlineData("json")]
    [InlineData("utf8")]
    [InlineData("bitflip")]
    public async Task Each_kind_of_corruption_fault_damages_its_part_of_a_RecordIO_record(
        string kind)
    {
        await using var sound = await StartAsync();
        await using var spoilt = await StartAsync(
            Fault("wire.corrupt", $"kind={kind}", "event=SUBSCRIBED") with { Max = 1 });

        var (expected, actual) = (await FirstRecordAsync(sound), await FirstRecordAsync(spoilt));

        var (length, body) = Parts(actual);
        Assert.Equal(kind == "digits", !int.TryParse(length, out var number));
        Assert.Equal(kind == "length", int.TryParse(length, out number) && number != body.Length);
        Assert.Equal(
            kind is "json" or "utf8" or "bitflip", Without(body) != Without(Parts(expected).Body));
        if (kind is "json" or "utf8")
        {
            var bytes = Encoding.Latin1.GetBytes(body);
            Assert.Equal(kind == "json", Utf8.IsValid(bytes));
            Assert.ThrowsAny<JsonException>(() => JsonDocument.Parse(bytes));
        }
    }

    [Fact]
    public async Task Nothing_is_sent_after_a_fault_truncates_a_RecordIO_record()
    {
        await using var master = await StartAsync(
            Fault("wire.corrupt", "kind=truncate", "event=SUBSCRIBED"));
        using var connection = await OpenAsync(master.Port);

        var all = await connection.ReadToEndAsync();

        Assert.False(connection.WasReset);
        Assert.DoesNotContain("HEARTBEAT", all);
        Assert.DoesNotContain("0\r\n\r\n", all);
    }

    [Theory]
    [InlineData("field", "mesosmock_unknown")]
    [InlineData("event-type", "MESOSMOCK_UNKNOWN")]
    [InlineData("null", "\"message\":null")]
    public async Task A_RecordIO_record_with_injected_unknown_content_has_the_right_length(
        string kind, string word)
    {
        await using var master = await StartAsync(
            Fault("wire.unknown", $"kind={kind}", "event=SUBSCRIBED"));

        var (length, body) = Parts(await FirstRecordAsync(master));

        Assert.Contains(word, body);
        Assert.Equal(int.Parse(length), body.Length);
    }

    [Fact]
    public async Task The_slow_connection_fault_delays_the_delivery_of_events()
    {
        await using var master = await StartAsync(Fault("conn.slow", "latency=7", "jitter=0"));
        using var connection = await OpenAsync(master.Port);

        await master.Clock.UntilDelayAsync(Delay);
        var isEarly = connection.HasUnread;
        var first = await master.Clock.AdvanceUntilAsync(connection.ReadChunkAsync(), Delay);

        Assert.False(isEarly);
        Assert.Contains("SUBSCRIBED", first);
    }

    [Fact]
    public async Task Healing_the_slow_connection_fault_delivers_the_delayed_event_at_once()
    {
        await using var master = await StartAsync(Fault("conn.slow", "latency=7", "jitter=0"));
        using var connection = await OpenAsync(master.Port);
        await master.Clock.UntilDelayAsync(Delay);

        await master.Control.DoAsync("fault heal 1");

        Assert.Contains("SUBSCRIBED", await connection.ReadChunkAsync());
    }

    [Fact]
    public async Task The_hang_fault_leaves_a_call_unanswered_and_then_resets_its_connection()
    {
        await using var master = await StartAsync(Fault("call.hang", "call=REVIVE", "for=7"));
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        using var call = Call(master.Port, framework, "REVIVE");

        await master.Clock.EndDelayAsync(Delay);

        Assert.Equal("", await call.ReadToEndAsync());
        Assert.True(call.WasReset);
    }

    [Fact]
    public async Task The_stale_call_fault_can_answer_a_call_with_a_redirect_to_the_leader()
    {
        await using var master = await StartAsync(Fault("call.stale", "answer=redirect"));
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        using var call = Call(master.Port, framework, "REVIVE");

        var response = await call.ReadResponseAsync();

        Assert.Equal(307, response.Status);
        Assert.Matches("^//.+/master/api/v1/scheduler$", response.Header("Location"));
    }

    [Fact]
    public async Task The_ambiguous_call_fault_carries_out_a_call_and_loses_its_response()
    {
        await using var master = await StartAsync(Fault("call.ambiguous", "call=TEARDOWN"));
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        using var call = Call(master.Port, framework, "TEARDOWN");

        Assert.Equal("", await call.ReadToEndAsync());
        Assert.True(call.WasReset);
        Assert.EndsWith("0\r\n\r\n", await framework.Stream.ReadToAsync("0\r\n\r\n"));
    }

    [Fact]
    public async Task The_status_noise_fault_can_answer_SUBSCRIBE_with_503()
    {
        await using var master = await StartAsync(
            Fault("call.status-noise", "status=503") with { Max = 1 });
        using var first = Open(master.Port);

        var response = await first.ReadResponseAsync();

        Assert.Equal(503, response.Status);
        Assert.Equal("5", response.Header("Retry-After"));
        Assert.Equal("text/html", response.Header("Content-Type"));
        using var second = await Subscriber.SubscribeAsync(master.Port);
    }

    [Fact]
    public async Task The_mute_fault_answers_SUBSCRIBE_with_headers_but_no_events_until_healed()
    {
        await using var master = await StartAsync(Fault("subscribe.mute"));
        using var connection = Open(master.Port);
        var head = new RawResponse(await connection.ReadToAsync("\r\n\r\n"));

        master.Clock.Advance(Heartbeats);
        var (_, state) = await master.Control.GetAsync("state?only=frameworks");
        var isEarly = connection.HasUnread;
        await master.Control.DoAsync("fault heal 1");

        Assert.Equal((200, false), (head.Status, isEarly));
        Assert.Empty(state.GetProperty("frameworks").EnumerateArray());
        Assert.Contains("SUBSCRIBED", await connection.ReadChunkAsync());
    }

    /// <param name="id">The fault's id.</param>
    /// <param name="parameters">Names and values: <c>how=rst</c>.</param>
    private static FaultOptions Fault(string id, params string[] parameters) => new()
    {
        Fault = id,
        Parameters = [.. parameters.Select(one => one.Split('='))
            .Select(parts => KeyValuePair.Create(parts[0], parts[1]))],
    };

    private static Task<OwnMaster> StartAsync(params FaultOptions[] faults) =>
        OwnMaster.StartAsync(
            options => options with { Cluster = options.Cluster with { Faults = faults } });

    /// <summary>Subscribes, and reads all events that arrive while the clock is stopped.</summary>
    private static async Task<Subscriber> SubscribeAsync(OwnMaster master)
    {
        var framework = await Subscriber.SubscribeAsync(master.Port);
        Assert.Contains("HEARTBEAT", await framework.Stream.ReadChunkAsync());
        Assert.Contains("OFFERS", await framework.Stream.ReadChunkAsync());
        return framework;
    }

    /// <summary>Sends a SUBSCRIBE, and reads the response's status line and headers.</summary>
    private static async Task<RawConnection> OpenAsync(int port)
    {
        var connection = Open(port);
        await connection.ReadToAsync("\r\n\r\n");
        return connection;
    }

    private static RawConnection Open(int port)
    {
        var connection = new RawConnection(port);
        connection.Send("POST", Subscriber.Path, Subscribe, Json);
        return connection;
    }

    private static RawConnection Call(int port, Subscriber framework, string type)
    {
        var connection = new RawConnection(port);
        connection.Send(
            "POST",
            Subscriber.Path,
            $$$"""{"framework_id":{"value":"{{{framework.FrameworkId}}}"},"type":"{{{type}}}"}""",
            Json,
            $"Mesos-Stream-Id: {framework.StreamId}");
        return connection;
    }

    private static async Task<string> FirstRecordAsync(OwnMaster master)
    {
        using var connection = await OpenAsync(master.Port);
        return await connection.ReadChunkAsync();
    }

    private static (string Length, string Body) Parts(string record)
    {
        var end = record.IndexOf('\n', StringComparison.Ordinal);
        return (record[..end], record[(end + 1)..]);
    }

    /// <summary>Removes port numbers from a body, since those of two masters differ.</summary>
    private static string Without(string body) =>
        Regex.Replace(body, "\\d{4,5}", "");
}
