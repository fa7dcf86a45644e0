namespace MesosMock.Export;

/// <summary>Writes the <c>[cluster]</c> of a scenario: what differs from the defaults. It reads a
/// snapshot, since a console of another process has no more than that.</summary>
internal static class ClusterTables
{
    private const string Root = "cluster";

    // Keys that no snapshot has. Addresses, files and the token are never exported.
    private static readonly string[] ServerKeys =
    [
        "master.lenient_content_type", "master.jsonp", "master.max_body_bytes",
        "master.max_stream_backlog_bytes", "lint.ignore",
    ];

    /// <param name="view">The cluster.</param>
    /// <param name="rows">Its configuration; null if that is in another process.</param>
    public static IEnumerable<string> LinesOf(
        ClusterView view, IReadOnlyList<ConfigurationRow>? rows)
    {
        var usual = ConfigurationLoader.Load(null, []);
        var defaults = usual.Rows.Select(row => (row.Path, row.Value)).ToHashSet();
        var options = view.Options;
        var single = FindSingle(options);

        // Each scenario has the rule of --keep-tasks-running anyway.
        var keeping = Of(new ClusterOptions().KeepingTasksRunning().TaskRules[0]);
        var keys = KeysOf(options).Concat(single ?? [])
            .Concat(rows?.Where(row => ServerKeys.Contains(row.Path)) ?? IgnoredOf(view.Lint))
            .Append(Row("lint", "enabled", view.Lint.IsEnabled, OptionTypes.Boolean))
            .Where(row => !defaults.Contains((row.Path, row.Value)));
        return keys.GroupBy(row => row.Section)
            .SelectMany(table => Table(
                $"[{Root}{(table.Key.Length > 0 ? "." : "")}{table.Key}]",
                table.Select(row => (row.Key, (string?)row.Value))))
            .Concat(single is null ? options.Agents.SelectMany(Of) : [])
            .Concat(options.Faults.SelectMany(Of))
            .Concat(options.TaskRules.Select(Of).Where(rule => !rule.SequenceEqual(keeping))
                .SelectMany(rule => rule))
            .Concat(options.ExecutorRules.SelectMany(Of));
    }

    private static IEnumerable<ConfigurationRow> KeysOf(ClusterOptions options)
    {
        // The reader lists each key with its fallback, if there is no file.
        var report = new ConfigurationReport(null, null, []);
        MasterFlagsReader.Read(new(report, "master", null), options);
        EmulationReader.Read(new(report, "emulation", null), options);
        return
        [
            new("", "speed", TomlText.Format(options.Speed), ""),
            Row("", "allow_task_directives", options.AllowTaskDirectives, OptionTypes.Boolean),
            new("master", "version", Quote(options.Version), ""),
            new("master", "region", Quote(options.Region ?? ""), ""),
            new("master", "zone", Quote(options.Zone ?? ""), ""),
            Row("master", "heartbeat_interval", options.HeartbeatInterval, OptionTypes.Interval),
            Row("master", "allocation_interval", options.AllocationInterval, OptionTypes.Interval),
            Row("master", "offer_timeout", options.OfferTimeout, OptionTypes.IntervalOrOff),
            Row("master", "filter_gpu_resources", options.FilterGpuResources, OptionTypes.Boolean),
            new("mesos", "capacity", Quote($"{options.Capacity}".ToLowerInvariant()), ""),
            .. report.Rows,
        ];
    }

    /// <summary>The key for agents that differ only in their number; null for others.</summary>
    private static ConfigurationRow[]? FindSingle(ClusterOptions options)
    {
        var usual = AgentGroupReader.ReadSingle(new(new(null, null, []), "mesos", null), options);
        return options.Agents is [var only] && only == usual with { Count = only.Count }
            ? [new("mesos", AgentGroupReader.SingleKeys[0], $"{only.Count}", "")]
            : null;
    }

    private static IEnumerable<ConfigurationRow> IgnoredOf(LintView lint)
    {
        var rules = lint.Findings.Where(one => one.IsIgnored).Select(one => Quote(one.Rule));
        return [new("lint", "ignore", $"[{string.Join(", ", rules.Distinct())}]", "")];
    }

    private static IEnumerable<string> Of(AgentGroupOptions group)
    {
        var usual = new AgentGroupOptions();
        return Table(
            $"[[{Root}.agents]]",
            [
                ("count", $"{group.Count}"),
                ("hostname", Unless(usual.Hostname, group.Hostname)),
                ("attributes", Unless(usual.Attributes, group.Attributes)),
                ("resources", Unless(usual.Resources, group.Resources)),
                ("default_role", Unless(usual.DefaultRole, group.DefaultRole)),
                ("revocable", Unless(usual.Revocable, group.Revocable)),
                ("region", Unless(null, group.Region)),
                ("zone", Unless(null, group.Zone)),
            ]);
    }

    private static IEnumerable<string> Of(FaultOptions fault)
    {
        var usual = FaultReader.RowsOf(new() { Fault = fault.Fault });
        return Table(
            $"[[{Root}.fault]]",
            [
                ("fault", Quote(fault.Fault)),
                .. FaultReader.RowsOf(fault).Except(usual).Select(row => (row.Key, row.Value)),
                ("parameters", Inline(fault.Parameters, Quote)),
            ]);
    }

    private static IEnumerable<string> Of(TaskRuleOptions rule) => Table(
        $"[[{Root}.task_rule]]",
        [
            ("match", Quote(rule.Match)),
            ("run_for", Unless(null, rule.RunFor?.ToString())),
            ("end", Inline(rule.End, TomlText.Format)),
            ("reason", Inline(rule.Reason, Quote)),
        ]);

    private static IEnumerable<string> Of(ExecutorRuleOptions rule) => Table(
        $"[[{Root}.executor_rule]]",
        [
            ("match", Quote(rule.Match)),
            ("idle_timeout", rule.IdleTimeout is not { } idle ? null
                : Quote(idle == ExecutorRuleOptions.Never ? "never" : DurationText.Format(idle))),
            ("register_after", Unless(null, rule.RegisterAfter?.ToString())),
            ("run_for", Unless(null, rule.RunFor?.ToString())),
            ("crash_after", Unless(null, rule.CrashAfter?.ToString())),
            ("echo", rule.Echo ? "true" : null),
        ]);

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

    private static ConfigurationRow Row<T>(string table, string key, T value, OptionType<T> type) =>
        new(table, key, type.Format(value), "");

    private static string? Unless(string? usual, string? text) =>
        text is null || text == usual ? null : Quote(text);

    private static string Quote(string text) => ScenarioWriter.Quote(text);
}
