using System.Globalization;
using System.Text;
using System.Xml;

namespace MesosMock.Scenarios.Reports;

/// <summary>Writes the XML that CI systems show as test results.</summary>
internal static class JUnitFile
{
    /// <param name="stream">Gets the file.</param>
    /// <param name="command">The command that has run, such as <c>grade</c>.</param>
    /// <param name="suites">At least one.</param>
    /// <param name="outcome">The outcome of the run.</param>
    public static void Write(
        Stream stream, string command, IReadOnlyList<JUnitSuite> suites, RunOutcome outcome)
    {
        // CI systems read only the cases, and skipped ones look like a pass.
        var hasRedCase = suites.SelectMany(suite => suite.Cases)
            .Any(test => test.Outcome is JUnitOutcome.Failure or JUnitOutcome.Error);
        var isShown = hasRedCase && outcome != RunOutcome.Interrupted;
        JUnitCase[] ofRun = outcome.IsSuccess || isShown ? [] : [CaseOf(command, outcome)];
        var last = suites[^1] with { Cases = [.. suites[^1].Cases, .. ofRun] };

        var encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
        var settings = new XmlWriterSettings { Indent = true, Encoding = encoding };
        using var xml = XmlWriter.Create(stream, settings);
        Start(xml, "testsuites", ("name", $"mesosmock {command}"));
        foreach (var suite in suites.SkipLast(1).Append(last))
        {
            Write(xml, suite);
        }

        xml.WriteEndElement();
    }

    private static JUnitCase CaseOf(string command, RunOutcome outcome)
    {
        var (element, type) = outcome.ExitCode switch
        {
            ExitCodes.Refused => (JUnitOutcome.Failure, "fail"),
            ExitCodes.Broken or ExitCodes.NotReachable => (JUnitOutcome.Error, "unclear"),
            ExitCodes.Interrupted => (JUnitOutcome.Error, "interrupted"),
            _ => (JUnitOutcome.Error, "error"),
        };
        return new(command, "run", TimeSpan.Zero, element)
        {
            Type = type,
            Message = outcome.Reason,
        };
    }

    private static void Write(XmlWriter xml, JUnitSuite suite)
    {
        Start(
            xml,
            "testsuite",
            ("name", suite.Name),
            ("tests", $"{suite.Cases.Count}"),
            ("failures", Count(JUnitOutcome.Failure)),
            ("errors", Count(JUnitOutcome.Error)),
            ("skipped", Count(JUnitOutcome.Skipped)),
            ("time", Seconds(suite.Duration)));
        Start(xml, "properties");
        var properties = suite.Properties.Where(pair => pair.Value.Length > 0);
        foreach (var (name, value) in properties.Append(("version", ProgramVersion.Text)))
        {
            Start(xml, "property", ("name", name), ("value", value));
            xml.WriteEndElement();
        }

        xml.WriteEndElement();
        foreach (var test in suite.Cases)
        {
            Write(xml, test);
        }

        xml.WriteElementString("system-out", Clean(suite.Output));
        xml.WriteEndElement();

        string Count(JUnitOutcome outcome) =>
            $"{suite.Cases.Count(test => test.Outcome == outcome)}";
    }

    private static void Write(XmlWriter xml, JUnitCase test)
    {
        Start(
            xml,
            "testcase",
            ("classname", test.ClassName),
            ("name", test.Name),
            ("time", Seconds(test.Duration)));
        if (test.Outcome != JUnitOutcome.Passed)
        {
            Start(xml, TextTypes.WordOf(test.Outcome), ("message", test.Message));
            if (test.Outcome != JUnitOutcome.Skipped)
            {
                xml.WriteAttributeString("type", test.Type);
            }

            xml.WriteString(Clean(test.Lines));
            xml.WriteEndElement();
        }
        else if (test.Lines.Count > 0)
        {
            xml.WriteElementString("system-out", Clean(test.Lines));
        }

        xml.WriteEndElement();
    }

    private static void Start(
        XmlWriter xml, string element, params (string Name, string Value)[] attributes)
    {
        xml.WriteStartElement(element);
        foreach (var (name, value) in attributes)
        {
            xml.WriteAttributeString(name, Clean([value]));
        }
    }

    /// <summary>Cleans text of what XML cannot hold: control characters, U+FFFE and
    /// U+FFFF.</summary>
    private static string Clean(IEnumerable<string> lines) =>
        string.Join('\n', lines.Select(SafeText.Of))
            .Replace('\uFFFE', '\uFFFD').Replace('\uFFFF', '\uFFFD');

    private static string Seconds(TimeSpan span) =>
        span.TotalSeconds.ToString("0.000", CultureInfo.InvariantCulture);
}

/// <param name="Name">The suite's name.</param>
/// <param name="Duration">Real time.</param>
/// <param name="Properties">Properties with an empty value are left out.</param>
/// <param name="Cases">The suite's test cases.</param>
/// <param name="Output">The report for a terminal.</param>
internal sealed record JUnitSuite(
    string Name,
    TimeSpan Duration,
    IReadOnlyList<(string Name, string Value)> Properties,
    IReadOnlyList<JUnitCase> Cases,
    IEnumerable<string> Output);

internal sealed record JUnitCase(
    string ClassName, string Name, TimeSpan Duration, JUnitOutcome Outcome)
{
    /// <summary>The kind of a failure or an error, in one word.</summary>
    public string Type { get; init; } = "";

    /// <summary>Why the test case did not pass, in one line.</summary>
    public string Message { get; init; } = "";

    public IReadOnlyList<string> Lines { get; init; } = [];
}

/// <summary>The outcome of a JUnit test case. All members but the first are names of XML
/// elements.</summary>
internal enum JUnitOutcome
{
    Passed,
    Failure,
    Error,
    Skipped,
}
