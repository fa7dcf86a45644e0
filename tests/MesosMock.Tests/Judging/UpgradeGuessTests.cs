namespace MesosMock.Tests.Judging;

/// <summary>Launches and kills that look like a rolling upgrade, each beside one that is.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class UpgradeGuessTests
{
    [Theory]
    [InlineData("broker-1.2", "Pass")]
    [InlineData("broker-0.2", "Unclear UpgradeUnfinished")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_second_broker_with_its_own_name_and_command_is_no_upgrade_of_the_first(
        string second, string expected) =>
        AssertOutcome(expected, $"launch broker-0.1; wait 20; launch {second}=v2", "disconnect");

    [Theory]
    [InlineData(2, "Pass")]
    [InlineData(20, "Unclear UpgradeUnfinished")]
    public void Two_versions_that_run_side_by_side_from_the_start_are_no_upgrade(
        int pause, string expected) =>
        AssertOutcome(expected, $"launch web.1 web.2; wait {pause}; launch web.3=v2", "disconnect");

    [Theory]
    [InlineData(2, "Unclear FewerAfterKills")]
    [InlineData(20, "Pass")]
    public void A_second_task_right_after_the_first_is_an_instance_that_does_not_replace_it(
        int pause, string expected) => AssertOutcome(
        expected,
        $"launch web.1; wait {pause}; launch web.2=v2",
        "fail web.2; wait 1; launch web.3=v2; kill web.1");

    [Theory]
    [InlineData("kill web.2", "Pass")]
    [InlineData("fail web.2", "Unclear FewerAfterUpgrade")]
    public void An_upgrade_is_not_complete_if_its_old_tasks_have_only_failed(
        string end, string expected) => AssertOutcome(
        expected,
        "launch web.1 web.2; wait 20; launch web.3=v2",
        $"fail web.1; {end}; wait 1; launch web.4=v2");

    [Theory]
    [InlineData("", "Pass")]
    [InlineData("kill web.4", "Unclear FewerAfterKills")]
    public void An_upgrade_that_was_over_before_the_failure_does_not_restore_its_old_number(
        string harm, string expected) => AssertOutcome(
        expected,
        "launch web.1 web.2; wait 20; launch web.3=v2 web.4=v2 web.5=v2; kill web.1 web.2; wait 20",
        $"fail web.3; wait 1; launch web.6=v2; {harm}");

    [Theory]
    [InlineData(20, "Pass")]
    [InlineData(2, "Unclear FewerAfterKills")]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_upgrade_need_not_replace_a_task_that_was_scaled_down_long_before(
        int pause, string expected) => AssertOutcome(
        expected,
        $"launch web.1 web.2 web.3; wait 20; kill web.3; wait {pause}; launch web.4=v2",
        "fail web.1; wait 1; launch web.5=v2; kill web.2");

    [Theory]
    [InlineData("db.5", "Unclear FewerAfterKills")]
    [InlineData("web.5", "Fail WorkMissing")]
    public void The_extra_task_of_a_rolling_restart_does_not_excuse_a_task_that_stays_lost(
        string next, string expected) => AssertOutcome(
        expected,
        "launch db.1 web.2 web.3; wait 20; launch web.4",
        $"fail db.1; kill web.2; wait 1; launch {next}");

    [Fact]
    public void A_number_that_is_stated_amid_a_rolling_restart_has_no_extra_task() => AssertOutcome(
        "Fail WorkMissing",
        "launch db.1 web.2 web.3; wait 20; launch web.4",
        "fail db.1; expect set replicas=4; kill web.2; wait 1; launch db.5");

    [Theory]
    [InlineData("launch db.6", "Unclear FewerAfterKills")]
    [InlineData("wait 8; launch db.6 db.7", "Fail WorkTwice")]
    [InlineData("launch db.6; fault add task.stuck-staging; launch web-7", "Unclear TaskStarting")]
    public void A_rolling_restart_explains_fewer_tasks_only_if_nothing_else_is_amiss(
        string next, string expected)
    {
        var run = new ScriptedRun("timeout = '20s'")
            .Play("launch db.1 web-2 web-3; wait 20; launch web-4 web-5; wait 2");

        run.Play("fail db.1; kill web-2 web-3; wait 1", next, "wait 40");

        Assert.Equal(expected, ScriptedRun.OutcomeOf(run.Hand.Stories[0]));
    }

    [Fact]
    public void A_kill_of_a_task_that_a_wait_has_seen_steady_does_not_pass()
    {
        var steady = new SteadyQuestion { Timeout = TimeSpan.FromSeconds(20) };
        var run = new ScriptedRun().Play("launch db.1 web.2 web.3; wait 20; launch web.4");
        Assert.True(run.Hand.Ask(steady).HasRecovered);

        run.Play("fail db.1; kill web.2; wait 1; launch db.5");

        Assert.Equal(ProblemKind.FewerAfterKills, run.Hand.Ask(steady).Difference?.Kind);
    }

    [Theory]
    [InlineData("launch web.4=v2", "Pass")]
    [InlineData("", "Unclear FewerAfterKills")]
    public void An_upgrade_may_kill_a_task_that_came_back_long_before(
        string launch, string expected) => AssertOutcome(
        expected,
        "launch web.1 web.2; wait 20; agents partition all --detect 1s --return-after 6s; "
            + "wait 200; launch web.3=v2",
        $"fail web.1; kill web.2; wait 1; {launch}");

    [Fact]
    public void The_new_tasks_of_an_upgrade_across_a_disconnect_are_no_copies() => AssertOutcome(
        "Pass",
        "launch web.1 web.2; wait 20; launch web.3=v2",
        "disconnect; kill web.1; launch web.4=v2; kill web.2");

    private static void AssertOutcome(string expected, string before, string failure)
    {
        var run = new ScriptedRun("timeout = '40s'");

        run.Play(before, "wait 2", failure, "wait 60");

        Assert.Equal(expected, run.Outcome);
    }
}
