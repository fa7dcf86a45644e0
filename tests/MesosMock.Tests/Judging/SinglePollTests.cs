namespace MesosMock.Tests.Judging;

/// <summary>What a judge finds with the settings and the facts that only a scenario gives it.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SinglePollTests
{
    private static readonly JudgeSettings Batch = new() { Kind = FrameworkKind.Batch };

    [Theory]
    [InlineData("", true)]
    [InlineData("kill gone.1", false)]
    public void Held_offers_are_unanswered_only_until_the_next_call(string call, bool isUnanswered)
    {
        var framework = new ScriptedRun().Play("hold-offers; wait 10", call, "wait 1").Framework;

        Assert.NotEmpty(framework.Offers);
        Assert.Equal(isUnanswered, Responsiveness.HasUnansweredOffers(framework));
    }

    [Theory]
    [InlineData("", "JobNotOver")]
    [InlineData("launch a.1; finish a.1", "")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_batch_framework_is_not_done_before_a_task_has_finished(
        string script, string expected) =>
        Assert.Equal(expected, $"{Watch(new(), Batch, script).Problem?.Kind}");

    [Theory]
    [InlineData(0, "", "")]
    [InlineData(2, "", "Unhealthy")]
    [InlineData(0, "teardown", "")]
    [InlineData(2, "teardown", "Unhealthy")]
    public void A_batch_framework_must_meet_its_condition_whether_it_stays_or_leaves(
        int wanted, string end, string expected)
    {
        var run = new ScriptedRun($"healthy = 'count(task(state=RUNNING)) == {wanted}'");

        var judge = Watch(run, Batch, $"launch a.1; finish a.1; {end}");

        Assert.Equal(expected, $"{judge.Problem?.Kind}");
    }

    [Theory]
    [InlineData(false, "")]
    [InlineData(true, "JobRepeated")]
    public void A_repeated_job_does_not_stop_the_run_that_learns_the_usual_work(
        bool isKnown, string expected)
    {
        var usual = new JobOutcome([new("a", WasLost: false), new("b", WasLost: false)], null);
        var settings = Batch with { Job = isKnown ? usual : null };
        const string Script = "launch a.1 b.1; finish a.1 b.1; launch a.2; finish a.2";

        var judge = Watch(new("repeats_jobs = false"), settings, Script);

        Assert.Equal(expected, $"{judge.Problem?.Kind}");
    }

    [Theory]
    [InlineData(false, "")]
    [InlineData(true, "RecentChange")]
    public void The_time_in_which_its_process_is_paused_is_not_calm(bool isStopped, string expected)
    {
        var judge = Watch(new(), new(), "launch web.1", new() { IsStopped = isStopped });

        Assert.Equal(expected, $"{judge.Problem?.Kind}");
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("teardown", false)]
    public void Nothing_excuses_the_undone_work_of_a_framework_that_has_left(
        string end, bool isExcused)
    {
        var judge = Watch(new(), Batch, end, new() { HasProcess = true, IsStopped = true });

        Assert.Equal(ProblemKind.JobNotOver, judge.Problem?.Kind);
        Assert.Equal(isExcused, judge.Doubt is not null);
    }

    [Theory]
    [InlineData(false, "")]
    [InlineData(true, "Left")]
    public void A_framework_without_tasks_may_leave_unless_it_is_known_to_be_idle(
        bool isKnown, string expected)
    {
        var run = new ScriptedRun();
        var judge = Watch(run, new() { Kind = isKnown ? FrameworkKind.Idle : null }, "");
        judge.LearnBaseline();

        run.Play("teardown; wait 5");
        judge.Poll(HostFacts.Unknown);

        Assert.Equal(expected, $"{judge.Problem?.Kind}");
    }

    [Fact]
    public void All_finished_launches_are_kept_only_while_a_test_compares_the_whole_work()
    {
        var run = new ScriptedRun();
        var judge = Watch(run, Batch, "launch a.1; finish a.1");
        Assert.Single(run.Jobs.Finished ?? []);

        judge.Expect(new(), learnsAnew: true);

        Assert.Null(run.Jobs.Finished);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_framework_without_any_task_is_idle_and_no_batch_framework() =>
        Assert.Equal(FrameworkKind.Idle, Watch(new(), new(), "").Expectation.Kind);

    [Fact]
    public void A_slow_clock_excuses_a_slow_start_but_not_the_calm_time_which_is_real()
    {
        var run = new ScriptedRun().Play("time speed 0.5");
        var obstacles = new Obstacles(run.Framework, run.Observers);
        var tasks = new TaskSurvey(run.Framework, run.Simulator, _ => true);

        Assert.NotNull(obstacles.Find(new(ProblemKind.TaskStarting, "a"), tasks, () => []));
        Assert.Null(obstacles.Find(new(ProblemKind.RecentChange, "a"), tasks, () => []));
    }

    /// <summary>Polls after each step, and again when every calm time is over.</summary>
    private static Judge Watch(
        ScriptedRun run, JudgeSettings settings, string script, HostFacts? host = null)
    {
        var judge = new Judge(run.Framework, settings, run.Observers, new HealthHistory());
        foreach (var steps in script.Split(';').Append("wait 40"))
        {
            run.Play(steps);
            judge.Poll(host ?? HostFacts.Unknown);
        }

        return judge;
    }
}
