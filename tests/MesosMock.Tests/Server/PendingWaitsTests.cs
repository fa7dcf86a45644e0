namespace MesosMock.Tests.Server;

/// <summary>Which journal entries pending waits get to see.</summary>
public sealed class PendingWaitsTests
{
    [Fact]
    public void A_wait_counts_each_journal_entry_once_from_the_given_sequence_number()
    {
        using var journal = new JournalStore(10, null, TimeProvider.System);
        var book = new PendingWaits(journal);
        Kill(journal, 1);
        Kill(journal, 2);

        var now = Wait(book, null);
        var since = Wait(book, 1);
        var all = Wait(book, 0);
        journal.Watcher!(new JournalEntry { Sequence = 2, Kind = JournalKind.Call, Type = "KILL" });
        book.AfterTurn(new TestCluster().Cluster);

        Assert.False(now.Met.IsCompleted);
        Assert.False(since.Met.IsCompleted);
        Assert.True(all.Met.IsCompleted);
        Kill(journal, 3);
        book.AfterTurn(new TestCluster().Cluster);
        Assert.False(now.Met.IsCompleted);
        Assert.True(since.Met.IsCompleted);
    }

    [Fact]
    public void A_wait_from_a_negative_sequence_number_starts_at_the_first_journal_entry()
    {
        using var journal = new JournalStore(10, null, TimeProvider.System);
        var book = new PendingWaits(journal);
        Kill(journal, 1);

        Assert.True(WaitExpression.TryParse("call(KILL) == 1", out var once, out _));
        var wait = book.Add(once!, -1)!;
        book.AfterTurn(new TestCluster().Cluster);

        Assert.True(wait.Met.IsCompleted);
    }

    [Fact]
    public void A_wait_for_an_exact_count_stays_unmet_if_journal_entries_were_evicted()
    {
        using var journal = new JournalStore(2, null, TimeProvider.System);
        var book = new PendingWaits(journal);
        for (var sequence = 1; sequence <= 4; sequence++)
        {
            Kill(journal, sequence);
        }

        Assert.True(WaitExpression.TryParse("call(KILL) == 2", out var all, out _));
        Assert.True(WaitExpression.TryParse("call(KILL) == 2", out var last, out _));
        var (sinceStart, sinceSecond) = (book.Add(all!, 0)!, book.Add(last!, 2)!);
        book.AfterTurn(new TestCluster().Cluster);

        Assert.False(sinceStart.Met.IsCompleted);
        Assert.True(sinceSecond.Met.IsCompleted);
    }

    private static PendingWait Wait(PendingWaits book, long? after)
    {
        Assert.True(WaitExpression.TryParse("call(KILL) >= 2", out var expression, out _));
        return book.Add(expression!, after)!;
    }

    private static void Kill(JournalStore journal, long sequence) => journal.Add(
        new JournalEntry { Sequence = sequence, Kind = JournalKind.Call, Type = "KILL" });
}
