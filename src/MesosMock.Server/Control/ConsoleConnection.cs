using System.Buffers;
using System.Globalization;

namespace MesosMock.Server.Control;

/// <summary>
/// The state of a console in another process: which parts of a snapshot, journal entries, calls and
/// events it already has. Lives as long as its connection. Snapshots are only made on request, so a
/// slow console gets fewer.
/// </summary>
internal sealed class ConsoleConnection(EndpointServices services, int number)
{
    // The size of a part of a large snapshot, so that not much more waits to be sent.
    private const int AnswerSize = 512 * 1024;

    // A console that is further behind misses the oldest entries.
    private const int EntriesBehindMax = 50_000;
    private const int EntriesMax = 4_000;
    private const int TrafficBytesMax = 512 * 1024;

    // The pause between two snapshots limits them to a twentieth of a processor. It is capped, so
    // that the console of a large cluster still gets updates.
    private const int PausePerCost = 20;
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(2);

    private readonly SnapshotWriter _writer = new();
    private readonly TimeProvider _time = services.Streams.Time;
    private readonly ArrayBufferWriter<byte> _answer = new();
    private IEnumerator<ReadOnlyMemory<byte>>? _pieces;
    private TimeSpan _cost;
    private long _lastAnswerAt;
    private long _lastEntry;
    private long _lastMessage;
    private int _part;

    /// <summary>Identifies the last answer: <see cref="SnapshotHeaders.Part"/>.</summary>
    public string Part => string.Create(CultureInfo.InvariantCulture, $"{number}.{_part}");

    /// <summary>The next part of a snapshot, or the first one of the next snapshot.</summary>
    public async Task<ReadOnlyMemory<byte>> NextAsync(CancellationToken cancellation)
    {
        _part++;
        _pieces ??= await BeginAsync(cancellation);
        var start = _time.GetTimestamp();
        _answer.ResetWrittenCount();
        while (_answer.WrittenCount < AnswerSize)
        {
            if (!_pieces.MoveNext())
            {
                _pieces.Dispose();
                _pieces = null;
                break;
            }

            _answer.Write(_pieces.Current.Span);
        }

        _lastAnswerAt = _time.GetTimestamp();
        _cost += _time.GetElapsedTime(start, _lastAnswerAt);
        return _answer.WrittenMemory;
    }

    private async Task<IEnumerator<ReadOnlyMemory<byte>>> BeginAsync(
        CancellationToken cancellation)
    {
        var pause = _cost * PausePerCost;
        if (pause > PauseMax)
        {
            pause = PauseMax;
        }

        var pauseLeft = pause - _time.GetElapsedTime(_lastAnswerAt);
        var isFirstAnswer = _part <= 1;
        if (!isFirstAnswer && pauseLeft > TimeSpan.Zero)
        {
            await Task.Delay(pauseLeft, _time, cancellation);
        }

        var start = _time.GetTimestamp();
        var view = await services.Loop.TakeViewAsync();
        var pieces = _writer.Write(TakeNextSnapshot(view)).GetEnumerator();
        _cost = _time.GetElapsedTime(start);
        return pieces;
    }

    private ClusterSnapshot TakeNextSnapshot(ClusterView view)
    {
        var traffic = services.Traffic;
        return new()
        {
            View = view,
            Journal = ReadJournal(),
            Totals = traffic.Totals,
            TrafficMissed = traffic.Missed,
            Traffic = ReadTraffic(traffic),
        };
    }

    private ArraySegment<JournalEntry> ReadJournal()
    {
        var last = services.Journal.Last;
        _lastEntry = Math.Max(_lastEntry, last - EntriesBehindMax);
        var unsentCount = last - _lastEntry;
        var entries = new JournalEntry[Math.Clamp(unsentCount, 0, EntriesMax)];
        var count = services.Journal.Read(_lastEntry, entries);
        if (count > 0)
        {
            _lastEntry = entries[count - 1].Sequence;
        }

        return new(entries, 0, count);
    }

    private List<TrafficRecord> ReadTraffic(TrafficLog traffic)
    {
        var records = new List<TrafficRecord>();
        var bytes = 0L;
        foreach (var record in traffic.Read(_lastMessage))
        {
            // At least one record is sent, however large it is.
            bytes += record.Size;
            if (bytes > TrafficBytesMax && records.Count > 0)
            {
                break;
            }

            records.Add(record);
            _lastMessage = record.Sequence;
        }

        return records;
    }
}
