using System.CommandLine;
using System.Text;

namespace MesosMock.CommandLine;

/// <summary>
/// <c>stand-ins</c> writes scripts with the names of Mesos's programs. The script of the master
/// repeats the options of this command, and so only a command line turns real tasks on.
/// </summary>
internal sealed class StandInsCommand
{
    private const UnixFileMode ExecutableMode = (UnixFileMode)0b111_101_101; // rwxr-xr-x
    private const UnixFileMode PrivateMode = (UnixFileMode)0b111_000_000; // rwx------

    // Runs mesos-NAME for "mesos NAME", as src/cli/mesos.cpp does.
    private const string DispatcherName = "mesos";
    private const string Dispatcher = """
        name=${1:?usage: mesos master|agent [--NAME=VALUE...]}
        shift
        program=${0%/*}/mesos-$name
        [ -x "$program" ] || program=mesos-$name
        exec "$program" "$@"
        """;

    private static readonly string[] Scripts = [.. StandIn.Names, DispatcherName];

    // A test suite expects Mesos's behaviour. Flags and a configuration file may override each of
    // these defaults.
    private static readonly (string Key, string Value)[] Defaults =
    [
        (SettingsReader.LikeMesosKey, "true"),
        ("master.agent_ping_timeout", "15s"),
    ];

    private readonly Argument<string> _folder = new("DIR")
    {
        Description = "The folder for the scripts; it is made if it is missing.",
    };

    private readonly Option<string?> _config = TextOptions.Create(
        "--config", "FILE",
        "Configuration file (TOML) for the master; the flags of Mesos override it.", "-c");

    private readonly RealTaskFlags _realTasks = new();

    public static Command Create(CommandContext context)
    {
        var self = new StandInsCommand();
        var command = self.CreateWithOptions(
            "stand-ins", "Put mesos-master and mesos-agent into a folder, for an existing suite.");
        command.Add(self._folder);
        command.SetAction(line => self.Write(line, context));
        return command;
    }

    public static Task<int> RunMasterAsync(
        StandIn standIn, CommandContext context, CancellationToken cancellationToken)
    {
        var self = new StandInsCommand();
        var line = self.CreateWithOptions(standIn.Name, description: "").Parse(standIn.Own);
        if (line.Errors is [var error, ..])
        {
            context.Error.WriteLine($"{standIn.Name}: {error.Message}");
            return Task.FromResult(ExitCodes.Usage);
        }

        var flags = new ImportedFlags(standIn.Name, standIn.ReadFlags(), isStandIn: true);
        var loaded = self.Load(line, flags.Keys);
        var notes = flags.Notes.Select(note => $"{standIn.Name}: {note}");
        ConfigCommands.WriteLines(
            context.Error, [.. loaded.Problems, .. loaded.Warnings, .. notes]);
        return loaded.Settings is { } settings
            ? context.Run(settings, cancellationToken)
            : Task.FromResult(ExitCodes.Usage);
    }

    private Command CreateWithOptions(string name, string description)
    {
        var command = new Command(name, description) { _config };
        _realTasks.AddTo(command);
        return command;
    }

    private LoadedConfiguration Load(ParseResult line, IReadOnlyList<FlagValue> flags)
    {
        var listening = new FlagValue("agent_port", StandIn.MasterName, "0", IsNumber: true);
        var defaults = Defaults.Select(pair =>
            new FlagValue(pair.Key, StandIn.MasterName, pair.Value, IsNumber: false)
            {
                IsFallback = true,
            });
        var loaded = ConfigurationLoader.Load(
            line.GetValue(_config), [listening, .. flags, .. defaults], agents: []);
        if (loaded.Settings is not { } settings)
        {
            return loaded;
        }

        var server = settings.Server with
        {
            ControlToken = settings.Server.ControlToken ?? MockAddress.Token,
            ReadAgentFlags = AgentFlagsReader.Read,

            // Randomizes the master id: agents and frameworks keep ids from an earlier master,
            // which may have had the same seed.
            Cluster = settings.Cluster with { MasterIdOffset = (ulong)Random.Shared.NextInt64() },
        };
        var problems = _realTasks.FindProblems(line, server).ToList();
        if (problems.Count > 0)
        {
            return loaded.WithProblems(problems);
        }

        settings = settings with
        {
            Server = _realTasks.Apply(line, server),
            IsHeadless = true,
            Rows = loaded.Rows,
        };
        return loaded with { Settings = settings };
    }

    private int Write(ParseResult line, CommandContext context)
    {
        var given = line.GetRequiredValue(_folder);
        var folder = Path.GetFullPath(given.Length == 0 ? "." : given);
        var loaded = Load(line, flags: []);
        ConfigCommands.WriteLines(context.Error, [.. loaded.Problems, .. loaded.Warnings]);
        if (loaded.Settings is null)
        {
            return ExitCodes.Usage;
        }

        try
        {
            WriteScripts(folder, OptionsOfMaster(line));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            context.Error.WriteLine(SafeText.Of($"stand-ins: {error.Message}"));
            return ExitCodes.Usage;
        }

        var tasks = _realTasks.RunsTasks(line)
            ? Server.Processes.RealTaskSetup.WarningOf(_realTasks.IgnoresImages(line))
            : "tasks are simulated, and run until they are killed; --run-tasks runs their commands";
        var written = Scripts.Where(name => !IsForeign(Path.Combine(folder, name)));
        context.Error.WriteLine($"wrote {string.Join(", ", written)}; {tasks}");
        context.Output.WriteLine($"export PATH={Shell.Posix.Quote(folder)}:\"$PATH\"");
        return ExitCodes.Good;
    }

    /// <summary>The options for the master's stand-in script, with absolute paths, since a test
    /// suite may start it in any folder.</summary>
    private List<string> OptionsOfMaster(ParseResult line)
    {
        var words = _realTasks.ScriptArguments(line);
        if (line.GetValue(_config) is { } file)
        {
            words.AddRange([_config.Name, Path.GetFullPath(file)]);
        }

        return words;
    }

    private static void WriteScripts(string folder, List<string> optionsOfMaster)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new IOException("the scripts need /bin/sh, which Windows does not have");
        }

        var paths = StandIn.Names.Select(name => Path.Combine(folder, name));
        if (paths.FirstOrDefault(IsForeign) is { } foreign)
        {
            throw new IOException($"{foreign} is no stand-in, and is kept; name another folder");
        }

        Directory.CreateDirectory(folder);
        foreach (var name in Scripts)
        {
            var options = name == StandIn.MasterName ? optionsOfMaster : [];
            string[] words = [.. OwnProgram.Command, name, .. options, "--"];
            var command = name == DispatcherName
                ? Dispatcher
                : $"exec {string.Join(' ', words.Select(Quote))} \"$@\"";
            var script = $"{OutputKind.StandInHead}{command}\n";
            var path = Path.Combine(folder, name);
            if (IsForeign(path))
            {
                // Keeps an existing "mesos" program of the user or of Mesos, since it also finds
                // the stand-in scripts.
                continue;
            }

            // The script is made private if it sets an environment variable for tasks, which may be
            // a secret.
            var isPrivate = options.Contains(RealTaskFlags.EnvironmentName);
            var kind = OutputKind.StandIn with { Mode = isPrivate ? PrivateMode : ExecutableMode };
            UserFile.Write(path, kind, Encoding.UTF8.GetBytes(script));
        }
    }

    /// <summary>The folder of the scripts may hold Mesos's real programs.</summary>
    private static bool IsForeign(string path) =>
        UserFile.FindRefusal(path, OutputKind.StandIn) is not null;

    private static string Quote(string word) =>
        $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
