using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>lint</c>, which returns the linter's findings and
/// rules.</summary>
internal sealed class LintHandlers(EndpointServices services)
{
    /// <summary>The response when the linter is off. An empty list of findings would suggest a
    /// flawless framework.</summary>
    public static ControlAnswer Off { get; } = ControlAnswer.Refuse(
        StatusCodes.Status409Conflict, "the linter is switched off: [lint] enabled");

    public static Task<ControlAnswer?> RulesAsync(HttpContext context) =>
        Task.FromResult<ControlAnswer?>(ControlAnswer.Create(WriteRules));

    public async Task<ControlAnswer?> FindingsAsync(HttpContext context)
    {
        if (ReadQuery(RequestQuery.Of(context), out var isWanted) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        var lint = (await services.Loop.TakeViewAsync()).Lint;
        if (!lint.IsEnabled)
        {
            return Off;
        }

        return ControlAnswer.Create(json =>
        {
            json.WriteObjects(
                "findings", lint.Findings.Where(isWanted), finding => Write(finding, json));
            json.WriteNumber("dropped"u8, lint.Dropped);
        });
    }

    private static void WriteRules(Utf8JsonWriter json)
    {
        json.WriteObjects("rules", LintCatalogue.All, rule =>
        {
            json.WriteString("rule"u8, rule.Id);
            json.WriteString("severity"u8, Severities.NameOf(rule.Severity));
            json.WriteString("fires"u8, rule.Fires);
            json.WriteString("spares"u8, rule.Spares);
            json.WriteString("remedy"u8, rule.Remedy);
            json.WriteString("source"u8, rule.Source);
        });
    }

    /// <returns>What is wrong with the query; null if nothing is.</returns>
    private static string? ReadQuery(RequestQuery query, out Func<Finding, bool> isWanted)
    {
        isWanted = _ => false;
        var severity = query["severity"] ?? "hint";
        if (Severities.Find(severity) is not { } severityMin)
        {
            return Severities.Explain(severity);
        }

        if (!long.TryParse(
            query["after"] ?? "0", NumberStyles.None, CultureInfo.InvariantCulture, out var after))
        {
            return "after must be the number of an entry";
        }

        var rule = new Glob(query["rule"] ?? "*");
        if (LintRuleIds.FindProblem(rule.Text) is { } problem)
        {
            return problem;
        }

        var framework = new Glob(query["framework"] ?? "*");
        isWanted = finding => finding.Severity >= severityMin
            && finding.LastEntry >= after
            && rule.Matches(finding.Rule, ignoreCase: true)
            && framework.Matches(finding.Framework);
        return Glob.FindProblem(framework.Text);
    }

    private static void Write(Finding finding, Utf8JsonWriter json)
    {
        json.WriteString("rule"u8, finding.Rule);
        json.WriteString("severity"u8, Severities.NameOf(finding.Severity));
        json.WriteString("framework"u8, finding.Framework);
        json.WriteString("subject"u8, finding.Subject);
        json.WriteString("message"u8, finding.Message);
        json.WriteString("remedy"u8, finding.Remedy);
        json.WriteString("source"u8, finding.Source);
        json.WriteNumber("count"u8, finding.Count);
        json.WriteString("first"u8, JournalJson.TimeOf(finding.First));
        json.WriteString("last"u8, JournalJson.TimeOf(finding.Last));
        json.WriteBoolean("ignored"u8, finding.IsIgnored);
        json.WriteNumbers("evidence", finding.Evidence);
        json.WriteStartArray("entries"u8);
        foreach (var entry in finding.Entries)
        {
            JournalJson.Write(entry, json);
        }

        json.WriteEndArray();
    }
}
