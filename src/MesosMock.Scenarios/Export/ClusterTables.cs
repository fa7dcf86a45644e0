namespace MesosMock.Scenarios.Export;

/// <summary>Writes the <c>[cluster]</c> of a scenario: what differs from the defaults. It reads a
/// snapshot, since a console of another process has no more than that.</summary>
internal static class ClusterTables
{
    private const string Root = "cluster";

    public static IEnumerable<string> LinesOf(ClusterView view)
    {
        var options = view.Options;
        var single = FindSingle(options);
        var keys = ChangedKeys.Of(view).Concat(single ?? []).ToLookup(key => key.Value.Length > 0);

        // Each scenario has the rule of --keep-tasks-running anyway.
        var keeping = Of(new ClusterOptions().KeepingTasksRunning().TaskRules[0]);
        return DescribeLeftOut([.. keys[false].Select(key => key.Key)], options)
            .Concat(keys[true].GroupBy(key => key.Key[..(key.Key.LastIndexOf('.') + 1)])
                .OrderBy(table => table.Key.Length > 0)
                .SelectMany(table => Table(
                    $"[{$"{Root}.{table.Key}".TrimEnd('.')}]",
                    table.Select(key => (key.Key[table.Key.Length..], (string?)key.Value)))))
            .Concat(single is null ? options.Agents.SelectMany(Of) : [])
            .Concat(options.Faults.SelectMany(Of))
            .Concat(options.TaskRules.Select(Of).Where(rule => !rule.SequenceEqual(keeping))
                .SelectMany(rule => rule))
            .Concat(options.ExecutorRules.SelectMany(Of));
    }

    private static IEnumerable<string> DescribeLeftOut(List<string> keys, ClusterOptions options)
    {
        if (options.Agents.Any(group => group is not
            { Ip: null, Port: null, AdvertiseIp: null, AdvertisePort: null, Ids: "" }))
        {
            keys.Add("the addresses and ids of [[agents]]");
        }

        if (keys.Count > 0)
        {
            yield return "";
            yield return "# Left out, since they are or need secrets, files or addresses:";
            yield return $"#   {string.Join(", ", keys)}";
        }

        if (options.ChangedKeys is null)
        {
            yield return "";
            yield return "# This mock does not send its configuration. Left out are its settings";
            yield return "# of HTTP, TLS and authentication, and ignored rules without findings.";
        }
    }

    /// <summary>The key for agents that differ only in their number; null for others.</summary>
    private static KeyValuePair<string, string>[]? FindSingle(ClusterOptions options)
    {
        // The scenario will not have the key realistic, which changes the default host names.
        var usual = AgentGroupReader.ReadSingle(
            new(new(null, null, []), "mesos", null), options with { Agents = [] });
        return options.Agents is not [var only] || only != usual with { Count = only.Count } ? null
            : only.Count == new ClusterOptions().Agents[0].Count ? []
            : [new($"mesos.{AgentGroupReader.SingleKeys[0]}", $"{only.Count}")];
    }

    private static IEnumerable<string> Of(AgentGroupOptions group) => Table(
        $"[[{Root}.agents]]", Changed(AgentGroupReader.ReadKeys, group, new() { Count = 0 }));

    private static IEnumerable<string> Of(FaultOptions fault) => Table(
        $"[[{Root}.fault]]",
        [
            ("fault", ScenarioWriter.Quote(fault.Fault)),
            .. Changed(FaultReader.ReadKeys, fault, new() { Fault = "" }),
            ("parameters", Inline(fault.Parameters, ScenarioWriter.Quote)),
        ]);

    private static IEnumerable<string> Of(TaskRuleOptions rule) => Table(
        $"[[{Root}.task_rule]]",
        [
            ("match", ScenarioWriter.Quote(rule.Match)),
            .. Changed(TaskRuleReader.ReadKeys, rule, new() { Match = "" }),
            ("end", Inline(rule.End, TomlText.Format)),
            ("reason", Inline(rule.Reason, ScenarioWriter.Quote)),
        ]);

    private static IEnumerable<string> Of(ExecutorRuleOptions rule) => Table(
        $"[[{Root}.executor_rule]]",
        [
            ("match", ScenarioWriter.Quote(rule.Match)),
            .. Changed(ExecutorRuleReader.ReadKeys, rule, new() { Match = "" }),
            ("message", Inline(rule.Message, ScenarioWriter.Quote)),
            ("data", Inline(rule.Data, ScenarioWriter.Quote)),
            ("labels", Inline(rule.Labels, ScenarioWriter.Quote)),
        ]);

    /// <summary>The keys of a table's reader in which options differ from the usual ones.</summary>
    private static IEnumerable<(string, string?)> Changed<T>(
        Func<SectionReader, T, T> read, T options, T usual) =>
        ConfigurationReport.RowsOf(section => read(section, options))
            .Except(ConfigurationReport.RowsOf(section => read(section, usual)))
            .Select(row => (row.Key, (string?)row.Value));

    private static IEnumerable<string> Table(
        string header, IEnumerable<(string Key, string? Value)> keys) =>
        [
            "",
            header,
            .. keys.Where(key => key.Value is not null)
                .Select(key => ScenarioWriter.Visible($"{key.Key} = {key.Value}")),
        ];

    private static string? Inline<T>(
        IReadOnlyList<KeyValuePair<string, T>> pairs, Func<T, string> format)
    {
        var keys = pairs.Select(pair => $"{TomlText.FormatKey(pair.Key)} = {format(pair.Value)}");
        return pairs.Count == 0 ? null : $"{{ {string.Join(", ", keys)} }}";
    }
}
