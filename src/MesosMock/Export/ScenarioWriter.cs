using System.Globalization;
using System.Text;

namespace MesosMock.Export;

/// <summary>Writes what was done by hand as a scenario file.</summary>
internal static class ScenarioWriter
{
    private const string Within = "60s";
    private const string Connected = "count(framework(state=connected)) > 0";

    // What a scenario needs besides its pauses.
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(5);

    /// <summary>Writes the text of a file.</summary>
    /// <param name="source">The cluster and its journal.</param>
    /// <param name="rows">The configuration; null if the mock is in another process.</param>
    /// <returns>The text, or why there is none.</returns>
    public static (ScenarioText? Scenario, string Problem) Write(
        ScenarioSource source, IReadOnlyList<ConfigurationRow>? rows)
    {
        var run = new PastRun(source.Journal, source.View);
        var story = new StepList(run, source.View, source.Marked);
        var count = story.Steps.Count(step => step.Line is not null);
        if (count == 0)
        {
            return (null, story.Steps is [{ Notes: [var note, ..] }, ..] ? $"no step; {note}"
                : source.Marked.Count > 0 ? "no marked row is an action; \\ clears the marks"
                : run.HasGaps ? "the journal has no action any more; see [journal] keep"
                : "nothing was done yet; break something first");
        }

        var runLine = $"{CommandLineProgram.Name} scenario run {ShellWord(source.Path)} "
            + "-- YOUR-FRAMEWORK";
        string[] lines =
        [
            "# Exported from the console. To run it ({url} is the address of the mock):",
            Comment($"  {runLine} {{url}}"),
            .. WarningsOf(run, source.View, isRemote: rows is null).Select(Comment),
            $"seed = {source.View.Options.Seed & long.MaxValue}",
            .. TimeoutOf(story),
            "",
            "step = [",
            .. StepsOf(story, run, source.View).Select(line => $"  {line}"),
            "]",
            .. ClusterTables.LinesOf(source.View, rows),
        ];
        var what = Counts.Of(count, source.Marked.Count > 0 ? "marked action" : "action");
        return (new($"{string.Join('\n', lines)}\n", what, runLine), "");
    }

    /// <summary>A TOML string on one line, in which nothing is invisible.</summary>
    public static string Quote(string text) =>
        text.Contains('"') && !text.Contains('\'') && Visible(text) == text
            ? $"'{text}'"
            : $"\"{Visible(text.Replace("\\", "\\\\").Replace("\"", "\\\""))}\"";

    /// <summary>Replaces characters that end a line or steer a terminal by their escapes.</summary>
    public static string Visible(string text) => string.Concat(text.EnumerateRunes().Select(rune =>
        Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control or UnicodeCategory.Format
            or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator
            ? rune.IsBmp ? $"\\u{rune.Value:X4}" : $"\\U{rune.Value:X8}"
            : $"{rune}"));

    /// <summary>A duration in seconds, rounded to 0.1 s.</summary>
    public static string Seconds(TimeSpan span) =>
        string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.#}s");

    private static IEnumerable<string> WarningsOf(PastRun run, ClusterView view, bool isRemote)
    {
        if (run.HasGaps)
        {
            yield return "Older entries of the journal are gone, so actions may be missing.";
        }

        if (view.DrawnEnds.Any(end => end.Value > 0))
        {
            yield return "Tasks ended by themselves. In a scenario they run on, and ratios end";
            yield return "none, unless a [[cluster.task_rule]] gives them a run_for.";
        }

        if (isRemote)
        {
            yield return "The mock ran in another process. Of [lint] ignore, only rules that had";
            yield return "findings are here, and the HTTP settings of [master] are missing.";
        }
    }

    private static IEnumerable<string> TimeoutOf(StepList story) =>
        story.RealTime + Margin is var needed && needed > ScenarioReader.TimeoutDefault
            ? [$"timeout = \"{Math.Ceiling(needed.TotalMinutes):0}m\""]
            : [];

    private static IEnumerable<string> StepsOf(StepList story, PastRun run, ClusterView view)
    {
        var healthy = run.IsIdle ? Connected : "steady";
        if (view.Lint.IsEnabled)
        {
            yield return """{ never = "lint(error)" },""";
        }

        if (run.IsIdle)
        {
            yield return Comment("The framework ran no task, so it cannot be steady.");
        }

        yield return Table(("wait", healthy), ("within", Within));
        foreach (var step in story.Steps)
        {
            foreach (var note in step.Notes)
            {
                yield return Comment(note);
            }

            if (step.Line is { } line)
            {
                yield return Table(
                    ("after", PauseOf(step.After)),
                    ("when", step.When),
                    ("do", line),
                    ("id", step.Id));
            }

            foreach (var seen in step.Seen)
            {
                yield return Comment($"seen: {seen.Text}");
                if (seen.Expression is { } expression)
                {
                    var limit = TimeSpan.FromSeconds(Math.Ceiling(seen.After.TotalSeconds * 2) + 5);
                    yield return Comment(Table(("expect", expression), ("within", Seconds(limit))));
                }
            }
        }

        yield return Table(("after", PauseOf(story.Rest)), ("expect", healthy), ("within", Within));
    }

    private static string? PauseOf(TimeSpan span) =>
        Seconds(span) is not "0s" and var text ? text : null;

    private static string Table(params (string Key, string? Value)[] keys)
    {
        var pairs = from key in keys
                    where key.Value is not null
                    select $"{key.Key} = {Quote(key.Value)}";
        return $"{{ {string.Join(", ", pairs)} }},";
    }

    private static string Comment(string text) => $"# {Visible(text)}";

    private static string ShellWord(string path) =>
        TerminalLines.Join([path.StartsWith('-') ? $"./{path}" : path]);
}
