using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The options that write report files: <c>--json-file</c>, <c>--junit</c> and
/// <c>--html</c>.</summary>
internal sealed class ReportOptions
{
    private readonly (Option<string?> Option, Action<IReports, Stream> Write)[] _kinds =
    [
        (TextOptions.Create("--json-file", "FILE", "Write a report as JSON.", aliases: "--json"),
            (reports, stream) => reports.WriteJson(stream)),
        (FileOption("--junit", "Write a report as JUnit XML."),
            (reports, stream) => reports.WriteJUnit(stream)),
        (FileOption("--html", "Write a report as one HTML page."),
            (reports, stream) => reports.WriteHtml(stream)),
    ];

    public IEnumerable<Option> Options => _kinds.Select(kind => kind.Option);

    /// <summary>The option <c>--html</c> of a run, which writes no other report.</summary>
    public static Option<string?> CreateForRun() =>
        FileOption("--html", "Write the run's verdicts and failures as one HTML page.");

    /// <summary>Why an option's file cannot take a report; null if no problem is found.</summary>
    public static string? FindProblem(ParseResult line, Option<string?> option)
    {
        if (line.GetValue(option) is not { } path)
        {
            return null;
        }

        // "--junit *.toml" is an easy mistake, which would overwrite a scenario file with the
        // report.
        var problem = path.EndsWith(".toml", StringComparison.OrdinalIgnoreCase)
            ? $"{path} would be replaced by the report; name another file"
            : FindProblem(path);
        return problem is null ? null : $"{option.Name}: {problem}";
    }

    /// <summary>Why a file cannot be written; null if no problem is found.</summary>
    public static string? FindProblem(string path)
    {
        if (string.IsNullOrWhiteSpace(path))
        {
            return "is empty; allowed: the path of a file";
        }

        if (Directory.Exists(path))
        {
            return $"{path} is a directory";
        }

        var folder = Path.GetDirectoryName(Path.GetFullPath(path));
        if (!Directory.Exists(folder))
        {
            return $"{path}: there is no such directory";
        }

        var isStream = UserFile.IsDevice(path) && Path.Exists(path);
        if (isStream || StartChecks.FindFolderProblem(folder) is not { } problem)
        {
            return null;
        }

        return CanWriteInPlace(path) ? null : $"{path}: {problem}";
    }

    public void AddTo(Command command) => command.AddOptions(Options);

    /// <summary>Checks the paths of the report files before the tests run, which may take
    /// long.</summary>
    public IEnumerable<string> FindProblems(ParseResult line)
    {
        var taken = new HashSet<string>();
        foreach (var (option, _) in _kinds)
        {
            if (line.GetValue(option) is not { } path)
            {
                continue;
            }

            if (FindProblem(line, option) is { } problem)
            {
                yield return problem;
            }
            else if (!taken.Add(Path.GetFullPath(path)))
            {
                yield return $"{option.Name}: {path} is for another report";
            }
        }
    }

    /// <returns>Whether all requested reports were written.</returns>
    public bool Write(ParseResult line, IReports reports, TextWriter errors)
    {
        var areWritten = true;
        foreach (var (option, write) in _kinds)
        {
            var path = line.GetValue(option);
            if (path is not null
                && UserFile.WriteReport(path, file => write(reports, file)) is { } problem)
            {
                errors.WriteLine(problem);
                areWritten = false;
            }
        }

        return areWritten;
    }

    /// <summary>Writes the results so far to the report files. A pipe or device gets only the final
    /// report, and only the final write reports errors.</summary>
    public void WriteInterim(ParseResult line, IReports reports)
    {
        foreach (var (option, write) in _kinds)
        {
            if (line.GetValue(option) is { } path && !UserFile.IsDevice(path))
            {
                UserFile.WriteReport(path, file => write(reports, file));
            }
        }
    }

    private static bool CanWriteInPlace(string path)
    {
        try
        {
            File.Open(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite).Dispose();
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The caller reports this file error to the user.
            return false;
        }
    }

    private static Option<string?> FileOption(string name, string description) =>
        TextOptions.Create(name, "FILE", description);
}
