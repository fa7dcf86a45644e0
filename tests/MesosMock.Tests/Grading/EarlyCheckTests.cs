namespace MesosMock.Tests.Grading;

/// <summary>With stated health, checks play while the baseline is still observed.</summary>
public sealed class EarlyCheckTests
{
    private static GradePlan Stated =>
        SimulatedGrade.Quick().Stating(new() { Replicas = 3 }) with { Jobs = 11 };

    [Fact]
    public async Task Each_check_plays_once_during_a_baseline_of_the_full_length()
    {
        var listener = new SimulatedGrade(new(), Stated);

        var grade = await new Grader(Stated, listener.StartAsync, listener, default).RunAsync();

        Assert.Equal("", SimulatedGrade.NotPassed(grade));
        Assert.Equal(Stated.Checks.Count, listener.Events.IndexOf("learned"));
        Assert.Equal("learned", listener.Events[^1]);
        Assert.InRange(grade.Checks[0].Duration.TotalSeconds, 30, 35);
    }

    [Theory]
    [InlineData(nameof(Bug.IgnoresFailed))]
    [InlineData(nameof(Bug.KeepsReplacedTasks))]
    [InlineData(nameof(Bug.HasNoFailoverTimeout))]
    [InlineData(nameof(Bug.CrashesAtUnknown))]
    public async Task A_bug_gets_the_verdicts_of_checks_that_play_one_by_one(string bug)
    {
        var traits = new FrameworkTraits(Enum.Parse<Bug>(bug));

        var early = await SimulatedGrade.RunAsync(traits, Stated);
        var serial = await SimulatedGrade.RunAsync(traits, Stated with { Jobs = 1 });

        Assert.NotEqual("", SimulatedGrade.Problems(serial));
        Assert.Equal(SimulatedGrade.NotPassed(serial), SimulatedGrade.NotPassed(early));
    }

    [Fact]
    public async Task A_framework_with_a_fixed_port_still_passes()
    {
        var grade = await SimulatedGrade.RunAsync(new() { HasFixedPort = true }, Stated);

        Assert.Equal("", SimulatedGrade.NotPassed(grade));
    }
}
