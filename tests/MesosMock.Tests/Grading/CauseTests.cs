using System.Text.Json;
using System.Text.RegularExpressions;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>A grade reports one bug as one cause, and two bugs as two.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class CauseTests
{
    // For each framework bug: the grade checks that it fails, the reported kind of mistake, and the
    // last entry of the evidence.
    private static readonly Dictionary<Bug, (string Checks, MistakeKind Kind, string End)> Shown =
        new()
        {
            [Bug.IgnoresLost] =
                ("agent-new-id agent-maintenance task-lost", MistakeKind.IgnoredState, "TASK_LOST"),
            [Bug.StaysOnItsAgent] =
                ("agent-dies agent-gone agent-drained", MistakeKind.DeclinedOffers, "TASK_GONE"),
            [Bug.NeverResubscribes] =
                ("stream-closed stream-flaps master-down", MistakeKind.NoSubscribe, "stream:"),
            [Bug.IgnoresHeartbeats] = ("stream-silent", MistakeKind.KeptSilentStream, "silence"),
            [Bug.RelaunchesWhenSubscribed] =
                ("master-failover master-refuses", MistakeKind.LaunchAtSubscribe, "-> ACCEPT"),
            [Bug.RepeatsLaunchBlindly] = ("call-ambiguous", MistakeKind.NeedlessLaunch, "ACCEPT"),
            [Bug.KeepsReplacedTasks] =
                ("agent-returns half-the-agents", MistakeKind.NoKill, "TASK_RUNNING"),
            [Bug.KillsOnlyOnce] = ("kill-lost refused-kill", MistakeKind.NoSecondKill, "-> KILL"),
            [Bug.HasNoLaunchTimeout] = ("launch-lost", MistakeKind.NoLaunchTimeout, "-> ACCEPT"),
            [Bug.DropsWorkWithoutOffers] = ("offer-drought", MistakeKind.DroppedWork, "FAILED"),
            [Bug.ReconcilesOnlyImplicitly] =
                ("down-agent-gone away-agent-gone", MistakeKind.NoExplicitReconcile, "RECONCILE"),
            [Bug.ReconcilesOnlyExplicitly] =
                ("down-task-returns", MistakeKind.NoImplicitReconcile, "SUBSCRIBED"),
            [Bug.StaysSuppressedAfterLostRevive] =
                ("refused-revive", MistakeKind.NoRetry, "refused REVIVE"),
            [Bug.ChokesOnSplitRecords] = ("split-records", MistakeKind.Other, "-> SUBSCRIBE"),
            [Bug.ForgetsItsId] = ("scheduler-restart", MistakeKind.BrokeRule, "-> SUBSCRIBE"),
            [Bug.NeedsOptionalFields] = ("update-sparse", MistakeKind.Exited, "<- UPDATE"),
            [Bug.CrashesAtUpdateAfterEnd] = ("update-late", MistakeKind.Exited, "TASK_RUNNING"),
        };

    private static readonly Dictionary<Bug, Lazy<Task<GradeResult>>> Grades = Shown.ToDictionary(
        shown => shown.Key,
        shown => new Lazy<Task<GradeResult>>(() => RunAsync(
            new(shown.Key), Only(shown.Value.Checks.Split(' ')).As(FrameworkKind.Service))));

    public static TheoryData<Bug> Bugs => [.. Shown.Keys];

    [Theory]
    [MemberData(nameof(Bugs))]
    public async Task Grading_reports_one_bug_as_one_cause_whose_evidence_ends_at_the_mistake(
        Bug bug)
    {
        var grade = await Grades[bug].Value;

        var cause = Assert.Single(grade.Causes);

        Assert.Equal(Shown[bug].Kind, cause.Mistake.Kind);
        Assert.Equal(grade.Checks.Count, cause.Checks.Count);
        Assert.Contains(Shown[bug].End, cause.Checks[0].Evidence[^1].Text);
        Assert.Contains(new CauseText(cause).Remedy, FirstScreenOf(grade));
    }

    [Fact]
    public async Task A_grade_report_shows_any_two_bugs_as_two_causes_on_its_first_screen()
    {
        var grades = await Task.WhenAll(Grades.Values.Select(grade => grade.Value));

        var pairs = grades.SelectMany(
            (_, index) => grades.Take(index),
            (one, other) => one with { Checks = [.. one.Checks, .. other.Checks] });

        Assert.All(pairs, both =>
        {
            Assert.Equal(2, both.Causes.Count);
            Assert.Contains(new CauseText(both.Causes[1]).Title, FirstScreenOf(both));
        });
    }

    [Theory]
    [InlineData(Bug.NeverReconciles, "master-failover down-agent-gone down-task-returns "
        + "pending-launch-reconnect pending-kill-restart")]
    [InlineData(Bug.TakesReconciledTaskAsAlive, "agent-gone task-rare-ends launch-lost "
        + "refused-connection down-agent-gone")]
    public async Task A_bug_that_fails_several_grading_checks_is_reported_as_one_cause(
        Bug bug, string checks)
    {
        var grade = await RunAsync(new(bug), Only(checks.Split(' ')).As(FrameworkKind.Service));

        Assert.InRange(Assert.Single(grade.Causes).Checks.Count, 3, 5);
    }

    [Fact]
    public async Task The_first_screen_of_a_grade_report_shows_the_error_of_a_long_stack_trace()
    {
        var grade = await Grades[Bug.NeedsOptionalFields].Value;
        string[] output = [.. Enumerable.Repeat("  File x", 19), "KeyError: 'reason'"];

        grade = grade with { Checks = [grade.Checks[0] with { Output = output }] };

        Assert.Contains("KeyError: 'reason'", FirstScreenOf(grade));
    }

    [Fact]
    public async Task If_grading_checks_share_a_cause_the_simplest_is_rerun_and_listed_first()
    {
        var grade = await Grades[Bug.IgnoresLost].Value;

        var repeated = Assert.Single(grade.Checks, check => check.SecondRun is not null);

        Assert.Equal("task-lost", repeated.Check.Id);
        Assert.Matches(
            "after TASK_FAILED.*, but not after TASK_LOST fix .* check task-lost: ",
            FirstScreenOf(grade));
    }

    [Fact]
    public async Task The_HTML_grade_report_has_a_row_per_cause_and_JUnit_has_a_case_per_check()
    {
        var reports = new GradeReports(await Grades[Bug.IgnoresLost].Value);

        var page = TextOf(reports.WriteHtml);
        var json = JsonDocument.Parse(TextOf(reports.WriteJson)).RootElement;

        Assert.Equal((1, 3), (Regex.Count(page, "<tr><td><b"), Regex.Count(page, "--console")));
        Assert.Equal(3, Regex.Count(TextOf(reports.WriteJUnit), "<failure"));
        Assert.Equal(3, json.GetProperty("checks").GetArrayLength());
        Assert.Equal(3, json.GetProperty("causes")[0].GetProperty("checks").GetArrayLength());
    }

    [Fact]
    public async Task A_failure_in_the_baseline_file_does_not_hide_a_new_one_with_the_same_cause()
    {
        var known = new Dictionary<string, KnownFailure> { ["task-lost"] = new("lost", "") };

        var grade = await Grades[Bug.IgnoresLost].Value with { Baseline = new(known) };

        Assert.Equal([2, 1], grade.Causes.Select(cause => cause.Checks.Count));
    }

    [Theory]
    [InlineData(false, "no REVIVE after TASK_FAILED, so its own SUPPRESS")]
    [InlineData(true, "but not here")]
    public async Task Grading_blames_a_SUPPRESS_only_if_the_framework_never_sends_REVIVE(
        bool revivesElsewhere, string expected)
    {
        var grade = await Grades[Bug.StaysSuppressedAfterLostRevive].Value;
        var check = grade.Checks[0];
        var entries = check.Wire.Entries.Where(entry => entry.Type != "REVIVE");
        var played = check.Played! with { Wire = check.Wire with { Entries = [.. entries] } };

        grade = grade with
        {
            Checks = [check with { Played = played }],
            Prerequisites = revivesElsewhere ? grade.Prerequisites : [],
        };

        Assert.Contains(expected, FirstScreenOf(grade));
        Assert.Contains("0 OFFERS (it had suppressed them)", check.Sentence);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_grade_report_advises_configuring_health_criteria_only_if_there_are_none(
        bool isStated)
    {
        var seen = SeenFramework.None with { HasStatedHealth = isStated };
        var pass = new Judgement(Verdict.Pass) { Unverified = ["that job-1 ran again"] };
        var check = new CheckResult(CheckCatalogue.TaskFailed, pass, "");
        var grade = new GradeResult(Quick(), FrameworkFacts.Typical with { Seen = seen }, [check]);

        var text = Assert.Single(GradeText.Rest(grade));

        Assert.Equal(!isStated, text.Contains("State what healthy means"));
    }

    [Fact]
    public async Task Reusing_an_old_stream_id_fails_each_grade_check_that_forces_a_reconnect()
    {
        var plan = Only("stream-closed", "stream-silent", "master-refuses", "master-down");
        plan = plan with { Profile = Profile.Standard };

        var grade = await RunAsync(new() { KeepsFirstStreamId = true }, plan);

        Assert.Equal(4, grade.Count(Verdict.Fail));
        Assert.All(
            Assert.Single(grade.Causes).Checks,
            check => Assert.Contains("refused RECONCILE", check.Evidence[^1].Text));
    }

    [Theory]
    [InlineData(Bug.SavesOnlyLaunchedWork, "pending-offer-restart", true)]
    [InlineData(Bug.CancelsWaitingWorkAtDisconnect, "pending-offer-reconnect", true)]
    [InlineData(Bug.IgnoresLost, "task-lost", false)]
    public async Task A_grading_check_that_cannot_tell_two_possible_causes_apart_names_both(
        Bug bug, string id, bool namesBoth)
    {
        var grade = await RunAsync(new(bug), Only(id));

        var text = new CauseText(Cause.Of(grade.Checks[0]));

        Assert.Equal(namesBoth, text.Title.Contains("or it forgot the work"));
        Assert.Equal(namesBoth, text.Remedy.Contains("waiting work"));
        Assert.DoesNotContain("or it forgot the work", FirstScreenOf(grade));
    }

    [Theory]
    [InlineData(null, 2)]
    [InlineData("REASON_RECONCILIATION", 1)]
    public async Task Checks_failed_on_different_task_states_share_a_cause_only_if_reasons_match(
        string? reason, int causes)
    {
        var lost = (await Grades[Bug.IgnoresLost].Value).Checks[^1];
        var grade = await Grades[Bug.DropsWorkWithoutOffers].Value;

        grade = grade with
        {
            Checks = [WithReason(lost, reason), WithReason(grade.Checks[0], reason)],
            Prerequisites = [.. grade.Prerequisites.Select(one => WithReason(one, "REASON_OTHER"))],
        };

        Assert.Equal(causes, grade.Causes.Count);
    }

    [Theory]
    [InlineData(Bug.StaysWithRedirectTarget, true)]
    [InlineData(Bug.NeverResubscribes, false)]
    public async Task The_grade_remedy_names_redirects_only_if_just_the_redirect_check_fails(
        Bug bug, bool expected)
    {
        var grade = await RunAsync(new(bug), Only("stream-closed", "master-redirects"));

        Assert.Equal(expected, FirstScreenOf(grade).Contains("fix Follow the Location"));
    }

    [Theory]
    [InlineData(false, Verdict.Pass, true)]
    [InlineData(false, Verdict.Fail, false)]
    [InlineData(true, Verdict.Pass, false)]
    internal void A_clean_summary_tells_of_more_checks(bool isFull, Verdict verdict, bool expected)
    {
        var check = new CheckResult(CheckCatalogue.TaskFailed, new(verdict), "");

        var grade = new GradeResult(isFull ? Full() : Quick(), FrameworkFacts.Typical, [check]);

        Assert.Equal(expected, FirstScreenOf(grade).Contains("--profile full has"));
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 2)]
    public async Task A_weak_verdict_is_grouped_with_other_checks_that_have_its_lint_warning(
        bool hasWarning, int causes)
    {
        var grade = await RunAsync(new(Bug.RelaunchesWithoutPause), Only("crash-loop"));
        var noisy = grade.Checks[0];
        var weak = new CheckResult(
            CheckCatalogue.TaskFailed, new(Verdict.Weak), "it does not pause")
        {
            Findings = hasWarning ? noisy.Findings : [],
        };

        grade = grade with { Checks = [noisy, weak] };

        Assert.Equal(causes, grade.Causes.Count);
    }

    private static CheckResult WithReason(CheckResult check, string? reason)
    {
        var entries = check.Wire.Entries.Select(entry => entry with { Reason = reason });
        var wire = check.Wire with { Entries = [.. entries] };
        return check with { Played = check.Played! with { Wire = wire } };
    }

    private static string FirstScreenOf(GradeResult grade) =>
        Regex.Replace(string.Join(' ', GradeText.Summary(grade).Take(24)), " +", " ");

    private static string TextOf(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);
        return System.Text.Encoding.UTF8.GetString(stream.ToArray());
    }
}
