namespace MesosMock.Tests.Judging;

/// <summary>Pairs of runs with services that differ in the one fact that a rule is about.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ServiceGuessTests
{
    private const string Two = "launch web.1 api.1; wait 20";
    private const string Killed = "Fail HealthyTaskKilled";
    private const string Asked = "Unclear HealthyTaskKilled";
    private const string ApiRuns = "healthy = 'count(task(api*, state=RUNNING)) == 1'";

    [Theory]
    [InlineData("agents deactivate task:web.1", "Pass")]
    [InlineData("", Killed)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_task_may_be_moved_off_a_deactivated_agent(string action, string expected) =>
        AssertOutcome(expected, $"{Two}; {action}; disconnect; kill web.1; wait 2; launch web.2");

    [Theory]
    [InlineData("LOST")]
    [InlineData("FAILED")]
    public void A_kill_after_a_broken_stream_may_be_a_gang_if_a_task_was_lost_meanwhile(
        string state)
    {
        var run = new ScriptedRun().Play(Two, $"tasks force task:web.1 {state}; disconnect");

        run.Play("launch web.2; kill api.1; wait 2; launch api.2; wait 60");

        Assert.Equal(Asked, run.Outcome);
    }

    [Theory]
    [InlineData("pod", "Pass")]
    [InlineData("launch", Asked)]
    public void The_rest_of_a_pod_may_be_killed_after_one_of_its_tasks_has_ended(
        string launch, string expected) => AssertOutcome(
        expected,
        $"{launch} web.1 api.1; wait 20; finish web.1; disconnect; {launch} web.2; kill api.1; "
            + $"wait 2; {launch} api.2");

    [Fact]
    public void A_repeated_update_is_no_reason_to_kill_a_replacement() => AssertOutcome(
        Asked,
        $"{Two}; tasks duplicate all --for 15s; fail web.1; wait 1; launch web.2; "
            + "kill web.2; wait 2; launch web.3");

    [Theory]
    [InlineData(20, "Unclear UpgradeUnfinished")]
    [InlineData(2, Killed)]
    public void Two_versions_excuse_a_kill_only_if_they_are_an_upgrade(
        int pause, string expected) => AssertOutcome(
        expected,
        $"launch web.1 web.2; wait {pause}; launch web.3=v2; wait 2; disconnect; kill web.1; "
            + "wait 2; launch web.4=v2");

    [Theory]
    [InlineData(2, "Pass")]
    [InlineData(20, "Unclear AppGrown")]
    public void A_framework_that_has_just_launched_its_services_may_add_more(
        int pause, string expected) => AssertOutcome(
        expected,
        $"wait 20; launch web.1 web.2; wait {pause}; fail web.1; wait 1; launch web.3 web.4");

    [Theory]
    [InlineData("agents kill task:web.1 --detect 1s", true)]
    [InlineData("fail web.1", false)]
    public void The_wait_for_unreachable_tasks_does_not_excuse_a_failed_one(
        string failure, bool isExcused)
    {
        var run = new ScriptedRun("unreachable_wait = '5m'").Play(Two, failure, "wait 5");

        Assert.Equal(ProblemKind.WorkMissing, run.Line.Problem?.Kind);
        Assert.Equal(isExcused, run.Line.Doubt is not null);
    }

    [SampledTheory(1, WithBug = "320")]
    [InlineData(60, true)]
    [InlineData(320, false)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_crash_loop_excuses_a_backoff_but_not_a_framework_that_has_given_up(
        int pause, bool isExcused)
    {
        var run = new ScriptedRun().Play(Two, "tasks crash-loop task(web*); wait 20");

        run.Play($"launch web.2; wait {pause}");

        Assert.Equal(ProblemKind.WorkMissing, run.Line.Problem?.Kind);
        Assert.Equal(isExcused, run.Line.Doubt is not null);
    }

    [Theory]
    [InlineData("web.2", "Fail HealthyTaskCopied")]
    [InlineData("db.1", "Fail Unhealthy")]
    public void A_forbidden_copy_is_not_hidden_by_a_condition_that_does_not_hold(
        string third, string expected) => AssertOutcome(
        expected,
        $"{Two}; fail api.1; disconnect; launch {third}",
        $"{ApiRuns}\nreplaces_healthy_tasks = false");

    [Theory]
    [InlineData("", "Pass")]
    [InlineData(ApiRuns, "Fail Unhealthy")]
    public void An_idle_framework_must_still_meet_its_condition(string healthy, string expected) =>
        AssertOutcome(expected, $"{Two}; fail api.1", $"kind = 'idle'\n{healthy}");

    [Theory]
    [InlineData("db", "Pass")]
    [InlineData("web", "Fail WorkTwice")]
    public void A_copy_is_found_although_each_name_contains_a_random_id(string app, string expected)
    {
        static string TaskOf(string name, int launch) =>
            $"{name}-{JobDesign.UuidOf(launch)}@{JobDesign.UuidOf(launch)}";

        AssertOutcome(
            expected,
            $"launch {TaskOf("web", 1)} api.1; wait 20; disconnect; launch {TaskOf(app, 2)}",
            "healthy = 'count(task(state=RUNNING)) >= 2'");
    }

    [Fact]
    public void Names_that_differ_only_in_a_numeric_id_are_different_work() => AssertOutcome(
        "Pass",
        "launch shard-1@1 api.1; wait 20; disconnect; launch shard-2@2",
        "healthy = 'count(task(state=RUNNING)) >= 2'");

    [Fact]
    public void Missing_work_is_named_by_the_stem_of_its_id_if_all_tasks_have_one_name()
    {
        var run = new ScriptedRun().Play("launch web@left.1 web@right.1; wait 20");

        run.Play("fail left.1; wait 5");

        Assert.Equal(["left"], run.Story.Judgement?.Problem?.Tasks);
    }

    [Theory]
    [InlineData("kill web.1", true)]
    [InlineData("", false)]
    public void A_task_that_is_launched_while_its_namesake_is_being_killed_does_the_same_work(
        string kill, bool isSameWork)
    {
        var run = new ScriptedRun().Play(Two, "tasks ignore-kill all", kill, "launch web.2");

        Assert.Equal(isSameWork, new WorkCensus(run.Simulator, _ => true).IsByNames);
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData("expect set kind=queue", 0)]
    public void The_services_of_a_failed_story_are_expected_until_they_turn_out_to_be_jobs(
        string action, int services)
    {
        var run = new ScriptedRun("timeout = '20s'").Play(Two, "fail web.1; wait 40");

        run.Play(action, "disconnect");

        Assert.Equal(services, run.Hand.Cluster.ViewForConsole().Tested?.Work.Services);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_wait_follows_a_scale_down_that_came_a_moment_before_the_action()
    {
        var run = new ScriptedRun().Play(Two);
        Assert.True(run.Hand.Ask(new()).HasRecovered);

        // The task ends while no real time passes, so no regular poll has seen that.
        run.Play("wait 1; kill api.1");
        run.Hand.Cluster.AdvanceTo(run.Hand.Cluster.Now + TimeSpan.FromSeconds(2));
        run.Play("disconnect");

        Assert.Equal(Verdict.Pass, run.Hand.Ask(new()).Verdict);
    }

    [Fact]
    public void A_wait_that_misses_the_task_of_a_failed_story_also_sees_the_next_failure()
    {
        var run = new ScriptedRun("timeout = '20s'").Play(Two);
        Assert.True(run.Hand.Ask(new()).HasRecovered);

        run.Play("fail web.1; wait 40; fail api.1; wait 2");

        var problem = run.Observers.Awaited.History.Last?.Problem;
        Assert.Equal((0, 2), (problem?.Found, problem?.Expected));
    }

    private static void AssertOutcome(string expected, string script, string statement = "")
    {
        var run = new ScriptedRun($"timeout = '60s'\n{statement}");

        run.Play(script, "wait 80");

        Assert.True(expected == run.Outcome, $"{run.Outcome}: {run.Story.End}");
    }
}
