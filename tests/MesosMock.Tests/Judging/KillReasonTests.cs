using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Judging;

/// <summary>What gives a framework a reason to kill or copy a task that runs.</summary>
public sealed class KillReasonTests
{
    private const string Start = "launch web.1 web.2 api.3; wait 12";

    [Theory]
    [InlineData("kill api.3; disconnect; launch api.4")]
    [InlineData("agents kill task:api.3 --detect 5s; disconnect; launch api.4")]
    public void A_broken_stream_is_not_blamed_for_what_has_an_earlier_reason(string script) =>
        Assert.Equal(
            "Pass",
            new ScriptedRun("apps.api.replicas = 'any'").Play(Start, script, "wait 12").Outcome);

    [Fact]
    public void A_surplus_task_that_is_killed_again_does_not_fail_a_framework_without_tasks()
    {
        var run = new ScriptedRun("replicas = 1");

        run.Play("disconnect; launch web.1 web.2; kill web.2; wait 10");

        Assert.Equal("Unclear HealthyTaskKilled", run.Outcome);
    }

    [Fact]
    public void A_return_excuses_no_other_kill_although_its_copy_is_unknown()
    {
        var run = new ScriptedRun().Play(
            Start, "agents partition task(web*) --detect 1s; wait 2; launch web.4 web.5; wait 10");

        run.Play("heal; wait 1; kill web.1 web.2 api.3; wait 2; launch api.6; wait 10");

        Assert.Equal("Unclear HealthyTaskKilled", run.Outcome);
    }

    [Theory]
    [InlineData("", "Unclear HealthyTaskKilled")]
    [InlineData("gang_size = 2", "Pass")]
    [InlineData("gang_size = 1", "Fail HealthyTaskKilled")]
    public void A_task_at_risk_is_the_failure_for_which_a_gang_restarts(
        string statement, string expected)
    {
        var run = new ScriptedRun(statement).Play(Start, "agents deactivate task:web.1");

        run.Play("kill web.1 api.3; wait 1; launch web.4 api.5; wait 20");

        Assert.Equal(expected, run.Outcome);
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

        Assert.Equal(isAtRisk, ServiceAccount.IsAtRisk(task));
    }

    [Fact]
    public void A_task_whose_check_fails_may_be_replaced_after_a_broken_stream()
    {
        var check = new CheckInfo { Type = CheckInfoType.Tcp, Tcp = new() { Port = 80 } };
        var run = new ScriptedRun { Check = check }.Play("launch web.1; wait 20");

        run.Play("tasks unready task:web.1; disconnect; kill web.1; launch web.2; wait 20");

        Assert.Equal("Pass", run.Outcome);
    }
}
