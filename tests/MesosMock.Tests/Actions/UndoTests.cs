namespace MesosMock.Tests.Actions;

/// <summary>An undo that says which action it means, as somebody else may act meanwhile.</summary>
public sealed class UndoTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options(agents: 3));

    [Fact]
    public void The_action_that_is_meant_is_undone_while_it_is_the_last()
    {
        var first = Do("agents deactivate agent:S0");

        var reply = Act($"undo {first} --if-last");

        Assert.Equal(
            "undid agents deactivate agent:S0: agent S0 reactivated", Result(reply).Effect);
    }

    [Fact]
    public void Nothing_is_undone_when_somebody_else_acted_since()
    {
        var first = Do("agents deactivate agent:S0");
        var second = Do("agents deactivate agent:S1");

        var reply = Act($"undo {first} --if-last");

        Assert.Equal(409, reply.Status);
        Assert.Equal(
            $"agents deactivate agent:S1 ({second}) was done since agents deactivate agent:S0 "
                + $"({first}); undo {first} takes back that one all the same",
            reply.Body);
        Assert.All(_cluster.Cluster.View.Agents.Take(2), agent => Assert.True(agent.IsDeactivated));
        Assert.Equal(reply.Body, WhyNot($"undo {first} --if-last"));
    }

    [Fact]
    public void What_was_done_since_and_undone_does_not_count()
    {
        var first = Do("agents deactivate agent:S0");
        var second = Do("agents deactivate agent:S1");
        Do($"undo {second}");

        Assert.Null(WhyNot($"undo {first} --if-last"));
        Assert.Equal(200, Act($"undo {first} --if-last").Status);
    }

    [Fact]
    public void What_is_undone_already_is_not_undone_again()
    {
        var first = Do("agents deactivate agent:S0");
        Do("undo");

        var reply = Act($"undo {first} --if-last");

        Assert.Equal(
            (409, $"action {first} is undone, or an undo itself"), (reply.Status, reply.Body));
    }

    [Fact]
    public void The_condition_needs_to_know_which_action_is_meant()
    {
        Do("agents deactivate agent:S0");

        var reply = Act("undo --if-last");

        Assert.Equal(
            (400, "--if-last needs the number of an action"), (reply.Status, reply.Body));
    }

    private CallReply Act(string line) => _cluster.Apply(new Command.Act(line));

    private static ActionResult Result(CallReply reply) =>
        Assert.IsType<ReplyContent.Action>(reply.Content).Result;

    /// <summary>Runs an action line; returns its number.</summary>
    private long Do(string line) => Result(Act(line)).Sequence;

    private string? WhyNot(string line) => Assert.Single(Assert.IsType<ReplyContent.Checks>(
        _cluster.Apply(new Command.Check([line])).Content).Reasons);
}
