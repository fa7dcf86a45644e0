using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Judging;

/// <summary>What gives a framework a reason to kill or copy a task that runs.</summary>
public sealed class KillReasonTests
{
    private const string Start = "launch web.1 web.2 api.3; wait 12";

    [Theory]
    [InlineData("agents add; kill api.3; disconnect; launch api.4")]
    [InlineData("agents kill task:api.3 --detect 5s; disconnect; launch api.4")]
    public void A_broken_stream_is_not_blamed_for_what_has_an_earlier_reason(string script) =>
        Assert.Equal("Pass", new ScriptedRun().Play(Start, script, "wait 12").Outcome);

    [Fact]
    public void A_framework_without_tasks_has_no_healthy_task_to_copy()
    {
        var run = new ScriptedRun("replicas = 1");

        run.Play("disconnect; launch web.1 web.2; kill web.2; wait 10");

        Assert.Equal("Pass", run.Outcome);
    }

    [Fact]
    public void A_return_excuses_no_other_kill_although_its_copy_is_unknown()
    {
        var run = new ScriptedRun().Play(
            Start, "agents partition task(web*) --detect 1s; wait 2; launch web.4 web.5; wait 10");

        run.Play("heal; wait 1; kill web.1 web.2 api.3; wait 2; launch api.6; wait 10");

        Assert.Equal("Weak HealthyTaskKilled", run.Outcome);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    public void A_gang_restarts_for_a_task_at_risk_only_before_its_next_launch(
        int launches, int needless)
    {
        var run = new ScriptedRun().Play(Start, "agents deactivate task:web.1");
        var kills = new NeedlessKills(SurveyOf(run).Services);
        kills.Poll(SurveyOf(run), launches: 0);
        kills.Poll(SurveyOf(run), launches);

        run.Play("agents reactivate task:web.1; kill web.1 api.3");

        Assert.Equal(needless, kills.Poll(SurveyOf(run), launches).Count);
    }

    [Theory]
    [InlineData("kill api.3", 1)]
    [InlineData("fail web.1; kill api.3", 0)]
    public void A_gang_may_restart_for_a_failure_since_the_last_poll(string script, int needless)
    {
        var run = new ScriptedRun().Play(Start);
        var kills = new NeedlessKills(SurveyOf(run).Services);

        run.Play(script);

        Assert.Equal(needless, kills.Poll(SurveyOf(run), launches: 0).Count);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("agents partition task:web.1", true)]
    public void A_task_is_at_risk_if_its_agent_restarts_behind_a_partition(
        string script, bool isAtRisk)
    {
        var run = new ScriptedRun().Play("launch web.1", script);
        var task = run.Framework.Tasks.Single();

        run.Simulator.AgentOutages.Stop(task.Agent, TimeSpan.FromMinutes(1));

        Assert.Equal(isAtRisk, NeedlessKills.IsAtRisk(task));
    }

    [Fact]
    public void A_task_whose_check_fails_may_be_replaced_after_a_broken_stream()
    {
        var check = new CheckInfo { Type = CheckInfoType.Tcp, Tcp = new() { Port = 80 } };
        var run = new ScriptedRun { Check = check }.Play("launch web.1; wait 20");

        run.Play("tasks unready task:web.1; disconnect; kill web.1; launch web.2; wait 20");

        Assert.Equal("Pass", run.Outcome);
    }

    private static TaskSurvey SurveyOf(ScriptedRun run) =>
        new(run.Framework, run.Simulator, _ => true);
}
