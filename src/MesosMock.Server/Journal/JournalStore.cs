using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using MesosMock.Client.Files;

namespace MesosMock.Server.Journal;

/// <summary>
/// Keeps the newest entries of the journal for any reader, and writes all entries to a file if one
/// is configured.
/// </summary>
internal sealed class JournalStore : IJournal, IClusterJournal, IDisposable
{
    private static readonly TimeSpan FlushInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly int _entriesMax;
    private readonly Action<WriteFailure> _report;
    private readonly ITimer _flushes;
    private readonly List<JournalEntry> _entries = [];
    private readonly LargeEntries _large;
    private readonly ArrayBufferWriter<byte> _line = new();
    private readonly Utf8JsonWriter _json;

    private LineFile? _file;
    private LineFile? _record;
    private WriteFailure? _recordFailure;
    private bool _isClosed;
    private TaskCompletionSource? _entryAdded;
    private int _oldestIndex;

    /// <summary>Creates a store for journal entries.</summary>
    /// <param name="entriesMax">Entries that are kept; older ones are dropped.</param>
    /// <param name="path">File that entries are appended to; null for none.</param>
    /// <param name="time">Real time.</param>
    /// <param name="report">Gets the failure that ends a file; null for none.</param>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public JournalStore(
        int entriesMax, string? path, TimeProvider time, Action<WriteFailure>? report = null)
    {
        _entriesMax = entriesMax;
        _large = new(_entries, IndexOf);
        _json = new(_line, JournalJson.Options);
        _report = report ?? (_ => { });
        _flushes = time.CreateTimer(_ => Flush(), null, FlushInterval, FlushInterval);
        if (path is null)
        {
            return;
        }

        try
        {
            _file = new LineFile(path, FileMode.Append, _report);
        }
        catch (Exception error) when (error is UnauthorizedAccessException or IOException)
        {
            // Rethrow any file error as the one exception type that the caller reports in one line.
            _flushes.Dispose();
            throw new IOException($"[journal] file {path}: {error.Message}", error);
        }
    }

    /// <summary>The open file of an earlier cluster's journal, in place of a path.</summary>
    public LineFile? InheritedFile
    {
        init => _file ??= value;
    }

    /// <summary>The callback for each new journal entry, called within the cluster loop's turn;
    /// null for none.</summary>
    public Action<JournalEntry>? Watcher { get; set; }

    /// <summary>The sequence number of the newest journal entry; 0 if there is none.</summary>
    public long Last { get; private set; }

    /// <summary>The sequence number of the newest action entry in the journal; 0 if there is
    /// none.</summary>
    public long LastAction { get; private set; }

    public void Add(in JournalEntry entry)
    {
        lock (_lock)
        {
            Last = entry.Sequence;
            if (entry.Kind == JournalKind.Action)
            {
                LastAction = entry.Sequence;
            }

            Keep(entry);
            _large.OnAdded(entry);
            WriteToFiles(entry);
            if (_entryAdded is { } next)
            {
                _entryAdded = null;
                next.SetResult();
            }
        }

        // The entry is stored first, so that a watcher that starts now finds it in the store.
        Watcher?.Invoke(entry);
    }

    public JournalEntry? Find(long sequence)
    {
        lock (_lock)
        {
            return sequence <= Last && IndexOf(sequence) is >= 0 and var index
                ? _entries[index]
                : null;
        }
    }

    public int Read(long after, Span<JournalEntry> entries)
    {
        lock (_lock)
        {
            // Holding the lock blocks new journal entries, so the ring buffer is copied as two
            // slices, not entry by entry.
            var ring = CollectionsMarshal.AsSpan(_entries);
            var olderPart = ring[_oldestIndex..];
            var newerPart = ring[.._oldestIndex];
            var skipped = CountUpTo(after);
            if (skipped >= olderPart.Length)
            {
                var skippedOfNewer = skipped - olderPart.Length;
                return CopyWhatFits(newerPart[skippedOfNewer..], entries);
            }

            var olderCount = CopyWhatFits(olderPart[skipped..], entries);
            var newerCount = CopyWhatFits(newerPart, entries[olderCount..]);
            return olderCount + newerCount;
        }
    }

    /// <summary>Reads entries, oldest first.</summary>
    public IReadOnlyList<JournalEntry> Read(long after, int limit, JournalQuery query)
    {
        var found = new List<JournalEntry>();
        lock (_lock)
        {
            for (var i = CountUpTo(after); i < _entries.Count && found.Count < limit; i++)
            {
                var stored = _entries[(_oldestIndex + i) % _entries.Count];
                var entry = query.HidesPrivateParts ? stored.WithoutPrivateParts() : stored;
                if (query.Matches(entry))
                {
                    found.Add(entry);
                }
            }
        }

        return found;
    }

    /// <summary>Completes when the journal has an entry after the given sequence number.</summary>
    public Task WaitAsync(long after)
    {
        lock (_lock)
        {
            if (Last > after)
            {
                return Task.CompletedTask;
            }

            _entryAdded ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            return _entryAdded.Task;
        }
    }

    /// <summary>Starts a journal recording: writes new entries to another file, too.</summary>
    /// <param name="path">The file; it must not exist.</param>
    /// <returns>False if a record is being written already.</returns>
    /// <exception cref="IOException">The file cannot be created, or the disk is full.</exception>
    public bool TryBeginRecord(string path)
    {
        lock (_lock)
        {
            if (_record is { IsBroken: false })
            {
                return false;
            }

            UserFile.ThrowIfFull(path);

            // The file name may come over the network, so an existing file is never overwritten.
            if (File.Exists(path))
            {
                throw new IOException("the file already exists; name a new one");
            }

            var record = new LineFile(path, FileMode.CreateNew, OnRecordFailed);
            _record?.Dispose();
            _record = record;
            _recordFailure = null;
            return true;
        }
    }

    /// <summary>Ends the journal recording to the additional file.</summary>
    /// <returns>Whether a record was being written.</returns>
    /// <exception cref="IOException">The record could not be written completely.</exception>
    public bool TryEndRecord()
    {
        lock (_lock)
        {
            if (_record is not { } record)
            {
                return false;
            }

            _record = null;
            record.Dispose();
            if (_recordFailure is { } failure)
            {
                throw new IOException(failure.Text);
            }

            return true;
        }
    }

    /// <summary>Stops writing to files, and completes the record.</summary>
    /// <returns>The journal's open file, which the caller now owns; null for none.</returns>
    public LineFile? HandOverFile()
    {
        lock (_lock)
        {
            var file = _file;
            _file = null;
            file?.Flush();
            _record?.Dispose();
            _record = null;
            return file;
        }
    }

    public void Dispose()
    {
        _flushes.Dispose();
        lock (_lock)
        {
            _record?.Dispose();
            _file?.Dispose();
            _json.Dispose();
            _isClosed = true;
        }
    }

    /// <returns>The number of entries that were copied.</returns>
    private static int CopyWhatFits(ReadOnlySpan<JournalEntry> source, Span<JournalEntry> target)
    {
        var count = Math.Min(source.Length, target.Length);
        source[..count].CopyTo(target);
        return count;
    }

    /// <summary>Counts the journal entries in memory up to and including a sequence number.
    /// Sequence numbers have no gaps.</summary>
    private int CountUpTo(long sequence)
    {
        if (_entries.Count == 0)
        {
            return 0;
        }

        var oldest = _entries[_oldestIndex].Sequence;
        var count = sequence - oldest + 1;
        return (int)Math.Clamp(count, 0, _entries.Count);
    }

    /// <returns>-1 if the entry is no longer kept.</returns>
    private int IndexOf(long sequence) =>
        CountUpTo(sequence) is > 0 and var count ? (_oldestIndex + count - 1) % _entries.Count : -1;

    private void Keep(in JournalEntry entry)
    {
        if (_entries.Count < _entriesMax)
        {
            _entries.Add(entry);
        }
        else
        {
            _entries[_oldestIndex] = entry;
            _oldestIndex = (_oldestIndex + 1) % _entriesMax;
        }
    }

    private void WriteToFiles(in JournalEntry entry)
    {
        var hasFile = _file is not null || _record is not null;
        if (_isClosed || !hasFile)
        {
            return;
        }

        _line.ResetWrittenCount();
        _json.Reset(_line);
        JournalJson.Write(entry, _json);
        _json.Flush();
        _file?.WriteLine(_line.WrittenSpan);
        _record?.WriteLine(_line.WrittenSpan);
    }

    private void OnRecordFailed(WriteFailure failure)
    {
        _recordFailure = failure;
        _report(failure);
    }

    private void Flush()
    {
        lock (_lock)
        {
            _file?.Flush();
            _record?.Flush();
        }
    }
}

/// <summary>A filter that selects journal entries.</summary>
/// <param name="Kinds">The kinds of entries; empty for all.</param>
/// <param name="Match">Text in the entry, or a pattern with a star; null for any.</param>
internal sealed record JournalQuery(IReadOnlySet<JournalKind> Kinds, string? Match)
{
    private readonly Glob? _glob = ParseGlob(Match);

    public static JournalQuery All { get; } = new(new HashSet<JournalKind>(), null);

    /// <summary>Whether the reader neither gets nor can search what is for the owner.</summary>
    public bool HidesPrivateParts { get; init; }

    public bool Matches(in JournalEntry entry)
    {
        if (Kinds.Count > 0 && !Kinds.Contains(entry.Kind))
        {
            return false;
        }

        if (Match is null)
        {
            return true;
        }

        if (_glob is { } glob)
        {
            return glob.Matches(entry.Text, ignoreCase: true)
                || glob.Matches(entry.Subject, ignoreCase: true);
        }

        return entry.Text.Contains(Match, StringComparison.OrdinalIgnoreCase);
    }

    /// <returns>Null unless the text has a wildcard.</returns>
    private static Glob? ParseGlob(string? text)
    {
        if (text is null)
        {
            return null;
        }

        var glob = new Glob(text);
        return glob.IsOpen ? glob : null;
    }
}
