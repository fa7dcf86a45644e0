using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>Tests that a story's replay expects as many long-running tasks as the original story
/// saw.</summary>
public sealed class QuickStartTests
{
    private const string Drop = "tasks force task({task}) DROPPED";

    [Theory]
    [InlineData(25, false)]
    [InlineData(8, true)]
    public void The_expected_replica_count_is_the_one_seen_before_the_first_task_loss(
        int seconds, bool mayGrow)
    {
        var run = new HandRun(new FrameworkTraits(Bug.IgnoresDropped), seconds: seconds);
        var watch = run.Cluster.Simulator.Observers.Scheduler;
        watch.Update(SchedulerConsoleTests.Running);

        run.Act(Drop, 200);
        run.Act(Drop, 1);

        Assert.Equal(new SeenReplicas(3, mayGrow), watch.Replicas);
    }

    [Theory]
    [InlineData(Bug.None, 0, "Pass")]
    [InlineData(Bug.None, 7, "Pass")]
    [InlineData(Bug.IgnoresDropped, 0, "Fail")]
    [InlineData(Bug.IgnoresDropped, 7, "Fail")]
    public async Task A_known_replica_count_skips_the_learning_phase_with_the_same_verdict(
        Bug bug, int ramp, string expected)
    {
        var traits = new FrameworkTraits(bug) { Ramp = ramp };

        var (learned, _) = await PlayAsync(traits, seen: null);
        var (quick, isDoubtful) = await PlayAsync(traits, new(Count: 3, MayGrow: true));

        Assert.Equal((expected, expected), ($"{learned.Verdict}", $"{quick.Verdict}"));
        Assert.False(isDoubtful);
        Assert.Equal(Steadiness.LearningTime, learned.Steps[0].Duration - quick.Steps[0].Duration);
    }

    [Theory]
    [InlineData(Bug.None, null)]
    [InlineData(Bug.None, "web")]
    [InlineData(Bug.IgnoresDropped, null)]
    [InlineData(Bug.IgnoresDropped, "web")]
    public async Task With_a_wrong_cached_replica_count_a_verdict_is_right_or_marked_doubtful(
        Bug bug, string? taskName)
    {
        var right = bug == Bug.None ? Verdict.Pass : Verdict.Fail;
        var doubts = 0;
        foreach (var ramp in new[] { 1, 3, 7 })
        {
            foreach (var count in new[] { 1, 2, 4 })
            {
                var traits = new FrameworkTraits(bug) { Ramp = ramp, TaskName = taskName };

                var (result, isDoubtful) = await PlayAsync(traits, new(count, MayGrow: true));

                Assert.True(isDoubtful || result.Verdict == right, $"{count} with ramp {ramp}");
                doubts += isDoubtful ? 1 : 0;
            }
        }

        Assert.NotEqual(0, doubts);
    }

    [Fact]
    public void A_known_replica_count_does_not_shorten_a_scenario_that_tests_startup() =>
        Assert.Null(QuickStart.For(Read("{ expect = 'steady' }"), new(Count: 3, MayGrow: false)));

    private static Scenario Read(string steps) => Assert.IsType<Scenario>(
        ScenarioReader.Read("a.toml", $"step = [{steps}]", ScenarioOverrides.None).Scenario);

    private static async Task<(ScenarioResult Result, bool IsDoubtful)> PlayAsync(
        FrameworkTraits traits, SeenReplicas? seen)
    {
        var scenario = Read(
            $$"""{ wait = 'steady', within = '1m' }, { do = '{{Drop}}' }, { expect = 'steady' }""");
        var quick = QuickStart.For(scenario, seen);
        var result = await new SimulatedRunner(scenario.Server, traits)
            .PlayAsync(quick?.Apply(scenario) ?? scenario, CancellationToken.None);
        return (result, quick?.IsDoubtful(result) == true);
    }
}
