namespace MesosMock.Scenarios.Grading;

/// <summary>Reads a step of a built-in check file. Its actions and expressions are validated by
/// tests, not at each program start.</summary>
/// <param name="table">The step's table.</param>
/// <param name="values">The values of a variant, which replace their names in braces.</param>
internal sealed class CheckStepReader(SectionReader table, Dictionary<string, string?> values)
{
    private static readonly OptionType<Predicate<FrameworkFacts>> OnlyFor =
        OptionTypes.Choice<Predicate<FrameworkFacts>>(
            ("service", facts => facts.OutlastsSteps),
            ("no-jobs", facts => !facts.IsOfJobs),
            ("no-room", facts => !facts.Seen.HasSpareAgent),
            ("batch", facts => facts.Kind == FrameworkKind.Batch),
            ("queue", facts => facts.Kind == FrameworkKind.Queue),
            ("waves", facts => facts.HasWaves),
            ("no-waves", facts => !facts.HasWaves),
            ("volumes", facts => facts.Seen.HasVolumes),
            ("no-volumes", facts => !facts.Seen.HasVolumes),
            ("no-pods", facts => !facts.Seen.HasPods),
            ("replicas", facts => facts.MustReplaceFinished),
            ("executors", facts => facts.Seen.HasCustomExecutors),
            ("partition-aware", facts => facts.IsPartitionAware),
            ("signals", facts => facts.FindUnmetNeed(Needs.Signals) is null),
            ("no-process", facts => !facts.HasProcess));

    private static readonly string[] Keys =
    [
        "do", "wait", "need", "expect", "never", "let", "crash", "after", "when", "trigger",
        "following", "within", "late", "hold", "down", "optional", "otherwise", "id", "since",
        "because", "damage", "only_for", "last_for_jobs", "suggested",
    ];

    /// <param name="otherKeys">The keys of the table that the caller reads.</param>
    public CheckStep Read(params string[] otherKeys)
    {
        table.RefuseOthersThan([.. Keys, .. otherKeys]);
        var verb = Enum.GetValues<Verb>().First(one => table.Keys.Contains(TextTypes.WordOf(one)));
        var because = ReadText("because");
        var hasCount = because?.Contains(CheckStep.CountPlaceholder, StringComparison.Ordinal);
        var step = ReadOperands(verb) with
        {
            After = table.TryRead("after", OptionTypes.Duration, out var after) ? after : null,
            Hold = table.Read("hold", TimeSpan.Zero, OptionTypes.Duration),
            Down = table.Read("down", TimeSpan.Zero, OptionTypes.Duration),
            Following = ReadText("following"),
            IsOptional = table.Read("optional", false, OptionTypes.Boolean),
            Otherwise = table.Read("otherwise", Verdict.Fail, CheckReader.EnumChoice<Verdict>()),
            Id = ReadText("id"),
            Since = ReadText("since"),

            // Replace {count} in the step's "because" text by the letter N, since a scenario has no
            // such variable.
            Because = because?.Replace(CheckStep.CountPlaceholder, "N", StringComparison.Ordinal),
        };
        var pause = step.After ?? TimeSpan.Zero;
        var awaitsSteady = step is { Verb: Verb.Expect, IsOnlySteady: true };
        return new CheckStep(step)
        {
            Damage = table.Read("damage", Damage.Wrong, CheckReader.EnumChoice<Damage>()),
            Within = ReadLimit("within"),
            Late = ReadLimit("late"),
            KeyOrder = [.. table.Keys],
            BecauseWithCount = hasCount is true ? because : null,
            Fits = table.TryRead("only_for", OnlyFor, out var fits) ? fits : _ => true,
            IsLastForJobs = table.Read("last_for_jobs", false, OptionTypes.Boolean),
            Suggested = ReadText("suggested"),
            Estimate = awaitsSteady ? pause + FrameworkDesign.CalmTimeDefault : pause,
        };
    }

    private Step ReadOperands(Verb verb) => verb switch
    {
        Verb.Do => new Step(verb) { Lines = ReadLines("do"), Expression = ReadText("when") },
        Verb.Let => new Step(verb) { Counts = [.. ReadCounts()] },
        _ => new Step(verb)
        {
            Lines = ReadLines("trigger"),
            Expression = ReadText(TextTypes.WordOf(verb)),
        },
    };

    private IEnumerable<KeyValuePair<string, string>> ReadCounts() =>
        from entry in table.Table("let")?.Entries ?? []
        let count = TomlText.TextOf(entry.Value) ?? ""
        select KeyValuePair.Create(entry.Key, StepReader.SelectorOfCount(count));

    private string[] ReadLines(string key)
    {
        var value = table.Find(key);
        TomlValue?[] items = value is TomlArray array ? [.. array.Items] : [value];
        return [.. items.OfType<TomlString>().Select(item => Fill(item.Value))];
    }

    private TimeLimit? ReadLimit(string key)
    {
        if (ReadText(key) is not { } text)
        {
            return null;
        }

        if (text is ['{', .. var variable, '}'])
        {
            return TimeLimit.Named(variable);
        }

        if (!DurationText.TryParse(text, out TimeSpan time, out var problem))
        {
            table.Report(key, $"{key}: {problem}");
        }

        return time;
    }

    private string? ReadText(string key) =>
        table.TryRead(key, OptionTypes.AnyText, out var text) ? Fill(text) : null;

    private string Fill(string text) => Template.Fill(text, values.GetValueOrDefault);
}
