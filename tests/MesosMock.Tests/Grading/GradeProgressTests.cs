namespace MesosMock.Tests.Grading;

public sealed class GradeProgressTests : IDisposable
{
    private readonly StringWriter _output = new() { NewLine = "\n" };
    private readonly FakeTimeProvider _time = new();
    private readonly GradePlan _plan = SimulatedGrade.Only("agent-returns", "half-the-agents");

    /// <inheritdoc/>
    public void Dispose() => _output.Dispose();

    [Theory]
    [InlineData(1, false, "12 checks will take about 6 min, or 90 s with --jobs 12 if the")]
    [InlineData(2, false, "12 checks will take about 3 min, or 90 s with --jobs 12\n")]
    [InlineData(12, false, "12 checks will take about 90 s\n")]
    [InlineData(1, true, "12 checks will take about 6 min\n")]
    public void Grade_prints_its_estimated_duration_before_it_starts(
        int jobs, bool isByHand, string expected)
    {
        var plan = SimulatedGrade.Quick() with { Jobs = jobs, IsByHand = isByHand };
        using var progress = new GradeProgress(plan, _output, isTerminal: false, _time);

        progress.OnStart();

        Assert.StartsWith(expected, $"{_output}");
    }

    [Fact]
    public void The_estimated_duration_of_a_grade_includes_prerequisite_checks()
    {
        var plan = SimulatedGrade.Only("pending-kill-failover");
        using var progress = new GradeProgress(plan, _output, isTerminal: false, _time);

        progress.OnStart();

        Assert.StartsWith("1 check will take about 3 min, or 2 min with", $"{_output}");
    }

    [Fact]
    public void The_estimate_for_a_queue_includes_the_steps_that_only_a_queue_gets()
    {
        var plan = SimulatedGrade.Only("pending-kill-failover");
        var design = plan.Design with { Kind = FrameworkKind.Queue };
        plan = plan with { Server = ScenarioReader.WithDesign(plan.Server, design) };
        using var progress = new GradeProgress(plan, _output, isTerminal: false, _time);

        progress.OnStart();

        Assert.StartsWith("1 check will take about 4 min", $"{_output}");
    }

    [Fact]
    public void Grade_shows_progress_and_a_new_estimate_while_it_observes_a_long_batch_job()
    {
        using var progress = new GradeProgress(_plan, _output, isTerminal: false, _time);

        progress.OnObserving("run 1 of its whole work", jobTime: TimeSpan.Zero);
        _time.Advance(TimeSpan.FromSeconds(40));
        progress.OnObserving("run 2 of its whole work", TimeSpan.FromMinutes(2));

        Assert.Matches(@"run 1 of its whole work: \d+ s so far", $"{_output}");
        Assert.Contains("its work takes 2 min, so the rest will take about 8 min", $"{_output}");
    }

    [Fact]
    public void Grade_prints_a_new_time_estimate_for_a_long_batch_job()
    {
        using var progress = new GradeProgress(_plan, _output, isTerminal: false, _time);

        progress.OnLearned(FrameworkFacts.Typical with { JobTime = TimeSpan.FromMinutes(2) });

        Assert.Contains("the checks that apply to it will take about 6 min", $"{_output}");
    }

    [Fact]
    public void Grade_shows_no_time_estimate_while_a_check_is_overdue()
    {
        var plan = SimulatedGrade.Only("task-failed");
        using var progress = new GradeProgress(plan, _output, isTerminal: false, _time);

        progress.OnBegin(plan.Checks[0]);
        _time.Advance(TimeSpan.FromSeconds(70));

        Assert.EndsWith("done, taking longer than usual; running: task-failed\n", $"{_output}");
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 31)]
    public void Grade_progress_shows_the_running_checks_and_the_time_left(
        bool isTerminal, int seconds)
    {
        using var progress = new GradeProgress(_plan, _output, isTerminal, _time);

        progress.OnBegin(_plan.Checks[0]);
        _time.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Matches("0 of 2 done, about .* left; running: agent-returns", $"{_output}");
        Assert.Equal(isTerminal, $"{_output}".Contains('\r'));
    }

    [Fact]
    public void Grade_shows_no_time_estimate_while_it_repeats_a_failed_check()
    {
        var plan = SimulatedGrade.Only("task-failed");
        using var progress = new GradeProgress(plan, _output, isTerminal: true, _time);
        progress.OnResult(new(plan.Checks[0], new(Verdict.Fail), ""));

        progress.OnBegin(plan.Checks[0]);

        Assert.EndsWith("1 of 1 done; running: task-failed", $"{_output}");
    }
}
