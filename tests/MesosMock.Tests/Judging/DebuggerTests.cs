using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>What <c>timeout = "never"</c> turns off, and what it leaves on.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class DebuggerTests
{
    public const string Off = "expect set timeout=never";

    private const string On = "expect set timeout=auto";
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Cut = "agents partition agent({agent}) --detect 1s --return-after 20s";

    [Theory]
    [InlineData(Bug.KillsTasksWhenSubscribed, "frameworks disconnect all")]
    [InlineData(Bug.HasNoFailoverTimeout, "frameworks disconnect all")]
    [InlineData(Bug.DropsIdAtSilence, "frameworks silence all --max 1")]
    [InlineData(Bug.GivesUpAtFailure, Fail)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_bug_that_needs_no_time_limit_still_fails(Bug bug, string failure)
    {
        var run = Start(new(bug));
        run.Runner.ShowsProcess = true;
        run.Wait(1);

        Assert.Equal(Verdict.Fail, run.Act(failure, 30).Verdict);
    }

    [Fact]
    public void A_lint_rule_that_needs_no_time_limit_still_reports()
    {
        var run = Start(new(Bug.ReusesTaskIds));

        var story = run.Act("tasks force task({task}) LOST", 30);

        Assert.Equal("LAUNCH-SAME-ID", Assert.Single(story.Findings).Rule);
    }

    [Fact]
    public async Task A_story_stays_open_without_a_countdown_and_its_export_has_the_default_limit()
    {
        var run = Start(new(Bug.IgnoresFailed));

        var story = run.Act(Fail, 600);

        var health = HealthOf(run);
        Assert.Equal((Verdict.Open, null, null), (story.Verdict, story.TimeLeft, health.TimeLeft));
        Assert.Equal(HealthState.Recovering, health.State);
        var export = run.ExportFailed();
        Assert.Contains("timeout = \"2m\"", export);
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(export, Bug.IgnoresFailed)).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(export, Bug.None)).Verdict);
    }

    [Fact]
    public void A_story_that_waits_for_a_call_stays_open_and_is_chosen_for_a_replay()
    {
        var run = Start(new(Bug.NeverReconciles));

        var story = run.Act("master failover", 600);

        Assert.Equal("no RECONCILE yet, no time limit", story.Summary);
        Assert.Equal(story.Sequence, StoryChoice.FindToReplay(run.Cluster.View)?.Sequence);
    }

    [Fact]
    public void The_limits_begin_anew_when_they_are_turned_on()
    {
        var run = Start(new());
        run.Act(Fail, 0);
        run.Runner.StopInDebugger(600);

        run.Act(On, 0);
        run.Runner.StopInDebugger(8);

        Assert.Equal(HealthState.Recovering, HealthOf(run).State);
        Assert.Equal(Verdict.Pass, run.Wait(30).Verdict);
        Assert.Empty(run.Cluster.View.Lint.Findings);
    }

    [Fact]
    public void A_hang_fails_once_the_limits_are_on_again()
    {
        var run = Start(new(Bug.IgnoresFailed));
        run.Act(Fail, 600);

        Assert.Equal(Verdict.Open, run.Act(On, 110).Verdict);
        Assert.Equal(Verdict.Fail, run.Wait(20).Verdict);
    }

    [Fact]
    public void A_second_failure_during_a_stop_does_not_make_the_first_one_unclear()
    {
        var run = Start(new());
        run.Act(Fail, 0);
        run.Runner.StopInDebugger(100);
        run.Act("master failover", 0);
        run.Runner.StopInDebugger(100);

        run.Wait(60);
        run.Act(On, 1);

        Assert.Equal([Verdict.Pass, Verdict.Pass], run.Stories.Select(story => story.Verdict));
    }

    [Fact]
    public void A_framework_whose_failover_timeout_runs_out_in_a_stop_may_take_a_new_id()
    {
        var run = Start(new());
        run.Act("frameworks disconnect all", 0);
        run.Runner.StopInDebugger(3700);

        run.Act(On, 0);

        Assert.Equal(Verdict.Pass, run.Wait(60).Verdict);
        Assert.Single(run.Cluster.Simulator.FrameworkTable.Completed);
    }

    [Fact]
    public void A_story_outlasts_a_probe_that_a_stop_had_failed_before_the_action()
    {
        var run = Start(new()
        {
            Probe = runner => runner.IsInDebugger ? ProbeState.TimedOut : ProbeState.Healthy,
        });
        run.Runner.StopInDebugger(2);
        run.Act(Fail, 0);

        run.Runner.StopInDebugger(100);

        Assert.Equal(Verdict.Pass, run.Wait(30).Verdict);
    }

    [Fact]
    public void A_framework_that_stops_at_its_first_offer_is_asked_about_its_stream()
    {
        var run = new HandRun(new(), seconds: 0.25);
        var framework = run.Cluster.Simulator.FrameworkTable.Known.Single();

        run.Runner.StopInDebugger(10);

        Assert.True(Responsiveness.HasUnansweredOffers(framework));
        Assert.True(
            HealthOf(run) is { HasNeverCalled: true, MayTurnLimitsOff: false });
    }

    [Fact]
    public void A_pass_says_that_no_unreachable_task_was_replaced()
    {
        var story = Start(new(Bug.WaitsForUnreachable)).Act(Cut, 60);

        Assert.Equal(Verdict.Pass, story.Verdict);
        Assert.Contains(JudgementText.ReplacesUnreachable, story.Judgement!.Unverified);
    }

    [Fact]
    public void A_suspended_process_that_misses_an_outage_passes()
    {
        var run = Start(new() { Stall = new(IsOfMock: false, After: 0, Lasts: 60) });

        Assert.Equal(Verdict.Pass, run.Act(Cut, 120).Verdict);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_stream_that_a_timeout_closes_after_a_stop_is_no_lapse()
    {
        var run = Start(new());
        run.Act("fault add wire.unknown kind=event-type", 0);
        run.Runner.StopInDebugger(100);
        run.Act(Fail, 0);
        run.Runner.StopInDebugger(1);

        run.Runner.RunTimers();

        run.Wait(30);
        Assert.Equal(2, run.Cluster.Observers.Linter!
            .Find(run.Cluster.View.Frameworks[0].Id)!.Streams.Count);
        Assert.All(run.Stories, story => Assert.Null(story.Lapse));
    }

    [Fact]
    public void A_framework_that_keeps_closing_a_valid_stream_still_has_a_lapse()
    {
        var run = Start(new(Bug.ChokesOnUnknown));
        run.Act("fault add wire.unknown kind=event-type", 0);

        run.Act(Fail, 30);

        Assert.NotNull(run.Stories[0].Lapse);
    }

    [Fact]
    public void Turning_the_limits_off_withdraws_the_findings_of_the_present_silence_only()
    {
        var run = new HandRun();
        run.Act(Fail, 0);
        run.Runner.StopInDebugger(15);
        run.Wait(30);
        var earlier = run.Cluster.View.Lint.Findings.Select(finding => finding.Number).ToList();
        run.Act(Fail, 0);
        run.Runner.StopInDebugger(100);
        Assert.Equal(Verdict.Fail, run.Stories[1].Verdict);

        run.Act(Off, 30);

        Assert.Equal([Verdict.Weak, Verdict.Pass], run.Stories.Select(story => story.Verdict));
        Assert.Equal(earlier, run.Cluster.View.Lint.Findings.Select(finding => finding.Number));
        Assert.Equal(
            "lint ACK-MISSING is withdrawn: the time limits are off",
            Assert.Single(run.Stories[1].Steps, step => step.Text.Contains("ACK-MISSING")).Text);
    }

    [Fact]
    public void A_wait_keeps_its_own_limit()
    {
        var run = Start(new(Bug.IgnoresFailed));

        Assert.Equal(Verdict.Fail, run.ExpectRecovery(20, Fail).Verdict);
        Assert.Equal(Verdict.Open, run.Stories[0].Verdict);
    }

    [Theory]
    [InlineData("", "[framework]\ntimeout = 'never'")]
    [InlineData("", "[cluster.framework]\ntimeout = 'never'")]
    [InlineData($"{{ do = '{Off}' }},", "")]
    public async Task A_scenario_keeps_its_limits_and_those_of_the_linter(string step, string table)
    {
        var text = $$"""
            step = [
              {{step}}
              { expect = "lint(ACK-MISSING)" },
              { expect = "call(KILL)" },
            ]
            {{table}}
            """;

        var result = await HandRun.PlayAsync(text, Bug.NeverAcknowledges);

        Assert.Equal(
            [Verdict.Pass, Verdict.Fail], result.Steps.TakeLast(2).Select(one => one.Verdict));
        Assert.False(result.Scenario.Server.Cluster.Design.HasNoTimeLimit);
    }

    [Theory]
    [InlineData(Off, true)]
    [InlineData(On, false)]
    public async Task A_stop_in_a_replay_costs_no_verdict_only_without_limits(
        string statement, bool passes)
    {
        var (scenario, fresh) = await PrepareReplayAsync(statement, Bug.None);
        TimeSpan? stoppedAt = null;
        fresh.Watcher = _ =>
        {
            stoppedAt ??= fresh.Cluster.View.Stories is [] ? null : fresh.Now;
            fresh.IsInDebugger = fresh.Now - stoppedAt < scenario.Timeout * 2;
        };

        var result = await fresh.PlayAsync(scenario, default);

        Assert.Equal(passes ? Verdict.Pass : Verdict.Fail, result.Verdict);
        Assert.Equal(passes, fresh.Now > scenario.Timeout * 2);
    }

    [Fact]
    public async Task The_export_of_a_replay_has_the_default_limit()
    {
        var run = Start(new(Bug.IgnoresFailed));
        var story = run.Act(Fail, 20);
        var played = new PlayedScenario("a story", "step = [{ expect = 'steady' }]\n");
        run.Cluster.Observers.Scheduler.Update(new("flawed"));
        run.Cluster.Observers.Scheduler.Played = played;

        var export = run.Export(story.Sequence);

        Assert.Contains("timeout = \"2m\"", export);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(export, Bug.None)).Verdict);
    }

    [Fact]
    public async Task A_check_in_a_running_mock_has_the_limits_only_while_it_plays()
    {
        var run = Start(new());
        const string Text = "step = [{ expect = 'steady' }]";
        var check = ScenarioReader.Read("a.toml", Text, ScenarioOverrides.None);
        var limits = run.Cluster.Observers.TimeLimits;
        List<bool> wereOff = [];
        run.Runner.Watcher = _ => wereOff.Add(limits.AreOff);

        await run.Runner.PlayAsync(check.Scenario!, default); // the text is valid

        Assert.Equal([false, true], wereOff.Distinct());
    }

    [Fact]
    public async Task A_replay_without_limits_gets_its_whole_limit_when_they_are_turned_on()
    {
        var (scenario, fresh) = await PrepareReplayAsync(Off, Bug.IgnoresFailed);
        var onAt = TimeSpan.FromMinutes(20);
        fresh.Watcher = progress =>
        {
            Assert.True(fresh.Now > onAt || progress.TimeLeft is null);
            if (fresh.Now == onAt)
            {
                fresh.Cluster.Apply(new Command.Act(On));
            }
        };

        var result = await fresh.PlayAsync(scenario, default);

        Assert.Equal(Verdict.Fail, result.Verdict);
        Assert.InRange((fresh.Now - onAt).TotalSeconds, 120, 200);
    }

    [Theory]
    [InlineData("when = 'event(UPDATE, state=RUNNING)', within = '10s', optional = true")]
    [InlineData("when = 'event(UPDATE, state=RUNNING)', within = '10s'")]
    public async Task A_wait_of_a_replay_does_not_give_up_during_a_stop(string wait)
    {
        var (scenario, fresh) = Prepare($$"""
            step = [
              { wait = "steady" },
              { do = "tasks force task({task}) FAILED" },
              { do = "frameworks disconnect all", {{wait}} },
              { expect = "steady" },
            ]
            """);
        fresh.Watcher = _ => fresh.IsInDebugger =
            fresh.Cluster.View.Stories is not [] && fresh.Now < TimeSpan.FromMinutes(5);

        var result = await fresh.PlayAsync(scenario, default);

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.Empty(result.Steps[2].Details);
        Assert.InRange(fresh.Cluster.View.Stories[1].Time - fresh.Cluster.View.StartedAt,
            TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(6));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task An_optional_wait_of_a_replay_gives_up_on_a_steady_framework()
    {
        var (scenario, fresh) = Prepare("""
            step = [
              { wait = "steady" },
              { do = "master failover", when = "call(KILL)", within = "10s", optional = true },
              { expect = "steady" },
            ]
            """);
        fresh.Watcher = _ => Assert.True(fresh.Now < TimeSpan.FromMinutes(5));

        var result = await fresh.PlayAsync(scenario, default);

        Assert.Contains("it did not wait any longer for call(KILL)", result.Steps[1].Details);
    }

    [Fact]
    public async Task A_replay_waits_for_the_value_of_a_variable_during_a_stop()
    {
        var (scenario, fresh) = Prepare("""
            step = [
              { wait = "steady" },
              { do = "tasks force task(state=RUNNING) FAILED" },
              { do = "agents restart agent({agent}) --down 1s" },
              { expect = "steady" },
            ]
            """);
        fresh.Watcher = _ => fresh.IsInDebugger =
            fresh.Cluster.View.Stories is not [] && fresh.Now < TimeSpan.FromMinutes(5);

        Assert.Equal(Verdict.Pass, (await fresh.PlayAsync(scenario, default)).Verdict);
    }

    [Fact]
    public async Task An_optional_wait_does_not_fail_a_framework_for_the_time_without_limits()
    {
        var (scenario, fresh) = Prepare("""
            step = [
              { wait = "steady" },
              { do = "tasks force task(name=work-0) FAILED" },
              { do = "agents add", when = "call(KILL)", within = "5s", optional = true },
              { expect = "steady" },
            ]
            [told]
            work-0 = ["FAILED"]
            """);
        var onAt = TimeSpan.FromMinutes(5);
        fresh.Watcher = _ =>
        {
            fresh.IsInDebugger = fresh.Cluster.View.Stories is not []
                && fresh.Now < onAt + TimeSpan.FromSeconds(8);
            if (fresh.Now == onAt)
            {
                fresh.Cluster.Apply(new Command.Act(On));
            }
        };

        Assert.Equal(Verdict.Pass, (await fresh.PlayAsync(scenario, default)).Verdict);
    }

    [Fact]
    public async Task A_replay_waits_for_a_framework_that_stops_before_it_subscribes()
    {
        var (scenario, fresh) = Prepare("step = [{ expect = 'steady' }]");
        fresh.IsInDebugger = true;
        fresh.Watcher = _ => fresh.IsInDebugger = fresh.Now < TimeSpan.FromMinutes(15);

        Assert.Equal(Verdict.Pass, (await fresh.PlayAsync(scenario, default)).Verdict);
    }

    private static HandRun Start(FrameworkTraits traits)
    {
        var run = new HandRun(traits);
        run.Act(Off, 0);
        return run;
    }

    private static FrameworkHealth HealthOf(HandRun run) =>
        Assert.Single(run.Cluster.Observers.ObserveHealth());

    private static async Task<(Scenario, SimulatedRunner)> PrepareReplayAsync(
        string statement, Bug bug)
    {
        var run = Start(new(Bug.IgnoresFailed));
        run.Act(Fail, 20);
        var request = new FreshClusterRequest();
        Assert.Null(request.Replay(run.Cluster.View, story: null));
        var played = await request.Asked;
        return Prepare(played!.Body, statement, bug); // a replay was asked for
    }

    private static (Scenario, SimulatedRunner) Prepare(
        string body, string statement = Off, Bug bug = Bug.None)
    {
        var scenario = LiveReplay.Prepare(new("a story", body), isSupervised: false);
        var fresh = new SimulatedRunner(scenario.Server, new(bug));
        fresh.Cluster.Apply(new Command.Act(statement));
        return (scenario, fresh);
    }
}
