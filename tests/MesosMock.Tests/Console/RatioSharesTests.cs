namespace MesosMock.Tests.Console;

/// <summary>Ratios that are shares of one sum stay exact, whatever key presses change
/// them.</summary>
public sealed class RatioSharesTests
{
    private static readonly bool[] None = new bool[6];

    [Fact]
    public void Raising_one_task_outcome_ratio_lowers_the_others_in_proportion()
    {
        var raised = RatioShares.Raise([0, 3_333, 3_333, 3_334, 0, 0], None, 0, 100);

        Assert.Equal([100, 3_300, 3_300, 3_300, 0, 0], raised);
    }

    [Fact]
    public void Raising_a_failure_ratio_lowers_the_TASK_FINISHED_share_before_any_other()
    {
        var raised = RatioShares.Raise([0, 9_950, 0, 0, 0, 0], None, 0, 100);

        Assert.Equal([100, 9_900, 0, 0, 0, 0], raised);
    }

    [Fact]
    public void Locked_task_outcome_ratios_are_never_lowered()
    {
        bool[] isLocked = [false, true, false, false, false, false];

        Assert.Equal(
            [5_000, 5_000, 0, 0, 0, 0],
            RatioShares.Raise([4_900, 5_000, 100, 0, 0, 0], isLocked, 0, 1_000));
        Assert.Equal(
            [5_000, 5_000, 0, 0, 0, 0],
            RatioShares.Only([0, 5_000, 0, 0, 5_000, 0], isLocked, 0));
        Assert.Equal(
            [500, 7_000, 500, 500, 500, 500],
            RatioShares.Even([0, 7_000, 0, 0, 3_000, 0], isLocked));
    }

    [Fact]
    public void Raising_any_task_outcome_ratio_keeps_the_sum_within_100_percent()
    {
        var chance = new Random(5);
        for (var run = 0; run < 1_000; run++)
        {
            int[] values = [.. Enumerable.Range(0, 6).Select(_ => chance.Next(1_667))];
            bool[] isLocked = [.. values.Select(_ => chance.Next(3) == 0)];
            var row = chance.Next(6);

            var raised = RatioShares.Raise(values, isLocked, row, chance.Next(1, 10_000));

            Assert.True(raised.Sum() <= 10_000);
            Assert.All(raised, value => Assert.True(value >= 0));
            Assert.All(Enumerable.Range(0, 6).Where(i => isLocked[i] && i != row),
                i => Assert.Equal(values[i], raised[i]));
        }
    }
}
