namespace MesosMock.Tests.Judging;

/// <summary>Which actions give a framework more time for a task that it has yet to replace.
/// </summary>
public sealed class ActionEffectTests
{
    private const string Idle = "fault add kill.lost";

    [Theory]
    [InlineData("", "agents restart task:api.2 --down 1s", true)]
    [InlineData("", "agents partition task:api.2 --detect 1m", true)]
    [InlineData("", "tasks force task:api.2 FAILED --after 1m", true)]
    [InlineData("", "fault add agent.partition-return --mode all", true)]
    [InlineData("", "disconnect", true)]
    [InlineData("", "fault add conn.slow", true)]
    [InlineData(Idle, "heal", false)]
    [InlineData("fault add conn.slow", "heal", true)]
    [InlineData($"{Idle}; offers withhold task:api.2", "heal", true)]
    public void Only_an_action_with_an_effect_restarts_the_time_limit(
        string before, string script, bool restarts)
    {
        var run = new ScriptedRun().Play("launch web.1 api.2; wait 20", before, "fail web.1");
        var story = run.Hand.Stories.Count - 1;

        run.Play("wait 100", script, "wait 30");

        Assert.Equal(restarts, run.Hand.Stories[story].Verdict != Verdict.Fail);
    }

    [Fact]
    public void A_second_effect_of_one_action_restarts_nothing_for_a_framework_that_does_nothing()
    {
        var run = new ScriptedRun().Play("launch web.1 api.2; wait 20");

        run.Play("tasks force all FAILED --rate 0.01; wait 140");

        Assert.Equal(Verdict.Fail, run.Story.Verdict);
    }

    [Fact]
    public void An_empty_agent_gives_no_more_time_to_a_framework_that_has_launched_other_work()
    {
        var run = new ScriptedRun().Play("launch web.1=x api.2=y; wait 20; fail web.1");
        run.Play("launch mail.3=z; wait 100");
        var empty = run.Simulator.AgentTable.All.First(agent => agent.Tasks.Count == 0);

        run.Play($"agents gone agent:{empty.Id.Value}; wait 30");

        Assert.Equal(Verdict.Fail, run.Hand.Stories[0].Verdict);
    }

    [Fact]
    public void Only_the_first_of_several_actions_can_have_come_too_late_for_a_pass()
    {
        var run = new ScriptedRun().Play("launch web.1 api.2; wait 20; fail web.1; wait 20");

        run.Play("agents add; wait 20; agents add; launch web.3; wait 10");

        Assert.Equal(Verdict.Pass, run.Hand.Stories[0].Verdict);
    }

    [Fact]
    public void A_needless_kill_stays_weak_if_the_next_failure_comes_in_its_calm_time()
    {
        var run = new ScriptedRun().Play(
            "launch web.1 api.2; wait 20; agents partition task:web.1 --detect 1s; wait 2",
            "launch web.3; wait 10; heal; wait 1; kill web.1 api.2; wait 1; launch api.4");

        run.Play("disconnect; wait 20");

        Assert.Equal([Verdict.Weak, Verdict.Pass], run.Hand.Stories.Select(one => one.Verdict));
    }

    [Theory]
    [InlineData("tasks force task:web.1 FAILED", 1)]
    [InlineData("tasks force task:web.1 FINISHED", 0)]
    [InlineData("frameworks remove all", 0)]
    public void A_story_counts_the_tasks_that_fail_while_their_framework_is_away(
        string line, int count)
    {
        var run = new ScriptedRun().Play("launch web.1 api.2; wait 20");

        run.Play("frameworks disconnect all", line);

        Assert.Equal(count, run.Story.TasksHit);
    }

    [Fact]
    public void An_agent_has_hit_its_tasks_although_their_updates_are_lost()
    {
        var run = new ScriptedRun().Play("launch web.1 api.2; wait 20; fault add update.lost");

        run.Play("agents remove task:web.1; wait 1");

        Assert.NotEqual(DoubtKind.NotInjected, run.Story.Judgement?.Doubt?.Kind);
    }
}
