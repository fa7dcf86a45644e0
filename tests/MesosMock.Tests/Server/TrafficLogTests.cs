using Microsoft.AspNetCore.Http;

namespace MesosMock.Tests.Server;

/// <summary>What the server keeps of messages for readers that watch the traffic.</summary>
public sealed class TrafficLogTests
{
    [Fact]
    public async Task Nothing_is_kept_before_somebody_looks()
    {
        using var endpoints = new EndpointHarness(new TestCluster());

        _ = await endpoints.AskAsync("/api/v1/scheduler", "POST", "{");

        Assert.Empty(endpoints.Traffic.Read(0));
    }

    [Fact]
    public async Task A_refused_call_is_kept_with_its_answer()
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
    public void Old_messages_make_room_by_number()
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
    public void Threads_that_write_at_once_lose_none_of_the_last_messages()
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
    public void Old_messages_make_room_by_bytes()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        for (var i = 0; i < 5; i++)
        {
            log.Add(new TrafficRecord { Size = (int)(TrafficLog.BytesMax / 2) });
        }

        Assert.Equal([4L, 5L], log.Read(0).Select(record => record.Sequence));
    }

    [Fact]
    public void Of_a_flood_the_first_messages_of_each_second_are_kept_and_all_are_counted()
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
    public void While_a_flood_lasts_fewer_are_kept_of_a_second_and_after_it_all()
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
    public void A_call_in_a_flood_is_only_counted()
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
    public void An_acknowledgement_in_a_flood_is_counted_as_one()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        log.Watch();
        SendMany(log, TrafficLog.RecordsMax);

        Assert.False(log.TryReserveCall(new DefaultHttpContext(), isAcknowledgement: true));

        Assert.Equal((1, 1), (log.Totals.Calls, log.Totals.Acknowledgements));
        Assert.Equal(1, log.Missed);
    }

    [Fact]
    public void A_call_that_is_under_way_when_somebody_begins_to_look_is_kept()
    {
        var log = new TrafficLog(new FakeTimeProvider());
        var context = new DefaultHttpContext();
        log.Begin(context, "{}"u8, WireFormat.Json);
        log.Watch();

        log.End(context, null, null, new CallReply(202, ""), null);

        Assert.True(Assert.Single(log.Read(0)).IsCall);
        Assert.Equal(0, log.Missed);
    }

    private static void SendMany(TrafficLog log, int count)
    {
        for (var i = 0; i < count; i++)
        {
            if (log.TryReserveEvent())
            {
                log.Add(new TrafficRecord());
            }
        }
    }
}
