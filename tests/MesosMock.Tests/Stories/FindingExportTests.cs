using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>An export has the actions and the time that its lint finding needs, and no more.
/// </summary>
public sealed class FindingExportTests
{
    private const string Fail = "tasks force task(work-0) FAILED";
    private const string Return = "agents partition task(work-0) --detect 1s --return-after 20s";

    [Fact]
    public async Task An_export_keeps_only_the_earlier_action_that_its_finding_cites()
    {
        var run = new HandRun(Bug.IgnoresRescind);
        run.Act("frameworks disconnect all", 30);
        run.Act("offers rescind all", 30);
        run.Act(Fail, 30);

        var text = run.ExportFailed();
        var flawed = await HandRun.PlayAsync(text, Bug.IgnoresRescind);
        var mended = await HandRun.PlayAsync(text, Bug.HoldsOffers);

        Assert.Contains("It leaves out 1 earlier action", text);
        Assert.Contains("OFFER-RESCINDED", LiveReplay.Conclude(flawed).Sentence);
        Assert.Equal((Verdict.Fail, Verdict.Pass), (flawed.Verdict, mended.Verdict));
    }

    [SampledTheory(1)]
    [InlineData(Bug.NeverReconciles, "master failover", "RECON-MISSING", 35)]
    [InlineData(Bug.HoldsOffers, "frameworks disconnect all", "OFFER-HELD", 35)]
    [InlineData(
        Bug.KillsOnlyOnce, $"fault add kill.lost --max 1;{Return}", "KILL-FORGOTTEN", 80)]
    [InlineData(
        Bug.HasNoLaunchTimeout, $"fault add launch.lost --max 1;{Fail}", "LAUNCH-UNCONFIRMED", 80)]
    public async Task Only_a_framework_with_the_bug_waits_for_the_time_limit_of_a_rule(
        Bug bug, string lines, string rule, int secondsMax)
    {
        var run = new HandRun(bug);
        Array.ForEach(lines.Split(';'), line => run.Act(line, 0));
        run.Wait(320);
        var text = run.ExportFailed();

        var flawed = await HandRun.PlayAsync(text, bug);
        var mended = await HandRun.PlayAsync(text, Bug.None);

        Assert.Contains($"lint({rule})", text);
        Assert.Contains(flawed.Steps, step => step
            is { Step.Verb: Verb.Never, Verdict: Verdict.Fail or Verdict.Weak });
        Assert.Equal(Verdict.Pass, mended.Verdict);
        Assert.InRange(mended.Duration.TotalSeconds, 10, secondsMax);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task A_step_waits_for_a_rule_whose_limit_begins_only_with_a_late_retry()
    {
        const string Text = $$"""
            step = [
              { never = "lint(LAUNCH-UNCONFIRMED)" },
              { wait = "steady" },
              { do = ["fault add launch.lost --max 1", "{{Fail}}"] },
              { after = "5s", await_lint = "6m", expect = "steady" },
            ]
            """;
        var slow = new FrameworkTraits(Bug.HasNoLaunchTimeout) { Backoff = _ => 20 };

        var result = await HandRun.PlayAsync(Text, slow);

        Assert.Equal(Verdict.Fail, result.Steps[0].Verdict);
    }

    [SampledTheory(1)]
    [InlineData("await_lint = '3m'", "RECON-MISSING", Verdict.Fail)]
    [InlineData("await_lint = '1m'", "RECON-MISSING", Verdict.Pass)]
    [InlineData("await_lint = '3m'", "HB-IGNORED", Verdict.Pass)]
    [InlineData("id = 'plain'", "RECON-MISSING", Verdict.Pass)]
    internal async Task A_step_waits_only_as_long_as_it_says_and_for_a_forbidden_rule(
        string pause, string rule, Verdict expected)
    {
        // The framework is still away at the end of "after".
        var text = $$"""
            step = [
              { never = "lint({{rule}})" },
              { wait = "steady" },
              { do = "master failover --gap 10s" },
              { after = "1s", {{pause}}, expect = "steady", within = "60s" },
            ]
            """;

        var result = await HandRun.PlayAsync(text, Bug.NeverReconciles);

        Assert.True(expected == result.Verdict, TextReport.Summarize(result));
        Assert.Equal(expected == Verdict.Fail, result.Duration > TimeSpan.FromMinutes(2));
    }
}
