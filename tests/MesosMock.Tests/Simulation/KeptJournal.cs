namespace MesosMock.Tests.Simulation;

/// <summary>A journal that keeps everything.</summary>
internal sealed class KeptJournal : IJournal, IClusterJournal
{
    /// <summary>The journal's entries, oldest first.</summary>
    public List<JournalEntry> Entries { get; } = [];

    public long Last => Entries.Count > 0 ? Entries[^1].Sequence : 0;

    public void Add(in JournalEntry entry) => Entries.Add(entry);

    public JournalEntry? Find(long sequence)
    {
        var index = Entries.FindLastIndex(entry => entry.Sequence == sequence);
        return index < 0 ? null : Entries[index];
    }

    public int Read(long after, Span<JournalEntry> entries)
    {
        var first = Entries.FindLastIndex(entry => entry.Sequence <= after) + 1;
        var count = Math.Min(entries.Length, Entries.Count - first);
        Entries.GetRange(first, count).CopyTo(entries);
        return count;
    }
}
