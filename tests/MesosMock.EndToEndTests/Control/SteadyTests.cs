using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary><c>steady</c> over the control API, with the demo framework.</summary>
public sealed class SteadyTests
{
    [Fact]
    public async Task A_connected_test_waits_for_it_and_ctl_tells_a_doubt_by_its_exit_code()
    {
        using var file = new TemporaryFile("speed = 5");
        await using var own =
            await MockCluster.StartAsync(new() { ConfigFile = file.Path, KeepTasksRunning = true });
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
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_wait_that_ends_early_does_not_blame_its_timeout()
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
