namespace MesosMock.Scenarios.Grading;

/// <summary>The default cluster for <c>grade</c>: realistic, quick, and with no faults except those
/// that checks inject.</summary>
internal static class GradeCluster
{
    private const int HeartbeatSeconds = 3;
    private const string Competitors = "emulation.resources.competitors";

    private static readonly TimeSpan JobTaskTime = TimeSpan.FromSeconds(3);

    // A configuration file may override each of these defaults.
    private static readonly (string Key, string Value)[] Defaults =
    [
        ("realistic", "true"),
        ("master.heartbeat_interval", $"{HeartbeatSeconds}s"),
        ("mesos.agent_count", "4"),
        ("emulation.task_state.delay_task_starting", "250ms"),
        ("emulation.task_state.delay_task_next_state", "250ms"),
    ];

    private static readonly Glob[] Dropped =
    [
        new("fault[*"), new("task_rule[*"), new("executor_rule[*].run_for"),
        new("executor_rule[*].crash_after"), new("speed"), new("allow_task_directives"),
        new("emulation.agent.ratio_*"), new("emulation.resources.ratio_*"),
        new("emulation.task_state.ratio_*"),
    ];

    private static readonly Glob[] RunTimeKeys =
        [new("task_rule[*].match"), new("task_rule[*].run_for")];

    /// <summary>Reads the configuration.</summary>
    /// <param name="path">The file of <c>--config</c>; null for none.</param>
    /// <param name="seed">The value of <c>--seed</c>; null without it.</param>
    /// <param name="flags">The other keys that the command line overrides.</param>
    /// <param name="readInput">Reads standard input, if the path names that.</param>
    public static LoadedConfiguration Load(
        string? path,
        string? seed,
        IEnumerable<FlagValue>? flags = null,
        Func<byte[]>? readInput = null)
    {
        var seedFlag = new FlagValue("seed", "--seed", seed ?? "1", IsNumber: true)
        {
            IsFallback = seed is null,
        };
        var defaults = Defaults.Select(pair =>
            new FlagValue(pair.Key, "grade", pair.Value, IsNumber: false) { IsFallback = true });
        FlagValue[] all = [seedFlag, .. flags ?? [], .. defaults];
        return ConfigurationLoader.Load(path, all, readInput: readInput);
    }

    /// <summary>Whether the configuration's task rules say how long tasks run. Otherwise no task
    /// ends, since only the user can state which task terminations the framework expects.</summary>
    public static bool KeepsRunTimes(FrameworkDesign design, bool hasProbe) => hasProbe
        || design.SpeaksOfJobs()
        || design.HasAppOfJobs()
        || design is { Healthy: not null } or { Kind: FrameworkKind.Queue };

    /// <summary>One warning for each kind of key in the configuration file that <c>grade</c>
    /// ignores.</summary>
    public static IEnumerable<string> WarnOfIgnored(
        LoadedConfiguration loaded, bool keepsRunTimes = false)
    {
        var usualRows = Load(path: null, seed: null).Rows;
        var usual = usualRows.Select(row => (row.Path, row.Value)).ToHashSet();
        var isStarving = loaded.Settings is { } settings
            && !HasLimitedCompetitors(settings.Server.Cluster.Resources);
        var changed = loaded.Rows.Where(row =>
            row.Source != ConfigurationRow.DefaultSource && !usual.Contains((row.Path, row.Value)));
        var warnedKinds = new HashSet<string>();
        foreach (var row in changed)
        {
            var isKept = keepsRunTimes && RunTimeKeys.Any(key => key.Matches(row.Path));
            var pattern = isKept ? null : FindDropped(row);
            var starvesFramework = isStarving && row.Path == Competitors;
            var isIgnored = pattern is not null
                || starvesFramework
                || ScenarioReader.IgnoredKeys.Contains(row.Path);
            if (!isIgnored)
            {
                continue;
            }

            var kind = pattern ?? row.Path;
            var remedy = RunTimeKeys.Any(key => key.Matches(row.Path))
                ? $"; to test these jobs, state {FrameworkDesign.RetriesJobsKey} in "
                    + $"[{FrameworkDesign.Table}]"
                : "";
            if (warnedKinds.Add(kind))
            {
                yield return $"{row.Source}: {row.Path} is ignored, like all keys that "
                    + $"inject failures, end tasks, write files or set addresses{remedy}";
            }
        }
    }

    /// <summary>Builds the mock's options from a configuration, with the keys needed to write a
    /// scenario file.</summary>
    public static MasterServerOptions ServerOf(
        LoadedConfiguration loaded, bool keepsRunTimes = false)
    {
        var server = Calm(loaded.Settings?.Server ?? new(), keepsRunTimes);
        var kept = ChangedKeys.Of(loaded.Rows.Where(
            row => FindDropped(row) is null && !row.IsOfDesign));
        return server with { Cluster = server.Cluster with { ChangedKeys = kept } };
    }

    /// <summary>The <c>[cluster]</c> tables of a scenario that runs on this mock.</summary>
    public static IEnumerable<string> LinesOf(MasterServerOptions server)
    {
        var cluster = new ObservedCluster(server.Cluster, Instant.Epoch);
        if (server.Lint.IsEnabled)
        {
            // If the cluster had no linter, the written tables would switch linting off.
            cluster.Observers.StartLinter(server.Lint);
        }

        return ClusterTables.LinesOf(cluster.View);
    }

    /// <summary>Keeps the settings that describe the cluster and the executors, and drops all
    /// settings that break or end tasks.</summary>
    public static MasterServerOptions Calm(MasterServerOptions server, bool keepsRunTimes = false)
    {
        var cluster = server.Cluster;
        var tasks = cluster.TaskState;
        var resources = cluster.Resources;
        var executors =
            cluster.ExecutorRules.Select(rule => rule with { RunFor = null, CrashAfter = null });
        var runTimes = cluster.TaskRules
            .Where(rule => keepsRunTimes && rule.RunFor is not null)
            .Select(rule => new TaskRuleOptions { Match = rule.Match, RunFor = rule.RunFor });
        return ScenarioReader.Prepare(server with
        {
            Speed = 1,
            Cluster = cluster with
            {
                Faults = [],
                TaskRules = [.. runTimes],
                ExecutorRules = [.. executors],
                AllowTaskDirectives = false,
                Agent = new()
                {
                    DelayAgentDetected = cluster.Agent.DelayAgentDetected,
                    DelayAgentRegistration = cluster.Agent.DelayAgentRegistration,
                },
                Resources = HasLimitedCompetitors(resources)
                    ? resources with { RatioLost = 0 }
                    : new(),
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

    /// <summary>Adapts the mock's options to a framework with only jobs: those without their
    /// own run time finish soon.</summary>
    public static MasterServerOptions For(FrameworkKind kind, MasterServerOptions server)
    {
        if (kind is not (FrameworkKind.Batch or FrameworkKind.Queue))
        {
            return server;
        }

        var own = server.Cluster.TaskRules.Where(rule => rule.RunFor != RunTimes.Endless);
        var finish = RunTimes.RuleOf(DurationDistribution.Constant(JobTaskTime));
        return server with { Cluster = server.Cluster with { TaskRules = [.. own, finish] } };
    }

    /// <summary>Why a check cannot run on a mock that it shares; null if it can.</summary>
    public static string? FindLack(MasterServerOptions server, Check check) => server.Cluster switch
    {
        { FollowerPorts.Count: 0 } when check.NeedsFollowers =>
            "the check needs several masters: [master] count = 3",
        { HeartbeatInterval.TotalSeconds: HeartbeatSeconds } when check.NeedsUsualHeartbeats =>
            "the check needs slow heartbeats: [master] heartbeat_interval = \"15s\"",
        _ => null,
    };

    /// <summary>Gives the mock what a check lacks. Further masters get free ports.</summary>
    public static MasterServerOptions For(Check check, MasterServerOptions server)
    {
        if (FindLack(server, check) is null)
        {
            return server;
        }

        var cluster = check.NeedsFollowers
            ? server.Cluster with { FollowerPorts = [0, 0] }
            : server.Cluster with { HeartbeatInterval = new ClusterOptions().HeartbeatInterval };
        return server with { Cluster = cluster };
    }

    /// <returns>The pattern that drops a key; null for a key that is kept.</returns>
    private static string? FindDropped(ConfigurationRow row) =>
        Dropped.Where(glob => glob.Matches(row.Path)).Select(glob => glob.Text).FirstOrDefault();

    /// <summary>Whether emulated competing frameworks have resource limits. Without limits they
    /// would leave the framework under test nothing.</summary>
    private static bool HasLimitedCompetitors(ResourceEmulationOptions resources) =>
        resources is { CompetitorCpus: > 0, CompetitorMem: > 0 };
}
