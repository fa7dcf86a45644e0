using System.Globalization;
using System.Text.RegularExpressions;
using Finding = MesosMock.Simulation.Lint.Finding;

namespace MesosMock.Scenarios;

/// <summary>The report for a terminal: 80 columns, no colour, no control character.</summary>
internal static partial class TextReport
{
    private const int Columns = 80;
    private const int WrappedLettersMax = 4000;
    private const int FindingsMax = 10;
    private const string Indent = "         ";

    public static IEnumerable<string> Begin(Scenario scenario) =>
        Wrap("", $"{scenario.Name} ({scenario.File}, seed {scenario.Server.Cluster.Seed})");

    /// <summary>The line of a step as soon as it has a verdict.</summary>
    public static IEnumerable<string> Progress(StepResult step) => Wrap(
        $"  {ScenarioResult.WordOf(step.Verdict),-6} {Watch.Text(step.Duration),8}  ",
        $"{step.Step.Number}. {step.Text}");

    /// <summary>All that is to say at the end of a scenario.</summary>
    /// <param name="result">What came of it.</param>
    /// <param name="again">The words of the command that repeats it.</param>
    public static IEnumerable<string> End(ScenarioResult result, IReadOnlyList<string> again)
    {
        var lines = new List<string>();
        foreach (var step in result.Steps)
        {
            lines.AddRange(step.Verdict > Verdict.Pass
                ? ["", .. Explain(result, step)]
                : step.Details.SelectMany(note => Wrap($"  step {step.Step.Number}: ", note)));
        }

        if (result.Trouble is { } trouble
            && !result.Steps.Any(step => step.Details.Contains(trouble)))
        {
            lines.AddRange(["", .. Wrap("BROKEN   ", trouble), .. Of(result.Evidence)]);
        }

        lines.AddRange(Of(result.Findings));
        if (result.Verdict != Verdict.Pass)
        {
            lines.AddRange([.. OutputOf(result), "", .. Again(again)]);
        }
        else if (result.ExitCode is not (null or 0))
        {
            lines.AddRange(OutputOf(result));
        }

        return [.. lines, "", .. Wrap("", Summarize(result)), ""];
    }

    /// <summary>The last line after several scenarios.</summary>
    public static IEnumerable<string> Total(IReadOnlyList<ScenarioResult> results, int files) =>
        files == 1 ? [] : Wrap("", $"{files} scenarios: " + string.Join(", ", results
            .CountBy(one => one.Verdict)
            .OrderBy(one => one.Key)
            .Select(one => $"{one.Value} {ScenarioResult.WordOf(one.Key)}")
            .Concat(files > results.Count ? [$"{files - results.Count} not run"] : [])));

    /// <summary>Why a step did not pass, with its evidence.</summary>
    public static IEnumerable<string> Explain(ScenarioResult result, StepResult step) =>
    [
        .. Wrap(
            $"{ScenarioResult.WordOf(step.Verdict).ToUpperInvariant(),-9}",
            $"{result.Scenario.File}:{step.Step.Line}: step {step.Step.Number}: {step.Text}"),
        .. step.Because is { } because ? Wrap($"{Indent}because: ", because) : [],
        .. step.Details.SelectMany(detail => Wrap(Indent, detail)),
        .. Of(step.Evidence),
    ];

    /// <summary>Words as one line for a POSIX shell.</summary>
    public static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    private static string Summarize(ScenarioResult result) =>
        $"{result.Scenario.Name}: {ScenarioResult.WordOf(result.Verdict)} after "
        + Watch.Text(result.Duration)
        + (result.Level is { } level
            ? $"; {result.Framework} kept {Counts.Of(level, "task")} running, compared by "
                + result.Naming
            : "");

    private static IEnumerable<string> Of(IEnumerable<Evidence> evidence) =>
        evidence.SelectMany(entry => (string[])
        [
            .. entry.LeftOut > 0 ? [$"{Indent}... {entry.LeftOut} more"] : (string[])[],
            .. Wrap(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{Indent}{entry.Time.ToLocalTime():HH:mm:ss.fff}  "),
                entry.Text),
        ]);

    private static IEnumerable<string> Of(IReadOnlyList<Finding> findings)
    {
        Finding[] counted = [.. findings.Where(finding => !finding.IsIgnored)];
        foreach (var finding in counted.Take(FindingsMax))
        {
            string[] lines =
            [
                "",
                .. Wrap(
                    "lint     ",
                    $"{Severities.NameOf(finding.Severity)} {finding.Rule}: {finding.Message}"
                        + (finding.Count > 1 ? $" ({finding.Count} times)" : "")),
                .. Wrap($"{Indent}remedy: ", finding.Remedy),
            ];
            foreach (var line in lines)
            {
                yield return line;
            }
        }

        if (counted.Length > FindingsMax)
        {
            yield return $"lint     {counted.Length - FindingsMax} more; --json has all";
        }
    }

    private static IEnumerable<string> OutputOf(ScenarioResult result)
    {
        var exit = result.ExitCode is { } code ? $"exited with code {code}" : null;
        return result.Output.Count == 0
            ? exit is null ? [] : ["", $"The framework {exit} and wrote nothing."]
            :
            [
                "",
                $"The framework {(exit is null ? "" : $"{exit}. It ")}wrote last:",
                .. result.Output.SelectMany(line => Wrap("  | ", line).Take(3)),
            ];
    }

    /// <summary>A backslash ends each line but the last, so that it can be pasted.</summary>
    private static List<string> Again(IEnumerable<string> words)
    {
        List<string> lines = ["again:"];
        foreach (var word in words.Select(word => SafeText.Of(Quote(word))))
        {
            if (lines[^1].Length + word.Length + 3 > Columns)
            {
                lines[^1] += " \\";
                lines.Add("  ");
            }

            lines[^1] += $" {word}";
        }

        return lines;
    }

    private static string Quote(string word) =>
        PlainWord().IsMatch(word) ? word
        : word.Any(char.IsControl) ? $"$'{string.Concat(word.Select(Escape))}'"
        : $"'{word.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    private static string Escape(char letter) =>
        letter is '\'' or '\\' ? $"\\{letter}"
        : char.IsControl(letter) ? $"\\u{(int)letter:x4}"
        : $"{letter}";

    /// <summary>Breaks a text at spaces; later lines begin below its first letter.</summary>
    private static IEnumerable<string> Wrap(string start, string text)
    {
        var shown = text.Length > WrappedLettersMax ? $"{text[..WrappedLettersMax]}…" : text;
        var rest = SafeText.Of(shown.Replace('\t', ' '));
        var width = Math.Max(Columns / 4, Columns - start.Length);
        while (rest.Length > width)
        {
            var space = rest.LastIndexOf(' ', width);
            var end = space > 0 ? space : char.IsLowSurrogate(rest[width]) ? width - 1 : width;
            yield return start + rest[..end];
            (start, rest) = (new(' ', start.Length), rest[end..].TrimStart());
        }

        yield return start + rest;
    }

    [GeneratedRegex("""^([A-Za-z0-9_./:=@%+-]|\{[a-z]+\})+\z""")]
    private static partial Regex PlainWord();
}
