using System.Text.Json;
using System.Xml.Linq;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>Tests the scenario reports of a framework whose name has special characters.</summary>
public sealed class ReportTests
{
    private const string Name = "<script>]]>\"\u001b[2J\uFFFF";

    private static readonly PrintedCommand Again =
        new(["mesosmock", "scenario", "run", "a.toml", "--", new('x', 50), "it's", "{url}"], []);

    private readonly ScenarioResult _result;

    public ReportTests()
    {
        var stage = new TestHost("""
            { expect = "event(SUBSCRIBED)" },
            { expect = "call(KILL)", because = "it is to kill" },
            { expect = "call(KILL)", otherwise = "weak" },
            { wait = "call(KILL)" },
            { expect = "call(KILL)" },
            """);
        stage.World.Subscribe(Name);
        stage.Finish();
        _result = stage.Result! with { Output = [Name + new string('y', 500)] };
    }

    [LinuxFact(Linux.Shell)]
    public void The_rerun_command_in_a_scenario_report_escapes_a_newline_in_an_argument() =>
        Assert.Contains(
            @"again: sh -c ""$(printf %b 'a\nb\0047')""",
            TextReport.End(_result, new(["sh", "-c", "a\nb'"], [])));

    [LinuxFact(Linux.Shell)]
    public void The_text_report_of_a_scenario_fits_80_columns_without_control_characters()
    {
        string[] lines = [.. TextReport.End(_result, Again)];

        Assert.All(lines, line => Assert.True(line.Length <= 80 && !line.Any(char.IsControl)));
        Assert.Contains("FAIL     a.toml:3: step 2: expect call(KILL)", lines);
        Assert.Contains("         because: it is to kill", lines);
        Assert.Contains("again: mesosmock scenario run a.toml -- \\", lines);
        Assert.Contains($"   {Again.Words[5]} 'it'\\''s' '{{url}}'", lines);
    }

    [LinuxFact(Linux.Shell)]
    public void Each_scenario_report_has_the_command_to_rerun_it_in_the_console()
    {
        var again = new PrintedCommand(
            ["mesosmock", "scenario", "run", "a b", "--", "env", "--", "{url}"], []);

        var texts = TextsOf(new ScenarioReports([_result], _ => again));

        Assert.All(
            texts.Append(string.Join('\n', TextReport.End(_result, again))),
            text => Assert.Contains("run 'a b' --console -- env -- '{url}'", text));
    }

    [Fact]
    public void The_JSON_scenario_report_has_the_framework_name_unchanged()
    {
        using var stream = new MemoryStream();

        new ScenarioReports([_result], _ => Again).WriteJson(stream);

        var root = JsonDocument.Parse(stream.ToArray()).RootElement;
        var scenario = root.GetProperty("scenarios")[0];
        Assert.Equal(1, root.GetProperty("format").GetInt32());
        Assert.Equal(Name, scenario.GetProperty("framework").GetProperty("name").GetString());
        Assert.Equal("fail", scenario.GetProperty("verdict").GetString());
    }

    [Fact]
    public void The_HTML_scenario_report_has_each_step_and_escapes_the_framework_name()
    {
        using var stream = new MemoryStream();

        new ScenarioReports([_result], _ => Again).WriteHtml(stream);

        var page = System.Text.Encoding.UTF8.GetString(stream.ToArray());
        Assert.Contains("2. expect call(KILL): fail", page);
        Assert.Contains("&lt;script&gt;", page);
        Assert.DoesNotContain("<script", page);
    }

    [Fact]
    public void The_JUnit_scenario_report_has_a_case_for_each_assertion_and_broken_step()
    {
        using var stream = new MemoryStream();

        new ScenarioReports([_result], _ => Again).WriteJUnit(stream);

        stream.Position = 0;
        var suite = XDocument.Load(stream).Root!.Element("testsuite")!;
        Assert.Equal(
            ["", "failure", "system-out", "error", "skipped"],
            suite.Elements("testcase").Select(one => $"{one.Elements().FirstOrDefault()?.Name}"));
        Assert.Equal("1", suite.Attribute("failures")!.Value);
        Assert.Contains("<script>", suite.Element("system-out")!.Value);
    }

    [Fact]
    public void Scenario_files_with_the_same_name_get_different_JUnit_class_names()
    {
        using var stream = new MemoryStream();
        var other = _result with { Scenario = _result.Scenario with { File = "b/a.toml" } };

        new ScenarioReports([_result, other], _ => Again).WriteJUnit(stream);

        stream.Position = 0;
        var cases = XDocument.Load(stream).Descendants("testcase");
        Assert.Equal(2, cases.Select(one => one.Attribute("classname")!.Value).Distinct().Count());
    }

    /// <summary>The unescaped texts of the JSON report, the JUnit file's first failure, and the
    /// HTML report.</summary>
    internal static string[] TextsOf(IReports reports)
    {
        return
        [
            Read(reports.WriteJson).Replace(@"\u0027", "'"),
            XDocument.Parse(Read(reports.WriteJUnit)).Descendants("failure").First().Value,
            System.Net.WebUtility.HtmlDecode(Read(reports.WriteHtml)),
        ];

        static string Read(Action<Stream> write)
        {
            using var stream = new MemoryStream();
            write(stream);
            using var reader = new StreamReader(new MemoryStream(stream.ToArray()));
            return reader.ReadToEnd();
        }
    }
}
