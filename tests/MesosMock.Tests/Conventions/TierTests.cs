namespace MesosMock.Tests.Conventions;

/// <summary>No test of this project is left out in silence.</summary>
public sealed class TierTests
{
    [Fact]
    public void Every_test_is_in_a_tier_that_CI_runs() =>
        Assert.Empty(Tier.FindMisplaced(GetType().Assembly, isFastByDefault: true));
}
