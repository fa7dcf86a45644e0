using MesosMock.Grading;
using MesosMock.Scenarios;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>How a framework is got to know, and what happens between the checks.</summary>
public sealed class GraderTests
{
    [Theory]
    [InlineData(Purpose.Service, 36, "a service: keeps 3 tasks running (work-0 ran again after")]
    [InlineData(Purpose.Queue, 36, "a service: keeps 3 tasks running (its work did not end")]
    [InlineData(Purpose.Batch, 33, "a batch job: finishes 6 tasks and exits with 0")]
    [InlineData(Purpose.OnDemand, 33, "a batch job: finishes 6 tasks and stays")]
    [InlineData(Purpose.Idle, 11, "idle: runs no task")]
    public async Task Each_kind_is_told_apart_and_passes_all_that_applies(
        Purpose purpose, int passed, string expected)
    {
        var grade = await RunAsync(new(Purpose: purpose));

        Assert.StartsWith($"flawed is {expected}", GradeText.Introduce(grade.Portrait));
        Assert.Equal(("", passed), (Trouble(grade), grade.Count(Verdict.Pass)));
    }

    [Fact]
    public async Task A_framework_that_is_never_steady_fails_peace_and_the_rest_is_unclear()
    {
        var grade = await RunAsync(new(Bug.NeverAcknowledges), Only("peace", "task-lost"));

        Assert.Equal(("peace wrong, task-lost unclear", 1), (Trouble(grade), grade.ExitCode));
        Assert.Contains("(ACK-MISSING)", grade.Checks[0].Sentence);
    }

    [Fact]
    public async Task Why_it_was_never_steady_is_told_even_without_the_check_peace()
    {
        var grade = await RunAsync(new(Bug.NeverAcknowledges), Only("task-lost"));

        Assert.Equal(4, grade.ExitCode);
        Assert.Contains(GradeText.Summary(grade), line => line.Contains("ACK-MISSING"));
    }

    [Fact]
    public async Task A_rule_that_is_broken_in_peace_spoils_no_other_check()
    {
        var grade = await RunAsync(new(Bug.ReusesTaskIds), Only("peace", "task-lost"));

        Assert.Equal("peace noisy", Trouble(grade));
        Assert.Equal((0, 1), (grade.ExitCode, (grade with { FailOn = Verdict.Weak }).ExitCode));
    }

    [Fact]
    public async Task A_level_that_is_not_reached_makes_all_unclear()
    {
        var grade = await RunAsync(
            new(), Only("task-lost") with { Kind = FrameworkKind.Service, Level = 5 });

        Assert.Equal("it was never steady: 3 tasks running, not 5", grade.Checks[0].Sentence);
    }

    [Fact]
    public async Task Another_framework_than_the_one_that_is_meant_does_not_count()
    {
        var grade = await RunAsync(new(), Only("peace") with { Framework = "other" });

        Assert.Equal(3, grade.ExitCode);
        Assert.Contains("only flawed has", GradeText.Introduce(grade.Portrait));
    }

    [Fact]
    public async Task After_a_failure_mock_and_framework_start_anew()
    {
        var grade = await RunAsync(
            new(Bug.IgnoresLost), Only("task-failed", "task-lost", "update-twice"));

        Assert.Equal(
            [null, null, "after task-lost had failed"], grade.Checks.Select(one => one.Restart));
    }

    [Fact]
    public async Task What_is_slow_after_other_checks_is_tried_again_from_a_fresh_start()
    {
        var grade = await RunAsync(
            new(Bug.RelaunchesLate),
            Only("stream-closed", "task-lost") with { Kind = FrameworkKind.Service });

        Assert.Equal("task-lost slow", Trouble(grade));
        Assert.StartsWith("to see whether task-lost is slow", grade.Checks[1].Restart);
    }

    [Theory]
    [InlineData(Bug.None, "", 34)]
    [InlineData(Bug.HoldsOffers, "offer-share wrong", 33)]
    [InlineData(Bug.DropsWorkWithoutOffers, "offer-drought lost, offer-share unclear, "
        + "call-ambiguous unclear, takeover unclear, id-removed unclear", 30)]
    public async Task A_framework_that_is_started_by_hand_goes_on_if_it_gets_well_again(
        Bug bug, string expected, int passed)
    {
        var grade = await RunAsync(new(bug) { IsByHand = true });

        Assert.Equal((expected, passed), (Trouble(grade), grade.Count(Verdict.Pass)));
    }

    [Fact]
    public void A_configuration_shapes_the_cluster_and_breaks_nothing()
    {
        using var file = new TemporaryFile("""
            [[agents]]
            count = 2
            resources = "cpus:8;mem:1024;gpus:1"
            [emulation.task_state]
            ratio_task_failed = 0.5
            [[fault]]
            fault = "update.duplicate"
            """);

        var loaded = GradeCluster.Load(file.Path, null);

        Assert.Empty(loaded.Problems.Concat(loaded.Warnings));
        var cluster = GradeCluster.Calm(loaded.Settings!.Server).Cluster;
        Assert.Equal(
            (2, 0, 0.0),
            (cluster.Agents.Single().Count, cluster.Faults.Count, cluster.TaskState.EndRatioSum));
        Assert.Equal(2, GradeCluster.WarnOfIgnored(loaded.Rows).Count());
    }
}
