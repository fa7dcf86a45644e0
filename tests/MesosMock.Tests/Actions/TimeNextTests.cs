using MesosMock.Tests.Journal;

namespace MesosMock.Tests.Actions;

/// <summary>Tests the action <c>time next</c>, which advances simulated time to the next due
/// event.</summary>
public sealed class TimeNextTests
{
    [Fact]
    public void The_time_next_action_does_not_skip_to_a_timer_more_than_a_day_away()
    {
        var world = new WorkWorld();
        world.Launch("a.1", "a");
        world.Cluster.Advance(60);

        var reply = world.Cluster.Apply(new Command.Act("time next"));

        Assert.Contains("nothing is due within a day", reply.Body);
    }
}
