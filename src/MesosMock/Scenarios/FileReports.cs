using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Xml;

namespace MesosMock.Scenarios;

/// <summary>The report of <c>--json</c>.</summary>
internal static class JsonReport
{
    private const int Format = 1;

    /// <param name="stream">Gets the report.</param>
    /// <param name="results">What came of the scenarios.</param>
    /// <param name="again">The words of the command that repeats one.</param>
    public static void Write(
        Stream stream,
        IReadOnlyList<ScenarioResult> results,
        Func<Scenario, IReadOnlyList<string>> again)
    {
        using var json = new Utf8JsonWriter(stream, new() { Indented = true });
        json.WriteStartObject();
        json.WriteNumber("format", Format);
        json.WriteString("version", CommandLineProgram.Version);
        WriteAll(json, "scenarios", results, result =>
        {
            json.WriteString("name", result.Scenario.Name);
            json.WriteString("file", result.Scenario.File);
            json.WriteNumber("seed", result.Scenario.Server.Cluster.Seed);
            json.WriteString("again", TextReport.Join(again(result.Scenario)));
            Write(json, result);
        });
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, ScenarioResult result)
    {
        json.WriteString("verdict", ScenarioResult.WordOf(result.Verdict));
        json.WriteNumber("seconds", Math.Round(result.Duration.TotalSeconds, 3));
        json.WriteString("trouble", result.Trouble);
        Write(json, result.Evidence);
        json.WriteStartObject("framework");
        json.WriteString("name", result.Framework);
        Write(json, "level", result.Level);
        json.WriteString("compared_by", result.Naming);
        Write(json, "exit_code", result.ExitCode);
        Write(json, "output", result.Output);
        json.WriteEndObject();
        WriteAll(json, "steps", result.Steps, step =>
        {
            json.WriteString("step", step.Step.Number);
            json.WriteNumber("line", step.Step.Line);
            json.WriteString("text", step.Text);
            json.WriteString("verdict", ScenarioResult.WordOf(step.Verdict));
            json.WriteNumber("seconds", Math.Round(step.Duration.TotalSeconds, 3));
            json.WriteString("because", step.Because);
            Write(json, "details", step.Details);
            Write(json, step.Evidence);
        });
        WriteAll(json, "findings", result.Findings, finding =>
        {
            json.WriteString("rule", finding.Rule);
            json.WriteString("severity", Severities.NameOf(finding.Severity));
            json.WriteString("framework", finding.Framework);
            json.WriteString("subject", finding.Subject);
            json.WriteString("message", finding.Message);
            json.WriteString("remedy", finding.Remedy);
            json.WriteNumber("count", finding.Count);
            json.WriteBoolean("ignored", finding.IsIgnored);
        });
    }

    private static void Write(Utf8JsonWriter json, IEnumerable<Evidence> evidence) =>
        WriteAll(json, "evidence", evidence, entry =>
        {
            json.WriteNumber("seq", entry.Sequence);
            json.WriteString("time", entry.Time);
            json.WriteString("text", entry.Text);
            json.WriteNumber("left_out_before", entry.LeftOut);
        });

    private static void Write(Utf8JsonWriter json, string name, int? number)
    {
        if (number is { } known)
        {
            json.WriteNumber(name, known);
        }
        else
        {
            json.WriteNull(name);
        }
    }

    private static void Write(Utf8JsonWriter json, string name, IEnumerable<string> texts)
    {
        json.WriteStartArray(name);
        foreach (var text in texts)
        {
            json.WriteStringValue(text);
        }

        json.WriteEndArray();
    }

    private static void WriteAll<T>(
        Utf8JsonWriter json, string name, IEnumerable<T> items, Action<T> write)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            json.WriteStartObject();
            write(item);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}

/// <summary>The report of <c>--junit</c>: a file is a suite, and its claims are the cases.
/// </summary>
internal static class JUnitReport
{
    private const string Failure = "failure";
    private const string Error = "error";
    private const string Skipped = "skipped";

    /// <inheritdoc cref="JsonReport.Write(Stream, IReadOnlyList{ScenarioResult},
    /// Func{Scenario, IReadOnlyList{string}})"/>
    public static void Write(
        Stream stream,
        IReadOnlyList<ScenarioResult> results,
        Func<Scenario, IReadOnlyList<string>> again)
    {
        using var xml = XmlWriter.Create(
            stream, new() { Indent = true, Encoding = new UTF8Encoding(false) });
        Start(xml, "testsuites", ("name", "mesosmock scenario"));
        foreach (var result in results)
        {
            WriteSuite(xml, result, again(result.Scenario));
        }

        xml.WriteEndElement();
    }

    private static void WriteSuite(
        XmlWriter xml, ScenarioResult result, IReadOnlyList<string> again)
    {
        var scenario = result.Scenario;
        Case[] cases = [.. CasesOf(result)];
        Start(
            xml,
            "testsuite",
            ("name", scenario.Name),
            ("tests", $"{cases.Length}"),
            ("failures", $"{cases.Count(one => one.Element == Failure)}"),
            ("errors", $"{cases.Count(one => one.Element == Error)}"),
            (Skipped, $"{cases.Count(one => one.Element == Skipped)}"),
            ("time", Seconds(result.Duration)));
        Start(xml, "properties");
        (string Name, string Value)[] properties =
        [
            ("seed", $"{scenario.Server.Cluster.Seed}"), ("level", $"{result.Level}"),
            ("version", CommandLineProgram.Version),
        ];
        foreach (var (name, value) in properties.Where(one => one.Value.Length > 0))
        {
            Start(xml, "property", ("name", name), ("value", value));
            xml.WriteEndElement();
        }

        xml.WriteEndElement();
        Array.ForEach(cases, one => WriteCase(xml, one, scenario));
        xml.WriteElementString("system-out", Clean(TextReport.End(result, again)));
        xml.WriteEndElement();
    }

    /// <summary>Other steps are cases only where they ended the scenario.</summary>
    private static IEnumerable<Case> CasesOf(ScenarioResult result)
    {
        var steps = result.Steps.Where(step =>
            step.Step.Verb is Verb.Expect or Verb.Never || step.Verdict > Verdict.Pass);
        foreach (var step in steps)
        {
            var element = step.Verdict switch
            {
                Verdict.Pass or Verdict.Weak => null,
                Verdict.Fail => Failure,
                Verdict.Broken => Error,
                _ => Skipped,
            };

            // The name has no values, so that it is the same in each run.
            yield return new(
                $"step {step.Step.Number}: {step.Step.Text}",
                step.Duration,
                element,
                step.Verdict == Verdict.Skipped
                    ? "the scenario ended before"
                    : (step.Verdict == Verdict.Broken ? null : step.Because)
                        ?? string.Join("; ", step.Details),
                step.Verdict > Verdict.Pass ? Clean(TextReport.Explain(result, step)) : "");
        }

        if (result.Trouble is { } trouble && result.Steps.All(one => one.Verdict != Verdict.Broken))
        {
            yield return new("run", result.Duration, Error, trouble, "");
        }
    }

    private static void WriteCase(XmlWriter xml, Case one, Scenario scenario)
    {
        Start(
            xml,
            "testcase",
            ("classname", $"scenario.{scenario.Name}"),
            ("name", one.Name),
            ("time", Seconds(one.Duration)));
        if (one.Element is { } element)
        {
            Start(xml, element, ("message", one.Message));
            xml.WriteString(one.Text);
            xml.WriteEndElement();
        }
        else if (one.Text.Length > 0)
        {
            xml.WriteElementString("system-out", one.Text);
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

    /// <summary>XML has no way to write control characters, U+FFFE or U+FFFF.</summary>
    private static string Clean(IEnumerable<string> lines) =>
        string.Join('\n', lines.Select(SafeText.Of))
            .Replace('\uFFFE', '\uFFFD').Replace('\uFFFF', '\uFFFD');

    private static string Seconds(TimeSpan span) =>
        span.TotalSeconds.ToString("0.000", CultureInfo.InvariantCulture);

    private sealed record Case(
        string Name, TimeSpan Duration, string? Element, string Message, string Text);
}
