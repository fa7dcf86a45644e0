using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Tests.LargeInputs;

public sealed class LongStepTests
{
    [SampledTheory(1)]
    [InlineData(CapacityMode.Finite)]
    [InlineData(CapacityMode.Infinite)]
    public void Advancing_the_clock_gives_the_same_result_when_idle_timers_are_skipped(
        CapacityMode capacity)
    {
        var day = TimeSpan.FromDays(1);
        var plain = WithFilter(capacity);
        var skipping = WithFilter(capacity);
        var timers = 0;

        plain.Advance(day.TotalSeconds);
        skipping.Cluster.AdvanceTo(skipping.Now + day, isInterrupted: () => ++timers > 10_000);
        skipping.Advance(seconds: 0);

        Assert.Equal(plain.Now, skipping.Now);
        Assert.Equal(plain.Metrics(), skipping.Metrics());
        Assert.Equal(plain.Effects.Count, skipping.Effects.Count);
    }

    [Theory]
    [InlineData("3650d", false)]
    [InlineData("30m", false)]
    [InlineData("5s", true)]
    public async Task Stopping_the_mock_interrupts_a_long_clock_advance_after_a_second(
        string span, bool isFinished)
    {
        var time = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromMilliseconds(10) };
        var cluster = new TestCluster();
        cluster.Subscribe();
        var start = cluster.Now;
        var clock = new SimulationClock(time, start, 1);
        using var loop =
            new ClusterLoop(cluster.Cluster, clock, new(NullLogger.Instance), new(), null);

        loop.EndJumps();
        await loop.PostAsync(new Command.Act($"time step {span}"));

        Assert.InRange((cluster.Now - start).TotalSeconds, 5, 200);
        Assert.Equal(isFinished, clock.Now > cluster.Now);
    }

    private static TestCluster WithFilter(CapacityMode capacity)
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: capacity));
        var framework = cluster.Subscribe();
        cluster.Advance(seconds: 1);
        framework.Decline(framework.Offers.Last(), refuseSeconds: 20_000);
        return cluster;
    }
}
