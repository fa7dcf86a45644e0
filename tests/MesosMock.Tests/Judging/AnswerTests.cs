using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Judging;

/// <summary>A verdict follows from the facts and the present statements, and each question has a
/// true answer.</summary>
public sealed class AnswerTests
{
    private const string Daemon =
        "launch log@a log@b log@c log@d; wait 25; agents gone task:a; wait 140";

    private const string Changed = "launch web-1.a web-2.a; wait 25; fail web-1.a; "
        + "launch web-1.b=v2; wait 50";

    private const string Doubled = "launch api@a=api api@b=api db@c=db db@d=db db@e=db; wait 25; "
        + "disconnect; launch api@f=api api@g=api db@h=db db@i=db db@j=db; wait 50";

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, 40)];

    [Theory]
    [InlineData(Daemon, "apps.log.replicas", "4", "per-agent")]
    [InlineData(Daemon, "apps.log.replicas", "fixed", "any")]
    [InlineData(Changed, "apps.web.versions", "fixed", "mixed")]
    [InlineData(Doubled, "apps.*.replicas", "fixed", "any")]
    public void Each_answer_can_be_taken_back(string script, string key, string no, string yes)
    {
        var run = new ScriptedRun(ScriptedRun.QuietLinter).Play(script);

        var verdicts = new[] { no, "auto", yes, no, yes, "auto" }
            .Select(value => run.Play($"expect set {key}={value}").Hand.Stories[0].Verdict);

        Assert.Equal("Fail Unclear Pass Fail Pass Unclear", string.Join(' ', verdicts));
    }

    [Theory]
    [InlineData(Daemon, "apps.log.replicas", "4", "per-agent")]
    [InlineData(Changed, "apps.web.versions", "'fixed'", "mixed")]
    [InlineData("expect set kind=queue; launch a.1=a b.1=b; wait 25; fail a.1; wait 140",
        "apps.a.retries_jobs", "true", "false")]
    public void A_fail_follows_a_statement_from_before_the_failure(
        string script, string key, string no, string yes)
    {
        var run = new ScriptedRun($"{key} = {no}\n{ScriptedRun.QuietLinter}").Play(script);

        var verdicts = new[] { no.Trim('\''), "auto", yes, no.Trim('\'') }
            .Select(value => run.Play($"expect set {key}={value}").Story.Verdict);

        Assert.Equal("Fail Unclear Pass Fail", string.Join(' ', verdicts));
    }

    [Fact]
    public void A_fail_that_rests_on_no_statement_stays()
    {
        var run = new ScriptedRun("apps.web.replicas = 2")
            .Play("launch web-1.a web-2.a; wait 25; fail web-1.a; wait 140");

        Assert.Equal("Fail WorkMissing", run.Play("expect set apps.web.replicas=auto").Outcome);
    }

    [Theory]
    [InlineData(3, Verdict.Pass)]
    [InlineData(4, Verdict.Fail)]
    internal void An_app_that_has_grown_may_want_its_new_number(int wanted, Verdict expected)
    {
        var run = new ScriptedRun().Play("launch w@a w@b; wait 25; disconnect")
            .Play("launch w@c; wait 50");

        Assert.EndsWith("if it wants 3, apps.w.replicas = 3", run.Story.End);
        Assert.Equal(expected, run.Play($"expect set apps.w.replicas={wanted}").Story.Verdict);
    }

    [Fact]
    public void Apps_that_all_differ_alike_get_one_question()
    {
        var differences = new ScriptedRun().Play(Doubled).Story.Judgement!.Differences;

        var question = Assert.Single(differences.Select(one => one.Question).Distinct());
        Assert.Equal("apps.\"*\".replicas = \"fixed\"", question?.No.Line);
    }

    [Fact]
    public void A_gang_of_several_apps_gets_one_question_with_its_whole_size()
    {
        var run = new ScriptedRun().Play("launch a.1=a b.1=b c.1=c; wait 25; fail a.1")
            .Play("kill b.1 c.1; launch a.2=a b.2=b c.2=c; wait 50");

        Assert.Equal("apps.\"*\".gang_size = 3", run.Story.Question?.Yes.Line);
        Assert.Equal("Pass", run.Play("expect set apps.*.gang_size=3").Outcome);
    }

    [Fact]
    public void A_yes_for_a_lost_job_leaves_the_question_of_its_schedule()
    {
        var run = new ScriptedRun("timeout = '40s'", runFor: "3s");
        for (var i = 0; i < 16; i++)
        {
            run.Play($"launch report.{i}=report", i < 5 ? $"launch backup.{i}=backup" : "wait 1");
            run.Play(i == 4 ? "fail backup.4" : "", "wait 4");
        }

        run.Play("expect set apps.backup.retries_jobs=false");

        Assert.True(run.Outcome == "Unclear JobsStopped", run.Story.End + run.Story.Summary);
    }

    [Theory]
    [InlineData("", "Unclear")]
    [InlineData("apps.w.replicas = 'any'", "Pass")]
    public void A_first_wait_asks_about_a_pool_that_never_stays_the_same(
        string statement, string expected)
    {
        var run = new ScriptedRun(statement).Play("launch w@0 w@1");
        var steady = WaitExpression.Of(new SteadyQuestion { Timeout = TimeSpan.FromSeconds(30) });

        for (var i = 2; !steady.IsMet(run.Observers) && !steady.HasFailed; i++)
        {
            run.Play(i % 2 == 0 ? $"launch w@{i}; wait 2" : $"kill {i - 1}; wait 3");
        }

        Assert.Equal(expected, $"{steady.Steady!.Judgement.Verdict}");
    }

    [SampledTheory(3)]
    [MemberData(nameof(Seeds))]
    public void A_pool_that_launches_and_kills_on_demand_gets_a_verdict_and_no_fail(int seed)
    {
        var random = new Random(seed);
        var statement = seed % 2 == 0 ? "" : "apps.agent.replicas = 'any'";
        var run = new ScriptedRun($"timeout = '30s'\n{statement}\n{ScriptedRun.QuietLinter}");
        Dictionary<int, int> ends = [];
        var next = 0;

        for (var second = 0; second < 90; second++)
        {
            foreach (var done in ends.Keys.Where(id => ends[id] <= second).ToList())
            {
                run.Play($"kill {done}");
                ends.Remove(done);
            }

            if (second >= 15 && run.Hand.Stories.Count == 0 && ends.Count > 0)
            {
                run.Play($"fail {ends.Keys.Min()}");
                ends.Remove(ends.Keys.Min());
            }

            if (second == next)
            {
                ends[second] = second + random.Next(6, 15);
                next += random.Next(2, 7);
            }

            run.Play(ends.ContainsKey(second) ? $"launch agent@{second}" : "wait 1");
        }

        Assert.True(run.Story.Verdict is not (Verdict.Fail or Verdict.Open), run.Story.Summary);
        Assert.True(seed % 2 == 0 || run.Story.Verdict == Verdict.Pass, run.Story.Summary);
    }

    [Theory]
    [InlineData("clean-up", "Pass")]
    [InlineData("wait 1", "Fail")]
    public void A_move_that_is_allowed_must_release_the_old_volume_once_its_agent_is_back(
        string cleanUp, string expected)
    {
        var run = new ScriptedRun("apps.db.moves_data = true", design: Design.Database)
            .Play("volume d1 r1; on S0; launch db.1; wait 25")
            .Play("agents partition agent:S0 --detect 1s --return-after 20s; wait 3")
            .Play("volume d2 r2; on S1; launch db.2", cleanUp, "wait 18; kill db.1");

        var wait = run.Hand.Ask(new() { Timeout = TimeSpan.FromSeconds(8) });

        Assert.Equal(expected, $"{wait.Verdict}");
        Assert.Equal(expected, $"{run.Play("wait 30").Story.Verdict}");
    }
}
