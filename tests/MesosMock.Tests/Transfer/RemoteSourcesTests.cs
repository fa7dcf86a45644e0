namespace MesosMock.Tests.Transfer;

/// <summary>Tests what a console keeps of the journal and the traffic of a remote mock.</summary>
public sealed class RemoteSourcesTests
{
    private static readonly ObservedView View = new TestCluster().Cluster.View;

    [Fact]
    public void A_remote_console_finds_journal_entries_by_sequence_number_despite_gaps()
    {
        var journal = new RemoteJournal();
        journal.Add(Entries(3, 4, 9, 12));
        journal.Add(Entries(9, 12, 13));

        Assert.Equal(13, journal.Last);
        Assert.Equal([9, 12], Numbers(journal, after: 5, limit: 2));
        Assert.Equal([3, 4, 9, 12, 13], Numbers(journal, after: 0, limit: 50));
        Assert.Empty(Numbers(journal, after: 13, limit: 50));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_remote_console_evicts_old_journal_entries_at_its_limit()
    {
        var journal = new RemoteJournal();
        journal.Add(Entries([.. Enumerable.Range(1, RemoteJournal.EntriesMax * 2)]));

        Assert.Equal([RemoteJournal.EntriesMax + 1], Numbers(journal, after: 0, limit: 1));
    }

    [Fact]
    public void A_remote_console_shortens_old_journal_entries_at_its_byte_limit()
    {
        var journal = new RemoteJournal();
        var text = new string('x', (int)(LargeEntries.BytesMax / 2 / sizeof(char)));

        journal.Add([.. Entries(1, 2, 3).Select(entry => entry with { Type = text })]);

        var entries = new JournalEntry[3];
        journal.Read(0, entries);
        var lengths = entries.Select(entry => entry.Type.Length);
        Assert.Equal([81, text.Length, text.Length], lengths);
    }

    [Fact]
    public void A_remote_console_keeps_numbering_traffic_messages_after_the_mock_restarts()
    {
        var traffic = new RemoteTraffic();
        traffic.Add(SnapshotOf(messages: 3, missed: 2));
        traffic.Add(SnapshotOf(messages: 5, missed: 2));
        traffic.BeginRun();
        traffic.Add(SnapshotOf(messages: 2, missed: 1));

        Assert.Equal([6, 7], traffic.Read(0).Select(record => record.Sequence));
        Assert.Equal((6, 3, 7), (traffic.First, traffic.Missed, traffic.Totals.Messages));
    }

    [Fact]
    public void A_remote_console_evicts_old_traffic_messages_at_its_byte_limit()
    {
        var traffic = new RemoteTraffic();
        traffic.Add(SnapshotOf(messages: 5, size: (int)(RemoteTraffic.BytesMax / 3)));

        Assert.Equal([3, 4, 5], traffic.Read(0).Select(record => record.Sequence));
        Assert.Equal(3, traffic.First);
    }

    private static JournalEntry[] Entries(params int[] numbers) =>
        [.. numbers.Select(number => new JournalEntry { Sequence = number, Type = "test" })];

    private static IEnumerable<int> Numbers(IClusterJournal journal, long after, int limit) =>
        journal.Read(after, limit).Select(entry => (int)entry.Sequence);

    private static ClusterSnapshot SnapshotOf(int messages, long missed = 0, int size = 1) => new()
    {
        View = View,
        Totals = new(0, 0, messages),
        TrafficMissed = missed,
        Traffic =
        [
            .. Enumerable.Range(1, messages).Select(number => new TrafficRecord
            {
                Sequence = number,
                Size = size,
                Message = new TrafficMessage.ToScheduler(new()),
            }),
        ],
    };
}
