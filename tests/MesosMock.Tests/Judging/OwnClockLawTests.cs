using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using static MesosMock.Tests.Judging.AgreementTests;

namespace MesosMock.Tests.Judging;

/// <summary>A problem has its own clock, and the mock's luck earns no pass.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class OwnClockLawTests
{
    private const string Ratio = "ratio set task_failed=0.3 --every 10s";
    private const string Return = "agents partition task:a --detect 1s; wait 2; launch web@d; heal";
    private const string Stated = "expect set healthy='count(task(*)) > 0'";
    private const string Unkilled = "Unclear CopyNotKilled";
    private const string Flap = "agents partition task:a --detect 1s --return-after 3s; wait 4";
    private const string Named = $"launch web@a api@b; wait 20; {Return}";
    private const string Equal = $"launch web@a web@b web@c; wait 20; {Return}";
    private const string Ambiguous = "launch web.1 web.2; wait 20; "
        + "agents partition task(web) --detect 1s; wait 2; launch web.3 web.4; heal";

    private static readonly string[] Causes =
    [
        Ratio,
        "tasks crash-loop task(work-1*) after=3s",
        "fault add conn.reset --every 12s",
    ];

    public static TheoryData<Design> Designs => [.. Enum.GetValues<Design>()];

    public static IEnumerable<object[]> DesignsAndCauses =>
        from design in Enum.GetValues<Design>()
        from cause in Causes
        select new object[] { design, cause };

    [SampledTheory(1, VerdictCases = 6)]
    [MemberData(nameof(DesignsAndCauses))]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_dropped_task_fails_at_the_limit_beside_a_cause_that_fires_again(
        Design design, string cause)
    {
        var correct = Play(new() { Design = design });
        var buggy = Play(new() { Design = design, ForgottenFailure = 1 });

        Assert.True(correct.Verdict != Verdict.Fail, correct.End);

        // At its next restart, a gang launches the dropped task, too.
        Assert.True(buggy.Verdict == Verdict.Fail || design == Design.Gang, buggy.End);

        ActionStory Play(FrameworkTraits traits)
        {
            var run = new HandRun(traits, agents: 5);
            run.Act("expect set timeout=40s", 0);
            run.Act(Fail, 2);
            run.Act(cause, 90);
            return run.Stories[0];
        }
    }

    [Fact]
    public void A_replacement_from_before_a_ratio_gets_no_time_for_a_backoff()
    {
        var run = new HandRun(new() { ForgottenFailure = 2 }, agents: 5);
        run.Act("tasks force task(work-0) FAILED", 20);
        run.Act("tasks force task(work-0,state=RUNNING) FAILED", 2);

        run.Act(Ratio, 160);

        Assert.Equal(Verdict.Fail, run.Stories[1].Verdict);
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public void A_kept_copy_gets_no_pass_under_a_ratio(Design design)
    {
        var correct = Play(Bug.None);
        var buggy = Play(Bug.KeepsReplacedTasks);

        Assert.True(correct.Judgement is { HasRecovered: true, Difference: null }, correct.End);

        // A database waits for the agent, and so has no copy.
        var hasCopy = design is not Design.Database;
        var harm = buggy.Judgement?.Problem ?? buggy.Judgement?.Difference;
        Assert.True(hasCopy == (harm?.Damage == Damage.Twice), buggy.End);

        ActionStory Play(Bug bug)
        {
            var run = new HandRun(new(bug) { Design = design, Backoff = _ => 1 }, agents: 5);
            run.Act($"expect set gang_size={(design == Design.Gang ? "3" : "auto")}", 0);
            run.Act($"{Cut} --detect 1s --return-after 9s", 4);
            run.Act(Ratio, 70);
            run.Act("heal", 140);
            return run.Stories[0];
        }
    }

    [Theory]
    [InlineData($"{Named}; wait 8; kill a", "Pass")]
    [InlineData($"{Named}; wait 8; fail a", Unkilled)]
    [InlineData($"{Named}; wait 8; kill d", "Pass")]
    [InlineData($"{Named}; time speed 0.1; wait 8; fail a; time speed 1", Unkilled)]
    [InlineData($"{Ambiguous}; wait 8; fail web.1 web.2", Unkilled)]
    [InlineData($"{Ambiguous}; wait 8; kill web.1 web.2", "Pass")]
    [InlineData($"{Named}; wait 8; finish a", "Pass")]
    [InlineData($"{Named}; wait 8; fail d", Unkilled)]
    [InlineData($"{Named}; wait 4; {Flap}; kill a", "Pass")]
    [InlineData($"{Equal}; wait 8; fail a", Unkilled)]
    [InlineData($"{Equal}; wait 8; kill b; wait 1; fail a; launch web@e", "Pass")]
    [InlineData(
        $"launch api@x; {Equal}; kill b; wait 1; fail x; wait 8; fail a; launch web@e api@y",
        "Pass")]
    [InlineData($"{Named}; disconnect; fail a", "Pass")]
    [InlineData($"{Named}; wait 8; fail b a; wait 1; agents add; launch api@e", Unkilled)]
    [InlineData($"{Named}; wait 8; fail a; wait 20; disconnect", "Pass")]
    [InlineData($"{Named}; wait 20; agents add; wait 20; kill a", "Weak CopyLasted")]
    [InlineData(
        $"{Named}; wait 20; agents add; wait 20; kill a; wait 1; launch api@e; wait 1; kill b",
        "Unclear HealthyTaskKilled")]
    [InlineData($"expect set timeout=never; {Named}; wait 50; fail a", "Pass")]
    [InlineData($"{Stated}; {Named}; wait 8; fail a", Unkilled)]
    [InlineData(
        "launch web@a api@b; wait 20; agents add; launch web@d; wait 5; fail a",
        "Unclear HealthyTaskCopied")]
    public void A_copy_stays_on_record_unless_its_framework_has_killed_it_in_time(
        string script, string expected)
    {
        var run = new ScriptedRun().Play(script, "wait 20");

        Assert.True(expected == run.Outcome, $"{script}: {run.Story.End}");
    }

    [Theory]
    [InlineData("", "launch web.1 web.2 api.0; wait 20; fail web.1")]
    [InlineData("", "launch web.1 web.2 api.0; wait 20; fail web.1 web.2; launch web.3")]
    [InlineData("retries_jobs = true", "launch web.1=a api.0=b; wait 20; fail web.1")]
    [InlineData("retries_jobs = true", "launch job.1=a job.2=b; wait 20; fail job.1")]
    [InlineData("", "launch web.1 web.2 api.1 api.2; wait 20; fail web.1; launch api.3")]
    public void The_clock_of_lost_work_runs_on_while_the_stream_keeps_breaking(
        string statement, string loss)
    {
        var run = new ScriptedRun($"timeout = '20s'\n{statement}")
            .Play(loss, "fault add conn.reset --every 8s; wait 60");

        Assert.Equal(Verdict.Fail, run.Hand.Stories[0].Verdict);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("wait 9; kill db.3; wait 9; launch db.4; wait 9; kill db.4", false)]
    public void A_surplus_has_its_own_clock(string rest, bool fails)
    {
        var run = new ScriptedRun("timeout = '20s'\nreplaces_healthy_tasks = true").Play(
            "launch web-1.1 web-2.2; wait 20; expect set replicas=2; disconnect; launch db.3",
            $"fault add conn.reset --every 8s; {rest}; wait 60");

        Assert.Equal(fails, run.Hand.Stories[0].Verdict == Verdict.Fail);
    }

    [Fact]
    public void The_clock_of_a_task_runs_on_while_another_app_makes_up_the_number()
    {
        var run = new ScriptedRun("timeout = '20s'").Play(
            "launch web.1 web.2 api.1 api.2 db.0; wait 20; fail web.1; launch api.3",
            "tasks crash-loop task(db) after=2s");

        for (var i = 1; i < 10; i++)
        {
            run.Play($"wait 8; launch db.{i}");
        }

        Assert.Equal(Verdict.Fail, run.Hand.Stories[0].Verdict);
    }

    [Theory]
    [InlineData("fail web.1", false)]
    [InlineData("fail api.1", true)]
    public void A_lost_task_that_the_stated_health_can_do_without_has_no_clock(
        string script, bool hasClock)
    {
        var run = new ScriptedRun("healthy = 'count(task(api,state=RUNNING)) > 0'")
            .Play("launch web.1 api.1; wait 20");
        var judge = run.BeginJudge(new());

        run.PlayBefore(judge, script);

        Assert.Equal(hasClock, judge.OldestSince is not null);
    }

    [Theory]
    [InlineData("launch web.3; wait 28; launch web.4 api.1", Verdict.Weak)]
    [InlineData("wait 29; launch web.3 web.4 api.1", Verdict.Fail)]
    [Trait(Tier.Name, Tier.Fast)]
    internal void A_single_late_effect_gives_old_problems_more_time_if_the_framework_has_reacted(
        string reaction, Verdict expected)
    {
        var run = new ScriptedRun("timeout = '20s'").Play("launch web.1 web.2 api.0; wait 20");

        run.Play("fail web.1 web.2; agents partition task:api.0 --detect 15s", reaction, "wait 10");

        Assert.Equal(expected, run.Hand.Stories[0].Verdict);
    }

    [Fact]
    public void A_cause_that_fires_again_gives_no_time_to_a_framework_that_does_nothing()
    {
        var run = new ScriptedRun("timeout = '20s'\nreplicas = 2").Play("launch web.1 api.2");

        run.Play("wait 20; disconnect; launch db.3; fault add offer.rescind-race; wait 60");

        Assert.Equal("Fail TooManyTasks", run.Outcome);
    }

    [Theory]
    [InlineData(20, 20, Verdict.Pass)]
    [InlineData(42, 120, Verdict.Weak)]
    [InlineData(40, 600, Verdict.Pass)]
    internal void A_killed_copy_weakens_a_later_wait_only_if_a_story_allows_less_time_too(
        int lasts, int timeout, Verdict expected)
    {
        var steady = new SteadyQuestion { Timeout = TimeSpan.FromSeconds(timeout) };
        var run = new ScriptedRun().Play("launch web@a api@b; wait 20");
        Assert.True(run.Hand.Ask(steady).HasRecovered);

        run.Play(Return, $"wait {lasts}; kill a; wait 2");

        Assert.Equal(expected, run.Hand.Ask(steady).Verdict);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_late_kill_of_one_copy_does_not_excuse_another_that_was_never_killed()
    {
        var run = new ScriptedRun().Play(
            "launch web@a api@b; wait 20",
            "agents partition task(*) --detect 1s; wait 2; launch web@d api@e; heal; wait 8");

        run.Play("fail a; agents partition task:b --detect 1s --return-after 3s; wait 4; kill b");

        Assert.Equal(Unkilled, run.Play("wait 20").Outcome);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void No_judge_forgets_an_unkilled_copy_at_the_next_action(bool isScenario)
    {
        var run = new ScriptedRun().Play("launch web@a api@b; wait 20");
        var judge = run.BeginJudge(isScenario ? new Assumptions() : new JudgeSettings());
        run.PlayBefore(judge, $"{Return}; wait 1; wait 1; wait 1; wait 1; fail a; wait 1");
        Assert.Equal(ProblemKind.CopyNotKilled, judge.Differences.SingleOrDefault()?.Kind);

        judge.OnAction();

        Assert.Equal(ProblemKind.CopyNotKilled, judge.Differences.SingleOrDefault()?.Kind);
    }

    [Fact]
    public void An_unkilled_copy_does_not_count_against_the_next_test()
    {
        var steady = new SteadyQuestion { Timeout = TimeSpan.FromMinutes(2) };
        var run = new ScriptedRun().Play("launch web@a api@b");
        run.Hand.Ask(steady);

        var first = run.Play(Return, "wait 8; fail a").Hand.Ask(steady);
        var second = run.Play("wait 5; disconnect").Hand.Ask(steady);

        Assert.Equal((Verdict.Unclear, Verdict.Pass), (first.Verdict, second.Verdict));
    }

    [Fact]
    public void A_copy_that_fails_at_once_is_named_as_not_verified()
    {
        var run = new ScriptedRun().Play(Named, "wait 0.5; fail a; wait 20");

        Assert.Equal("Pass", run.Outcome);
        Assert.Contains(JudgementText.KillsCopy, run.Story.End);
    }

    [Fact]
    public void Overlapping_losses_of_a_ratio_each_have_the_whole_limit()
    {
        var run = new ScriptedRun("timeout = '20s'").Play(
            "launch web.0 api.0; wait 20; tasks crash-loop all after=2s");

        for (var i = 1; i < 6; i++)
        {
            run.Play($"wait 5; launch web.{i}; wait 5; launch api.{i}");
        }

        Assert.NotEqual(Verdict.Fail, run.Story.Verdict);
    }
}
