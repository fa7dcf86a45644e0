using System.Text.Json;

namespace MesosMock.EndToEndTests.Control;

/// <summary>An action with an <c>Idempotency-Key</c> runs once.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class RepeatedRequestTests
{
    private const string ClusterHeader = "MesosMock-Cluster";

    [LinuxFact(Linux.Processes)]
    public async Task A_repeated_reset_gets_the_first_answer_and_keeps_the_cluster()
    {
        await using var mock = await MockProcess.StartAsync("--agents", "1");
        var start = await ActAsync(mock.Port, "time pause", "a");
        var named = $"{ClusterHeader}: {start.Header(ClusterHeader)}";
        var first = await ActAsync(mock.Port, "cluster reset", "b", named);
        await mock.Control.DoAsync("agents add");

        var repeat = await ActAsync(mock.Port, "cluster reset", "b", named);

        Assert.Equal(2, await CountAgentsAsync(mock));
        Assert.Equal((200, first.Body), (repeat.Status, repeat.Body));
        Assert.NotNull(first.Header(ClusterHeader));
        Assert.Equal(first.Header(ClusterHeader), repeat.Header(ClusterHeader));
    }

    [LinuxFact(Linux.Processes)]
    public async Task An_action_of_an_earlier_cluster_does_not_run_again()
    {
        await using var mock = await MockProcess.StartAsync("--agents", "1");
        var first = await ActAsync(mock.Port, "agents add", "a");
        await mock.Control.DoAsync("cluster reset", "cluster reset");

        var repeat = await ActAsync(mock.Port, "agents add", "a");

        Assert.Equal(1, await CountAgentsAsync(mock));
        Assert.Equal((200, first.Body), (repeat.Status, repeat.Body));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Another_action_with_a_used_key_is_refused_and_runs_with_a_new_key()
    {
        await using var mock = await MockProcess.StartAsync("--agents", "1");
        await ActAsync(mock.Port, "agents add", "a");

        var reused = await ActAsync(mock.Port, "agents add 2", "a");
        await ActAsync(mock.Port, "agents add 4", "b");

        Assert.Equal(422, reused.Status);
        Assert.Contains("give each request its own key", reused.Body);
        Assert.Equal(6, await CountAgentsAsync(mock));
    }

    [Fact]
    public async Task A_repeat_at_the_port_of_another_master_gets_the_first_answer()
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { Cluster = options.Cluster with { FollowerPorts = [0] } });

        var first = await ActAsync(master.Ports[0], "agents add", "a");
        var repeat = await ActAsync(master.Ports[1], "agents add", "a");

        Assert.Equal((200, first.Body), (repeat.Status, repeat.Body));
    }

    private static async Task<int> CountAgentsAsync(MockProcess mock)
    {
        var (_, state) = await mock.Control.GetAsync("state?only=agents");
        return state.GetProperty("agents").GetArrayLength();
    }

    private static Task<RawResponse> ActAsync(
        int port, string action, string key, params string[] headers) => RawConnection.AskAsync(
            port,
            "POST",
            "/mesosmock/v1/actions",
            JsonSerializer.Serialize(new { action }),
            ["Content-Type: application/json", $"Idempotency-Key: {key}", .. headers]);
}
