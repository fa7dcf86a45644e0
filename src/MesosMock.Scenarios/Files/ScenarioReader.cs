using System.Net;
using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Files;

/// <summary>Reads a scenario file, and finds all its mistakes.</summary>
internal static class ScenarioReader
{
    public const string ToldKey = "told";
    public const string FrameworkNameKey = "framework_name";

    private const string SeedKey = "seed";
    private const string CapabilitiesKey = "emulation.task_state.follow_capabilities";
    private const int AnyFreePort = 0;

    public static readonly TimeSpan TimeoutDefault = TimeSpan.FromMinutes(10);

    private static readonly string[] Keys =
    [
        "name", SeedKey, "timeout", "subscribe_timeout", "config", "cluster", "variables", "job",
        FrameworkNameKey, FrameworkDesign.Table, ToldKey, FailureCounts.Key, Attempts.Key, "step",
    ];

    private static readonly OptionType<int> FailureCount =
        OptionTypes.Integer(1, ToldFailures.CountMax);

    private static readonly OptionType<int> AttemptCount =
        OptionTypes.Integer(1, Attempts.Limit);

    private static readonly OptionType<IReadOnlyList<string>> TaskNames =
        OptionTypes.List(OptionTypes.AnyText, "a list of task names");

    private static readonly OptionType<IReadOnlyList<TaskState>> TaskStates =
        OptionTypes.List(
            OptionTypes.Choice([
                .. Enum.GetValues<TaskState>()
                    .Select(state => (EnumNames<TaskState>.ShortName(state), state)),
            ]),
            "a list of task states, such as FAILED or LOST");

    /// <summary>The configuration keys that <see cref="Confine"/> drops: a scenario file from
    /// somebody else must be safe to try.</summary>
    public static IReadOnlyList<string> IgnoredKeys { get; } =
    [
        "ip", "port", "hostname", "agent_port", "log.file", "journal.file", "control.ip",
        "control.port", "control.hosts", "master.ports", "master.zk", "tls.authority_file",
    ];

    /// <summary>The configuration keys that each scenario sets, also without a cluster of its own.
    /// </summary>
    public static IReadOnlyList<string> OwnKeys { get; } = [SeedKey, CapabilitiesKey];

    /// <summary>Reads a scenario file.</summary>
    /// <param name="path">The file.</param>
    /// <param name="overrides">Overrides from the command line.</param>
    public static LoadedScenario Load(string path, ScenarioOverrides overrides) =>
        ReadText(path, out var problem) is { } text
            ? Read(path, text, overrides)
            : new LoadedScenario(Scenario: null, [problem]);

    /// <summary>The text of a file; null if it cannot be read.</summary>
    /// <param name="path">The file.</param>
    /// <param name="problem">Why the file cannot be read; otherwise empty.</param>
    public static string? ReadText(string path, out string problem)
    {
        try
        {
            problem = "";
            return TextFile.Decode(InputFile.Read(path));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            problem = $"{path}: {InputFile.DescribeError(path, error)}";
        }
        catch (FormatException error)
        {
            problem = $"{path}: {error.Message}";
        }

        return null;
    }

    /// <summary>Reads a scenario from its text.</summary>
    /// <param name="path">The file name for messages; <c>config</c> is relative to this
    /// path.</param>
    /// <param name="text">The text.</param>
    /// <param name="overrides">Overrides from the command line.</param>
    public static LoadedScenario Read(string path, string text, ScenarioOverrides overrides)
    {
        var document = TomlDocument.Read(text);
        ScenarioMigration.Apply(document.Root);
        var file = new ScenarioFile(path, document);
        file.AddSyntaxErrors();
        ReadVariables(file, document.Root, overrides);
        var root = new ScenarioTable(file, document.Root, "");
        root.RefuseOthersThan(Keys);
        var name = root.TryRead("name", OptionTypes.AnyText, out var given)
            ? given
            : Path.GetFileNameWithoutExtension(path);
        var timeout = root.ReadDuration("timeout") ?? TimeoutDefault;
        var cluster = ReadCluster(path, document, root, overrides);

        // Keys set in the scenario file override those in the configuration file that it uses.
        var designReport = new ConfigurationReport(path, document, flags: []);
        var design = ReadDesign(designReport, root, cluster.Settings?.Cluster.Design ?? new());
        var assumptions = ReadAssumptions(root);
        var jobTable = root.Table("job");
        var job = jobTable is null ? null : ReadJob(new ScenarioTable(file, jobTable, "job: "));
        var told = ReadTold(file, root.Table(ToldKey));
        var failed = ReadFailed(file, root.Table(FailureCounts.Key));
        var attempts = ReadAttempts(root, overrides);
        var stepReader = new StepReader(
            file,
            hasLinter: cluster.Settings?.Server.Lint.IsEnabled ?? true,
            isLearned: overrides.IsLearned || job is not null,
            design)
        { Talk = overrides.Talk };
        var steps = stepReader.ReadAll(root);
        if (steps is [] && file is { ShownOnly: not [], Problems: [] })
        {
            root.Report("step", "all steps are for a talk; open the file with --script");
        }

        string[] problems = [.. file.Problems, .. cluster.Problems, .. designReport.Problems];
        Scenario? scenario = null;
        if (problems.Length == 0 && cluster.Settings is not null)
        {
            scenario = new Scenario
            {
                File = path,
                Name = name,
                Timeout = timeout,
                Server = Prepare(WithDesign(cluster.Settings.Server, design)),
                Variables = file.Variables,
                Steps = steps,
                Told = told,
                Failed = failed,
                Attempts = attempts,
                Assumptions = job is null
                    ? assumptions
                    : assumptions with { Kind = FrameworkKind.Batch, Job = job },
            };
        }

        var ownDesign =
            designReport.Rows.Where(row => row.Source != ConfigurationRow.DefaultSource);
        return new LoadedScenario(scenario, problems)
        {
            Warnings = [.. cluster.Warnings, .. WarnOfIgnored(cluster.Rows), .. WarnOfBugs(file)],
            OwnSeed = root.Find(SeedKey) is null ? null : (long?)cluster.Settings?.Cluster.Seed,
            Variables = file.Variables.Keys,
            Rows = [.. ownDesign.UnionBy(cluster.Rows, row => row.Path)],
        };
    }

    /// <summary>Adapts the mock's options for a scenario: no outside addresses or files, and tasks
    /// keep running.</summary>
    public static MasterServerOptions Prepare(MasterServerOptions server) =>
        Confine(server with { Cluster = server.Cluster.KeepingTasksRunning() });

    public static MasterServerOptions WithDesign(
        MasterServerOptions server, FrameworkDesign design) =>
        server with { Cluster = server.Cluster with { Design = design } };

    /// <summary>Drops the settings that reach outside the mock: addresses and files.</summary>
    public static MasterServerOptions Confine(MasterServerOptions server) => server with
    {
        Address = IPAddress.Loopback,
        Port = AnyFreePort,
        ControlAddress = null,
        ControlPort = null,
        ControlHosts = [],
        JournalFile = null,
        Predecessor = null,
        SubscribeGate = null,
        ZooKeeper = null,
        Tls = server.Tls with { AuthorityFile = null },
        Cluster = server.Cluster with
        {
            Ip = $"{IPAddress.Loopback}",
            Hostname = new ClusterOptions().Hostname,
            AgentPort = null,
            ZooKeeperRelayPort = server.Cluster.ZooKeeperRelayPort is null ? null : AnyFreePort,
            FollowerPorts = [.. server.Cluster.FollowerPorts.Select(_ => AnyFreePort)],
        },
    };

    private static IEnumerable<string> WarnOfIgnored(IEnumerable<ConfigurationRow> rows) =>
        from row in rows
        where IgnoredKeys.Contains(row.Path) && row.Source != ConfigurationRow.DefaultSource
        select $"{row.Source}: {row.Path} is ignored: the mock of a scenario listens on a free "
            + "port of 127.0.0.1 and writes no file";

    /// <summary>Without its bug, the test would pass, and seem to have met it.</summary>
    private static IEnumerable<string> WarnOfBugs(ScenarioFile file) =>
        from step in file.ShownOnly
        where step.Shown is { Bug: not (null or TalkStep.NoBug) }
        select $"{file.FileName}:{step.Line}: step {step.Number}: bug is ignored: only --script "
            + "plants it; in a test, give --bug to demo-framework";

    private static void ReadVariables(
        ScenarioFile file, TomlTable root, ScenarioOverrides overrides)
    {
        if (new ScenarioTable(file, root, "").Table("variables") is not { } table)
        {
            return;
        }

        foreach (var entry in table.Entries)
        {
            if (file.FindNameProblem(entry.Key) is { } problem)
            {
                file.Problem(entry.KeySpan, $"variables: {problem}");
            }
            else if (entry.Value is not (TomlString or TomlInteger or TomlFloat or TomlUnreadable))
            {
                file.Problem(
                    entry.KeySpan,
                    $"variables: {entry.Key} is {entry.Value.TypeName}; allowed: a text or a "
                        + "number");
            }

            file.Variables[entry.Key] = TomlText.TextOf(entry.Value) ?? "";
        }

        foreach (var (name, value) in overrides.Variables)
        {
            if (file.Variables.ContainsKey(name))
            {
                file.Variables[name] = value;
            }
        }
    }

    private static Assumptions ReadAssumptions(ScenarioTable root) => new()
    {
        Name = root.TryRead(FrameworkNameKey, OptionTypes.AnyText, out var name) ? name : null,
        SubscribeTimeout = root.ReadDuration("subscribe_timeout") ?? TimeSpan.Zero,
    };

    private static FrameworkDesign ReadDesign(
        ConfigurationReport report, ScenarioTable root, FrameworkDesign defaults)
    {
        const string Name = FrameworkDesign.Table;
        var section = new SectionReader(report, Name, root.Table(Name));
        var design = DesignReader.Read(section, defaults);
        section.Finish();
        return design.WithTimeLimit();
    }

    private static Dictionary<string, TaskState[]> ReadTold(ScenarioFile file, TomlTable? given)
    {
        Dictionary<string, TaskState[]> told = [];
        foreach (var entry in given?.Entries ?? [])
        {
            var table = new ScenarioTable(file, given!, $"{ToldKey}: "); // it has an entry
            if (table.TryRead(entry.Key, TaskStates, out var states))
            {
                told[entry.Key] = [.. states];
            }
        }

        return told;
    }

    private static FailureCounts ReadFailed(ScenarioFile file, TomlTable? given)
    {
        if (given is null)
        {
            return default;
        }

        var table = new ScenarioTable(file, given, $"{FailureCounts.Key}: ");
        table.RefuseOthersThan(
            [FailureCounts.OnOneAgentKey, FailureCounts.OfOneWorkKey, FailureCounts.AgentsKey]);
        return new(
            ReadCount(FailureCounts.OnOneAgentKey),
            ReadCount(FailureCounts.OfOneWorkKey),
            ReadCount(FailureCounts.AgentsKey));

        int ReadCount(string key) => table.TryRead(key, FailureCount, out var count) ? count : 0;
    }

    private static Attempts ReadAttempts(ScenarioTable root, ScenarioOverrides overrides)
    {
        var isGiven = root.TryRead(Attempts.Key, AttemptCount, out var given);
        var max = overrides.Attempts ?? (isGiven ? given : Attempts.Default.Max);
        return new(max, Misses: []);
    }

    private static JobOutcome ReadJob(ScenarioTable table)
    {
        table.RefuseOthersThan(["finishes", "exit_code"]);
        if (table.Find("finishes") is null or TomlArray { Items: [] })
        {
            table.Report("", "finishes is missing: the names of the tasks that are to finish");
        }

        var exits = table.TryRead("exit_code", OptionTypes.Integer(0, 255), out var code);
        var job = new JobOutcome([], exits ? code : null);

        // The result of TryRead can be ignored: it reports an invalid "finishes" count, and the
        // expected job outcome is not used then.
        if (table.Find("finishes") is TomlInteger)
        {
            table.TryRead("finishes", OptionTypes.Integer(1, 1_000_000), out var count);
            return job with
            {
                Finished = [.. Enumerable.Repeat(new FinishedTask("", WasLost: false), count)],
                Names = JobNames.None,
            };
        }

        table.TryRead("finishes", TaskNames, out var names);
        return job with
        {
            Finished = [.. (names ?? []).Select(name => new FinishedTask(name, WasLost: false))],
            Names = JobNames.Written,
        };
    }

    private static LoadedConfiguration ReadCluster(
        string path, TomlDocument document, ScenarioTable root, ScenarioOverrides overrides)
    {
        var seed = overrides.Seed;
        if (root.TryRead(SeedKey, OptionTypes.Long(0, long.MaxValue), out var own))
        {
            seed ??= own;
        }

        var seedFlag = new FlagValue(SeedKey, "--seed", $"{seed ?? 1}", IsNumber: true)
        {
            IsFallback = seed is null,
        };
        var capabilitiesFlag = new FlagValue(CapabilitiesKey, path, "true", IsNumber: false)
        {
            IsFallback = true,
        };
        FlagValue[] flags = [seedFlag, capabilitiesFlag, .. overrides.Flags];
        if (overrides.ConfigFile is { } file)
        {
            return ConfigurationLoader.Load(file, flags, readInput: overrides.ReadInput);
        }

        var table = root.Table("cluster");
        if (root.TryRead("config", OptionTypes.File, out var config) && config is not null)
        {
            if (table is not null)
            {
                root.Report("config", "config and [cluster] cannot be combined");
            }

            return ConfigurationLoader.Load(
                Path.Combine(Path.GetDirectoryName(path) ?? "", config), flags);
        }

        var report = new ConfigurationReport(path, document, flags);
        var settings = SettingsReader.Read(report, table, agents: null);
        return new(settings, report.Rows, report.Problems, report.Warnings);
    }
}

/// <summary>Command-line overrides for scenario files.</summary>
/// <param name="Variables">The values of <c>--set</c>.</param>
/// <param name="Seed">The value of <c>--seed</c>; null without it.</param>
internal sealed record ScenarioOverrides(IReadOnlyDictionary<string, string> Variables, long? Seed)
{
    public static ScenarioOverrides None { get; } = new(new Dictionary<string, string>(), null);

    /// <summary>The value of <c>--attempts</c>; null without it.</summary>
    public int? Attempts { get; init; }

    /// <summary>Whether the framework's healthy state has already been learned.</summary>
    public bool IsLearned { get; init; }

    /// <summary>The panes and bugs for a talk; null if the file is read as a test.</summary>
    public TalkNames? Talk { get; init; }

    /// <summary>The file of <c>--config</c>, which replaces the scenario's cluster; or null.
    /// </summary>
    public string? ConfigFile { get; init; }

    /// <summary>Reads standard input, if <see cref="ConfigFile"/> names that.</summary>
    public Func<byte[]>? ReadInput { get; init; }

    /// <summary>The cluster's configuration keys that other command-line options
    /// override.</summary>
    public IReadOnlyList<FlagValue> Flags { get; init; } = [];
}

/// <summary>The result of reading a scenario file.</summary>
/// <param name="Scenario">The scenario; null if there are problems.</param>
/// <param name="Problems">The mistakes, one line each.</param>
internal sealed record LoadedScenario(Scenario? Scenario, IReadOnlyList<string> Problems)
{
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The seed; null unless the file has the key.</summary>
    public long? OwnSeed { get; init; }

    /// <summary>The keys of the scenario's cluster and framework.</summary>
    public IReadOnlyList<ConfigurationRow> Rows { get; init; } = [];

    /// <summary>The names in the scenario's <c>[variables]</c>.</summary>
    public IReadOnlyCollection<string> Variables { get; init; } = [];
}
