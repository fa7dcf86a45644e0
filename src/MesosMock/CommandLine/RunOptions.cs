using System.CommandLine;
using System.CommandLine.Parsing;

namespace MesosMock.CommandLine;

/// <summary>The options of a run. The types of the file's keys check their values.</summary>
internal sealed class RunOptions
{
    private const string IpKey = "ip";
    private const string IpVariable = "MESOSMOCK_IP";

    // The original tool uses the spellings with one dash.
    private readonly Option<string?> _config = new("--config", "-config", "-c")
    {
        Description = "Configuration file (TOML). The long form is --config.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _headless = new("--headless")
    {
        Description = "Do not open the console; log to standard error.",
    };

    private readonly Option<bool> _keepsTasks = new("--keep-tasks-running")
    {
        Description = "Let tasks run until something ends them, unless a [[task_rule]] says "
            + "otherwise. Without it they finish after a few seconds.",
    };

    private readonly Option<bool> _realistic = new("--realistic")
    {
        Description = "Behave as Mesos does where the defaults differ: finite capacity, no "
            + "TASK_STAGING, task states that follow the framework's capabilities, and host names "
            + "that resolve (with "
            + "--agent-port they end in .localhost).",
    };

    private readonly Option<string?> _record = new("--record")
    {
        Description = "Write every command of the run to a file, as JSON lines.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _portFile = new("--port-file")
    {
        Description = "Write the port to a file once the mock listens; remove it at the end.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _json = new("--json")
    {
        Description = "Print one line of JSON with URL, port and seed once the mock listens. "
            + "Implies --headless.",
    };

    private readonly Option<string?> _failOn = new("--fail-on")
    {
        Description = "End with exit code 1 if the linter has a finding of this severity or a "
            + "worse one: error, warning "
            + "or hint.",
        HelpName = "SEVERITY",
    };

    private readonly Option<string?> _exitWith = new("--exit-with")
    {
        Description = "End when this process has ended, such as the test that starts the mock.",
        HelpName = "PID",
    };

    private readonly RealTaskFlags _realTasks = new();

    private readonly StateOption _state = new();

    private readonly FlagsOption _masterFlags = new();

    private readonly ConsoleFlags _console = new();

    private readonly (Option<string?> Option, string Key, bool IsNumber)[] _overrides =
    [
        (new("--log-level", "-logLevel", "--logLevel")
        {
            Description = "panic, fatal, error, warn, info, debug or trace.",
            HelpName = "LEVEL",
        }, "log.level", false),
        (new("--seed")
        {
            Description = "Seed of all IDs and random draws.",
            HelpName = "N",
        }, "seed", true),
        (new("--ip")
        {
            Description = $"Address to listen on. Default ${IpVariable}, else 127.0.0.1.",
            HelpName = "IP",
        }, IpKey, false),
        (new("--hostname")
        {
            Description = "Name that clients reach the mock by, such as that of its container.",
            HelpName = "NAME",
        }, "hostname", false),
        (new("--port")
        {
            Description = "Port to listen on; 0 picks a free one.",
            HelpName = "PORT",
        }, "port", true),
        (new("--agent-port")
        {
            Description = "Port of the first agent's HTTP API; 0 picks free ones.",
            HelpName = "PORT",
        }, "agent_port", true),
        (new("--zk")
        {
            Description = "Register the masters in ZooKeeper: zk://HOST:PORT/PATH, or file://FILE.",
            HelpName = "URL",
        }, "master.zk", false),
        (new("--speed")
        {
            Description = "Speed of simulated time.",
            HelpName = "X",
        }, "speed", true),
        (new("--theme")
        {
            Description = "Name or path of the console's theme.",
            HelpName = "THEME",
        }, "console.theme", false),
    ];

    public void AddTo(Command command)
    {
        command.Add(_config);
        _state.AddTo(command);
        _masterFlags.AddTo(command);
        foreach (var (option, _, _) in _overrides)
        {
            command.Add(option);
        }

        command.Add(_realistic);
        command.Add(_keepsTasks);
        _realTasks.AddTo(command);
        command.Add(_headless);
        command.Add(_portFile);
        command.Add(_json);
        command.Add(_exitWith);
        command.Add(_failOn);
        command.Add(_record);
        _console.AddTo(command);
    }

    /// <summary>Whether an option names a configuration file.</summary>
    public bool HasFile(CommandResult result) => result.GetValue(_config) is not null;

    /// <summary>The configuration file from the options; null if there is none.</summary>
    public string? FileOf(ParseResult result) => result.GetValue(_config);

    /// <summary>Loads the configuration for the options.</summary>
    /// <param name="result">The parsed command line, without errors.</param>
    /// <param name="path">The file to use if no option names one.</param>
    /// <returns>The settings, or all problems.</returns>
    public LoadedConfiguration Load(ParseResult result, string? path = null)
    {
        path ??= result.GetValue(_config);
        var flags = new List<FlagValue>();
        foreach (var (option, key, isNumber) in _overrides)
        {
            if (result.GetValue(option) is { } text)
            {
                flags.Add(new(key, option.Name, text, isNumber));
            }
        }

        if (result.GetValue(_realistic))
        {
            flags.Add(new("realistic", _realistic.Name, "true", IsNumber: false));
        }

        // An image sets it, since arguments of "docker run" replace those of the image.
        if (Environment.GetEnvironmentVariable(IpVariable)?.Trim() is { Length: > 0 } ip
            && !flags.Exists(flag => flag.Key == IpKey))
        {
            flags.Add(new(IpKey, IpVariable, ip, IsNumber: false) { IsFallback = true });
        }

        var (state, mistake) = _state.Read(result);
        var loaded = _console.Complete(
            _masterFlags.Load(result, below => Load(path, flags, state, below)), result);
        if (mistake is not null)
        {
            return loaded with { Settings = null, Problems = [.. loaded.Problems, mistake] };
        }

        var failOn = result.GetValue(_failOn);
        List<string> ownProblems = [];
        var owner = TextOptions.Read(
            result, _exitWith, TextTypes.Long(1, int.MaxValue), ownProblems);
        string[] problems =
        [
            .. ownProblems,
            .. FindFailOnProblems(failOn, loaded.Settings),
            .. from option in (Option<string?>[])[_portFile, _record]
               where string.IsNullOrWhiteSpace(result.GetValue(option) ?? "-")
               select $"{option.Name}: is empty; allowed: the path of a file",
            .. FindSharedFiles(result, path, loaded.Settings),
            .. _realTasks.FindProblems(result, loaded.Settings?.Server is { } server
                ? server with { ControlToken = server.ControlToken ?? MockAddress.Token }
                : null),
        ];
        if (problems.Length > 0)
        {
            return loaded with { Settings = null, Problems = [.. loaded.Problems, .. problems] };
        }

        return loaded.Settings is { } settings
            ? loaded with { Settings = Complete(settings, result) with { ExitWith = (int?)owner } }
            : loaded;
    }

    /// <summary>Adds the options that are no keys of a file.</summary>
    private Settings Complete(Settings settings, ParseResult result) => settings with
    {
        IsHeadless = result.GetValue(_headless) || result.GetValue(_json),
        PortFile = result.GetValue(_portFile),
        FailOn = Severities.Find(result.GetValue(_failOn)),
        PrintsJson = result.GetValue(_json),
        Server = _realTasks.Apply(result, settings.Server with
        {
            RecordFile = result.GetValue(_record),
            Cluster = result.GetValue(_keepsTasks)
                ? settings.Cluster.KeepingTasksRunning()
                : settings.Cluster,
        }),
        File = result.GetValue(_config),
    };

    /// <summary>A file that the run writes must not be another of its files.</summary>
    private IEnumerable<string> FindSharedFiles(
        ParseResult result, string? path, Settings? settings)
    {
        (string Name, string? Path, bool IsWritten)[] named =
        [
            (_config.Name, path, false),
            (StateOption.Name, result.GetValue<string?>(StateOption.Name), false),
            (FlagsOption.Name, result.GetValue<string?>(FlagsOption.Name), false),
            ("[journal] file", settings?.Server.JournalFile, true),
            (_portFile.Name, result.GetValue(_portFile), true),
            (_record.Name, result.GetValue(_record), true),
        ];
        return
            from file in named
            let full = string.IsNullOrWhiteSpace(file.Path) ? null : Path.GetFullPath(file.Path)
            where full is not null && !UserFile.IsDevice(full)
            group file by full into same
            where same.Count() > 1 && same.Last().IsWritten
            select $"{same.Last().Name}: {same.Key} is also the file of {same.First().Name}";
    }

    private string[] FindFailOnProblems(string? severity, Settings? settings) =>
        severity is null ? []
        : Severities.Find(severity) is null ? [$"{_failOn.Name}: {Severities.Explain(severity)}"]
        : settings is { Server.Lint.IsEnabled: false }
            ? [$"{_failOn.Name}: needs the linter, and [lint] enabled is false"]
        : [];

    private static LoadedConfiguration Load(
        string? path,
        IReadOnlyList<FlagValue> flags,
        SavedState? state,
        IReadOnlyList<FlagValue> below)
    {
        if (state is null)
        {
            return KeyLines.Check(ConfigurationLoader.Load(path, [.. flags, .. below]));
        }

        var keys = ImportedConfiguration.KeysOf(state)
            .Select(key => new FlagValue(key.Key, StateOption.Name, key.Value, IsNumber: false));
        var loaded = KeyLines.Check(ConfigurationLoader.Load(
            path,
            [.. flags, .. keys, .. below],
            AgentGroups.Of(state.Agents, withIds: state.KeepsIds)));
        var notes = state.Notes.Lines.Select(line => $"{StateOption.Name}: {line}");
        return loaded with
        {
            Warnings = [.. loaded.Warnings, .. notes],
            Settings = loaded.Settings is { } settings
                ? settings with
                {
                    Server = settings.Server with { Inherited = state.Running },
                    IsCopy = true,
                }
                : null,
        };
    }
}
