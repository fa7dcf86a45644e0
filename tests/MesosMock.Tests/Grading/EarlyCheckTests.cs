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
    [Trait(Tier.Name, Tier.Verdicts)]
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

    [Theory]
    [InlineData("stream-closed", "alone")]
    [InlineData("split-records", "alone")]
    [InlineData(null, "beside others")]
    public async Task It_is_observed_again_after_an_early_or_a_late_conflict(
        string? conflictAt, string expected)
    {
        var plan = Stated with { Jobs = 3 };
        var beside = new SimulatedGrade(new() { Name = "beside others" }, plan);
        var alone = new SimulatedGrade(new() { Name = "alone" }, plan);
        var blocked = new SimulatedGrade(new() { HasFixedPort = true }, plan);

        var grade = await new Grader(plan, StartAsync, blocked, default).RunAsync();

        Assert.Equal((expected, ""), (grade.Name, SimulatedGrade.NotPassed(grade)));

        Task<IScenarioRunner> StartAsync(
            MasterServerOptions options, string name, CancellationToken token)
        {
            var usual = beside.Events is [] ? beside : alone;
            return (name == conflictAt ? blocked : usual).StartAsync(options, name, token);
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task Stated_health_cuts_no_failure_short()
    {
        var plan = SimulatedGrade.Plain() with { Profile = Profile.Standard, Jobs = 50 };

        var learned = await SimulatedGrade.RunAsync(new(), plan);
        var stated = await SimulatedGrade.RunAsync(new(), plan.Stating(Stated.Design));

        // Heartbeats and offers come at other moments of a check.
        Assert.All(learned.Checks.Zip(stated.Checks).Skip(1), pair => Assert.True(
            pair.First.Duration - pair.Second.Duration < TimeSpan.FromSeconds(3),
            $"{pair.First.Check.Id}: {pair.First.Duration}, {pair.Second.Duration}"));
        Assert.Equal(SimulatedGrade.NotPassed(learned), SimulatedGrade.NotPassed(stated));
    }
}
