using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>A scenario passes only if its failures were judged, and nothing is wrong at its end.
/// </summary>
public sealed class ScenarioEndTests
{
    private const string Steady = "{ wait = 'steady', within = '60s' }";
    private const string Fail = "{ do = 'tasks force task(state=RUNNING) FAILED --mode one' }";
    private const string Told = "{ expect = 'event(UPDATE, state=FAILED)' }";
    private const string Kill = "{ do = 'agents kill agent({agent})' }";
    private const string Nothing = "{ expect = 'count(agent(*)) > 0' }";

    [Theory]
    [InlineData(Fail, Bug.IgnoresFailed)]
    [InlineData($"{Fail}, {Told}", Bug.IgnoresFailed)]
    [InlineData($"{Fail}, {{ wait = 'event(UPDATE, state=FAILED)' }}", Bug.IgnoresFailed)]
    [InlineData($"{{ never = 'call(KILL)' }}, {Fail}", Bug.IgnoresFailed)]
    [InlineData($"{{ repeat = 2, step = [{{ expect = 'steady' }}, {Fail}] }}", Bug.None)]
    [InlineData($"{Kill}, {Nothing}", Bug.WaitsForUnreachable)]
    [InlineData("{ do = 'master failover' }", Bug.NeverResubscribes)]
    [InlineData("{ do = 'restart' }", Bug.ForgetsItsId)]
    [InlineData(
        "{ do = 'agents partition agent({agent}) --return-after 3m' }", Bug.KeepsReplacedTasks)]
    public async Task The_recovery_from_the_last_failure_is_judged_without_an_expect_of_steady(
        string steps, Bug bug)
    {
        var text = $"step = [{Steady}, {steps}]";

        var correct = await HandRun.PlayAsync(text, Bug.None);
        var other = await HandRun.PlayAsync(text, bug);

        Assert.Equal("pass end", $"{correct.Word} {correct.Steps[^1].Step.Number}");
        Assert.Contains("kept 3 tasks running", TextReport.Summarize(correct));
        Assert.Equal(bug == Bug.None ? "pass" : "fail", other.Word);
    }

    [Theory]
    [InlineData($"{Steady}, {Fail}, {{ expect = 'steady' }}")]
    [InlineData($"{Steady}, {{ do = 'time speed 2' }}")]
    [InlineData(Steady)]
    [InlineData("{ wait = 'event(SUBSCRIBED)' }, { do = 'frameworks no-offers all --for 5s' },"
        + "{ after = '20s', expect = 'count(task(state=RUNNING)) == 3' }")]
    public async Task A_file_that_leaves_nothing_unjudged_gets_no_further_step(string steps)
    {
        var result = await HandRun.PlayAsync($"step = [{steps}]", Bug.None);

        Assert.Equal("pass", result.Word);
        Assert.Equal(result.Scenario.AllSteps, result.Steps.Select(step => step.Step));
    }

    [Theory]
    [InlineData($"{Steady}, {{ do = 'fault add kill.lost' }}", "nothing was hit")]
    [InlineData("{ do = 'agents kill agent(S1)' }", "add an expect")]
    public async Task A_last_failure_that_cannot_be_judged_is_no_success(string steps, string why)
    {
        var result = await HandRun.PlayAsync($"step = [{steps}]", Bug.None);

        Assert.Equal(4, ScenarioOutcome.Of([result]).ExitCode);
        Assert.Contains(why, result.Steps[^1].Details[0]);
    }

    [Fact]
    public async Task A_pass_does_not_claim_tasks_that_the_cluster_keeps_from_running()
    {
        const string Withhold = "{ do = 'frameworks no-offers all' }";

        var result = await HandRun.PlayAsync(
            $"step = [{Steady}, {Withhold}, {Fail}, {{ after = '5s', expect = 'fault(*) >= 0' }}]",
            Bug.None);

        Assert.Equal("pass", result.Word);
        Assert.DoesNotContain("kept", TextReport.Summarize(result));
    }

    [Theory]
    [InlineData(Bug.NeverAcknowledges, "count(agent(*)) > 0", "", "fail")]
    [InlineData(Bug.None, "count(agent(*)) > 0", "", "pass")]
    [InlineData(Bug.NeverAcknowledges, "lint(ACK-MISSING)", "", "pass")]
    [InlineData(Bug.NeverAcknowledges, "not lint(KILL-STORM)", "", "fail")]
    [InlineData(Bug.NeverAcknowledges, "count(agent(*)) > 0", "'ACK-*'", "pass")]
    public async Task An_error_of_the_linter_fails_a_file_that_does_not_allow_for_it(
        Bug bug, string expression, string ignored, string verdict)
    {
        var text = $"step = [{{ after = '90s', expect = '{expression}' }}]\n"
            + $"cluster.lint.ignore = [{ignored}]";

        Assert.Equal(verdict, (await HandRun.PlayAsync(text, bug)).Word);
    }
}
