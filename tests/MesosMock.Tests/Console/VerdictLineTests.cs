using System.Text.RegularExpressions;
using MesosMock.Observing.Lint;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>A verdict is one plain line, with the word that the results use.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class VerdictLineTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Countdown = "fails in 1:00";
    private const string Framework = "python3 jobs/word_count.py --master mesos --parallel 4 a.txt";

    private static readonly string[] Tasks =
    [
        "production-europe-west-web-0-checkout-service-main",
        "production-europe-west-web-1-checkout-service-main",
    ];

    // The inside of a panel in a terminal of 80 columns.
    private static readonly PanelLines Narrow =
        new(Width: 76, ToneDrawing.Wrap) { Frameworks = [Framework], Tasks = Tasks };

    [SampledTheory(2)]
    [InlineData(Bug.None, Fail, 30, "✓ pass: recovered, 3 of 3 running")]
    [InlineData(Bug.RelaunchesLate, Fail, 60, "! weak: recovered, but slowly")]
    [InlineData(Bug.IgnoresFailed, Fail, 130, "✖ fail: 1 task still missing: work-0")]
    [InlineData(Bug.None, "master failover", 2, "◐ pending: a master leads in 0:03")]
    [InlineData(Bug.None, "master failover", 40, "✓ pass: recovered, 3 of 3 running")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_screen_and_the_results_have_the_same_word_and_reason(
        Bug bug, string action, int seconds, string line)
    {
        var console = new PlayedConsole(bug: bug);
        var story = console.Run.Act(action, seconds);
        var results = new RunResults();

        results.Update(new(Instant.Epoch, [story], Checks: [], LintView.Off));

        var result = Assert.Single(results.All);
        var unwrapped = Regex.Replace(console.Wait(0).Screen, @" *│\s+│ *", " ");
        Assert.Contains(line, unwrapped);
        Assert.Contains($" {result.Word}: {result.Summary}", line);
    }

    [Fact]
    public void A_doubt_leaves_a_story_open_until_the_run_ends()
    {
        var console = new PlayedConsole();
        var story = console.Run.Act("agents kill all", 30);
        var results = new RunResults();

        results.Update(new(Instant.Epoch, [story], Checks: [], LintView.Off));

        Assert.Contains("◐ pending: no agent is alive and active", console.Wait(0).Screen);
        Assert.Equal(Verdict.Unclear, Assert.Single(results.All).Verdict);
    }

    [Fact]
    public void A_missing_acknowledgement_stands_once_in_the_panel()
    {
        var console = new PlayedConsole(width: 120, height: 35);
        console.Run.Act(Fail, 0);

        console.Run.Runner.StopInDebugger(seconds: 15);

        var screen = console.Wait(0).Screen;
        Assert.True(Regex.Count(screen, "not acknowledged|waits for ACKNOW") == 1, screen);
    }

    [Fact]
    public void What_a_pass_has_not_verified_stands_only_in_the_whole_story()
    {
        var console = new PlayedConsole();
        console.Run.Act("master failover", 40);

        var panel = console.Wait(0).Screen;
        var page = console.Press("W Enter").Screen;

        Assert.DoesNotContain("verified", panel);
        Assert.Matches("(?s)recovered after .* not verified:", page);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_verdict_of_any_length_fits_and_keeps_its_countdown(int rowsMax)
    {
        var reason = string.Concat(Enumerable.Repeat("reason ", 30));

        var verdicts = Enumerable.Range(1, reason.Length).Select(length => Narrow.Fit(
            new VerdictLine(CheckState.Playing, reason[..length], Countdown), rowsMax));

        Assert.All(verdicts, rows =>
        {
            Assert.InRange(rows.Count, 1, rowsMax);
            Assert.All(rows, row => Assert.InRange(row.Text.Length, 1, Narrow.Width));
            Assert.EndsWith($"; {Countdown}", rows[^1].Text);
        });
    }

    [Fact]
    public void Every_problem_and_doubt_keeps_its_words_beside_long_names()
    {
        var longest = CheckCatalogue.All.MaxBy(check => check.Id.Length)!;
        var problems = Enum.GetValues<ProblemKind>()
            .Select(kind => new Problem(kind, Framework) { Tasks = Tasks, Detail = "detail" })
            .Select(problem => new CheckReason.FailedLiveness(problem, IsAfterRestart: false))
            .Select(reason => new CheckResult(longest, Verdicts.Broken, "") { Reason = reason });
        var doubts = Enum.GetValues<DoubtKind>()
            .Select(kind => new Judgement(Verdict.Unclear, Doubt: new(kind, Framework)))
            .Select(judgement => new CheckResult(longest, judgement, ""));

        Assert.All(problems.Concat(doubts), result => AssertWhole(result.Check, result.Summary));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Every_claim_of_every_check_keeps_its_words()
    {
        var claims =
            from check in CheckCatalogue.All
            from step in check.Steps
            let claim = step.BecauseWithCount ?? step.Step.Because
            where claim is not null
            select (Check: check, Text: claim);

        Assert.NotEmpty(claims);
        Assert.All(claims, claim => AssertWhole(claim.Check, claim.Text));
    }

    [Fact]
    public void An_exit_with_undone_work_names_the_job_in_one_row()
    {
        var exit = new Problem(ProblemKind.ProcessEnded, Framework) { Tasks = ["daily-report"] };
        var verdict = new VerdictLine(CheckState.Fail, $"fail: {JudgementText.Still(exit)}");

        Assert.EndsWith("undone: daily-report", Narrow.Fit(verdict, rowsMax: 1)[0].Text);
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

    private static void AssertWhole(Check check, string summary)
    {
        var run = new CheckRun(new(check.Id, check.Description), Framework)
        {
            State = CheckState.Unclear,
            OwnSummary = summary,
        };

        var rows = Narrow.Fit(CheckText.VerdictOf(run), PanelLines.RowsMax);

        var shown = string.Join(' ', rows.Select(row => row.Text.Trim()));
        string[] dispensable = [Framework, "production-europe-west-", "-checkout-service-main"];
        var parts = summary.Split(dispensable, StringSplitOptions.TrimEntries);
        Assert.NotEmpty(summary);
        Assert.All(parts, part => Assert.Contains(part, shown));
        Assert.All(rows, row => Assert.InRange(row.Text.Length, 1, Narrow.Width));
    }
}
