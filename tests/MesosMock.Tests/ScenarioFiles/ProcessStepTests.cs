using MesosMock.Tests.Grading;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>Steps that kill or pause the framework's process.</summary>
public sealed class ProcessStepTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    [Theory]
    [InlineData("call(ACCEPT)", 2)]
    [InlineData("event(OFFERS)", 1)]
    public async Task A_crash_after_a_call_applies_it_and_one_after_an_event_drops_the_next_call(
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
    public async Task A_crash_point_that_is_never_reached_says_nothing(string keys, string verdict)
    {
        var result = await PlayAsync($"{{ crash = 'call(KILL)', within = '5s'{keys} }}");

        Assert.Equal(verdict, ScenarioResult.WordOf(result.Verdict));
    }

    [Fact]
    public async Task A_pause_counts_towards_no_limit_of_the_linter_and_is_not_steady()
    {
        var result = await PlayAsync($$"""
            { never = 'lint(warning)' }, { do = ['pause', '{{Fail}}'], down = '40s' },
            { expect = 'steady', within = '2m' },
            """);

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.True(result.Steps[^1].Duration > TimeSpan.FromSeconds(40));
    }

    [Fact]
    public async Task An_optional_step_may_be_refused()
    {
        var result = await PlayAsync("{ do = 'agents gone agent(S99)', optional = true }");

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.StartsWith("refused: ", Assert.Single(result.Steps[^1].Details));
    }

    [Theory]
    [InlineData("agents add 1", false)]
    [InlineData("agents gone agent(S99)", true)]
    public async Task A_late_optional_step_is_left_out_only_if_it_is_refused(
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
    [InlineData("{ do = 'scheduler replay' }", "needs a fresh cluster")]
    [InlineData("{ do = 'pause' }", "pause needs its time")]
    [InlineData("{ crash = 'call(KILL)', trigger = 'pause' }", "needs a step of its own")]
    [InlineData("{ do = 'panic', down = '1s' }", "down needs restart or pause")]
    [InlineData("{ wait = 'steady', trigger = 'panic' }", "it is for crash")]
    public void A_mistake_is_told(string step, string expected) =>
        Assert.Contains(expected, Assert.Single(Read(step).Problems));

    [Theory]
    [InlineData("finishes = []", "job: finishes is missing")]
    [InlineData("exit_code = 0", "job: finishes is missing")]
    [InlineData("finishes = ['a']\nexit_cod = 0", "did you mean")]
    public void A_mistake_in_the_job_is_told(string keys, string expected)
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
