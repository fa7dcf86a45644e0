namespace MesosMock.Tests.Judging;

/// <summary>An app may have fewer tasks by design. Each such case stands beside its bug.</summary>
[Trait(Tier.Name, Tier.Fast)]
public sealed class FewerTasksTests
{
    private const string Pool = "launch web@a web@b web@c db@d; wait 20";
    private const string Daemon = "launch log@a log@b log@c log@d; wait 20";
    private const string Lose = "agents kill task:a --detect 1s";

    [SampledTheory(2)]
    [InlineData("fail a; launch web@e; kill b", "Unclear FewerAfterKills")]
    [InlineData("fail a; kill b", "Unclear FewerAfterKills")]
    [InlineData("fail a", "Fail WorkMissing")]
    [InlineData("fail d; kill b", "Fail WorkMissing")]
    [InlineData("disconnect; kill b; wait 8; fail a", "Fail WorkMissing")]
    [InlineData("fail a; kill b c", "Fail WorkMissing")]
    [InlineData("expect set replicas=4; fail a; launch web@e; kill b", "Fail WorkMissing")]
    [InlineData("disconnect; kill b", "Unclear FewerAfterKills")]
    [InlineData("disconnect; kill b; launch web@e", "Fail HealthyTaskKilled")]
    [InlineData("disconnect; kill b; wait 10; launch web@e", "Unclear HealthyTaskKilled")]
    [InlineData("disconnect; kill a b c d", "Fail HealthyTaskKilled")]
    public void A_scale_down_is_unclear_and_excuses_no_other_loss(string script, string expected)
    {
        var run = new ScriptedRun("timeout = '1m'").Play(Pool, script, "wait 100");

        Assert.Equal(expected, run.Outcome);
    }

    [SampledTheory(2)]
    [InlineData(Lose, "Unclear DaemonLostAgent")]
    [InlineData($"{Lose}; wait 10; launch log@e", "Pass")]
    [InlineData($"{Lose}; fail b", "Fail WorkMissing")]
    [InlineData($"{Lose}; agents add", "Fail WorkMissing")]
    [InlineData($"expect set replicas=4; {Lose}", "Fail WorkMissing")]
    [InlineData($"expect set unreachable_wait=5s; {Lose}", "Fail WorkMissing")]
    [InlineData($"agents add; wait 10; {Lose}", "Fail WorkMissing")]
    public void One_task_on_each_agent_need_not_move(string script, string expected)
    {
        var run = new ScriptedRun("timeout = '1m'").Play(Daemon, script, "wait 100");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData("launch log@e; wait 20", "")]
    [InlineData("wait 20", "DaemonNotReplaced")]
    public void The_loss_of_its_agent_does_not_excuse_a_daemon(string reaction, string expected)
    {
        var run = new ScriptedRun("timeout = '1m'\napps.log.replicas = 'per-agent'").Play(Daemon);
        var agent = ShortId.Of(run.Framework.Tasks.Find(new("a"))!.Agent.Id.Value).ToString();
        var judge = run.BeginJudge(new());

        run.PlayBefore(judge, $"wait 20; fail a; {reaction}");
        run.PlayBefore(judge, $"agents kill agent:{agent} --detect 1s; wait 20");

        Assert.Equal(expected, string.Join(' ', judge.Differences.Select(one => one.Kind)));
    }

    [Theory]
    [InlineData("agents add; disconnect", "log has no task on 1 agent")]
    [InlineData("disconnect; launch log@e", "log has 5 tasks running, not 4")]
    public void A_count_of_one_app_names_that_app(string script, string expected)
    {
        var run = new ScriptedRun("apps.log.replicas = 'per-agent'").Play(Daemon, "launch db@x");

        run.Play("wait 20", script, "wait 20");

        Assert.Equal(expected, run.Story.Judgement?.Problem?.Text);
    }

    [Fact]
    public void A_daemon_has_not_grown_when_its_agent_is_back_after_the_verdict()
    {
        var run = new ScriptedRun("timeout = '1m'")
            .Play(Daemon, "agents partition task:a --detect 1s --return-after 1h; wait 40");

        run.Play("heal; wait 8");

        Assert.Equal("Unclear DaemonLostAgent", run.Outcome);
        Assert.NotNull(run.Story.EndedAt);
    }

    [Fact]
    public void Without_a_time_limit_the_task_of_a_lost_agent_stays_missing()
    {
        var run = new ScriptedRun().Play(Daemon, "expect set timeout=never", Lose, "wait 300");

        Assert.Equal(ProblemKind.WorkMissing, run.Story.Judgement?.Problem?.Kind);
    }

    [Fact]
    public void Both_answers_are_about_the_one_app()
    {
        var run = new ScriptedRun().Play(Pool, "fail a; launch web@e; kill b; wait 40");

        Assert.Contains("web runs 2 of 3 tasks after its own KILLs", run.Story.End);
        Assert.Contains("apps.web.replicas = \"any\"; if no, apps.web.replicas = 3", run.Story.End);
    }

    [Fact]
    public void A_further_action_does_not_excuse_a_new_version_after_a_broken_stream()
    {
        var run = new ScriptedRun().Play("launch web.1 web.2 db.3; wait 20; disconnect");

        run.Play("launch web.4=v2; kill web.1; fail db.3; launch db.5 web.6=v2; kill web.2");
        run.Play("wait 20");

        Assert.Equal("Unclear VersionChanged", ScriptedRun.OutcomeOf(run.Hand.Stories[0]));
    }

    [SampledTheory(2)]
    [InlineData("launch web@g", "Unclear DaemonLostAgent AppGrown")]
    [InlineData("launch db@g", "Unclear DaemonLostAgent AppGrown")]
    [InlineData("kill f", "Unclear DaemonLostAgent FewerAfterKills")]
    [InlineData("wait 30; kill f", "Unclear DaemonLostAgent FewerAfterKills")]
    [InlineData("fail f", "Fail WorkMissing")]
    public void A_daemon_neither_fails_for_another_app_nor_hides_it(string script, string expected)
    {
        var run = new ScriptedRun("timeout = '1m'").Play(Daemon, "launch web@e web@f; wait 50");
        var idle = run.Framework.Tasks.GroupBy(task => task.Agent).First(one => one.Count() == 1);

        run.Play($"agents partition task:{idle.Single().Id.Value} --detect 1s; wait 3", script);

        var further = run.Play("wait 150").Story.Judgement?.Differences.Skip(1) ?? [];
        Assert.Equal(expected, string.Join(' ', [run.Outcome, .. further.Select(one => one.Kind)]));
    }

    [Fact]
    public void A_daemon_beside_another_app_has_not_grown_when_its_agent_is_back()
    {
        var run = new ScriptedRun("timeout = '1m'").Play(Daemon, "launch web@e web@f; wait 50");
        var idle = run.Framework.Tasks.GroupBy(task => task.Agent).First(one => one.Count() == 1);
        var task = idle.Single().Id.Value;

        run.Play($"agents partition task:{task} --detect 1s --return-after 1h; wait 40");
        run.Play("heal; wait 8");

        Assert.Equal("Unclear DaemonLostAgent", run.Outcome);
        Assert.NotNull(run.Story.EndedAt);
    }
}
