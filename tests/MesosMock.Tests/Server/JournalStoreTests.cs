namespace MesosMock.Tests.Server;

/// <summary>Tests how the journal is kept in memory and written to its file.</summary>
public sealed class JournalStoreTests
{
    [Theory]
    [InlineData(0, 10, "3 4 5 6 7")]
    [InlineData(4, 10, "5 6 7")]
    [InlineData(4, 2, "5 6")]
    [InlineData(7, 10, "")]
    [InlineData(99, 10, "")]
    public void The_journal_keeps_only_its_newest_entries_and_returns_them_in_order(
        long after, int limit, string expected)
    {
        using var journal = new JournalStore(5, null, TimeProvider.System);
        Fill(journal, 7);

        var found = journal.Read(after, limit, JournalQuery.All);
        var copied = new JournalEntry[limit];
        var count = journal.Read(after, copied);

        Assert.Equal(expected, string.Join(' ', found.Select(entry => entry.Sequence)));
        Assert.Equal(found, copied[..count]);
        Assert.Equal(7, journal.Last);
    }

    [Fact]
    public void An_entry_is_found_by_its_number_only_while_it_is_kept()
    {
        using var journal = new JournalStore(5, null, TimeProvider.System);
        Fill(journal, 7);

        var found = Enumerable.Range(0, 10).Select(number => journal.Find(number)?.Sequence);

        Assert.Equal([null, null, null, 3, 4, 5, 6, 7, null, null], found);
    }

    [Theory]
    [InlineData(100, 16)]
    [InlineData(10, 10)]
    public void Old_large_entries_are_shortened_when_they_exceed_the_limit_of_bytes(
        int entriesMax, int wholeEntries)
    {
        using var journal = new JournalStore(entriesMax, null, TimeProvider.System);
        var text = new string('x', (int)(LargeEntries.BytesMax / 16 / sizeof(char)));

        for (var number = 1; number <= 40; number++)
        {
            journal.Add(new JournalEntry { Sequence = number, Type = "", Detail = text });
        }

        var entries = journal.Read(0, 100, JournalQuery.All).ToList();
        var details = entries.Select(entry => entry.Detail).ToList();
        Assert.Equal(wholeEntries, entries.Count(entry => !entry.IsShortened));
        Assert.Equal(Math.Min(40, entriesMax), details.Count);
        Assert.All(details.TakeLast(wholeEntries), detail => Assert.Same(text, detail));
        Assert.All(details.SkipLast(wholeEntries), detail => Assert.Equal(81, detail?.Length));
    }

    [Theory]
    [InlineData(10, 3)]
    [InlineData(100, null)]
    public void A_shortened_note_keeps_the_result_of_an_action_with_a_short_line(
        int lineLength, int? rule)
    {
        using var journal = new JournalStore(10, null, TimeProvider.System);
        var line = new string('a', lineLength);
        var text = new string('x', (int)LargeEntries.BytesMax);
        var summary = new ActionSummary(line, text, IsRefusal: false, new() { RuleAdded = 3 });

        journal.Add(new JournalEntry { Sequence = 1, Type = "", Detail = text, Content = summary });
        journal.Add(new JournalEntry { Sequence = 2, Type = "", Detail = text });

        var note = journal.Read(0, 1, JournalQuery.All).Single();
        var kept = ActionSummary.Find(new() { Detail = line }, note);
        Assert.True(note.IsShortened);
        Assert.Equal(rule, kept?.Facts.RuleAdded);
        Assert.InRange(kept?.Text.Length ?? 0, 0, 81);
    }

    [Fact]
    public void Copying_an_empty_journal_yields_no_entries()
    {
        using var journal = new JournalStore(5, null, TimeProvider.System);

        Assert.Equal(0, journal.Read(0, new JournalEntry[3]));
    }

    [Theory]
    [InlineData("note", null, "2 4")]
    [InlineData("note,call", "number 4", "4")]
    [InlineData(null, "*3*", "3")]
    [InlineData(null, "NUMBER 1", "1")]
    public void Journal_entries_are_found_by_kind_and_text(
        string? kinds, string? match, string expected)
    {
        using var journal = new JournalStore(5, null, TimeProvider.System);
        Fill(journal, 4);
        var wanted = kinds?.Split(',')
            .Select(name => Enum.Parse<JournalKind>(name, ignoreCase: true)).ToHashSet();

        var read = journal.Read(0, 10, new JournalQuery(wanted ?? [], match));

        Assert.Equal(expected, string.Join(' ', read.Select(entry => entry.Sequence)));
    }

    [Fact]
    public void An_entry_added_after_the_journal_is_closed_is_not_written_to_its_file()
    {
        using var temporary = new TemporaryFile();
        var path = temporary.Path;
        var journal = new JournalStore(5, path, TimeProvider.System);
        Fill(journal, 2);
        journal.Dispose();

        Fill(journal, 1);

        Assert.Equal(2, File.ReadAllLines(path).Length);
    }

    [Fact]
    public void Every_journal_entry_is_one_line_of_the_journal_file()
    {
        using var temporary = new TemporaryFile();
        var path = temporary.Path;
        using (var journal = new JournalStore(1, path, TimeProvider.System))
        {
            Fill(journal, 3);
        }

        var lines = File.ReadAllLines(path);

        Assert.Equal(3, lines.Length);
        Assert.StartsWith("{\"seq\":1,\"time\":\"1970-01-01T00:00:00.000000Z\"", lines[0]);
        Assert.Contains("\"text\":\"number 2\"", lines[1]);
    }

    [LinuxFact(Linux.Files)]
    public void A_full_disk_is_reported_once_and_the_journal_continues_in_memory()
    {
        var warnings = new List<WriteFailure>();
        using (var journal = new JournalStore(
            5_000, "/dev/full", TimeProvider.System, warnings.Add))
        {
            Fill(journal, 4_000);

            Assert.Equal(4_000, journal.Read(0, 5_000, JournalQuery.All).Count);
        }

        var warning = Assert.Single(warnings);
        Assert.Equal(new(RunFile.Journal, "/dev/full", "No space left on device"), warning);
    }

    [LinuxFact(Linux.Files)]
    public void A_journal_with_few_entries_reports_a_full_disk_when_its_file_is_closed()
    {
        var warnings = new List<WriteFailure>();
        using (var journal = new JournalStore(10, "/dev/full", TimeProvider.System, warnings.Add))
        {
            Fill(journal, 3);
        }

        Assert.Single(warnings);
    }

    [Fact]
    public void A_partial_line_left_in_the_journal_file_by_a_kill_corrupts_no_other_line()
    {
        using var temporary = new TemporaryFile();
        var path = temporary.Path;
        using (var killed = new JournalStore(10, path, TimeProvider.System))
        {
            Fill(killed, 1);
        }

        File.AppendAllText(path, "{\"se");
        using (var journal =
            new JournalStore(10, path, TimeProvider.System, failure => Assert.Fail(failure.Text)))
        {
            Fill(journal, 1);
        }

        var lines = File.ReadAllLines(path);

        Assert.Equal(3, lines.Length);
        Assert.StartsWith("{\"seq\":1,", lines[2], StringComparison.Ordinal);
    }

    [Fact]
    public void The_file_of_an_open_journal_ends_with_a_complete_line()
    {
        using var temporary = new TemporaryFile();
        var path = temporary.Path;
        using var journal = new JournalStore(10, path, TimeProvider.System);
        Fill(journal, 1_000);

        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var reader = new StreamReader(file);
        var text = reader.ReadToEnd();

        Assert.EndsWith("}\n", text, StringComparison.Ordinal);
    }

    private static void Fill(JournalStore journal, int count)
    {
        for (var number = 1; number <= count; number++)
        {
            journal.Add(new()
            {
                Sequence = number,
                Kind = number % 2 == 0 ? JournalKind.Note : JournalKind.Action,
                Type = "test",
                Detail = $"number {number}",
            });
        }
    }
}
