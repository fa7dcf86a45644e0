namespace MesosMock.SystemTests.ZooKeeper;

/// <summary>The program stays out of a real cluster's election. Kazoo writes the nodes of that
/// cluster.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RealClusterTests(ZooKeeperServer server)
    : IClassFixture<ZooKeeperServer>, IDisposable
{
    private const string Reason = "shows that real masters use it";

    private readonly string _path = $"/tests/{Guid.NewGuid():N}/mesos";
    private readonly TemporaryFolder _folder = new();

    private string Url => $"zk://127.0.0.1:{server.Port}{_path}";

    [FactWithZooKeeper]
    public async Task Each_kind_of_start_is_refused_beside_a_real_master_and_writes_nothing()
    {
        string[][] starts =
        [
            ["--headless", "--port", "0", "--zk", Url],
            ["--headless", "--port", "0", "--zk", Url, "--", "true", "{zk}"],
            ["mesos-master", "--ip=127.0.0.1", "--port=0", $"--zk={Url}"],
            ["grade", "--only", "peace", "--jobs", "1", "--zk", Url, "--", "true", "{zk}"],
        ];
        await server.AskAsync("join", _path);

        foreach (var arguments in starts)
        {
            await AssertRefusedAsync("json.info_0000000000", arguments);
        }
    }

    [FactWithZooKeeper]
    public async Task A_real_master_counts_under_any_prefix()
    {
        await server.AskAsync("number", $"{_path}/info_");

        await AssertRefusedAsync("info_0000000000", "--headless", "--port", "0", "--zk", Url);
    }

    [FactWithZooKeeper]
    public async Task The_start_is_refused_while_all_real_masters_are_down()
    {
        await server.AskAsync("number", $"{_path}/log_replicas/");
        await server.AskAsync("delete", $"{_path}/log_replicas/0000000000");

        await AssertRefusedAsync("log_replicas", "--headless", "--port", "0", "--zk", Url);
    }

    [FactWithZooKeeper]
    public async Task The_mock_leaves_for_good_when_a_real_master_comes()
    {
        // With this timeout only a watch finds the master in time.
        await using var mock = await StartAsync(sessionTimeout: "10m");
        await UntilMastersAsync(1);

        await server.AskAsync("join", _path);

        await UntilAsync(() => mock.Errors.Contains(Reason), "the line in the log");
        var real = Assert.Single(await UntilMastersAsync(1));
        Assert.Equal("{}", real.Data);
        await server.AskAsync("delete", $"{_path}/{real.Name}");
        var before = await server.AskAsync("changes", _path);
        await mock.Control.DoAsync("master failover --gap 0s --down 0s", "cluster reset");
        await mock.StopAsync("TERM");
        Assert.Equal(before, await server.AskAsync("changes", _path));
    }

    [FactWithZooKeeper]
    public async Task The_console_says_why_the_mock_has_left()
    {
        await using var screen = await Terminal.TmuxScreen.OpenAsync();
        await screen.StartMockAsync($"--zk {Url}");
        await UntilMastersAsync(1);

        await server.AskAsync("number", $"{_path}/log_replicas/");

        await screen.WaitForAsync("give --zk another path");
        await UntilMastersAsync(0);
    }

    [FactWithZooKeeper]
    public async Task A_mock_follows_a_killed_one()
    {
        await using var killed = await StartAsync(sessionTimeout: "10s");
        await UntilMastersAsync(1);
        await killed.StopAsync("KILL");

        await using var mock = await StartAsync(sessionTimeout: "10m");

        await Patience.UntilAsync(async () =>
            await server.AskAsync("nodes", _path) is [var first, ..]
            && first.Data.Contains($":{mock.Port}") ? null : "the second mock as the leader");
    }

    public void Dispose() => _folder.Dispose();

    private static Task UntilAsync(Func<bool> holds, string what) =>
        Patience.UntilAsync(() => Task.FromResult(holds() ? null : what));

    private Task<MockProcess> StartAsync(string sessionTimeout)
    {
        var file = _folder.PathOf($"{sessionTimeout}.toml");
        File.WriteAllText(file, $"master.zk_session_timeout = '{sessionTimeout}'");
        return MockProcess.StartAsync("--zk", Url, "--config", file);
    }

    private async Task AssertRefusedAsync(string node, params string[] arguments)
    {
        var before = await server.AskAsync("changes", _path);

        var (exitCode, output, errors) = await MockProcess.RunAsync(arguments);

        Assert.True(exitCode == 2, $"{arguments[0]}: {exitCode} {output}{errors}");
        var line = Assert.Single(errors.Split('\n'), line => line.Contains(Reason));
        Assert.Contains($"{_path}/{node} ", line);
        Assert.Equal(before, await server.AskAsync("changes", _path));
    }

    private async Task<Node[]> UntilMastersAsync(int count)
    {
        Node[] masters = [];
        await Patience.UntilAsync(async () =>
        {
            var nodes = await server.AskAsync("nodes", _path);
            masters = [.. nodes.Where(node => node.Name != "log_replicas")];
            return masters.Length == count ? null : $"{count} masters, not {masters.Length}";
        });
        return masters;
    }
}
