namespace MesosMock.Tests.Simulation.Faults;

/// <summary>A fault's record of its tasks costs little, however many tasks there are.</summary>
public sealed class SelfPruningSetTests
{
    [Fact]
    public void Each_of_many_is_looked_at_but_a_few_times()
    {
        var looks = 0;
        var set = new SelfPruningSet<int>(_ => ++looks < 0);

        for (var i = 0; i < 10_000; i++)
        {
            set.Add(i);
        }

        Assert.Equal(10_000, set.Count());
        Assert.InRange(looks, 1, 20_000);
    }

    [Fact]
    public void What_has_ended_is_forgotten()
    {
        var now = 0;
        var set = new SelfPruningSet<int>(item => item < now - 10);

        for (; now < 10_000; now++)
        {
            set.Add(now);
        }

        Assert.InRange(set.Count(), 10, 50);
    }
}
