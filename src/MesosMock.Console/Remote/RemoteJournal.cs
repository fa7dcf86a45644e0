using System.Runtime.InteropServices;

namespace MesosMock.Console.Remote;

/// <summary>The latest journal entries from a remote mock. Numbers may have gaps, and restart when
/// the mock restarts.</summary>
internal sealed class RemoteJournal : IClusterJournal
{
    public const int EntriesMax = 100_000;

    private readonly Lock _lock = new();
    private readonly List<JournalEntry> _entries = [];
    private readonly LargeEntries _large;

    // The entry with a number is the last one that is not after it.
    public RemoteJournal() => _large = new(_entries, sequence => PlaceAfter(sequence) - 1);

    public long Last { get; private set; }

    /// <summary>Adds journal entries, skipping those already received.</summary>
    public void Add(IReadOnlyList<JournalEntry> entries)
    {
        lock (_lock)
        {
            foreach (var entry in entries)
            {
                if (entry.Sequence > Last)
                {
                    _entries.Add(entry);
                    _large.OnAdded(entry);
                    Last = entry.Sequence;
                }
            }

            // Keeps some extra entries, so that the list is not shifted each time.
            if (_entries.Count > EntriesMax + EntriesMax / 4)
            {
                _entries.RemoveRange(0, _entries.Count - EntriesMax);
            }
        }
    }

    public void Clear()
    {
        lock (_lock)
        {
            _entries.Clear();
            _large.Clear();
            Last = 0;
        }
    }

    public int Read(long after, Span<JournalEntry> entries)
    {
        lock (_lock)
        {
            var rest = CollectionsMarshal.AsSpan(_entries)[PlaceAfter(after)..];
            var count = Math.Min(rest.Length, entries.Length);
            rest[..count].CopyTo(entries);
            return count;
        }
    }

    private int PlaceAfter(long after)
    {
        var low = 0;
        var high = _entries.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (_entries[middle].Sequence > after)
            {
                high = middle;
            }
            else
            {
                low = middle + 1;
            }
        }

        return low;
    }
}
