using System.Text.Json;
using System.Xml.Linq;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>Reports of a framework with an awkward name.</summary>
public sealed class ReportTests
{
    private const string Name = "<script>]]>\"\u001b[2J\uFFFF";

    private static readonly string[] Again =
        ["mesosmock", "scenario", "run", "a.toml", "--", new('x', 50), "it's", "{url}"];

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
    public void The_line_that_repeats_a_run_keeps_a_line_break() => Assert.Contains(
        @"again: sh -c $'a\u000ab\''", TextReport.End(_result, ["sh", "-c", "a\nb'"]));

    [LinuxFact(Linux.Shell)]
    public void The_terminal_gets_eighty_columns_without_control_characters()
    {
        string[] lines = [.. TextReport.End(_result, Again)];

        Assert.All(lines, line => Assert.True(line.Length <= 80 && !line.Any(char.IsControl)));
        Assert.Contains("FAIL     a.toml:3: step 2: expect call(KILL)", lines);
        Assert.Contains("         because: it is to kill", lines);
        Assert.Contains("again: mesosmock scenario run a.toml -- \\", lines);
        Assert.Contains($"   {Again[5]} 'it'\\''s' '{{url}}'", lines);
    }

    [LinuxFact(Linux.Shell)]
    public void Each_report_has_the_command_for_the_console()
    {
        string[] again = ["mesosmock", "scenario", "run", "a b", "--", "env", "--", "{url}"];

        var texts = TextsOf(new ScenarioReports([_result], _ => again));

        Assert.All(
            texts.Append(string.Join('\n', TextReport.End(_result, again))),
            text => Assert.Contains("run 'a b' --console -- env -- '{url}'", text));
    }

    [Fact]
    public void Json_has_the_name_as_it_was_sent()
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
    public void The_page_has_each_step_and_the_name_as_text()
    {
        using var stream = new MemoryStream();

        new ScenarioReports([_result], _ => Again).WriteHtml(stream);

        var page = System.Text.Encoding.UTF8.GetString(stream.ToArray());
        Assert.Contains("2. expect call(KILL): fail", page);
        Assert.Contains("&lt;script&gt;", page);
        Assert.DoesNotContain("<script", page);
    }

    [Fact]
    public void JUnit_has_a_case_for_each_claim_and_for_what_broke()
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
    public void Files_with_one_name_have_different_names_in_JUnit()
    {
        using var stream = new MemoryStream();
        var other = _result with { Scenario = _result.Scenario with { File = "b/a.toml" } };

        new ScenarioReports([_result, other], _ => Again).WriteJUnit(stream);

        stream.Position = 0;
        var cases = XDocument.Load(stream).Descendants("testcase");
        Assert.Equal(2, cases.Select(one => one.Attribute("classname")!.Value).Distinct().Count());
    }

    /// <summary>The JSON, the first failure of the JUnit file, and the page, without escapes.
    /// </summary>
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
