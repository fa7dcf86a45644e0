using System.Globalization;
using System.Text;

namespace MesosMock.Scenarios.Export;

/// <summary>Writes the user's manual actions as a scenario file.</summary>
internal static class ScenarioWriter
{
    // The time that a scenario needs in addition to its pauses.
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(5);

    /// <summary>Writes the text of a scenario file.</summary>
    /// <param name="source">The cluster, and what to export of it.</param>
    /// <returns>The text, or why there is none.</returns>
    public static (ScenarioText? Scenario, string Problem) Write(ScenarioSource source)
    {
        if (source.Rehearsal is { } rehearsal)
        {
            return TalkWriter.Write(source, rehearsal);
        }

        if (source.Story is not { } number)
        {
            return Write(source, ExportScope.Of(source.Marked, source.View), title: null);
        }

        if (source.View.Played is { } played && played.HasMade(number))
        {
            if (TestedChoice.Of(source.View, number).Refusal is { } refusal)
            {
                return (Scenario: null, Problem: refusal);
            }

            var body = WithChanges(played.Body, source.View.Options.Changes);
            var text = new ScenarioText(body, played.Title, RunLine: "")
            {
                IsAboutWeakness = played.IsAboutWeakness,
                Duration = played.Duration,
                Framework = played.Framework,
            };
            return ReadBack.FindProblem(Read(source, body).Problems) is { } cause
                ? Refuse(cause)
                : (AddHead(text, source), Problem: "");
        }

        var story = source.View.Stories.FirstOrDefault(known => known.Sequence == number);
        return story is null
            ? (Scenario: null, Problem: $"there is no story {number}")
            : Write(source, ExportScope.Of(story, source.View), StoryChoice.Of(story).Title);
    }

    /// <param name="cause">What <see cref="ReadBack"/> has found.</param>
    public static (ScenarioText? Scenario, string Problem) Refuse(string cause) =>
        (Scenario: null, Problem: $"this cannot be exported: {cause}");

    /// <summary>The scenario file's seed line. TOML integers are signed, so the seed's highest bit
    /// is dropped.</summary>
    public static string SeedLineOf(ObservedView view) =>
        $"seed = {view.Options.Seed & long.MaxValue}";

    /// <summary>The line that names the framework under test; none for null.</summary>
    public static string[] NameLineOf(string? framework) =>
        framework is null ? [] : [$"{ScenarioReader.FrameworkNameKey} = {Quote(framework)}"];

    public static string Comment(string text) => $"# {Visible(text)}";

    /// <summary>How much real time the seed needs to repeat a failure; zero for none.</summary>
    public static TimeSpan TimeUntil(StoryHit? hit, ObservedView view) =>
        hit is null ? TimeSpan.Zero : (hit.Time - view.StartedAt) / view.Options.Speed;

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
        if (scope.Tested.Refusal is { } refusal)
        {
            return (Scenario: null, Problem: refusal);
        }

        var view = source.View;
        var run = new PastRun(view);
        var start = new StartState(scope, view);
        var repeated = new RepeatedFailures(scope, start, run, view);
        var steps = new StepList(run, view, scope, start, repeated);
        var bugs = new SeenBugs(steps, run, view, scope, start.Expectation.Timeout);
        var count = steps.Steps.Count(step => step.Line is not null);
        var isMarked = !scope.IsWholeRun && title is null;
        var testsWithoutAction = repeated.AwaitedFault is not null
            || (bugs.HasAny && scope.IsWholeRun);
        if (count == 0 && !testsWithoutAction)
        {
            // Without any action, the configuration's last failure is all that has happened.
            var configured = view.StoriesByLastAction.LastOrDefault(story => story.Hits is not []);
            if (scope.IsWholeRun && configured is { Source: StorySource.Configuration })
            {
                return Write(source with { Story = configured.Sequence });
            }

            return (Scenario: null, Problem: ExplainEmpty(steps, isMarked));
        }

        var omissions = FindOmissions(scope, steps, view).ToList();
        title = title is null ? null : title + string.Concat(omissions.Select(one => one.Suffix));
        var notes = bugs.Describe().Concat(WarningsOf(steps, run, scope))
            .Concat(omissions.Select(omission => omission.Note));
        var writer = new ScenarioSteps(steps, bugs, repeated, start, view) { IsIdle = run.IsIdle };
        var pauses = start.Time + steps.RealTime + bugs.RealTime + writer.WaitsAfterHarm;
        var options = WithRunTimes(repeated.Options, start, view);
        string[] lines =
        [
            .. notes.Select(Comment),
            SeedLineOf(view),
            .. NameLineOf(scope.Tested.StatedName),
            .. TimeoutOf(pauses + TimeUntil(repeated.AwaitedFault, view)),
            "",
            "step = [",
            .. writer.Write().Select(line => $"  {line}"),
            "]",
            .. ToldTable.FailedLinesOf(steps, scope, view),
            .. ToldTable.LinesOf(steps, scope, view),
            .. ClusterTables.LinesOf(view, options),
        ];
        var noun = isMarked ? "marked action" : "action";
        var what = count == 0 ? "a run without actions" : Counts.Of(count, noun);
        var body = string.Join('\n', lines) + "\n";
        var duration = EstimateSteps(steps, start, view) + bugs.UsualPauses;
        var text = new ScenarioText(body, title ?? what, RunLine: "")
        {
            IsAboutWeakness = bugs.HasWeakness,
            LacksMessageChange = steps.LacksMessageChange,
            Framework = scope.Tested.StatedName,
            Duration = Durations.Max(duration, TimeUntil(repeated.AwaitedFault, view)),
        };
        return Settle(text, options, source);
    }

    private static (ScenarioText? Scenario, string Problem) Settle(
        ScenarioText bare, ClusterOptions options, ScenarioSource source)
    {
        // In a scenario tasks keep running, a recovery has a limit, and a ratio sends the states
        // of Mesos. The step for a failure with another state says so itself. The usual agents
        // take the place of stand-ins, which are processes.
        var meant = options.KeepingTasksRunning() with
        {
            Agents = options.Agents is [] ? new ClusterOptions().Agents : options.Agents,
            Design = options.Design.WithTimeLimit(),
            TaskState = options.TaskState with { FollowCapabilities = true },
        };
        var body = bare.Text;
        return ReadBack.Settle(ref body, [ClusterTables.Root], meant, Load) is { } cause
            ? Refuse(cause)
            : (AddHead(bare with { Text = body }, source), Problem: "");

        (ClusterOptions?, IReadOnlyList<string>) Load(string text)
        {
            var loaded = Read(source, text);
            return (loaded.Scenario?.Server.Cluster, loaded.Problems);
        }
    }

    private static LoadedScenario Read(ScenarioSource source, string body) => ScenarioReader.Read(
        source.Path is "" ? "scenario" : source.Path, body, ScenarioOverrides.None);

    /// <summary>The real time until the last step. A job comes as late as it did in the run.
    /// </summary>
    private static TimeSpan EstimateSteps(StepList steps, StartState start, ObservedView view)
    {
        var written = steps.Steps.Where(step => step.Line is not null).ToList();
        var untilFirst = start.JobsBefore > 0 && written is [var first, ..]
            ? TimeOf(first)
            : start.Work?.StartTime ?? TimeSpan.Zero;
        var ofJobs = written.Where(step => step is { AwaitsJob: true, Targets: not [] });
        return ofJobs.Select(TimeOf).Append(untilFirst + steps.RealTime).Max();

        TimeSpan TimeOf(WrittenStep step) =>
            (step.Action.Entry.Time - view.StartedAt) / view.Options.Speed;
    }

    /// <summary>What the scenario leaves out of the run: for its title, and as a sentence.
    /// </summary>
    private static IEnumerable<(string Suffix, string Note)> FindOmissions(
        ExportScope scope, StepList steps, ObservedView view)
    {
        var leftOut = scope.CountEarlierLeftOut(view);
        List<string> earlier = leftOut > 0 ? [Counts.Of(leftOut, "earlier action")] : [];
        if (view.Stories.Any(scope.Shortens))
        {
            earlier.Add("other random failures");
        }

        if (earlier.Count > 0)
        {
            var list = string.Join(" and ", earlier);
            yield return (
                $" (without {list})",
                $"It leaves out {list}; if it passes with the bug, export all actions.");
        }

        var others = view.Stories.Where(story => scope.Includes(story.Sequence))
            .SelectMany(story => story.Frameworks, (_, hit) => hit.Name)
            .Intersect(scope.Tested.Others)
            .ToList();
        if (others.Count > 0)
        {
            var list = JudgementText.List(others);
            yield return (
                $" (without {list})",
                $"It tests only {scope.Tested.Name}, although the failures also hit {list}.");
        }

        if (steps.LacksAbsence)
        {
            yield return (
                " (without the framework's absence)",
                "The framework had disconnected, but here it stays; a bug may not show.");
        }

        if (DescribeReconnects(scope, view) is { } reconnects)
        {
            yield return ("", reconnects);
            yield return ("", "If you had stopped it yourself, add a step with `do = 'restart'`.");
        }

        if (scope.Stories.Any(story => story.HasMoreHits))
        {
            yield return (
                " (without the failures of other work)",
                "The story is long, so it repeats only the failures of one piece of work.");
        }
    }

    /// <summary>Tells of the framework's returns during the tested stories; null for none.
    /// </summary>
    private static string? DescribeReconnects(ExportScope scope, ObservedView view)
    {
        var tested = view.Stories
            .Where(story => scope.Includes(story.Sequence) && !scope.IsPreparation(story.Sequence));
        var returns = (
            from reconnect in view.Reconnects
            let story = tested.LastOrDefault(one => reconnect.Stories.Contains(one.Sequence))
            where story is not null
            select (Reconnect: reconnect, Story: story)).ToList();
        if (returns is not [var first, ..])
        {
            return null;
        }

        var after = Seconds((first.Reconnect.Time - first.Story.Time) / view.Options.Speed);
        var more = returns.Count > 1 ? $" It came back {returns.Count} times in all." : "";
        var title = StoryChoice.Of(first.Story).Title;
        return $"{after} after \"{title}\", {first.Reconnect.Describe()}.{more}";
    }

    /// <summary>The user may have changed the expectation since a scenario was written.</summary>
    private static string WithChanges(string body, ExpectationChanges changes)
    {
        var document = TomlDocument.Read(body);
        var runTimePath = $"{ClusterTables.Root}.{RunTimes.Key}";
        var ofTest = changes.WithTimeLimit(Steadiness.RecoveryTimeout);
        foreach (var (path, value) in ExpectationToml.KeysOf(ofTest, document, runTimePath))
        {
            document = document.WithValue(path.Split('.'), value);
        }

        var rulesPath = $"{ClusterTables.Root}.{ExpectationToml.RulesKey}";
        return ExpectationToml.WithRules(changes, document, rulesPath).Text;
    }

    /// <summary>Puts the comment that says how to run a scenario before its text.</summary>
    private static ScenarioText AddHead(ScenarioText bare, ScenarioSource source)
    {
        var runLine = ExportCommand.LineOf(source, bare.IsAboutWeakness);
        var notes = ExportCommand.NotesOf(source.View, bare.Framework);
        if (ReplayLength.Describe(bare.Duration) is { } length)
        {
            notes.Add($"It takes {length}.");
        }

        string[] parts =
        [
            "# Exported from the console (see mesosmock help scenario-files). To run it:",
            Comment($"  {runLine}"),
            .. notes.Select(Comment),
            bare.Text,
        ];
        return bare with { Text = string.Join('\n', parts), RunLine = runLine, Body = bare.Text };
    }

    /// <summary>The tasks of a scenario keep running, unless a rule says that they are jobs.
    /// </summary>
    private static ClusterOptions WithRunTimes(
        ClusterOptions options, StartState start, ObservedView view)
    {
        var hasRunTimes = options.RunsTasks || RunTimes.Find(options.TaskRules) is not null;
        var hasJobs =
            start.Work is { HasOnlyJobs: true } || view.DrawnEnds.Any(end => end.Value > 0);
        var rule = RunTimes.RuleOf(options.TaskState.DelayTaskNextState);
        return hasJobs && !hasRunTimes
            ? options with { TaskRules = [.. options.TaskRules, rule] }
            : options;
    }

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

    private static string ExplainEmpty(StepList steps, bool isMarked)
    {
        if (steps.Steps is [var first, ..] && first.Notes.Count > 0)
        {
            return $"no step; {first.Notes[0]}";
        }

        return isMarked
            ? "no marked row is an action; \\ clears the marks"
            : "nothing was done or found yet; break something first";
    }

    private static IEnumerable<string> WarningsOf(StepList steps, PastRun run, ExportScope scope)
    {
        if (steps.LacksMessageChange)
        {
            yield return "An edit or a loss of a message is left out, so the bug may not show.";
        }

        if (scope.IsWholeRun && run.Warning is { } warning)
        {
            yield return warning;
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
}
