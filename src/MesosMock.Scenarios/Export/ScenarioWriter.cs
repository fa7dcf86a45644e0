using System.Globalization;
using System.Text;
using MesosMock.Simulation.State;

namespace MesosMock.Scenarios.Export;

/// <summary>Writes the user's manual actions as a scenario file.</summary>
internal static class ScenarioWriter
{
    /// <summary>A mock that runs the demo framework has a task rule with this selector.</summary>
    public const string DemoBatchTasks = $"task(batch-*,framework={DemoName})";

    private const string DemoName = "demo";
    private const string Within = "60s";
    private const string JobWithin = "5m";
    private const int SeenMax = 8;
    private const string Connected = "count(framework(state=connected)) > 0";
    private const string Duel = "framework.duel";

    // A shorter pause would be rounded to 0s.
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(50);

    // The time that a scenario needs in addition to its pauses.
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(5);

    /// <summary>Writes the text of a scenario file.</summary>
    /// <param name="source">The cluster and its journal.</param>
    /// <returns>The text, or why there is none.</returns>
    public static (ScenarioText? Scenario, string Problem) Write(ScenarioSource source)
    {
        if (source.Story is not { } number)
        {
            return Write(source, new ExportScope(source.Marked, Stories: []), title: null);
        }

        if (source.View.Scheduler?.Played is { } played && played.HasMade(number))
        {
            return (AddHead(played.Body, played.Title, source), Problem: "");
        }

        var story = source.View.Stories.FirstOrDefault(known => known.Sequence == number);
        return story is null
            ? (Scenario: null, Problem: $"there is no story {number}")
            : Write(source, ExportScope.Of(story, source.View), StoryChoice.Of(story).Title);
    }

    /// <summary>The scenario file's seed line. TOML integers are signed, so the seed's highest bit
    /// is dropped.</summary>
    public static string SeedLineOf(ClusterView view) =>
        $"seed = {view.Options.Seed & long.MaxValue}";

    /// <summary>The scenario step that submits work as the exported run did; none without
    /// <c>--work</c>.</summary>
    public static string[] WorkStepOf(ClusterView view) =>
        view.FrameworkFlags?.Work is null ? [] : [Table(("after", "1s"), ("do", Step.Work))];

    /// <summary>A single-line TOML string with no invisible characters.</summary>
    public static string Quote(string text)
    {
        var suitsSingleQuotes = text.Contains('"') && !text.Contains('\'') && Visible(text) == text;
        if (suitsSingleQuotes)
        {
            return $"'{text}'";
        }

        var escaped = text.Replace("\\", "\\\\").Replace("\"", "\\\"");
        return $"\"{Visible(escaped)}\"";
    }

    /// <summary>Escapes line breaks and terminal control characters.</summary>
    public static string Visible(string text) =>
        string.Concat(text.EnumerateRunes().Select(EscapeIfInvisible));

    /// <summary>A duration in seconds, rounded to 0.1 s.</summary>
    public static string Seconds(TimeSpan span) =>
        string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.#}s");

    private static (ScenarioText? Scenario, string Problem) Write(
        ScenarioSource source, ExportScope scope, string? title)
    {
        var view = source.View;
        var run = new PastRun(source.Journal, view);
        var steps = new StepList(run, view, scope);
        var bugs = new SeenBugs(steps, run, view, scope);
        var count = steps.Steps.Count(step => step.Line is not null);
        var isMarked = !scope.IsWholeRun && title is null;
        var testsWithoutAction = bugs.HasAny && scope.IsWholeRun;
        if (count == 0 && !testsWithoutAction)
        {
            return (Scenario: null, Problem: ExplainEmpty(steps, run, isMarked));
        }

        List<string> notes = [.. bugs.Describe(), .. WarningsOf(steps, run, view)];
        var leftOut = scope.CountEarlierLeftOut(view);
        if (leftOut > 0)
        {
            var earlier = Counts.Of(leftOut, "earlier action");
            notes.Add($"It leaves out {earlier}; if it passes with the bug, export all actions.");
            title += $" (without {earlier})";
        }

        string[] lines =
        [
            .. notes.Select(Comment),
            SeedLineOf(view),
            .. TimeoutOf(steps.RealTime + bugs.RealTime),
            "",
            "step = [",
            .. OpeningOf(bugs, run, view).Select(line => $"  {line}"),
            .. StepsOf(steps, bugs, run, view).Select(line => $"  {line}"),
            "]",
            .. ClusterTables.LinesOf(view),
        ];
        var noun = isMarked ? "marked action" : "action";
        var what = count == 0 ? "a run without actions" : Counts.Of(count, noun);
        var body = string.Join('\n', lines) + "\n";
        var text = AddHead(body, title ?? what, source);
        return (text with { LacksMessageChange = steps.LacksMessageChange }, Problem: "");
    }

    private static ScenarioText AddHead(string body, string what, ScenarioSource source)
    {
        var flags = source.View.Options.RunsTasks ? "--run-tasks " : "";
        if (source.View.Options.IgnoresImages)
        {
            flags += "--ignore-images ";
        }

        if (source.View.FrameworkFlags is { } given)
        {
            flags += $"{TerminalLines.Join(given.ToWords())} ";
        }

        var command = source.View.Scheduler?.Command ?? $"{ProgramOf(source.View)} '{{url}}'";
        var runLine = $"mesosmock scenario run {ShellWord(source.Path)} {flags}-- {command}";
        string[] parts =
        [
            "# Exported from the console. To run it ({url} is the address of the mock):",
            Comment($"  {runLine}"),
            body,
        ];
        return new ScenarioText(string.Join('\n', parts), what, runLine) { Body = body };
    }

    private static string ProgramOf(ClusterView view) =>
        IsDemo(view) ? "mesosmock demo-framework" : "YOUR-FRAMEWORK";

    private static bool IsDemo(ClusterView view) =>
        view.Options.TaskRules.Any(rule => rule.Match == DemoBatchTasks)
        && view.Frameworks.All(framework => framework.Info.Name == DemoName);

    /// <summary>Whether task rules, which the scenario file repeats, say how long every task
    /// runs.</summary>
    private static bool HasRunTimesForAll(ClusterView view) =>
        IsDemo(view)
        || view.Options.TaskRules.Any(rule => rule is { Match: "task(*)", RunFor: not null });

    private static string EscapeIfInvisible(Rune rune)
    {
        var isInvisible = Rune.GetUnicodeCategory(rune)
            is UnicodeCategory.Control or UnicodeCategory.Format
            or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;
        if (!isInvisible)
        {
            return $"{rune}";
        }

        return rune.IsBmp ? $"\\u{rune.Value:X4}" : $"\\U{rune.Value:X8}";
    }

    private static string ExplainEmpty(StepList steps, PastRun run, bool isMarked)
    {
        if (steps.Steps is [var first, ..] && first.Notes.Count > 0)
        {
            return $"no step; {first.Notes[0]}";
        }

        if (isMarked)
        {
            return "no marked row is an action; \\ clears the marks";
        }

        return run.HasGaps
            ? "the journal has no action any more; see [journal] keep"
            : "nothing was done or found yet; break something first";
    }

    private static IEnumerable<string> WarningsOf(StepList steps, PastRun run, ClusterView view)
    {
        if (steps.LacksMessageChange)
        {
            yield return "An edit or a drop of a message is left out, so the bug may not show.";
        }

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
        else if (view.DrawnEnds.Any(end => end.Value > 0) && !HasRunTimesForAll(view))
        {
            yield return "Tasks ended by themselves in your run. In a scenario they keep running.";
            yield return "To let them end, add these lines at the end of this file:";
            yield return "  [[cluster.task_rule]]";
            yield return "  match = \"task(*)\"";
            yield return "  run_for = \"5s\"";
        }
    }

    private static IEnumerable<string> TimeoutOf(TimeSpan pauses)
    {
        var needed = pauses + Margin;
        if (needed > ScenarioReader.TimeoutDefault)
        {
            yield return $"timeout = \"{Math.Ceiling(needed.TotalMinutes):0}m\"";
        }
    }

    /// <summary>The scenario expression that holds while the framework is healthy.</summary>
    private static string HealthyExpressionOf(PastRun run, ClusterView view) =>
        run.IsIdle && !IsStated(FrameworkDesign.HealthyKey, view) ? Connected : "steady";

    /// <returns>Null if the file's table <c>[framework]</c> has the limit.</returns>
    private static string? LimitOf(ClusterView view) =>
        IsStated(FrameworkDesign.TimeoutKey, view) ? null : Within;

    private static bool IsStated(string key, ClusterView view) => ChangedKeys.OfRunningCluster(view)
        .Exists(changed => changed.Key == $"{FrameworkDesign.Table}.{key}");

    private static IEnumerable<string> OpeningOf(SeenBugs bugs, PastRun run, ClusterView view)
    {
        if (view.Lint.IsEnabled)
        {
            foreach (var rule in bugs.Rules.Prepend("error"))
            {
                yield return Table(("never", $"lint({rule})"));
            }
        }

        foreach (var line in WorkStepOf(view))
        {
            yield return line;
        }

        if (HealthyExpressionOf(run, view) == Connected)
        {
            yield return Comment("The framework ran no task, so it cannot be steady.");
        }

        // Use "expect" if the framework never became steady: that is its failure, and a "wait" step
        // would report the test itself as broken.
        var verb = bugs.IsFoundAtStart ? "expect" : "wait";
        yield return Table(
            ("after", PauseOf(bugs.FirstPause)),
            (verb, HealthyExpressionOf(run, view)),
            ("within", bugs.IsFoundAtStart ? Within : LimitOf(view)));
    }

    private static IEnumerable<string> StepsOf(
        StepList steps, SeenBugs bugs, PastRun run, ClusterView view)
    {
        var healthy = HealthyExpressionOf(run, view);
        var waited = TimeSpan.Zero;
        Dictionary<WrittenStep, string> ids = [];
        foreach (var step in steps.Steps)
        {
            if (step is { Line: not null, Story.Lapse: { } lapse })
            {
                // Start the "never" step after the pause, since the behaviour that it forbids may
                // be a valid reaction to an earlier step.
                if (PauseOf(step.After - waited) is { } pause)
                {
                    yield return Table(("after", pause), ("wait", Connected));
                    waited = step.After;
                }

                var mistakeAt = step.Action.Entry.Time + lapse.After;
                var nextId = AssignIdToNextStep(mistakeAt, steps, ids);
                yield return Table(("never", lapse.Never), ("until", nextId));
            }

            var lines = LinesOf(step, waited, step.Id ?? ids.GetValueOrDefault(step));
            foreach (var line in step.Notes.Select(Comment).Concat(lines))
            {
                yield return line;
            }

            if (step.Line is not null)
            {
                waited = TimeSpan.Zero;
            }

            if (step.Action.Parsed.AddsFault(Duel))
            {
                healthy = $"fault({Duel})";
                yield return Comment("The framework may leave now, but must not fight for its id.");
            }

            if (bugs.FindUnrecovered(step) is { } problem)
            {
                // Count the whole timeout of the exported "expect" step as time waited, since the
                // step times out while the framework has the bug.
                waited = problem.From + (problem.Length * steps.Speed);
                yield return Comment($"{problem.Text}; delete the next step if that is meant");
                yield return Table(
                    ("after", PauseOf(problem.From)),
                    ("expect", healthy),
                    ("within", Seconds(problem.Length)));
            }
        }

        if (steps.Steps.Any(step => step.Line is not null))
        {
            foreach (var line in ClosingOf(bugs, view, healthy, waited))
            {
                yield return line;
            }
        }
    }

    private static string[] ClosingOf(
        SeenBugs bugs, ClusterView view, string healthy, TimeSpan waited)
    {
        var pause = PauseOf(bugs.LastPause - waited);
        if (bugs.Obstacle is not { } obstacle)
        {
            return [Table(("after", pause), ("expect", healthy), ("within", LimitOf(view)))];
        }

        var cures = string.Join(", ", RemediesOf(obstacle, view).Select(Quote));
        return
        [
            Comment($"unclear without the next step: {obstacle.Text}"),
            $"{{ after = {Quote(pause ?? "0s")}, do = [{cures}] }},",
            Table(("expect", healthy), ("within", LimitOf(view))),
        ];
    }

    /// <summary>
    /// The actions that remove what blocks a framework's recovery. They heal all faults, since
    /// fault numbers may differ in the scenario, and only the first blocker is known.
    /// </summary>
    private static IEnumerable<string> RemediesOf(Doubt obstacle, ClusterView view)
    {
        yield return Doubt.HealAll;
        foreach (var item in view.ActiveChanges)
        {
            var isLastingRatio = item is { Kind: ActiveChangeKind.Ratio, Until: null };
            var isOutOfService = item.Condition
                is AgentCondition.Deactivated or AgentCondition.Draining or AgentCondition.Drained;
            if (isLastingRatio || isOutOfService)
            {
                yield return item.EndLine;
            }
        }

        var gone = view.AllAgents.Count(
            agent => agent.Status is AgentStatus.Gone or AgentStatus.Removed);
        if (obstacle.Kind == DoubtKind.NoRoom && gone > 0)
        {
            yield return $"{Doubt.AddAgent} {gone}";
        }
    }

    /// <summary>Gives an id to the first step after the framework's mistake. The <c>never</c> that
    /// forbids the mistake ends there, since that step may make the behaviour valid.</summary>
    /// <returns>The id; null without such a step.</returns>
    private static string? AssignIdToNextStep(
        Instant mistakeAt, StepList steps, Dictionary<WrittenStep, string> ids)
    {
        var next = steps.Steps.FirstOrDefault(
            step => step.Line is not null && step.Action.Entry.Time > mistakeAt);
        if (next is null)
        {
            return null;
        }

        ids[next] = next.Id ?? $"action-{next.Action.Entry.Sequence}";
        return ids[next];
    }

    /// <param name="step">The step.</param>
    /// <param name="waited">The part of the step's pause that the previous step has already
    /// used.</param>
    /// <param name="id">The step's ID; null for none.</param>
    private static IEnumerable<string> LinesOf(WrittenStep step, TimeSpan waited, string? id)
    {
        if (step.Line is not { } line)
        {
            yield break;
        }

        yield return Table(
            ("after", PauseOf(step.After - waited)),
            ("when", step.When),
            ("within", step is { AwaitsJob: true, When: not null } ? JobWithin : null),
            ("do", line),
            ("down", PauseOf(step.Down) ?? (line == Step.Pause ? "0s" : null)),
            ("id", id));
        if (step.Story is { } story)
        {
            // Leave out the framework's output: it may have secrets, and the scenario file is meant
            // to be committed.
            var ofCluster = story.Steps.Where(seen => seen.Kind != StoryStepKind.Output);
            foreach (var seen in ofCluster.Take(SeenMax))
            {
                yield return Comment($"  +{Seconds(seen.After)} {seen.Text}");
            }

            yield return Comment($"  seen: {story.End}");
        }
    }

    private static string? PauseOf(TimeSpan span) => span >= PauseMin ? Seconds(span) : null;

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
