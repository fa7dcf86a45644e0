namespace MesosMock.Tests.CommandLine;

public sealed class LargeDemoTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(7)]
    [InlineData(50)]
    public void The_work_fits_without_the_largest_rack(int agents)
    {
        var racks = LargeDemo.PutIntoRacks(new() { Count = agents });

        var others = agents - racks.Max(rack => rack.Count);

        Assert.Equal(agents, racks.Sum(rack => rack.Count));
        Assert.InRange(others * LargeDemo.CountCpusNeeded(agents), 108, 108 + others);
    }
}
