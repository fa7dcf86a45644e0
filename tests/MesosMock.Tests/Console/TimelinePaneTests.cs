namespace MesosMock.Tests.Console;

/// <summary>How the Timeline pane reads the journal.</summary>
public sealed class TimelinePaneTests : IDisposable
{
    private readonly ShortJournal _journal = new();
    private readonly HeadlessConsole _console = new(120, 35);

    public TimelinePaneTests()
    {
        _console.App.Context.Sources.Journal = _journal;
        _journal.Add(3);
        Update();
        _console.Press("8", "z");
    }

    public void Dispose() => _console.Dispose();

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Entries_that_arrive_while_the_timeline_reads_the_journal_are_shown_once()
    {
        _journal.Add(6);
        _journal.Late = 2;
        Update();
        _journal.Late = 0;
        Update();

        Assert.Single(
            _console.Screen().Split('\n'),
            row => row.Contains("action 8 ", StringComparison.Ordinal));
    }

    [Fact]
    public void A_paused_timeline_counts_newer_rows_and_stays_paused_on_show_all()
    {
        _console.Press("p");
        _journal.Add(2);
        _journal.Add(JournalKind.Call);
        Update();
        Assert.Contains("paused, 2 newer", _console.Screen());

        var screen = _console.Press("a").Screen();

        Assert.Contains("paused, 3 newer", screen);
        Assert.DoesNotContain("action 4 ", screen);
    }

    [Fact]
    public void The_End_key_resumes_a_paused_timeline()
    {
        _console.Press("p");
        _journal.Add(2);
        Update();
        Assert.Contains("paused, 2 newer", _console.Screen());

        _console.Press("End");
        Update();

        Assert.Contains("following", _console.Screen());
        Assert.Contains("action 5 ", _console.Screen());
    }

    private void Update() => _console.App.Update(
        new ObservedCluster(new ClusterOptions(), Instant.Epoch).View);

    /// <summary>A fake journal that keeps five entries, and can add one just after a reader has
    /// asked for the newest entry's number.</summary>
    private sealed class ShortJournal : IClusterJournal
    {
        private const int EntriesMax = 5;

        private readonly List<JournalEntry> _entries = [];

        public int Late { get; set; }

        public long Last => _entries.Count - Late;

        public void Add(int count)
        {
            for (var i = 0; i < count; i++)
            {
                Add(JournalKind.Action);
            }
        }

        public void Add(JournalKind kind) => _entries.Add(new JournalEntry
        {
            Sequence = _entries.Count + 1,
            Kind = kind,
            Type = "x",
            Detail = $"action {_entries.Count + 1} ",
        });

        public int Read(long after, Span<JournalEntry> entries)
        {
            JournalEntry[] read =
            [
                .. _entries.TakeLast(EntriesMax).Where(entry => entry.Sequence > after)
                    .Take(entries.Length),
            ];
            read.CopyTo(entries);
            return read.Length;
        }
    }
}
