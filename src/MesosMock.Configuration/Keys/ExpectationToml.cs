namespace MesosMock.Configuration.Keys;

/// <summary>Spells the values of <c>expect set</c> for a configuration or a scenario.</summary>
internal static class ExpectationToml
{
    /// <summary>The paths and the TOML values that a document needs to have the changes.</summary>
    /// <param name="changes">The changes.</param>
    /// <param name="document">The document.</param>
    /// <param name="runTimePath">The path of the key <c>run_for</c> in it.</param>
    public static List<KeyValuePair<string, string>> KeysOf(
        ExpectationChanges changes, TomlDocument document, string runTimePath)
    {
        var design = changes.ApplyTo(new FrameworkDesign());
        var values = ConfigurationReport.RowsOf(section => DesignReader.Read(section, design))
            .ToDictionary(row => row.Key, row => row.Value);

        List<KeyValuePair<string, string>> keys = [];
        foreach (var (key, text) in changes.Values)
        {
            var path = key == RunTimes.Key ? runTimePath : $"{FrameworkDesign.Table}.{key}";
            var isUnstated = text == FrameworkDesign.Unstated;
            if (!isUnstated || document.Find(path.Split('.')) is not null)
            {
                var value = key == RunTimes.Key ? TomlText.Quote(text) : values[key];
                keys.Add(KeyValuePair.Create(path, value));
            }
        }

        return keys;
    }

    /// <summary>Whether a task rule of a configuration leaves no task to <c>run_for</c>.</summary>
    public static bool HasRuleForAll(TomlDocument document) =>
        document.Find("task_rule") is TomlArray rules
        && rules.Items.OfType<TomlTable>().Any(rule =>
            rule.Find("match")?.Value is TomlString match
            && RunTimes.MatchesAll(match.Value)
            && (rule.Find(RunTimes.Key) ?? rule.Find("end")) is not null);
}
