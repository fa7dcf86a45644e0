using MesosMock.Tests.Grading;
using MesosMock.Tests.Lint;

namespace MesosMock.Tests.Stories;

/// <summary>Time during which the cluster is paused for debugging does not count against a
/// framework's time limits.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class DebuggingTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Break = "break event(UPDATE, state=FAILED)";

    [Theory]
    [InlineData($"time stop;{Fail}")]
    [InlineData($"{Break};{Fail};break step")]
    [InlineData("time stop;frameworks disconnect all")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_framework_held_in_a_debugger_while_time_is_stopped_is_judged_recovered(
        string lines)
    {
        var run = new HandRun();
        run.Runner.IsInDebugger = true;
        Array.ForEach(lines.Split(';'), line => run.Act(line, 0));
        Assert.Equal(StoryOutcome.Open, run.Wait(300).Outcome);

        run.Runner.IsInDebugger = false;
        run.Act("time resume", 40);

        Assert.Equal(StoryOutcome.Recovered, Assert.Single(run.Stories).Outcome);
        Assert.Empty(run.Cluster.View.Lint.From(Severity.Warning));
    }

    [Fact]
    public void A_framework_that_runs_on_during_a_long_breakpoint_stop_is_judged_recovered()
    {
        var run = new HandRun();
        run.Act(Break, 0);
        run.Act(Fail, 900);

        run.Act("break clear", 40);

        Assert.Equal(StoryOutcome.Recovered, Assert.Single(run.Stories).Outcome);
        Assert.Empty(run.Cluster.View.Lint.From(Severity.Warning));
    }

    [Fact]
    public void The_linter_reports_a_missing_acknowledgement_once_a_breakpoint_is_cleared()
    {
        var run = new HandRun();
        run.Runner.IsInDebugger = true;
        run.Act(Break, 0);
        run.Act(Fail, 60);
        run.Act("break step", 60);

        run.Act("break clear", 12);

        Assert.Contains(run.Cluster.View.Lint.Findings, finding => finding.Rule == "ACK-MISSING");
    }

    [Fact]
    public void A_linter_time_limit_does_not_run_while_time_is_stopped()
    {
        var story = new LintStory("", new());
        story.Do("F subscribes; F acknowledges nothing; F launches web-1; 7s pass");
        story.Do("ctl time stop; 100s pass; ctl time resume; 4s pass");
        Assert.Empty(story.Findings);

        story.Do("1s pass");

        Assert.Equal("ACK-MISSING", Assert.Single(story.Findings).Rule);
    }

    [Fact]
    public void An_exported_scenario_has_the_injected_failure_but_no_breakpoint_actions()
    {
        var run = new HandRun();
        string[] lines = [Break, Fail, "break step", "time resume", "time stop", "undo"];
        Array.ForEach(lines, line => run.Act(line, 5));

        var text = run.Export();

        Assert.Contains("FAILED", text);
        Assert.DoesNotMatch("break |time stop|left out", text);
    }

    [Theory]
    [InlineData(Fail, 75, 10)]
    [InlineData(Fail, 2, 12)]
    [InlineData("agents partition agent({agent}) --detect 1s --return-after 50s", 75, 60)]
    public void An_export_leaves_out_the_time_in_a_debugger_unless_the_failure_needs_it(
        string failure, double seconds, double after)
    {
        var run = new HandRun();
        run.Act(failure, 0);
        run.Runner.StopInDebugger(seconds);
        run.Wait(10);
        run.Act(Fail, 10);

        var steps = ScenarioReader.Read("a.toml", run.Export(), ScenarioOverrides.None).Scenario!;

        var pause = steps.Steps.Last(step => step.Verb == Verb.Do).After ?? TimeSpan.Zero;
        Assert.Equal(after, pause.TotalSeconds, tolerance: 1);
    }

    [Theory]
    [InlineData("agents remove agent({agent})", "2m", 0)]
    [InlineData("agents remove agent({agent})", "never", 1)]
    [InlineData(Fail, "2m", 1)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_silence_may_be_a_backoff_unless_an_answer_is_owed_or_the_limits_are_off(
        string failure, string timeout, int stops)
    {
        var run = new HandRun(new FrameworkTraits { Suppresses = true });
        run.Act($"expect set timeout={timeout}", 0);
        run.Act(failure, 0);

        run.Runner.StopInDebugger(20);
        run.Wait(10);

        Assert.Equal(stops, run.Cluster.View.DebuggerStops.Count);
    }

    [Theory]
    [InlineData("never", 1)]
    [InlineData("2m", 0)]
    public void A_stop_in_the_reconnect_path_counts_while_the_limits_are_off(
        string timeout, int stops)
    {
        var run = new HandRun();
        run.Act($"expect set timeout={timeout}", 0);
        run.Act("frameworks disconnect all", 0);

        run.Runner.StopInDebugger(20);
        run.Wait(10);

        Assert.Equal(stops, run.Cluster.View.DebuggerStops.Count);
    }

    [Theory]
    [InlineData(Bug.None, true)]
    [InlineData(Bug.IgnoresFailed, false)]
    public async Task A_replay_is_no_longer_red_once_its_only_reason_is_withdrawn(
        Bug bug, bool isInDebugger)
    {
        var run = new HandRun();
        run.Act(Fail, 20);
        var replay = new ManualReplay(run.Export(), new(bug))
        {
            Acts = (runner, _) => runner.IsInDebugger = isInDebugger,
        };
        Assert.Equal(Verdict.Fail, (await replay.PlayAsync()).Verdict);
        var cluster = replay.Runner.Cluster;
        Assert.Null(LiveReplay.FindWithdrawal(replay.Result, cluster.View.Lint));

        cluster.Apply(new Command.Act("expect set timeout=never"));

        var outcome = LiveReplay.FindWithdrawal(replay.Result, cluster.View.Lint);
        Assert.Equal(isInDebugger ? Verdict.Unclear : null, outcome?.Verdict);
    }

    [Fact]
    public async Task The_next_replay_has_the_storys_limit_after_the_limits_were_off_and_on()
    {
        var run = new HandRun();
        run.Act(Fail, 20);
        var export = run.Export();
        var replay = new ManualReplay(export, new(Bug.IgnoresFailed));
        await replay.PlayAsync();
        var cluster = replay.Runner.Cluster;
        cluster.Observers.Scheduler.Played = new("story", export);
        cluster.Apply(new Command.Act("expect set timeout=never"));
        cluster.Apply(new Command.Act("expect set timeout=auto"));

        var request = new FreshClusterRequest();
        Assert.Null(request.Replay(cluster.View, story: null));

        var next = LiveReplay.Read((await request.Asked)!).Scenario!;
        Assert.Equal(TimeSpan.FromMinutes(2), next.Server.Cluster.Design.Timeout);
    }

    [Fact]
    public void Dropping_a_held_message_is_tracked_and_an_export_says_it_is_left_out()
    {
        var run = new HandRun();
        run.Act(Break, 0);
        run.Act(Fail, 1);

        run.Act("messages drop 1", 1);
        run.Act("break clear", 40);

        Assert.Equal(2, run.Stories.Count);
        var text = run.Export(run.Stories[0].Sequence);
        Assert.Contains("a scenario cannot deliver, edit or lose", text);
    }
}
