using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The options that write report files: <c>--json-file</c>, <c>--junit</c> and
/// <c>--html</c>.</summary>
internal sealed class ReportOptions
{
    private readonly Report[] _reports =
    [
        new(
            FileOption("--json-file", "Write a report as JSON."),
            OutputKind.JsonReport,
            (reports, stream) => reports.WriteJson(stream)),
        new(
            FileOption("--junit", "Write a report as JUnit XML."),
            OutputKind.JUnitReport,
            (reports, stream) => reports.WriteJUnit(stream)),
        new(
            FileOption("--html", "Write a report as one HTML page."),
            OutputKind.HtmlReport,
            (reports, stream) => reports.WriteHtml(stream)),
    ];

    public IEnumerable<Option> Options => _reports.Select(report => report.Option);

    /// <summary>The option <c>--html</c> of a run, which writes no other report.</summary>
    public static Option<string?> CreateForRun() =>
        FileOption("--html", "Write the run's verdicts and failures as one HTML page.");

    public void AddTo(Command command) => command.AddOptions(Options);

    /// <summary>Checks and locks the report files, and further outputs of the command.</summary>
    /// <returns>Their problems.</returns>
    public List<string> Lock(ParseResult line, OutputLocks locks, params OutputPath[] others)
    {
        var outputs = _reports.Select(
            one => new OutputPath(one.Option.Name, line.GetValue(one.Option), one.Kind));
        return locks.Take([.. outputs, .. others]);
    }

    /// <summary>Writes the reports of a run that has ended.</summary>
    /// <param name="line">The command line.</param>
    /// <param name="outcome">The run's outcome.</param>
    /// <param name="reportsOf">The reports with an outcome.</param>
    /// <param name="errors">Gets a line for each report that cannot be written.</param>
    /// <returns>The outcome, which is no success without such a report.</returns>
    public RunOutcome Write(
        ParseResult line,
        RunOutcome outcome,
        Func<RunOutcome, IReports> reportsOf,
        TextWriter errors)
    {
        // Pipes come last, since only files can be written again with another outcome.
        var reports = reportsOf(outcome);
        var given = FindGiven(line).OrderBy(one => StreamPaths.IsStream(one.Path));
        foreach (var (report, path) in given)
        {
            if (report.WriteTo(path, reports) is not { } problem)
            {
                continue;
            }

            errors.WriteLine(SafeText.Of(problem));
            if (outcome.IsSuccess)
            {
                outcome = outcome.WithUnwrittenFile();
                reports = reportsOf(outcome);
                WriteInterim(line, reports);
            }
        }

        return outcome;
    }

    /// <summary>Writes the results so far to the report files. A pipe or device gets only the final
    /// report, and only the final write reports errors.</summary>
    public void WriteInterim(ParseResult line, IReports reports)
    {
        var files = FindGiven(line).Where(one => !StreamPaths.IsStream(one.Path));
        foreach (var (report, path) in files)
        {
            report.WriteTo(path, reports);
        }
    }

    private IEnumerable<(Report Report, string Path)> FindGiven(ParseResult line) =>
        from report in _reports
        let path = line.GetValue(report.Option)
        where path is not null
        select (report, path);

    private static Option<string?> FileOption(string name, string description) =>
        TextOptions.Create(name, "FILE", description);

    private sealed record Report(
        Option<string?> Option, OutputKind Kind, Action<IReports, Stream> Write)
    {
        /// <returns>Why the file could not be written; null if it was.</returns>
        public string? WriteTo(string path, IReports reports) =>
            UserFile.WriteReport(path, Kind, file => Write(reports, file));
    }
}
