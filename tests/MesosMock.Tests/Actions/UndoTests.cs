namespace MesosMock.Tests.Actions;

/// <summary>Tests an undo that names the action to undo, since another user may act in
/// between.</summary>
public sealed class UndoTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options(agents: 3));

    [Fact]
    public void Undo_with_the_if_last_option_succeeds_if_no_other_action_has_followed()
    {
        var first = Do("agents deactivate agent:S0");

        var reply = Act($"undo {first} --if-last");

        Assert.Equal("S0 is active again", Result(reply).Effect);
    }

    [Fact]
    public void The_name_panic_of_stored_files_is_read_as_heal() =>
        Assert.Equal("heal", Result(Act("panic")).Line);

    [Fact]
    public void Undo_with_the_if_last_option_is_refused_after_a_later_action()
    {
        var first = Do("agents deactivate agent:S0");
        Do("agents deactivate agent:S1");

        var reply = Act($"undo {first} --if-last");

        Assert.Equal(409, reply.Status);
        Assert.Equal(
            "\"deactivate agent S1\" was done since \"deactivate agent S0\"; "
                + $"undo {first} takes back that one all the same",
            reply.Body);
        Assert.All(_cluster.Cluster.View.Agents.Take(2), agent => Assert.True(agent.IsDeactivated));
        Assert.Equal(reply.Body, WhyNot($"undo {first} --if-last"));
    }

    [Fact]
    public void Undo_with_the_if_last_option_ignores_later_actions_that_were_undone()
    {
        var first = Do("agents deactivate agent:S0");
        var second = Do("agents deactivate agent:S1");
        Do($"undo {second}");

        Assert.Null(WhyNot($"undo {first} --if-last"));
        Assert.Equal(200, Act($"undo {first} --if-last").Status);
    }

    [Fact]
    public void An_action_cannot_be_undone_twice()
    {
        var first = Do("agents deactivate agent:S0");
        Do("undo");

        var reply = Act($"undo {first} --if-last");

        Assert.Equal(
            (409, "\"deactivate agent S0\" is over already"), (reply.Status, reply.Body));
    }

    [Fact]
    public void Undo_with_the_if_last_option_is_refused_without_an_action_number()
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

    private string? WhyNot(string line) =>
        Assert.Single(_cluster.Cluster.FindRefusals([line]))?.Message;
}
