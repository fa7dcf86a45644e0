using System.Buffers;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using Offer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.EndToEndTests.Tasks;

/// <summary>Tests schedulers that speak protobuf, wholly or in one direction.</summary>
public sealed class FormatTests
{
    // The protobuf field numbers come from include/mesos/v1/scheduler/scheduler.proto and
    // mesos.proto.
    private static readonly byte[] Subscribe =
    [
        0x10, 0x01, // Call: type = SUBSCRIBE
        0x1a, 0x09, // Call: subscribe, 9 bytes
        0x0a, 0x07, // Subscribe: framework_info, 7 bytes
        0x0a, 0x01, (byte)'u', // FrameworkInfo: user = "u"
        0x12, 0x02, (byte)'p', (byte)'b', // FrameworkInfo: name = "pb"
    ];

    [Fact]
    [Trait("Fact", "S-026")]
    public async Task A_raw_protobuf_request_gets_one_protobuf_record_per_chunk()
    {
        await using var own = await OwnMaster.StartAsync();
        using var stream = new RawConnection(own.Port);
        stream.Send(
            "POST",
            Subscriber.Path,
            Subscribe,
            Subscriber.Protobuf,
            Subscriber.AcceptsProtobuf);

        using var framework = await Subscriber.OpenAsync(own.Port, stream);
        var subscribed = await framework.ReadRecordAsync();
        var heartbeat = await stream.ReadChunkAsync();
        var offers = await framework.ReadRecordAsync();

        Assert.Equal("application/x-protobuf", framework.Head.Header("Content-Type"));
        Assert.Equal([0x08, 0x01, 0x12], subscribed[..3]);
        Assert.True(
            WireCodec.TryRead<Event>(subscribed, WireFormat.Protobuf, out var first, out _));
        Assert.EndsWith("-0000", first.Subscribed!.FrameworkId.Value, StringComparison.Ordinal);
        Assert.Equal("2\n\x08\x08", heartbeat);
        Assert.Equal([0x08, 0x02, 0x1a], offers[..3]);
    }

    [Theory]
    [Trait("Fact", "S-021")]
    [InlineData(WireFormat.Protobuf, WireFormat.Protobuf)]
    [InlineData(WireFormat.Protobuf, WireFormat.Json)]
    [InlineData(WireFormat.Json, WireFormat.Protobuf)]
    [InlineData(WireFormat.Json, WireFormat.Json)]
    internal async Task A_task_runs_with_any_mix_of_JSON_and_protobuf(
        WireFormat calls, WireFormat events)
    {
        await using var own = await OwnMaster.StartInRealTimeAsync(OwnMaster.WithShortLives);
        using var stream = new RawConnection(own.Port);
        var contentType = calls == WireFormat.Json ? Subscriber.Json : Subscriber.Protobuf;
        stream.Send(
            "POST",
            Subscriber.Path,
            BytesOf(new()
            {
                Type = CallType.Subscribe,
                Subscribe = new() { FrameworkInfo = new() { User = "u", Name = "pb" } },
            }),
            contentType,
            events == WireFormat.Json ? "Accept: application/json" : Subscriber.AcceptsProtobuf);
        using var framework = await Subscriber.OpenAsync(own.Port, stream);
        var id = (await NextAsync(EventType.Subscribed)).Subscribed!.FrameworkId;
        var offer = (await NextAsync(EventType.Offers)).Offers!.Offers[0];
        await CallAsync(new() { Type = CallType.Accept, Accept = Launch(offer) });

        List<TaskState> states = [];
        while (states.LastOrDefault() != TaskState.Finished)
        {
            var status = (await NextAsync(EventType.Update)).Update!.Status;
            states.Add(status.State);
            if (status.Uuid is { } uuid)
            {
                await CallAsync(new()
                {
                    Type = CallType.Acknowledge,
                    Acknowledge = new()
                    {
                        AgentId = offer.AgentId,
                        TaskId = status.TaskId,
                        Uuid = uuid,
                    },
                });
            }
        }

        Assert.Equal(
            [TaskState.Staging, TaskState.Starting, TaskState.Running, TaskState.Finished],
            states.Distinct());

        byte[] BytesOf(Call call)
        {
            var output = new ArrayBufferWriter<byte>();
            WireCodec.Write(call, calls, output);
            return output.WrittenSpan.ToArray();
        }

        async Task CallAsync(Call call)
        {
            var response = await framework.CallAsync(
                BytesOf(call with { FrameworkId = id }), contentType, framework.StreamIdHeader);
            Assert.Equal((202, ""), (response.Status, response.Body));
        }

        async Task<Event> NextAsync(EventType type)
        {
            while (true)
            {
                var body = await framework.ReadRecordAsync();
                Assert.True(WireCodec.TryRead<Event>(body, events, out var next, out _));
                if (next.Type == type)
                {
                    return next;
                }

                Assert.True(next.Type is EventType.Heartbeat or EventType.Offers);
            }
        }
    }

    private static AcceptCall Launch(Offer offer) => new()
    {
        OfferIds = [offer.Id],
        Operations =
        [
            new()
            {
                Type = OfferOperationType.Launch,
                Launch = new()
                {
                    TaskInfos =
                    [
                        new()
                        {
                            Name = "task",
                            TaskId = new("t"),
                            AgentId = offer.AgentId,
                            Command = new() { Value = "sleep 1" },
                            Resources =
                            [
                                new() { Name = "cpus", Type = ValueKind.Scalar, Scalar = new(0.5) },
                            ],
                        },
                    ],
                },
            },
        ],
    };
}
