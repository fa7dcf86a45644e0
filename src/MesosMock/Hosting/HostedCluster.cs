using MesosMock.Scenarios.Processes;
using MesosMock.Server.Control;
using MesosMock.Simulation;
using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>One cluster of a run, with its checks and the framework's process. A replay replaces
/// all of it.</summary>
internal sealed partial class HostedCluster : IAsyncDisposable
{
    // As in grade, the framework's own API gets this time to come up.
    private static readonly TimeSpan WorkDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    private readonly SupervisedMock _mock;
    private readonly ReplayRequest? _replays;
    private readonly ILogger _logger;

    private HostedCluster(SupervisedMock mock, ReplayRequest? replays, ILogger logger)
    {
        _mock = mock;
        _replays = replays;
        _logger = logger;
        Checks = new ConsoleChecks(new LiveChecks(Server, Options, TimeProvider.System)
        {
            Supervisor = mock.Supervisor,
            Replays = replays,
        });
    }

    public MasterServerOptions Options => _mock.Options;

    public MasterServer Server => _mock.Server;

    public ClientSetup Setup => _mock.Setup;

    public ConsoleChecks Checks { get; }

    /// <summary>Completes when a replay needs a fresh cluster; null without a process.</summary>
    public Task<PlayedScenario>? ReplayAsked => _replays?.Asked;

    /// <summary>The options of a fresh cluster at the same addresses. It writes no record and no
    /// journal file, which would replace those of the failure.</summary>
    public MasterServerOptions OptionsOfSuccessor => Options with
    {
        Port = Server.EndPoint.Port,
        ControlPort = Server.ControlEndPoint?.Port,
        SpareControlPort = Server.SpareControlEndPoint?.Port,
        Cluster = Options.Cluster with
        {
            FollowerPorts = [.. Server.EndPoints.Skip(1).Select(endPoint => endPoint.Port)],
        },
        RecordFile = null,
        JournalFile = null,
    };

    /// <param name="command">The words after <c>--</c>; null for none.</param>
    /// <param name="flags">How the framework is run.</param>
    public static FrameworkPlan PlanOf(IReadOnlyList<string>? command, FrameworkFlags flags) =>
        new() { Command = command, CommandLine = TerminalLines.Join(command ?? []), Flags = flags };

    /// <param name="options">The server.</param>
    /// <param name="settings">Has the framework's command and flags.</param>
    /// <param name="loggers">Creates the server's loggers.</param>
    /// <param name="cancellationToken">Ends the command of <c>--reset</c>.</param>
    /// <exception cref="IOException">That command has failed.</exception>
    public static async Task<HostedCluster> StartAsync(
        MasterServerOptions options,
        Settings settings,
        ILoggerFactory loggers,
        CancellationToken cancellationToken)
    {
        var checkHost = new TaskCompletionSource<ICheckHost>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        var replays = settings.Framework is null ? null : new ReplayRequest();
        var plan = PlanOf(settings.Framework, settings.FrameworkFlags) with
        {
            CommandTimeMax = FrameworkPlan.CommandTimeUsual,
            Replay = replays is null ? null : replays.Replay,
        };
        options = options with { Checks = checkHost.Task };
        var mock = await SupervisedMock.StartAsync(
            options, plan, loggers, TimeProvider.System, cancellationToken);
        var cluster = new HostedCluster(mock, replays, loggers.CreateLogger("MesosMock"));
        checkHost.SetResult(cluster.Checks);
        return cluster;
    }

    /// <summary>Starts the framework and gives it work, if the run has these commands.</summary>
    /// <param name="replay">The scenario that does both; null for none.</param>
    /// <param name="log">Gets its output; null if a console shows that.</param>
    public void StartFramework(PlayedScenario? replay, FrameworkLog? log)
    {
        var supervisor = _mock.Supervisor;
        supervisor.OnLines = lines => log?.Write(lines);
        if (replay is not null && supervisor.Process is { } process)
        {
            Checks.BeginReplay(replay, process, run => log?.Write(run));
            return;
        }

        supervisor.Process?.Change(SchedulerChange.Restart);
        if (supervisor.Flags.Work is not null)
        {
            supervisor.RunInBackground(GiveWorkAsync);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Checks.DisposeAsync();

        // A replay must not wait for a framework that ignores SIGTERM.
        if (ReplayAsked is { IsCompleted: true })
        {
            _mock.Supervisor.Change(SchedulerChange.Kill);
        }

        await _mock.DisposeAsync();
    }

    private async Task GiveWorkAsync(CancellationToken cancellationToken)
    {
        while (!await Server.ReadAsync(HasSubscriber))
        {
            await Task.Delay(LookInterval, TimeProvider.System, cancellationToken);
        }

        await Task.Delay(WorkDelay, TimeProvider.System, cancellationToken);
        if (await _mock.Supervisor.WorkAsync(cancellationToken) is { } failure)
        {
            WorkFailed(failure);
        }
    }

    private static bool HasSubscriber(Cluster cluster) =>
        cluster.Simulator.FrameworkTable.Known.Any(framework => framework.CanAnswer);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Reason:l}")]
    private partial void WorkFailed(string reason);
}
