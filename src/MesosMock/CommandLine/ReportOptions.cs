using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary><c>--json</c>, <c>--junit</c> and <c>--html</c>.</summary>
internal sealed class ReportOptions
{
    private readonly (Option<string?> Option, Action<IReports, Stream> Write)[] _kinds =
    [
        (FileOption("--json", "Write a report as JSON."), (all, to) => all.WriteJson(to)),
        (FileOption("--junit", "Write a report as JUnit XML."), (all, to) => all.WriteJUnit(to)),
        (FileOption("--html", "Write a report as one HTML page."), (all, to) => all.WriteHtml(to)),
    ];

    /// <summary>Why a file cannot be written; null if nothing speaks against it.</summary>
    public static string? FindProblem(string path) =>
        string.IsNullOrWhiteSpace(path) ? "is empty; allowed: the path of a file"
        : Directory.Exists(path) ? $"{path} is a directory"
        : !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(path)))
            ? $"{path}: there is no such directory"
        : null;

    /// <returns>Whether the file was written. If not, a line says why.</returns>
    public static bool TryWrite(string path, Action<Stream> write, TextWriter errors)
    {
        try
        {
            using var content = new MemoryStream();
            write(content);
            UserFile.Write(path, content.ToArray());
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The terminal has the report, and the other files may still be written.
            errors.WriteLine(SafeText.Of($"{path}: cannot be written: {error.Message}"));
            return false;
        }
    }

    public void AddTo(Command command) => Array.ForEach(_kinds, kind => command.Add(kind.Option));

    /// <summary>Before the run, which may take long. <c>--json *.toml</c> is an easy slip.
    /// </summary>
    public IEnumerable<string> FindProblems(ParseResult line)
    {
        var taken = new HashSet<string>();
        foreach (var (option, _) in _kinds)
        {
            var problem = line.GetValue(option) is not { } path ? null
                : path.EndsWith(".toml", StringComparison.OrdinalIgnoreCase)
                    ? $"{path} would be replaced by the report; name another file"
                : FindProblem(path)
                    ?? (taken.Add(Path.GetFullPath(path)) ? null : $"{path} is for another report");
            if (problem is not null)
            {
                yield return $"{option.Name}: {problem}";
            }
        }
    }

    /// <returns>Whether all that were asked for are written.</returns>
    public bool Write(ParseResult line, IReports reports, TextWriter errors)
    {
        var areWritten = true;
        foreach (var (option, write) in _kinds)
        {
            areWritten &= line.GetValue(option) is not { } path
                || TryWrite(path, stream => write(reports, stream), errors);
        }

        return areWritten;
    }

    private static Option<string?> FileOption(string name, string description) =>
        TextOptions.Create(name, "FILE", description);
}
