using System.Text;

namespace MesosMock.EndToEndTests.Http;

/// <summary>Tests clients that read their streams more slowly than the master writes
/// them.</summary>
public sealed class SlowReaderTests
{
    // The agents' offers are 7 MB, more than the operating system buffers.
    private const int ManyAgents = 10_000;

    private const int SmallBound = 64 * 1024;

    [LinuxFact(Linux.Sockets)]
    public async Task A_scheduler_that_reads_events_too_slowly_is_dropped_and_others_continue()
    {
        await using var own = await OwnMaster.StartAsync(options => options with
        {
            StreamBacklogBytesMax = 64 * 1024,
            Cluster = options.Cluster with { Agents = [new() { Count = 20_000 }] },
        });
        using var bystander = await Subscriber.SubscribeAsync(own.Port, Subscriber.IdleInfo);
        using var behind = await Subscriber.SubscribeAsync(own.Port, Subscriber.IdleInfo);
        var id = behind.FrameworkId;
        await behind.CallAsync(
            $$$"""
            "type":"UPDATE_FRAMEWORK","update_framework":{
            "framework_info":{"id":{"value":"{{{id}}}"},"user":"u","name":"b",
            "capabilities":[{"type":"MULTI_ROLE"}],"roles":["r"]}}
            """);

        // The framework has stopped reading, and its offers are many megabytes.
        var response = await behind.ReviveUntilRefusedAsync(
            () => own.Clock.Advance(TimeSpan.FromSeconds(15)));

        Assert.Equal("Framework cannot be found", response.Body);
        Assert.Equal(202, (await bystander.CallAsync("\"type\":\"REVIVE\"")).Status);
        await bystander.Stream.ReadToAsync("\"HEARTBEAT\"");
    }

    [LinuxFact(Linux.Sockets)]
    public async Task An_operator_client_that_reads_events_too_slowly_is_dropped_but_others_stay()
    {
        await using var own = await OwnMaster.StartAsync(
            options => options with { StreamBacklogBytesMax = 4 << 20 });
        using var behind = RawConnection.WithSmallBuffer(own.Port);
        using var reading = new RawConnection(own.Port);
        foreach (var stream in (RawConnection[])[behind, reading])
        {
            stream.Send(
                "POST", "/api/v1", "{\"type\":\"SUBSCRIBE\"}", "Content-Type: application/json");
            await stream.ReadToAsync("\"HEARTBEAT\"");
        }

        // The huge address makes each event large, which fills the backlog of the client that has
        // stopped reading.
        var address = new string('a', 1 << 20);
        for (var events = 0; events < 12; events++)
        {
            using var framework = await Subscriber.SubscribeAsync(
                own.Port, $$"""{"user":"u","name":"n","webui_url":"{{address}}"}""");
            await reading.ReadToAsync("\"FRAMEWORK_ADDED\"");
        }

        var last = await behind.ReadToEndAsync();
        Assert.False(last.EndsWith("0\r\n\r\n", StringComparison.Ordinal));
        var metrics = await RawConnection.AskAsync(own.Port, "GET", "/metrics/snapshot");
        Assert.Contains(
            "\"master/operator_event_stream_subscribers\":1.0",
            metrics.Body,
            StringComparison.Ordinal);
    }

    [LinuxFact(Linux.Sockets)]
    public async Task A_single_event_larger_than_the_stream_buffer_limit_is_still_delivered()
    {
        await using var own = await OwnMaster.StartAsync(options => Bounded(options, SmallBound));
        using var stream = RawConnection.WithSmallBuffer(own.Port);
        using var framework = await Subscriber.SubscribeAsync(own.Port, stream);
        await stream.ReadChunkAsync();

        // Other clients are served while the slow one does not read.
        using var other = await Subscriber.SubscribeAsync(own.Port, Subscriber.IdleInfo);
        var offers = Encoding.Latin1.GetString(await framework.ReadRecordAsync());

        Assert.True(offers.Length > 4 << 20, $"{offers.Length} bytes wait nowhere");
        Assert.Equal(ManyAgents, offers.Split("\"agent_id\"").Length - 1);
    }

    [LinuxFact(Linux.Sockets)]
    public async Task A_scheduler_that_pauses_reading_below_the_buffer_limit_loses_no_event()
    {
        await using var own = await OwnMaster.StartInRealTimeAsync(options =>
        {
            options = OwnMaster.WithShortLives(options);
            var cluster = options.Cluster with { RequireAcknowledgement = false };
            return options with { Cluster = cluster };
        });
        using var stream = RawConnection.WithSmallBuffer(own.Port);
        using var paused = new TaskRunner(await Subscriber.SubscribeAsync(own.Port, stream))
        {
            IsAcknowledging = false,
        };
        await paused.LaunchAsync(Lives.Ids(new string('p', 200), 2500));

        // Runs a second framework's task to its end, by when the tasks of the framework that does
        // not read have ended too.
        await TaskRunner.RunAsync(own.Port, "reading", ["t"]);
        await paused.ReadToEndsAsync();

        Assert.Equal(2500, paused.States.Count);
        Assert.All(paused.States.Values, states => Assert.Equal(Lives.Good, states));
    }

    [LinuxFact(Linux.Sockets)]
    public async Task A_slow_scheduler_over_the_buffer_limit_is_disconnected_on_TEARDOWN()
    {
        await using var own = await OwnMaster.StartAsync(options => Bounded(options, SmallBound));
        using var stream = RawConnection.WithSmallBuffer(own.Port);
        using var framework = await Subscriber.SubscribeAsync(own.Port, stream);
        await stream.ReadToAsync("OFFERS");

        var response = await framework.CallAsync("\"type\":\"TEARDOWN\"");

        Assert.Equal(202, response.Status);
        var last = await stream.ReadToEndAsync();
        Assert.False(last.EndsWith("0\r\n\r\n", StringComparison.Ordinal));
    }

    [LinuxFact(Linux.Sockets)]
    public async Task A_replaced_scheduler_stream_over_the_buffer_limit_gets_no_last_chunk()
    {
        await using var own = await OwnMaster.StartAsync(options => Bounded(options, SmallBound));
        using var stream = RawConnection.WithSmallBuffer(own.Port);
        using var loser = await Subscriber.SubscribeAsync(own.Port, stream);
        await stream.ReadToAsync("OFFERS");
        var id = loser.FrameworkId;

        using var winner = await Subscriber.SubscribeAsync(
            own.Port, $$$"""{"user":"u","name":"n","id":{"value":"{{{id}}}"}}""", id);

        var last = await stream.ReadToEndAsync();
        Assert.False(last.EndsWith("0\r\n\r\n", StringComparison.Ordinal));
    }

    [LinuxFact(Linux.Sockets)]
    public async Task A_slow_scheduler_below_the_buffer_limit_gets_all_events_and_the_last_chunk()
    {
        await using var own = await OwnMaster.StartAsync(options => Bounded(options, 64 << 20));
        using var stream = RawConnection.WithSmallBuffer(own.Port);
        using var framework = await Subscriber.SubscribeAsync(own.Port, stream);
        await stream.ReadChunkAsync();

        var response = await framework.CallAsync("\"type\":\"TEARDOWN\"");

        Assert.Equal(202, response.Status);
        var offers = (await framework.ReadEventAsync()).GetProperty("offers");
        Assert.Equal(ManyAgents, offers.GetProperty("offers").GetArrayLength());
        Assert.Equal("", await stream.ReadChunkAsync());
    }

    [LinuxTheory(Linux.Sockets)]
    [InlineData(SmallBound)]
    [InlineData(64 << 20)]
    [Trait(Tier.Name, Tier.Races)]
    public async Task Schedulers_that_do_not_read_their_event_streams_do_not_block_shutdown(
        int bound)
    {
        await using var own = await OwnMaster.StartAsync(options => Bounded(options, bound));
        using var open = RawConnection.WithSmallBuffer(own.Port);
        using var unread = await Subscriber.SubscribeAsync(own.Port, open);
        await open.ReadToAsync("OFFERS");
        using var ending = RawConnection.WithSmallBuffer(own.Port);
        using var ended = await Subscriber.SubscribeAsync(own.Port, ending);
        await ending.ReadToAsync("OFFERS");
        await ended.CallAsync("\"type\":\"TEARDOWN\"");

        // Without a shutdown timeout, the server would wait forever for these clients that do not
        // read.
        await own.StopAsync().WaitAsync(Patience.Max);
    }

    private static MasterServerOptions Bounded(MasterServerOptions options, int bound) =>
        options with
        {
            StreamBacklogBytesMax = bound,
            Cluster = options.Cluster with { Agents = [new() { Count = ManyAgents }] },
        };
}
