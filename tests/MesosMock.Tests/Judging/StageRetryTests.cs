using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A killed agent has taken the input of a stage with it, so that retries fail.</summary>
public sealed class StageRetryTests
{
    private const string Kill = "agents kill task(2.1_0.1) task(2.1_1.1) --detect 1s";

    private static readonly string Scenario = $$"""
        seed = 1
        step = [
          { wait = 'count(task(2.1_*, state=RUNNING)) == 4', within = '60s' },
          { after = '1s', do = '{{Kill}}' },
          { expect = 'steady' },
        ]
        [cluster]
        task_rule = [{ match = 'task(2.1_*.2)', run_for = '12s', end = { FAILED = 1.0 } }]
        {{JobAccountTests.ClusterOf("14s", "kind = 'batch'\ntimeout = '2m'")}}
        """;

    [SampledTheory(1)]
    [InlineData(StageHabit.TriesStageAgain, "Pass", 0)]
    [InlineData(StageHabit.ExitsWithError, "Fail", 0)]
    [InlineData(StageHabit.ForgetsOneJob, "Unclear", 1)]
    [InlineData(StageHabit.OnlyRecomputes, "Unclear", 2)]
    [InlineData(StageHabit.BeginsNextStage, "Unclear", 2)]
    [InlineData(StageHabit.BeginsNextStageOfRun, "Unclear", 2)]
    [InlineData(StageHabit.BeginsNextIteration, "Unclear", 2)]
    public async Task Only_the_next_try_of_its_stage_counts_as_the_retry_of_a_job(
        StageHabit habit, string expected, long lost)
    {
        var traits = new FrameworkTraits
        {
            Create = (master, own, store) => new StageFramework(master, own, store, habit),
        };
        var loaded = ScenarioReader.Read("a.toml", Scenario, ScenarioOverrides.None).Scenario;
        var run = new HandRun(traits, loaded!.Server, seconds: 20);
        run.Runner.ShowsProcess = true;

        var result = await HandRun.PlayAsync(Scenario, traits);
        var action = run.Journal.Last + 1;
        run.Act(Kill, 0);
        var wait = run.Ask(new() { Timeout = TimeSpan.FromMinutes(2), Action = action });
        run.Wait(60);

        var jobs = run.Cluster.ViewForConsole().Tested!.Jobs!;
        Assert.Equal(
            (expected, expected, 4, lost),
            ($"{result.Verdict}", $"{wait.Verdict}", jobs.FailedTasks, jobs.Lost));
    }
}
