using MesosMock.Protocol.V1.Master;

namespace MesosMock.Tests.Judging;

/// <summary>Which failures reach the waits, and the user's condition <c>healthy</c>.</summary>
public sealed class WaitRestartTests
{
    private const string HasLaunched = "event(UPDATE, state=RUNNING)";
    private const string Start = "launch web.1 api.2; wait 12";

    private static readonly SteadyQuestion Steady = new() { Timeout = TimeSpan.FromSeconds(20) };

    [Theory]
    [InlineData("agents add", 1)]
    [InlineData("agents kill agent:nobody", 0)]
    [InlineData("time pause", 0)]
    public void Without_a_journal_an_action_on_the_cluster_restarts_the_counts(
        string line, long restarts)
    {
        var design = new FrameworkDesign { Healthy = HasLaunched };
        var cluster = new TestCluster(TestCluster.Options() with { Design = design });

        cluster.Apply(new Command.Act(line));

        Assert.Equal(restarts, cluster.Observers.Health?.Restarts);
    }

    [Theory]
    [InlineData("tasks force task:web.1 FAILED --after 3s; launch db.3", Verdict.Open)]
    [InlineData("fail web.1; launch web.3; agents gone agent:S0", Verdict.Pass)]
    internal void Events_count_from_the_last_effect_of_an_action(string script, Verdict expected)
    {
        var run = new ScriptedRun($"healthy = '{HasLaunched}'").Play(Start, script, "wait 15");

        Assert.Equal(expected, run.Hand.Stories[0].Verdict);
    }

    [Fact]
    public void The_call_of_an_operator_restarts_no_counts()
    {
        var run = new ScriptedRun($"healthy = '{HasLaunched}'").Play(Start);

        MarkGone(run, "web.1");

        Assert.Equal(1, run.Story.TasksHit);
        Assert.Equal(0, run.Observers.Health?.Restarts);
    }

    [Fact]
    public void The_call_of_an_operator_may_come_before_the_framework_is_healthy()
    {
        var run = new ScriptedRun("healthy = 'count(task(state=RUNNING)) == 3'").Play(Start);

        MarkGone(run, "web.1");

        Assert.Equal("Open Unhealthy", run.Play("wait 2").Outcome);
    }

    [Fact]
    public void A_wait_follows_an_action_across_the_call_of_an_operator()
    {
        var run = new ScriptedRun().Play(Start, "fail api.2; launch api.3");

        MarkGone(run, "web.1");

        Assert.Equal(ProblemKind.WorkMissing, run.Hand.Ask(Steady).Problem?.Kind);
    }

    [Fact]
    public void The_story_of_an_action_has_the_baseline_that_a_wait_has_learned()
    {
        var run = new ScriptedRun().Play("launch web.1; wait 30; launch web.2");
        Assert.True(run.Hand.Ask(Steady).HasRecovered);

        // By itself, the story would take so slow a framework as still starting.
        run.Play("fail web.1; launch web.3 web.4; wait 10");

        Assert.Equal("Open AppGrown", run.Outcome);
    }

    private static void MarkGone(ScriptedRun run, string task)
    {
        var agent = run.Framework.Tasks.Single(one => one.Id.Value == task).Agent;
        var call = new Call
        {
            Type = CallType.MarkAgentGone,
            MarkAgentGone = new() { AgentId = agent.Id },
        };
        Assert.True(run.Hand.Cluster.Apply(new Command.Operator(call)).IsSuccess);
    }
}
