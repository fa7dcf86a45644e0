namespace MesosMock.Scenarios.Grading;

/// <summary>
/// Reads a file of the folder <c>Checks</c>: a table <c>[check]</c> with the properties of
/// <see cref="Check"/>, and steps with the keys that <see cref="CheckStepReader"/> lists.
/// Each <c>[[variant]]</c> is a check of its own, whose <c>values</c> replace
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

    /// <exception cref="InvalidOperationException">The file has a mistake.</exception>
    public static IReadOnlyList<Check> Read(string id) =>
        ReadFile($"Checks/{id}.toml", root => ReadChecks(id, root));

    /// <summary>Reads a TOML file that is built in.</summary>
    /// <exception cref="InvalidOperationException">The file has a mistake.</exception>
    public static T ReadFile<T>(string name, Func<SectionReader, T> read)
    {
        var document = TomlDocument.Read(
            TextFile.Decode(TextFile.ReadEmbedded(typeof(CheckReader), name)));
        var report = new ConfigurationReport(name, document, []);
        report.AddSyntaxErrors();
        var content = read(new SectionReader(report, "", document.Root));
        if (report.Problems is [_, ..] problems)
        {
            throw new InvalidOperationException(string.Join("; ", problems));
        }

        return content;
    }

    public static OptionType<T> EnumChoice<T>()
        where T : struct, Enum => OptionTypes.Choice(
            [.. Enum.GetValues<T>().Select(value => (TextTypes.WordOf(value), value))]);

    private static Check[] ReadChecks(string id, SectionReader root)
    {
        var table = root.Section("check");
        var check = new Check(
            id,
            table.ReadRequired("profile", Profile.Standard, EnumChoice<Profile>()),
            table.Read("description", "", OptionTypes.AnyText),
            Steps: [])
        {
            Needs = table.Read("needs", Needs.Tasks, EnumChoice<Needs>()),
            NeedsFollowers = table.Read("needs_followers", false, OptionTypes.Boolean),
            NeedsUsualHeartbeats = table.Read("usual_heartbeats", false, OptionTypes.Boolean),
            Requires = table.Read("requires", [], Ids),
            Lasts = table.Read("lasts", TimeSpan.Zero, OptionTypes.Duration),
            Grace = table.Read("grace", TimeSpan.Zero, OptionTypes.Duration),
            TimeoutOfFull = table.Read("timeout_of_full", TimeSpan.Zero, OptionTypes.Duration),
            WatchTime = table.Read("then_watch", TimeSpan.Zero, OptionTypes.Duration),
            Ending = table.Read("ending", Ending.Steady, EnumChoice<Ending>()),
            MayGiveUp = table.Read("may_give_up", false, OptionTypes.Boolean),
            MayExit = table.Read("may_exit", false, OptionTypes.Boolean),
            HitsEachSort = table.Read("each_sort", false, OptionTypes.Boolean),
            LosesVolumes = table.Read("loses_volumes", false, OptionTypes.Boolean),
            CausesBackoff = table.Read("causes_backoff", false, OptionTypes.Boolean),
            PassSentence = table.Read("if_passed", null, OptionalText),
            KeepsJobs = table.Read("keeps_jobs", KeptJobs.Never, EnumChoice<KeptJobs>()),
            IsTwice = table.Read("twice", false, OptionTypes.Boolean),
        };
        var situation = table.Read("interrupts", null, OptionalText);
        table.Finish();
        root.RefuseOthersThan(["check", "step", "variant"]);
        if (situation is not null)
        {
            return [.. VaryInterruption(WithSteps, situation)];
        }

        var variants =
            root.Sections("variant").Select(part => ReadVariant(part, WithSteps)).ToArray();
        return variants.Length == 0 ? [WithSteps([])] : variants;

        Check WithSteps(Dictionary<string, string?> values)
        {
            var steps = root.Sections("step").Select(step => new CheckStepReader(step, values));
            var once = check with { Steps = [.. steps.Select(step => step.Read())] };
            return check.IsTwice ? WithSecondTime(once) : once;
        }
    }

    /// <summary>Repeats the check's steps after the recovery. A batch framework may be over by
    /// then, unless the check keeps its jobs running, and an idle framework may have a new ID.
    /// </summary>
    private static Check WithSecondTime(Check check)
    {
        var recovery = CheckStep.Recovery.After(check.Lasts) with
        {
            Estimate = check.RecoveryEstimate + FrameworkDesign.CalmTimeDefault,
        };
        var secondTime = check.Steps.Prepend(recovery).Select(step => step with
        {
            Fits = facts => IsStillThere(facts) && step.Fits(facts),
        });
        return check with { Steps = [.. check.Steps, .. secondTime] };

        bool IsStillThere(FrameworkFacts facts) =>
            facts.OutlastsSteps || (facts.IsOfJobs && check.KeepsJobs != KeptJobs.Never);
    }

    private static IEnumerable<Check> VaryInterruption(
        Func<Dictionary<string, string?>, Check> readWith, string situation)
    {
        foreach (var interruption in Interruptions)
        {
            var check = readWith(new() { ["interruption"] = interruption.Line });
            yield return check with
            {
                Id = $"{check.Id}-{interruption.Id}",
                Description = $"{situation}, and {interruption.Text}.",
                Requires = [.. check.Requires.Prepend(interruption.Check).Distinct()],
            };
        }
    }

    private static Check ReadVariant(
        SectionReader variant, Func<Dictionary<string, string?>, Check> readWith)
    {
        variant.RefuseOthersThan(
            ["id", "profile", "description", "requires", "shown_by", "values"]);
        var values = variant.Table("values")?.Entries
            .ToDictionary(entry => entry.Key, entry => TomlText.TextOf(entry.Value)) ?? [];
        var check = readWith(values);
        return check with
        {
            Id = variant.ReadRequired("id", "", OptionTypes.AnyText),
            Profile = variant.Read("profile", check.Profile, EnumChoice<Profile>()),
            Description = variant.ReadRequired("description", "", OptionTypes.AnyText),
            Requires = [.. variant.Read("requires", [], Ids), .. check.Requires],
            ShownBy = variant.Read("shown_by", null, OptionalText),
        };
    }
}
