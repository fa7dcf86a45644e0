using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using MesosMock.Protocol.V1;
using MesosMock.Scenarios.Supervision;
using MesosMock.Server.ZooKeeper;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.SystemTests.ZooKeeper;

/// <summary>Tests the masters in a real ZooKeeper, as a stock client reads them.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ZooKeeperTests(ZooKeeperServer server) : IClassFixture<ZooKeeperServer>
{
    // Reads the leader once, fails if there is none, and else becomes the sample framework.
    private const string Detector = """
        import json, os, sys
        from kazoo.client import KazooClient
        servers, path = sys.argv[1][len("zk://"):].split("/", 1)
        zk = KazooClient(servers, timeout=60)
        zk.start(60)
        nodes = [n for n in zk.get_children(path) if n.startswith("json.info_")]
        leader = json.loads(zk.get(f"{path}/{min(nodes)}")[0])["address"]
        url = f"http://{leader['ip']}:{leader['port']}"
        os.execv(sys.executable, [sys.executable, "framework.py", url])
        """;

    private readonly string _path = $"/tests/{Guid.NewGuid():N}/mesos";
    private readonly Lines _log = new();

    [FactWithZooKeeper]
    public async Task A_stand_in_agent_finds_its_master_through_ZooKeeper()
    {
        var url = $"zk://127.0.0.1:{server.Port}{_path}";
        await using var agent = new Samples.BackgroundProgram(
            ["mesosmock", "mesos-agent", $"--master={url}", "--port=0"], Path.GetTempPath());
        await agent.LineWithAsync("Waiting for a master");

        await using var master = new Samples.BackgroundProgram(
            ["mesosmock", "mesos-master", $"--zk={url}", "--port=0"], Path.GetTempPath());

        Assert.EndsWith("-S0", await agent.LineWithAsync("Registered with master"));
    }

    [FactWithZooKeeper]
    [Trait("Fact", "P-056")]
    public async Task A_master_has_an_ephemeral_ZooKeeper_node_with_its_JSON_beside_log_replicas()
    {
        await using var group = Open($"127.0.0.1:{server.Port}");

        group.Update(
        [
            Master("a") with
            {
                Pid = "master@127.0.0.1:5050",
                Hostname = "m1",
                Version = "1.11.0",
                Address = new() { Hostname = "m1", Ip = "127.0.0.1", Port = 5050 },
                Domain = new()
                {
                    FaultDomain = new()
                    {
                        Region = new() { Name = "eu/süd" }, Zone = new() { Name = "1" },
                    },
                },
                Capabilities = [new() { Type = MasterInfoCapabilityType.AgentUpdate }],
            },
        ]);

        await UntilAsync("a");
        var nodes = await server.AskAsync("nodes", _path);
        Assert.Equal(["json.info_0000000001", "log_replicas"], nodes.Select(node => node.Name));
        Assert.Equal([true, false], nodes.Select(node => node.Owner != 0));
        Assert.All(nodes, node => Assert.Equal("world:31 digest:1", node.Acl));
        Assert.Equal(
            """
            {"address":{"hostname":"m1","ip":"127.0.0.1","port":5050},
            "capabilities":[{"type":"AGENT_UPDATE"}],
            "domain":{"fault_domain":{"region":{"name":"eu/süd"},"zone":{"name":"1"}}},
            "hostname":"m1","id":"a","ip":16777343,"pid":"master@127.0.0.1:5050","port":5050,
            "version":"1.11.0"}
            """.ReplaceLineEndings(""),
            nodes[0].Data);
    }

    [FactWithZooKeeper]
    public async Task A_mock_bound_to_all_addresses_puts_the_IP_of_its_host_name_in_ZooKeeper()
    {
        var options = new MasterServerOptions
        {
            ZooKeeper = $"zk://localhost:{server.Port}{_path}",
            Address = IPAddress.Any,
            Cluster = new() { Hostname = "localhost" },
        };
        await using var group = new ZooKeeperGroup(options, TimeProvider.System, _log);

        group.Update([Master("a") with { Ip = 0, Hostname = "localhost" }]);

        await UntilAsync("a");
        var node = JsonNode.Parse((await server.AskAsync("nodes", _path))[0].Data)!;
        Assert.Equal("127.0.0.1", (string?)node["address"]?["ip"]);
        Assert.Equal("master@127.0.0.1:5050", (string?)node["pid"]);
        Assert.Equal(1, _log.Count("which only this computer reaches"));
    }

    [FactWithZooKeeper]
    [Trait("Fact", "P-056")]
    public async Task A_stock_ZooKeeper_watcher_finds_the_new_leader_after_a_failover()
    {
        // Logs only errors, since a log line could otherwise precede the line that announces the
        // port.
        using var file = new TemporaryFile("[master]\ncount = 3\n[log]\nlevel = 'error'");
        await using var mock = await MockProcess.StartAsync(
            "-c", file.Path, "--zk", $"zk://127.0.0.1:{server.Port}{_path}");
        var first = await UntilLeaderAsync(port => port == mock.Port);

        await mock.Control.DoAsync("master failover --gap 0s --down 0s");

        var second = await UntilLeaderAsync(port => port != mock.Port);
        using var http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
        var state = await http.GetStringAsync($"http://127.0.0.1:{second["port"]}/state");
        Assert.Equal((string?)second["id"], (string?)JsonNode.Parse(state)?["id"]);
        await Patience.UntilAsync(async () =>
            (await MastersAsync()).Split(' ') is { Length: 3 } ids
            && !ids.Contains($"{first["id"]}")
                ? null
                : "the old leader under a new id");
        await mock.StopAsync("TERM");
        Assert.Equal("", await MastersAsync());
    }

    [FactWithZooKeeper]
    public async Task ZooKeeper_never_shows_a_third_master_as_leader_during_a_leader_change()
    {
        await using var relay = new Relay(server.Port);
        var leaders = new ConcurrentQueue<string>();
        relay.OnAnswer = async answer =>
        {
            leaders.Enqueue((await MastersAsync()).Split(' ')[0]);
            return answer;
        };
        await using var group = Open($"127.0.0.1:{relay.Port}");

        foreach (var masters in (string[])["a b c", "c b", "d c b", "b d c", "e"])
        {
            Update(group, masters);
            await UntilAsync(masters);
        }

        await group.DisposeAsync();
        var changes = leaders.Zip(leaders.Skip(1)).Where(pair => pair.First != pair.Second);
        Assert.Equal(["a", "c", "d", "b", "e", ""], changes.Select(pair => pair.Second));
    }

    [FactWithZooKeeper]
    public async Task Remaining_masters_keep_their_znodes_and_an_empty_master_list_deletes_all()
    {
        await using var group = Open($"127.0.0.1:{server.Port}");
        Update(group, "a b c");
        await UntilAsync("a b c");
        var before = await server.AskAsync("nodes", _path);

        Update(group, "b c d");

        await UntilAsync("b c d");
        Assert.Equal(before[1..3], (await server.AskAsync("nodes", _path))[..2]);
        group.Update([]);
        await UntilAsync("");
    }

    [FactWithZooKeeper]
    public async Task A_ZooKeeper_password_makes_znodes_read_only_for_others_and_is_not_logged()
    {
        await using var group = Open($"mesos:s3@cret@127.0.0.1:{server.Port}");
        Update(group, "a");
        await UntilAsync("a");

        await using var stranger = Open($"mesos:s3wrong@127.0.0.1:{server.Port}");
        Update(stranger, "b");

        await UntilLoggedAsync("not allowed; check user and password");
        var nodes = await server.AskAsync("nodes", _path);
        Assert.Equal(2, nodes.Count(node => node.Acl == "world:1 digest:31 digest:1"));
        Assert.NotEqual(0, _log.Count("zk://mesos:***@127.0.0.1"));
        Assert.Equal(0, _log.Count("s3"));
    }

    [FactWithZooKeeper]
    public async Task A_ZooKeeper_create_whose_response_is_lost_leaves_exactly_one_znode()
    {
        await using var relay = new Relay(server.Port);
        var lost = 0;
        relay.OnAnswer = answer => Task.FromResult(
            Encoding.UTF8.GetString(answer).Contains("/json.info_") && ++lost > 0 ? null : answer);
        await using var group = Open($"127.0.0.1:{relay.Port}");

        Update(group, "a b");

        await Patience.UntilAsync(() => Task.FromResult(lost < 2 ? "two lost answers" : null));
        Update(group, "a b c");
        await UntilAsync("a b c");
        Assert.Equal("json.info_0000000003", (await server.AskAsync("nodes", _path))[2].Name);
    }

    [FactWithZooKeeper]
    public async Task A_ZooKeeper_outage_is_logged_once_and_masters_rejoin_after_session_expiry()
    {
        await using var relay = new Relay(server.Port);
        await using var group = Open($"127.0.0.1:{relay.Port}", sessionSeconds: 1.5);
        Update(group, "a b");
        await UntilAsync("a b");

        relay.IsDown = true;
        await UntilAsync("");
        await UntilLoggedAsync("is away");
        var (told, connections) = (_log.Count("is away"), relay.Connections);
        Update(group, "b c");
        await Patience.UntilAsync(
            () => Task.FromResult(relay.Connections < connections + 2 ? "more attempts" : null));

        Assert.Equal(told, _log.Count("is away"));
        relay.IsDown = false;
        await UntilAsync("b c");
        await UntilLoggedAsync("has expired");
        await UntilLoggedAsync("is back");
    }

    [FactWithZooKeeper]
    public async Task If_a_ZooKeeper_server_fails_the_session_and_znodes_carry_on_with_the_next()
    {
        await using var first = new Relay(server.Port);
        await using var group = Open($"127.0.0.1:{first.Port},127.0.0.1:{server.Port}");
        Update(group, "a");
        await UntilAsync("a");
        var before = await server.AskAsync("nodes", _path);

        first.IsDown = true;
        Update(group, "a b");

        await UntilAsync("a b");
        Assert.Equal(before[0], (await server.AskAsync("nodes", _path))[0]);
        Assert.Equal(0, _log.Count("is away"));
    }

    [FactWithZooKeeper]
    public async Task Another_mocks_znode_is_logged_and_kept_and_a_deleted_own_one_is_recreated()
    {
        await using var other = Open($"127.0.0.1:{server.Port}");
        Update(other, "z");
        await UntilAsync("z");
        await using var group = Open($"127.0.0.1:{server.Port}");
        Update(group, "a");
        await UntilAsync("z a");

        await server.AskAsync("delete", $"{_path}/json.info_0000000002");
        await UntilAsync("z a");
        await group.DisposeAsync();

        Assert.Equal("z", await MastersAsync());
        Assert.Equal(1, _log.Count("of another mock: json.info_0000000001."));
    }

    [FactWithZooKeeper]
    public async Task A_ZooKeeper_address_that_speaks_another_protocol_counts_as_unavailable()
    {
        byte[][] answers = ["HTTP/1.1 400 Bad Request"u8.ToArray(), [0, 0, 0, 1, 7]];
        foreach (var (index, answer) in answers.Index())
        {
            await using var relay = new Relay(server.Port);
            relay.OnAnswer = _ => Task.FromResult<byte[]?>(answer);

            await using var group = Open($"127.0.0.1:{relay.Port}");

            await UntilLoggedAsync("its answer is not one of ZooKeeper", index + 1);
        }
    }

    [FactWithZooKeeper]
    public async Task Shutdown_does_not_wait_for_an_unresponsive_ZooKeeper()
    {
        await using var relay = new Relay(server.Port);
        var group = Open($"127.0.0.1:{relay.Port}", sessionSeconds: 600);
        Update(group, "a");
        await UntilLoggedAsync("the masters register at");

        relay.OnAnswer = _ => Task.FromResult<byte[]?>([]);
        var end = group.DisposeAsync().AsTask();

        await Patience.UntilAsync(() => Task.FromResult(end.IsCompleted ? null : "the end"));
        Assert.True(end.IsCompletedSuccessfully);
    }

    [FactWithZooKeeper]
    public async Task A_framework_that_finds_masters_via_ZooKeeper_is_graded_on_parallel_mocks()
    {
        using var folder = new TemporaryFolder("samples/python/framework.py");
        await File.WriteAllTextAsync(folder.PathOf("detect.py"), Detector);
        var start = new ProcessStartInfo(
            "sh",
            [
                "-c",
                "mesosmock grade --only task-failed,stream-closed --kind service --jobs 2 "
                    + $"--zk zk://127.0.0.1:{server.Port}{_path} -- "
                    + "/usr/bin/python3 detect.py {zk}",
            ])
        {
            WorkingDirectory = folder.Path,
            Environment = { ["PATH"] = MockProgram.SearchPath, ["GITHUB_ACTIONS"] = "" },
        };

        var (exitCode, output, errors) =
            await Programs.RunAsync(start, timeMax: TimeSpan.FromMinutes(5));

        Assert.True(exitCode == 0, output + errors);
        Assert.Contains("survived  2 of 2", output);
    }

    [FactWithZooKeeper]
    public async Task A_mock_is_ready_for_its_framework_only_after_a_late_answer_of_ZooKeeper()
    {
        await using var relay = new Relay(server.Port) { IsDown = true };
        var start = SupervisedMock.StartAsync(
            new()
            {
                Port = 0,
                ZooKeeper = $"zk://127.0.0.1:{relay.Port}{_path}",
                ZooKeeperSessionTimeout = TimeSpan.FromMinutes(1),
            },
            new() { Command = ["true", "{zk}"] },
            NullLoggerFactory.Instance,
            TimeProvider.System,
            CancellationToken.None);
        await Patience.UntilAsync(
            () => Task.FromResult(relay.Connections > 3 ? null : "three tries without an answer"));
        var wasEarly = start.IsCompleted;

        relay.IsDown = false;

        await using var mock = await start;
        Assert.False(wasEarly);
        Assert.NotEmpty(await MastersAsync());
    }

    [FactWithZooKeeper]
    public async Task A_framework_does_not_start_while_ZooKeeper_names_another_leader()
    {
        await using var other = Open($"127.0.0.1:{server.Port}");
        Update(other, "a");
        await UntilAsync("a");
        await using var group = Open($"127.0.0.1:{server.Port}");
        var wait = group.AwaitLeaderAsync(isRequired: true, CancellationToken.None);
        Update(group, "b");
        await UntilAsync("a b");
        Update(group, "b c");
        await UntilAsync("a b c");
        Assert.False(wait.IsCompleted);

        other.Update([]);

        await wait;
    }

    [FactWithZooKeeper]
    public async Task The_wait_for_a_killed_runs_node_outlasts_the_granted_session_timeout()
    {
        await using var other = Open($"127.0.0.1:{server.Port}");
        Update(other, "a");
        await UntilLoggedAsync("the masters register at");
        await UntilAsync("a");

        Assert.Contains("after 30 s", await GiveUpAsync(sessionSeconds: 10));
        Assert.Contains("after 80 s", await GiveUpAsync(sessionSeconds: 40));

        // This server grants 600 s at most.
        Assert.Contains("after 1200 s", await GiveUpAsync(sessionSeconds: 900));
    }

    [FactWithZooKeeper]
    public async Task A_real_master_that_comes_between_list_and_create_leads_and_is_found()
    {
        await using var relay = new Relay(server.Port);
        using var connection = new ZooKeeperConnection(TimeProvider.System, Patience.Max);
        var session = await connection.OpenAsync(
            new(IPAddress.Loopback, relay.Port), ZooKeeperSession.New(Patience.Max), default);
        Assert.NotNull(session);
        var nodes = new MasterNodes(connection, _path, session.Id);
        Assert.Null(await nodes.RegisterAsync([], default));
        var answers = 0;
        relay.OnAnswer = async answer =>
        {
            answers++;
            if (answers == 1)
            {
                await server.AskAsync("join", _path);
            }

            return answer;
        };

        var realNode = await nodes.RegisterAsync([MasterNodes.DataOf(Master("a"))], default);

        Assert.Equal($"{_path}/json.info_0000000001", realNode);
        Assert.Equal("? a", await MastersAsync());
    }

    [FactWithZooKeeper]
    public async Task A_new_session_does_not_register_beside_a_master_that_came_in_the_outage()
    {
        await using var relay = new Relay(server.Port);
        await using var group = Open($"127.0.0.1:{relay.Port}", sessionSeconds: 1.5);
        Update(group, "a");
        await UntilAsync("a");
        relay.IsDown = true;
        await UntilAsync("");
        await server.AskAsync("join", _path);
        var before = await server.AskAsync("changes", _path);

        relay.IsDown = false;

        await UntilLoggedAsync("shows that real masters use it");
        Assert.Equal(before, await server.AskAsync("changes", _path));
    }

    [FactWithZooKeeper]
    public async Task The_command_of_an_export_with_ZooKeeper_fails_only_with_the_bug()
    {
        await using var screen = await Terminal.TmuxScreen.OpenAsync();
        var correct = Recipe.TextOf("samples/python/framework.py");
        const string OnEnd = "if slot and state in ENDED:";
        await WriteAsync("framework.py", correct.ReplaceOnce(OnEnd, OnEnd + "\n            1 / 0"));
        await WriteAsync("detect.py", Detector);
        await screen.EnterAsync($"cd {screen.Folder}");
        await screen.StartMockAsync(
            $"--like-mesos --zk zk://127.0.0.1:{server.Port}{_path} -- "
                + "/usr/bin/python3 detect.py {zk}");
        await screen.WaitForAsync("3 tasks running");
        await screen.WaitForAsync("▸● web");
        await screen.PressAsync("f", "f");
        await screen.WaitForAsync("ZeroDivisionError");
        await screen.PressAsync("E", "Enter");
        await screen.WaitForAsync("To run it");
        await screen.CloseAsync();

        await RunPrintedAsync(expectedCode: 1);
        await WriteAsync("framework.py", correct);
        await RunPrintedAsync(expectedCode: 0);

        Task WriteAsync(string name, string text) =>
            File.WriteAllTextAsync(Path.Combine(screen.Folder, name), text);

        async Task RunPrintedAsync(int expectedCode)
        {
            var lines = await File.ReadAllLinesAsync(Path.Combine(screen.Folder, "scenario.toml"));
            await using var run =
                new BackgroundProgram(["sh", "-c", lines[1].TrimStart('#')], screen.Folder);
            await run.ExitsWithAsync(expectedCode);
        }
    }

    private static MasterInfo Master(string id) => new() { Id = id, Ip = 16777343, Port = 5050 };

    private static void Update(ZooKeeperGroup group, string ids) =>
        group.Update([.. ids.Split(' ').Select(Master)]);

    private ZooKeeperGroup Open(
        string servers, double sessionSeconds = 60, TimeProvider? time = null) => new(
        new()
        {
            ZooKeeper = $"zk://{servers}{_path}",
            ZooKeeperSessionTimeout = TimeSpan.FromSeconds(sessionSeconds),
        },
        time ?? new PatientTime(),
        _log);

    /// <summary>Lets the wait for a leader run out, and returns its error.</summary>
    private async Task<string> GiveUpAsync(double sessionSeconds)
    {
        const string Registered = "the masters register at";
        var time = new FakeTimeProvider();
        var earlier = _log.Count(Registered);
        await using var group = Open($"127.0.0.1:{server.Port}", sessionSeconds, time);
        await UntilLoggedAsync(Registered, earlier + 1);
        var wait = group.AwaitLeaderAsync(isRequired: true, CancellationToken.None);
        await Patience.UntilAsync(() =>
        {
            time.Advance(TimeSpan.FromHours(1));
            return Task.FromResult(wait.IsCompleted ? null : "the end of the wait");
        });
        var error = await Assert.ThrowsAsync<IOException>(() => wait);
        return error.Message;
    }

    /// <summary>The masters' ids in the order of the numbers of their ZooKeeper nodes.</summary>
    private async Task<string> MastersAsync() => string.Join(
        ' ',
        from node in await server.AskAsync("nodes", _path)
        where node.Name != "log_replicas"
        select (string?)JsonNode.Parse(node.Data)?["id"] ?? "?");

    private Task UntilAsync(string ids) => Patience.UntilAsync(async () =>
        await MastersAsync() is var found && found == ids ? null : $"'{ids}', not '{found}'");

    /// <summary>Waits until Kazoo's watch has found a leader whose port matches the
    /// predicate.</summary>
    private async Task<JsonNode> UntilLeaderAsync(Func<int?, bool> isWanted)
    {
        JsonNode? leader = null;
        await Patience.UntilAsync(async () =>
            await server.AskAsync("leader", _path) is [var node]
            && isWanted((int?)(leader = JsonNode.Parse(node.Data))?["port"])
                ? null
                : $"another leader than {leader}");
        return leader!; // It has a port.
    }

    private Task UntilLoggedAsync(string text, int times = 1) =>
        Patience.UntilAsync(() => Task.FromResult(_log.Count(text) < times ? text : null));

    private sealed class Lines : ILogger
    {
        private readonly ConcurrentQueue<string> _lines = new();

        public int Count(string text) => _lines.Count(line => line.Contains(text));

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter) =>
            _lines.Enqueue(formatter(state, exception));
    }

    /// <summary>Real time, in which a busy machine cannot use up the wait for a leader.</summary>
    private sealed class PatientTime : TimeProvider
    {
        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var due = dueTime == ZooKeeperGroup.LeaderWaitMin ? Patience.Max : dueTime;
            return base.CreateTimer(callback, state, due, period);
        }
    }
}
