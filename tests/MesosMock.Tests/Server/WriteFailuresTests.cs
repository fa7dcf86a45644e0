namespace MesosMock.Tests.Server;

public sealed class WriteFailuresTests
{
    [Fact]
    public void Many_lost_journal_files_push_out_only_their_own_kind()
    {
        var failures = new WriteFailures();
        failures.Add(new(RunFile.Record, "record", "full"));

        for (var i = 0; i <= WriteFailures.JournalFilesMax; i++)
        {
            failures.Add(new(RunFile.Journal, $"journal-{i}", "full"));
        }

        Assert.Equal(WriteFailures.JournalFilesMax + 1, failures.All.Count);
        Assert.Equal(["record", "journal-1"], failures.All.Take(2).Select(one => one.Path));
    }
}
