namespace MesosMock.Scenarios.Grading;

/// <summary>
/// Reads a file of the folder <c>Checks</c>: a table <c>[check]</c> with the properties of
/// <see cref="Check"/>, and the steps of a scenario. A step may also have <c>damage</c> and
/// <c>only_for</c>. <see cref="CheckFile"/> adds the first and the last step, which wait for
/// <c>steady</c>, and the values of variables such as <c>{patience}</c>.
/// </summary>
internal static class CheckReader
{
    private const string DamageKey = "damage";
    private const string OnlyForKey = "only_for";

    private static readonly OptionType<Ending> Endings = OptionTypes.Choice(
        ("steady", Ending.Steady),
        ("steady-or-waiting", Ending.SteadyOrWaiting),
        ("open", Ending.Open));

    private static readonly OptionType<Predicate<FrameworkFacts>> OnlyFor =
        OptionTypes.Choice<Predicate<FrameworkFacts>>(

            // Only a service surely still runs, and has no reason of its own to launch or kill.
            ("service", facts => facts.Kind == FrameworkKind.Service),
            ("partition-aware", facts => facts.IsPartitionAware),
            ("process", facts => facts.HasProcess),
            ("no-process", facts => !facts.HasProcess));

    /// <exception cref="InvalidOperationException">The file has a mistake.</exception>
    public static Check Read(string id)
    {
        var name = $"Checks/{id}.toml";
        var document = TomlDocument.Read(
            TextFile.Decode(TextFile.ReadEmbedded(typeof(CheckReader), name)));
        var report = new ConfigurationReport(name, document, []);
        report.AddSyntaxErrors();
        var root = new SectionReader(report, "", document.Root);
        var table = root.Section("check");
        var check = new Check(
            id,
            table.ReadRequired("profile", Profile.Standard, WordOf<Profile>()),
            table.ReadRequired("description", "", OptionTypes.AnyText),
            [.. root.Sections("step").Select(step => ReadStep(step, document))])
        {
            Needs = table.Read("needs", Needs.Tasks, WordOf<Needs>()),
            Trouble = table.Read("trouble", TimeSpan.Zero, OptionTypes.Duration),
            Grace = table.Read("grace", TimeSpan.Zero, OptionTypes.Duration),
            PatienceOfFull = table.Read("patience_of_full", TimeSpan.Zero, OptionTypes.Duration),
            Ending = table.Read("ending", Ending.Steady, Endings),
            MayGiveUp = table.Read("may_give_up", false, OptionTypes.Boolean),
            ReplacesAgent = table.Read("replaces_agent", false, OptionTypes.Boolean),
            PassSentence = table.Read("if_passed", null, OptionTypes.OptionalText("a text")),
        };
        table.Finish();
        root.RefuseOthersThan(["check", "step"]);
        return report.Problems is [_, ..] problems
            ? throw new InvalidOperationException(string.Join("; ", problems))
            : check;
    }

    /// <summary>The other keys stay as they are written; the scenario's reader checks them.
    /// </summary>
    private static CheckStep ReadStep(TableReader step, TomlDocument document)
    {
        var keys = step.Keys.Except([DamageKey, OnlyForKey])
            .Select(key => $"{key} = {TextOf(step.Find(key)!)}"); // one of its keys
        return new(
            string.Join(", ", keys),
            step.TryRead(DamageKey, WordOf<Damage>(), out var damage) ? damage : Damage.Wrong)
        {
            Fits = step.TryRead(OnlyForKey, OnlyFor, out var fits) ? fits : _ => true,
        };

        string TextOf(TomlValue value) => value is TomlArray array
            ? $"[\n{string.Concat(array.Items.Select(item => $"    {TextOf(item)},\n"))}  ]"
            : document.Text[value.Span.Start..value.Span.End];
    }

    private static OptionType<T> WordOf<T>()
        where T : struct, Enum => OptionTypes.Choice(
            [.. Enum.GetValues<T>().Select(value => (TextTypes.WordOf(value), value))]);
}
