using MesosMock.Server.Control;
using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>One cluster of a run, with its checks and the framework's process. A replay replaces
/// all of it.</summary>
internal sealed class HostedCluster : IAsyncDisposable
{
    private readonly PrivateFolder _stateFolder = new();
    private readonly SchedulerHost? _scheduler;

    private HostedCluster(
        MasterServerOptions options, MasterServer server, SchedulerHost? scheduler)
    {
        _scheduler = scheduler;
        Options = options;
        Server = server;
        Setup = new ClientSetup(options, server);
        Checks = new ConsoleChecks(
            new LiveChecks(server, Setup, options, TimeProvider.System) { Scheduler = scheduler });
    }

    public MasterServerOptions Options { get; }

    public MasterServer Server { get; }

    public ClientSetup Setup { get; }

    public ConsoleChecks Checks { get; }

    /// <summary>Completes when a replay needs a fresh cluster; null without a process.</summary>
    public Task<PlayedScenario>? ReplayAsked => _scheduler?.ReplayAsked;

    /// <summary>The options of a fresh cluster at the same addresses. It writes no record and no
    /// journal file, which would replace those of the failure.</summary>
    public MasterServerOptions OptionsOfSuccessor => Options with
    {
        Port = Server.EndPoint.Port,
        ControlPort = Server.ControlEndPoint?.Port,
        Cluster = Options.Cluster with
        {
            FollowerPorts = [.. Server.EndPoints.Skip(1).Select(endPoint => endPoint.Port)],
        },
        RecordFile = null,
        JournalFile = null,
    };

    /// <param name="options">The server.</param>
    /// <param name="command">The framework's command; null for none.</param>
    /// <param name="loggers">Creates the server's loggers.</param>
    public static async Task<HostedCluster> StartAsync(
        MasterServerOptions options, IReadOnlyList<string>? command, ILoggerFactory loggers)
    {
        var time = TimeProvider.System;
        var checkHost = new TaskCompletionSource<ICheckHost>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        var scheduler = command is null ? null : new SchedulerHost(command, time);
        options = options with { Checks = checkHost.Task, Scheduler = scheduler };
        var server = await MasterServer.StartAsync(options, loggers, time);
        var cluster = new HostedCluster(options, server, scheduler);
        checkHost.SetResult(cluster.Checks);
        return cluster;
    }

    /// <summary>Starts the framework, if the run has its command.</summary>
    /// <param name="replay">The scenario to play against it; null for none.</param>
    /// <param name="log">Gets its output; null if a console shows that.</param>
    /// <exception cref="IOException">The state folder cannot be made.</exception>
    public void StartFramework(PlayedScenario? replay, FrameworkLog? log)
    {
        if (_scheduler is null)
        {
            return;
        }

        var zooKeeper = Server.ZooKeeperRelayUrl?.Reveal() ?? Options.ZooKeeper;
        var settings = Setup.ForFrameworks() with
        {
            More = [("state_dir", _stateFolder.PathOf("")), ("zk", zooKeeper)],
        };
        _scheduler.Process.Begin(settings, lines => log?.Write(lines));
        if (replay is null)
        {
            _scheduler.Change(SchedulerChange.Restart);
        }
        else
        {
            Checks.BeginReplay(replay, _scheduler.Process, run => log?.Write(run));
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Checks.DisposeAsync();
        if (_scheduler is not null)
        {
            // A replay must not wait for a framework that ignores SIGTERM.
            if (_scheduler.ReplayAsked.IsCompleted)
            {
                _scheduler.Change(SchedulerChange.Kill);
            }

            // The process ends before the mock does, so that the framework can unsubscribe.
            await _scheduler.Process.DisposeAsync();
        }

        await Server.DisposeAsync();
        Setup.Dispose();
        _stateFolder.Dispose();
    }
}
