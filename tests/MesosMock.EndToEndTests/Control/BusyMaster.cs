namespace MesosMock.EndToEndTests.Control;

/// <summary>A mock master with data in each part of its state. Its clock is stopped.</summary>
internal sealed class BusyMaster : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly OwnMaster _master;
    private readonly Task _framework;
    private Subscriber? _silent;

    private BusyMaster(OwnMaster master)
    {
        _master = master;
        _framework = new DemoFramework(new() { Master = new($"http://127.0.0.1:{Port}") })
            .RunAsync(_stop.Token);
    }

    public int Port => _master.Port;

    public static async Task<BusyMaster> StartAsync()
    {
        var life = DurationDistribution.Constant(TimeSpan.FromDays(1));
        var busy = new BusyMaster(await OwnMaster.StartInRealTimeAsync(options => options with
        {
            Speed = 10,
            Cluster = options.Cluster with
            {
                Agents = [new() { Count = 4 }],
                TaskRules = [new() { Match = "task(*)", RunFor = life }],
            },
        }));
        await busy._master.Control.WaitAsync("count(task(state=RUNNING)) == 8");

        // This framework answers no offer, so the cluster waits for it.
        busy._silent = await Subscriber.SubscribeAsync(busy.Port);
        await busy._master.Control.DoAsync(
            "time pause", "fault add kill.slow", "messages hold framework(demo) --for 1h",
            "tasks force task(db) FAILED", "agents add", "time step 10m");
        return busy;
    }

    public async ValueTask DisposeAsync()
    {
        _silent?.Dispose();
        await _stop.CancelAsync();
        await _framework;
        await _master.DisposeAsync();
        _stop.Dispose();
    }
}
