using System.Text.Json;

namespace MesosMock.Server.Control;

/// <summary>The file in which a failed test leaves a cluster's journal. Each write replaces the
/// one before.</summary>
internal sealed class SavedJournal
{
    private const int BatchMax = 1000;

    private readonly Lock _lock = new();
    private string? _path;

    /// <returns>The path of the file, or why it was not written.</returns>
    public string Write(IClusterJournal journal)
    {
        lock (_lock)
        {
            try
            {
                // Only this user can read the folder.
                _path ??= Path.Combine(
                    Directory.CreateTempSubdirectory("mesosmock-test-").FullName, "journal.jsonl");
                using var file = File.Create(_path);
                WriteLines(journal, file);
                return _path;
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // The test's failure matters more than its journal.
                return $"not written: {error.Message}";
            }
        }
    }

    private static void WriteLines(IClusterJournal journal, Stream file)
    {
        using var json = new Utf8JsonWriter(file, JournalJson.Options);
        var last = journal.Last;
        long written = 0;
        while (written < last && journal.Read(written, BatchMax) is [_, ..] entries)
        {
            foreach (var entry in entries)
            {
                JournalJson.Write(entry, json);
                json.Flush();
                json.Reset();
                file.WriteByte((byte)'\n');
            }

            written = entries[^1].Sequence;
        }
    }
}
