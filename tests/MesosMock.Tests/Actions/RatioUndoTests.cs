namespace MesosMock.Tests.Actions;

/// <summary>However an action changed the ratios, an undo restores their previous values.</summary>
public sealed class RatioUndoTests
{
    private readonly TestCluster _cluster = new();

    [Theory]
    [InlineData("ratio set failed=0.5", 60)]
    [InlineData("ratio set failed=0.5 for 30s", 10)]
    [InlineData("ratio set failed=0.5 for 30s then=0", 10)]
    [InlineData("ratio set failed=0.5 for 30s then=0", 60)]
    public void Undo_restores_the_last_permanent_value_of_a_task_failure_ratio(
        string line, double seconds)
    {
        _cluster.Act("ratio set failed=0.2");
        _cluster.Act(line);
        _cluster.Advance(seconds);

        _cluster.Act("undo");
        _cluster.Advance(60);

        Assert.Equal(0.2, _cluster.Cluster.View.Ratios.RatioTaskFailed);
    }

    [Fact]
    public void Undo_ends_the_value_that_follows_a_time_for_a_permanent_ratio()
    {
        _cluster.Act("ratio set failed=0.5");
        _cluster.Act("ratio set failed=0.5 for 30s then=0.2");
        _cluster.Advance(60);

        _cluster.Act("undo");

        Assert.Equal(0, _cluster.Cluster.View.Ratios.RatioTaskFailed);
    }

    [Fact]
    public void A_ratio_is_refused_if_the_sum_would_exceed_1_once_temporary_values_end()
    {
        _cluster.Act("ratio set failed=0.8");
        _cluster.Act("ratio set failed=0.1 for 30s");

        var reply = _cluster.Apply(new Command.Act("ratio set task_lost=0.5"));

        Assert.Matches("temporary values have ended, .* would add up to 130%;", reply.Body);
    }

    [Theory]
    [InlineData("")]
    [InlineData(" then=0.2")]
    public void Undo_is_refused_for_a_temporary_ratio_that_has_already_reverted(string then)
    {
        _cluster.Act("ratio set failed=0.2");
        _cluster.Act("ratio set failed=0.5 for 30s" + then);
        _cluster.Advance(60);

        var reply = _cluster.Apply(new Command.Act("undo"));

        Assert.Equal(409, reply.Status);
        Assert.Contains("is over already", reply.Body, StringComparison.Ordinal);
    }
}
