using MesosMock.Scenarios.Exploring;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

public sealed class ExploreTests
{
    private static readonly GradePlan Plan = Full() with { Jobs = 16 };

    [Fact]
    public async Task A_correct_service_has_no_finding_and_meets_every_trouble()
    {
        var result = await ExploreAsync(new(), minutes: 2, Plan);

        Assert.Empty(result.Findings);
        Assert.Empty(result.Unreached);
        Assert.Equal(0, result.ExitCode);
    }

    [Fact]
    public async Task Failures_with_one_cause_are_one_finding_with_a_short_file_that_repeats()
    {
        var traits = new FrameworkTraits(Bug.CrashesAtEndOfUnknownTask);

        var result = await ExploreAsync(traits, minutes: 1, Plan);

        var finding = Assert.Single(result.Findings);
        Assert.StartsWith("crash-", $"{finding.Burst}");
        Assert.Equal((1, 3, 1), (finding.Burst.Parts.Count, finding.Failures, result.ExitCode));
        Assert.True(finding.Bursts > 1);
        var loaded = ScenarioReader.Read("a.toml", finding.Text, ScenarioOverrides.None);
        Assert.Empty(loaded.Problems.Concat(loaded.Warnings));
        var scenario = loaded.Scenario!;
        Assert.Equal(3, scenario.Steps.Count);
        Assert.Equal(Verdict.Fail, await PlayAsync(traits));
        Assert.Equal(Verdict.Pass, await PlayAsync(new()));

        async Task<Verdict> PlayAsync(FrameworkTraits framework) => (await new SimulatedRunner(
            scenario.Server, framework).PlayAsync(scenario, CancellationToken.None)).Verdict;
    }

    [Fact]
    public void The_same_seed_draws_the_same_bursts()
    {
        Assert.Equal(Draw(1), Draw(1));
        Assert.NotEqual(Draw(1), Draw(2));

        static string[] Draw(ulong seed) =>
            [.. Burst.Draw(seed, FrameworkFacts.Typical).Take(20).Select(burst => $"{burst}")];
    }

    [Fact]
    public async Task A_framework_that_fails_a_plain_restart_is_never_killed()
    {
        var result = await ExploreAsync(new(Bug.ForgetsItsId), minutes: 1, Plan);

        Assert.Empty(result.Findings);
        Assert.Contains("crash-accept", result.Unreached);
    }

    [Fact]
    public async Task A_batch_job_is_sent_to_grade()
    {
        var result = await ExploreAsync(new(Purpose: Purpose.Batch), minutes: 1, Plan);

        Assert.Equal(4, result.ExitCode);
        Assert.Contains(result.Summarize(_ => []), line => line.Contains("use grade"));
    }
}
