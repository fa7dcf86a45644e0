using System.CommandLine;
using System.CommandLine.Parsing;

namespace MesosMock.CommandLine;

/// <summary>The options for starting a mock. Their values are validated by the types of the
/// matching configuration keys.</summary>
internal sealed class RunOptions(Func<byte[]> readInput)
{
    private const string IpKey = "ip";
    private const string SeedKey = "seed";
    private const string ThemeKey = "console.theme";
    private const string IpVariable = "MESOSMOCK_IP";

    private readonly ClusterFlags _cluster = new();

    private readonly Option<bool> _headless = new("--headless")
    {
        Description = "Do not open the console; log to standard error.",
    };

    private readonly Option<string?> _record = TextOptions.Create(
        "--record", "FILE", "Write every command of the run to a file, as JSON lines.");

    private readonly Option<string?> _html = ReportOptions.CreateForRun();

    private readonly Option<string?> _portFile = TextOptions.Create(
        "--port-file", "FILE",
        "Write the port to a file once the mock listens; remove it at the end.");

    private readonly Option<bool> _json = new("--json")
    {
        Description = "Print one line of JSON with URL, port and seed once the mock listens. "
            + "Implies --headless.",
    };

    private readonly Option<string?> _failOn = TextOptions.Create(
        "--fail-on", "SEVERITY",
        "End with exit code 1 after a failed verdict, or a linter's finding of this severity or a "
            + "worse one: error, warning (a weak verdict, too) or hint.");

    private readonly Option<string?> _exitWith = TextOptions.Create(
        "--exit-with", "PID",
        "End when this process has ended, such as the test that starts the mock.");

    private readonly Option<string?> _scenario = TextOptions.Create(
        "--scenario", "FILE", "Start the cluster of a scenario file, which a test then plays.");

    private readonly RealTaskFlags _realTasks = new();

    private readonly StateOption _state = new();

    private readonly FlagsOption _masterFlags = new();

    private readonly ConsoleFlags _console = new();

    private readonly ScriptOption _script = new();

    private readonly KeyOption[] _overrides =
    [
        new KeyOption(
            TextOptions.Create(
                "--log-level",
                "LEVEL",
                "panic, fatal, error, warn, info, debug or trace. The original Mesosmock's "
                    + "-logLevel does the same.",
                aliases: ["-logLevel", "--logLevel"]),
            Key: "log.level",
            IsNumber: false),
        new KeyOption(
            TextOptions.Create("--seed", "N", "Seed of all IDs and random draws."),
            Key: SeedKey,
            IsNumber: true),
        new KeyOption(
            TextOptions.Create(
                "--ip", "IP", $"Address to listen on. Default ${IpVariable}, else 127.0.0.1."),
            Key: IpKey,
            IsNumber: false),
        new KeyOption(
            TextOptions.Create(
                "--hostname",
                "NAME",
                "Name that clients reach the mock by, such as that of its container."),
            Key: "hostname",
            IsNumber: false),
        new KeyOption(
            TextOptions.Create("--port", "PORT", "Port to listen on; 0 picks a free one."),
            Key: "port",
            IsNumber: true),
        new KeyOption(
            TextOptions.Create(
                "--agent-port", "PORT", "Port of the first agent's HTTP API; 0 picks free ones."),
            Key: "agent_port",
            IsNumber: true),
        new KeyOption(
            TextOptions.Create(
                "--zk",
                "URL",
                "Register the masters in ZooKeeper: zk://HOST:PORT/PATH, or file://FILE."),
            Key: "master.zk",
            IsNumber: false),
        new KeyOption(
            TextOptions.Create("--speed", "X", "Speed of simulated time."),
            Key: "speed",
            IsNumber: true),
        new KeyOption(
            TextOptions.Create("--theme", "THEME", "Name or path of the console's theme."),
            Key: ThemeKey,
            IsNumber: false),
    ];

    /// <summary>Adds the command-line options that apply only when the mock runs with a user's
    /// framework.</summary>
    public void AddTestOptionsTo(Command command) => command.Add(_scenario);

    public void AddScriptTo(Command command) => _script.AddTo(command);

    public void AddTo(Command command)
    {
        _cluster.AddTo(command);
        _state.AddTo(command);
        _masterFlags.AddTo(command);
        command.AddOptions(_overrides.Select(flag => flag.Option));
        _realTasks.AddTo(command);
        command.AddOptions(_headless, _portFile, _json, _exitWith, _failOn, _record, _html);
        _console.AddTo(command);
    }

    /// <summary>Whether an option names a configuration file.</summary>
    public bool HasFile(CommandResult result) => result.GetValue(_cluster.Config) is not null;

    /// <summary>The configuration file from the options; null if there is none.</summary>
    public string? FileOf(ParseResult result) => result.GetValue(_cluster.Config);

    /// <summary>The files that the options name for reading.</summary>
    public (string Name, string? Path)[] InputsOf(ParseResult result) =>
    [
        (_cluster.Config.Name, result.GetValue(_cluster.Config)),
        (_scenario.Name, result.GetValue(_scenario)),
        (ScriptOption.Name, _script.FileOf(result)),
        (StateOption.Name, result.GetValue<string?>(StateOption.Name)),
        (FlagsOption.Name, result.GetValue<string?>(FlagsOption.Name)),
    ];

    /// <summary>Loads the configuration for the options.</summary>
    /// <param name="result">The parsed command line, without errors.</param>
    /// <param name="path">The file to use if no option names one.</param>
    /// <param name="draft">Stands for the file's content; null to read the file.</param>
    /// <returns>The settings, or all problems.</returns>
    public LoadedConfiguration Load(ParseResult result, string? path = null, byte[]? draft = null)
    {
        path ??= result.GetValue(_cluster.Config);
        var flags = ReadOverrides(result);
        var (state, stateProblem) = _state.Read(result);
        var scenario = result.GetValue(_scenario);
        if (scenario is null && IsDrivenByTest(result))
        {
            var usual = TestConfiguration.Fallbacks(hasAgents: state is not null);
            flags = [.. flags.Select(TestConfiguration.AsGiven).UnionBy(usual, flag => flag.Key)];
        }

        var loaded = _masterFlags.Load(result, fallbacks => scenario is { Length: > 0 }
            ? TestConfiguration.LoadScenario(scenario, [.. flags, .. fallbacks])
            : LoadFromSources(path, draft, flags, state, fallbacks));
        loaded = _console.Complete(loaded, result);
        if (stateProblem is not null)
        {
            return loaded.WithProblems(stateProblem);
        }

        List<string> problems = [];
        var ownerId =
            TextOptions.Read(result, _exitWith, TextTypes.Long(1, int.MaxValue), problems);
        if (result.GetValue(_failOn) is { } severity && Severities.Find(severity) is null)
        {
            problems.Add($"{_failOn.Name}: {Severities.Explain(severity)}");
        }

        var talk = _script.Read(result);
        problems.AddRange(talk?.Problems ?? []);
        problems.AddRange(FindScenarioProblems(result, path is not null || state is not null));
        problems.AddRange(FindRealTaskProblems(result, loaded.Settings?.Server));
        if (problems.Count > 0)
        {
            return loaded.WithProblems(problems);
        }

        if (loaded.Settings is null)
        {
            return loaded;
        }

        var settings = Complete(loaded.Settings, result) with { ExitWith = (int?)ownerId };
        var ignored = settings.IsHeadless ? WarnOfConsoleOptions(result) : [];
        return loaded with
        {
            Settings = settings with { Console = settings.Console with { Script = talk?.Script } },
            Warnings = [.. loaded.Warnings, .. ignored, .. talk?.Warnings ?? []],
        };
    }

    private IEnumerable<string> WarnOfConsoleOptions(ParseResult result)
    {
        var theme = _overrides.Single(flag => flag.Key == ThemeKey).Option;
        return TextOptions.WarnOfIgnored(
            result, [theme, .. _console.TerminalOptions], "without a console");
    }

    /// <summary>Reads the options and the environment variable that override keys of the
    /// configuration file.</summary>
    private List<FlagValue> ReadOverrides(ParseResult result)
    {
        var flags = _cluster.Read(result).ToList();
        foreach (var (option, key, isNumber) in _overrides)
        {
            if (result.GetValue(option) is { } text)
            {
                flags.Add(new FlagValue(key, option.Name, text, isNumber));
            }
        }

        if (_script.Read(result)?.Seed is { } seed && !flags.Exists(flag => flag.Key == SeedKey))
        {
            flags.Add(new FlagValue(SeedKey, ScriptOption.Name, $"{seed}", IsNumber: true));
        }

        // The Docker image sets this variable, since arguments of "docker run" would replace --ip.
        var ip = Environment.GetEnvironmentVariable(IpVariable)?.Trim();
        if (!string.IsNullOrEmpty(ip) && !flags.Exists(flag => flag.Key == IpKey))
        {
            flags.Add(new FlagValue(IpKey, IpVariable, ip, IsNumber: false) { IsFallback = true });
        }

        return flags;
    }

    private bool IsDrivenByTest(ParseResult result) =>
        result.GetValue(_json) && result.GetValue(_exitWith) is not null;

    private IEnumerable<string> FindScenarioProblems(ParseResult result, bool hasCluster)
    {
        if (result.GetValue(_scenario) is not { } path)
        {
            yield break;
        }

        if (string.IsNullOrWhiteSpace(path))
        {
            yield return $"{_scenario.Name}: is empty; allowed: the path of a file";
        }

        if (hasCluster)
        {
            yield return $"{_scenario.Name}: the file has its own cluster, so it cannot be "
                + "combined with a configuration or a saved state";
        }

        if (!IsDrivenByTest(result))
        {
            yield return $"{_scenario.Name}: is for a test, which also gives --json and "
                + "--exit-with; to play a file, use mesosmock scenario run";
        }
    }

    private IEnumerable<string> FindRealTaskProblems(
        ParseResult result, MasterServerOptions? server)
    {
        if (server is { ControlToken: null })
        {
            server = server with { ControlToken = MockAddress.Token };
        }

        return _realTasks.FindProblems(result, server);
    }

    /// <summary>Adds the options that have no key in a configuration file.</summary>
    private Settings Complete(Settings settings, ParseResult result)
    {
        var file = result.GetValue(_cluster.Config);
        var server = settings.Server with { RecordFile = result.GetValue(_record) };
        settings = settings with
        {
            IsHeadless = result.GetValue(_headless) || result.GetValue(_json),
            HtmlFile = result.GetValue(_html),
            PortFile = result.GetValue(_portFile),
            FailOn = Severities.Find(result.GetValue(_failOn)),
            PrintsJson = result.GetValue(_json),
            Server = _realTasks.Apply(result, server),
            File = file == ConfigurationLoader.Input ? null : file,
        };
        return IsDrivenByTest(result) ? TestConfiguration.Open(settings) : settings;
    }

    private LoadedConfiguration LoadFromSources(
        string? path,
        byte[]? draft,
        IReadOnlyList<FlagValue> flags,
        SavedState? state,
        IReadOnlyList<FlagValue> fallbacks)
    {
        if (state is null)
        {
            return LoadFile([.. flags, .. fallbacks], groups: null);
        }

        var keys = ImportedConfiguration.KeysOf(state).Select(key =>
            new FlagValue(key.Key, StateOption.Name, key.Value, IsNumber: false)
            {
                IsFallback = true,
            });
        FlagValue[] values = [.. flags, .. keys, .. fallbacks];
        var agents = AgentGroups.Of(state.Agents, withIds: state.KeepsIds);
        var loaded = LoadFile(values, agents);
        var notes = state.Notes.Lines.Select(line => $"{StateOption.Name}: {line}");
        var settings = loaded.Settings;
        if (settings is not null)
        {
            var server = settings.Server with { Inherited = state.Running };
            settings = settings with { Server = server, IsCopy = true };
        }

        return loaded with { Warnings = [.. loaded.Warnings, .. notes], Settings = settings };

        LoadedConfiguration LoadFile(FlagValue[] all, IReadOnlyList<AgentGroupOptions>? groups) =>
            KeyLines.Check(draft is null
                ? ConfigurationLoader.Load(path, all, groups, readInput)
                : ConfigurationLoader.Read(path, draft, all, groups));
    }

    /// <summary>An option that stands for a key of the configuration file.</summary>
    private sealed record KeyOption(Option<string?> Option, string Key, bool IsNumber);
}
