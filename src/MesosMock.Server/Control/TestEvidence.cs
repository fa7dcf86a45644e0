using System.Text.Json;

namespace MesosMock.Server.Control;

/// <summary>The evidence that a failed test leaves behind. Thread-safe.</summary>
internal sealed class TestEvidence
{
    private const int BatchMax = 1000;

    private readonly Lock _lock = new();
    private string? _path;

    /// <summary>The separate cluster that the last failure report is about; null if it is about the
    /// test's own.</summary>
    public OtherCluster? OtherCluster { get; set; }

    /// <summary>The framework's output lines already shown in the failure report sent for the last
    /// request.</summary>
    public IReadOnlyList<string> ReportedOutput { get; set; } = [];

    /// <summary>Saves the journal to a file; each save replaces the one before.</summary>
    public SavedJournal Save(IClusterJournal journal)
    {
        lock (_lock)
        {
            try
            {
                // The journal is saved in a folder that only the user who runs the mock can read.
                _path ??= Path.Combine(
                    Directory.CreateTempSubdirectory("mesosmock-test-").FullName, "journal.jsonl");
                using var file = File.Create(_path);
                WriteLines(journal, file);
                return new(_path, Problem: null);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // Do not throw: reporting the test's failure matters more than saving its journal.
                return new(Path: null, error.Message);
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

/// <param name="Path">The file; null if it was not written.</param>
/// <param name="Problem">Why the file was not written; null if it was.</param>
internal readonly record struct SavedJournal(string? Path, string? Problem)
{
    public string Text => Path ?? $"not written: {Problem}";
}

/// <summary>The final state of a separate cluster that was started for a <c>grade</c>
/// check.</summary>
internal sealed record OtherCluster(ObservedView View, IClusterJournal Journal);
