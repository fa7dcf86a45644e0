using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The form that shows what the mock expects, and changes it.</summary>
internal static class ExpectationForm
{
    private const string Title = "what the mock expects of your framework";
    private const string Guessed = " (guessed)";
    private const string Default = " (default)";
    private const string Yes = "yes";
    private const string No = "no";
    private const string NotStated = "not set";
    private const string NoCondition = $"{NotStated}, e.g. count(task(state=RUNNING)) >= 3";

    public static void Open(ConsoleContext context)
    {
        if (context.View is not { } view || view.FindExpectation() is not { } expectation)
        {
            context.Notify("this mock has not said what it expects", Tone.Lost);
            return;
        }

        Row[] rows =
        [
            .. MainRowsOf(expectation, view),
            .. FurtherRowsOf(expectation.Stated),
            .. AppRowsOf(expectation.Stated),
        ];

        List<FormField> fields = [.. rows.Select(row => row.Field with { Help = HelpOf(row) })];
        if (view.Options.HasFile)
        {
            fields.Add(new("save to the file", "yes also writes the changes into it", No));
        }

        context.Open(new Form(Title, fields, texts => Send(rows, texts, context)));
    }

    /// <summary>A verdict may name a key of <c>[framework]</c>, so the help does, too.</summary>
    private static string HelpOf(Row row) =>
        row.Key == RunTimes.Key ? row.Field.Help : $"{row.Field.Help}; config key: {row.Key}";

    private static Row[] MainRowsOf(Expectation expectation, ObservedView view)
    {
        var stated = expectation.Stated;
        var rules = view.Options.TaskRules;
        var runTime = RunTimes.Find(rules) ?? view.Ratios.DelayTaskNextState;
        var hasOtherRules =
            rules.TakeWhile(rule => !RunTimes.CoversAll(rule)).Any(rule => rule.RunFor is not null);
        var label = (view.Options.RunsTasks, hasOtherRules) switch
        {
            (true, true) => "by default, tasks are ended after",
            (true, false) => "tasks are ended after",
            (false, true) => "default run time of jobs",
            (false, false) => "each task finishes after",
        };
        var statedLimit = stated.FindStatedTimeout();
        var limit = FrameworkDesign.FormatTimeout(statedLimit ?? expectation.Timeout);
        var runTimeHelp = view.Options.RunsTasks
            ? "real tasks finish by themselves; after this time, a ratio or a rule may end them"
            : "such as 5s, or never to keep them running";
        if (hasOtherRules)
        {
            runTimeHelp += "; the configuration gives some tasks their own time";
        }

        // The form opens on its first field. A value that was meant for another one does the least
        // harm as a time limit.
        return
        [
            new(FrameworkDesign.TimeoutKey, new(
                "time limit to recover",
                "such as 10s, or \"never\" while you debug; a recovery that needs more than a "
                    + "quarter of it is weak",
                Mark(limit, statedLimit is not null, Default))),
            new(RunTimes.Key, new(label, runTimeHelp, RunTimes.Format(runTime))),
            new(FrameworkDesign.KindKey, new(
                "kind of framework",
                "service, batch (jobs; it may end when they are done), queue (it stays) or idle",
                Mark(KindOf(expectation), expectation.IsKindStated, Guessed))),
            new(FrameworkDesign.ReplicasKey, new(
                "number of services",
                "how many tasks it keeps running; an empty field lets the mock guess",
                Mark($"{expectation.Services}", stated.Replicas is not null, Guessed))),
            new(FrameworkDesign.RetriesJobsKey, new(
                "retries failed jobs",
                "yes if a lost job must run again, else no; if empty, its story asks",
                WordOf(stated.RetriesJobs, unstated: NotStated))),
            new(FrameworkDesign.RepeatsJobsKey, new(
                "may rerun finished jobs",
                "yes if a finished job may run again, else no; if empty, its story asks",
                WordOf(stated.RepeatsJobs, unstated: NotStated))),
        ];
    }

    private static Row[] FurtherRowsOf(FrameworkDesign stated) =>
    [
        new(FrameworkDesign.HealthyKey, new(
            "own condition of health",
            "what must hold for a recovery, such as count(task(healthy=true)) >= 3",
            stated.Healthy ?? NoCondition)),
        new(FrameworkDesign.ReplacesHealthyTasksKey, new(
            "may replace healthy tasks",
            "yes if it kills or copies running tasks by design, as in an upgrade",
            WordOf(stated.ReplacesHealthyTasks, unstated: NotStated))),
        new(FrameworkDesign.UnreachableWaitKey, new(
            "replaces unreachable after",
            "how long it waits before it replaces an unreachable task, such as 5m",
            stated.UnreachableWait is { } wait ? DurationText.Format(wait) : NotStated)),
        new(FrameworkDesign.GangSizeKey, new(
            "tasks that restart together",
            "how many tasks it restarts when one fails, including that one",
            stated.GangSize is { } size ? $"{size}" : NotStated)),
        new(FrameworkDesign.CalmTimeKey, new(
            "must stay healthy for",
            "how long it must stay healthy to count as recovered",
            Mark(
                DurationText.Format(stated.CalmTime),
                stated.CalmTime != FrameworkDesign.CalmTimeDefault,
                Default))),
    ];

    /// <summary>The user's answers share one field, so that the form fits a small screen.</summary>
    private static Row[] AppRowsOf(FrameworkDesign stated)
    {
        var pairs = string.Join(' ', stated.Apps.SelectMany(one => one.Pairs));
        const string Help = "your answers and other keys of apps; delete one to take it back";

        return pairs is "" ? [] : [new(AppDesign.Table, new("about single apps", Help, pairs))];
    }

    /// <summary>Only <c>grade</c> waits for the end of the work. Without that, a queue and a batch
    /// framework look the same.</summary>
    private static string KindOf(Expectation expectation) =>
        expectation is { IsOfJobs: true, IsKindStated: false, Seen.End: WorkEnd.Unknown }
            ? "jobs"
            : TextTypes.WordOf(expectation.Kind);

    private static string Mark(string value, bool isStated, string mark) =>
        isStated ? value : value + mark;

    private static string WordOf(bool? statement, string unstated) => statement switch
    {
        true => Yes,
        false => No,
        null => unstated,
    };

    private static void Send(Row[] rows, IReadOnlyList<string> texts, ConsoleContext context)
    {
        var save = texts.Count > rows.Length ? texts[^1].ToLowerInvariant() : No;
        if (save is not (Yes or No or ""))
        {
            context.Refuse($"save to the file: type {Yes} or {No}");
            return;
        }

        string[] pairs =
        [
            .. from pair in rows.Zip(texts)
               where pair.Second != pair.First.Field.Preset
               from word in WordsOf(pair.First, pair.Second)
               select word,
        ];
        var line = $"{SetExpectation.Name} {string.Join(' ', pairs)}";
        if (pairs is not [] && save == Yes)
        {
            // A wrong value must not save the earlier ones either.
            context.Send(new Intent.Check([line], why => SetAndSave(line, why[0], context)));
        }
        else if (pairs is not [] || save == Yes)
        {
            context.Act(pairs is [] ? SetExpectation.SaveName : line);
        }
    }

    private static void SetAndSave(string line, ActionRefusal? refusal, ConsoleContext context)
    {
        if (refusal is not null)
        {
            context.Refuse(refusal);
            return;
        }

        context.Act(line);
        context.Act(SetExpectation.SaveName);
    }

    /// <summary>The words of the action for a changed field.</summary>
    private static IEnumerable<string> WordsOf(Row row, string text)
    {
        if (row.Key != AppDesign.Table)
        {
            return [$"{row.Key}={ChaosRequest.Quote(ValueOf(row, text))}"];
        }

        var before = row.Field.Preset.Split(' ');
        var typed = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var deleted = before.Select(KeyOf).Except(typed.Select(KeyOf));

        return typed.Where(word => !before.Contains(word))
            .Concat(deleted.Select(key => $"{key}={FrameworkDesign.Unstated}"));

        static string KeyOf(string pair) => pair.Split('=')[0];
    }

    /// <summary>A field's text as a value of the action. An edited text may still have its mark.
    /// </summary>
    private static string ValueOf(Row row, string text)
    {
        var typed = ActionLexer.ValueOf(text.Replace(Guessed, "").Replace(Default, ""));

        // The names in a condition are case-sensitive.
        var value = row.Key == FrameworkDesign.HealthyKey ? typed : typed.ToLowerInvariant();
        if (value is "" or NotStated)
        {
            return row.Key == RunTimes.Key
                ? RunTimes.Format(RunTimes.Endless)
                : FrameworkDesign.Unstated;
        }

        return value;
    }

    private sealed record Row(string Key, FormField Field);
}
