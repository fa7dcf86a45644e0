using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using System.Runtime.InteropServices;

namespace MesosMock.CommandLine;

internal static class CommandLineProgram
{
    public const string Name = OwnProgram.Name;

    // Turns off option bundling, which would read -confg=x as -c with the value onfg=x, and
    // response files, since a file name may start with @.
    private static readonly ParserConfiguration Parsing = new()
    {
        EnablePosixBundling = false,
        ResponseFileTokenReplacer = null,
    };

    /// <summary>Runs a command line.</summary>
    /// <returns>The exit code; see <see cref="ExitCodes"/>.</returns>
    public static async Task<int> InvokeAsync(
        IReadOnlyList<string> arguments,
        CommandContext context,
        CancellationToken cancellationToken)
    {
        try
        {
            // ctl parses its own arguments: System.CommandLine would reject the options of actions.
            if (arguments is [CtlCommand.Name, var first, ..]
                && first is not ("--help" or "-h" or "-?"))
            {
                return await CtlCommand.RunAsync(
                    [.. arguments.Skip(1)], context, cancellationToken);
            }

            var (own, framework) = FrameworkCommand.Split(arguments);
            var words = DurationWords.Join(own, "--for", "--timeout");
            var result = CommandLineParser.Parse(CreateRoot(context, framework), words, Parsing);
            var isHelpOrVersion = result.Action is { ClearsParseErrors: true };
            if (!isHelpOrVersion && UsageError.Find(result) is { } problem)
            {
                var page = HelpOf(result.CommandResult.Command);
                await context.Error.WriteLineAsync($"{Name}: {problem.Format(page)}");
                return ExitCodes.Usage;
            }

            var invocation = new InvocationConfiguration
            {
                Output = context.Output,
                Error = context.Error,
                EnableDefaultExceptionHandler = false,

                // The class Program handles the signals of the process.
                ProcessTerminationTimeout = null,
            };
            if (result.Action is not SynchronousCommandLineAction)
            {
                return await result.InvokeAsync(invocation, cancellationToken);
            }

            // Runs the command on another thread, so that the first Ctrl-C works even if reading a
            // file or a pipe blocks.
            return await Task.Run(() => result.Invoke(invocation), CancellationToken.None)
                .WaitAsync(cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return ExitCodes.Interrupted;
        }
        catch (Exception error) when (error.GetBaseException() is OutOfMemoryException)
        {
            await context.Error.WriteLineAsync(OutOfMemoryExit.Message);
            return ExitCodes.Usage;
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            // Turns an internal error into its own exit code.
            await context.Error.WriteLineAsync($"{Name}: internal error: {error}");
            return ExitCodes.Internal;
        }
    }

    private static string HelpOf(Command command) =>
        command is RootCommand
            ? $"{Name} --help"
            : $"{Name} {UsageError.FullNameOf(command)} --help";

    /// <summary>Creates all commands, with their options.</summary>
    internal static RootCommand CreateRoot(CommandContext context, string[]? framework)
    {
        var options = new RunOptions(context.ReadInput);
        var root = new RootCommand("A mock Apache Mesos master for people who write frameworks.");
        foreach (var option in root.Options.OfType<VersionOption>())
        {
            option.Action = new PrintVersionAction();
        }

        var run = new Command("run", "Run the mock master. This is the default command.");
        var supervisor = new SupervisorOptions();
        Command[] runCommands = [root, run];
        foreach (var command in runCommands)
        {
            options.AddTo(command);
            supervisor.AddTo(command);
            options.AddTestOptionsTo(command);
            options.AddScriptTo(command);
            command.SetAction((result, token) =>
                RunWithFrameworkAsync(options, supervisor, result, framework, context, token));
        }

        root.Add(run);
        root.Add(CreateDemo(context, options));
        root.Add(DemoFrameworkCommand.Create(context));
        root.Add(ConfigCommands.Create(context, options));
        root.Add(ReplayCommand.Create(context));
        root.Add(ScenarioCommand.Create(context, framework));
        root.Add(GradeCommand.Create(context, framework));
        root.Add(ExploreCommand.Create(context, framework));
        root.Add(CtlCommand.Create(context));
        root.Add(ConsoleCommand.Create(context));
        root.Add(StandInsCommand.Create(context));
        root.Add(DoctorCommand.Create(context, options));
        root.Add(HelpCommand.Create(context));
        root.Add(CompletionCommand.Create(context));
        HelpWriter.AddTo(root);
        return root;
    }

    private static Command CreateDemo(CommandContext context, RunOptions options)
    {
        var production = new Option<bool>("--production")
        {
            Description = "With three masters, TLS, credentials and ACLs, as in production.",
        };
        var large = new Option<bool>(DemoControl.LargeFlag)
        {
            Description = "With 50 agents in five racks, 100 services and jobs, for an audience.",
        };
        var bugFlag = DemoFrameworkCommand.CreateBugOption();
        var demo = new Command(
            DemoControl.DemoCommand,
            "Run the mock master with a demo framework, to try out faults.")
        {
            bugFlag, large, production,
        };
        options.AddTo(demo);
        options.AddScriptTo(demo);
        demo.SetAction((result, token) =>
        {
            List<string> problems = [];
            var bug = TextOptions.Read(result, bugFlag, DemoBugs.Names, problems);
            if (problems is [var problem])
            {
                context.Error.WriteLine(problem);
                return Task.FromResult(ExitCodes.Usage);
            }

            var runner = result.GetValue(production) ? ProductionDemo.RunAsync : context.Run;
            return RunAsync(options, result, Prepare, context with { Run = runner }, token);

            Settings Prepare(Settings settings, bool isStart) => DemoCluster.Prepare(settings with
            {
                IsLargeDemo = result.GetValue(large),
                DemoBug = DemoBugs.NameOf(bug),
            });
        });
        return demo;
    }

    private static Task<int> RunWithFrameworkAsync(
        RunOptions options,
        SupervisorOptions supervisor,
        ParseResult result,
        string[]? framework,
        CommandContext context,
        CancellationToken cancellationToken)
    {
        // A wrapper script may end its options with a -- that nothing follows.
        var command = framework is [] ? null : framework;
        var flags = supervisor.Read(result);
        List<string> problems = [.. supervisor.FindProblems(result, command)];
        if (command is not null
            && FrameworkCommand.FindStartProblem(command, flags.Folder) is { } problem)
        {
            problems.Add(problem);
        }

        if (problems.Count > 0)
        {
            problems.ForEach(context.Error.WriteLine);
            return Task.FromResult(ExitCodes.Usage);
        }

        // A reload keeps what the file at the start has decided, so that a ratio ends no service.
        bool? keptAtStart = null;
        return RunAsync(options, result, Prepare, context, cancellationToken);

        Settings Prepare(Settings settings, bool isStart)
        {
            var keeps = command is not null && FrameworkCommand.KeepsTasksRunning(settings.Cluster);
            keptAtStart ??= keeps;
            keeps = isStart ? keeps : keptAtStart.Value;
            return settings with
            {
                Framework = command,
                Cluster = keeps ? settings.Cluster.KeepingTasksRunning() : settings.Cluster,
                FrameworkFlags = flags,
                FrameworkVariables = supervisor.VariablesOf(result),
            };
        }
    }

    private static async Task<int> RunAsync(
        RunOptions options,
        ParseResult result,
        Func<Settings, bool, Settings> prepare,
        CommandContext context,
        CancellationToken cancellationToken)
    {
        var loaded = Load(draft: null, isStart: true);

        // This is no part of Load, since a reload must not depend on the outputs of its own run.
        if (loaded.Settings is { } valid
            && StartChecks.FindOutputProblems(valid, options.InputsOf(result)).ToList()
                is [_, ..] problems)
        {
            loaded = loaded.WithProblems(problems);
        }

        using var locks = new OutputLocks();
        if (loaded.Settings is { } usable
            && locks.Take(StartChecks.ReplacedOutputsOf(usable)) is [_, ..] refusals)
        {
            loaded = loaded.WithProblems(refusals);
        }

        ConfigCommands.WriteLines(context.Error, [.. loaded.Problems, .. loaded.Warnings]);
        if (loaded.Settings is not { } settings)
        {
            return ExitCodes.Usage;
        }

        settings = settings with
        {
            Rows = loaded.Rows,
            Warnings = loaded.Warnings,
            Read = () => Load(draft: null, isStart: false),
            ReadDraft = draft => Load(draft, isStart: true),
        };
        return await context.Run(settings, cancellationToken);

        LoadedConfiguration Load(byte[]? draft, bool isStart)
        {
            var current = options.Load(result, draft: draft);
            if (current.Settings is not null)
            {
                var server = current.Settings.Server;
                var prepared = prepare(current.Settings with { Rows = current.Rows }, isStart);
                var zooKeeper = server.ZooKeeperFile ?? server.ZooKeeper;
                var rerun = PrintedOptions.OfExport(result, zooKeeper, prepared.Framework);
                var cluster = PrintedOptions.OfCluster(result);
                prepared = prepared with
                {
                    Cluster = prepared.Cluster with { Rerun = rerun },
                    Console = prepared.Console with { ClusterOptions = cluster },
                };
                var warnings = current.Warnings.Union(WarningsOf(prepared));
                return current with { Settings = prepared, Warnings = [.. warnings] };
            }

            return current;
        }
    }

    private static IEnumerable<string> WarningsOf(Settings settings)
    {
        var warnings = ExpectationText.WarningsOf(settings.Cluster);
        var plan = HostedCluster.PlanOf(settings.Framework, settings.FrameworkFlags) with
        {
            Variables = settings.FrameworkVariables,
        };
        var lacksZooKeeper = plan.MentionsZooKeeper && settings.Server.ZooKeeper is null;
        return lacksZooKeeper ? warnings.Append(ZooKeeperOption.Missing) : warnings;
    }
}

/// <summary>Input, output and runner of a command.</summary>
internal sealed record CommandContext(
    Func<Stream> OpenInput, TextWriter Output, TextWriter Error, Runner Run)
{
    private readonly Lazy<byte[]> _input = new(() => InputFile.ReadAll(OpenInput()));

    public Func<bool> IsInputTerminal { get; init; } = () => false;

    public Func<bool> IsOutputTerminal { get; init; } = () => false;

    /// <summary>All of standard input; the same bytes each time.</summary>
    /// <exception cref="IOException">The input is too large, or cannot be read.</exception>
    public byte[] ReadInput() => _input.Value;
}

/// <summary>Runs the mock master until it is stopped.</summary>
internal delegate Task<int> Runner(Settings settings, CancellationToken cancellationToken);

/// <summary>Prints the version of this assembly, even when another program hosts it.</summary>
internal sealed class PrintVersionAction : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        parseResult.InvocationConfiguration.Output.WriteLine(ProgramBuild.Text);
        return ExitCodes.Good;
    }
}

/// <summary>Cancels a token on the first SIGINT or SIGTERM. A later signal ends the process at
/// once, and so does a deadline, for work that does not check the token.</summary>
internal sealed class ShutdownSignals : IDisposable
{
    private const long NoSignalYet = 0;

    // timeout(1) signals the process and then its group; both count as one signal.
    private static readonly TimeSpan SameSignalTime = TimeSpan.FromMilliseconds(500);

    // The deadline for the mock's shutdown: twice the time that a framework's process gets to exit.
    private static readonly TimeSpan ShutdownTimeMax = TimeSpan.FromSeconds(20);

    private readonly ITimer _deadline;
    private readonly CancellationTokenSource _source = new();
    private readonly PosixSignalRegistration[] _registrations;
    private readonly TimeProvider _time;
    private long _firstSignalTimestamp;

    public ShutdownSignals(TimeProvider time)
    {
        _time = time;
        var never = Timeout.InfiniteTimeSpan;
        _deadline = time.CreateTimer(_ => Exit(ExitCodes.Interrupted), null, never, never);
        _registrations =
        [
            PosixSignalRegistration.Create(PosixSignal.SIGINT, Handle),
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, Handle),
        ];
    }

    /// <summary>A token that is cancelled by the first signal to the process.</summary>
    public CancellationToken Token => _source.Token;

    /// <summary>Ends the process with an exit code.</summary>
    public Action<int> Exit { get; init; } = Environment.Exit;

    public void Dispose()
    {
        foreach (var registration in _registrations)
        {
            registration.Dispose();
        }

        _deadline.Dispose();
        _source.Dispose();
    }

    /// <summary>Handles a signal: the first one requests a clean shutdown, and a later one ends the
    /// process.</summary>
    public void Handle(PosixSignalContext context)
    {
        var now = _time.GetTimestamp();
        Interlocked.CompareExchange(ref _firstSignalTimestamp, now, comparand: NoSignalYet);
        var sinceFirstSignal = _time.GetElapsedTime(_firstSignalTimestamp, now);
        var countsAsFirstSignal = sinceFirstSignal < SameSignalTime;
        context.Cancel = countsAsFirstSignal;
        if (!Manual.Pager.HasStarted)
        {
            _deadline.Change(ShutdownTimeMax, Timeout.InfiniteTimeSpan);
        }

        _source.Cancel();
    }
}
