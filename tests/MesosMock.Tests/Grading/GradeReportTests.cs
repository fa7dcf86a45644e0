using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>Tests the grade reports and baseline files of a framework whose name has special
/// characters.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class GradeReportTests
{
    private const string Name = "<script>]]>\"\u001b[2J\uFFFF%\n::error::x";

    // One check each that passes, fails, asks, and does not apply.
    private static readonly Lazy<Task<GradeResult>> Mixed = new(async () =>
    {
        var grade = await RunAsync(
            new(Bug.StaysOnItsAgent) { Name = Name, TaskName = Name },
            Only("baseline", "agent-dies", "agent-gone", "kill-lost"));
        var other =
            grade.Checks[3] with { Judgement = Verdicts.NotApplicable, Sentence = "no KILL" };
        return grade with { Checks = [.. grade.Checks.Take(3), other] };
    });

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task The_grade_summary_lists_the_worst_first_with_evidence_and_a_rerun_command()
    {
        string[] lines = [.. GradeText.Summary(await Mixed.Value)];

        Assert.All(lines, line => Assert.True(line.Length <= 80 && !line.Any(char.IsControl)));
        Assert.Matches(
            @"(?s)survived  1 of 3 +1 passed\n  failed    1 +1 lost work\n"
                + @"  unclear   1 +may be a bug or its design\n  unjudged  1 +1 not applicable\n"
                + @"\nLOST .*check  agent-gone: .*TASK_GONE_BY_OPERATOR.*"
                + @"again: mesosmock grade --only agent-gone -- ./flawed\n"
                + @" +console: mesosmock grade --only agent-gone --console -- ./flawed\n"
                + @" +the same in agent-dies \(unclear\).*agent-dies: .*if yes, .*if no, .*"
                + @"not judged: kill-lost \(no KILL\)\n\n# Learned in this run.*\n"
                + @"\[framework]\nkind = .service.\nreplicas = 3$",
            string.Join('\n', lines));
    }

    [Fact]
    public async Task Each_grade_report_has_the_command_to_rerun_a_failed_check_in_the_console()
    {
        var reports = new GradeReports(await Mixed.Value);

        Assert.All(
            ScenarioFiles.ReportTests.TextsOf(reports).Append(reports.Annotations().First()),
            text => Assert.Contains("grade --only agent-gone --console -- ./flawed", text));
    }

    [Fact]
    public async Task Each_grade_report_says_what_its_command_lacks()
    {
        var grade = await Mixed.Value;

        var reports = new GradeReports(grade with { Again = _ => new(["a"], ["First export DB"]) });

        Assert.All(
            ScenarioFiles.ReportTests.TextsOf(reports).Append(reports.Annotations().First()),
            text => Assert.Contains("First export DB", text));
    }

    [Fact]
    public async Task The_JSON_grade_report_has_the_unchanged_framework_name_and_the_timeline()
    {
        var reports = new GradeReports(await Mixed.Value);

        var root = JsonDocument.Parse(TextOf(reports.WriteJson)).RootElement;

        var check = root.GetProperty("checks")[2];
        Assert.Equal(Name, root.GetProperty("framework").GetProperty("name").GetString());
        Assert.Equal("fail lost", $"{check.GetProperty("verdict")} {check.GetProperty("damage")}");
        Assert.Contains("TASK_GONE_BY_OPERATOR", check.GetProperty("timeline").GetRawText());
    }

    [Theory]
    [InlineData(false, false, "", "error failure skipped")]
    [InlineData(true, false, "", "system-out failure skipped")]
    [InlineData(true, true, "", "failure failure skipped")]
    [InlineData(true, false, "[agent-gone]\nverdict = 'lost'", "system-out skipped skipped")]
    public async Task The_JUnit_grade_report_has_a_test_case_for_each_check(
        bool isWeak, bool isStrict, string known, string expected)
    {
        var mixed = await Mixed.Value;
        var grade = mixed with
        {
            Checks = [.. mixed.Checks.Select(check =>
                isWeak && check.IsAsked ? check with { Judgement = new(Verdict.Weak) } : check)],
            FailOn = isStrict ? Verdict.Weak : Verdict.Fail,
            Baseline = Read(known),
        };

        var report = XDocument.Parse(TextOf(new GradeReports(grade).WriteJUnit));

        XElement[] cases = [.. report.Descendants("testcase")];
        Assert.Equal(expected, string.Join(' ', cases.Elements().Select(one => one.Name)));
        Assert.Equal("grade.agent", cases[2].Attribute("classname")!.Value);
    }

    [Fact]
    public async Task The_HTML_grade_report_has_no_script_control_character_or_external_link()
    {
        var page = TextOf(new GradeReports(await Mixed.Value).WriteHtml);

        Assert.Contains("&lt;script&gt;", page);
        Assert.DoesNotMatch("""<script|\e|src=|href="[^#]|url\([^#]|@import|https?:""", page);
        Assert.Equal(4, Regex.Count(page, "The timeline as text"));
    }

    [Fact]
    public async Task The_evidence_and_red_bars_of_a_grade_report_show_the_tasks_that_run_twice()
    {
        var grade = await RunAsync(new(Bug.KeepsReplacedTasks), Only("agent-returns"));

        var evidence = string.Join(' ', GradeText.Evidence(grade.Checks[0]));
        var page = TextOf(new GradeReports(grade).WriteHtml);

        Assert.Matches("agents partition .* work-0.1 TASK_RUNNING +REASON_AGENT_REREG", evidence);
        Assert.Equal(2, Regex.Count(page, "class=\"damage\"[^>]*><title>work-0"));
    }

    [Fact]
    public async Task The_HTML_grade_report_always_stays_below_55_kilobytes_per_check()
    {
        var grade = await Mixed.Value;
        var text = new string('x', 5000);
        Moment[] moments = [.. Enumerable.Range(0, 1000).Select(at => new Moment(at, text))];
        Lane[] lanes =
        [
            .. Enumerable.Range(0, 500).Select(number => new Lane(
                (LaneKind)Math.Min(2, (number + 99) / 100), $"{number}{text}", $"{number}{text}")),
        ];
        Array.ForEach(lanes, lane => lane.Stretches.AddRange(Enumerable.Range(0, 200)
            .Select(at => new Stretch(at * 80, (Phase)(at % 3), "TASK_UNREACHABLE"))));
        var flood = grade.Checks[2] with
        {
            Timeline = new(1000, lanes, moments, moments, IsIncomplete: true),
            Evidence = [.. moments.Take(20).Select(one => new Evidence(1, default, text, 1))],
            Output = [.. moments.Take(20).Select(one => text)],
        };
        grade = grade with
        {
            Checks = [.. CheckCatalogue.All.Select(one => flood with { Check = one })],
        };

        var page = TextOf(new GradeReports(grade).WriteHtml);

        Assert.InRange(Encoding.UTF8.GetByteCount(page), 100_000, 55_000 * grade.Checks.Count);
    }

    [Fact]
    public async Task Grade_writes_nine_GitHub_annotations_of_a_kind_and_counts_the_rest()
    {
        var grade = await Mixed.Value;
        var failed = grade.Checks[2] with { Sentence = Name };
        var weak = grade.Checks[1] with { Judgement = new(Verdict.Weak) };
        grade = grade with { Checks = [weak, .. Enumerable.Repeat(failed, 12)] };

        string[] lines = [.. new GradeReports(grade).Annotations()];

        Assert.Equal(11, lines.Length);
        Assert.Matches(@"^::error title=agent-gone lost::<script>\P{Cc}*%25\P{Cc}*$", lines[0]);
        Assert.Equal("::error title=mesosmock grade::3 more in the log", lines[9]);
        Assert.StartsWith("::warning title=agent-dies weak::", lines[10]);
    }

    [Theory]
    [InlineData("lost", 0)]
    [InlineData("dead", 0)]
    [InlineData("fail", 0)]
    [InlineData("twice", 1)]
    [InlineData("weak", 1)]
    [InlineData("unclear", 1)]
    public async Task A_baseline_file_excuses_a_known_failure_but_not_a_worse_one(
        string word, int exitCode)
    {
        var known = $"agent-dies.verdict = 'weak'\nagent-gone.verdict = '{word}'";

        var grade = await Mixed.Value with { Baseline = Read(known) };

        Assert.Equal(exitCode, grade.Outcome.ExitCode);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Rewriting_a_baseline_file_keeps_its_notes_and_entries_for_skipped_checks()
    {
        var grade = await Mixed.Value with
        {
            Baseline = Read("""
                baseline.verdict = "wrong"
                takeover.verdict = "wrong"
                agent-gone = { verdict = "twice", because = "see \"{ticket}\"\nno. 7" }
                """),
        };

        var written = Read(grade.Baseline.After(grade).WriteInto(""));

        Assert.Contains(GradeText.Rest(grade), line => line.EndsWith("failures: baseline"));
        Assert.Equal(["agent-dies", "agent-gone", "takeover"], written.Entries.Keys);
        Assert.Equal(new("lost", "see \"{ticket}\"\nno. 7"), written.Entries["agent-gone"]);
    }

    [Fact]
    public void All_errors_in_a_baseline_file_are_reported_with_their_lines()
    {
        using var file = new TemporaryFile(
            "[agent-gon]\nverdict = 'lost'\n[baseline]\nverdict = 'lots'\nbecause = 1\n[takeover]");
        var problems = new List<string>();

        Baseline.Load(file.Path, problems);

        Assert.Collection(
            problems.Select(line => line[file.Path.Length..]),
            line => Assert.Matches("^:1: .* did you mean .agent-gone", line),
            line => Assert.StartsWith(":4: baseline: verdict: ", line),
            line => Assert.Equal(":5: baseline: because is an integer; allowed: a text", line),
            line => Assert.StartsWith(":6: takeover: verdict is missing", line));
    }

    [Fact]
    public void Grade_writes_the_output_of_the_framework_to_one_log_file_per_check()
    {
        using var folder = new TemporaryFolder();
        const string Head = OutputKind.FrameworkLogHead;
        File.WriteAllText(folder.PathOf("baseline.log"), $"{Head}of an earlier run");
        var logs = new FrameworkLogs(folder.Path, TextWriter.Null);
        var baseline = logs.Open("baseline");
        var failed = logs.Open("task-failed");

        failed(new('b', FrameworkLogs.BytesMax + 1));
        baseline("a");
        failed("c");

        Assert.Equal($"{Head}a", File.ReadAllText(folder.PathOf("baseline.log")));
        Assert.Equal($"{Head}a", File.ReadAllText(folder.PathOf("peace.log")));
        Assert.EndsWith("left out\n", File.ReadAllText(folder.PathOf("task-failed.log")));
    }

    private static Baseline Read(string text)
    {
        using var file = new TemporaryFile(text);
        var problems = new List<string>();
        var baseline = Baseline.Load(file.Path, problems);
        Assert.Empty(problems);
        return baseline;
    }

    private static string TextOf(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);
        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
