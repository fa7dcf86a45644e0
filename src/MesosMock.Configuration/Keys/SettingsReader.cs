using System.Net;
using MesosMock.Simulation.Expressions;
using Microsoft.Extensions.Logging;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads the settings from the root table of a file and from flags.</summary>
internal static class SettingsReader
{
    /// <summary>The keyword that makes a configuration key take the value of another key.</summary>
    public const string Same = "same";

    public const string LikeMesosKey = "like_mesos";
    public const string AgentCountKey = "mesos.agent_count";
    public const string CapacityKey = "mesos.capacity";

    private const long Gibibyte = 1024 * 1024 * 1024;
    private const string AgentPortKey = "agent_port";

    private static readonly OptionType<long?> Seed =
        OptionTypes.OrWord(OptionTypes.Long(0, long.MaxValue), "random", value => (long?)value);

    private static readonly OptionType<DurationDistribution?> RunTime = OptionTypes.OrWord(
        OptionTypes.Distribution with
        {
            Text = RunTimes.Type,
            Format = time => TomlText.Quote(RunTimes.Format(time)),
        },
        FrameworkDesign.Unstated,
        toNullable: time => time);

    // The log level names of the original mesosmock tool.
    private static readonly (string Word, LogLevel Meaning)[] Levels =
    [
        ("panic", LogLevel.Critical),
        ("fatal", LogLevel.Critical),
        ("error", LogLevel.Error),
        ("warn", LogLevel.Warning),
        ("info", LogLevel.Information),
        ("debug", LogLevel.Debug),
        ("trace", LogLevel.Trace),
    ];

    private static readonly OptionType<LogLevel> Level = OptionTypes.Choice(Levels);

    private static readonly OptionType<CapacityMode> Capacity = OptionTypes.Choice(
        ("infinite", CapacityMode.Infinite), ("finite", CapacityMode.Finite));

    private static readonly OptionType<string> Version = OptionTypes.Text(
        "numbers with dots, such as \"1.11.0\"",
        text => System.Version.TryParse(text, out _) ? null : $"\"{text}\" is not a version");

    private static readonly OptionType<string> Hostname = OptionTypes.Text(
        "a host name such as \"localhost\"",
        text => Uri.CheckHostName(text) == UriHostNameType.Unknown
            ? $"\"{text}\" is not a host name"
            : null);

    private static readonly OptionType<IReadOnlyList<string>> Hosts = OptionTypes.List(
        Hostname, "a list of host names or addresses without ports, such as [\"mock\"]");

    private static readonly OptionType<IReadOnlyList<string>> IgnoredRules = OptionTypes.List(
        OptionTypes.Text("a rule", FindIgnoredRuleProblem),
        "a list of RULE or RULE@FRAMEWORK, such as [\"OFFER-HELD\", \"SUB-*@spark*\"]");

    private static readonly TextType<string> ThemeText = TextTypes.Text(
        $"{string.Join(", ", ThemeNames.All)}, or the path of a file", FindThemeProblem);

    private static readonly OptionType<string> ThemeName =
        OptionTypes.Text(ThemeText with { Words = ThemeNames.All });

    private static readonly OptionType<string> CommandLine = OptionTypes.Text(
        "a command line", text => string.IsNullOrWhiteSpace(text) ? "is empty" : null);

    private static readonly OptionType<IPAddress?> OptionalIp =
        OptionTypes.OrWord(OptionTypes.IpAddress, Same, toNullable: value => value);

    private static readonly OptionType<int?> AgentPort =
        OptionTypes.OrWord(OptionTypes.Port, "off", value => (int?)value);

    private static readonly OptionType<int?> OptionalPort =
        OptionTypes.OrWord(OptionTypes.Port, Same, value => (int?)value);

    // Listings of the configuration hide the token.
    private static readonly OptionType<string?> Token = OptionTypes.OptionalText(
        "visible ASCII letters without spaces, or \"\"", FindTokenProblem) with
    {
        Format = value => value is null ? "\"\"" : "\"***\"",
    };

    public static IEnumerable<string> LevelNames => Levels.Select(level => level.Word);

    /// <summary>Reads the settings.</summary>
    /// <param name="report">Collects the results.</param>
    /// <param name="table">The root table; null if there is no file.</param>
    /// <param name="agents">Agents of a saved state, which come before those of the file.</param>
    /// <param name="defaults">The values of keys that are not given; null for the usual ones.
    /// </param>
    /// <returns>The settings; only valid if the report has no problems.</returns>
    public static Settings Read(
        ConfigurationReport report,
        TomlTable? table,
        IReadOnlyList<AgentGroupOptions>? agents,
        MasterServerOptions? defaults = null)
    {
        var root = new SectionReader(report, "", table);
        var isLikeMesos = root.Read(LikeMesosKey, fallback: false, OptionTypes.Boolean);
        var server = ReadRoot(root, defaults ?? new MasterServerOptions(), isLikeMesos);
        var log = ReadLog(root.Section("log"));
        var master = root.Section("master");
        server = ReadMaster(master, server);
        server = MastersReader.Read(master, server);
        server = AuthenticationReader.Read(master, server);
        server = AuthorizationReader.Read(master, server);
        server = server with { Cluster = MasterFlagsReader.Read(master, server.Cluster) };
        server = ZooKeeperReader.Read(master, server);
        server = TlsReader.Read(root.Section("tls"), server);

        var cluster = server.Cluster;
        if (agents is not null || EmulationReader.NeedsFiniteCapacity(root.Find("emulation")))
        {
            // A cluster imported from a saved state gets finite capacity, like the real cluster.
            cluster = cluster with { Capacity = CapacityMode.Finite };
        }

        cluster = ReadMesos(report, root, cluster, agents);
        CheckListeners(root, cluster);
        cluster = EmulationReader.Read(root.Section("emulation"), cluster);
        cluster = cluster with
        {
            Faults = [.. root.Sections("fault").Select(table => FaultReader.Read(table, cluster))],
            TaskRules = [.. root.Sections("task_rule").Select(TaskRuleReader.Read)],
            ExecutorRules =
                [.. root.Sections("executor_rule").Select(ExecutorRuleReader.Read)],
            RealTasks = RealTaskReader.Read(root.Section("run_tasks")),
            Design = DesignReader.Read(root.Section(FrameworkDesign.Table), cluster.Design),
        };
        if (root.Read(RunTimes.Key, fallback: null, RunTime) is { } time)
        {
            cluster = cluster with { TaskRules = [.. cluster.TaskRules, RunTimes.RuleOf(time)] };
        }

        cluster = isLikeMesos ? cluster.KeepingTasksRunning() : cluster;
        CheckCounts(root, cluster);
        server = ReadControl(root.Section("control"), server with { Cluster = cluster });
        server = ReadJournal(root.Section("journal"), server);
        server = server with { Lint = ReadLint(root.Section("lint")) };
        var console = ReadConsole(root.Section("console"), root.Section("keys"));
        root.Finish();
        return new() { Server = server, Log = log, Console = console, IsLikeMesos = isLikeMesos };
    }

    private static string? FindIgnoredRuleProblem(string ruleAtFramework)
    {
        var rule = ruleAtFramework.Split('@')[0];
        return Glob.FindProblem(ruleAtFramework) ?? LintRuleIds.FindProblem(rule);
    }

    private static string? FindTokenProblem(string token)
    {
        var isVisibleAscii = token.All(character => character is >= '!' and <= '~');
        return isVisibleAscii ? null : "has a character that no header takes";
    }

    private static string? FindThemeProblem(string name)
    {
        var isValid = ThemeNames.All.Contains(name) || ThemeNames.IsPath(name);
        return isValid ? null : $"unknown theme \"{name}\"";
    }

    private static MasterServerOptions ReadRoot(
        SectionReader root, MasterServerOptions server, bool isLikeMesos)
    {
        // A short random seed is easier to type than one with 19 digits.
        var seed = root.Read("seed", fallback: null, Seed) ?? Random.Shared.Next();
        var address = root.Read("ip", server.Address, OptionTypes.IpAddress);
        root.WarnOfOverriddenVariable("ip", $"{address}");
        var port = root.Read("port", server.Port, OptionTypes.Port);
        var isRealistic = root.Read("realistic", fallback: isLikeMesos, OptionTypes.Boolean);
        var cluster = isRealistic ? server.Cluster.AsRealistic() : server.Cluster;
        cluster = isLikeMesos ? cluster.StartingTasksQuickly() : cluster;
        return server with
        {
            Address = address,
            Port = port,
            Cluster = cluster with
            {
                Seed = (ulong)seed,
                Ip = $"{address}",
                Port = port,
                Hostname = root.Read("hostname", cluster.Hostname, Hostname),
                AgentPort = root.Read(AgentPortKey, cluster.AgentPort, AgentPort),
                AllowTaskDirectives = root.Read(
                    "allow_task_directives", cluster.AllowTaskDirectives, OptionTypes.Boolean),
            },
            Speed = root.Read("speed", server.Speed, OptionTypes.Number(0.001, 10_000)),
        };
    }

    private static LogSettings ReadLog(SectionReader section)
    {
        var defaults = new LogSettings();
        return new()
        {
            File = section.Read("file", defaults.File, OptionTypes.File),
            Level = section.Read("level", defaults.Level, Level),
        };
    }

    private static MasterServerOptions ReadMaster(
        SectionReader section, MasterServerOptions server)
    {
        var cluster = server.Cluster;
        cluster = cluster with
        {
            Version = section.Read("version", cluster.Version, Version),
            Region = section.Read("region", cluster.Region, AgentGroupReader.DomainName),
            Zone = section.Read("zone", cluster.Zone, AgentGroupReader.DomainName),
            HeartbeatInterval = section.Read(
                "heartbeat_interval", cluster.HeartbeatInterval, OptionTypes.Interval),
            AllocationInterval = section.Read(
                "allocation_interval", cluster.AllocationInterval, OptionTypes.Interval),
            OfferTimeout = section.Read(
                "offer_timeout", cluster.OfferTimeout, OptionTypes.IntervalOrOff),
            FilterGpuResources = section.Read(
                "filter_gpu_resources", cluster.FilterGpuResources, OptionTypes.Boolean),
        };
        AgentGroupReader.CheckDomain(section, cluster.Region, cluster.Zone);
        return server with
        {
            Cluster = cluster,
            IsContentTypeLenient = section.Read(
                "lenient_content_type", server.IsContentTypeLenient, OptionTypes.Boolean),
            IsJsonpEnabled = section.Read("jsonp", server.IsJsonpEnabled, OptionTypes.Boolean),
            BodyBytesMax = section.Read(
                "max_body_bytes", server.BodyBytesMax, OptionTypes.Long(1, Gibibyte)),
            StreamBacklogBytesMax = section.Read(
                "max_stream_backlog_bytes",
                server.StreamBacklogBytesMax,
                OptionTypes.Long(1, 64 * Gibibyte)),
        };
    }

    /// <param name="report">Collects the results.</param>
    /// <param name="root">The root table.</param>
    /// <param name="cluster">What is read so far.</param>
    /// <param name="copied">The agents of a saved state; empty for a stand-in of a master, which
    /// begins without agents, and null for any other mock.</param>
    private static ClusterOptions ReadMesos(
        ConfigurationReport report,
        SectionReader root,
        ClusterOptions cluster,
        IReadOnlyList<AgentGroupOptions>? copied)
    {
        const string AgentsKey = "agents";
        var section = root.Section("mesos");
        var single = AgentGroupReader.ReadSingle(section, cluster);
        var capacity = section.Read("capacity", cluster.Capacity, Capacity);
        var tables = root.Sections(AgentsKey);
        var groups = (copied ?? [])
            .Select(group => AgentGroupReader.WithoutSavedAddress(group, cluster.AgentPort))
            .ToList();
        AgentGroupReader.Show(report, groups, firstIndex: tables.Count);
        groups.AddRange(tables.Select(table => AgentGroupReader.Read(table, cluster)));
        if (copied is [])
        {
            const string Reason = "mesos-agent adds agents";
            groups.Clear();
            root.Ignore([AgentsKey], Reason);
            section.Ignore(AgentGroupReader.SingleKeys, Reason);
        }
        else if (groups.Count > 0)
        {
            var reason = copied is null ? "there are [[agents]] groups" : AgentGroupReader.Copied;
            section.Ignore(AgentGroupReader.SingleKeys, reason);
        }
        else
        {
            groups.Add(single);
        }

        return cluster with { Capacity = capacity, Agents = groups };
    }

    private static void CheckCounts(SectionReader root, ClusterOptions cluster)
    {
        var all = cluster.Agents.Sum(group => (long)group.Count);
        if (all > AgentGroupReader.CountMax)
        {
            root.Problem(
                "agents", $"has {all} agents in all; allowed: up to {AgentGroupReader.CountMax}");
        }

        if (cluster.Faults.Count > FaultRules.AliveMax)
        {
            root.Problem(
                "fault",
                $"has {cluster.Faults.Count} tables; allowed: up to {FaultRules.AliveMax}");
        }
    }

    /// <summary>Limits the number of listening agents, since each needs a port and a socket on this
    /// computer.</summary>
    private static void CheckListeners(SectionReader root, ClusterOptions cluster)
    {
        if (cluster.AgentPort is not { } first)
        {
            return;
        }

        var count = cluster.Agents.Sum(group => (long)group.Count);
        var portsLeft = IPEndPoint.MaxPort - first + 1;
        var countMax = Math.Min(ClusterOptions.ListeningAgentsMax, portsLeft);
        if (count > countMax)
        {
            root.Problem(
                AgentPortKey,
                $"is for at most {countMax} agents, and there are {count}; allowed: \"off\"");
        }

        var hasConsecutivePorts =
            first > 0 && cluster.Agents.All(group => group is { Ip: null, Port: null });
        if (!hasConsecutivePorts)
        {
            return;
        }

        var last = first + count - 1;
        var clashes = cluster.FollowerPorts.Where(port => port >= first && port <= last).ToList();
        if (clashes is [var taken, ..])
        {
            root.Problem(
                AgentPortKey,
                $"an agent and a master would both have port {taken}; move it, or [master] ports");
        }
    }

    private static MasterServerOptions ReadControl(
        SectionReader section, MasterServerOptions server) => server with
        {
            IsControlEnabled = section.Read(
                "enabled", server.IsControlEnabled, OptionTypes.Boolean),
            ControlAddress = section.Read("ip", server.ControlAddress, OptionalIp),
            ControlPort = section.Read("port", server.ControlPort, OptionalPort),
            ControlToken = section.Read("token", server.ControlToken, Token),
            ControlHosts = section.Read("hosts", server.ControlHosts, Hosts),
            IsControlReadOnly = section.Read(
                "read_only", server.IsControlReadOnly, OptionTypes.Boolean),
        };

    private static MasterServerOptions ReadJournal(
        SectionReader section, MasterServerOptions server) => server with
        {
            JournalFile = section.Read("file", server.JournalFile, OptionTypes.File),
            JournalEntriesMax = section.Read(
                "keep", server.JournalEntriesMax, OptionTypes.Integer(1, 10_000_000)),
        };

    private static LintOptions ReadLint(SectionReader section)
    {
        var defaults = new LintOptions();
        return new()
        {
            IsEnabled = section.Read("enabled", defaults.IsEnabled, OptionTypes.Boolean),
            Ignore = section.Read("ignore", defaults.Ignore, IgnoredRules),
        };
    }

    private static ConsoleSettings ReadConsole(SectionReader section, SectionReader keys)
    {
        var defaults = new ConsoleSettings();
        var lines = keys.ReadAll(fallback: "", CommandLine).Select(pair =>
            KeyValuePair.Create(pair.Key, ConfigurationMigration.MigrateKeyLine(pair.Value)));
        return new()
        {
            Theme = section.Read("theme", defaults.Theme, ThemeName),
            FramesPerSecondMax = section.Read(
                "fps", defaults.FramesPerSecondMax, OptionTypes.Integer(1, 60)),
            HasClassicKeys = section.Read(
                "keymap",
                defaults.HasClassicKeys,
                OptionTypes.Choice(("default", false), ("classic", true))),
            Keys = [.. lines],
        };
    }
}
