using System.Text.Json;

namespace MesosMock.CommandLine;

/// <summary><c>ctl lint</c>: findings and rules as text.</summary>
internal static class CtlLint
{
    public const string Name = "lint";
    public const string Rules = "rules";
    public const string FailOn = "fail-on";

    private const string Indent = "    ";

    public static IEnumerable<string> LinesOf(JsonElement answer)
    {
        if (answer.TryGetProperty(Rules, out var rules))
        {
            return rules.EnumerateArray().SelectMany(LinesOfRule);
        }

        var findings = answer.GetProperty("findings");
        var count = findings.GetArrayLength();
        var dropped = answer.GetProperty("dropped").GetInt64();
        var summary = count == 0 ? "no findings" : Counts.Of(count, "finding");
        if (dropped > 0)
        {
            summary += $"; {dropped} more were not kept";
        }

        return findings.EnumerateArray().SelectMany(LinesOfFinding).Append(summary);
    }

    /// <summary>Whether a lint response has a finding that is not ignored and has at least the
    /// given severity.</summary>
    public static bool Fails(string answer, Severity least)
    {
        using var document = JsonDocument.Parse(answer);
        return document.RootElement.GetProperty("findings").EnumerateArray()
            .Where(finding => !finding.GetProperty("ignored").GetBoolean())
            .Select(finding => Severities.Find(finding.GetProperty("severity").GetString()))
            .Any(severity => severity is not null && severity >= least);
    }

    private static IEnumerable<string> LinesOfRule(JsonElement rule) =>
    [
        $"{rule.GetProperty("rule")} ({rule.GetProperty("severity")})",
        $"{Indent}{rule.GetProperty("fires")}",
    ];

    private static IEnumerable<string> LinesOfFinding(JsonElement finding)
    {
        var count = finding.GetProperty("count").GetInt64();
        var title = $"{finding.GetProperty("severity")} {finding.GetProperty("rule")}";
        var ignored = finding.GetProperty("ignored").GetBoolean() ? " (ignored)" : "";
        var message = ShortId.Shorten($"{finding.GetProperty("message")}");
        var times = count > 1 ? $" ({count} times)" : "";
        yield return $"{title}{ignored}: {message}{times}";
        foreach (var entry in finding.GetProperty("entries").EnumerateArray())
        {
            yield return $"{Indent}{entry.GetProperty("seq"),6}  "
                + $"{entry.GetProperty("time").GetDateTimeOffset():HH:mm:ss.fff}  "
                + $"{entry.GetProperty("kind"),-6}  "
                + ShortId.Shorten($"{entry.GetProperty("text")}");
        }

        yield return $"{Indent}{finding.GetProperty("remedy")}";
        yield return "";
    }
}
