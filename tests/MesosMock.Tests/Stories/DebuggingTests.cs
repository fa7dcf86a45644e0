using MesosMock.Simulation.Lint;
using MesosMock.Tests.Lint;

namespace MesosMock.Tests.Stories;

/// <summary>Time during which the cluster is paused for debugging does not count against a
/// framework's time limits.</summary>
public sealed class DebuggingTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Break = "break event(UPDATE, state=FAILED)";

    [Theory]
    [InlineData($"time stop;{Fail}")]
    [InlineData($"{Break};{Fail};break step")]
    [InlineData("time stop;frameworks disconnect all")]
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
