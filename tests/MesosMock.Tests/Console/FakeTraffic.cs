using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>A short list of calls and events that never changes by itself.</summary>
internal sealed class FakeTraffic : IClusterTraffic
{
    private static readonly Bytes Uuid = Bytes.FromBase64("n8Vh3mR1TzyXkQoBAgMEBQ==");

    private readonly List<TrafficRecord> _records = [];
    private readonly List<TrafficRecord> _all = [];

    public FakeTraffic()
    {
        Add(new TrafficRecord
        {
            IsCall = true,
            Status = 400,
            Answer = "Failed to parse body into JSON: it's broken",
            Size = 1,
            Body = "{"u8.ToArray(),
            Headers = [new("Mesos-Stream-Id", "stream-1"), new("Host", "x")],
        });
        Add(new TrafficRecord
        {
            Size = 418,
            Message = new TrafficMessage.ToScheduler(new Event
            {
                Type = EventType.Update,
                Update = new() { Status = StatusOf("web-2") },
            }),
        });
        Add(new TrafficRecord
        {
            IsCall = true,
            Status = 202,
            Size = 120,
            Latency = TimeSpan.FromMilliseconds(2),
            Headers = [new("Mesos-Stream-Id", "stream-1"), new("Host", "x")],
            Message = new TrafficMessage.OfScheduler(new Call
            {
                Type = CallType.Acknowledge,
                FrameworkId = new("f-1"),
                Acknowledge = new()
                {
                    TaskId = new("web-2"),
                    AgentId = new("a-1"),
                    Uuid = Uuid,
                },
            }),
        });
    }

    public bool IsWatched { get; private set; }

    public TrafficTotals Totals => new(
        _all.Count(record => record.IsCall),
        _all.Count(record => record is { IsCall: true, Message.UpdateUuid: not null }),
        _all.Count(record => !record.IsCall));

    public long Missed { get; set; }

    public long First => _all.Count - _records.Count + 1;

    public void Watch() => IsWatched = true;

    /// <summary>Discards all captured calls and events so far.</summary>
    public void Forget() => _records.Clear();

    public IReadOnlyList<TrafficRecord> Read(long after) =>
        [.. _records.Where(record => record.Sequence > after)];

    public void Add(TrafficRecord record)
    {
        _all.Add(record with
        {
            Sequence = _all.Count + 1,
            Time = record.Time == default
                ? DateTimeOffset.UnixEpoch.AddMilliseconds(25 * _all.Count)
                : record.Time,
            Path = "/api/v1/scheduler",
            StreamId = record.Headers.Count > 0 ? null : "stream-1",
            Framework = record.Framework
                ?? (record.Headers.Count > 0 && record.Message is null ? null : "marathon"),
        });
        _records.Add(_all[^1]);
    }

    private static TaskStatusInfo StatusOf(string task) => new()
    {
        TaskId = new(task),
        State = TaskState.Failed,
        Uuid = Uuid,
    };
}
