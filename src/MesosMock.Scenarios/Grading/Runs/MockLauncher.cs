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

    // Limits concurrent framework starts, which would otherwise take too long to subscribe.
    private static readonly SemaphoreSlim Starts = new(Environment.ProcessorCount);

    // The longest that one framework holds a start slot, so that one that delays its SUBSCRIBE does
    // not block the others.
    private static readonly TimeSpan StartTurnMax = TimeSpan.FromSeconds(5);

    private int _zooKeeperNodes;
    private int _port;
    private int[] _followerPorts = [];
    private ScenarioRunner? _newestRunner;

    /// <summary>Receives the first trouble of each kind, and the path of its log; null for no
    /// callback.</summary>
    public Action<StartTrouble, string>? OnStartTrouble { get; set; }

    /// <inheritdoc cref="GradePlan.HasStatePerMock"/>
    public bool HasStatePerMock() => _newestRunner?.OwnMock?.Supervisor.HasStatePerMock()
        ?? run.Framework.NamesStatePerMock;

    /// <summary>Starts a mock for a check; this is a <see cref="MockStarter"/>.</summary>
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
                LogFile = logs.PathOf(name),
                OnStartTrouble = trouble => OnStartTrouble?.Invoke(trouble, logs.PathOf(name)),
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

    private MasterServerOptions WithOwnNode(MasterServerOptions options) =>
        options.WithZooKeeperNode(Interlocked.Increment(ref _zooKeeperNodes));

    /// <summary>Starts a mock on the same ports as the first mock, if possible.</summary>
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
