using System.IO.Pipelines;
using System.Text;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Tests.Server;

/// <summary>Events queued for a scheduler are sent once and in order, whoever writes
/// them.</summary>
public sealed class SchedulerStreamTests
{
    private readonly Pipe _pipe = new(new PipeOptions(pauseWriterThreshold: 0));

    [Fact]
    public async Task Scheduler_events_that_exceed_one_write_batch_arrive_in_order()
    {
        const int Count = 1_000;
        using var stream = StreamTo(_pipe.Writer);
        for (var i = 0; i < Count; i++)
        {
            stream.Send(Rescind(i));
        }

        stream.Pump()!.Execute();

        await ExpectAsync(Enumerable.Range(0, Count));
    }

    [Fact]
    public async Task Scheduler_events_queued_while_the_stream_is_being_written_also_arrive()
    {
        const int Count = 20_000;
        using var stream = StreamTo(_pipe.Writer);
        var sending = Task.Run(() =>
        {
            for (var i = 0; i < Count; i++)
            {
                stream.Send(Rescind(i));
                stream.Pump()?.Execute();
            }
        });

        await ExpectAsync(Enumerable.Range(0, Count));
        await sending;
    }

    [Fact]
    public void Only_one_thread_at_a_time_writes_to_a_scheduler_stream()
    {
        using var stream = StreamTo(_pipe.Writer);
        stream.Send(Rescind(1));

        var first = stream.Pump();

        Assert.NotNull(first);
        Assert.Null(stream.Pump());
        first.Execute();
        Assert.NotNull(stream.Pump());
    }

    [Fact]
    public async Task An_event_held_for_batching_is_sent_even_if_no_more_follow()
    {
        using var stream = StreamTo(_pipe.Writer);
        var count = 0;
        stream.Send(Rescind(count++));
        Assert.False(stream.TryHold());
        do
        {
            stream.Pump()!.Execute();
            stream.Send(Rescind(count++));
        }
        while (!stream.TryHold());

        await ExpectAsync(Enumerable.Range(0, count));
    }

    [Theory]
    [InlineData(EventStream.EventsHeldMax - 1, true)]
    [InlineData(EventStream.EventsHeldMax, false)]
    public void A_scheduler_stream_holds_back_only_a_few_events_for_batching(
        int events, bool isHeld)
    {
        using var stream = StreamTo(_pipe.Writer, new FakeTimeProvider(default));
        for (var i = 0; i < events; i++)
        {
            stream.Send(Rescind(i));
        }

        Assert.Equal(isHeld, stream.TryHold());
    }

    [Fact]
    public void Batched_scheduler_events_are_flushed_when_the_event_loop_iteration_ends()
    {
        using var stream = StreamTo(_pipe.Writer, new FakeTimeProvider(default));
        var hub = new StreamHub(NullLogger.Instance);
        hub.Add(stream);

        hub.Take(new Effect.Send(stream.Id, Rescind(1)));

        Assert.Same(stream, hub.EndTurn());
    }

    [Fact]
    public async Task A_stream_is_not_written_on_the_synchronization_context_of_a_caller()
    {
        var time = new FakeTimeProvider();
        var cluster = new TestCluster(TestCluster.Options()).Cluster;
        var hub = new StreamHub(NullLogger.Instance);
        var pipe = new Pipe(new PipeOptions(
            readerScheduler: PipeScheduler.Inline, useSynchronizationContext: false));
        using var stream = StreamTo(pipe.Writer);
        using var loop = new ClusterLoop(cluster, new(time, cluster.Now, 1), hub, new(), null);
        var contextOfWriter = new TaskCompletionSource<SynchronizationContext?>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        _ = ReadAsync();
        hub.Add(stream);
        hub.Take(new Effect.Send(stream.Id, Rescind(1)));

        await Task.Run(() =>
        {
            SynchronizationContext.SetSynchronizationContext(new());
            loop.Tick();
        });

        Assert.Null(await contextOfWriter.Task);

        async Task ReadAsync()
        {
            await pipe.Reader.ReadAsync().ConfigureAwait(false);
            contextOfWriter.SetResult(SynchronizationContext.Current);
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task A_scheduler_event_of_many_megabytes_is_sent_as_one_HTTP_chunk()
    {
        using var stream = StreamTo(_pipe.Writer);
        var id = new string('7', 9_000_000);
        stream.Send(Rescind(id));
        stream.Send(Rescind(1));

        stream.Pump()!.Execute();

        await ExpectAsync<string>([id, "1"]);
    }

    private static SchedulerStream StreamTo(PipeWriter writer, TimeProvider? hold = null) => new(
        "stream",
        WireFormat.Json,
        new RecordOutput(writer, isChunked: true),
        new StreamContext(
            TimeSpan.FromSeconds(15), 1 << 20, new FakeTimeProvider(), new(), NullLogger.Instance)
        {
            HoldClock = hold ?? TimeProvider.System,
        });

    private static Event Rescind<T>(T number) => new()
    {
        Type = EventType.Rescind,
        Rescind = new() { OfferId = new OfferId($"O{number}") },
    };

    private async Task ExpectAsync<T>(IEnumerable<T> numbers)
    {
        var expected = Encoding.ASCII.GetBytes(string.Concat(numbers.Select(number =>
        {
            const string Before = """{"type":"RESCIND","rescind":{"offer_id":{"value":"O""";
            var body = Before + number + "\"}}}";
            var record = $"{body.Length}\n{body}";
            return $"{record.Length:x}\r\n{record}\r\n";
        })));
        var read = await _pipe.Reader.ReadAtLeastAsync(expected.Length);
        Assert.Equal(
            Encoding.ASCII.GetString(expected), Encoding.ASCII.GetString(read.Buffer));
    }
}
