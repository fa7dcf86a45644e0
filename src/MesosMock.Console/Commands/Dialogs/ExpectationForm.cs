using MesosMock.Simulation.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The form that shows what the mock expects, and changes it.</summary>
internal static class ExpectationForm
{
    private const string Guessed = " (guessed)";
    private const string Default = " (default)";
    private const string Yes = "yes";
    private const string No = "no";
    private const string NotStated = "not stated";

    public static void Open(ConsoleContext context)
    {
        if (context.View is not { } view || view.FindExpectation() is not { } expectation)
        {
            context.Notify("this mock has not said what it expects", Tone.Lost);
            return;
        }

        var rows = RowsOf(expectation, view);
        List<FormField> fields = [.. rows.Select(row => row.Field)];
        if (view.Options.HasFile)
        {
            fields.Add(new("save to the file", "yes also writes the changes into it", No));
        }

        var offered = ExpectationKeys.HasLastingProblem(context)
            ? FrameworkDesign.TimeoutKey
            : ExpectationKeys.FindDecidingKey(view);
        context.Open(new Form("what the mock expects", fields, texts => Send(rows, texts, context))
        {
            First = Math.Max(0, Array.FindIndex(rows, row => row.Key == offered)),
        });
    }

    private static Row[] RowsOf(Expectation expectation, ClusterView view)
    {
        var stated = expectation.Stated;
        var rules = view.Options.TaskRules;
        var runTime = RunTimes.Find(rules) ?? view.Ratios.DelayTaskNextState;
        var hasOtherRules =
            rules.TakeWhile(rule => !RunTimes.CoversAll(rule)).Any(rule => rule.RunFor is not null);
        var label = view.Options.RunsTasks ? "tasks are ended after" : "tasks finish after";
        var limit = DurationText.Format(expectation.Timeout);
        var runTimeHelp = view.Options.RunsTasks
            ? "real tasks finish by themselves; after this time, a ratio or a rule may end them"
            : "a time such as 5s, or never to keep them running; a task rule comes first";
        return
        [
            new(RunTimes.Key, new(
                hasOtherRules ? $"other {label}" : label,
                runTimeHelp,
                RunTimes.Format(runTime))),
            new(FrameworkDesign.KindKey, new(
                "kind",
                "service, batch (jobs; it may end when they are done), queue (it stays) or idle",
                Mark(TextTypes.WordOf(expectation.Kind), expectation.IsKindStated, Guessed))),
            new(FrameworkDesign.ReplicasKey, new(
                "services",
                "how many tasks it keeps running; an empty field lets the mock guess",
                Mark($"{expectation.Services}", stated.Replicas is not null, Guessed))),
            new(FrameworkDesign.RetriesJobsKey, new(
                "jobs are retried",
                "yes: a lost job must run again; no: it need not; empty: a lost job is weak",
                WordOf(stated.RetriesJobs))),
            new(FrameworkDesign.RepeatsJobsKey, new(
                "jobs are repeated",
                "yes: a finished job may run again; no: that fails; empty: the mock guesses",
                WordOf(stated.RepeatsJobs))),
            new(FrameworkDesign.TimeoutKey, new(
                "time limit",
                "such as 10s: a longer recovery fails; one above a quarter of it is weak",
                Mark(limit, stated.Timeout is not null, Default))),
        ];

        static string Mark(string value, bool isStated, string mark) =>
            isStated ? value : value + mark;
    }

    private static string WordOf(bool? statement) => statement switch
    {
        true => Yes,
        false => No,
        null => NotStated,
    };

    private static void Send(Row[] rows, IReadOnlyList<string> texts, ConsoleContext context)
    {
        var save = texts.Count > rows.Length ? texts[^1].ToLowerInvariant() : No;
        if (save is not (Yes or No or ""))
        {
            context.Refuse(SetExpectation.SaveName, $"save to the file: type {Yes} or {No}");
            return;
        }

        string[] pairs =
        [
            .. from pair in rows.Zip(texts)
               where pair.Second != pair.First.Field.Preset
               select $"{pair.First.Key}={ChaosRequest.Quote(ValueOf(pair.First, pair.Second))}",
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

    private static void SetAndSave(string line, string? refusal, ConsoleContext context)
    {
        if (refusal is not null)
        {
            context.Refuse(line, refusal);
            return;
        }

        context.Act(line);
        context.Act(SetExpectation.SaveName);
    }

    /// <summary>A field's text as a value of the action. An edited text may still have its mark.
    /// </summary>
    private static string ValueOf(Row row, string text)
    {
        var value = text.Replace(Guessed, "").Replace(Default, "").ToLowerInvariant();
        var isYesOrNo = row.Key is FrameworkDesign.RetriesJobsKey or FrameworkDesign.RepeatsJobsKey;
        return (row.Key, value) switch
        {
            (RunTimes.Key, "") => RunTimes.Format(RunTimes.Endless),
            (_, "" or NotStated) => FrameworkDesign.Unstated,
            (_, Yes) when isYesOrNo => "true",
            (_, No) when isYesOrNo => "false",
            _ => value,
        };
    }

    private sealed record Row(string Key, FormField Field);
}
