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

    /// <summary>Checks the report files, and further outputs of the command.</summary>
    public IEnumerable<string> FindProblems(ParseResult line, params OutputPath[] others)
    {
        var outputs = _reports.Select(
            one => new OutputPath(one.Option.Name, line.GetValue(one.Option), one.Kind));
        return OutputPath.FindProblems(outputs.Concat(others));
    }

    /// <returns>Whether all requested reports were written.</returns>
    public bool Write(ParseResult line, IReports reports, TextWriter errors)
    {
        var areWritten = true;
        foreach (var (option, kind, write) in _reports)
        {
            var path = line.GetValue(option);
            if (path is not null
                && UserFile.WriteReport(path, kind, file => write(reports, file)) is { } problem)
            {
                errors.WriteLine(SafeText.Of(problem));
                areWritten = false;
            }
        }

        return areWritten;
    }

    /// <summary>Writes the results so far to the report files. A pipe or device gets only the final
    /// report, and only the final write reports errors.</summary>
    public void WriteInterim(ParseResult line, IReports reports)
    {
        foreach (var (option, kind, write) in _reports)
        {
            if (line.GetValue(option) is { } path && !StreamPaths.IsStream(path))
            {
                UserFile.WriteReport(path, kind, file => write(reports, file));
            }
        }
    }

    private static Option<string?> FileOption(string name, string description) =>
        TextOptions.Create(name, "FILE", description);

    private sealed record Report(
        Option<string?> Option, OutputKind Kind, Action<IReports, Stream> Write);
}
