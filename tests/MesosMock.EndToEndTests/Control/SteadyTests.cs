using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>Tests the wait condition <c>steady</c> over the control API, with the demo
/// framework.</summary>
public sealed class SteadyTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Races)]
    public async Task A_remote_test_can_wait_for_steady_and_ctl_exits_4_on_an_unclear_verdict()
    {
        using var file = new TemporaryFile("speed = 5");
        await using var own = await MockCluster.StartAsync(
            new() { ConfigFile = file.Path, Configure = options => options.KeepingTasksRunning() });
        await using var connected = await MockCluster.ConnectAsync(own.Url);
        own.StartDemoFramework();
        await connected.ExpectSteadyAsync(Patience.Max);

        await connected.ActAsync("agents gone all");
        var (exitCode, _, errors) = await MockCommand.RunAsync(
            "ctl", "--url", $"{own.Url}", "wait", "steady", "--timeout", "1s");

        Assert.Equal(4, exitCode);
        Assert.Contains("unclear: no agent is alive and active", errors);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Ctl_says_what_a_successful_wait_for_steady_has_not_verified()
    {
        await using var cluster = await RecoveryTests.StartAsync("replicas = 3\ntimeout = '2m'");
        await cluster.ExpectSteadyAsync();
        await cluster.ActAsync("agents partition agent(framework=*) --mode one --return-after 9h");

        var (exitCode, output, errors) =
            await MockCommand.RunAsync("ctl", "--url", $"{cluster.Url}", "wait", "steady");

        Assert.True(exitCode == 0, $"exit code {exitCode}: {errors}");
        Assert.Matches(@"^the condition is met at journal entry \d+\s*$", output);
        Assert.StartsWith("not verified: that it survives the end of the failure", errors);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Ctl_gives_a_framework_the_configured_timeout_to_become_steady()
    {
        await using var cluster = await RecoveryTests.StartAsync("replicas = 4\ntimeout = '4s'");

        var (_, output, _) = await MockCommand.RunAsync(
            "ctl", "--url", $"{cluster.Url}", "--json", "wait", "steady");

        Assert.Contains("not met within 4 s", output);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_wait_for_steady_that_fails_early_does_not_report_a_timeout()
    {
        await using var cluster = await MockCluster.StartAsync(new() { LikeMesos = true });
        cluster.StartFramework(MockProgram.Path, "demo-framework", "{url}", "--bug", "forgets-id");
        await cluster.ExpectSteadyAsync(Patience.Max);
        await cluster.ActAsync("frameworks disconnect all");

        var error = await Assert.ThrowsAsync<ExpectationException>(
            () => cluster.ExpectSteadyAsync(Patience.Max));

        Assert.Contains("not met because the framework can no longer recover", error.Message);
    }
}
