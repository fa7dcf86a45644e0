namespace MesosMock.Tests.Judging;

/// <summary>The orders of events that explain a kill or a task with a new name, and those
/// that do not.</summary>
public sealed class OtherWorkRuleTests
{
    private const string Cut = "agents partition task:web.1 --detect 1s; wait 2";
    private const string Returned = $"{Cut}; launch web.4; wait 10; heal; wait 1";
    private const string RestartApi = "kill api.3; wait 2; launch api.5";
    private const string Needless = "Unclear HealthyTaskKilled";
    private const string Uncertain = "Unclear VersionChanged";

    [SampledTheory(2)]
    [InlineData($"{Returned}; kill web.1", "Pass")]
    [InlineData($"{Returned}; kill web.4", "Pass")]
    [InlineData($"{Returned}; kill web.2", "Pass")]
    [InlineData($"{Returned}; kill web.4; wait 1; kill web.2; wait 2; launch web.5", Needless)]
    [InlineData($"{Returned}; kill web.1; {RestartApi}", Needless)]
    [InlineData($"{Returned}; kill web.1; wait 1; launch api.5; kill api.3", Needless)]
    [InlineData($"{Cut}; heal; wait 1; {RestartApi}", Needless)]
    [InlineData(
        $"{Cut}; heal; wait 1; kill api.3; wait 1; kill web.1; launch web.4 api.5", Needless)]
    [InlineData($"{Returned}; kill web.4; wait 20; agents add; {RestartApi}", Needless)]
    [InlineData($"{Cut}; launch web.4; heal; wait 1; kill web.1 api.3; launch api.5", Needless)]
    [InlineData($"tasks force task:web.1 LOST; launch web.4; {RestartApi}", Needless)]
    public void A_return_is_a_reason_to_kill_one_task_of_its_app(string script, string expected)
    {
        var run = new ScriptedRun().Play("launch web.1 web.2 api.3; wait 20", script, "wait 20");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData("my-web my-api my-web", "kill 2; wait 1; kill 1; launch my-api@4")]
    [InlineData("web-1 web-2 web-1", "kill 2; wait 1; kill 1; launch web-2@4")]
    [InlineData("w-1 api-2 w-3", "kill 2; wait 2; kill 1; wait 1; launch api-4@4")]
    public void The_needless_kill_is_named_whatever_the_names_are(string names, string script)
    {
        var weakness = PlayReturn(names, script).Story.Judgement?.Difference;

        Assert.Equal(ProblemKind.HealthyTaskKilled, weakness?.Kind);
        Assert.Equal(["2"], weakness?.Tasks);
    }

    [Theory]
    [InlineData("w-1 w-2 w-3", "kill 2")]
    [InlineData("w-1 w-2 spare", "kill 3")]
    public void A_framework_that_renames_its_tasks_may_kill_another_than_the_returned_one(
        string names, string script) => Assert.Equal("Pass", PlayReturn(names, script).Outcome);

    [Fact]
    public void Other_work_may_follow_a_task_that_has_finished()
    {
        var run = new ScriptedRun("replicas = 2").Play("launch a.1=x b.2=y; wait 20");

        Assert.Equal("Pass", run.Play("finish a.1; launch mail.3=z; wait 130").Outcome);
    }

    [SampledTheory(1)]
    [InlineData("fail web.2", "")]
    [InlineData("fail web.2; wait 2", "")]
    [InlineData("tasks unhealthy task:web.2", "kill web.2")]
    [InlineData("agents deactivate task:web.2", "kill web.2")]
    [InlineData("agents maintenance task:web.2 --in 1h", "kill web.2")]
    public void A_gang_may_restart_while_a_task_is_missing_or_at_risk(string failure, string kill)
    {
        var run = new ScriptedRun("gang_size = 2")
            .Play("launch web.1 web.2 api.3; wait 20", Returned);

        run.Play(failure, "kill web.1; wait 1", RestartApi, kill, "wait 1; launch web.6; wait 20");

        Assert.Equal(Verdict.Pass, run.Hand.Stories[0].Verdict);
    }

    [SampledTheory(2)]
    [InlineData(
        "a@1=x b@2=y", "fail 1; kill 2; wait 2; launch a@3=x mail@4=z", "Unclear FewerAfterKills")]
    [InlineData("a@1=x b@2=y", "fail 1; kill 2; wait 2; launch a@3=x b-new@4=z", Uncertain)]
    [InlineData("a@t-1=x", "fail t-1; launch mail@t-2=z", Uncertain)]
    [InlineData("a@t-1=x b@t-2=y", "fail t-1; launch mail@t-3=z", "Fail WorkMissing")]
    [InlineData("a@t-1=x b@u-2=y", "fail t-1; launch c@t-3=z", Uncertain)]
    [InlineData("a@1=x b@u-2=y", "fail 1; launch mail@3=z", "Fail WorkMissing")]
    [InlineData("w-1@1=x w-2@2=x", "kill 2; launch w-3@3=y; fail 1; launch w-4@4=y", "Pass")]
    [InlineData("w-1@1=x w-2@2=x", "fail 1; launch w-4@4=y", Uncertain)]
    [InlineData("a@1=x b@2=x", "fail 1; launch c@3=x; fail 2; launch b@4=x", Uncertain)]
    [InlineData("a@1=x b@2=x", "fail 1; launch c@3=x; wait 10; launch a@4=x", "Unclear AppGrown")]
    public void Only_a_lost_service_needs_a_replacement_that_is_like_it(
        string tasks, string script, string expected)
    {
        var run = new ScriptedRun().Play($"launch {tasks}; wait 20", script, "wait 130");

        Assert.Equal(expected, run.Outcome);
    }

    /// <summary>The tasks 1 and 2 run, 3 replaces 1, and 1 comes back.</summary>
    private static ScriptedRun PlayReturn(string names, string script)
    {
        var name = names.Split(' ');
        return new ScriptedRun().Play(
            $"launch {name[0]}@1 {name[1]}@2; wait 20; agents partition task:1 --detect 1s; wait 2",
            $"launch {name[2]}@3; wait 10; heal; wait 1; {script}; wait 130");
    }
}
