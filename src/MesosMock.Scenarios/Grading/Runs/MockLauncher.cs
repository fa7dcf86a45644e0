using System.Net.Sockets;

namespace MesosMock.Scenarios.Grading;

/// <summary>Starts the real mocks and processes of a run.</summary>
/// <param name="plan">Says whether mocks run in parallel.</param>
/// <param name="run">The programs.</param>
/// <param name="logs">Gets the framework's output.</param>
/// <param name="time">Real time.</param>
internal sealed class MockLauncher(
    GradePlan plan, RunPlan run, FrameworkLogs logs, TimeProvider time)
{
    private const int AnyFreePort = 0;

    // Frameworks that all start at once would take too long to subscribe.
    private static readonly SemaphoreSlim Starts = new(Environment.ProcessorCount);

    // A framework that waits before it subscribes must not hold up the other starts.
    private static readonly TimeSpan StartTurnMax = TimeSpan.FromSeconds(5);

    private int _zooKeeperNodes;
    private int _port;
    private int[] _followerPorts = [];
    private ScenarioRunner? _newestRunner;

    /// <inheritdoc cref="GradePlan.HasStatePerMock"/>
    public bool HasStatePerMock() => _newestRunner?.OwnMock?.Supervisor.HasStatePerMock()
        ?? run.Framework.NamesStatePerMock;

    /// <summary>A <see cref="MockStarter"/>.</summary>
    public async Task<IScenarioRunner> StartAsync(
        MasterServerOptions options, string name, CancellationToken cancellationToken)
    {
        await Starts.WaitAsync(cancellationToken);
        ScenarioRunner? runner = null;
        try
        {
            var framework = run.Framework with
            {
                CommandTimeMax = FrameworkPlan.CommandTimeUsual,
                OnOutput = logs.Open(name),
            };
            var own = run with { Framework = framework };
            runner = plan.Jobs == 1
                ? await StartOnSamePortsAsync(options, own, cancellationToken)
                : await ScenarioRunner.StartAsync(
                    WithOwnNode(options), own, time, cancellationToken);
            return runner;
        }
        finally
        {
            _newestRunner = runner;
            _ = AllowNextStartAsync(runner?.Subscribed ?? Task.CompletedTask); // it cannot fail
        }
    }

    private async Task AllowNextStartAsync(Task subscribed)
    {
        await subscribed.WaitAsync(StartTurnMax, time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Starts.Release();
    }

    /// <summary>Mocks that run in parallel must not elect each other in ZooKeeper.</summary>
    private MasterServerOptions WithOwnNode(MasterServerOptions options)
    {
        if (options.ZooKeeper is not { } url)
        {
            return options;
        }

        var number = Interlocked.Increment(ref _zooKeeperNodes);
        return options with { ZooKeeper = $"{url.TrimEnd('/')}/{number}" };
    }

    /// <summary>Each mock has the ports of the first one, as far as that is possible.</summary>
    private async Task<ScenarioRunner> StartOnSamePortsAsync(
        MasterServerOptions options, RunPlan own, CancellationToken cancellationToken)
    {
        ScenarioRunner runner;
        try
        {
            if (_port == AnyFreePort)
            {
                _port = options.Port;
            }

            var cluster = options.Cluster;
            if (cluster.FollowerPorts.Count == _followerPorts.Length)
            {
                cluster = cluster with { FollowerPorts = _followerPorts };
            }

            runner = await ScenarioRunner.StartAsync(
                options with { Port = _port, Cluster = cluster }, own, time, cancellationToken);
        }
        catch (Exception error) when (error.GetBaseException() is SocketException)
        {
            var reusesPort = options.Port == AnyFreePort && _port != AnyFreePort;
            if (!reusesPort)
            {
                throw;
            }

            // Another program has taken the port meanwhile. The framework is given the new port.
            runner = await ScenarioRunner.StartAsync(options, own, time, cancellationToken);
        }

        _port = runner.EndPoint.Port;
        _followerPorts = [.. runner.FollowerPorts];
        return runner;
    }
}
