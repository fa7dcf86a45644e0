using System.Text;

namespace MesosMock.CommandLine;

/// <summary>The scenario files of <c>explore</c>. A file is replaced or deleted only if this run
/// wrote it and nobody has changed it.</summary>
/// <param name="folder">The folder, which is created when there is something to write.</param>
/// <param name="errors">Receives a message if a file cannot be written.</param>
internal sealed class FindingFolder(string folder, TextWriter errors)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<int, (string Path, byte[] Content)> _written = [];

    /// <summary>A note about the scenario files of earlier <c>explore</c> runs; no lines without
    /// any.</summary>
    public IEnumerable<string> DescribeOlderFiles()
    {
        var count = Directory.Exists(folder)
            ? Directory.GetFiles(folder, "burst-*.toml", new EnumerationOptions()).Length
            : 0;
        var note = $"{folder} has {Counts.Of(count, "scenario file")} from before this run; "
            + "new findings get other names";
        return count == 0 ? [] : TerminalLines.Wrap("", note);
    }

    /// <returns>The path of the burst's file; null if it cannot be written.</returns>
    public string? Write(int burst, string text)
    {
        var loaded = ScenarioReader.Read($"burst-{burst}", text, ScenarioOverrides.None);
        if (ReadBack.FindProblem(loaded.Problems) is { } cause)
        {
            ReportUnwritten(burst, cause);
            return null;
        }

        lock (_lock)
        {
            try
            {
                var content = Encoding.UTF8.GetBytes(text);
                var path = FindUnchanged(burst);
                if (path is null)
                {
                    path = Create(burst, content);
                }
                else if (!content.SequenceEqual(_written[burst].Content))
                {
                    UserFile.Write(path, OutputKind.Unchanged(_written[burst].Content), content);
                }

                _written[burst] = (path, content);
                return path;
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // The search goes on if a scenario file cannot be written; its summary prints the
                // file's content instead.
                ReportUnwritten(burst, error.Message);
                return null;
            }
        }
    }

    public void Delete(int burst)
    {
        lock (_lock)
        {
            try
            {
                if (_written.TryGetValue(burst, out var file))
                {
                    UserFile.Delete(file.Path, OutputKind.Unchanged(file.Content));
                }
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // A scenario file that cannot be deleted is only reported, since no result of the
                // search depends on that.
                errors.WriteLine(SafeText.Of($"burst-{burst} cannot be deleted: {error.Message}"));
            }
        }
    }

    private string? FindUnchanged(int burst) =>
        _written.TryGetValue(burst, out var file)
        && UserFile.Holds(file.Path, OutputKind.Unchanged(file.Content))
            ? file.Path
            : null;

    private string Create(int burst, byte[] content)
    {
        Directory.CreateDirectory(folder);
        var path = Path.Combine(folder, $"burst-{burst}.toml");
        for (var copy = 2; Path.Exists(path); copy++)
        {
            path = Path.Combine(folder, $"burst-{burst}-{copy}.toml");
        }

        UserFile.Write(path, OutputKind.Empty, content);
        return path;
    }

    private void ReportUnwritten(int burst, string cause)
    {
        lock (_lock)
        {
            errors.WriteLine(SafeText.Of($"burst-{burst} cannot be written: {cause}"));
        }
    }
}
