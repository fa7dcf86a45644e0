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

    // Snapshots take a twentieth of a processor, unless the console would then see nothing new for
    // longer than this.
    private const int RestShare = 20;
    private static readonly TimeSpan RestMax = TimeSpan.FromSeconds(2);

    private readonly SnapshotWriter _writer = new();
    private readonly TimeProvider _time = services.Streams.Time;
    private readonly ArrayBufferWriter<byte> _answer = new();
    private IEnumerator<ReadOnlyMemory<byte>>? _pieces;
    private TimeSpan _cost;
    private long _ended;
    private long _entry;
    private long _message;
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

        _ended = _time.GetTimestamp();
        _cost += _time.GetElapsedTime(start, _ended);
        return _answer.WrittenMemory;
    }

    private async Task<IEnumerator<ReadOnlyMemory<byte>>> BeginAsync(
        CancellationToken cancellation)
    {
        var rest = _cost * RestShare < RestMax ? _cost * RestShare : RestMax;
        rest -= _time.GetElapsedTime(_ended);
        if (_part > 1 && rest > TimeSpan.Zero)
        {
            await Task.Delay(rest, _time, cancellation);
        }

        var start = _time.GetTimestamp();
        var view = await services.Loop.TakeViewAsync();
        var pieces = _writer.Write(SnapshotOf(view)).GetEnumerator();
        _cost = _time.GetElapsedTime(start);
        return pieces;
    }

    private ClusterSnapshot SnapshotOf(ClusterView view)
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
        _entry = Math.Max(_entry, last - EntriesBehindMax);
        var entries = new JournalEntry[Math.Clamp(last - _entry, 0, EntriesMax)];
        var count = services.Journal.Read(_entry, entries);
        _entry = count > 0 ? entries[count - 1].Sequence : _entry;
        return new(entries, 0, count);
    }

    private List<TrafficRecord> ReadTraffic(TrafficLog traffic)
    {
        var records = new List<TrafficRecord>();
        var bytes = 0L;
        foreach (var record in traffic.Read(_message))
        {
            // At least one record is sent, however large it is.
            bytes += record.Size;
            if (bytes > TrafficBytesMax && records.Count > 0)
            {
                break;
            }

            records.Add(record);
            _message = record.Sequence;
        }

        return records;
    }
}
