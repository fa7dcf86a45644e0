namespace MesosMock.Tests.Grading;

public sealed class GradeProgressTests : IDisposable
{
    private readonly StringWriter _output = new() { NewLine = "\n" };
    private readonly FakeTimeProvider _time = new();
    private readonly GradePlan _plan = SimulatedGrade.Only("agent-returns", "half-the-agents");

    /// <inheritdoc/>
    public void Dispose() => _output.Dispose();

    [Fact]
    public void One_job_is_told_how_to_be_faster()
    {
        using var progress = new GradeProgress(_plan, _output, isTerminal: false, _time);

        progress.OnProbed(FrameworkFacts.Typical);

        Assert.Contains("2 checks will take about 2 min, or 50 s with --jobs 2", $"{_output}");
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 31)]
    public void What_runs_and_the_time_left_are_shown(bool isTerminal, int seconds)
    {
        using var progress = new GradeProgress(_plan, _output, isTerminal, _time);

        progress.OnBegin(_plan.Checks[0]);
        _time.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Matches("0 of 2 done, about .* left; running: agent-returns", $"{_output}");
        Assert.Equal(isTerminal, $"{_output}".Contains('\r'));
    }
}
