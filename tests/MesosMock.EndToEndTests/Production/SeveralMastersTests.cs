using System.Net.Http.Headers;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Production;

/// <summary>What clients see of three masters. Time stands still between the steps.</summary>
public sealed class SeveralMastersTests : IAsyncLifetime
{
    private const string NoLeader = "503 No leader elected";
    private const string Recovering = "503 Master has not finished recovery";
    private const string Revive = "\"type\":\"REVIVE\"";
    private const string GetVersion = """{"type":"GET_VERSION"}""";

    private OwnMaster _mock = null!; // set before each test

    private int[] Ports => _mock.Ports;

    public Task InitializeAsync() => StartAsync(new());

    public Task DisposeAsync() => _mock.DisposeAsync().AsTask();

    [Theory]
    [InlineData("/api/v1/scheduler", """{"type":"REVIVE","framework_id":{"value":"f"}}""")]
    [InlineData("/api/v1/scheduler", "malformed")]
    [InlineData("/api/v1", GetVersion)]
    [InlineData("/api/v1", """{"type":"SUBSCRIBE"}""")]
    [InlineData("/teardown", "frameworkId=f")]
    [InlineData("/maintenance/schedule", "{}")]
    public async Task An_HTTP_request_in_flight_during_a_master_failover_gets_no_response(
        string path, string body)
    {
        using var connection = new RawConnection(Ports[0]);
        connection.Send($"POST {path} HTTP/1.1\r\nHost: localhost\r\n{Subscriber.Json}\r\n"
            + $"Expect: 100-continue\r\nContent-Length: {body.Length}\r\n\r\n");
        Assert.Contains("100 Continue", await connection.ReadToAsync("\r\n\r\n"));

        await _mock.Control.DoAsync("master failover --gap 0s --down 0s");
        connection.Send(body);

        Assert.Equal("", await connection.ReadToEndAsync());
    }

    [Fact]
    public async Task A_failover_closes_an_operator_stream_without_a_last_chunk()
    {
        const string Body = """{"type":"SUBSCRIBE"}""";
        using var connection = new RawConnection(Ports[0]);
        connection.Send($"POST /api/v1 HTTP/1.1\r\nHost: localhost\r\n{Subscriber.Json}\r\n"
            + $"Content-Length: {Body.Length}\r\n\r\n{Body}");
        await connection.ReadToAsync("SUBSCRIBED");

        await _mock.Control.DoAsync("master failover --gap 0s");

        Assert.DoesNotContain("\r\n0\r\n\r\n", await connection.ReadToEndAsync());
    }

    [Theory]
    [InlineData("POST", "/api/v1/scheduler", "/master/api/v1/scheduler")]
    [InlineData("GET", "/api/v1/scheduler", "/master/api/v1/scheduler")]
    [InlineData("POST", "/master/api/v1", "/master/api/v1")]
    [InlineData("GET", "/tasks?limit=1&a=%20", "/master/tasks?limit=1&a=%20")]
    [InlineData("GET", "/state/a%0D%0Ab", "/master/state/a%0D%0Ab")]
    [InlineData("GET", "/redirect?x", "")]
    [Trait("Fact", "P-047")]
    [Trait("Fact", "P-048")]
    [Trait("Fact", "P-053")]
    [Trait("Fact", "P-055")]
    [Trait("Fact", "S-033")]
    [Trait("Fact", "O-023")]
    [Trait("Fact", "E-019")]
    [Trait("Fact", "E-020")]
    public async Task A_follower_master_redirects_to_the_leader_with_a_URL_that_has_no_scheme(
        string method, string path, string to)
    {
        var answer = await RawConnection.AskAsync(Ports[2], method, path);

        Assert.Equal(
            (307, $"//localhost:{Ports[0]}{to}", ""),
            (answer.Status, answer.Header("Location"), answer.Body));
    }

    [Fact]
    [Trait("Fact", "P-052")]
    [Trait("Fact", "E-021")]
    public async Task A_follower_serves_its_own_health_flags_and_metrics()
    {
        var (leader, follower) = (
            await ReadAsync(0, "/metrics/snapshot"), await ReadAsync(1, "/metrics/snapshot"));
        var flags = (await ReadAsync(1, "/flags")).GetProperty("flags");

        Assert.Equal((1, 2), (Of(leader, "elected"), Of(leader, "slaves_active")));
        Assert.Equal((0, 0), (Of(follower, "elected"), Of(follower, "slaves_active")));
        Assert.Equal($"{Ports[1]}", flags.GetProperty("port").GetString());
        Assert.Equal(200, (await RawConnection.AskAsync(Ports[1], "GET", "/health")).Status);
        Assert.Equal(404, (await RawConnection.AskAsync(Ports[1], "GET", "/redirect/x")).Status);

        static double Of(JsonElement metrics, string name) =>
            metrics.GetProperty($"master/{name}").GetDouble();
    }

    [Fact]
    [Trait("Fact", "P-009")]
    public async Task A_follower_asks_for_credentials_before_it_redirects()
    {
        await _mock.DisposeAsync();
        await StartAsync(AuthenticationTests.Everywhere);
        var alice = AuthenticationTests.Basic("alice:red");

        var without = await RawConnection.AskAsync(Ports[1], "GET", "/state");
        var with = await RawConnection.AskAsync(Ports[1], "GET", "/state", "", alice);

        Assert.Equal((401, 307), (without.Status, with.Status));
    }

    [Fact]
    [Trait("Fact", "P-049")]
    [Trait("Fact", "P-050")]
    [Trait("Fact", "P-051")]
    [Trait("Fact", "S-034")]
    [Trait("Fact", "O-024")]
    [Trait("Fact", "E-022")]
    public async Task After_election_and_recovery_in_a_failover_the_old_leader_is_a_follower()
    {
        var seen = new List<string>();

        foreach (var line in (string[])
            ["master failover", "time step 2s", "time step 3s", "time step 5s"])
        {
            await ActAsync(line);
            seen.Add(await AskAllAsync());
        }

        Assert.Equal(
            [
                $"reset | {NoLeader} | {NoLeader}",
                $"reset | {Recovering} | 307 to 2",
                "reset | 200 | 307 to 2",
                "307 to 2 | 200 | 307 to 2",
            ],
            seen);
    }

    [Fact]
    [Trait("Fact", "P-057")]
    [Trait("Fact", "P-058")]
    public async Task A_framework_finds_the_new_leader_and_keeps_its_id()
    {
        using var before = await Subscriber.SubscribeAsync(Ports[0], Subscriber.IdleInfo);
        var first = await ReadAsync(0, "/state");
        var id = before.FrameworkId;

        await ActAsync("master failover --to 3", "time step 10s");
        var rest = await before.Stream.ReadToEndAsync();
        using var after = await Subscriber.SubscribeAsync(
            Ports[2], $$$"""{"user":"u","name":"b","id":{"value":"{{{id}}}"}}""", id);
        var state = await ReadAsync(2, "/state");

        Assert.DoesNotContain("ERROR", rest);
        Assert.DoesNotContain("\r\n0\r\n\r\n", rest);
        Assert.Equal(id, after.FrameworkId);
        Assert.NotEqual(before.StreamId, after.StreamId);
        Assert.NotEqual(first.GetProperty("id").GetString(), state.GetProperty("id").GetString());
        Assert.Equal($"master@127.0.0.1:{Ports[2]}", state.GetProperty("leader").GetString());
    }

    [Fact]
    public async Task Followers_may_point_to_the_dead_leader_until_the_election()
    {
        await ActAsync("fault add master.failover followers=old-leader");

        Assert.Equal("reset | 307 to 1 | 307 to 1", await AskAllAsync());
    }

    [Fact]
    public async Task Failovers_in_a_row_always_end_with_one_leader()
    {
        await ActAsync([.. Enumerable.Repeat("master failover", 7), "time step 10s"]);

        var answers = (await AskAllAsync()).Split(" | ");

        var leader = Array.IndexOf(answers, "200") + 1;
        Assert.Equal(["200", $"307 to {leader}", $"307 to {leader}"], answers.Order());
    }

    [Fact]
    public async Task Only_a_follower_can_be_named_as_the_next_leader()
    {
        var (status, body) = await _mock.Control.ActAsync("master failover --to 1");

        Assert.Equal(400, status);
        Assert.Contains("master 1 is no follower; followers: 2, 3", $"{body}");
    }

    [Theory]
    [InlineData("master.no-leader --for 30s", $"{NoLeader} | {NoLeader} | {NoLeader}")]
    [InlineData("master.bad-redirect --for 30s", "307 to 2 | 307 to 3 | 307 to 1")]
    [InlineData("master.follower-lost lasts=30s master=3", $"200 | 307 to 1 | {NoLeader}")]
    public async Task A_fault_injected_into_the_masters_ends_after_its_duration(
        string fault, string expected)
    {
        await ActAsync($"fault add {fault}");
        var during = await AskAllAsync();
        await ActAsync("time step 30s");

        Assert.Equal((expected, "200 | 307 to 1 | 307 to 1"), (during, await AskAllAsync()));
    }

    [Fact]
    public async Task A_follower_that_lost_contact_is_not_elected_and_points_to_the_old_leader()
    {
        await ActAsync(
            "fault add master.follower-lost knows=old-leader", "master failover", "time step 5s");

        Assert.Equal("reset | 307 to 1 | 200", await AskAllAsync());
    }

    [Theory]
    [InlineData("no-scheme", "localhost:{0}")]
    [InlineData("wrong-scheme", "https://localhost:{0}/master/state")]
    [InlineData("wrong-port", "//localhost:0/master/state")]
    [InlineData("unknown-host", "//leader.mesos.invalid:{0}/master/state")]
    [InlineData("usual", "//localhost:{0}/master/state")]
    public async Task The_bad_redirect_fault_sends_the_configured_status_and_Location_form(
        string form, string location)
    {
        await ActAsync($"fault add master.bad-redirect location={form} status=302");

        var answer = await RawConnection.AskAsync(Ports[1], "GET", "/state");

        Assert.Equal(
            (302, location.Replace("{0}", $"{Ports[0]}")),
            (answer.Status, answer.Header("Location")));
    }

    [Fact]
    public async Task A_deposed_master_accepts_calls_and_subscriptions_during_a_split_brain()
    {
        using var old = await Subscriber.SubscribeAsync(Ports[0], Subscriber.IdleInfo);
        await ActAsync("fault add master.split-brain --for 30s");

        var during = await AskAllAsync();
        var call = await old.CallAsync("\"type\":\"TEARDOWN\"");
        using var late = await Subscriber.SubscribeAsync(Ports[0], Subscriber.IdleInfo);
        var (stale, fresh) = (await ReadAsync(0, "/state"), await ReadAsync(1, "/state"));
        await ActAsync("time step 30s");
        await Task.WhenAll(old.Stream.ReadToEndAsync(), late.Stream.ReadToEndAsync());

        Assert.Equal(("200 | 200 | 307 to 2", 202), (during, call.Status));
        Assert.Equal($"master@127.0.0.1:{Ports[0]}", stale.GetProperty("leader").GetString());
        Assert.Equal(1, stale.GetProperty("frameworks").GetArrayLength());
        Assert.Equal(0, fresh.GetProperty("frameworks").GetArrayLength());
        Assert.Equal(2, fresh.GetProperty("slaves").GetArrayLength());
        Assert.Equal("307 to 2 | 200 | 307 to 2", await AskAllAsync());
    }

    [Fact]
    public async Task A_SUBSCRIBE_to_a_deposed_master_closes_no_stream_on_the_new_leader()
    {
        await ActAsync("fault add master.split-brain");
        using var framework = await Subscriber.SubscribeAsync(Ports[1], Subscriber.IdleInfo);

        var answer = await RawConnection.AskAsync(
            Ports[0],
            "POST",
            Subscriber.Path,
            $$$"""
            {"framework_id":{"value":"x"},{{{Revive}}},
            "subscribe":{"framework_info":{{{Subscriber.Info}}}}}
            """,
            Subscriber.Json,
            framework.StreamIdHeader);

        Assert.Equal((403, "Framework is not subscribed"), (answer.Status, answer.Body));
    }

    [Fact]
    public async Task A_deposed_master_refuses_the_frameworks_that_a_leader_refuses()
    {
        await ActAsync("fault add master.split-brain");
        using var stream = new RawConnection(Ports[0]);

        stream.Send(
            "POST",
            Subscriber.Path,
            """
            {"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"n","role":"-"}}}
            """,
            Subscriber.Json);

        var first = await (await Subscriber.OpenAsync(Ports[0], stream)).ReadEventAsync();
        Assert.Equal("ERROR", first.GetProperty("type").GetString());
    }

    [Fact]
    public async Task The_stale_read_fault_does_not_make_a_follower_master_claim_to_lead()
    {
        await ActAsync("fault add read.stale", "time step 1m");

        var metrics = await ReadAsync(1, "/metrics/snapshot");

        Assert.Equal(0, metrics.GetProperty("master/elected").GetDouble());
    }

    [Fact]
    public async Task A_client_keeps_its_credential_when_a_follower_redirects_it_to_the_leader()
    {
        await _mock.DisposeAsync();
        await StartAsync(AuthenticationTests.Everywhere);
        var url = new Uri($"http://127.0.0.1:{Ports[1]}/api/v1");
        using var http = new MesosMock.Testing.ClientAccess { Credential = "bob:blue" }
            .CreateClient(url);
        using var call =
            new StringContent(GetVersion, new MediaTypeHeaderValue("application/json"));

        using var answer = await http.PostAsync(url, call);

        Assert.Equal(200, (int)answer.StatusCode);
    }

    [Fact]
    public async Task Operator_changes_on_a_deposed_master_are_lost()
    {
        await ActAsync("fault add master.split-brain --for 30s");

        var answer = await RawConnection.AskAsync(
            Ports[0], "PUT", "/weights", """[{"role":"web","weight":2}]""");

        Assert.Equal(200, answer.Status);
        Assert.Equal(0, (await ReadAsync(1, "/weights")).GetArrayLength());
    }

    [Fact]
    public async Task A_recording_with_principals_and_a_split_brain_can_be_replayed()
    {
        using var record = new TemporaryFile();
        await _mock.DisposeAsync();
        await StartAsync(AuthenticationTests.Everywhere, record.Path);
        var (alice, bob) = (
            AuthenticationTests.Basic("alice:red"), AuthenticationTests.Basic("bob:blue"));
        using var framework = await Subscriber.SubscribeAsync(
            Ports[0], new RawConnection(Ports[0]), header: alice);
        var stranger = await framework.CallAsync(Revive, Subscriber.Json, bob);
        await RawConnection.AskAsync(Ports[1], "GET", "/metrics/snapshot", "", bob);
        await ActAsync("fault add master.split-brain --for 30s");
        await framework.CallAsync(Revive, Subscriber.Json, framework.StreamIdHeader, alice);
        await ActAsync("time step 30s", "master failover", "time step 10s");
        await _mock.DisposeAsync();

        await using var file = File.OpenRead(record.Path);
        var replay = Replay.Run(file);

        Assert.Equal(400, stranger.Status);
        Assert.Null(replay.Difference);
        Assert.DoesNotContain("blue", await File.ReadAllTextAsync(record.Path));
    }

    [Fact]
    public async Task Expired_credentials_get_401_but_the_event_stream_and_control_API_stay_up()
    {
        await _mock.DisposeAsync();
        await StartAsync(AuthenticationTests.Everywhere);
        var (old, next) = (
            AuthenticationTests.Basic("alice:red"), AuthenticationTests.Basic("alice:green"));
        using var framework = await Subscriber.SubscribeAsync(
            Ports[0], new RawConnection(Ports[0]), header: old);

        await ActAsync("fault add auth.expire principal=ali* secret=green");
        var during = (await CallAsync(old), await CallAsync(next));
        await ActAsync("fault heal 1");

        Assert.Equal((401, 202), during);
        Assert.Equal((202, 401), (await CallAsync(old), await CallAsync(next)));

        async Task<int> CallAsync(string header) => (await framework.CallAsync(
            Revive, Subscriber.Json, framework.StreamIdHeader, header)).Status;
    }

    [Fact]
    public async Task The_control_API_of_a_down_master_reports_the_state_of_each_master()
    {
        await ActAsync("master failover", "time step 2s");

        var (_, state) = await _mock.Control.GetAsync("state?only=masters");

        Assert.Equal(
            ["down ", "recovering 2", "following 2"],
            state.GetProperty("masters").EnumerateArray().Select(
                master => $"{master.GetProperty("state")} {master.GetProperty("leader")}"));
    }

    private async Task StartAsync(AuthenticationOptions authentication, string? record = null)
    {
        _mock = await OwnMaster.StartAsync(options => options with
        {
            Authentication = authentication,
            RecordFile = record,
            Cluster = options.Cluster with { FollowerPorts = [0, 0] },
        });
        await ActAsync("time pause");
    }

    private async Task ActAsync(params string[] lines)
    {
        foreach (var line in lines)
        {
            var answer = await RawConnection.AskAsync(
                Ports[0],
                "POST",
                "/mesosmock/v1/actions",
                $$"""{"action":"{{line}}"}""",
                Subscriber.Json,
                AuthenticationTests.Basic("alice:red"));
            Assert.True(answer.Status == 200, answer.Body);
        }
    }

    private async Task<JsonElement> ReadAsync(int master, string path) =>
        JsonElement.Parse((await RawConnection.AskAsync(Ports[master], "GET", path)).Body);

    /// <summary>What each master answers to an operator.</summary>
    private async Task<string> AskAllAsync() =>
        string.Join(" | ", await Task.WhenAll(Ports.Select(AskAsync)));

    private async Task<string> AskAsync(int port)
    {
        using var connection = new RawConnection(port);
        connection.Send("POST", "/api/v1", GetVersion, Subscriber.Json, "Connection: close");
        var parts = (await connection.ReadToEndAsync()).Split("\r\n\r\n");
        if (parts is not [var head, var body])
        {
            return connection.WasReset ? "reset" : "closed";
        }

        var answer = new RawResponse(head);
        return answer.Status switch
        {
            200 => "200",
            307 => $"307 to {Array.IndexOf(Ports, PortOf(answer)) + 1}",
            _ => $"{answer.Status} {body}",
        };

        static int PortOf(RawResponse answer) => new Uri($"http:{answer.Header("Location")}").Port;
    }
}
