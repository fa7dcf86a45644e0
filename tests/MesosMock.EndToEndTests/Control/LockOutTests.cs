using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>No injected failure blocks a test's access to the control API, even with TLS and
/// credentials.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class LockOutTests
{
    private static readonly string Protected =
        Path.Combine(Checkout.Root, "bindings", "protected.toml");

    // All faults except the one that needs ZooKeeper; that one closes only the ZooKeeper relay's
    // port.
    private static readonly string[] Faults =
    [
        .. FaultCatalogue.All.Where(fault => fault.Id != "zookeeper.away")
            .Select(fault => $"fault add {fault.Id}"),
    ];

    // The actions that affect the leading master or all calls and events. The others affect only
    // one target.
    private static readonly string[] Actions =
        ["master failover --gap 24h --down 24h", "break call(KILL)", "time stop"];

    [Fact]
    public void The_tests_of_control_API_access_during_faults_cover_every_master_action() =>
        Assert.All(
            ActionCatalogue.Infos.Where(info => info.Noun == "master"),
            info => Assert.Contains(Actions, line => line.Contains(info.Name)));

    [LinuxFact(Linux.Processes)]
    public async Task In_each_fault_a_binding_can_use_the_control_API_and_strangers_get_401()
    {
        await using var mock = await DrivenMock.StartAsync("", "--config", Protected);
        using var stranger = ControlClient.Create(mock.ControlUrl, new());

        await PlayAllAsync(async line =>
        {
            using var control = mock.Connect();
            await control.ActAsync(line);
        });

        await mock.WaitAsync("fault(conn.refused) and fault(tls.expire) and fault(auth.expire)");
        var refusal = await Assert.ThrowsAsync<ControlException>(() => stranger.GetStateAsync());
        Assert.Equal(401, refusal.Status);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_control_API_needs_no_token_with_a_client_cert_but_does_without_TLS()
    {
        const string Tls = "tls = { enabled = true, require_client_cert = true }";
        await using var mock = await DrivenMock.StartAsync(Tls, "--config", "-");
        using var stranger = ControlClient.Create(mock.ControlUrl, new());
        using var certified = ControlClient.Create(new Uri($"{mock.Started["url"]}"), new()
        {
            CaFile = $"{mock.Started["ca_file"]}",
            CertFile = $"{mock.Started["cert_file"]}",
        });

        var state = await certified.GetStateAsync();
        var refusal = await Assert.ThrowsAsync<ControlException>(() => stranger.GetStateAsync());

        Assert.NotEmpty(state.Agents);
        Assert.Equal(401, refusal.Status);
    }

    [Fact]
    public async Task The_test_library_can_reach_the_control_API_during_each_injected_failure()
    {
        await using var cluster = await MockCluster.StartAsync(new() { ConfigFile = Protected });

        await PlayAllAsync(line => cluster.ActAsync(line));

        await cluster.WaitForAsync("fault(conn.refused) and fault(tls.expire)", Patience.Max);
    }

    private static async Task PlayAllAsync(Func<string, Task> act)
    {
        foreach (var line in Faults.Concat(Actions))
        {
            // While time is paused, no failure ends by itself.
            await act("time pause");
            await act(line);
            await act("time step 1ms");
            await act("heal");
            await act("time step 1m");
        }
    }
}
