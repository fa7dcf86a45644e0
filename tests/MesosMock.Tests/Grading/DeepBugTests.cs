using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>Tests that <c>grade</c> finds framework bugs that show only with two simultaneous
/// failures, or a crash at a particular moment.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class DeepBugTests
{
    public const Bug First = Bug.SavesLaunchAfterAccept;

    // For each framework bug, one grade check that finds it, and the damage that the check reports.
    private static readonly Dictionary<Bug, string> Found = new()
    {
        [Bug.SavesLaunchAfterAccept] = "crash-accept wrong",
        [Bug.TrustsSavedLaunch] = "crash-offers lost",
        [Bug.AcknowledgesBeforeSaving] = "crash-ack-end twice",
        [Bug.ReconcilesOnlyImplicitly] = "down-agent-gone lost",
        [Bug.ReconcilesOnlyExplicitly] = "down-task-returns twice",
        [Bug.DropsKillsAtReconnect] = "pending-kill-reconnect twice",
        [Bug.CancelsWaitingWorkAtDisconnect] = "pending-offer-reconnect lost",
        [Bug.LosesLaunchTimerAtReconnect] = "pending-launch-failover lost",
        [Bug.StopsLaunchingAfterReconnect] = "stream-closed lost",
        [Bug.RemembersOneFailure] = "pending-two lost",
        [Bug.DropsIdAtBadRequest] = "refused-unknown-framework lost",
        [Bug.HangsAtUnauthorized] = "refused-credentials dead",
        [Bug.SavesIdAtFirstUpdate] = "crash-first-accept lost",
        [Bug.SavesOnlyLaunchedWork] = "pending-offer-restart lost",
        [Bug.SparesTaskWithoutReplacement] = "pending-replacement twice",
        [Bug.KillsOnlyWhatItRemembers] = "pending-return-restart twice",
        [Bug.TakesReconciledTaskAsAlive] = "away-agent-gone lost",
        [Bug.AsksOnlyOnce] = "away-agent-missing lost",
        [Bug.CrashesAtEndOfUnknownTask] = "crash-end dead",
        [Bug.DropsIdAtBrokenHandshake] = "away-handshake lost",
        [Bug.DropsRepeatedUpdates] = "unknown-event dead",
        [Bug.CountsRepeatedFinish] = "update-twice lost",
        [Bug.SavesOnlyItsFirstId] = "down-new-id lost",
        [Bug.DropsIdWhenRefusedAtStart] = "down-refused lost",
        [Bug.HasNoHandshakeTimeout] = "away-mute dead",
        [Bug.RefusesStoreWithOpenLaunch] = "crash-accept dead",
        [Bug.WaitsForEndedTaskToReconcile] = "down-task-failed lost",
        [Bug.StaysSuppressedAfterLostRevive] = "refused-revive lost",
        [Bug.LosesGraceTimerAtRestart] = "pending-loss-restart lost",
        [Bug.TakesUnreachableTaskAsKilled] = "pending-flap twice",
        [Bug.ClearsStoreBeforeTeardown] = "crash-teardown twice",
        [Bug.CountsJobsFromSavedWork] = "pending-offer-restart twice",
        [Bug.ExpungesUnknownTasks] = "away-agent-new-id lost",
        [Bug.OrdersUpdatesByTimestamp] = "pending-acknowledge-reconnect lost",
        [Bug.CrashesAtSubscribeWithWaitingWork] = "crash-first-accept dead",
        [Bug.TruncatesIdBeforeSubscribing] = "crash-subscribe lost",
        [Bug.PinsRetryToItsAgent] = "pending-same-agent lost",
        [Bug.SkipsRelaunchDuringRecovery] = "refused-accept lost",
        [Bug.CrashesAtFailedAcknowledge] = "refused-acknowledge dead",
        [Bug.AdoptsUnknownTaskByName] = "pending-return-restart twice",
        [Bug.LosesBackoffTimerAtRestart] = "pending-backoff-restart lost",
    };

    private static readonly Bug[] OfJobs =
    [
        Bug.AcknowledgesBeforeSaving, Bug.DropsRepeatedUpdates, Bug.CountsRepeatedFinish,
        Bug.ClearsStoreBeforeTeardown, Bug.CountsJobsFromSavedWork,
    ];

    public static TheoryData<Bug> Bugs => [.. Found.Keys];

    [Theory]
    [MemberData(nameof(Bugs))]
    public async Task Each_subtle_framework_bug_fails_a_check_of_the_full_grading_profile(Bug bug)
    {
        var purpose = OfJobs.Contains(bug) ? Purpose.Batch : Purpose.Service;

        var grade = await RunAsync(new(bug, purpose), Only(Found[bug].Split(' ')[0]));

        Assert.Equal(Found[bug], Problems(grade));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_seeded_framework_bugs_that_no_grading_check_finds_are_listed() => Assert.Equal(
        [Bug.RerunsJobFinishedWhileAway],
        Enum.GetValues<Bug>().Where(bug => bug >= First).Except(Found.Keys));

    [Fact]
    public async Task The_evidence_of_a_lint_finding_after_an_injected_crash_includes_the_crash()
    {
        var grade = await RunAsync(new(Bug.SavesLaunchAfterAccept), Only("crash-accept"));

        Assert.Matches(
            "(?s)LAUNCH-SAME-ID.*killed after an ACCEPT.*-> ACCEPT.*stream: closed.*-> ACCEPT",
            string.Join('\n', GradeText.Explain(grade, grade.Checks[0], grade.Causes[0])));
    }

    [Theory]
    [InlineData(Bug.None, "")]
    [InlineData(Bug.StopsLaunchingAfterReconnect, "stream-closed lost")]
    public async Task A_check_of_the_quick_profile_ends_with_one_more_failed_task(
        Bug bug, string expected)
    {
        var plan = Only("stream-closed") with { Profile = Profile.Quick };

        var grade = await RunAsync(new(bug), plan);

        Assert.Equal(expected, NotPassed(grade));
        Assert.Empty(grade.Checks[0].Unverified);
    }

    [Fact]
    public async Task A_framework_that_never_replaces_a_failed_task_is_blamed_for_that_once()
    {
        var grade = await RunAsync(new(Bug.IgnoresFailed), Quick());

        Assert.Equal("task-failed lost", Problems(grade));
        Assert.Contains(JudgementText.CanLaunch, grade.Checks[1].Unverified);
    }

    [Theory]
    [InlineData(true, "scheduler-restart lost")]
    [InlineData(false, "scheduler-restart n/a")]
    public async Task The_quick_profile_restarts_only_a_framework_that_has_a_place_for_its_state(
        bool hasState, string expected)
    {
        var plan = Quick() with { HasStatePerMock = () => hasState, Jobs = 12 };

        Assert.Equal(expected, NotPassed(await RunAsync(new(Bug.ForgetsItsId), plan)));
    }

    [UnixTheory]
    [InlineData(Bug.None, "")]
    [InlineData(Bug.TearsDownAtSigterm, "down-sigterm dead")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_framework_must_keep_its_tasks_at_SIGTERM(Bug bug, string expected) =>
        Assert.Equal(expected, NotPassed(await RunAsync(new(bug), Only("down-sigterm"))));

    [Theory]
    [InlineData(Bug.None, "")]
    [InlineData(Bug.NeverReconciles, "twice-failover weak, down-failover weak")]
    public async Task A_check_with_a_failover_expects_what_the_plain_failover_expects(
        Bug bug, string expected)
    {
        var grade = await RunAsync(new(bug), Only("twice-failover", "down-failover"));

        Assert.Equal(expected, NotPassed(grade));
    }

    [Fact]
    public async Task The_wait_for_a_reconciliation_gives_a_slow_framework_no_more_time()
    {
        var plan = Only("master-down").Stating(new() { Timeout = TimeSpan.FromSeconds(40) });

        var grade = await RunAsync(new(Bug.NeverResubscribes), plan);

        Assert.Equal("master-down dead", NotPassed(grade));
        Assert.InRange(grade.Checks[0].Duration.TotalSeconds, 50, 80);
    }

    [Theory]
    [InlineData(10, "weak")]
    [InlineData(75, "pass")]
    public async Task A_framework_must_keep_a_stream_with_the_heartbeats_of_Mesos(
        int streamLife, string word)
    {
        var grade = await RunAsync(new() { StreamLife = streamLife }, Only("stream-quiet"));

        Assert.Equal(word, grade.Checks[0].Word);
    }

    [Fact]
    public async Task Grading_skips_crash_checks_for_a_framework_that_fails_a_plain_restart()
    {
        var grade = await RunAsync(
            new(Bug.ForgetsItsId), Only("scheduler-restart", "crash-accept", "down-failover"));

        Assert.Equal("scheduler-restart lost", Problems(grade));
        Assert.EndsWith("does not recover from scheduler-restart", grade.Checks[1].Sentence);
    }
}
