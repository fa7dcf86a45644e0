namespace MesosMock.Scenarios.Grading;

/// <summary>The cluster of <c>grade</c>: like a real one, quick, and without trouble of its own.
/// </summary>
internal static class GradeCluster
{
    private static readonly TimeSpan JobTaskTime = TimeSpan.FromSeconds(3);

    // A configuration file may replace each of them.
    private static readonly (string Key, string Value)[] Defaults =
    [
        ("realistic", "true"),
        ("master.heartbeat_interval", "3s"),
        ("mesos.agent_count", "4"),
        ("emulation.task_state.delay_task_starting", "250ms"),
        ("emulation.task_state.delay_task_next_state", "250ms"),
    ];

    // The starts of keys.
    private static readonly string[] Ignored =
    [
        "fault", "task_rule", "executor_rule", "speed", "allow_task_directives", "emulation.agent",
        "emulation.resources", "emulation.task_state.ratio_", .. ScenarioReader.IgnoredKeys,
    ];

    /// <summary>The same as lines of a configuration.</summary>
    public static IEnumerable<string> Lines => Defaults.Select(key =>
        $"{key.Key} = "
        + (bool.TryParse(key.Value, out _) || key.Value.All(char.IsAsciiDigit)
            ? key.Value
            : TomlText.Quote(key.Value)));

    /// <summary>Reads the configuration.</summary>
    /// <param name="path">The file of <c>--config</c>; null for none.</param>
    /// <param name="seed">The value of <c>--seed</c>; null without it.</param>
    public static LoadedConfiguration Load(string? path, string? seed) => ConfigurationLoader.Load(
        path,
        [
            new("seed", "--seed", seed ?? "1", IsNumber: true) { IsFallback = seed is null },
            .. Defaults.Select(key =>
                new FlagValue(key.Key, "grade", key.Value, IsNumber: false) { IsFallback = true }),
        ]);

    /// <summary>One line for each table or key of the file that <see cref="Calm"/> leaves out.
    /// </summary>
    public static IEnumerable<string> WarnOfIgnored(IEnumerable<ConfigurationRow> rows) =>
        from row in rows
        where row.Source != ConfigurationRow.DefaultSource
        let key = Array.Find(Ignored, key => row.Path.StartsWith(key, StringComparison.Ordinal))
        where key is not null
        group row by key into same
        select $"{same.First().Source}: {same.First().Path} is ignored, like all keys that inject "
            + "failures, write files or set addresses";

    /// <summary>Takes the cluster's shape, and leaves out all that breaks or ends tasks.</summary>
    public static MasterServerOptions Calm(MasterServerOptions server)
    {
        var (cluster, tasks) = (server.Cluster, server.Cluster.TaskState);
        return ScenarioReader.Prepare(server with
        {
            Speed = 1,
            Cluster = cluster with
            {
                Faults = [],
                TaskRules = [],
                ExecutorRules = [],
                AllowTaskDirectives = false,
                Agent = new(),
                Resources = new(),
                TaskState = new()
                {
                    DelayTaskStaging = tasks.DelayTaskStaging,
                    DelayTaskStarting = tasks.DelayTaskStarting,
                    DelayTaskNextState = tasks.DelayTaskNextState,
                    SendTaskStaging = tasks.SendTaskStaging,
                    FollowCapabilities = tasks.FollowCapabilities,
                },
            },
        });
    }

    /// <summary>The same mock, in which tasks finish soon.</summary>
    public static MasterServerOptions ForJobs(MasterServerOptions server) => server with
    {
        Cluster = server.Cluster with
        {
            TaskRules =
                [new() { Match = "task(*)", RunFor = DurationDistribution.Constant(JobTaskTime) }],
        },
    };
}
