using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>Tests <see cref="MockCluster.ResetAsync"/>, with a mock in this process and in
/// another.</summary>
public sealed class LibraryResetTests
{
    private static readonly MockClusterOptions Patient = new() { Timeout = Patience.Max };

    [Fact]
    public async Task A_reset_ends_the_frameworks_and_keeps_addresses_and_certificates()
    {
        await using var cluster = await MockCluster.StartAsync(
            Patient with { Masters = 3, RequireClientCertificate = true });
        var framework = cluster.StartDemoFramework();
        await cluster.AddAgentsAsync();
        await cluster.ExpectCallAsync("ACCEPT");

        await cluster.ResetAsync();

        Assert.True(framework.Process.IsDisposed);
        await cluster.WaitForAsync("count(agent(*)) == 2 and not call(SUBSCRIBE)");
        cluster.StartDemoFramework();
        await cluster.ExpectCallAsync("ACCEPT");
    }

    [Fact]
    public async Task Any_client_may_reset_a_mock_in_this_process_but_none_may_replay()
    {
        await using var cluster = await MockCluster.StartAsync(Patient);
        using var other = new ControlClient(cluster.Url);
        await cluster.AddAgentsAsync();

        await other.ActAsync("cluster reset");

        await cluster.WaitForAsync("count(agent(*)) == 2");
        var refusal =
            await Assert.ThrowsAsync<ControlException>(() => other.ActAsync("scheduler replay"));
        Assert.Equal(SchedulerActions.NoReplay, refusal.Message);
    }

    [LinuxFact(Linux.Processes)]
    public async Task After_a_reset_of_a_shared_mock_expectations_count_from_the_fresh_journal()
    {
        await using var mock = await MockProcess.StartAsync();
        var url = new Uri($"http://127.0.0.1:{mock.Port}");
        using var earlier = new ControlClient(url);
        await earlier.ActAsync("agents add 500");
        await using var cluster = await MockCluster.ConnectAsync(url, Patient);
        var old = cluster.StartDemoFramework();

        await cluster.ActAsync("cluster reset");

        Assert.True(old.Process.IsDisposed);
        Assert.Equal(0, cluster.Waits.Start);
        cluster.StartDemoFramework();
        await cluster.ExpectCallAsync("SUBSCRIBE");
    }
}
