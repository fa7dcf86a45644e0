using MesosMock.Tests.Lint;

namespace MesosMock.Tests.Journal;

/// <summary>Tests wait conditions that count reservations, volumes and operations.</summary>
public sealed class InventoryConditionTests
{
    private readonly LintStory _story = new("# with agents=2 capacity=finite", null);

    public InventoryConditionTests()
    {
        _story.Do("""F subscribes {"role":"db"}""");
        _story.Do("F on S0 reserve create:data launch:db.1:data reserve reserve; 5s pass");
        _story.Do("F on S1 reserve create:old; 5s pass");
    }

    [SampledTheory(2)]
    [InlineData("reservation(*)", 3)]
    [InlineData("reservation(disk, role=db, agent=S0)", 2)]
    [InlineData("reservation(cpus)", 0)]
    [InlineData("reservation(used=false)", 2)]
    [InlineData("reservation(label.owner=me)", 0)]
    [InlineData("volumes:*", 2)]
    [InlineData("volume(data, old)", 2)]
    [InlineData("volume(id=data, used=true)", 1)]
    [InlineData("volume(used=false, agent=S1)", 1)]
    [InlineData("volume(role=web)", 0)]
    [InlineData("operation(*)", 0)]
    public void A_count_in_a_wait_expression_includes_the_items_that_match_its_selector(
        string selector, int count) =>
        Assert.Empty(Unmet($"count({selector}) == {count}"));

    [Theory]
    [InlineData("agents kill agent(S0) --detect 1s", 2)]
    [InlineData("agents new-id agent(S0) --down 1s", 2)]
    [InlineData("agents gone agent(S0)", 1)]
    public void A_wait_expression_counts_a_volume_until_its_agent_is_gone(string action, int count)
    {
        _story.Do($"ctl {action}; 10s pass");

        Assert.Equal([$"count(volume(*)) is {count}, not == 9"], Unmet("count(volume(*)) == 9"));
    }

    [Fact]
    public void A_wait_expression_counts_an_offer_operation_until_it_is_acknowledged()
    {
        _story.Do("""G subscribes {"name":"other","role":"eng"}; F declines for 60s; 2s pass""");
        var offer = _story.Cluster.Test.Simulator.AgentTable[0].Offers
            .First(one => one.Framework.Info.Name == "other");
        _story.Do($"G accepts O{offer.Number} " + """
            {"type":"RESERVE","id":{"value":"r-1"},"reserve":{"resources":[{"name":"mem",
            "type":"SCALAR","scalar":{"value":64},"role":"eng","reservation":{}}]}}
            """);
        Assert.Empty(Unmet("count(operation(r-*, type=RESERVE, framework=other)) == 1 and "
            + "count(operation(state=OPERATION_FINISHED)) == 1 and "
            + "count(operation(state=FINISHED)) == 1 and count(operation(state=PENDING)) == 0"));

        _story.Do("G acknowledges operation r-1");

        Assert.Empty(Unmet("count(operation(*)) == 0"));
    }

    [Fact]
    public void A_wait_expression_matches_an_ACCEPT_call_by_any_of_its_operations()
    {
        _story.Do("F on S0 unreserve");

        Assert.Empty(Unmet("call(ACCEPT, operation=RESERVE) == 2 and "
            + "call(ACCEPT, operation=unreserve) == 1 and not call(ACCEPT, operation=DESTROY) and "
            + "call(ACCEPT, operation=LAUNCH, operation=CREATE) == 1"));
    }

    [Theory]
    [InlineData("count(volume(*))", "needs an operator")]
    [InlineData("count(volume()) == 1", "is incomplete")]
    [InlineData("count(volume(rol=db)) == 1", "mean \"role\"")]
    [InlineData("count(reservation(used=yes)) == 1", "allowed: true, false")]
    [InlineData("count(operation(state=RUNNING)) == 1", "PENDING")]
    [InlineData("call(ACCEPT, operation=UNRESERV)", "mean \"UNRESERVE\"")]
    [InlineData("call(KILL, operation=RESERVE)", "allowed fields")]
    public void An_invalid_wait_on_volumes_reservations_or_operations_is_refused(
        string text, string expected)
    {
        Assert.False(WaitExpression.TryParse(text, out _, out var error));
        Assert.Contains(expected, error);
    }

    private IReadOnlyList<string> Unmet(string text)
    {
        Assert.True(WaitExpression.TryParse(text, out var expression, out var error), error);
        foreach (var entry in _story.Cluster.Journal.Entries)
        {
            expression!.Observe(entry);
        }

        expression!.IsMet(_story.Cluster.Test.Cluster.Observers);
        return expression.DescribeUnmet();
    }
}
