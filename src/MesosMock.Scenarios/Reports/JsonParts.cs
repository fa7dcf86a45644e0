using System.Text.Json;
using MesosMock.Server.Control;

namespace MesosMock.Scenarios.Reports;

/// <summary>The parts that the JSON reports have in common.</summary>
internal static class JsonParts
{
    private const int Format = 1;

    /// <summary>Writes a whole report, which begins with its format and the program's version,
    /// and ends with the run's outcome.</summary>
    public static void WriteReport(Stream stream, RunOutcome outcome, Action<Utf8JsonWriter> write)
    {
        using var json = new Utf8JsonWriter(stream, new() { Indented = true });
        json.WriteStartObject();
        json.WriteNumber("format", Format);
        json.WriteString("version", ProgramVersion.Text);
        write(json);
        json.WriteNumber("exit_code", outcome.ExitCode);
        json.WriteString("outcome", outcome.Reason);
        json.WriteEndObject();
    }

    public static void Write(this Utf8JsonWriter json, PrintedCommand command)
    {
        json.WriteString("again", command.Line);
        json.WriteString("console", command.InConsole().Line);
        json.WriteStrings("again_notes", command.Notes);
    }

    /// <summary>Writes what an unclear verdict asks; nothing for any other verdict.</summary>
    public static void WriteQuestion(this Utf8JsonWriter json, Judgement judgement)
    {
        if (judgement is { IsAsked: true, Difference: { } difference })
        {
            json.WriteString("difference", difference.Text);
        }

        if (judgement.Question is { } question)
        {
            json.WriteString("question", question.Text);
            json.WriteString("if_yes", question.Yes.Line);
            json.WriteString("if_no", question.No.Line);
        }
    }

    public static void WriteSeconds(this Utf8JsonWriter json, string name, double seconds) =>
        json.WriteNumber(name, Math.Round(seconds, 3));

    public static void Write(this Utf8JsonWriter json, IEnumerable<Evidence> evidence) =>
        json.WriteObjects("evidence", evidence, entry =>
        {
            json.WriteNumber("seq", entry.Sequence);
            json.WriteString("time", entry.Time);
            json.WriteString("text", entry.Text);
            json.WriteNumber("left_out_before", entry.LeftOut);
        });

    public static void Write(this Utf8JsonWriter json, IEnumerable<ProvenFinding> findings) =>
        json.WriteObjects("findings", findings, proven =>
        {
            var finding = proven.Finding;
            json.WriteString("rule", finding.Rule);
            json.WriteString("severity", Severities.NameOf(finding.Severity));
            json.WriteString("framework", finding.Framework);
            json.WriteString("subject", finding.Subject);
            json.WriteString("message", finding.Message);
            json.WriteString("remedy", finding.Remedy);
            json.WriteNumber("count", finding.Count);
            json.WriteBoolean("ignored", finding.IsIgnored);
            json.Write(proven.Evidence);
        });

    public static void Write(this Utf8JsonWriter json, JobsView? jobs) =>
        JobsJson.Write(jobs, json);

    public static void Write(this Utf8JsonWriter json, Timeline timeline)
    {
        json.WriteStartObject("timeline");
        json.WriteSeconds("seconds", timeline.Seconds);
        json.WriteBoolean("incomplete", timeline.IsIncomplete);
        json.WriteObjects("lanes", timeline.Lanes, lane =>
        {
            json.WriteString("kind", TextTypes.WordOf(lane.Kind));
            json.WriteString("name", lane.Name);
            json.WriteString("work", lane.Work);
            json.WriteString("agent", lane.Agent);
            json.Write("states", lane.Stretches.Select(part => new Moment(part.From, part.State)));
        });
        json.Write("marks", timeline.Marks);
        json.Write("messages", timeline.Messages);
        json.WriteEndObject();
    }

    private static void Write(this Utf8JsonWriter json, string name, IEnumerable<Moment> moments) =>
        json.WriteObjects(name, moments, moment =>
        {
            json.WriteSeconds("at", moment.At);
            json.WriteString("text", moment.Text);
        });
}
