using Microsoft.AspNetCore.Http;

namespace MesosMock.Tests.Server;

/// <summary>Tests which calls and events the server captures for clients that watch the
/// traffic.</summary>
public sealed class TrafficLogTests
{
    [Fact]
    public async Task The_traffic_log_keeps_nothing_until_a_viewer_attaches()
    {
        using var endpoints = new EndpointHarness(new TestCluster());

        _ = await endpoints.AskAsync("/api/v1/scheduler", "POST", "{");

        Assert.Empty(endpoints.Traffic.Read(0));
    }

    [Fact]
    public async Task The_traffic_log_keeps_a_refused_call_with_its_response()
    {
        using var endpoints = new EndpointHarness(new TestCluster());
        endpoints.Traffic.Watch();

        _ = await endpoints.AskAsync("/api/v1/scheduler", "POST", "{");

        var record = Assert.Single(endpoints.Traffic.Read(0));
        Assert.Equal(400, record.Status);
        Assert.Contains("Content-Type", record.Answer);
        Assert.Null(record.Message);
    }

    [Fact]
    public void The_traffic_log_evicts_old_messages_at_its_count_limit()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        for (var i = 0; i < TrafficLog.RecordsMax + 10; i++)
        {
            log.Add(new TrafficRecord());
        }

        Assert.Equal(TrafficLog.RecordsMax, log.Read(0).Count);
        Assert.Equal(11, log.Read(0)[0].Sequence);
        Assert.Equal(11, log.First);
        Assert.Equal(new TrafficTotals(0, 0, TrafficLog.RecordsMax + 10), log.Totals);
    }

    [Fact]
    public void The_byte_limit_of_the_traffic_log_covers_headers_and_answers()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        var text = new string('x', (int)(TrafficLog.BytesMax / 8));

        log.Add(new TrafficRecord { Headers = [new("X", text)], Answer = text });
        Assert.Equal(1, log.First);
        log.Add(new TrafficRecord { Headers = [new("X", text)], Answer = text });

        Assert.Equal(2, log.First);
    }

    [Fact]
    public void Concurrent_writes_to_the_traffic_log_lose_none_of_the_newest_messages()
    {
        const int Messages = 20 * TrafficLog.RecordsMax;
        var log = new TrafficLog(new FakeTimeProvider());

        _ = Parallel.For(0, Messages, _ => log.Add(new TrafficRecord()));

        var first = Messages - TrafficLog.RecordsMax + 1;
        Assert.Equal(
            Enumerable.Range(first, TrafficLog.RecordsMax).Select(number => (long)number),
            log.Read(0).Select(record => record.Sequence));
    }

    [Fact]
    public void The_traffic_log_evicts_old_messages_at_its_byte_limit()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        log.Watch();

        SendMany(log, 5, size: (int)(TrafficLog.BytesMax / 2));

        Assert.Equal([4L, 5L], log.Read(0).Select(record => record.Sequence));
    }

    [Fact]
    public void A_flooded_traffic_log_counts_all_messages_and_keeps_the_first_each_second()
    {
        const int Flood = 3 * TrafficLog.RecordsMax;
        var time = new FakeTimeProvider();
        var log = new TrafficLog(time);
        log.Watch();

        SendMany(log, Flood);
        time.Advance(TimeSpan.FromSeconds(1));
        SendMany(log, 10);

        var records = log.Read(0);
        Assert.Equal(TrafficLog.RecordsMax + 10, records[^1].Sequence);
        Assert.Equal(Flood - TrafficLog.RecordsMax, records[^1].Missed);
        Assert.Equal(0, records[0].Missed);
        Assert.Equal(Flood + 10, log.Totals.Events);
    }

    [Fact]
    public void The_traffic_log_keeps_fewer_messages_during_a_flood_and_all_after_it()
    {
        const int Flood = TrafficLog.RecordsMax + 1;
        var time = new FakeTimeProvider();
        var log = new TrafficLog(time);
        log.Watch();

        var kept = new[] { Flood, Flood, 2_000, 2_000 }.Select(count =>
        {
            var before = log.Read(0) is [.., var last] ? last.Sequence : 0;
            time.Advance(TimeSpan.FromSeconds(1));
            SendMany(log, count);
            return log.Read(0)[^1].Sequence - before;
        });

        Assert.Equal(
            [TrafficLog.RecordsMax, TrafficLog.RecordsOfFloodMax,
                TrafficLog.RecordsOfFloodMax, 2_000],
            kept);
    }

    [Fact]
    public void A_flooded_traffic_log_counts_a_call_but_does_not_keep_it()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        log.Watch();
        SendMany(log, TrafficLog.RecordsMax);
        var context = new DefaultHttpContext();

        log.Begin(context, "{}"u8, WireFormat.Json);
        log.End(context, null, null, new CallReply(202, ""), null);

        Assert.Equal(1, log.Totals.Calls);
        Assert.DoesNotContain(log.Read(0), record => record.IsCall);
    }

    [Fact]
    public void A_flooded_traffic_log_still_counts_an_ACKNOWLEDGE_as_an_acknowledgement()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        log.Watch();
        SendMany(log, TrafficLog.RecordsMax);

        Assert.False(log.TryReserveCall(new DefaultHttpContext(), isAcknowledgement: true));

        Assert.Equal((1, 1), (log.Totals.Calls, log.Totals.Acknowledgements));
        Assert.Equal(1, log.Missed);
    }

    [Fact]
    public void The_traffic_log_keeps_a_call_that_is_in_flight_when_a_viewer_attaches()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        var context = new DefaultHttpContext();
        log.Begin(context, "{}"u8, WireFormat.Json);
        log.Watch();

        log.End(context, null, null, new CallReply(202, ""), null);

        Assert.True(Assert.Single(log.Read(0)).IsCall);
        Assert.Equal(0, log.Missed);
    }

    [Theory]
    [InlineData(32, 1, 0)]
    [InlineData(33, 1, 1)]
    [InlineData(33, 2, 0)]
    public void A_large_message_is_only_counted_right_after_a_second_with_more_bytes_than_are_kept(
        int mebibytes, int seconds, int missed)
    {
        var time = new FakeTimeProvider();
        var log = new TrafficLog(time);
        log.Watch();
        SendMany(log, mebibytes, size: 1 << 20);

        time.Advance(TimeSpan.FromSeconds(seconds));
        SendMany(log, 1, size: 1 << 20);
        SendMany(log, 1, size: 100);

        Assert.Equal(missed, log.Missed);
        Assert.Equal(100, log.Read(0)[^1].Size);
        Assert.Equal(mebibytes + 2, log.Totals.Messages);
    }

    [Fact]
    public void A_size_that_was_only_announced_drops_no_message_and_is_no_flood()
    {
        var time = new FakeTimeProvider();
        var log = new TrafficLog(time);
        log.Watch();
        SendMany(log, 1);

        log.Add(new TrafficRecord { IsCall = true, Size = 40_000_000 });
        time.Advance(TimeSpan.FromSeconds(1));
        SendMany(log, 1, size: 1 << 20);

        Assert.Equal([0, 40_000_000, 1 << 20], log.Read(0).Select(record => record.Size));
    }

    private static void SendMany(TrafficLog log, int count, int size = 0)
    {
        for (var i = 0; i < count; i++)
        {
            if (log.TryReserveEvent())
            {
                var message = new TrafficMessage.ToScheduler(new());
                log.Add(new TrafficRecord { Size = size, Message = message });
            }
        }
    }
}
