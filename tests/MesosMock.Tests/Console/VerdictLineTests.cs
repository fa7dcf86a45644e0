using MesosMock.Simulation.Lint;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>A verdict is one plain line, with the word that the results use.</summary>
public sealed class VerdictLineTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    [SampledTheory(2)]
    [InlineData(Bug.None, Fail, 30, "✓ pass: recovered, 3 of 3 running")]
    [InlineData(Bug.RelaunchesLate, Fail, 60, "! weak: recovered, but slowly")]
    [InlineData(Bug.IgnoresFailed, Fail, 130, "✖ fail: 1 task still missing: work-0 (more in W)")]
    [InlineData(Bug.None, "agents kill all", 30, "◐ unclear: no agent is alive and active")]
    [InlineData(Bug.None, "master failover", 2, "◐ open: the next master does not lead yet")]
    [InlineData(Bug.None, "master failover", 40, "✓ pass: recovered, 3 of 3 running (more in W)")]
    public void The_screen_and_the_results_have_the_same_word_and_reason(
        Bug bug, string action, int seconds, string line)
    {
        var console = new PlayedConsole(bug: bug);
        var story = console.Run.Act(action, seconds);
        var results = new RunResults();

        results.Update(new(Instant.Epoch, [story], Checks: [], LintView.Off));

        var result = Assert.Single(results.All);
        Assert.Contains(line, console.Wait(0).Screen);
        Assert.Contains($" {result.Word}: {result.Summary}", line);
    }

    [Fact]
    public void What_a_pass_has_not_verified_stands_only_in_the_whole_story()
    {
        var console = new PlayedConsole();
        console.Run.Act("master failover", 40);

        var panel = console.Wait(0).Screen;
        var page = console.Press("W").Screen;

        Assert.DoesNotContain("verified", panel);
        Assert.Matches("(?s)recovered after .* not verified:", page);
    }

    [Fact]
    public void A_line_of_any_length_fits_and_keeps_its_countdown_and_its_pointer_to_the_rest()
    {
        var reason = string.Concat(Enumerable.Repeat("reason ", 20));

        var lines = Enumerable.Range(1, reason.Length).Select(length =>
            CheckText.FitLine(CheckState.Playing, reason[..length], true, "; fails in 1:00").Text);

        Assert.All(lines, line => Assert.InRange(line.Length, 1, 76));
        Assert.All(lines, line => Assert.Matches(@"; fails in 1:00 \((more in|see) W\)$", line));
    }

    [Fact]
    public void A_framework_that_has_launched_since_the_failure_may_leave_its_offers_unanswered()
    {
        // The next offer comes within this calm time, after the framework's last call.
        var design = new FrameworkDesign { CalmTime = TimeSpan.FromSeconds(10) };
        var cluster = TestCluster.Options(3).KeepingTasksRunning().StartingTasksQuickly();
        var options = new MasterServerOptions { Cluster = cluster with { Design = design } };
        var run = new HandRun(new FrameworkTraits(Bug.HoldsOffers), options);

        var story = run.Act(Fail, 20);

        Assert.Equal(Verdict.Pass, story.Verdict);
        Assert.Empty(story.Judgement!.Unverified);
    }
}
