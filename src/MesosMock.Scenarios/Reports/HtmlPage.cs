using System.Globalization;
using System.Text;

namespace MesosMock.Scenarios.Reports;

/// <summary>A report as one self-contained HTML page, without scripts or external
/// resources.</summary>
internal static class HtmlPage
{
    private const int FindingsMax = 5;
    private const int NotesMax = 100;
    private const int LineLengthMax = 200;

    // How many times more rows and marks the picture of a whole run has than that of one test.
    private const int RoomOfRun = 5;

    /// <param name="stream">Gets the page.</param>
    /// <param name="title">The page's heading.</param>
    /// <param name="summary">The paragraphs below the heading.</param>
    /// <param name="sections">The checks or scenarios.</param>
    /// <param name="run">What belongs to a run as a whole; null for tests that each had their own
    /// cluster.</param>
    public static void Write(
        Stream stream,
        string title,
        IReadOnlyList<string> summary,
        IReadOnlyList<HtmlSection> sections,
        HtmlRun? run = null)
    {
        var html = new HtmlText();
        html.Add($"""
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy"
              content="default-src 'none'; style-src 'unsafe-inline'">
            <title>{title}</title>
            """);
        html.AddMarkup(
            "<style>\n"
            + Encoding.UTF8.GetString(TextFile.ReadEmbedded(typeof(HtmlPage), "report.css"))
            + "</style>");
        html.Add($"<header><h1>{title}</h1>");
        foreach (var paragraph in summary)
        {
            html.Add($"<p>{paragraph}</p>");
        }

        html.AddMarkup("</header><main>");
        WriteTable(html, sections);
        TimelinePicture.WriteLegend(html, hasCalls: run is null);
        if (run is not null)
        {
            Write(html, run);
        }

        foreach (var row in RowsOf(sections))
        {
            WriteSections(html, row);
        }

        html.Add($"</main><footer>mesosmock {ProgramVersion.Text}</footer></html>");
        stream.Write(Encoding.UTF8.GetBytes($"{html}"));
    }

    /// <summary>The rows of the HTML report's table. Checks with the same cause share a
    /// row.</summary>
    private static IEnumerable<(int Index, HtmlSection Item)[]> RowsOf(
        IReadOnlyList<HtmlSection> sections) => sections.Index()
        .GroupBy(section => (section.Item.Group, section.Item.Group is null ? section.Index : 0))
        .Select(row => row.ToArray());

    private static void WriteTable(HtmlText html, IReadOnlyList<HtmlSection> sections)
    {
        html.AddMarkup("<table><thead><tr><th>verdict<th>name<th>what came of it<th>time<tbody>");
        foreach (var row in RowsOf(sections))
        {
            var (index, section) = row[0];
            html.Add($"""
                <tr><td><b class="badge {ToneOf(section.Verdict)}">{section.Word}</b>
                <th><a href="#s{index}">{section.Name}</a>
                """);
            if (section.Group is { } group)
            {
                html.Add($"<td><b>{group.Title}</b><br>{group.Fix}");
                WriteLinks(html, row[1..]);
            }
            else
            {
                html.Add($"<td>{section.Sentence}");
            }

            html.Add($"<td>{Watch.Text(section.Duration)}");
        }

        html.AddMarkup("</table>");
    }

    private static void WriteLinks(HtmlText html, (int Index, HtmlSection Item)[] others)
    {
        if (others.Length > 0)
        {
            html.AddMarkup("<br>The same in");
        }

        foreach (var (index, section) in others)
        {
            var separator = index == others[^1].Index ? "" : ",";
            html.Add($"""<a href="#s{index}">{section.Name}</a>{separator}""");
        }
    }

    private static void Write(HtmlText html, HtmlRun run)
    {
        foreach (var (name, jobs) in run.Jobs)
        {
            html.Add($"<section><h2>{name}</h2>");
            Write(html, jobs, isOpen: true);
            html.AddMarkup("</section>");
        }

        foreach (var (name, timeline) in run.Pictures)
        {
            html.Add($"<section><h2>{name}</h2>");
            new TimelinePicture(html, timeline, RoomOfRun).Write();
            html.AddMarkup("</section>");
        }

        if (run.Findings.Count > 0)
        {
            html.AddMarkup("<section><h2>The linter's findings</h2>");
            WriteFindings(html, run.Findings, countMax: run.Findings.Count);
            html.AddMarkup("</section>");
        }
    }

    private static void Write(HtmlText html, JobsView jobs, bool isOpen)
    {
        var style = jobs.Listed.Any(job => !job.IsWaiting) ? "finding warn" : "quiet";
        html.Add($"""<p class="{style}">{JobsText.Of(jobs)}</p>""");
        WriteLines(html, "Lost and repeated jobs", isOpen, [.. JobsText.List(jobs, ClockOf)]);

        // The evidence beside it has local times, too.
        static string ClockOf(Instant time) => (DateTimeOffset.UnixEpoch + (time - Instant.Epoch))
            .ToLocalTime().ToString("HH:mm:ss.fff", CultureInfo.InvariantCulture);
    }

    private static void WriteSections(HtmlText html, (int Index, HtmlSection Item)[] row)
    {
        Write(html, row[0].Item, row[0].Index);
        if (row.Length == 1)
        {
            return;
        }

        html.Add($"<details><summary>The same in {row.Length - 1} more</summary>");
        foreach (var (index, section) in row[1..])
        {
            Write(html, section, index);
        }

        html.AddMarkup("</details>");
    }

    private static void Write(HtmlText html, HtmlSection section, int index)
    {
        html.Add($"""
            <section id="s{index}">
            <h2>{section.Name} <b class="badge {ToneOf(section.Verdict)}">{section.Word}</b></h2>
            <p class="quiet">{section.Description}</p>
            <p class="sentence">{section.Sentence}</p>
            """);
        if (section.Group is { } group)
        {
            html.Add($"""
                <p class="finding {ToneOf(section.Verdict)}"><b>{group.Title}</b><br>
                {group.Fix}</p>
                """);
        }

        foreach (var note in section.Notes.Take(NotesMax))
        {
            html.Add($"""<p class="quiet">{note}</p>""");
        }

        if (section.Jobs is { } jobs)
        {
            Write(html, jobs, isOpen: section.Verdict != Verdict.Pass);
        }

        new TimelinePicture(html, section.Timeline).Write();
        var findings = section.Findings.Select(proven => proven.Finding);
        WriteFindings(html, [.. findings.Where(finding => !finding.IsIgnored)], FindingsMax);
        var isOpen = section.Verdict is Verdict.Fail or Verdict.Unclear;
        WriteLines(html, "What followed", section.Scenario is not null, section.Steps);
        WriteLines(html, "Evidence", isOpen, [.. section.Evidence.SelectMany(LinesOf)]);
        if (section.Scenario is { } scenario)
        {
            WriteWhole(html, "Output of the framework", string.Join('\n', section.Output));
            Write(html, scenario);
        }
        else
        {
            WriteLines(html, "Last output of the framework", isOpen, section.Output);
        }

        if (section.Again.Words.Count > 0)
        {
            WriteAgain(html, section);
        }

        html.AddMarkup("</section>");
    }

    private static void Write(HtmlText html, HtmlScenario scenario)
    {
        if (scenario.File is not { } file)
        {
            html.Add($"""<p class="quiet">{scenario.Note}</p>""");
            return;
        }

        WriteWhole(html, scenario.Note, file.Text);
        html.AddCommand("Again", file.RunLine);
    }

    private static void WriteWhole(HtmlText html, string title, string text)
    {
        if (text is "")
        {
            return;
        }

        html.Add($"<details open><summary>{title}</summary><pre>");
        foreach (var line in text.TrimEnd().Split('\n'))
        {
            html.AddWhole(line);
            html.AddMarkup("");
        }

        html.AddMarkup("</pre></details>");
    }

    private static void WriteAgain(HtmlText html, HtmlSection section)
    {
        html.AddCommand("Again", section.Again.Line);
        if (section.Verdict is Verdict.Weak or Verdict.Fail or Verdict.Unclear)
        {
            html.AddCommand("In the console", section.Again.InConsole().Line);
        }

        foreach (var note in section.Again.Notes)
        {
            html.Add($"""<p class="quiet">{note}</p>""");
        }
    }

    private static void WriteFindings(HtmlText html, IReadOnlyList<Finding> findings, int countMax)
    {
        foreach (var finding in findings.Take(countMax))
        {
            var times = finding.Count > 1 ? $" ({finding.Count} times)" : "";
            var tone = finding.Severity switch
            {
                Severity.Error => "bad",
                Severity.Warning => "warn",
                _ => "over",
            };
            html.Add($"""
                <p class="finding {tone}">
                <b>{Severities.NameOf(finding.Severity)} {finding.Rule}</b>
                {finding.Message}{times}<br>
                Remedy: {finding.Remedy}</p>
                """);
        }

        if (findings.Count > countMax)
        {
            html.Add($"<p>{findings.Count - countMax} more findings; --json-file has all.</p>");
        }
    }

    private static void WriteLines(
        HtmlText html, string title, bool isOpen, IReadOnlyList<string> lines)
    {
        if (lines.Count == 0)
        {
            return;
        }

        var open = isOpen ? " open" : "";
        html.Add($"<details{open}><summary>{title}</summary><pre>");
        foreach (var line in lines)
        {
            html.Add($"{HtmlText.Cut(line, LineLengthMax)}");
        }

        html.AddMarkup("</pre></details>");
    }

    private static IEnumerable<string> LinesOf(Evidence entry)
    {
        if (entry.LeftOut > 0)
        {
            yield return $"… {entry.LeftOut} more";
        }

        yield return $"{entry.Clock}  {entry.Text}";
    }

    private static string ToneOf(Verdict verdict) => verdict switch
    {
        Verdict.Pass => "good",
        Verdict.Weak or Verdict.Unclear => "warn",
        Verdict.Fail => "bad",
        _ => "over",
    };
}

/// <summary>A failure cause that several checks in the HTML report share.</summary>
internal sealed record HtmlGroup(int Number, string Title, string Remedy)
{
    public string Fix => Remedy is "" ? "" : $"Fix: {Remedy}";
}

/// <summary>The parts of a run's page that belong to no single test.</summary>
/// <param name="Pictures">The timeline of each cluster, with its heading.</param>
/// <param name="Findings">The linter's findings.</param>
internal sealed record HtmlRun(
    IReadOnlyList<(string Name, Timeline Timeline)> Pictures, IReadOnlyList<Finding> Findings)
{
    /// <summary>The account of each cluster that had jobs, with its heading.</summary>
    public IReadOnlyList<(string Name, JobsView Jobs)> Jobs { get; init; } = [];
}

/// <param name="Note">Where to save the file, or why there is none.</param>
/// <param name="File">The scenario that repeats a story; null if none can.</param>
internal sealed record HtmlScenario(string Note, ScenarioText? File);

/// <summary>A check, a scenario or a story in the HTML report.</summary>
/// <param name="Name">The name of the check or scenario.</param>
/// <param name="Verdict">Determines the section's colour.</param>
/// <param name="Word">The verdict as it is shown.</param>
/// <param name="Sentence">The reason for the verdict.</param>
internal sealed record HtmlSection(string Name, Verdict Verdict, string Word, string Sentence)
{
    public string Description { get; init; } = "";

    /// <summary>The failure cause under which this report section is grouped; null for
    /// none.</summary>
    public HtmlGroup? Group { get; init; }

    public TimeSpan Duration { get; init; }

    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>What became of the framework's jobs; null to say nothing of jobs.</summary>
    public JobsView? Jobs { get; init; }

    public Timeline Timeline { get; init; } = Timeline.Empty;

    /// <summary>The steps of a story.</summary>
    public IReadOnlyList<string> Steps { get; init; } = [];

    /// <summary>How to repeat a story that has gone wrong; null for other sections.</summary>
    public HtmlScenario? Scenario { get; init; }

    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    public IReadOnlyList<ProvenFinding> Findings { get; init; } = [];

    /// <summary>The last output lines of the framework's process.</summary>
    public IReadOnlyList<string> Output { get; init; } = [];

    /// <summary>The command that reruns the check or scenario.</summary>
    public PrintedCommand Again { get; init; } = PrintedCommand.None;
}
