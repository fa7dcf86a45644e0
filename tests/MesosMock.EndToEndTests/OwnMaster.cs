using System.Net;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests;

/// <summary>A mock master for one test that needs its own configuration.</summary>
internal sealed class OwnMaster(MasterServer server, TimeProvider time) : IAsyncDisposable
{
    public int Port => server.EndPoint.Port;

    /// <summary>The ports of all masters, beginning with the first master's.</summary>
    public int[] Ports => [.. server.EndPoints.Select(endPoint => endPoint.Port)];

    public RawControl Control { get; } = new(server.EndPoint.Port);

    public IClusterConsole Console => server.Console;

    public IPEndPoint? ControlEndPoint => server.ControlEndPoint;

    /// <summary>The master's clock, unless the master was started in real time.</summary>
    public TestClock Clock => (TestClock)time;

    /// <summary>Starts a master whose clock is stopped: no heartbeat, timer or timeout fires
    /// between the steps of a test, however slow the machine is.</summary>
    public static Task<OwnMaster> StartAsync(
        Func<MasterServerOptions, MasterServerOptions>? configure = null) =>
        StartAsync(new TestClock(), configure);

    /// <summary>Starts a master whose clock runs, for a test that only waits for events.</summary>
    public static Task<OwnMaster> StartInRealTimeAsync(
        Func<MasterServerOptions, MasterServerOptions>? configure = null) =>
        StartAsync(TimeProvider.System, configure);

    /// <summary>Makes time run twenty times as fast, and tasks live for 60 ms of simulated
    /// time.</summary>
    public static MasterServerOptions WithShortLives(MasterServerOptions options) => options with
    {
        Speed = 20,
        Cluster = options.Cluster with
        {
            TaskState = new()
            {
                DelayTaskStarting = DurationDistribution.Constant(TimeSpan.FromMilliseconds(200)),
                DelayTaskNextState = DurationDistribution.Constant(TimeSpan.FromMilliseconds(500)),
            },
        },
    };

    public Task StopAsync() => server.StopAsync();

    public ValueTask DisposeAsync()
    {
        Control.Dispose();
        return server.DisposeAsync();
    }

    public static async Task<OwnMaster> StartAsync(
        TimeProvider time,
        Func<MasterServerOptions, MasterServerOptions>? configure,
        ILoggerFactory? loggers = null)
    {
        var options = new MasterServerOptions
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Cluster = new() { Seed = 1 },
        };
        var server = await MasterServer.StartAsync(
            configure?.Invoke(options) ?? options, loggers ?? NullLoggerFactory.Instance, time);
        return new(server, time);
    }
}

/// <summary>A mock master in this process that the tests of a class share.</summary>
public sealed class RunningMaster : IAsyncLifetime
{
    private OwnMaster? _master;

    public int Port => _master!.Port;

    public Uri Url => new($"http://127.0.0.1:{Port}");

    public async Task InitializeAsync() => _master = await OwnMaster.StartAsync();

    public Task DisposeAsync() => _master!.DisposeAsync().AsTask();
}
