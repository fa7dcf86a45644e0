namespace MesosMock.Configuration.Keys;

/// <summary>Spells the values of <c>expect set</c> for a configuration or a scenario.</summary>
internal static class ExpectationToml
{
    public const string RulesKey = "task_rule";

    private const string MatchKey = "match";

    /// <summary>The paths and the TOML values that a document needs to have the changes.</summary>
    /// <param name="changes">The changes.</param>
    /// <param name="document">The document.</param>
    /// <param name="runTimePath">The path of the key <c>run_for</c> in it.</param>
    public static List<KeyValuePair<string, string>> KeysOf(
        ExpectationChanges changes, TomlDocument document, string runTimePath)
    {
        var design = changes.ApplyTo(new FrameworkDesign());
        var values = ConfigurationReport.RowsOf(section => DesignReader.Read(section, design))
            .ToDictionary(row => row.Path, row => row.Value);

        List<KeyValuePair<string, string>> keys = [];
        var ofKeys = changes.Values.Where(pair => NamedRunTime.FindPattern(pair.Key) is null);
        foreach (var (key, text) in ofKeys)
        {
            var path = key == RunTimes.Key ? runTimePath : $"{FrameworkDesign.Table}.{key}";
            var isUnstated = text == FrameworkDesign.Unstated;
            if (!isUnstated || document.Find(path.Split('.')) is not null)
            {
                // The run time is no key of the design, and an app lists only its stated keys.
                var value = values.GetValueOrDefault(key) ?? TomlText.Quote(text);
                keys.Add(KeyValuePair.Create(path, value));
            }
        }

        return keys;
    }

    /// <summary>Gives a document a task rule for each run time of tasks with like names.</summary>
    /// <param name="changes">The changes.</param>
    /// <param name="document">The document.</param>
    /// <param name="rulesPath">The path of <c>task_rule</c> in it.</param>
    /// <exception cref="InvalidOperationException">A rule cannot be added.</exception>
    public static TomlDocument WithRules(
        ExpectationChanges changes, TomlDocument document, string rulesPath)
    {
        foreach (var named in changes.ListNamedRunTimes())
        {
            document = TomlDocument.Read(WithRule(named, document, rulesPath));
            if (document.Mistakes.Count > 0)
            {
                throw new InvalidOperationException($"There is no place for {rulesPath}.");
            }
        }

        return document;
    }

    /// <summary>Whether a task rule of a configuration leaves no task to <c>run_for</c>.</summary>
    public static bool HasRuleForAll(TomlDocument document) =>
        document.Find(RulesKey) is TomlArray rules
        && rules.Items.OfType<TomlTable>().Any(rule =>
            rule.Find(MatchKey)?.Value is TomlString match
            && RunTimes.MatchesAll(match.Value)
            && (rule.Find(RunTimes.Key) ?? rule.Find("end")) is not null);

    /// <summary>A new rule comes first, since the first one that matches decides.</summary>
    private static string WithRule(NamedRunTime named, TomlDocument document, string rulesPath)
    {
        var text = document.Text;
        var newline = TomlEditor.NewlineOf(text);

        // In a rule, "never" would mean that it gives no run time.
        var time = OptionTypes.Distribution.Format(named.Time);
        var rules = document.Find(rulesPath.Split('.')) as TomlArray;
        var own = rules?.Items.OfType<TomlTable>().FirstOrDefault(rule =>
            rule.Find(MatchKey)?.Value is TomlString match && match.Value == named.Match);
        if (own is not null)
        {
            return TomlEditor.SetIn(text, own, RunTimes.Key, time);
        }

        string[] keys = [$"{MatchKey} = {TomlText.Quote(named.Match)}", $"{RunTimes.Key} = {time}"];
        var table = $"[[{rulesPath}]]{newline}{string.Join(newline, keys)}{newline}";
        return rules switch
        {
            null => text + newline + table,
            { IsOfHeaders: true, Items: [var first, ..] } =>
                TomlEditor.InsertBefore(text, first.Span.Start, table.TrimEnd(), newline),
            _ => text.Insert(rules.Span.Start + 1, $"{{ {string.Join(", ", keys)} }}, "),
        };
    }
}
