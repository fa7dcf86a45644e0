using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>Tests the selector fields that count replicas, on a framework whose three tasks have
/// one name and the ids 1, 2 and 3.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ReplicaSelectorTests
{
    private static readonly FrameworkTraits Alike =
        new() { TaskName = "web", IdOf = (_, launch) => $"{launch}" };

    [Theory]
    [InlineData("task(replica=2)", "2")]
    [InlineData("task(web,replica=1,replica=3)", "1 3")]
    [InlineData("task(web,replica=4)", "")]
    [InlineData("task(db,replica=2)", "")]
    [InlineData("task(db,else_replica=2)", "2")]
    [InlineData("task(3,else_replica=2)", "3")]
    [InlineData("task(db,else_replica=*)", "1 2 3")]
    [InlineData("task(db,else_replica=2,mem=4711)", "")]
    [InlineData("task(cpus=0.50,replica=3)", "3")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_selector_takes_a_name_first_and_else_the_order(string selector, string ids) =>
        Assert.Equal(ids, Find(new HandRun(Alike), selector));

    [Fact]
    public void A_replacement_has_the_place_of_the_task_that_it_replaces()
    {
        var run = new HandRun(Alike);

        run.Act("tasks force task:replica=1 FAILED", 20);

        Assert.Equal("4", Find(run, "task(replica=1)"));
        Assert.Equal("2", Find(run, "task(replica=2)"));
    }

    [Fact]
    public void A_replica_keeps_its_place_while_its_task_is_missing()
    {
        var run = new HandRun(Alike with { ForgottenWork = "work-0" });

        run.Act("tasks force task:replica=1 FAILED", 20);

        Assert.Equal("", Find(run, "task(replica=1,state=RUNNING)"));
        Assert.Equal("2", Find(run, "task(replica=2,state=RUNNING)"));
    }

    [Fact]
    public void An_old_copy_that_returns_is_not_its_replica_any_more()
    {
        var run = new HandRun(Alike with { Bug = Bug.KeepsReplacedTasks });

        run.Act("agents partition task:replica=2 --detect 1s --return-after 15s", 30);

        Assert.Equal("1 3 4 2", Find(run, "task(*)"));
        Assert.Equal("4", Find(run, "task(replica=2)"));
    }

    [Fact]
    public void An_old_copy_is_its_replica_again_when_its_replacement_ends()
    {
        var run = new HandRun(Alike with { Bug = Bug.KeepsReplacedTasks });
        run.Act("agents partition task:replica=2 --detect 1s --return-after 15s", 30);

        run.Act("tasks force task:4 KILLED", 0);

        Assert.Equal("2", Find(run, "task(replica=2)"));
    }

    [Fact]
    public void A_repeating_fault_stays_with_the_agent_on_which_it_has_found_its_task()
    {
        var run = new HandRun(Alike);

        run.Act("fault add agent.partition-return --target task:replica=2 --every 20s", 200);

        var fired = run.Journal.Entries.Where(entry => entry.FaultMoment == FaultMoment.Fired);
        Assert.True(fired.Count() > 1);
        Assert.Single(fired.Select(entry => entry.Detail).Distinct());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_fault_follows_a_replica_to_its_next_launch()
    {
        var run = new HandRun(Alike);
        run.Act("tasks stick task:replica=3", 0);

        run.Act("tasks force task:* FAILED", 12);

        Assert.Equal("6", Find(run, "task(state=STAGING)"));
    }

    [Fact]
    public void A_fault_of_agents_takes_the_agent_of_a_task()
    {
        var run = new HandRun(Alike);

        run.Act("fault add agent.gone-by-operator --target task:replica=2", 2);

        Assert.Equal("2", Find(run, "task(state=GONE_BY_OPERATOR)"));
    }

    [Theory]
    [InlineData("task(replica=0)", "replica=0 is no place; allowed: a number from 1, or *")]
    [InlineData("task(else_replica=x)", "else_replica=x is no place")]
    [InlineData("task(mem=1GB)", "mem=1GB is no number")]
    [InlineData("agent(replica=1)", "\"replica\" is not a field of agent")]
    public void A_wrong_value_is_refused(string selector, string message)
    {
        Assert.False(Selector.TryParse(selector, out _, out var error));
        Assert.StartsWith(message, error);
    }

    private static string Find(HandRun run, string selector)
    {
        var tasks = run.Cluster.Simulator.Targets.Tasks(Selector.Of(selector));
        return string.Join(' ', tasks.Select(task => task.Id.Value));
    }
}
