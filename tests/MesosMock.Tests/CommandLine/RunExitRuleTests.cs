using MesosMock.Observing.Lint;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.CommandLine;

/// <summary>For which runs a verdict decides the exit code.</summary>
public sealed class RunExitRuleTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Partition =
        "agents partition agent(framework=*) --mode one --detect 1s --return-after 5m";

    private const string Passed = "exit code 0: nothing failed, and nothing was wrong at the end";

    [Theory]
    [InlineData("command", null, "Fail", 1)]
    [InlineData("command", null, "Weak", 0)]
    [InlineData("command", null, "Pass", 0)]
    [InlineData("command", null, "Unclear", 4)]
    [InlineData("plain", null, "Unclear", 0)]
    [InlineData("plain", "error", "Unclear", 4)]
    [InlineData("command", "error", "Weak", 0)]
    [InlineData("command", "warning", "Weak", 1)]
    [InlineData("plain", null, "Fail", 0)]
    [InlineData("plain", "error", "Fail", 1)]
    [InlineData("plain", "hint", "Pass", 0)]
    [InlineData("console", null, "Fail", 0)]
    [InlineData("console", "error", "Fail", 1)]
    [InlineData("demo", null, "Fail", 0)]
    [InlineData("test", null, "Fail", 0)]
    public void A_verdict_counts_for_a_headless_command_and_for_fail_on(
        string run, string? failOn, string state, int exitCode)
    {
        var settings = new Settings
        {
            Framework = run == "plain" ? null : ["./scheduler"],
            IsDemo = run == "demo",
            Server = new() { IsDrivenByTest = run == "test" },
            FailOn = Severities.Find(failOn),
        };
        var check = new CheckRun(new CheckEntry("task-failed", ""), "web")
        {
            FrameworkId = new("F0"),
            State = Enum.Parse<CheckState>(state),
        };
        var results = new RunResults();
        results.Update(new(StartedAt: default, Stories: [], [check], LintView.Off));
        var summary = new ClusterSummary(1, default, default, FrameworksSeen: 1, 3, [], 0, 0);

        var outcome = new RunExit(settings, hasConsole: run == "console")
            .Decide(results, summary, LintView.Off, hasBrokenFile: false);

        Assert.Equal(exitCode, outcome?.ExitCode ?? 0);
    }

    [Theory]
    [InlineData(false, 4)]
    [InlineData(true, 0)]
    public void A_framework_that_launches_nothing_has_not_been_tested_unless_it_is_idle(
        bool isIdle, int exitCode)
    {
        var design = new FrameworkDesign { Kind = isIdle ? FrameworkKind.Idle : null };
        var settings = new Settings
        {
            Framework = ["./scheduler"],
            Server = new() { Cluster = new() { Design = design } },
        };
        var summary = new ClusterSummary(1, default, default, FrameworksSeen: 1, 0, [], 0, 0);

        var outcome = new RunExit(settings, hasConsole: false)
            .Decide(new RunResults(), summary, LintView.Off, hasBrokenFile: false);

        Assert.Equal(exitCode, outcome?.ExitCode);
    }

    [Theory]
    [InlineData(Fail, 20, Bug.IgnoresFailed, 4)]
    [InlineData(Fail, 0, Bug.None, 4)]
    [InlineData(Fail, 9, Bug.None, 0)]
    [InlineData("ratio set task_failed=1", 20, Bug.IgnoresFailed, 4)]
    [InlineData("agents kill agent(framework=*) --mode one", 1, Bug.None, 4)]
    [InlineData(Partition, 20, Bug.None, 0)]
    [InlineData(Partition, 20, Bug.WaitsForUnreachable, 4)]
    [InlineData("master failover --gap 1m", 5, Bug.None, 4)]
    public void A_pending_story_is_no_success_while_the_framework_has_a_problem(
        string line, int seconds, Bug bug, int exitCode)
    {
        var run = new HandRun(bug);
        var story = run.Act(line, seconds);

        var outcome = Decide(run);

        Assert.Equal((Verdict.Open, exitCode), (story.ShownVerdict, outcome.ExitCode));
    }

    [Fact]
    public void A_correct_framework_under_a_ratio_passes_whenever_it_is_stopped()
    {
        var run = new HandRun();
        run.Act("ratio set task_failed=0.2", 120);
        var lacking = 0;

        for (var second = 0; second < 60; second++)
        {
            run.Wait(1);
            lacking += run.Cluster.ViewForConsole().Health[0].Running < 3 ? 1 : 0;
            Assert.Equal($"{second}: {Passed}", $"{second}: {Decide(run).Line}");
        }

        Assert.NotEqual(0, lacking);
    }

    [Theory]
    [InlineData(Bug.IgnoresFailed, 4)]
    [InlineData(Bug.None, 0)]
    public void A_reset_does_not_hide_missing_work(Bug bug, int exitCode)
    {
        var first = new HandRun(bug);
        first.Act(Fail, 20);

        Assert.Equal(exitCode, Decide(first, new HandRun()).ExitCode);
    }

    [Fact]
    public void An_error_of_the_linter_fails_a_test_without_any_story()
    {
        var run = new HandRun(new FrameworkTraits(Bug.NeverAcknowledges), seconds: 90);

        Assert.Equal("exit code 1: the linter has found ACK-MISSING", Decide(run).Line);
    }

    private static RunOutcome Decide(params HandRun[] clusters)
    {
        var results = new RunResults();
        foreach (var (index, run) in clusters.Index())
        {
            var view = run.Cluster.ViewForConsole();
            results.Update(
                new(new Instant(index), view.Stories, [], view.Lint) { Health = view.Health });
        }

        return new RunExit(new() { Framework = ["./scheduler"] }, hasConsole: false)
            .Decide(results, clusters[^1].Cluster.Summary, results.Lint, hasBrokenFile: false)!;
    }
}
