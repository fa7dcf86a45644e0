namespace MesosMock.Tests.Grading;

/// <summary>If the user defines the framework's health, <c>grade</c> starts its checks while it
/// still observes the framework without faults.</summary>
public sealed class EarlyCheckTests
{
    private static GradePlan Stated =>
        SimulatedGrade.Quick().Stating(new() { Replicas = 3 }) with { Jobs = 12 };

    [Fact]
    public async Task Each_grading_check_runs_once_in_parallel_with_a_full_length_baseline_check()
    {
        var listener = new SimulatedGrade(new(), Stated);

        var grade = await new Grader(Stated, listener.StartAsync, listener, default).RunAsync();

        Assert.Equal("", SimulatedGrade.NotPassed(grade));
        Assert.Equal(Stated.Checks.Count, listener.Events.IndexOf("learned"));
        Assert.Equal("learned", listener.Events[^1]);
        Assert.InRange(grade.Checks[0].Duration.TotalSeconds, 30, 35);
    }

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData(nameof(Bug.IgnoresFailed))]
    [InlineData(nameof(Bug.KeepsReplacedTasks))]
    [InlineData(nameof(Bug.HasNoFailoverTimeout))]
    [InlineData(nameof(Bug.ChokesOnSplitRecords))]
    public async Task A_framework_bug_gets_the_same_verdicts_from_parallel_and_serial_grading(
        string bug)
    {
        var traits = new FrameworkTraits(Enum.Parse<Bug>(bug));

        var early = await SimulatedGrade.RunAsync(traits, Stated);
        var serial = await SimulatedGrade.RunAsync(traits, Stated with { Jobs = 1 });

        Assert.NotEqual("", SimulatedGrade.Problems(serial));
        Assert.Equal(SimulatedGrade.NotPassed(serial), SimulatedGrade.NotPassed(early));
    }

    [Fact]
    public async Task A_fixed_port_framework_passes_when_checks_start_during_the_baseline_check()
    {
        var grade = await SimulatedGrade.RunAsync(new() { HasFixedPort = true }, Stated);

        Assert.Equal("", SimulatedGrade.NotPassed(grade));
    }

    [SampledTheory(1)]
    [InlineData("stream-closed", "alone")]
    [InlineData("split-records", "alone")]
    [InlineData(null, "beside others")]
    public async Task After_a_port_conflict_grading_observes_the_framework_again_on_its_own(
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
    public async Task Configured_health_criteria_shorten_no_grading_check_and_change_no_verdict()
    {
        var plan = SimulatedGrade.Plain() with { Profile = Profile.Standard, Jobs = 50 };

        var learned = await SimulatedGrade.RunAsync(new(), plan);
        var stated = await SimulatedGrade.RunAsync(new(), plan.Stating(Stated.Design));

        // A check's duration may differ slightly between the two grades, since heartbeats and
        // offers come at different moments.
        Assert.All(learned.Checks.Zip(stated.Checks).Skip(1), pair => Assert.True(
            pair.First.Duration - pair.Second.Duration < TimeSpan.FromSeconds(3),
            $"{pair.First.Check.Id}: {pair.First.Duration}, {pair.Second.Duration}"));
        Assert.Equal(SimulatedGrade.NotPassed(learned), SimulatedGrade.NotPassed(stated));
    }
}
