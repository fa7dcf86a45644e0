using System.Net;
using MesosMock.Scenarios.Live;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Control;

/// <summary>How long <c>run_check</c> waits for a framework to subscribe.</summary>
public sealed class SlowStartTests
{
    [Theory]
    [InlineData(0, 0, "Fail after 60 s: no framework subscribed in 1m")]
    [InlineData(0, 300, "Fail after 60 s: no framework subscribed in 1m")]
    [InlineData(30, 0, "Fail after 90 s: no framework subscribed in 1m")]
    [InlineData(300, 0, "Unclear after 120 s: no framework subscribed: the computer was too slow")]
    public async Task A_check_waits_for_a_minute_in_which_the_framework_and_the_mock_could_run(
        int starvedSeconds, int stalledSeconds, string expected)
    {
        var clock = new TestClock();
        var options = new MasterServerOptions { Address = IPAddress.Loopback, Port = 0 };
        await using var server =
            await MasterServer.StartAsync(options, NullLoggerFactory.Instance, clock);
        var pauses = new SkippedPauses(clock, Disturb);
        var live = new LiveChecks(server, options, pauses);
        var host = new BindingHost(live, new ConsoleChecks(live), new());

        var outcome = await host.RunCheckAsync("task-failed", timeout: null, default)
            .WaitAsync(Patience.Max);

        Assert.StartsWith(
            expected, $"{outcome.Verdict} after {pauses.Sum.TotalSeconds} s: {outcome.Sentence}");

        void Disturb()
        {
            var starved = TimeSpan.FromSeconds(starvedSeconds);
            server.Watch(cluster => cluster.Observers.RealTime.Starved = starved);
            clock.Advance(TimeSpan.FromSeconds(stalledSeconds));
        }
    }

    /// <summary>Tells the time of a clock, but ends each pause at once, and adds them up.</summary>
    private sealed class SkippedPauses(TimeProvider clock, Action inFirstPause) : TimeProvider
    {
        public TimeSpan Sum { get; private set; }

        public override long TimestampFrequency => clock.TimestampFrequency;

        public override long GetTimestamp() => clock.GetTimestamp();

        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            if (Sum == TimeSpan.Zero)
            {
                inFirstPause();
            }

            Sum += dueTime;
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
