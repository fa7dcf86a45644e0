using MesosMock.Testing;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests the restart of the framework with SIGTERM.</summary>
public sealed class GentleRestartTests
{
    [Theory]
    [InlineData("'restart --signal term'", Bug.None)]
    [InlineData("'restart --signal=term', down = '5s'", Bug.None)]
    [InlineData("'restart --signal kill'", Bug.TearsDownAtSigterm)]
    [InlineData("'restart'", Bug.TearsDownAtSigterm)]
    public async Task A_framework_that_keeps_its_tasks_passes_a_restart(string step, Bug bug)
    {
        var result = await HandRun.PlayAsync(ScenarioOf(step), bug);

        Assert.Equal(Verdict.Pass, result.Verdict);
    }

    [Theory]
    [InlineData("'restart --signal term'")]
    [InlineData("'restart --signal term', down = '5s'")]
    public async Task A_framework_that_sends_TEARDOWN_at_SIGTERM_fails(string step)
    {
        var result = await HandRun.PlayAsync(ScenarioOf(step), Bug.TearsDownAtSigterm);

        Assert.Equal(Verdict.Fail, result.Verdict);
        Assert.Equal(
            "flawed has left by a TEARDOWN, which kills all its tasks",
            result.Steps[^1].Problem?.Text);
    }

    [Fact]
    public void A_restart_with_another_signal_is_a_mistake_in_the_file()
    {
        var text = ScenarioOf("'restart --signal hup'");

        var loaded = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None);

        Assert.Contains("signal: \"hup\" is not allowed", Assert.Single(loaded.Problems));
    }

    [LinuxFact("It needs signals.")]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task A_process_gets_SIGTERM_only_when_asked_and_even_if_it_is_paused()
    {
        const string Script = "trap 'echo got TERM; exit' TERM; echo ready; sleep 600 & wait";
        await using var cluster = await MockCluster.StartAsync();
        var framework = cluster.StartFramework("sh", "-c", Script);

        await AwaitStartAsync(1);
        await cluster.ActAsync("scheduler pause");
        await cluster.ActAsync("scheduler restart --signal term");
        await AwaitStartAsync(2);
        await cluster.ActAsync("scheduler restart");
        await AwaitStartAsync(3);

        Assert.Equal(["ready", "got TERM", "ready", "ready"], framework.Output);

        Task AwaitStartAsync(int number) => Patience.UntilAsync(() => Task.FromResult(
            framework.Output.Count(line => line == "ready") < number ? "no start" : null));
    }

    private static string ScenarioOf(string step) => $$"""
        cluster.like_mesos = true
        step = [{ wait = "steady" }, { do = {{step}} }, { expect = "steady" }]
        """;
}
