namespace MesosMock.Tests.Judging;

/// <summary>Which actions give a framework more time for a task that it has yet to replace.
/// </summary>
public sealed class ActionEffectTests
{
    private const string Idle = "fault add kill.lost";
    private const string ShortLimit = "timeout = '20s'";

    [SampledTheory(1, WithBug = "False")]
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

    [Theory]
    [InlineData("wait 9; launch api.5", Verdict.Weak)]
    [InlineData("launch api.5; launch a.6=a; launch b.7=b; launch c.8=c; wait 1", Verdict.Pass)]
    internal void Under_a_ratio_only_its_own_late_task_keeps_a_story_weak_across_the_next_action(
        string script, Verdict expected)
    {
        var run = new ScriptedRun("timeout = '20s'").Play(
            "launch web.1 api.2; wait 20; ratio set task_failed=1 --every 100s",
            "launch web.3 api.4; wait 10; fail api.4");

        run.Play("expect set apps.a.replicas=any apps.b.replicas=any apps.c.replicas=any");
        run.Play(script, "agents add; heal; wait 20");

        Assert.Equal(expected, run.Hand.Stories[1].Verdict);
    }

    [Theory]
    [InlineData(1, Verdict.Pass)]
    [InlineData(40, Verdict.Weak)]
    internal void The_late_kill_of_a_copy_stays_weak_across_the_next_action(
        int seconds, Verdict expected)
    {
        var run = new ScriptedRun().Play(
            "launch web.1 api.2; wait 20; agents partition task:web.1 --detect 1s; wait 2",
            $"launch web.3; wait 10; heal; wait {seconds}; kill web.1; wait 1");

        run.Play("agents add; wait 20");

        Assert.Equal(expected, run.Hand.Stories[0].Verdict);
    }

    [Fact]
    public void A_needless_kill_stays_unclear_if_the_next_failure_comes_in_its_calm_time()
    {
        var run = new ScriptedRun().Play(
            "launch web.1 api.2; wait 20; agents partition task:web.1 --detect 1s; wait 2",
            "launch web.3; wait 10; heal; wait 1; kill web.1 api.2; wait 1; launch api.4");

        run.Play("disconnect; wait 20");

        Assert.Equal(
            [Verdict.Unclear, Verdict.Pass], run.Hand.Stories.Select(one => one.Verdict));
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

    [Fact]
    public void A_fault_has_hit_the_tasks_of_its_agents_although_their_updates_are_lost()
    {
        var run = new ScriptedRun().Play("launch web.1; fault add update.lost");

        run.Play("fault add agent.gone-by-operator --mode all; wait 1");

        Assert.Equal(DoubtKind.FaultActive, run.Story.Judgement?.Doubt?.Kind);
    }

    [Fact]
    public void A_story_does_not_count_a_task_that_its_framework_has_killed()
    {
        var run = new ScriptedRun().Play("launch web.1 api.2; wait 12; tasks unhealthy task:web.1");

        run.Play("heal; kill web.1; tasks unhealthy task:api.2; wait 2");

        Assert.Equal(0, run.Hand.Stories[0].TasksHit);
    }

    [Fact]
    public void The_return_of_an_empty_agent_restarts_the_time_limit()
    {
        var run = new ScriptedRun(ShortLimit).Play("launch web.1; wait 12; fail web.1");

        run.Play("agents kill agent:S0; wait 15; heal; wait 15");

        Assert.NotEqual(Verdict.Fail, run.Hand.Stories[0].Verdict);
        Assert.Equal(Verdict.Fail, run.Play("wait 15").Hand.Stories[0].Verdict);
    }

    [Fact]
    public void A_further_hit_gives_no_more_time_for_a_task_that_is_long_overdue()
    {
        var run = new ScriptedRun().Play("launch web.1 api.2; wait 12");

        run.Play("ratio set task_failed=1 --every 20s; wait 60; launch api.3; wait 70");

        Assert.Equal("Fail WorkMissing", run.Outcome);
    }

    [Fact]
    public void An_idle_action_does_not_shorten_the_problem_that_an_export_waits_for()
    {
        var run = new ScriptedRun().Play("launch web.1; wait 12; fail web.1");

        run.Play("wait 5; heal; wait 5");

        Assert.Equal(TimeSpan.FromSeconds(10), run.Hand.Stories[0].OpenProblem?.Length);
    }

    [Fact]
    public void Outside_a_recovery_even_an_idle_action_ends_a_suggestion()
    {
        var run = new ScriptedRun().Play("launch web.1; wait 12");
        var empty = run.Simulator.AgentTable.All.First(agent => agent.Tasks.Count == 0);
        run.Play($"agents gone agent:{SelectorMatcher.ShortIdOf(empty)}; wait 6");
        Assert.NotNull(run.Story.Suggestion);

        run.Play("heal");

        Assert.Null(run.Hand.Stories[0].Suggestion);
    }

    [Fact]
    public void A_kill_after_an_idle_action_is_not_taken_for_the_design()
    {
        var run = new ScriptedRun().Play("launch web.1 api.2; wait 12");
        run.Play("heal; kill api.2; wait 1; launch api.3; wait 12");

        run.Play("disconnect; kill web.1; wait 1; launch web.4");

        Assert.Equal("Fail HealthyTaskKilled", run.Outcome);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("launch web.2", true)]
    public void A_recovery_is_late_only_once_the_work_runs_again(string script, bool isLate)
    {
        var run = new ScriptedRun().Play("launch web.1; fail web.1; wait 40", script);
        var observers = run.Observers;
        var question = new RecoveryQuestion(
            TimeSpan.Zero, observers.TimeLimits.OfStories, VerdictPolicy.WholeFailure);

        Assert.Equal(isLate, Recovery.Decide(observers.Awaited.History, question).IsLate);
    }

    [Theory]
    [InlineData("wait 5", true)]
    [InlineData("disconnect; wait 5", false)]
    public void A_fault_of_calls_may_mislead_a_framework_only_on_the_same_stream(
        string between, bool mayBeMisled)
    {
        var run = new ScriptedRun().Play("launch web.1; wait 20");
        run.Play("fault add call.status-noise --max 1 status=503; wait 10");

        run.Play(between, "launch api.1");

        var task = run.Framework.Tasks.Single(one => one.Info.Name == "api");
        var account = run.Observers.ServicesOf(run.Framework);
        Assert.Equal(mayBeMisled, account.MayBeMisledAbout(task, run.Observers.Cluster));
    }

    [Fact]
    public void An_undo_whose_tasks_have_ended_is_no_repair()
    {
        var run = new ScriptedRun().Play("launch web.1; tasks unhealthy task:web.1");

        run.Play($"kill web.1; launch web.2; undo {run.Story.Sequence}");

        Assert.Null(run.Hand.Stories[0].Repair);
    }

    [Fact]
    public void An_undo_that_releases_a_held_event_has_its_own_story() => Assert.Equal(
        "undo", new ScriptedRun().Play("break event(OFFERS); wait 10; undo").Story.Line);

    [Theory]
    [InlineData("", "Fail")]
    [InlineData("launch web.2", "Pass")]
    public void An_undo_that_releases_a_held_event_amid_a_failure_shares_its_story(
        string answer, string expected)
    {
        var run = new ScriptedRun().Play("launch web.1; wait 20; break event(UPDATE)");
        var breakpoint = run.Hand.Cluster.Simulator.Actions.History.NewestFirst.First();

        run.Play($"fail web.1; wait 1; undo {breakpoint.Result.Sequence}", answer, "wait 150");

        Assert.Equal(expected, $"{Assert.Single(run.Hand.Stories).Verdict}");
    }

    [Fact]
    public void The_undo_of_a_repaired_action_leaves_the_same_failure_of_a_later_one()
    {
        var run = new ScriptedRun().Play(
            "agents deactivate agent:S0; agents reactivate agent:S0; agents deactivate agent:S0");
        var undo = new Command.Act($"undo {run.Hand.Stories[0].Sequence}");

        var reply = run.Hand.Cluster.Apply(undo);

        Assert.Contains("is over already", reply.Body);
        Assert.Single(run.Hand.Cluster.View.ActiveChanges);
    }

    [Theory]
    [InlineData("fail web.1", true)]
    [InlineData("agents add", false)]
    public void Only_a_failure_waits_for_an_absent_framework(string script, bool waits)
    {
        var run = new ScriptedRun().Play("launch web.1");
        run.Hand.Runner.Stop(isPause: false);

        run.Play("wait 1", script, "wait 10");

        Assert.Equal(waits, run.Observers.Stories.IsFollowing);
    }
}
