namespace MesosMock.Console.Remote;

/// <summary>The latest calls and events from a remote mock. Numbers and totals continue when the
/// mock restarts.</summary>
internal sealed class RemoteTraffic : IClusterTraffic
{
    public const int RecordsMax = 4_096;

    /// <summary>Maximum total size of the messages on the wire in bytes; the newest one is always
    /// kept.</summary>
    public const long BytesMax = 32L << 20;

    private readonly Lock _lock = new();
    private readonly List<TrafficRecord> _records = [];
    private long _bytes;
    private long _lastSequence;
    private long _lastSequenceBeforeRestart;
    private long _missedBeforeRestart;
    private TrafficTotals _totalsBeforeRestart;

    public TrafficTotals Totals { get; private set; }

    public long Missed { get; private set; }

    public long First
    {
        get
        {
            lock (_lock)
            {
                return _records.Count > 0 ? _records[0].Sequence : _lastSequence + 1;
            }
        }
    }

    /// <summary>Does nothing: the remote mock records calls and events whenever a console is
    /// connected.</summary>
    public void Watch()
    {
    }

    public IReadOnlyList<TrafficRecord> Read(long after)
    {
        lock (_lock)
        {
            var start = _records.FindLastIndex(record => record.Sequence <= after) + 1;
            return _records.GetRange(start, _records.Count - start);
        }
    }

    public void Add(ClusterSnapshot snapshot)
    {
        lock (_lock)
        {
            Totals = _totalsBeforeRestart + snapshot.Totals;
            Missed = _missedBeforeRestart + snapshot.TrafficMissed;
            foreach (var record in snapshot.Traffic)
            {
                var sequence = _lastSequenceBeforeRestart + record.Sequence;
                if (sequence > _lastSequence)
                {
                    _lastSequence = sequence;
                    _bytes += record.CountBytes();
                    _records.Add(record with
                    {
                        Sequence = sequence,
                        Missed = _missedBeforeRestart + record.Missed,
                    });
                }
            }

            DropOldest();
        }
    }

    /// <summary>Called after the remote mock has restarted, which numbers its calls and events from
    /// 1 again.</summary>
    public void BeginRun()
    {
        lock (_lock)
        {
            _lastSequenceBeforeRestart = _lastSequence;
            _missedBeforeRestart = Missed;
            _totalsBeforeRestart = Totals;
            _records.Clear();
            _bytes = 0;
        }
    }

    private void DropOldest()
    {
        var dropped = 0;
        while (IsOverLimit(records: _records.Count - dropped, _bytes))
        {
            _bytes -= _records[dropped].CountBytes();
            dropped++;
        }

        _records.RemoveRange(0, dropped);
    }

    private static bool IsOverLimit(int records, long bytes) =>
        records > RecordsMax || (bytes > BytesMax && records > 1);
}
