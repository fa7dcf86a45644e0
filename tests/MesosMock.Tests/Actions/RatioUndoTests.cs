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
    public void An_undo_gives_the_lasting_value_from_before(string line, double seconds)
    {
        _cluster.Act("ratio set failed=0.2");
        _cluster.Act(line);
        _cluster.Advance(seconds);

        _cluster.Act("undo");
        _cluster.Advance(60);

        Assert.Equal(0.2, _cluster.Cluster.View.Ratios.RatioTaskFailed);
    }

    [Fact]
    public void A_refusal_names_the_lasting_value_that_would_come_back()
    {
        _cluster.Act("ratio set failed=0.8");
        _cluster.Act("ratio set failed=0.1 for 30s");

        var reply = _cluster.Apply(new Command.Act("ratio set task_lost=0.5"));

        Assert.Matches("temporary values have ended, the sum of .* is 1.3;", reply.Body);
    }

    [Theory]
    [InlineData("")]
    [InlineData(" then=0.2")]
    public void What_went_back_to_the_value_from_before_is_over(string then)
    {
        _cluster.Act("ratio set failed=0.2");
        _cluster.Act("ratio set failed=0.5 for 30s" + then);
        _cluster.Advance(60);

        var reply = _cluster.Apply(new Command.Act("undo"));

        Assert.Equal(409, reply.Status);
        Assert.Contains("is over already", reply.Body, StringComparison.Ordinal);
    }
}
