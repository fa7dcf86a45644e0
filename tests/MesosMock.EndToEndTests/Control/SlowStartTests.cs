using System.Net;
using MesosMock.Scenarios.Live;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Control;

/// <summary>How long <c>run_check</c> waits for a framework to subscribe.</summary>
public sealed class SlowStartTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public async Task A_check_gives_a_framework_a_minute_beyond_its_wait_for_a_processor(
        int starvedMinutes)
    {
        var clock = new TestClock();
        var options = new MasterServerOptions { Address = IPAddress.Loopback, Port = 0 };
        await using var server =
            await MasterServer.StartAsync(options, NullLoggerFactory.Instance, clock);
        var live = new LiveChecks(server, options, clock);
        var host = new BindingHost(live, new ConsoleChecks(live), new());
        var starved = TimeSpan.FromMinutes(starvedMinutes);
        var start = clock.GetTimestamp();
        var check = host.RunCheckAsync("task-failed", timeout: null, CancellationToken.None);

        await server.ReadAsync(cluster => cluster.Simulator.Observers.RealTime.Starved += starved);
        clock.Advance(starved);
        var outcome = await clock.AdvanceUntilAsync(check, TimeSpan.FromSeconds(10));

        Assert.Equal("no framework subscribed in 1m", outcome.Sentence);
        Assert.True(clock.GetElapsedTime(start) > starved + TimeSpan.FromMinutes(1));
    }
}
