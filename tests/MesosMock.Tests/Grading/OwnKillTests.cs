namespace MesosMock.Tests.Grading;

/// <summary>The linter does not blame a framework when a scenario kills its process.</summary>
public sealed class OwnKillTests
{
    [Theory]
    [InlineData("{ after = '8s', do = 'restart' },")]
    [InlineData("{ after = '8s', trigger = 'tasks force task(state=RUNNING) FAILED --mode one', "
        + "crash = 'event(UPDATE, state=FAILED)' },")]
    public async Task Repeated_kills_of_the_scheduler_at_the_same_point_cause_no_lint_finding(
        string step)
    {
        var text = $"step = [{{ after = '3s', do = 'restart' }}, {step} {step} {step} "
            + "{ after = '3s', expect = 'count(task(state=RUNNING)) == 3' }]";
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario;
        Assert.NotNull(scenario);
        var server = SimulatedGrade.Full().Server;
        var cluster = server.Cluster with { HeartbeatInterval = TimeSpan.FromSeconds(12) };

        var result = await new SimulatedRunner(server with { Cluster = cluster }, new())
            .PlayAsync(scenario, CancellationToken.None);

        Assert.Empty(result.Findings.Select(proven => proven.Finding.Rule));
        Assert.Equal(Verdict.Pass, result.Verdict);
    }
}
