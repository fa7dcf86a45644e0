using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>Tests <c>grade</c> on frameworks whose state it cannot reset, since they use neither
/// <c>{state_dir}</c> nor <c>--reset</c>.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class OutsideStateTests
{
    [Fact]
    public async Task A_database_framework_with_its_own_state_file_passes_the_quick_grade()
    {
        var traits = new FrameworkTraits { Design = Design.Database, SharedStore = new() };

        var grade = await GradeAsync(traits, Quick());

        Assert.Equal("master-redirects n/a, scheduler-restart n/a", NotPassed(grade));
    }

    [Theory]
    [InlineData(Design.Task, "task-lost lost")]
    [InlineData(Design.Database, "task-lost lost, update-twice unclear")]
    public async Task With_external_framework_state_a_bug_fails_only_its_own_grade_check(
        Design design, string expected)
    {
        var traits = new FrameworkTraits(Bug.IgnoresLost) { Design = design, SharedStore = new() };

        var grade = await GradeAsync(traits, Only("task-failed", "task-lost", "update-twice"));

        Assert.Equal(expected, NotPassed(grade));
    }

    [Fact]
    public async Task A_stateless_service_passes_although_grade_restarts_it_to_detect_state()
    {
        var grade = await GradeAsync(new(Bug.ForgetsItsId), Only("baseline", "task-lost"));

        Assert.Equal("", NotPassed(grade));
        Assert.Empty(grade.LateFindings);
    }

    [Theory]
    [InlineData(Bug.None, 1, "")]
    [InlineData(Bug.None, 3, "")]
    [InlineData(Bug.IgnoresLost, 1, "task-lost lost")]
    [InlineData(Bug.IgnoresLost, 3, "task-lost lost")]
    public async Task A_batch_job_that_resumes_work_saved_before_grading_is_not_penalised(
        Bug bug, int jobs, string expected)
    {
        var traits = new FrameworkTraits(bug, Purpose.Batch) { Checkpoint = ["work-0"] };
        var plan = Only("task-failed", "task-lost", "update-twice");

        var grade = await GradeAsync(traits, plan.As(FrameworkKind.Batch) with { Jobs = jobs });

        Assert.Equal(expected, NotPassed(grade));
        Assert.Equal(jobs > 1, grade.Facts.SharesCheckpoint);
    }

    [Fact]
    public async Task Grade_runs_checks_in_parallel_for_a_batch_job_without_a_checkpoint()
    {
        var plan = Only("task-failed").As(FrameworkKind.Batch) with { Jobs = 3 };

        var grade = await GradeAsync(new(Purpose: Purpose.Batch), plan);

        Assert.Equal("", NotPassed(grade));
        Assert.False(grade.Facts.SharesCheckpoint);
    }

    private static Task<GradeResult> GradeAsync(FrameworkTraits traits, GradePlan plan) =>
        RunAsync(traits, plan with { HasStatePerMock = () => false });
}
