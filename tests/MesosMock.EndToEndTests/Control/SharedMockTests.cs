using System.Net;
using MesosMock.Server.Control;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>One test cannot spoil the next in silence, and any URL of a mock leads to that mock.
/// </summary>
public sealed class SharedMockTests
{
    private const string Endless = "fault add conn.refused lasts=never";

    private static readonly MockClusterOptions Patient = new() { Timeout = Patience.Max };

    [Fact]
    public async Task After_a_foreign_reset_no_check_passes_until_the_tests_own_reset()
    {
        await using var mock = await MockCluster.StartAsync();
        await using var first = await MockCluster.ConnectAsync(mock.Url, Patient);
        await using var second = await MockCluster.ConnectAsync(mock.Url, Patient);

        await second.ResetAsync();

        Func<Task>[] calls =
        [
            () => first.ExpectNoFindingsAsync(),
            () => first.ExpectNeverAsync("call(KILL)", TimeSpan.Zero),
            () => first.ExpectSteadyAsync(),
            () => first.AddAgentsAsync(),
        ];
        foreach (var call in calls)
        {
            var refusal = await Assert.ThrowsAsync<ControlException>(call);
            Assert.Contains("must run one at a time", refusal.Message);
        }

        await second.ExpectNoFindingsAsync();
        await first.ResetAsync();
        await first.ExpectNoFindingsAsync();
    }

    [Fact]
    public async Task A_reset_by_a_test_ends_all_that_an_earlier_test_has_set()
    {
        await using var mock = await MockCluster.StartAsync();
        await mock.ActAsync("expect set replicas=5 run_for=1m run_for.a-*=1s");
        await mock.ActAsync("break event(UPDATE,state=FAILED)");
        await using var next = await MockCluster.ConnectAsync(mock.Url, Patient);

        await next.ResetAsync();

        var failure = await Assert.ThrowsAsync<ExpectationException>(
            () => next.WaitForAsync("call(KILL)", TimeSpan.Zero));
        Assert.DoesNotMatch("expect set|break ", failure.Message);
    }

    [Fact]
    public async Task A_report_names_what_a_reset_has_kept()
    {
        await using var mock = await MockCluster.StartAsync();
        await mock.ActAsync("expect set replicas=5 gang_size=auto");
        await mock.ActAsync("break event(UPDATE,state=FAILED)");

        await mock.ActAsync("cluster reset --keep");
        await mock.ActAsync("break call(ACCEPT)");

        var failure = await Assert.ThrowsAsync<ExpectationException>(
            () => mock.WaitForAsync("call(KILL)", TimeSpan.Zero));
        Assert.Matches("note: +\"expect set replicas=5 kind=service\" still", failure.Message);
        Assert.Contains("\"break event(UPDATE,state=FAILED)\" is still set", failure.Message);
        Assert.DoesNotContain("break call(ACCEPT)\"", failure.Message);
    }

    [Fact]
    public async Task Requests_during_resets_wait_for_the_fresh_cluster()
    {
        // A busy computer may stop this thread between its connection and its request.
        var patient = ServerOptions.Of(new()) with { FirstRequestWait = Patience.Max };
        await using var mock = await MockCluster.StartAsync(patient, new(), new(), test: null);
        var resets = ResetAsync();
        var statuses = new HashSet<int>();

        while (!resets.IsCompleted)
        {
            using var connection = new RawConnection(mock.Url.Port);
            connection.Send("GET /state HTTP/1.1\r\nHost: localhost\r\n\r\n");
            statuses.Add((await connection.ReadResponseAsync()).Status);
        }

        await resets;
        Assert.Equal([200], statuses);

        async Task ResetAsync()
        {
            for (var i = 0; i < 10; i++)
            {
                await mock.ResetAsync();
            }
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_next_test_waits_out_a_refusal_of_connections(bool usesCtl)
    {
        await using var mock = await MockCluster.StartAsync();
        await mock.ActAsync("fault add conn.refused lasts=1s");
        await mock.WaitForAsync("fault(conn.refused)", Patience.Max);

        if (usesCtl)
        {
            var reset = await MockCommand.RunAsync("ctl", "--url", $"{mock.Url}", "cluster reset");
            Assert.Equal(0, reset.ExitCode);
            return;
        }

        await using var next = await MockCluster.ConnectAsync(mock.Url, Patient);
        Assert.NotEmpty((await next.GetStateAsync()).Agents);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_mock_ends_a_refusal_only_if_it_keeps_a_test_out(bool isTest)
    {
        await using var master = await OwnMaster.StartAsync();
        using var client = new ControlClient(new($"http://127.0.0.1:{master.Port}"));
        client.Session = isTest ? new(TimeProvider.System) : null;
        await client.ActAsync("time pause");
        await client.ActAsync(Endless);
        await client.ActAsync("time step 1ms");

        master.Clock.Advance(TimeSpan.FromSeconds(LockOutGuard.SecondsMax));

        var rule = Assert.Single(await client.GetFaultsAsync());
        Assert.Equal(isTest, rule.State == "healed");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task With_a_control_port_a_refusal_ends_only_if_tests_connect_at_the_master(
        bool isAtMaster)
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { ControlAddress = IPAddress.Loopback, ControlPort = 0 });
        var port = isAtMaster ? master.Port : master.ControlEndPoint!.Port;
        await using var test = await MockCluster.ConnectAsync(new($"http://127.0.0.1:{port}"));
        await test.ActAsync("time pause");
        await test.ActAsync(Endless);
        await test.ActAsync("time step 1ms");

        master.Clock.Advance(TimeSpan.FromSeconds(LockOutGuard.SecondsMax));

        var rule = Assert.Single(await test.Control.GetFaultsAsync());
        Assert.Equal(isAtMaster, rule.State == "healed");
    }

    [Theory]
    [InlineData(Endless, "heal", 409)]
    [InlineData("fault add conn.refused", "time pause", 409)]
    [InlineData("fault add conn.refused", "heal", 200)]
    [InlineData($"{Endless} --for 2s", "heal", 200)]
    public async Task A_test_without_a_lasting_connection_gets_no_endless_refusal(
        string line, string before, int status)
    {
        await using var master = await OwnMaster.StartAsync();
        await master.Control.DoAsync(before);
        using var connection = new RawConnection(master.Port);
        connection.Send("GET /mesosmock/v1/connect HTTP/1.1\r\nHost: localhost\r\n\r\n");
        var cluster = (await connection.ReadResponseAsync()).Header(SharedCluster.Header);

        connection.Send(
            "POST",
            "/mesosmock/v1/actions",
            $$"""{"action":"{{line}}"}""",
            "Content-Type: application/json",
            "Connection: close",
            $"{SharedCluster.Header}: {cluster}");

        Assert.Equal(status, (await connection.ReadResponseAsync()).Status);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_test_finds_both_ports_from_either(bool isAtMaster)
    {
        await using var master = await OwnMaster.StartInRealTimeAsync(
            options => options with { ControlAddress = IPAddress.Loopback, ControlPort = 0 });
        var port = isAtMaster ? master.Port : master.ControlEndPoint!.Port;

        await using var cluster = await MockCluster.ConnectAsync(new($"http://127.0.0.1:{port}"));

        await cluster.ActAsync(Endless);
        Assert.Equal($"http://127.0.0.1:{master.Port}/api/v1/scheduler", $"{cluster.SchedulerUrl}");
    }

    [Theory]
    [InlineData("/api/v1/scheduler")]
    [InlineData("/master/state?jsonp=x")]
    [InlineData("/mesosmock/v1/")]
    [InlineData("/#agents")]
    public async Task A_path_of_the_mock_in_its_URL_is_no_prefix(string path)
    {
        await using var mock = await MockCluster.StartAsync();

        await using var cluster = await MockCluster.ConnectAsync(new(mock.Url, path));

        var added = await MockCommand.RunAsync("ctl", "--url", $"{cluster.Url}", "agents add");
        await cluster.WaitForAsync("count(agent(*)) == 3");
        Assert.Equal(0, added.ExitCode);
        Assert.Equal(mock.SchedulerUrl, cluster.SchedulerUrl);
    }

    [Fact]
    public async Task No_route_runs_below_a_path_that_a_proxy_passes_for_Mesos()
    {
        await using var master = await OwnMaster.StartAsync();
        using var connection = new RawConnection(master.Port);

        connection.Send("GET /master/mesosmock/v1/journal HTTP/1.1\r\nHost: localhost\r\n\r\n");

        Assert.Equal(421, (await connection.ReadResponseAsync()).Status);
    }

    [Fact]
    public async Task A_referral_that_leads_to_another_mock_is_refused()
    {
        await using var master = await OwnMaster.StartAsync();
        using var connection = new RawConnection(master.Port);

        connection.Send("GET /mesosmock/v1/connect HTTP/1.1\r\nHost: localhost\r\n"
            + $"{SharedCluster.Header}: other\r\n\r\n");

        Assert.Contains("another mock answers", (await connection.ReadResponseAsync()).Body);
    }

    [Fact]
    public async Task A_prefix_that_no_proxy_has_removed_changes_nothing()
    {
        await using var mock = await MockCluster.StartAsync();

        var (code, _, errors) =
            await MockCommand.RunAsync("ctl", "--url", $"{mock.Url}b/", "agents add");

        Assert.Equal(1, code);
        Assert.Contains("this mock has no path /b;", errors);
        Assert.Equal(2, (await mock.GetStateAsync()).Agents.Count);
    }

    [Fact]
    public async Task An_address_without_a_scheme_is_refused_with_the_right_form()
    {
        var error = await Assert.ThrowsAsync<ArgumentException>(
            () => MockCluster.ConnectAsync(new("localhost:5050")));

        Assert.Contains("use http://HOST:PORT", error.Message);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Only_a_mock_without_like_mesos_warns_a_test_that_connects()
    {
        await using var plain = await MockProcess.StartAsync();
        await using var alike = await MockProcess.StartAsync("--like-mesos");

        Assert.Contains("--like-mesos changes", (await plain.Control.ReadAsync("connect")).Text);
        Assert.Contains("\"warnings\":[]", (await alike.Control.ReadAsync("connect")).Text);
    }
}
