using System.Buffers;
using System.Globalization;

namespace MesosMock.Server.Control;

/// <summary>
/// The state of a console in another process: which parts of a snapshot, journal entries, calls and
/// events it already has. Lives as long as its connection. Snapshots are only made on request, so a
/// slow console gets fewer.
/// </summary>
internal sealed class ConsoleConnection(
    EndpointServices services, int connectionNumber, bool isOfOwner)
{
    // The size of one part of a large snapshot, which limits the data waiting to be sent.
    private const int AnswerSize = 512 * 1024;

    // A console that is further behind than this misses the oldest entries.
    private const int EntriesBehindMax = 50_000;
    private const int EntriesMax = 4_000;
    private const int TrafficBytesMax = 512 * 1024;

    // The pause between two snapshots limits them to a twentieth of a processor. It is capped, so
    // that the console of a large cluster still gets updates.
    private const int PausePerCost = 20;
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(2);

    private readonly SnapshotWriter _writer = new(isOfOwner ? null : OwnerGuard.TaskSecrets);
    private readonly TimeProvider _time = services.Streams.Time;
    private readonly ArrayBufferWriter<byte> _answer = new();
    private IEnumerator<ReadOnlyMemory<byte>>? _unsentPieces;
    private TimeSpan _snapshotCost;
    private long _lastAnswerAt;
    private long _lastSentEntry;
    private long _lastSentMessage;
    private int _partNumber;

    public bool IsOfOwner => isOfOwner;

    /// <summary>Identifies the last answer: <see cref="SnapshotHeaders.Part"/>.</summary>
    public string Part =>
        string.Create(CultureInfo.InvariantCulture, $"{connectionNumber}.{_partNumber}");

    /// <summary>The next part of a snapshot, or the first one of the next snapshot.</summary>
    public async Task<ReadOnlyMemory<byte>> NextAsync(
        string? described, CancellationToken cancellation)
    {
        _partNumber++;
        _unsentPieces ??= await BeginAsync(described, cancellation);
        var start = _time.GetTimestamp();
        _answer.ResetWrittenCount();
        while (_answer.WrittenCount < AnswerSize)
        {
            if (!_unsentPieces.MoveNext())
            {
                _unsentPieces.Dispose();
                _unsentPieces = null;
                break;
            }

            _answer.Write(_unsentPieces.Current.Span);
        }

        _lastAnswerAt = _time.GetTimestamp();
        _snapshotCost += _time.GetElapsedTime(start, _lastAnswerAt);
        return _answer.WrittenMemory;
    }

    private async Task<IEnumerator<ReadOnlyMemory<byte>>> BeginAsync(
        string? described, CancellationToken cancellation)
    {
        var pause = _snapshotCost * PausePerCost;
        if (pause > PauseMax)
        {
            pause = PauseMax;
        }

        var pauseLeft = pause - _time.GetElapsedTime(_lastAnswerAt);
        var isFirstAnswer = _partNumber <= 1;
        if (!isFirstAnswer && pauseLeft > TimeSpan.Zero)
        {
            await Task.Delay(pauseLeft, _time, cancellation);
        }

        var start = _time.GetTimestamp();
        var view = await services.Loop.TakeConsoleViewAsync(described);
        var pieces = _writer.Write(TakeNextSnapshot(view)).GetEnumerator();
        _snapshotCost = _time.GetElapsedTime(start);
        return pieces;
    }

    private ClusterSnapshot TakeNextSnapshot(ObservedView view)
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
        var newestEntry = services.Journal.Last;
        var isTooFarBehind = newestEntry - _lastSentEntry > EntriesBehindMax;
        if (isTooFarBehind)
        {
            _lastSentEntry = newestEntry - EntriesBehindMax;
        }

        var unsentCount = newestEntry - _lastSentEntry;
        var entries = new JournalEntry[Math.Clamp(unsentCount, 0, EntriesMax)];
        var count = services.Journal.Read(_lastSentEntry, entries);
        if (count > 0)
        {
            _lastSentEntry = entries[count - 1].Sequence;
        }

        if (!isOfOwner)
        {
            entries = Array.ConvertAll(entries, entry => entry.WithoutPrivateParts());
        }

        return new(entries, 0, count);
    }

    private List<TrafficRecord> ReadTraffic(TrafficLog traffic)
    {
        var records = new List<TrafficRecord>();
        var bytes = 0L;
        foreach (var record in traffic.Read(_lastSentMessage))
        {
            // At least one recorded call or event is sent, however large it is.
            bytes += record.CountBytes();
            if (bytes > TrafficBytesMax && records.Count > 0)
            {
                break;
            }

            records.Add(record);
            _lastSentMessage = record.Sequence;
        }

        return records;
    }
}
