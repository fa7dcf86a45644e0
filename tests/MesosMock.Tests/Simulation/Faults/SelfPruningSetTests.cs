namespace MesosMock.Tests.Simulation.Faults;

/// <summary>The set in which a fault tracks its tasks stays cheap, however many tasks there
/// are.</summary>
public sealed class SelfPruningSetTests
{
    [Fact]
    public void A_self_pruning_set_examines_each_item_only_a_few_times_on_average()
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
    public void A_self_pruning_set_removes_the_items_that_have_ended()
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
