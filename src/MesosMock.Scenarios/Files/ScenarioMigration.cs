namespace MesosMock.Scenarios.Files;

/// <summary>Brings a stored scenario to today's form, before its steps are read.</summary>
internal static class ScenarioMigration
{
    private const string Level = "level";

    /// <summary>Replaces <c>{level}</c> by the built-in <c>{replicas}</c>, unless the file defines
    /// <c>level</c> itself.</summary>
    public static void Apply(TomlTable root)
    {
        TomlValue[] values = [.. Flatten(root.Find("step")?.Value)];
        var defined = KeysOf(root, "variables")
            .Concat(values.OfType<TomlTable>().SelectMany(NamesOfStep))
            .ToHashSet();
        if (defined.Contains(Level))
        {
            return;
        }

        var name = defined.Contains(Template.Replicas)
            ? Template.ShadowedReplicas
            : Template.Replicas;
        foreach (var text in values.OfType<TomlString>())
        {
            text.Value = Template.Rename(text.Value, Level, name);
        }
    }

    private static IEnumerable<TomlValue> Flatten(TomlValue? value) => value switch
    {
        null => [],
        TomlArray array => array.Items.SelectMany(Flatten),
        TomlTable table => table.Entries.SelectMany(entry => Flatten(entry.Value)).Append(table),
        _ => [value],
    };

    private static IEnumerable<string> KeysOf(TomlTable parent, string key) =>
        parent.Find(key)?.Value is TomlTable table ? table.Entries.Select(entry => entry.Key) : [];

    private static IEnumerable<string> NamesOfStep(TomlTable step) =>
        step.Find("id")?.Value is TomlString id
            ? KeysOf(step, "let").Append(id.Value)
            : KeysOf(step, "let");
}
