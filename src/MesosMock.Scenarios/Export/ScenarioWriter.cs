using System.Globalization;
using System.Text;
using MesosMock.Simulation.State;

namespace MesosMock.Scenarios.Export;

/// <summary>Writes what was done by hand as a scenario file.</summary>
internal static class ScenarioWriter
{
    private const string Within = "60s";
    private const int SeenMax = 8;
    private const string Connected = "count(framework(state=connected)) > 0";
    private const string Duel = "framework.duel";

    // What a scenario needs besides its pauses.
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(5);

    /// <summary>Writes the text of a file.</summary>
    /// <param name="source">The cluster and its journal.</param>
    /// <returns>The text, or why there is none.</returns>
    public static (ScenarioText? Scenario, string Problem) Write(ScenarioSource source)
    {
        var (run, view) = (new PastRun(source.Journal, source.View), source.View);
        var steps = new StepList(run, view, source.Marked);
        var bugs = new SeenBugs(steps, run, view, isMarked: source.Marked.Count > 0);
        var count = steps.Steps.Count(step => step.Line is not null);
        if (count == 0 && (source.Marked.Count > 0 || !bugs.HasAny))
        {
            return (null, steps.Steps is [{ Notes: [var note, ..] }, ..] ? $"no step; {note}"
                : source.Marked.Count > 0 ? "no marked row is an action; \\ clears the marks"
                : run.HasGaps ? "the journal has no action any more; see [journal] keep"
                : "nothing was done or found yet; break something first");
        }

        var runLine = $"mesosmock scenario run {ShellWord(source.Path)} "
            + (view.Options.RunsTasks ? "--run-tasks " : "")
            + "-- YOUR-FRAMEWORK '{url}'";
        string[] lines =
        [
            "# Exported from the console. To run it ({url} is the address of the mock):",
            Comment($"  {runLine}"),
            .. bugs.Describe().Concat(WarningsOf(run, view)).Select(Comment),
            $"seed = {view.Options.Seed & long.MaxValue}",
            .. TimeoutOf(steps.RealTime + bugs.RealTime),
            "",
            "step = [",
            .. StepsOf(steps, bugs, run, view).Select(line => $"  {line}"),
            "]",
            .. ClusterTables.LinesOf(view),
        ];
        var what = count == 0 ? "a run without actions"
            : Counts.Of(count, source.Marked.Count > 0 ? "marked action" : "action");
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

    private static IEnumerable<string> WarningsOf(PastRun run, ClusterView view)
    {
        if (run.HasGaps)
        {
            yield return "Older entries of the journal are gone, so actions may be missing.";
        }

        if (view.Options.RunsTasks)
        {
            yield return "This file expects a service. For a batch job, add a table [job] with";
            yield return "finishes = [the names of its tasks], and let the first wait be";
            yield return "count(task(state=RUNNING)) > 0.";
        }
        else if (view.DrawnEnds.Any(end => end.Value > 0))
        {
            yield return "Tasks ended by themselves. In a scenario they run on, and ratios end";
            yield return "none, unless a [[cluster.task_rule]] gives them a run_for.";
        }
    }

    private static IEnumerable<string> TimeoutOf(TimeSpan pauses) =>
        pauses + Margin is var needed && needed > ScenarioReader.TimeoutDefault
            ? [$"timeout = \"{Math.Ceiling(needed.TotalMinutes):0}m\""]
            : [];

    private static IEnumerable<string> StepsOf(
        StepList steps, SeenBugs bugs, PastRun run, ClusterView view)
    {
        var healthy = run.IsIdle ? Connected : "steady";
        foreach (var rule in view.Lint.IsEnabled ? bugs.Rules.Prepend("error") : [])
        {
            yield return Table(("never", $"lint({rule})"));
        }

        if (run.IsIdle)
        {
            yield return Comment("The framework ran no task, so it cannot be steady.");
        }

        // A framework that never got steady has failed; a wait would call the test broken.
        var verb = bugs.IsFoundAtStart ? "expect" : "wait";
        yield return Table(
            ("after", PauseOf(bugs.FirstPause)), (verb, healthy), ("within", Within));
        var waited = TimeSpan.Zero;
        Dictionary<WrittenStep, string> ids = [];
        foreach (var step in steps.Steps)
        {
            if (step is { Line: not null, Story.Lapse: { } lapse })
            {
                yield return Table(("never", lapse.Never), ("until", NameNext(step, steps, ids)));
            }

            var lines = LinesOf(step, waited, step.Id ?? ids.GetValueOrDefault(step));
            foreach (var line in step.Notes.Select(Comment).Concat(lines))
            {
                yield return line;
            }

            waited = step.Line is null ? waited : TimeSpan.Zero;
            if (step.Line?.StartsWith($"fault add {Duel} ", StringComparison.Ordinal) == true)
            {
                healthy = $"fault({Duel})";
                yield return Comment("The framework may leave now, but must not fight for its id.");
            }

            if (bugs.FindUnrecovered(step) is { } trouble)
            {
                // While the bug exists, this expect waits for its whole limit.
                waited = trouble.From + (trouble.Length * steps.Speed);
                yield return Comment($"{trouble.Text}; delete the next step if that is meant");
                yield return Table(
                    ("after", PauseOf(trouble.From)),
                    ("expect", healthy),
                    ("within", Seconds(trouble.Length)));
            }
        }

        if (steps.Steps.Any(step => step.Line is not null))
        {
            var pause = PauseOf(bugs.LastPause - waited);
            if (bugs.Obstacle is { } obstacle)
            {
                yield return Comment($"unclear without the next step: {obstacle.Text}");
                var cures = string.Join(", ", CuresOf(obstacle, view).Select(Quote));
                yield return $"{{ after = {Quote(pause ?? "0s")}, do = [{cures}] }},";
                pause = null;
            }

            yield return Table(("after", pause), ("expect", healthy), ("within", Within));
        }
    }

    /// <summary>The actions that let a framework recover. A fault may have another number next
    /// time, and a doubt names only the first obstacle.</summary>
    private static IEnumerable<string> CuresOf(Doubt obstacle, ClusterView view)
    {
        yield return Doubt.HealAll;
        foreach (var item in view.InForce.Where(item => item
            is { Kind: InForceKind.Ratio, Until: null } or { Condition: AgentCondition.Deactivated }
            or { Condition: AgentCondition.Draining or AgentCondition.Drained }))
        {
            yield return item.EndLine;
        }

        var gone = view.AllAgents.Count(
            agent => agent.Status is AgentStatus.Gone or AgentStatus.Removed);
        if (obstacle.Kind == DoubtKind.NoRoom && gone > 0)
        {
            yield return $"{Doubt.AddAgent} {gone}";
        }
    }

    /// <summary>Names the first step after the lapse of a step, since that may give a reason for
    /// the same; null if there is none.</summary>
    private static string? NameNext(
        WrittenStep step, StepList steps, Dictionary<WrittenStep, string> ids) =>
        steps.Steps.FirstOrDefault(later => later.Line is not null
            && later.Action.Entry.Time > step.Action.Entry.Time + step.Story?.Lapse?.After)
            is { } next
            ? ids[next] = next.Id ?? $"action-{next.Action.Entry.Sequence}"
            : null;

    /// <param name="step">The step.</param>
    /// <param name="waited">The part of its pause that the step before it has taken.</param>
    /// <param name="id">Its name; null for none.</param>
    private static IEnumerable<string> LinesOf(WrittenStep step, TimeSpan waited, string? id)
    {
        if (step.Line is not { } line)
        {
            yield break;
        }

        yield return Table(
            ("after", PauseOf(step.After - waited)),
            ("when", step.When),
            ("do", line),
            ("id", id));
        if (step.Story is { } story)
        {
            foreach (var seen in story.Steps.Take(SeenMax))
            {
                yield return Comment($"  +{Seconds(seen.After)} {seen.Text}");
            }

            yield return Comment($"  seen: {story.End}");
        }
    }

    private static string? PauseOf(TimeSpan span) =>
        span > TimeSpan.Zero && Seconds(span) is not "0s" and var text ? text : null;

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
