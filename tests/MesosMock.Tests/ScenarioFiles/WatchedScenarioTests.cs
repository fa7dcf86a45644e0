using MesosMock.Tests.Grading;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>Tests A scenario that a person watches, and pauses for longer than all its time
/// limits.</summary>
public sealed class WatchedScenarioTests
{
    private const string Recovery = """
        { never = 'lint(error)' },
        { wait = 'steady', within = '20s' },
        { do = 'tasks force task({task}) FAILED' },
        { expect = 'event(UPDATE, state=FAILED)', within = '1s' },
        { expect = 'steady', within = '15s', because = 'it is to run again' },
        """;

    private static readonly TimeSpan StopTime = TimeSpan.FromMinutes(2);

    private readonly List<ScenarioProgress> _seen = [];
    private int _stops;

    [SampledTheory(1)]
    [InlineData("time stop", 12, Bug.None, "Pass")]
    [InlineData("time stop", 19, Bug.None, "Pass")]
    [InlineData("time stop", 19, Bug.IgnoresFailed, "Fail")]
    [InlineData("break event(UPDATE, state=FAILED)", 1, Bug.None, "Pass")]
    [InlineData("break event(UPDATE, state=FAILED)", 1, Bug.IgnoresFailed, "Fail")]
    public async Task Pausing_the_cluster_during_a_scenario_changes_no_verdict(
        string line, int second, Bug bug, string expected)
    {
        var result = await PlayAsync(Recovery, new(bug), line, second);

        Assert.Equal(1, _stops);
        var report = string.Join('\n', TextReport.End(result, again: null));
        Assert.True(expected == $"{result.Verdict}", report);
    }

    [Fact]
    public async Task No_scenario_action_runs_while_the_cluster_is_stopped_at_a_breakpoint()
    {
        const string Steps = """
            { wait = 'steady' },
            { do = ['tasks force task({task}) FAILED', 'agents add 1'] }, { do = 'agents add 1' },
            """;

        await PlayAsync(Steps, new(), "break event(UPDATE, state=FAILED)", second: 1);

        Assert.Equal(1, _stops);
        Assert.Equal("Pass Current Pending", StatesOf(_seen.Last(one => one.Steps.Count == 3)));
    }

    [Theory]
    [InlineData("'time stop'")]
    [InlineData("['break event(UPDATE)', 'tasks force task({task}) FAILED']")]
    public async Task A_scenario_keeps_running_when_it_has_paused_the_cluster_itself(string lines)
    {
        var steps = $$"""
            { wait = 'steady' }, { do = {{lines}} },
            { wait = 'count(agent(*)) > 0', hold = '2s' },
            { do = ['break clear', 'time resume'], optional = true },
            """;

        var result = await PlayAsync(steps, new());

        Assert.Equal((Verdict.Pass, 0), (result.Verdict, _stops));
    }

    [Fact]
    public async Task Scenario_progress_shows_each_step_and_the_reason_for_a_failure()
    {
        await PlayAsync(Recovery, new(Bug.IgnoresFailed));

        Assert.Contains("Active Current Pending Pending Pending", _seen.Select(StatesOf));
        Assert.Matches("^14s of 15s; .*did not run again", _seen[^2].Steps[^1].Detail);
        Assert.Equal("Pass Pass Pass Pass Fail", StatesOf(_seen[^1]));
        Assert.StartsWith("it is to run again; it did not hold", _seen[^1].Steps[^1].Detail);
    }

    [Fact]
    public async Task Scenario_progress_shows_waiting_for_work_until_the_first_task_launch()
    {
        await PlayAsync("{ wait = 'steady', within = '50s' }", new() { WarmUp = 10 });

        Assert.True(_seen.First(progress => progress.Framework is not null).AwaitsWork);
        Assert.False(_seen[^2].AwaitsWork);
    }

    private static string StatesOf(ScenarioProgress progress) =>
        string.Join(' ', progress.Steps.Select(step => step.State));

    private Task<ScenarioResult> PlayAsync(
        string steps, FrameworkTraits traits, string? line = null, int second = 0)
    {
        var loaded = ScenarioReader.Read(
            "a.toml", $"timeout = '1m'\nstep = [\n{steps}\n]", ScenarioOverrides.None);
        Assert.Empty(loaded.Problems);
        var runner = new SimulatedRunner(loaded.Scenario!.Server, traits); // no problem
        var ranUntil = TimeSpan.Zero;
        runner.Watcher = progress =>
        {
            _seen.Add(progress);
            if (line is not null && runner.Now == TimeSpan.FromSeconds(second))
            {
                runner.Cluster.Apply(new Command.Act(line));
            }

            if (!runner.Cluster.Simulator.Breakpoints.IsStopped)
            {
                ranUntil = runner.Now;
            }
            else if (runner.Now - ranUntil > StopTime)
            {
                _stops++;
                runner.Cluster.Apply(new Command.Act("break clear"));
                runner.Cluster.Apply(new Command.Act("time resume"));
            }
        };
        return runner.PlayAsync(loaded.Scenario, CancellationToken.None);
    }
}
