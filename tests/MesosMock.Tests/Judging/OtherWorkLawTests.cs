using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using static MesosMock.Tests.Judging.AgreementTests;

namespace MesosMock.Tests.Judging;

/// <summary>Other work hides no harm: a new app replaces no lost service, and the return of one
/// task is no reason to kill another app's task.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class OtherWorkLawTests
{
    private const string Cluster = $"{Roomy}\nframework.timeout = '40s'";

    private static readonly MasterServerOptions Options =
        new Row(Bug.None, Fail, "", Cluster).Options;

    public static TheoryData<Design, Bug, string> Losses
    {
        get
        {
            var cases = new TheoryData<Design, Bug, string>();
            Design[] designs = [Design.Task, Design.Database, Design.Executor, Design.Reserving];
            foreach (var design in designs)
            {
                cases.Add(design, Bug.IgnoresFailed, Fail);
                cases.Add(design, Bug.DropsFailedWork, Fail);
                cases.Add(design, Bug.IgnoresKilled, "tasks kill task({task})");
                cases.Add(design, Bug.IgnoresLost, "tasks force task({task}) LOST");
            }

            cases.Add(Design.Pod, Bug.DropsFailedWork, Fail);
            cases.Add(Design.Daemon, Bug.IgnoresFailed, Fail);
            cases.Add(Design.Gang, Bug.IgnoresFailed, Fail);
            cases.Add(Design.Task, Bug.IgnoresGoneByOperator, "agents gone agent({agent})");
            cases.Add(Design.Task, Bug.WaitsForUnreachable, "agents kill agent({agent})");
            return cases;
        }
    }

    [SampledTheory(3)]
    [MemberData(nameof(Losses))]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_new_app_makes_no_lost_service_pass(Design design, Bug bug, string failure)
    {
        var traits = Deploying(bug) with { Design = design };

        var story = new HandRun(traits, Options).Act(failure, 70);

        // The tasks of a custom executor have no command that would tell them apart.
        var expected = design == Design.Executor ? Verdict.Unclear : Verdict.Fail;
        Assert.True(story.Verdict == expected, story.End);
    }

    [Theory]
    [InlineData(Bug.None, Verdict.Pass)]
    [InlineData(Bug.IgnoresFailed, Verdict.Fail)]
    internal void A_service_is_missed_until_its_own_replacement_runs(Bug bug, Verdict expected)
    {
        var run = new HandRun(Deploying(bug) with { Backoff = _ => 7 }, Options);
        run.Act("expect set apps.mail.replicas=any", 0);

        var early = run.Act(Fail, 6.5);
        var line = Assert.Single(run.Cluster.Observers.ObserveHealth());

        Assert.Equal(["work-0"], early.Judgement?.Problem?.Tasks);
        Assert.Null(early.TimeToRecover);
        Assert.Equal((3, 4), (line.Running, line.Expected));
        Assert.Equal(expected, run.Wait(50).Verdict);
    }

    [Theory]
    [InlineData("never", "fail 1; launch mail@4=smtp", 1)]
    [InlineData("never", "fail 1; launch web-new@4=other", 0)]
    [InlineData("never", "fail 1 2; launch api-new@4=other mail@5=smtp", 1)]
    [InlineData("never", "launch web-new@4=other; fail 1", 1)]
    [InlineData("10m", "fail 1; launch mail@4=smtp", 0)]
    public void A_wait_misses_a_lost_service_beside_a_new_app_while_any_job_may_be_a_retry(
        string runTime, string script, int missing)
    {
        // The replacement of db keeps its name, so the master links no task with a new one.
        var run = new ScriptedRun().Play(
            $"expect set run_for={runTime}; launch web@1=nginx api@2=java db@0=sql; wait 20",
            $"fail 0; launch db@3=sql; {script}; wait 5");

        Assert.True(WaitExpression.TryParse($"missing(task(*)) == {missing}", out var wait, out _));
        Assert.True(wait?.IsMet(run.Hand.Cluster.Observers));
    }

    [Fact]
    public async Task The_export_of_a_lost_service_fails_beside_a_new_app()
    {
        var run = new HandRun(Deploying(Bug.IgnoresFailed), Options);
        run.Act(Fail, 60);

        var replay = await HandRun.PlayAsync(run.ExportFailed(), Deploying(Bug.IgnoresFailed));

        Assert.Equal(Verdict.Fail, replay.Verdict);
    }

    /// <summary>A launch is "name: command". The first one fails, and the last one follows.
    /// </summary>
    [Theory]
    [InlineData("web-1: web, web-2: web, web-3: web, web-4: web", Verdict.Pass)]
    [InlineData("web-1: web, web-2: web, web-3: web, spare: web", Verdict.Pass)]
    [InlineData("web-1: run 1, web-2: run 2, web-3: run 3, web-4: run 4", Verdict.Pass)]
    [InlineData("web: web, api: api, db: db, web: other", Verdict.Unclear)]
    [InlineData("db.1: db, web.2: web, api.3: api, db.4: restore", Verdict.Unclear)]
    [InlineData("web-1: web, web-2: web, web-3: web, web-4: mail", Verdict.Unclear)]
    [InlineData("my-a: sync s3, my-b: b, my-c: c, my-d: sync ec2", Verdict.Unclear)]
    [InlineData("web: sleep, api: sleep, db: sleep, mail: sleep", Verdict.Unclear)]
    [InlineData("web: sleep, web: sleep, web: sleep, mail: sleep", Verdict.Fail)]
    [InlineData("red: go red, tan: go tan, sky: go sky, ash: go ash", Verdict.Unclear)]
    [InlineData("web-1: , web-2: , web-3: , mail: ", Verdict.Unclear)]
    [InlineData("web-1: serve web, web-2: serve web, web-3: serve web, mail: smtp", Verdict.Fail)]
    [InlineData("my-web-1: run, my-api-2: run, my-db-3: run, my-mail-4: run", Verdict.Unclear)]
    [InlineData("web: run web, web: run web, db: run db, mail: run mail", Verdict.Fail)]
    [InlineData("web: nginx, web: nginx, api: java, mail: smtp", Verdict.Fail)]
    internal void A_task_with_a_new_name_counts_as_far_as_it_is_like_the_lost_one(
        string launches, Verdict expected)
    {
        var story = new HandRun(Launching(launches), Options).Act(Fail, 60);

        Assert.True(story.Verdict == expected, story.End);
        Assert.Equal(expected == Verdict.Unclear, story.Judgement?.Question is not null);
    }

    [Theory]
    [InlineData("count(task(state=RUNNING)) == 3", Verdict.Pass)]
    [InlineData("count(task(name=web, state=RUNNING)) == 1", Verdict.Fail)]
    internal void The_key_that_a_weak_verdict_names_decides_it(string healthy, Verdict expected)
    {
        var run = new HandRun(Launching("web: a, api: a, db: a, mail: a"), Options);
        run.Act($"expect set healthy='{healthy}'", 1);

        Assert.Equal(expected, run.Act(Fail, 60).Verdict);
    }

    [Fact]
    public void A_new_name_is_uncertain_once_a_replacement_has_kept_its_name()
    {
        var run = new HandRun(Launching("w-1: a, w-2: a, w-3: a, w-1: a, w-4: a"), Options);

        Assert.Equal(Verdict.Pass, run.Act(Fail, 20).Verdict);
        Assert.Equal(Verdict.Unclear, run.Act(Fail, 30).Verdict);
    }

    [Theory]
    [InlineData(Purpose.Apps, "db", "", 20, "Unclear")]
    [InlineData(Purpose.Apps, null, "", 20, "Pass")]
    [InlineData(Purpose.Apps, "db", "false", 20, "Fail")]
    [InlineData(Purpose.Apps, null, "false", 20, "Pass")]
    [InlineData(Purpose.Apps, "db", "true", 20, "Pass")]
    [InlineData(Purpose.Service, "work-2", "", 20, "Unclear")]

    // So soon after the loss, the kill may be that of a gang. A check has learned that it is none.
    [InlineData(Purpose.Service, "work-2", "", 4, "Unclear Fail")]
    [InlineData(Purpose.Service, null, "false", 4, "Pass")]
    public async Task A_returned_task_is_no_reason_to_kill_other_work(
        Purpose purpose, string? victim, string replaces, int outage, string expected)
    {
        var statement = replaces is "" ? "" : $"framework.replaces_healthy_tasks = {replaces}";
        var failure = $"{Cut} --detect 1s --return-after {outage}s";
        var row = new Row(Bug.None, failure, expected, $"{Roomy}\n{statement}")
        {
            Design = new(Purpose: purpose) { KillsBesideStray = victim },
            Lasts = outage + 1,
        };

        var (judgements, _) = await JudgeInAllWaysAsync(row);

        Assert.Equal(expected, string.Join(' ', judgements.Select(one => one.Verdict).Distinct()));
    }

    [Theory]
    [InlineData(Design.Gang)]
    [InlineData(Design.Pod)]
    [InlineData(Design.Executor)]
    [InlineData(Design.Task)]
    public void A_correct_design_kills_nothing_needlessly_amid_returns_and_failures(Design design)
    {
        var run = new HandRun(new FrameworkTraits { Design = design }, agents: 5);
        run.Act("expect set replaces_healthy_tasks=false", 0);
        run.Act($"expect set gang_size={(design == Design.Gang ? 3 : 1)}", 0);

        run.Act($"{Cut} --detect 1s --return-after 15s", 17);
        run.Act(Fail, 1);
        run.Act(Disconnect, 1);
        run.Act($"{Cut} --detect 1s --return-after 5s", 60);

        Assert.All(run.Stories, story => Assert.True(story.Verdict == Verdict.Pass, story.End));
    }

    [Fact]
    public void A_gang_may_restart_for_a_task_that_was_lost_and_back_during_its_pause()
    {
        var run = new HandRun(new() { Design = Design.Gang }, Options);
        run.Act("expect set gang_size=3", 0);
        run.Act($"{Cut} --detect 1s --return-after 2s", 0);

        run.Runner.StopInDebugger(4);

        Assert.Equal(Verdict.Pass, run.Wait(30).Verdict);
        Assert.Equal(3, run.Cluster.View.Frameworks[0].CompletedTasks.Count);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_loss_that_is_mended_excuses_no_kills_after_a_broken_stream()
    {
        var run = new HandRun(new(Bug.KillsTasksWhenSubscribed) { ReconnectPause = 2 }, Options);
        run.Act("tasks force task({task}) LOST", 0.75);

        var story = run.Act(Disconnect, 30);

        Assert.Equal(ProblemKind.HealthyTaskKilled, story.Judgement?.Difference?.Kind);
    }

    [Fact]
    public void A_needless_kill_does_not_weaken_the_next_test()
    {
        var run = new HandRun(new() { KillsBesideStray = "work-2" }, Options);

        var first = run.ExpectRecovery(60, $"{Cut} --detect 1s --return-after 10s");
        var second = run.ExpectRecovery(60, Fail);

        Assert.Equal((Verdict.Unclear, Verdict.Pass), (first.Verdict, second.Verdict));
    }

    /// <summary>The framework adds the app mail 3 s after the failure.</summary>
    private static FrameworkTraits Deploying(Bug bug) => new(bug)
    {
        Deploys = (28, "mail"),
        CommandOf = work => work == "mail" ? "smtp" : "nginx",
    };

    private static FrameworkTraits Launching(string launches)
    {
        var parts = Array.ConvertAll(launches.Split(", "), launch => launch.Split(": "));
        var current = parts[0];
        return new()
        {
            IdOf = (_, launch) =>
            {
                current = parts[launch - 1];
                return $"{launch}";
            },
            NameOf = _ => current[0],
            CommandOf = _ => current[1],
        };
    }
}
