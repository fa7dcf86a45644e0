using MesosMock.Observing.Lint;

namespace MesosMock.Tests.Lint;

public sealed class RecentMapTests
{
    [Fact]
    public void Removed_entries_push_no_other_entry_out()
    {
        var map = new RecentMap<int>();
        var longKey = new string('x', 1_000_000);
        map.Set("web", 1);

        for (var i = 0; i < 10; i++)
        {
            map.Set(longKey, 2);
            map.Remove(longKey);
        }

        Assert.Equal(1, map.Find("web"));
        Assert.Equal(0, map.Find(longKey));
    }

    [Fact]
    public void An_entry_of_the_older_generation_counts_until_it_is_removed()
    {
        var map = new RecentMap<int>();
        var fillsGeneration = new string('x', 3_000_000);
        map.Set(fillsGeneration, 1);
        map.Set("web", 2);

        map.Remove("web");
        Assert.False(map.IsEmpty);

        map.Remove(fillsGeneration);
        Assert.True(map.IsEmpty);
    }
}
