using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>What a story shows is settled and true, and names the first cause.</summary>
public sealed class ShownVerdictTests
{
    private const string Web = "launch web-1.a web-2.a; wait 25";

    [Theory]
    [InlineData("ratio set task_failed=1 --every 5s")]
    [InlineData("fail web-1.a")]
    public void A_warning_makes_no_story_weak_while_tasks_are_missing(string failure)
    {
        var story = new ScriptedRun().Play(Web, failure, "flood; wait 15").Story;

        Assert.Contains(story.Findings, finding => finding.Rule == "CALL-REPEATED");
        Assert.Equal(Verdict.Open, story.ShownVerdict);
        Assert.Matches("missing|0 recovered", story.Summary);
    }

    [Theory]
    [InlineData("fault add offer.rescind-race race=on-accept --max 1")]
    [InlineData("fault add offer.rescind-race race=on-accept")]
    public void A_question_is_never_shown_without_its_answers(string fault)
    {
        var run = new ScriptedRun("kind = 'queue'\ntimeout = '30s'")
            .Play("launch a.1=a b.1=b; wait 25", fault, "launch c.1=c");

        var shown = Enumerable.Range(0, 40).Select(_ => run.Play("wait 1").Story).ToList();

        Assert.All(shown, one => Assert.Equal(one.Summary.Contains('?'), one.Question != null));
        Assert.NotNull(run.Play("heal; wait 30").Hand.Stories[0].Question);
    }

    [Fact]
    public void A_reconcile_that_is_owed_holds_back_no_question()
    {
        var traits = new FrameworkTraits(Bug.NeverReconciles) { Deploys = (30, "mail") };

        var story = new HandRun(traits).Act("frameworks disconnect all", 60);

        Assert.Equal("Unclear AppGrown", ScriptedRun.OutcomeOf(story));
    }

    [Fact]
    public void A_job_behind_others_that_must_run_again_gets_the_time_limit_once()
    {
        var run = new ScriptedRun("timeout = '20s'\napps.job.retries_jobs = true", runFor: "4s");
        run.Play("launch job-1=a job-2=b; wait 5; launch job-3=c; fail job-3");

        for (var i = 4; i < 14; i++)
        {
            run.Play($"launch job-{i}=c{i}; wait 1");
        }

        Assert.Equal("Fail WorkMissing", run.Outcome);
    }

    [Theory]
    [InlineData(20, 20, "Pass")]
    [InlineData(20, 13, "Unclear FewerJobs")]
    [InlineData(400, 400, "Pass")]
    [InlineData(400, 260, "Unclear FewerJobs")]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_queue_of_any_width_must_keep_its_places(int before, int after, string expected)
    {
        var run = new ScriptedRun(ScriptedRun.QuietLinter, runFor: "uniform(8s,24s)");
        run.Play("tasks-per-offer 400; resources cpus:0.01,mem:1");

        Refill(before, rounds: 25);
        run.Play("disconnect");
        Refill(after, rounds: 35);

        Assert.Equal(expected, run.Outcome);

        void Refill(int places, int rounds)
        {
            for (var i = 0; i < rounds; i++)
            {
                var free = Math.Max(0, places - run.Jobs.RunningTasks);
                var jobs = Enumerable.Range((int)run.Jobs.Count, free).Select(n => $"job-{n}=c{n}");
                run.Play(free > 0 ? $"launch {string.Join(' ', jobs)}" : "wait 1");
            }
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_list_of_copies_that_is_cut_is_no_count()
    {
        var run = new ScriptedRun().Play("tasks-per-offer 600; resources cpus:0.01,mem:1");
        string[] rounds = [.. "ab".Select(
            round => string.Join(' ', Enumerable.Range(0, 600).Select(n => $"web-{n}.{round}")))];

        run.Play($"launch {rounds[0]}; wait 25")
            .Play("agents partition task:web-0.a --detect 1s --return-after 8s; wait 2")
            .Play($"launch {rounds[1]}; wait 10");

        var news = HealthText.NewsOf(run.Line, run.Simulator.Now);
        Assert.Contains("over 500 tasks run more than once", news);
    }

    [Fact]
    public void A_lost_launch_is_the_only_clue_to_a_missing_task()
    {
        var run = new ScriptedRun().Play(Web, "fault add launch.lost known_to_master=false --max 1")
            .Play("fail web-1.a; launch web-1.b; wait 20");

        var clue = Assert.Single(run.Story.Steps, step => step.Kind == StoryStepKind.Evidence);
        Assert.EndsWith("that launch was lost, and it has not reconciled since", clue.Text);
    }

    [Fact]
    public void A_refused_launch_names_the_reservation_that_was_dropped_before_it()
    {
        var run = new ScriptedRun(design: Design.Database);
        var volume = Reserving.ResourcesOf("d1", "r1")[^1];
        run.Resources = [volume with { Scalar = new() { Value = 1e9 } }];

        var error = run.Play("launch db.1").Observers.Linter!.View.From(Severity.Error).Single();

        Assert.Contains("RESERVE before it was dropped: it needs 1000000000 disk", error.Message);
    }

    [Fact]
    public void A_task_that_waits_for_its_volume_says_so()
    {
        var run = new ScriptedRun(design: Design.Database)
            .Play("volume d1 r1; on S2; launch db.1; wait 25; agents kill agent:S2 --detect 1s");

        Assert.StartsWith("db needs its volume on S2", run.Play("wait 9").Story.Summary);
    }
}
