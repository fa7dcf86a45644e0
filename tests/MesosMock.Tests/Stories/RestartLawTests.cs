using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using static MesosMock.Tests.Judging.AgreementTests;

namespace MesosMock.Tests.Stories;

/// <summary>A stop or a restart by hand is a step of its story, and replaces no cause.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class RestartLawTests
{
    internal const string Restart = "do = \"restart\"";
    private const string Cause = "1 task still missing: work-1; then flawed disconnected";
    private const string Ratio = "ratio set task_failed=1 --every 40s";
    internal const string Twice = "fault add update.duplicate --max 1";
    internal const string Failover = "master failover --gap 20s";
    private const string FailFirst = "tasks force task(work-1) FAILED";

    private static readonly MasterServerOptions Options =
        new Row(Bug.None, Fail, "", Roomy).Options;

    private static readonly FrameworkTraits Forgetful = new() { Forgets = _ => true };
    private static readonly FrameworkTraits Visible = new() { IsProcessVisible = true };

    public enum When
    {
        Before,
        Around,
        After,
    }

    public static IEnumerable<object[]> Cases =>
        from design in Enum.GetValues<Design>()
        from moment in Enum.GetValues<When>()
        select new object[] { design, moment };

    public static TheoryData<Design> Designs => [.. Enum.GetValues<Design>()];

    [SampledTheory(1, VerdictCases = 3)]
    [MemberData(nameof(Cases))]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_bug_that_needs_the_restart_fails_story_export_and_replay(
        Design design, When moment)
    {
        var correct = new FrameworkTraits { Design = design };
        var run = Play(BrokenByRestart(correct), moment);

        var export = run.ExportFailed();

        Assert.Equal(Verdict.Fail, run.Stories[0].Verdict);
        foreach (var (traits, expected) in
            new[] { (BrokenByRestart(correct), Verdict.Fail), (correct, Verdict.Pass) })
        {
            var played = LiveReplay.Conclude(await HandRun.PlayAsync(export, traits));
            var replayed = await new ManualReplay(export, traits).PlayAsync();
            Assert.All([played, replayed], outcome =>
                Assert.True(outcome.Verdict == expected, $"{outcome.Sentence}\n{export}"));
        }
    }

    [SampledTheory(0, VerdictCases = 8)]
    [MemberData(nameof(Cases))]
    public async Task A_correct_framework_passes_however_slow_its_user_is(
        Design design, When moment)
    {
        var correct = new FrameworkTraits { Design = design };
        var run = Play(correct, moment);
        var replay = new ManualReplay(run.Export(run.Stories[0].Sequence), correct) { Delay = 400 };

        var outcome = await replay.PlayAsync();

        string[] requests = ["", "stop leave start", "restart start"];
        Assert.Equal(Verdict.Pass, run.Stories[0].Verdict);
        Assert.True(outcome.Verdict == Verdict.Pass, outcome.Sentence);
        Assert.Equal(requests[(int)moment], string.Join(' ', replay.Requests));
        Assert.Equal(moment == When.After, outcome.Summary.Contains("sooner, as recorded"));
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public async Task A_stop_for_the_fix_keeps_the_cause_and_is_no_step(Design design)
    {
        foreach (var bug in new[] { Bug.None, Bug.HasNoFailoverTimeout })
        {
            var run = new HandRun(Forgetful with { Bug = bug, Design = design }, OptionsOf(design));
            var before = run.Act(Fail, 10);

            Stop(run, down: 150, then: 10);

            var export = run.ExportFailed();
            var mended =
                await HandRun.PlayAsync(export, new FrameworkTraits(bug) { Design = design });
            Assert.Equal(Verdict.Fail, run.Stories[0].Verdict);
            Assert.Equal($"{before.Summary}; then flawed disconnected", run.Stories[0].Summary);
            Assert.Contains($"recorded: {before.Summary}", export);
            Assert.DoesNotContain(Restart, export);
            Assert.Equal(Verdict.Pass, mended.Verdict);
        }
    }

    [Fact]
    public void An_unclear_story_keeps_its_question_after_a_stop()
    {
        var run = new HandRun(new(Bug.DropsFailedWork, Purpose.Queue), Options);
        run.Act("expect set run_for=8s", 30);
        run.AwaitRunningTask();
        var before = run.Act(Fail, 0);
        for (var i = 0; i < 200 && before.Judgement?.Difference is null; i++)
        {
            before = run.Wait(1);
        }

        run.Runner.Stop(isPause: false);
        var after = run.Wait(200);

        Assert.True(after.Judgement?.Question is not null, after.End);
        Assert.EndsWith("; then flawed disconnected", after.Summary);
        Assert.Equal(before.Judgement?.Difference?.Text, after.Judgement?.Difference?.Text);
    }

    [Theory]
    [InlineData(Bug.ForgetsItsId, 10, true)]
    [InlineData(Bug.ForgetsItsId, 40, false)]
    [InlineData(Bug.None, 40, true)]
    [InlineData(Bug.None, 140, false)]
    [InlineData(Bug.HasNoFailoverTimeout, 1, true)]
    public void A_restart_is_no_step_if_the_story_was_decided_without_it(
        Bug bug, double after, bool isStep)
    {
        var run = new HandRun(Forgetful with { Bug = bug }, Options);
        run.Act(Fail, after);

        Stop(run, down: 5, then: 20);

        Assert.Equal(isStep, run.Export(run.Stories[0].Sequence).Contains(Restart));
    }

    [Theory]
    [InlineData(Fail, false)]
    [InlineData("agents partition agent({agent}) --detect 1s --return-after 2m", true)]
    public void A_restart_after_the_recovery_is_a_step_only_while_the_failure_goes_on(
        string failure, bool isStep)
    {
        var run = new HandRun(new(), Options);
        run.Act(failure, 40);

        Stop(run, down: 2, then: 120);

        Assert.Equal(isStep, run.Export(run.Stories[0].Sequence).Contains(Restart));
    }

    [Theory]
    [InlineData("fault add conn.silent --max 1", 0)]
    [InlineData("fault add wire.fragment", 2)]
    [InlineData(Fail, 0.25)]
    public void An_end_of_the_stream_that_the_failure_explains_is_no_restart(
        string failure, double after)
    {
        var run = new HandRun(new(), Options);
        run.Act(failure, after);

        if (after > 0)
        {
            run.Runner.Close();
        }

        run.Wait(120);

        Assert.NotNull(run.Cluster.Observers.ManualStops.Last?.Return);
        Assert.DoesNotContain(Restart, run.Export());
    }

    [Fact]
    public async Task A_restart_hides_no_problem_that_had_lasted()
    {
        var run = new HandRun(MendedByRestart(), Options);
        run.Act(Fail, 20);
        Stop(run, down: 1, then: 30);

        var export = run.ExportFailed();

        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(export, MendedByRestart())).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(export, Bug.None)).Verdict);
    }

    [Theory]
    [InlineData(Bug.None)]
    [InlineData(Bug.ForgetsItsId)]
    public async Task A_restart_from_a_breakpoint_hides_neither_the_bug_nor_its_fix(Bug bug)
    {
        var mended = Visible with { Bug = bug };
        var buggy = MendedByRestart() with { Bug = bug, IsProcessVisible = true };
        var run = new HandRun(buggy, Options);
        run.Act(Fail, 0);
        run.Runner.StopInDebugger(9);
        Stop(run, down: 2, then: 30);

        var export = run.Export();

        Assert.True((await HandRun.PlayAsync(export, buggy)).Verdict == Verdict.Fail, export);
        Assert.True((await HandRun.PlayAsync(export, mended)).Verdict == Verdict.Pass, export);
    }

    [Fact]
    public void A_crash_and_a_new_start_without_the_id_are_no_step()
    {
        var run = Play(Visible with { Bug = Bug.ForgetsItsId }, $"{Fail};stop;1;start;20");

        Assert.DoesNotContain(Restart, run.Export());
    }

    [Fact]
    public void A_stop_takes_no_pass_away_from_a_framework_of_jobs()
    {
        var run = new HandRun(new(Bug.None, Purpose.Queue), Options);
        run.Act("expect set run_for=8s", 30);
        Assert.Equal(Verdict.Pass, run.Act(Disconnect, 40).Verdict);
        run.AwaitRunningTask();

        run.Runner.Stop(isPause: false);

        Assert.Equal(Verdict.Pass, run.Wait(10).Verdict);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_restart_amid_a_recovery_is_not_put_off_until_its_end()
    {
        var run = new HandRun(BrokenByRestart(new()) with { Backoff = _ => 25 }, Options);
        run.Act(Fail, 20);
        Stop(run, down: 2, then: 30);

        var export = run.Export();

        Assert.Contains(Restart, export);
        Assert.DoesNotContain("expect = ", export.Split(Restart)[0]);
    }

    [Fact]
    public async Task A_restart_revives_no_framework_that_has_crashed()
    {
        var run = new HandRun(new(), Options);
        run.Act("tasks force task({task}) FINISHED", 1);
        Stop(run, down: 2, then: 30);
        run.Act(FailFirst, 30);
        var crashesOnce = new FrameworkTraits(Bug.CrashesAtFinish)
        {
            Create = (master, traits, store) =>
                new FlawedFramework(master, store.Id is null ? traits : new(), store),
        };

        var revived = await HandRun.PlayAsync(
            run.Export().Replace(", optional = true", ""), crashesOnce);
        Assert.True(revived.Verdict == Verdict.Pass, LiveReplay.Conclude(revived).Sentence);
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(run.Export(), crashesOnce)).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(run.Export(), Bug.None)).Verdict);
        var byHand = await new ManualReplay(run.Export(), crashesOnce).PlayAsync();
        Assert.True(byHand.Verdict == Verdict.Fail, byHand.Sentence);
    }

    [Theory]
    [InlineData(2, Verdict.Fail)]
    [InlineData(20, Verdict.Unclear)]
    internal async Task A_restart_that_misses_its_moment_earns_no_pass(
        double delay, Verdict verdict)
    {
        var buggy = BrokenByRestart(new());
        var export = Play(buggy, When.After).ExportFailed();

        var outcome = await new ManualReplay(export, buggy) { Delay = delay }.PlayAsync();

        Assert.Equal(verdict, outcome.Verdict);
    }

    [Theory]
    [InlineData(Purpose.Queue, When.Before)]
    [InlineData(Purpose.Queue, When.After)]
    [InlineData(Purpose.Batch, When.Before)]
    [InlineData(Purpose.Batch, When.After)]
    public async Task A_framework_of_jobs_is_restarted_too(Purpose purpose, When moment)
    {
        var cluster = $"{Roomy}\nframework.retries_jobs = true";
        var buggy = new FrameworkTraits(Bug.DropsFailedWork, purpose);
        var run = new HandRun(buggy, new Row(Bug.None, Fail, "", cluster).Options, seconds: 0);
        run.Act("expect set run_for=40s", 10);
        Action[] steps = [() => Stop(run, down: 2, then: 5), () => run.Act(Fail, 2)];
        Array.ForEach(moment == When.Before ? steps : [steps[1], steps[0]], step => step());
        run.Wait(200);

        var export = run.ExportFailed();

        var mended = await HandRun.PlayAsync(export, buggy with { Bug = Bug.None });
        Assert.Contains(Restart, export);
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(export, buggy)).Verdict);
        Assert.True(mended.Verdict == Verdict.Pass, export);
    }

    [Theory]
    [InlineData(true, "down = \"1s")]
    [InlineData(false, "down = \"120s")]
    public void An_export_leaves_out_the_time_of_a_long_edit(bool isBefore, string down)
    {
        var run = new HandRun(Forgetful, Options);
        Action[] steps = [() => Stop(run, down: 250, then: 5), () => run.Act(Fail, 2)];
        Array.ForEach(isBefore ? steps : [steps[1], steps[0]], step => step());
        run.Wait(30);

        Assert.Contains(down, run.ExportFailed());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_stop_of_a_removed_framework_is_no_step_of_its_successor(bool actsMeanwhile)
    {
        var run = new HandRun(Forgetful with { Bug = Bug.HasNoFailoverTimeout }, Options);
        run.Runner.Stop(isPause: false);
        run.Wait(5);
        if (actsMeanwhile)
        {
            run.Act("agents kill agent(S0)", 1);
        }

        Stop(run, down: 1, then: 40);
        run.Act(Fail, 30);

        Assert.DoesNotContain(Restart, run.Export());
    }

    [Theory]
    [InlineData(Fail, 2, Verdict.Pass)]
    [InlineData(Fail, 15, Verdict.Unclear)]
    [InlineData("agents partition agent({agent}) --detect 2s", 6, Verdict.Unclear)]
    internal async Task A_replay_is_unclear_without_a_downtime_that_may_matter(
        string failure, double down, Verdict expected)
    {
        var run = new HandRun(new(), Options);
        run.Act(failure, 1);
        Stop(run, down, then: 30);

        var outcome = await new ManualReplay(run.Export(), new()) { IsHasty = true }.PlayAsync();

        Assert.Equal(expected, outcome.Verdict);
        Assert.Equal(expected == Verdict.Unclear, outcome.Sentence.Contains("back too soon"));
    }

    [Theory]
    [InlineData(12, Verdict.Unclear, "your restart")]
    [InlineData(999, Verdict.Fail, Cause)]
    internal async Task A_stop_that_a_replay_has_not_asked_for_hides_no_bug(
        double startAt, Verdict expected, string reason)
    {
        var run = new HandRun(MendedByRestart(), Options);
        run.Act(FailFirst, 20);
        var replay = new ManualReplay(run.ExportFailed(), MendedByRestart()) { Acts = Act };

        var outcome = await replay.PlayAsync();

        Assert.Equal(expected, outcome.Verdict);
        Assert.Contains(reason, outcome.Summary);

        void Act(SimulatedRunner runner, double seconds)
        {
            if (seconds == 10)
            {
                runner.Stop(isPause: false);
            }
            else if (seconds == startAt)
            {
                Assert.True(runner.ContinueAsync().IsCompleted);
            }
        }
    }

    [SampledTheory(3)]
    [InlineData($"stop;2;{Fail};5", 1)]
    [InlineData($"{Fail};1;stop;1;start;1;stop;1;start;20", 2)]
    [InlineData($"{Fail};1;stop;1;other;20", 0)]
    [InlineData($"stop;1;other;1;{Fail};20", 0)]
    [InlineData($"other;{Fail};1;other leaves;1;other;20", 0)]
    [InlineData($"command;1;{Fail};1;stop;1;start;20", 0)]
    [InlineData($"{Ratio};58;{Fail};stop;1;start;20", 1)]
    [InlineData($"{Fail};stop;1;{FailFirst};1;start;20", 0)]
    [InlineData($"{Twice};{Fail};2;stop;1;start;20", 0)]
    [InlineData($"{Twice};{Fail};30;stop;1;{Fail};1;start;20", 1)]
    [InlineData($"{Twice};{Fail};200;{Fail};2;stop;1;start;20", 1)]
    [InlineData($"{Twice};{Fail};2;{Disconnect};3;stop;1;start;20", 1)]
    [InlineData("fault add conn.silent --max 1;debugger;stop;1;start;20", 0)]
    [InlineData($"fault add launch.lost --max 1;{Fail};8;stop;1;start;60", 1)]
    [Trait(Tier.Name, Tier.Fast)]
    public void Only_the_users_stops_of_the_tested_framework_are_steps(string script, int restarts)
    {
        var run = Play(new(), script);

        var stops = run.Stories.SelectMany(story => story.Stops).DistinctBy(stop => stop.Sequence);

        Assert.Equal(restarts, stops.Count());
        Assert.Equal(restarts, run.Export().Split(Restart).Length - 1);
        Assert.DoesNotContain("had disconnected, but", run.Export());
    }

    [Theory]
    [InlineData($"{Fail};1;stop;1;start;20", 1)]
    [InlineData($"{Fail};1;stop;start;20", 1)]
    [InlineData($"{Fail};1;close;20", 0)]
    [InlineData($"close;{Fail};20", 0)]
    [InlineData($"close;20;{Fail};1;stop;1;start;20", 1)]
    [InlineData($"{Failover};3;stop;1;start;60", 1)]
    [InlineData($"{Failover};3;stop;start;60", 1)]
    [InlineData($"{Failover};stop;1;start;60", 1)]
    [InlineData($"{Failover};60", 0)]
    [InlineData($"{Twice};{Fail};2;stop;1;start;20", 1)]
    [InlineData($"{Twice};{Fail};2;close;1;stop;1;start;20", 1)]
    [InlineData($"{Fail};stop;1;{FailFirst};1;start;20", 1)]
    [InlineData("frameworks remove all;2;stop;1;start;20", 0)]
    [InlineData($"{Fail};close;3;stop;1;start;20", 1)]
    [InlineData($"{Fail};1;second;20", 1)]
    [InlineData($"other;{Fail};1;other leaves;1;other;1;close;20", 0)]
    public void The_process_tells_a_restart_from_a_reconnect(string script, int restarts)
    {
        var run = Play(Visible with { ReconnectPause = 4 }, script);

        Assert.Equal(restarts, run.Export().Split(Restart).Length - 1);
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public async Task A_restart_during_a_failover_is_repeated(Design design)
    {
        var correct = Visible with { Design = design };
        var buggy = correct with { Bug = Bug.ForgetsItsId };
        var run = Play(buggy, $"{Failover};3;stop;1;start;60");

        var export = run.ExportFailed();

        Assert.Contains(
            run.Stories[0].Steps,
            step => step.Text == "the process of flawed ended: python3 (pid 1)");
        foreach (var (traits, expected) in new[] { (buggy, Verdict.Fail), (correct, Verdict.Pass) })
        {
            var played = LiveReplay.Conclude(await HandRun.PlayAsync(export, traits));
            var replayed = await new ManualReplay(export, traits).PlayAsync();
            Assert.All([played, replayed], outcome =>
                Assert.True(outcome.Verdict == expected, $"{outcome.Sentence}\n{export}"));
        }
    }

    [Fact]
    public async Task A_framework_that_reconnects_by_itself_need_not_save_its_id()
    {
        var unsaved = Visible with { Bug = Bug.ForgetsItsId };

        var export = Play(unsaved, $"{Fail};1;close;30").Export();

        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(export, unsaved)).Verdict);
    }

    [Theory]
    [InlineData($"{Fail};3;stop;1;start;30", 0.25)]
    [InlineData($"{Twice};{Fail};2;close;1;stop;1;start;30", 2)]
    public async Task A_reconnect_does_not_stand_in_for_the_restart_of_a_replay(
        string script, double closeAt)
    {
        var traits = Visible with { ReconnectPause = 4 };
        var export = Play(traits, script).Export();
        var replay = new ManualReplay(export, traits) { Delay = 10, Acts = Reconnect };

        await replay.PlayAsync();

        Assert.Equal(["restart", "start"], replay.Requests);

        void Reconnect(SimulatedRunner runner, double seconds)
        {
            if (seconds == closeAt)
            {
                runner.Reconnect();
            }
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_restart_after_a_fault_of_the_connection_is_one_stop()
    {
        var traits = Visible with { Backoff = _ => 8 };
        var export = Play(traits, $"{Twice};{Fail};5;stop;1;start;40").Export();

        var outcome = await new ManualReplay(export, traits).PlayAsync();

        Assert.True(outcome.Verdict == Verdict.Pass, outcome.Sentence);
    }

    [Theory]
    [InlineData("stop;5", true)]
    [InlineData("stop;5;start;5", false)]
    [InlineData($"stop;5;start;5;{Disconnect};2", false)]
    public void The_cause_at_a_stop_is_kept_only_until_the_return(string script, bool isKept)
    {
        var run = Play(Forgetful with { ReconnectPause = 9 }, $"{FailFirst};10;{script}");

        Assert.Equal(isKept ? Cause : null, run.Stories[0].CauseAtStop);
    }

    /// <summary>Plays actions, seconds, and the words of the cases below.</summary>
    internal static HandRun Play(FrameworkTraits traits, string script)
    {
        var run = new HandRun(traits, Options);
        var other = new Call
        {
            Type = CallType.Subscribe,
            Subscribe = new() { FrameworkInfo = new() { Name = "other", User = "root" } },
        };
        foreach (var word in script.Split(';'))
        {
            Action step = word switch
            {
                "stop" => () => run.Runner.Stop(isPause: false),
                "start" => () => Assert.True(run.Runner.ContinueAsync().IsCompleted),
                "second" => run.Runner.StartFramework,
                "close" => run.Runner.Reconnect,
                "debugger" => () => run.Runner.StopInDebugger(200),
                "command" => () => run.Runner.ShowsProcess = true,
                "other" => () => run.Cluster.Apply(new Command.Subscribe("other", other)),
                "other leaves" => () => run.Cluster.Apply(new Command.StreamClosed("other")),
                _ when int.TryParse(word, out var seconds) => () => run.Wait(seconds),
                _ => () => run.Act(word, 0),
            };
            step();
        }

        return run;
    }

    /// <summary>Its backoff is too long, but it does not save that timer.</summary>
    private static FrameworkTraits MendedByRestart() => new() { Backoff = _ => 1000 };

    /// <summary>Only its first process launches tasks, and that after a short backoff.</summary>
    private static FrameworkTraits BrokenByRestart(FrameworkTraits correct) => correct with
    {
        Backoff = _ => 8,
        Create = (master, traits, store) => new FlawedFramework(
            master, store.Id is null ? traits : traits with { WarmUp = 10_000 }, store),
    };

    private static MasterServerOptions OptionsOf(Design design)
    {
        var stated = Options.Cluster.Design with { GangSize = design == Design.Gang ? 3 : null };
        return Options with { Cluster = Options.Cluster with { Design = stated } };
    }

    private static HandRun Play(FrameworkTraits traits, When moment)
    {
        var run = new HandRun(traits, OptionsOf(traits.Design));
        switch (moment)
        {
            case When.Before:
                Stop(run, down: 2, then: 60);
                run.Act(Fail, 150);
                break;
            case When.Around:
                run.Runner.Stop(isPause: false);
                run.Wait(2);
                run.Act(Fail, 0);
                Stop(run, down: 2, then: 150);
                break;
            default:
                run.Act(Fail, 4);
                Stop(run, down: 2, then: 150);
                break;
        }

        return run;
    }

    private static void Stop(HandRun run, double down, double then)
    {
        run.Runner.Stop(isPause: false);
        run.Wait(down);
        Assert.True(run.Runner.ContinueAsync().IsCompleted);
        run.Wait(then);
    }
}
