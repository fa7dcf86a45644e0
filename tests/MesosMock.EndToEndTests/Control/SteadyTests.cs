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
}
