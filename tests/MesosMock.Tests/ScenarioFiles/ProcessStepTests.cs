using MesosMock.Tests.Grading;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>Tests steps that kill or pause the framework's process.</summary>
public sealed class ProcessStepTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    [Theory]
    [InlineData("call(ACCEPT)", 2)]
    [InlineData("event(OFFERS)", 1)]
    public async Task A_crash_step_at_ACCEPT_launches_the_task_but_one_at_OFFERS_does_not(
        string point, int launches)
    {
        var result = await PlayAsync($$"""
            { do = 'tasks force task({task}) LOST' }, { wait = 'steady' },
            { crash = '{{point}}', trigger = 'tasks kill task(work-1)', down = '20s' },
            { after = '10s', expect = 'count(framework(state=connected)) == 0', within = '0s' },
            """);

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.Equal(launches, result.Timeline.Launches.Count());
    }

    [Theory]
    [InlineData("", "n/a")]
    [InlineData(", optional = true", "pass")]
    public async Task A_crash_step_that_never_triggers_is_not_applicable_or_passes_if_optional(
        string keys, string verdict)
    {
        var result = await PlayAsync($"{{ crash = 'call(KILL)', within = '5s'{keys} }}");

        Assert.Equal(verdict, ScenarioResult.WordOf(result.Verdict));
    }

    [Fact]
    public async Task A_paused_scheduler_is_not_steady_and_lint_time_limits_are_suspended()
    {
        var result = await PlayAsync($$"""
            { never = 'lint(warning)' }, { do = ['pause', '{{Fail}}'], down = '40s' },
            { expect = 'steady', within = '2m' },
            """);

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.True(result.Steps[^1].Duration > TimeSpan.FromSeconds(40));
    }

    [Fact]
    public async Task A_scenario_passes_if_the_action_of_an_optional_step_is_refused()
    {
        var result = await PlayAsync("{ do = 'agents gone agent(S99)', optional = true }");

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.StartsWith("refused: ", Assert.Single(result.Steps[^1].Details));
    }

    [Theory]
    [InlineData("agents add 1", false)]
    [InlineData("agents gone agent(S99)", true)]
    public async Task A_late_optional_scenario_step_is_left_out_only_if_its_action_is_refused(
        string line, bool isLeftOut)
    {
        var result = await PlayAsync($$"""
            { after = '5s', do = 'agents gone agent(S99)', optional = true },
            { at = '1s', do = '{{line}}', optional = true },
            """);

        var late = result.Steps[^1];
        Assert.StartsWith("at = 1s had passed", late.Details[0]);
        Assert.Equal(isLeftOut, late.IsLeftOut);
    }

    [Theory]
    [InlineData("{ crash = 'count(task(*)) > 1' }", "must be one call or event")]
    [InlineData("{ do = 'scheduler replay' }", "would end the scenario's cluster")]
    [InlineData("{ do = 'cluster reset' }", "would end the scenario's cluster")]
    [InlineData("{ do = 'pause' }", "pause needs its time")]
    [InlineData("{ crash = 'call(KILL)', trigger = 'pause' }", "needs a step of its own")]
    [InlineData("{ do = 'heal', down = '1s' }", "down needs restart or pause")]
    [InlineData("{ wait = 'steady', trigger = 'heal' }", "it is for crash")]
    public void An_invalid_scenario_step_for_the_scheduler_process_is_reported(
        string step, string expected) =>
        Assert.Contains(expected, Assert.Single(Read(step).Problems));

    [Theory]
    [InlineData("finishes = []", "job: finishes is missing")]
    [InlineData("exit_code = 0", "job: finishes is missing")]
    [InlineData("finishes = ['a']\nexit_cod = 0", "did you mean")]
    public void An_invalid_setting_in_the_job_section_of_a_scenario_is_reported(
        string keys, string expected)
    {
        var loaded = ScenarioReader.Read(
            "a.toml", $"step = [{{ expect = 'steady' }}]\n[job]\n{keys}", ScenarioOverrides.None);

        Assert.Contains(expected, Assert.Single(loaded.Problems));
    }

    private static LoadedScenario Read(string steps) => ScenarioReader.Read(
        "a.toml", $"step = [{{ wait = 'steady' }},\n{steps}\n]", ScenarioOverrides.None);

    private static Task<ScenarioResult> PlayAsync(string steps)
    {
        var loaded = Read(steps);
        Assert.Empty(loaded.Problems);
        return new SimulatedRunner(loaded.Scenario!.Server, new())
            .PlayAsync(loaded.Scenario, CancellationToken.None);
    }
}
