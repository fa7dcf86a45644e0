namespace MesosMock.Scenarios.Export;

/// <summary>Writes the <c>[cluster]</c> of a scenario: the settings that differ from the defaults.
/// They are read from a snapshot, since a console in another process has nothing else.</summary>
internal static class ClusterTables
{
    public const string Root = "cluster";

    private const string DesignPrefix = $"{FrameworkDesign.Table}.";

    public static IEnumerable<string> LinesOf(ObservedView view) => LinesOf(view, view.Options);

    public static IEnumerable<string> LinesOf(ObservedView view, ClusterOptions options)
    {
        var hasUsualAgents = HasUsualAgents(options);
        var keys = ChangedKeys.OfRunningCluster(view, options);
        if (hasUsualAgents)
        {
            keys.AddRange(KeysOfAgentCount(options.Agents[0].Count));
        }

        // The last rule that is read may only give a run time. Scenarios keep tasks running anyway.
        var rules = options.TaskRules.TakeWhile(rule => !RunTimes.CoversAll(rule)).ToList();
        var last = options.TaskRules.FirstOrDefault(RunTimes.CoversAll);
        if (last is not (null or { End: [], Reason: [], ExitStatus: null, ReadyAfter: null }))
        {
            rules.Add(last);
        }
        else if (last?.RunFor is { } time && time != RunTimes.Endless)
        {
            keys.Add(KeyValuePair.Create(RunTimes.Key, ScenarioWriter.Quote($"{time}")));
        }

        var withheld = keys.Where(key => key.Value is ChangedKeys.Withheld);
        var exported = keys.Where(key => key.Value is not ChangedKeys.Withheld);
        var leftOut = withheld.Select(key => key.Key).ToList();

        List<string> lines = [.. DescribeLeftOut(leftOut, options), .. TablesOf(exported)];
        if (!hasUsualAgents)
        {
            lines.AddRange(options.Agents.SelectMany(TableOf));
        }

        lines.AddRange(options.Faults.SelectMany(TableOf));
        lines.AddRange(rules.SelectMany(TableOf));
        lines.AddRange(options.ExecutorRules.SelectMany(TableOf));
        return lines;
    }

    /// <summary>Sorts keys such as <c>master.quorum</c> into tables, the root first.</summary>
    private static List<string> TablesOf(IEnumerable<KeyValuePair<string, string>> keys)
    {
        var lines = new List<string>();
        var tables = keys.ToLookup(key => PrefixOf(key.Key));
        var root = tables.Where(table => table.Key is "");
        var nested = tables.Where(table => table.Key is not "");
        foreach (var table in root.Concat(nested))
        {
            var prefix = table.Key;
            var name = (prefix == DesignPrefix ? prefix : $"{Root}.{prefix}").TrimEnd('.');
            var entries = table.Select(key =>
                (TomlText.FormatKey(key.Key[prefix.Length..].Split('.')), (string?)key.Value));
            lines.AddRange(Table($"[{name}]", entries));
        }

        return lines;

        // A key's prefix runs up to and including its last dot; it is empty without a dot.
        // The keys of apps stay in [framework], as the stories spell them.
        static string PrefixOf(string path) =>
            path.StartsWith(DesignPrefix, StringComparison.Ordinal)
                ? DesignPrefix
                : path[..(path.LastIndexOf('.') + 1)];
    }

    private static IEnumerable<string> DescribeLeftOut(List<string> keys, ClusterOptions options)
    {
        var areAgentsPlain = options.Agents.All(group =>
            group is { Ip: null, Port: null, AdvertiseIp: null, AdvertisePort: null, Ids: "" });
        if (!areAgentsPlain)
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

    /// <summary>Whether the agents differ from the default ones at most in their number.</summary>
    private static bool HasUsualAgents(ClusterOptions options)
    {
        // The scenario will not have the key like_mesos, which changes the default host names.
        var report = new ConfigurationReport(fileName: null, document: null, flags: []);
        var emptySection = new SectionReader(report, "mesos", table: null);
        var usual = AgentGroupReader.ReadSingle(emptySection, options with { Agents = [] });
        return options.Agents is [var only] && only == usual with { Count = only.Count };
    }

    private static KeyValuePair<string, string>[] KeysOfAgentCount(int count)
    {
        var usualCount = new ClusterOptions().Agents[0].Count;
        var countKey = $"mesos.{AgentGroupReader.SingleKeys[0]}";
        return count == usualCount ? [] : [KeyValuePair.Create(countKey, $"{count}")];
    }

    private static IEnumerable<string> TableOf(AgentGroupOptions group) => Table(
        $"[[{Root}.agents]]",
        Changed(AgentGroupReader.ReadKeys, group, usual: new() { Count = 0 }));

    private static IEnumerable<string> TableOf(FaultOptions fault) => Table(
        $"[[{Root}.fault]]",
        [
            ("fault", ScenarioWriter.Quote(fault.Fault)),
            .. Changed(FaultReader.ReadKeys, fault, usual: new() { Fault = "" }),
            ("parameters", Inline(fault.Parameters, ScenarioWriter.Quote)),
        ]);

    private static IEnumerable<string> TableOf(TaskRuleOptions rule) => Table(
        $"[[{Root}.task_rule]]",
        [
            ("match", ScenarioWriter.Quote(rule.Match)),
            .. Changed(TaskRuleReader.ReadKeys, rule, usual: new() { Match = "" }),
            ("end", Inline(rule.End, TomlText.Format)),
            ("reason", Inline(rule.Reason, ScenarioWriter.Quote)),
        ]);

    private static IEnumerable<string> TableOf(ExecutorRuleOptions rule) => Table(
        $"[[{Root}.executor_rule]]",
        [
            ("match", ScenarioWriter.Quote(rule.Match)),
            .. Changed(ExecutorRuleReader.ReadKeys, rule, usual: new() { Match = "" }),
            ("message", Inline(rule.Message, ScenarioWriter.Quote)),
            ("data", Inline(rule.Data, ScenarioWriter.Quote)),
            ("labels", Inline(rule.Labels, ScenarioWriter.Quote)),
            ("send_message", Inline(rule.SendMessage, ScenarioWriter.Quote)),
        ]);

    /// <summary>The configuration keys in one table whose values differ between the given options
    /// and the defaults.</summary>
    private static IEnumerable<(string, string?)> Changed<T>(
        Func<SectionReader, T, T> read, T options, T usual)
    {
        var rows = ConfigurationReport.RowsOf(section => read(section, options));
        var usualRows = ConfigurationReport.RowsOf(section => read(section, usual));
        return rows.Except(usualRows).Select(row => (row.Key, (string?)row.Value));
    }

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
