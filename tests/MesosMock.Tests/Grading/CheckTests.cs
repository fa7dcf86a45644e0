using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>Each check of <c>grade</c> fails a framework with the matching bug, and passes one
/// without it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class CheckTests
{
    private static readonly Dictionary<Bug, string> OfServices = new()
    {
        [Bug.NeverResubscribes] = "stream-closed dead, stream-flaps dead, stream-silent dead, "
            + "stream-one-way dead, master-failover dead, master-learns dead, master-down dead, "
            + "master-redirects dead, id-removed dead",
        [Bug.RelaunchesWhenSubscribed] = "stream-closed twice, stream-flaps twice, "
            + "stream-silent twice, stream-one-way twice, master-failover twice, "
            + "master-learns twice, master-refuses twice, master-down twice, "
            + "master-redirects twice, scheduler-restart twice",
        [Bug.HasNoFailoverTimeout] = "stream-closed lost, stream-flaps lost, stream-silent lost, "
            + "stream-one-way lost, master-refuses lost",
        [Bug.NeverReconciles] = "master-failover weak, master-learns weak, master-down weak, "
            + "master-redirects weak",
        [Bug.QuitsAtThirdBreak] = "stream-flaps dead",
        [Bug.IgnoresHeartbeats] = "stream-silent dead",
        [Bug.QuitsAtForbidden] = "stream-one-way dead",
        [Bug.ReplacesWhatIsUnanswered] = "master-learns twice, master-redirects twice",
        [Bug.QuitsAtFifthRefusal] = "master-refuses dead",
        [Bug.ResubscribesWithoutPause] = "master-refuses weak",
        [Bug.ForgetsItsId] = "scheduler-restart lost",
        [Bug.FightsForItsId] = "takeover wrong",
        [Bug.DropsIdAtAnyError] = "takeover twice",
        [Bug.StaysWithRedirectTarget] = "master-redirects dead",
        [Bug.InsistsOnRemovedId] = "id-removed dead",
        [Bug.KeepsReplacedTasks] = "agent-returns twice, half-the-agents twice, kill-lost twice",
        [Bug.WaitsForUnreachable] = "agent-dies unclear, half-the-agents unclear",
        [Bug.IgnoresGoneByOperator] = "agent-gone lost, task-rare-ends lost",
        [Bug.IgnoresLossByRestart] =
            "agent-dies unclear, agent-restarts lost, agent-new-id lost",
        [Bug.StaysOnItsAgent] = "agent-dies unclear, agent-gone lost, agent-new-id lost, "
            + "agent-drained lost, agent-maintenance lost, kill-lost unclear",
        [Bug.IgnoresKilled] = "agent-drained lost, task-rare-ends lost",
        [Bug.RelaunchesWithoutPause] = "crash-loop noisy",
        [Bug.HammersOneAgent] = "agent-dies unclear, agent-gone lost, agent-new-id lost, "
            + "agent-drained lost, agent-maintenance lost, agent-black-hole weak, "
            + "crash-loop noisy, kill-lost unclear",
        [Bug.IgnoresFailed] = "task-failed lost",
        [Bug.GivesUpAtFailure] = "task-failed dead",
        [Bug.IgnoresLost] = "agent-new-id lost, agent-maintenance lost, task-lost lost",
        [Bug.HasNoLaunchTimeout] = "launch-lost lost",
        [Bug.KillsOnlyOnce] = "kill-lost twice",
        [Bug.CountsEachFailedUpdate] = "update-twice wrong",
        [Bug.IgnoresOldUpdates] = "update-lost lost",
        [Bug.NeedsOptionalFields] = "update-sparse dead",
        [Bug.CrashesAtUpdateAfterEnd] = "update-late dead",
        [Bug.OverflowsItsQueue] = "update-storm dead",
        [Bug.ChokesOnUnknown] = "unknown-event wrong",
        [Bug.ChokesOnSplitRecords] = "split-records wrong",
        [Bug.IgnoresDropped] = "task-rare-ends lost, offer-rescinded lost",
        [Bug.DropsWorkWithoutOffers] = "offer-drought lost",
        [Bug.IgnoresOfferSize] = "offer-small wrong",
        [Bug.HoldsOffers] = "offer-share wrong",
        [Bug.IgnoresRescind] = "agent-maintenance wrong, offer-share wrong, offer-held wrong",
        [Bug.RepeatsLaunchBlindly] = "call-ambiguous twice",
    };

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 20)];

    public static TheoryData<Bug> Bugs => [.. OfServices.Keys];

    [SampledTheory(0, VerdictCases = 2)]
    [MemberData(nameof(Bugs))]
    public async Task A_framework_bug_fails_the_expected_grading_checks_and_no_others(Bug bug)
    {
        var grade = await RunAsync(new(bug), Plain() with { Jobs = 8 });

        Assert.Equal(OfServices[bug], Problems(grade));
    }

    [SampledTheory(1)]
    [MemberData(nameof(Bugs))]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_framework_bug_fails_the_first_grading_check_that_is_meant_to_find_it(
        Bug bug)
    {
        var expected = OfServices[bug].Split(", ")[0];

        var grade = await RunAsync(new(bug), Only(expected.Split(' ')[0]));

        Assert.Equal(expected, NotPassed(grade));
    }

    [Fact]
    public void Every_plain_grading_check_has_a_seeded_bug_and_every_seeded_bug_is_tested()
    {
        var hit = OfServices.Values.SelectMany(text => text.Split(", "))
            .Select(one => one.Split(' ')[0]);

        // The grade checks that no bug in this table fails have their own tests.
        Assert.Equal(
            ["baseline", "stream-quiet", "task-finished", "executor-message"],
            Plain().Checks.Select(check => check.Id).Except(hit));
        Assert.Equal(
            [
                Bug.None, Bug.NeverAcknowledges, Bug.ReusesTaskIds, Bug.RelaunchesLate,
                Bug.NeverForgetsFailures, Bug.CrashesAtFinish, Bug.CrashesAtSecondEnd,
                Bug.ExitsSoonAfterItsStream, Bug.MovesToEmptyVolume, Bug.LeaksReservations,
                Bug.KillsTasksWhenSubscribed, Bug.DropsIdAtSilence, Bug.ExitsAfterItsReturn,
                Bug.CrashesAtUnknown, Bug.LeavesAfterReplacing, Bug.CrashesAtExecutorFailure,
                Bug.TearsDownAtSigterm, Bug.DropsFailedWork, Bug.ReplacesWithOtherApp,
            ],
            Enum.GetValues<Bug>().Except(OfServices.Keys)
                .Where(bug => bug < DeepBugTests.First));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task A_correct_service_passes_all_grading_checks_without_an_error_or_a_warning(
        int seed, bool isPartitionAware)
    {
        var grade = await RunAsync(new() { IsPartitionAware = isPartitionAware }, Full(seed));

        Assert.Equal(("", 0), (Problems(grade), grade.Outcome.ExitCode));
        Assert.Equal(
            [
                "offer-held", "crash-suppress", "crash-teardown", "operation-failed",
                "operation-unreachable", "operation-failover", "operation-gone", "executor-message",
            ],
            grade.Checks.Where(check => check.Verdict != Verdict.Pass)
                .Select(check => check.Check.Id));
        Assert.DoesNotContain(
            grade.Checks.SelectMany(check => check.Findings),
            one => isPartitionAware || one.Finding.Severity > Severity.Hint);
    }

    [Theory]
    [InlineData("")]
    [InlineData("a, b) \"{task}\" 😀")]
    public async Task Grading_checks_work_with_any_framework_name_and_task_names(string name)
    {
        var grade = await RunAsync(new() { Name = name, TaskName = name }, Plain());

        Assert.Equal(("", 42), (Problems(grade), grade.Count(Verdict.Pass)));
    }

    [SampledTheory(0, VerdictCases = 4)]
    [MemberData(nameof(Seeds))]
    public async Task A_correct_service_passes_quick_grading_with_any_seed(int seed)
    {
        var grade = await RunAsync(new(), Quick(seed));

        Assert.Equal(12, grade.Count(Verdict.Pass));
    }

    [Theory]
    [InlineData(Bug.RelaunchesWhenSubscribed, "stream-closed", "twice", "work-2 finished twice")]
    [InlineData(Bug.IgnoresLost, "task-lost", "lost", "work-0 did not finish")]
    [InlineData(Bug.DropsWorkWithoutOffers, "offer-drought", "lost", "did not finish")]
    [InlineData(Bug.NeedsOptionalFields, "update-sparse", "dead", "exited with code 1")]
    [InlineData(Bug.GivesUpAtFailure, "task-failed", "pass", "gave up or crashed, with exit")]
    [InlineData(Bug.None, "scheduler-restart", "pass", "its work was done")]
    [InlineData(Bug.KeepsReplacedTasks, "agent-returns", "pass", "finished twice, which is")]
    [InlineData(Bug.ForgetsItsId, "scheduler-restart", "twice", "finished twice")]
    [InlineData(Bug.ForgetsItsId, "crash-accept", "n/a", "recover from scheduler-restart")]
    [InlineData(Bug.GivesUpAtFailure, "update-twice", "n/a", "does not recover from task-failed")]
    [InlineData(Bug.IgnoresFailed, "task-failed", "lost", "work-0 did not finish")]
    [InlineData(Bug.HasNoFailoverTimeout, "stream-closed", "noisy", "SUB-NO-FAILOVER")]
    public async Task Grading_judges_a_batch_job_by_which_tasks_finished_and_how_often(
        Bug bug, string id, string word, string sentence)
    {
        var check = (await RunAsync(new(bug, Purpose.Batch), Only(id))).Checks.Single();

        Assert.Equal(word, check.Word);
        Assert.Contains(sentence, check.Sentence);
    }

    [Theory]
    [InlineData(Bug.GivesUpAtFailure, true)]
    [InlineData(Bug.None, false)]
    public async Task A_grade_report_quotes_batch_job_output_only_if_the_job_may_have_crashed(
        Bug bug, bool isQuoted)
    {
        var plan = Only("task-failed");
        var grade = await RunAsync(new(bug, Purpose.Batch), plan);
        var check = grade.Checks.Single();
        var played = check.Played! with { Output = ["started", "TypeError"] }; // it was played
        var file = new CheckFile(check.Check, grade.Facts, plan);

        var judged = CheckResults.Of(check.Check, file, grade.Facts, played);

        Assert.Equal(Verdict.Pass, judged.Verdict);
        Assert.Equal(isQuoted, judged.Sentence.Contains("it wrote last: TypeError"));
    }

    [Theory]
    [InlineData(Bug.IgnoresGoneByOperator, "agent-gone", "work-0 did not run again: 2 tasks "
        + "running, not 3; waited for 2m; meanwhile 5 OFFERS, 0 ACCEPT, 0 REVIVE, 0 RECONCILE")]
    [InlineData(Bug.WaitsForUnreachable, "agent-returns",
        "it waited for the agent and replaced nothing")]
    [InlineData(Bug.ResubscribesWithoutPause, "master-refuses",
        "its pauses do not grow: 6 tries in the last 10 s")]
    [InlineData(Bug.None, "master-failover", "subscribed again 7.8 s after the failure began")]
    [InlineData(Bug.WaitsForUnreachable, "kill-lost",
        "it did not replace the unreachable task in 2m; --timeout allows more")]
    [InlineData(Bug.ExitsSoonAfterItsStream, "stream-closed", "the process has exited with code 1")]
    [InlineData(Bug.ForgetsItsId, "scheduler-restart",
        "flawed came back with a new id, and left its tasks behind")]
    [InlineData(Bug.RelaunchesLate, "task-lost",
        "recovered 41.0 s after the failure; the limit for a pass is 30s")]
    public async Task The_verdict_of_a_grading_check_says_what_happened(
        Bug bug, string id, string expected)
    {
        var grade = await RunAsync(new(bug), Only(id).As(FrameworkKind.Service));

        Assert.Equal(expected, grade.Checks.Single().Sentence);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_printed_definitions_of_the_grading_checks_match_the_golden_file()
    {
        var plan = new GradePlan(GradeCluster.Load(null, null).Settings!.Server, []);

        var texts = CheckCatalogue.All.Select(check =>
            new CheckFile(check, FrameworkFacts.Typical, plan).Show().Split("\n\n")[0] + "\n");

        Golden.Verify("grade-show.txt", string.Concat(texts.Select(text => $"{text}\n")));
    }

    [Fact]
    public void Full_grading_skips_a_merged_check_and_runs_the_check_it_was_merged_into()
    {
        var full = Full().Checks;

        foreach (var (merged, other) in CheckCatalogue.MergedInto)
        {
            Assert.DoesNotContain(CheckCatalogue.Find(merged), full);
            Assert.Contains(CheckCatalogue.Find(other), full);
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Each_embedded_grading_check_file_is_in_the_check_catalogue() => Assert.Equal(
        typeof(Check).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith("Checks/", StringComparison.Ordinal))
            .SelectMany(name => CheckReader.Read(Path.GetFileNameWithoutExtension(name)))
            .Select(check => check.Id).Order(),
        CheckCatalogue.All.Select(check => check.Id).Order());

    [Fact]
    public void Each_grading_check_can_be_printed_as_a_valid_scenario_file()
    {
        foreach (var check in CheckCatalogue.All)
        {
            var text = new CheckFile(check, FrameworkFacts.Typical, Full()).Show();

            var loaded = ScenarioReader.Read(check.Id, text, ScenarioOverrides.None);

            Assert.Empty(loaded.Problems.Concat(loaded.Warnings));
            Assert.Equal(4, loaded.Scenario!.Server.Cluster.Agents.Sum(group => group.Count));
        }
    }

    [Theory]
    [InlineData(Bug.None, "pass")]
    [InlineData(Bug.KeepsReplacedTasks, "fail")]
    public async Task The_printed_definition_of_a_grading_check_runs_as_a_scenario(
        Bug bug, string expected)
    {
        var plan = Only("agent-returns");
        var text = new CheckFile(plan.Checks[0], FrameworkFacts.Typical, plan).Show();
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario!;

        var result = await new SimulatedRunner(scenario.Server, new(bug))
            .PlayAsync(scenario, CancellationToken.None);

        Assert.Equal(expected, ScenarioResult.WordOf(result.Verdict));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_manual_lists_the_plain_grading_checks_of_the_check_catalogue()
    {
        var rows = Plain().Checks.Select(check =>
            $"| `{check.Id}` | {TextTypes.WordOf(check.Profile)} | {check.Description} |\n");

        Golden.VerifyPart(
            "docs/reference/catalogues/CHECKS.md",
            "checks",
            $"| check | from profile | what happens |\n|---|---|---|\n{string.Concat(rows)}");
    }
}
