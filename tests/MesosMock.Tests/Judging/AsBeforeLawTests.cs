using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using static MesosMock.Tests.Judging.AgreementTests;

namespace MesosMock.Tests.Judging;

/// <summary>A plain pass needs each app as it was before the failure, whoever asks.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class AsBeforeLawTests
{
    private const string Two = "launch web-1.1 web-2.2; wait 20";
    private const string Grow = "fail web-1.1; launch web-1.3 web-3.4";
    private const string Deploy = "fail web-1.1; launch web-1.3 db-1.4; wait 90";
    private const string Asked = "Unclear Unclear Unclear Unclear Unclear Unclear";
    private const string Nameless = "launch web.1 web.2 web.3; wait 20";
    private const string Equal = "launch web@a web@b web@c; wait 20";
    private const string Return = "agents partition task:a --detect 1s; wait 2; launch web@d; heal";

    public static TheoryData<Design> Designs => [.. Enum.GetValues<Design>()];

    [SampledTheory(1)]
    [MemberData(nameof(Designs))]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task One_more_replica_is_unclear_in_all_ways(Design design)
    {
        var verdicts = await JudgeAsync(Growing with { Design = design });

        // A daemon finds no agent for a further task.
        var expected = design == Design.Daemon
            ? "Pass Pass Pass Pass Pass Pass"
            : Asked;
        Assert.Equal(expected, verdicts);
    }

    [Theory]
    [InlineData("", "Unclear AppGrown")]
    [InlineData("apps.mail.replicas = 'any'", "Pass")]
    [InlineData("apps.mail.replicas = 0", "Fail TooManyTasks")]
    public void Another_app_passes_only_as_stated(string statement, string expected)
    {
        var run = new ScriptedRun(statement);

        run.Play(Two, "fail web-1.1; launch web-1.3 mail.4=smtp; wait 140");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData(Fail)]
    [InlineData("tasks force task(work-1,state=RUNNING) FAILED")]
    public async Task Each_growth_is_told_with_its_numbers_and_its_export_starts_afresh(string line)
    {
        var run = new HandRun(Growing, agents: 6);

        foreach (var before in new[] { 3, 4, 5 })
        {
            var end = run.Act(line, 45).End;
            Assert.StartsWith($"work grew from {before} to {before + 1} tasks", end);
            Assert.Contains($"if no, apps.work.replicas = {before}; ", end);
            Assert.EndsWith($"if it wants {before + 1}, apps.work.replicas = {before + 1}", end);
        }

        var export = run.Export(run.Stories[^1].Sequence);
        var unchanged = await HandRun.PlayAsync(export, Growing);
        Assert.Equal(Verdict.Unclear, unchanged.Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(export, Bug.None)).Verdict);
    }

    [Theory]
    [InlineData("chat", Verdict.Unclear)]
    [InlineData("mail-2", Verdict.Unclear)]
    internal async Task An_app_that_is_new_in_a_scenario_must_not_grow_at_its_own_failure(
        string second, Verdict expected)
    {
        var traits = new FrameworkTraits { AddsAtFailure = n => n == 1 ? "mail-1" : second };
        var row = new Row(Bug.None, Fail, "") { Design = traits };
        var steps = $"{row.Step} }}, {{ after = '20s', do = 'tasks force task(mail-1) FAILED'";

        var judgement = await PlayAsync(row, row.Scenario.Replace(row.Step, steps));

        Assert.Equal(expected, judgement.Verdict);
    }

    [Fact]
    public void Each_test_on_one_mock_is_judged_by_the_tasks_at_its_own_failure()
    {
        var run = new HandRun(Growing, agents: 6);

        Assert.Equal(3, run.ExpectRecovery(60, Fail).Difference?.Expected);
        run.Wait(30);
        Assert.Equal(4, run.ExpectRecovery(60, Fail).Difference?.Expected);
        run.Wait(30);
        Assert.Equal(Verdict.Pass, run.ExpectRecovery(60, Disconnect).Verdict);
    }

    [Theory]
    [InlineData($"{Two}; {Grow}; wait 8; kill web-3.4", "Unclear HealthyTaskKilled")]
    [InlineData($"{Two}; {Grow}; expect set replicas=3", "Pass")]
    [InlineData($"{Two}; expect set replicas=2; {Grow}", "Fail TooManyTasks")]
    [InlineData($"{Two}; expect set healthy='count(task(state=RUNNING)) >= 2'; {Grow}", "Pass")]
    [InlineData($"launch web-1.1 web-2.2; {Grow}", "Pass")]
    [InlineData("launch web.1 web.2 db.3; fail web.1; launch web.4 db.5", "Pass")]
    [InlineData("launch web.1 db.2; disconnect; launch web.3", "Unclear HealthyTaskCopied")]
    [InlineData(
        $"{Two}; disconnect; wait 40; launch web-3.3; fail web-1.1; launch web-1.4 web-4.5",
        "Unclear AppGrown")]
    [InlineData(
        $"{Two}; fail web-1.1; launch web-1.3 db-1.4; wait 2; launch db-2.5", "Unclear AppGrown")]
    [InlineData($"{Two}; fail web-1.1; launch web-1.3 db-1.4; launch web-3.5", "Unclear AppGrown")]
    [InlineData($"{Two}; {Deploy}; fail db-1.4; launch db-1.5 db-2.6", "Unclear AppGrown")]
    [InlineData(
        $"{Nameless}; expect set replicas=3; agents add; launch web.4", "Fail TooManyTasks")]
    [InlineData($"{Equal}; fail a; launch web@d web@e", "Unclear AppGrown")]
    [InlineData($"{Equal}; fail a; launch web@d db@e db@f", "Unclear AppGrown")]
    [InlineData($"{Nameless}; disconnect; launch web.4", "Unclear AppGrown")]
    [InlineData($"{Nameless}; disconnect; launch web.4 web.5 web.6", "Unclear AppGrown")]
    [InlineData(
        $"{Nameless}; expect set replicas=3; disconnect; launch web.4", "Fail TooManyTasks")]
    [InlineData($"{Nameless}; disconnect; launch db.4 db.5", "Unclear AppGrown")]
    public void More_tasks_of_an_app_need_a_reason(string script, string expected) =>
        Assert.Equal(expected, new ScriptedRun().Play(script, "wait 140").Outcome);

    [Theory]
    [InlineData(false, Grow, Verdict.Unclear)]
    [InlineData(true, $"{Grow}; wait 60", Verdict.Unclear)]
    [InlineData(true, "launch web-3.4", Verdict.Pass)]
    [InlineData(true, "launch web-3.4; fail web-1.1; launch web-1.3", Verdict.Pass)]
    [InlineData(true, "fail web-1.1; launch web-1.3; wait 20; launch web-3.4", Verdict.Pass)]
    [InlineData(true, "reconnect; launch web-3.4; wait 60", Verdict.Unclear)]
    [InlineData(true, "launch db-1.3; wait 90; fail db-1.3; launch db-1.4 db-2.5", Verdict.Unclear)]
    [InlineData(
        true, "launch db-1.3; wait 90; fail web-1.1; launch web-1.4 db-2.5", Verdict.Unclear)]
    internal void A_wait_minds_only_the_growth_that_follows_a_failure(
        bool hasWaitedBefore, string script, Verdict expected)
    {
        var run = new ScriptedRun().Play(Two);
        Assert.True(!hasWaitedBefore || run.Hand.Ask(Steady).HasRecovered);

        run.Play(script);

        Assert.Equal(expected, run.Hand.Ask(Steady).Verdict);
    }

    [Theory]
    [InlineData("kill web-2.2", false)]
    [InlineData("fail web-2.2", true)]
    [InlineData("reconnect", true)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_lost_task_and_a_new_stream_are_failures_but_a_kill_is_a_choice(
        string step, bool isFailure)
    {
        var run = new ScriptedRun().Play(Two);
        var judge = run.BeginJudge(new());

        run.Play("wait 1", step, "wait 1");

        Assert.Equal(isFailure, judge.HasMetFailure);
    }

    [Fact]
    public void A_wait_does_not_take_more_tasks_than_stated_for_a_new_workload()
    {
        var run = new ScriptedRun("replicas = 2").Play(Two);
        Assert.True(run.Hand.Ask(Steady).HasRecovered);

        var judgement = run.Play("launch web-3.3; wait 30; kill web-3.3").Hand.Ask(Steady);

        Assert.Equal(Verdict.Pass, judgement.Verdict);
        Assert.Empty(judgement.Unverified);
    }

    [Theory]
    [InlineData(false, ProblemKind.AppGrown)]
    [InlineData(true, ProblemKind.TooManyTasks)]
    internal void Another_app_is_a_certain_problem_only_for_a_caller_that_counts_the_services(
        bool counts, ProblemKind? expected)
    {
        var run = new ScriptedRun().Play(Two);
        var judge = run.BeginJudge(new() { CountsServices = counts });

        run.PlayBefore(judge, "launch db-1.3; wait 20");

        Assert.Equal(expected, judge.Problem?.Kind);
    }

    [Fact]
    public void A_test_awaits_the_further_tasks_of_an_app_if_they_turn_out_to_be_jobs()
    {
        var run = new ScriptedRun().Play(Two);
        var judge = run.BeginJudge(new Assumptions());
        judge.OnAction();
        run.PlayBefore(judge, Grow);
        Assert.Equal(ProblemKind.AppGrown, judge.Problem?.Kind);

        run.PlayBefore(judge, "expect set run_for=60s; wait 1; wait 10");

        Assert.True(judge.Jobs.IsWatching);
    }

    [Fact]
    public void A_task_that_has_run_only_while_an_agent_was_away_is_asked_about()
    {
        var run = new ScriptedRun().Play(Two);

        run.Play("agents restart task:web-1.1; launch db.3; kill db.3; wait 60");

        Assert.Equal("Unclear HealthyTaskKilled", run.Outcome);
    }

    [Fact]
    public void The_line_misses_a_task_that_was_added_without_a_failure()
    {
        var run = new ScriptedRun().Play(Two, "wait 20");
        Assert.Equal(2, run.Line.Expected);
        Assert.Equal(3, run.Play("launch web-3.3; wait 20").Line.Expected);

        var line = run.Play("fail web-3.3; wait 2").Line;

        Assert.Equal((2, 3), (line.Running, line.Expected));
    }

    [Theory]
    [InlineData("disconnect; kill a", "Pass")]
    [InlineData("disconnect; kill d", "Pass")]
    [InlineData("disconnect", "Fail WorkTwice")]
    [InlineData("kill b; wait 40; disconnect", "Pass")]
    [InlineData("kill b; wait 40; fail c; launch web@e", "Pass")]
    [InlineData("disconnect; launch db@f=sql", "Fail WorkTwice")]
    [InlineData("kill b; wait 20; launch web@e; wait 20; disconnect", "Pass")]
    public void A_returned_task_and_its_replacement_count_once_although_all_share_a_name(
        string script, string expected)
    {
        var run = new ScriptedRun("timeout = '20s'").Play(Equal, Return, "wait 35");
        Assert.Equal(Verdict.Fail, run.Story.Verdict);

        Assert.True(expected == run.Play(script, "wait 35").Outcome, run.Story.End);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_stated_number_stands_although_it_includes_a_kept_copy()
    {
        var run = new ScriptedRun().Play(Equal);
        var earlier = run.BeginJudge(new());
        run.PlayBefore(earlier, $"{Return}; wait 5");
        Assert.Equal(Damage.Twice, earlier.Problem?.Damage);

        var judge = run.Play("expect set replicas=4").BeginJudge(new(), earlier.Steady);

        Assert.Equal(4, judge.Steady?.Replicas);
    }

    [Fact]
    public void A_replacement_with_a_new_name_is_no_deployment_when_the_old_task_returns()
    {
        var run = new ScriptedRun().Play("launch x7f3a@a x9c2e@b; wait 20");

        run.Play("agents partition task:a --detect 1s; wait 2; launch x1b8d@d; heal; wait 140");

        Assert.Equal("Fail WorkTwice", run.Outcome);
    }

    private static SteadyQuestion Steady => new() { Timeout = TimeSpan.FromMinutes(2) };

    private static FrameworkTraits Growing => new() { AddsAtFailure = count => $"work-{count}0" };

    private static async Task<string> JudgeAsync(FrameworkTraits traits)
    {
        var row = new Row(Bug.None, Fail, "") { Design = traits };
        var (judgements, _) = await JudgeInAllWaysAsync(row);
        return string.Join(' ', judgements.Select(judgement => judgement.Verdict));
    }
}
