using MesosMock.Scenarios.Exploring;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

public sealed class ExploreTests
{
    private static readonly GradePlan Plan = Full() with { Jobs = 16 };

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task Explore_injects_each_applicable_fault_and_finds_no_bug_in_a_good_service()
    {
        var result = await ExploreAsync(new(), minutes: 3, Plan);

        Assert.Empty(result.Findings);

        // Explore may never trigger offer.timeout, since the framework holds no offers.
        Assert.Empty(result.Unreached.Except(["offer.timeout"]));
        Assert.Equal(0, result.Outcome.ExitCode);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task Explore_gives_one_finding_and_a_short_scenario_for_failures_with_one_cause()
    {
        var traits = new FrameworkTraits(Bug.CrashesAtEndOfUnknownTask);
        List<ExploreFinding> saved = [];

        var result = await ExploreAsync(traits, minutes: 1, Plan, saved.Add);

        var finding = Assert.Single(result.Findings);
        Assert.Equal((0, finding.Text), (saved[0].Runs, saved[^1].Text));
        Assert.DoesNotContain(finding.Sequence.Parts[^1].Fault.Name, result.Unreached);
        Assert.Contains("crash-", $"{finding.Sequence}");
        Assert.Equal(
            (2, 3, 1),
            (finding.Sequence.Parts.Count, finding.Failures, result.Outcome.ExitCode));
        Assert.True(finding.Sequences > 1);
        Assert.Equal(4, finding.File.Split("\n  { ").Length - 1);
        Assert.Equal(Verdict.Fail, await PlayAsync(finding, traits));
        Assert.Equal(Verdict.Pass, await PlayAsync(finding, new()));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task The_file_of_a_finding_hits_the_same_replica_if_ids_and_their_order_change()
    {
        var traits = new FrameworkTraits
        {
            ForgottenWork = "work-1",
            IdOf = (work, launch) => $"4711-{work}.{launch}",
        };
        var nextRun = new FrameworkTraits { ForgottenWork = "work-1", StartsBackwards = true };

        var finding = (await ExploreAsync(traits, minutes: 1, Plan)).Findings[0];

        Assert.Contains("task(work-1,else_replica=2,state=RUNNING)", finding.File);
        Assert.Equal(Verdict.Fail, await PlayAsync(finding, nextRun));
        Assert.Equal(Verdict.Pass, await PlayAsync(finding, new()));
    }

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData(Mishap.Redirect, "master-redirects")]
    [InlineData(Mishap.RefusedSubscribe, "master-down|conn.refused")]
    [InlineData(Mishap.RefusedCall, "conn.refused")]
    [InlineData(Mishap.CutRecord, "wire.corrupt")]
    public async Task Explore_writes_a_scenario_that_reproduces_a_crash_on_a_connection_failure(
        Mishap mishap, string troubles)
    {
        var traits = new FrameworkTraits { DiesAt = (mishap, 1) };

        var finding = Assert.Single((await ExploreAsync(traits, minutes: 2, Plan)).Findings);

        Assert.Matches(troubles, $"{finding.Sequence}");
        Assert.Equal(Verdict.Fail, await PlayAsync(finding, traits));
        Assert.Equal(Verdict.Pass, await PlayAsync(finding, new()));
    }

    [Theory]
    [InlineData("master-redirects")]
    [InlineData("master-down")]
    [InlineData("conn.refused")]
    [InlineData("wire.corrupt")]
    public void Explore_injects_the_same_fault_again_after_the_framework_has_recovered(string name)
    {
        var generator = new FaultSequenceGenerator(1, _ => true, jobTime: TimeSpan.Zero);

        var bursts = Enumerable.Range(0, 150).Select(_ => generator.Next());

        var secondTimes = bursts.SelectMany(
            burst => burst.Parts.SkipWhile(part => part.After.TotalSeconds < 10));
        Assert.Contains(secondTimes, part => part.Fault.Name == name);
    }

    [Fact]
    public void Explore_draws_the_same_fault_sequences_from_the_same_seed()
    {
        Assert.Equal(Draw(1), Draw(1));
        Assert.NotEqual(Draw(1), Draw(2));

        static string[] Draw(ulong seed)
        {
            var generator = new FaultSequenceGenerator(seed, _ => true, jobTime: TimeSpan.Zero);
            return [.. Enumerable.Range(0, 20).Select(_ => $"{generator.Next()}")];
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task Explore_never_kills_a_framework_that_fails_a_plain_restart()
    {
        var result = await ExploreAsync(new(Bug.ForgetsItsId), minutes: 1, Plan);

        Assert.Empty(result.Findings);
        Assert.Contains("crash-accept", result.Unreached);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task Explore_finds_no_bug_in_a_correct_batch_job()
    {
        var result = await ExploreAsync(new(Purpose: Purpose.Batch), minutes: 2, Plan);

        Assert.Equal((0, 0), (result.Findings.Count, result.Outcome.ExitCode));
        Assert.DoesNotContain("crash-accept", result.Unreached);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task The_scenario_that_explore_writes_for_a_batch_job_lists_the_work_to_finish()
    {
        var traits = new FrameworkTraits(Bug.AcknowledgesBeforeSaving, Purpose.Batch);

        var finding = Assert.Single((await ExploreAsync(traits, minutes: 1, Plan)).Findings);

        Assert.Matches(
            "(?s)stops its process.*work-0.1 TASK_FINISHED", string.Join(' ', finding.Explain()));
        Assert.Contains("[job]\nfinishes = [\"work-0\",", finding.Text);
        Assert.Equal(Verdict.Fail, await PlayAsync(finding, traits));
        Assert.Equal(Verdict.Pass, await PlayAsync(finding, traits with { Bug = Bug.None }));
    }

    private static async Task<Verdict> PlayAsync(ExploreFinding finding, FrameworkTraits traits)
    {
        var loaded = ScenarioReader.Read("a.toml", finding.Text, ScenarioOverrides.None);
        Assert.Empty(loaded.Problems.Concat(loaded.Warnings));
        var runner = new SimulatedRunner(loaded.Scenario!.Server, traits);
        return (await runner.PlayAsync(loaded.Scenario, CancellationToken.None)).Verdict;
    }
}
