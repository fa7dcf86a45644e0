using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A failure that meets a rolling upgrade.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class UpgradeTests
{
    private const string Short = "timeout = '30s'";
    private const string Upgrades = "apps.shop.versions = 'rolling'";
    private const string Restarts = "replicas = 3\nreplaces_healthy_tasks = true";
    private const string FailOld = "tasks force task:{task} FAILED";
    private const string FailNew = "tasks force task:{newest} FAILED";
    private const string Kill = "agents kill task:{task} --detect 1s";

    public static TheoryData<string, string, int, int> Moments
    {
        get
        {
            string[] failures =
                [FailNew, FailOld, Kill, "master failover --gap 2s", "frameworks disconnect all"];
            var rows = new TheoryData<string, string, int, int>();
            foreach (var marking in new[] { "command", "label", "command and counter" })
            {
                foreach (var failure in failures)
                {
                    foreach (var second in new[] { 21, 23, 26, 29, 34 })
                    {
                        rows.Add(marking, failure, second, 0);
                        rows.Add(marking, failure, second, 1);
                    }
                }
            }

            return rows;
        }
    }

    [SampledTheory(2, VerdictCases = 40)]
    [MemberData(nameof(Moments))]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_correct_upgrade_passes_whenever_the_failure_comes(
        string marking, string failure, int second, int extra)
    {
        var design = new RollingDesign(RollingBug.None, 20) { Marking = marking, Extra = extra };

        var story = Act(design.Start(second), failure);

        Assert.True(story.Verdict == Verdict.Pass, story.End);
    }

    [Theory]
    [InlineData(1, "replaces_healthy_tasks = true", "Pass")]
    [InlineData(1, "", "Unclear")]
    [InlineData(0, "replaces_healthy_tasks = true", "Pass")]
    [InlineData(0, "", "Unclear")]
    [InlineData(1, "replaces_healthy_tasks = false", "Fail")]
    public void An_upgrade_that_begins_right_after_a_failover_needs_a_statement(
        int extra, string statement, string expected)
    {
        var run = new RollingDesign(RollingBug.None, 20) { Extra = extra }.Start(19, statement);

        var story = Act(run, "master failover --gap 2s");

        var namesKey = story.End.Contains("apps.shop.versions = \"rolling\"");
        Assert.Equal((expected, expected == "Unclear"), ($"{story.Verdict}", namesKey));
    }

    [Theory]
    [InlineData(RollingBug.None, 3, "Pass recovered.*3 of 3 running")]
    [InlineData(RollingBug.None, 1, "Pass recovered.*1 of 1 running")]
    [InlineData(RollingBug.None, 12, "Pass recovered.*12 of 12 running")]
    [InlineData(RollingBug.StopsLaunchingAtFailure, 3, "Unclear .*is unfinished")]
    [InlineData(RollingBug.WantsOneLessAtFailure, 3, "Unclear .*runs 2 of 3 tasks")]
    public void The_extra_task_is_not_missing_once_the_upgrade_is_complete(
        RollingBug bug, int replicas, string expected)
    {
        var run = new RollingDesign(bug, 20) { Replicas = replicas }.Start(23, Short);

        var story = Act(run, FailNew);

        Assert.Matches(expected, $"{story.Verdict} {story.End}");
    }

    [Theory]
    [InlineData(RollingBug.None, "", "Pass recovered.*3 of 3 running")]
    [InlineData(RollingBug.None, "replicas = 3", "Pass recovered")]
    [InlineData(RollingBug.WaitsForKillOfUnreachable, "", "Fail .*upgrade of shop is unfinished")]
    [InlineData(RollingBug.WaitsForKillOfUnreachable, "replicas = 3", "Fail .*4 tasks running")]
    public void An_upgrade_that_hangs_after_an_early_failure_does_not_pass(
        RollingBug bug, string statement, string expected)
    {
        var run = new RollingDesign(bug, 11).Start(8, $"{Short}\n{Upgrades}\n{statement}");

        var story = Act(run, Kill);

        Assert.Matches(expected, $"{story.Verdict} {story.End}");
    }

    [Theory]
    [InlineData("nothing", RollingBug.None, "", "Unclear .*killed a healthy task")]
    [InlineData("port", RollingBug.None, "", "Unclear .*killed a healthy task")]
    [InlineData("nothing", RollingBug.None, Restarts, "Pass")]
    [InlineData("nothing", RollingBug.StopsLaunchingAtFailure, "", "Fail")]
    [InlineData("nothing", RollingBug.WantsOneLessAtFailure, "", "Unclear .*killed a healthy task")]
    [InlineData("nothing", RollingBug.WantsOneLessAtFailure, Restarts, "Fail")]
    public void A_rolling_restart_without_versions_is_unclear_unless_it_is_stated(
        string marking, RollingBug bug, string statement, string expected)
    {
        var run = new RollingDesign(bug, 20) { Marking = marking }.Start(23, statement);

        var story = Act(run, FailNew);

        Assert.Matches(expected, $"{story.Verdict} {story.End}");
    }

    [Theory]
    [InlineData(RollingBug.None, "Pass")]
    [InlineData(RollingBug.WantsOneLessAtFailure, "Fail")]
    public void An_upgrade_that_has_added_a_replica_must_keep_it(RollingBug bug, string expected)
    {
        var run = new RollingDesign(bug, 20) { Growth = 1 }.Start(44);
        Assert.Equal(4, run.Cluster.View.Frameworks[0].Tasks.Count);

        Assert.Equal(expected, $"{Act(run, FailNew).Verdict}");
    }

    [Theory]
    [InlineData("replicas = 3", "Pass")]
    [InlineData("replaces_healthy_tasks = false", "Fail")]
    public void An_upgrade_explains_the_kills_after_a_failover_unless_the_user_denies_it(
        string statement, string expected)
    {
        var run = new RollingDesign(RollingBug.None, 20).Start(23, statement);

        Assert.Equal(expected, $"{Act(run, "master failover --gap 2s").Verdict}");
    }

    [Theory]
    [InlineData(RollingBug.None, "Pass")]
    [InlineData(RollingBug.StopsKillingAtFailure, "Unclear the upgrade of shop is unfinished")]
    public void An_upgrade_that_stops_with_the_right_number_of_tasks_does_not_pass(
        RollingBug bug, string expected)
    {
        var design = new RollingDesign(bug, 20) { Marking = "command and letter", Extra = 0 };

        var story = Act(design.Start(24), FailNew);

        Assert.Matches(expected, $"{story.Verdict} {story.End}");
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 0)]
    [InlineData(2, 2)]
    [InlineData(8, 3)]
    public void An_upgrade_passes_with_any_number_of_extra_tasks(int replicas, int extra)
    {
        var design = new RollingDesign(RollingBug.None, 20) { Replicas = replicas, Extra = extra };

        var story = design.Start(21).Act("frameworks disconnect all", 200);

        Assert.True(story.Verdict == Verdict.Pass, story.End);
    }

    [Theory]
    [InlineData(RollingBug.None, 1, "Pass")]
    [InlineData(RollingBug.None, 2, "Pass")]
    [InlineData(RollingBug.None, 5, "Pass")]
    [InlineData(RollingBug.KillsOldestAtFailure, 2, "Unclear")]
    [InlineData(RollingBug.KillsOldestAtFailure, 5, "Unclear")]
    public void A_command_that_differs_at_each_launch_is_no_upgrade(
        RollingBug bug, int replicas, string expected)
    {
        var run = new RollingDesign(bug) { Marking = "port", Replicas = replicas }.Start(23);

        Assert.Equal(expected, $"{Act(run, FailNew).Verdict}");
    }

    [Theory]
    [InlineData(RollingBug.None, "Pass")]
    [InlineData(RollingBug.WaitsForKillOfUnreachable, "Fail")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_test_judges_an_upgrade_that_begins_during_its_recovery(
        RollingBug bug, string expected)
    {
        var run = new RollingDesign(bug, 28).Start(20, Upgrades);

        var test = run.ExpectRecovery(60, "agents kill agent({agent}) --detect 1s");

        Assert.Equal(expected, $"{test.Verdict}");
    }

    private static ActionStory Act(HandRun run, string failure)
    {
        var newest = run.Cluster.View.Frameworks[0].Tasks[^1].Id.Value;
        return run.Act(failure.Replace("{newest}", newest), 200);
    }
}
