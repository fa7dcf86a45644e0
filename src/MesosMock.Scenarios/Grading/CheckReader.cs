namespace MesosMock.Scenarios.Grading;

/// <summary>
/// Reads a file of the folder <c>Checks</c>: a table <c>[check]</c> with the properties of
/// <see cref="Check"/>, and the steps of a scenario. A step may also have <c>damage</c> and
/// <c>only_for</c>. Each <c>[[variant]]</c> is a check of its own, whose <c>values</c> replace
/// names in braces. A file with <c>interrupts</c> has a variant for each <c>{interruption}</c>.
/// With <c>twice</c>, the steps are played again after the recovery.
/// <see cref="CheckFile"/> adds the steps that wait for <c>steady</c>, and the values of variables
/// such as <c>{timeout}</c>.
/// </summary>
/// <remarks>
/// Equal <c>because</c> texts mean one cause, even in different files: reports group failures by
/// <see cref="Symptom.Claim"/>. Give steps the same text only if they show the same mistake.
/// </remarks>
internal static class CheckReader
{
    private const string DamageKey = "damage";
    private const string OnlyForKey = "only_for";

    public static readonly OptionType<string?> OptionalText = OptionTypes.OptionalText("a text");

    public static readonly OptionType<IReadOnlyList<string>> Ids =
        OptionTypes.List(OptionTypes.AnyText, "a list of names");

    private static readonly (string Id, string Text, string Check, string Line)[] Interruptions =
    [
        ("reconnect", "the stream ends", "stream-closed",
            "frameworks disconnect framework({framework})"),
        ("failover", "the master fails over", "master-failover", "master failover --gap 2s"),
        ("restart", "the process is restarted", "scheduler-restart", Step.Restart),
    ];

    private static readonly OptionType<Ending> Endings = OptionTypes.Choice(
        ("steady", Ending.Steady),
        ("steady-or-waiting", Ending.SteadyOrWaiting),
        ("open", Ending.Open));

    private static readonly OptionType<Predicate<FrameworkFacts>> OnlyFor =
        OptionTypes.Choice<Predicate<FrameworkFacts>>(

            // Unlike a batch job, these surely still run after the steps before.
            ("service", facts => facts.Kind is FrameworkKind.Service or FrameworkKind.Queue),
            ("batch", facts => facts.Kind == FrameworkKind.Batch),
            ("volumes", facts => facts.Seen.HasVolumes),
            ("no-volumes", facts => !facts.Seen.HasVolumes),
            ("no-pods", facts => !facts.Seen.HasPods),
            ("replicas", facts => facts.MustReplaceFinished),
            ("executors", facts => facts.Seen.HasCustomExecutors),
            ("partition-aware", facts => facts.IsPartitionAware),
            ("signals", facts => facts.FindUnmetNeed(Needs.Signals) is null),
            ("process", facts => facts.HasProcess),
            ("no-process", facts => !facts.HasProcess));

    /// <exception cref="InvalidOperationException">The file has a mistake.</exception>
    public static IReadOnlyList<Check> Read(string id) =>
        ReadFile($"Checks/{id}.toml", (root, document) => ReadChecks(id, root, document));

    /// <summary>Reads a TOML file that is built in.</summary>
    /// <exception cref="InvalidOperationException">The file has a mistake.</exception>
    public static T ReadFile<T>(string name, Func<SectionReader, TomlDocument, T> read)
    {
        var document = TomlDocument.Read(
            TextFile.Decode(TextFile.ReadEmbedded(typeof(CheckReader), name)));
        var report = new ConfigurationReport(name, document, []);
        report.AddSyntaxErrors();
        var content = read(new SectionReader(report, "", document.Root), document);
        if (report.Problems is [_, ..] problems)
        {
            throw new InvalidOperationException(string.Join("; ", problems));
        }

        return content;
    }

    /// <summary>The keys of a scenario stay as they are written; its reader checks them.</summary>
    /// <param name="step">The table of the step.</param>
    /// <param name="document">Its file.</param>
    /// <param name="others">Further keys to leave out, since a scenario does not know them.</param>
    public static CheckStep ReadStep(
        TableReader step, TomlDocument document, params string[] others)
    {
        var scenarioKeys = step.Keys.Except([DamageKey, OnlyForKey, .. others]);
        var assignments = scenarioKeys
            .Select(key => $"{key} = {TextOf(step.Find(key)!)}"); // one of its keys
        if (!step.TryRead(DamageKey, EnumChoice<Damage>(), out var damage))
        {
            damage = Damage.Wrong;
        }

        // A scenario has no variable for the count, so its text has the letter N there.
        var text = string.Join(", ", assignments)
            .Replace(CheckStep.CountPlaceholder, "N", StringComparison.Ordinal);
        var because = (step.Find("because") as TomlString)?.Value ?? "";
        var hasCount = because.Contains(CheckStep.CountPlaceholder, StringComparison.Ordinal);
        return new CheckStep(text, damage)
        {
            BecauseWithCount = hasCount ? because : null,
            Fits = step.TryRead(OnlyForKey, OnlyFor, out var fits) ? fits : _ => true,
            Estimate = EstimateOf(step),
            IsCrash = step.Find("crash") is not null,
            Actions = ReadActions(step.Find("do") ?? step.Find("trigger")),
        };

        string TextOf(TomlValue value)
        {
            if (value is not TomlArray array)
            {
                return document.Text[value.Span.Start..value.Span.End];
            }

            var items = array.Items.Select(item => $"    {TextOf(item)},\n");
            return $"[\n{string.Concat(items)}  ]";
        }
    }

    private static TimeSpan EstimateOf(TableReader step)
    {
        var text = (step.Find("after") as TomlString)?.Value ?? "";
        var pause = DurationText.TryParse(text, out TimeSpan after, out _) ? after : TimeSpan.Zero;
        var awaitsSteady = step.Find("expect") is TomlString { Value: "steady" };
        return awaitsSteady ? pause + FrameworkDesign.CalmTimeDefault : pause;
    }

    /// <summary>Parses the lines on demand, since few are ever asked for.</summary>
    private static IEnumerable<ParsedAction> ReadActions(TomlValue? value)
    {
        TomlValue?[] lines = value is TomlArray array ? [.. array.Items] : [value];
        foreach (var line in lines.OfType<TomlString>())
        {
            var filled = Template.Fill(line.Value, _ => Template.SampleValue);
            if (ActionLines.Parse(filled) is { } action)
            {
                yield return action;
            }
        }
    }

    private static Check[] ReadChecks(string id, SectionReader root, TomlDocument document)
    {
        var table = root.Section("check");
        var check = new Check(
            id,
            table.ReadRequired("profile", Profile.Standard, EnumChoice<Profile>()),
            table.Read("description", "", OptionTypes.AnyText),
            [.. root.Sections("step").Select(step => ReadStep(step, document))])
        {
            Needs = table.Read("needs", Needs.Tasks, EnumChoice<Needs>()),
            NeedsFollowers = table.Read("needs_followers", false, OptionTypes.Boolean),
            Requires = table.Read("requires", [], Ids),
            Lasts = table.Read("lasts", TimeSpan.Zero, OptionTypes.Duration),
            Grace = table.Read("grace", TimeSpan.Zero, OptionTypes.Duration),
            TimeoutOfFull = table.Read("timeout_of_full", TimeSpan.Zero, OptionTypes.Duration),
            Ending = table.Read("ending", Ending.Steady, Endings),
            MayGiveUp = table.Read("may_give_up", false, OptionTypes.Boolean),
            KeepsTasks = table.Read("keeps_tasks", false, OptionTypes.Boolean),
            HitsEachSort = table.Read("each_sort", false, OptionTypes.Boolean),
            LosesVolumes = table.Read("loses_volumes", false, OptionTypes.Boolean),
            CausesBackoff = table.Read("causes_backoff", false, OptionTypes.Boolean),
            PassSentence = table.Read("if_passed", null, OptionalText),
        };
        if (table.Read("twice", false, OptionTypes.Boolean))
        {
            check = WithSecondTime(check);
        }

        var situation = table.Read("interrupts", null, OptionalText);
        table.Finish();
        root.RefuseOthersThan(["check", "step", "variant"]);
        Check[] variants = [.. root.Sections("variant").Select(part => ReadVariant(part, check))];
        if (situation is not null)
        {
            return [.. VaryInterruption(check, situation)];
        }

        return variants.Length == 0 ? [check] : variants;
    }

    /// <summary>Only a service gets a second time. A batch job is steady only at its end, and an
    /// idle framework may have a new id by then.</summary>
    private static Check WithSecondTime(Check check)
    {
        var recovery = new CheckStep(
            $"after = '{DurationText.Format(check.Lasts)}', "
                + "expect = 'steady', within = '{prompt}', late = '{timeout}'")
        {
            AwaitsRecovery = true,
            Estimate = check.RecoveryEstimate + FrameworkDesign.CalmTimeDefault,
        };
        var secondTime = check.Steps.Prepend(recovery).Select(step => step with
        {
            Fits = facts => facts.Kind == FrameworkKind.Service && step.Fits(facts),
        });
        return check with { Steps = [.. check.Steps, .. secondTime] };
    }

    private static IEnumerable<Check> VaryInterruption(Check check, string situation)
    {
        foreach (var interruption in Interruptions)
        {
            var filled = Fill(check, name => name == "interruption" ? interruption.Line : null);
            yield return filled with
            {
                Id = $"{check.Id}-{interruption.Id}",
                Description = $"{situation}, and {interruption.Text}.",
                Requires = [.. check.Requires.Prepend(interruption.Check).Distinct()],
            };
        }
    }

    private static Check Fill(Check check, Func<string, string?> value) => check with
    {
        Steps = Array.ConvertAll(
            check.Steps, step => step with { Text = Template.Fill(step.Text, value) }),
    };

    private static Check ReadVariant(SectionReader variant, Check check)
    {
        variant.RefuseOthersThan(["id", "description", "requires", "shown_by", "values"]);
        var values = variant.Table("values")?.Entries
            .ToDictionary(entry => entry.Key, entry => TomlText.TextOf(entry.Value)) ?? [];
        return Fill(check, values.GetValueOrDefault) with
        {
            Id = variant.ReadRequired("id", "", OptionTypes.AnyText),
            Description = variant.ReadRequired("description", "", OptionTypes.AnyText),
            Requires = [.. variant.Read("requires", [], Ids), .. check.Requires],
            ShownBy = variant.Read("shown_by", null, OptionalText),
        };
    }

    private static OptionType<T> EnumChoice<T>()
        where T : struct, Enum => OptionTypes.Choice(
            [.. Enum.GetValues<T>().Select(value => (TextTypes.WordOf(value), value))]);
}
