using MesosMock.Simulation.Lint;

namespace MesosMock.Tests.CommandLine;

/// <summary>For which runs a verdict decides the exit code.</summary>
public sealed class RunExitRuleTests
{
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

        var (code, _) = new RunExit(settings, hasConsole: run == "console")
            .Decide(results, summary, hasOtherFailure: false);

        Assert.Equal(exitCode, code);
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

        var (code, _) = new RunExit(settings, hasConsole: false)
            .Decide(new RunResults(), summary, hasOtherFailure: false);

        Assert.Equal(exitCode, code);
    }
}
