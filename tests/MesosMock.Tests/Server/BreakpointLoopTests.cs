using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Tests.Server;

public sealed class BreakpointLoopTests
{
    [Theory]
    [InlineData("time step 1m", 0)]
    [InlineData("time speed 100", 60)]
    public async Task The_clock_stops_at_a_breakpoint_and_a_recording_of_that_session_replays(
        string line, int seconds)
    {
        using var file = new TemporaryFile();
        var time = new FakeTimeProvider();
        var options = new MasterServerOptions { RecordFile = file.Path };
        var cluster = new ObservedCluster(options.Cluster, default, new KeptJournal());
        var clock = new SimulationClock(time, default, 1);
        using (var log = CommandLog.Create(options, default, new()))
        {
            using var loop = new ClusterLoop(cluster, clock, new(NullLogger.Instance), new(), log);
            await loop.PostAsync(new Command.Act("break fault(agent.restart)"));
            await loop.PostAsync(new Command.Act("fault add agent.restart --at 7s"));

            await loop.PostAsync(new Command.Act(line));
            time.Advance(TimeSpan.FromSeconds(seconds));
            await loop.PostAsync(new Command.Act("time resume"));

            Assert.Equal(TimeSpan.FromSeconds(7), clock.Now - default(Instant));
            time.Advance(TimeSpan.FromSeconds(1));
            await loop.PostAsync(new Command.Act("break clear"));
            Assert.True(cluster.Now - default(Instant) >= TimeSpan.FromSeconds(8));
        }

        await using var record = File.OpenRead(file.Path);
        var replay = Replay.Run(record);
        Assert.Null(replay.Difference);
        Assert.Equal(5, replay.Commands);
    }
}
