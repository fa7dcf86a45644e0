using System.Net;
using System.Net.Sockets;
using MesosMock.Scenarios.Files;
using MesosMock.Scenarios.Running;
using MesosMock.Server.ZooKeeper;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>The mock says what a framework lacks at its start.</summary>
public sealed class ReadinessTests
{
    [Theory]
    [InlineData(true, @"not started: after 30 s, ZooKeeper at zk://me:\*\*\*@.* does not answer")]
    [InlineData(false, "^$")]
    public async Task A_silent_ZooKeeper_ends_the_start_only_if_the_framework_is_given_its_URL(
        bool isRequired, string expected)
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var time = new FakeTimeProvider();
        var url = $"zk://me:hush@{silent.LocalEndpoint}/mesos";
        await using var group =
            new ZooKeeperGroup(new() { ZooKeeper = url }, time, NullLogger.Instance);
        var wait = group.AwaitLeaderAsync(isRequired, CancellationToken.None);

        time.Advance(TimeSpan.FromSeconds(30));

        var error = await Record.ExceptionAsync(() => wait.WaitAsync(Patience.Max));
        Assert.Matches(expected, error?.Message ?? "");
    }

    [Theory]
    [InlineData("zk://host/mesos", "zk://host/mesos/mock2")]
    [InlineData("zk://host/mesos/", "zk://host/mesos/mock2")]
    [InlineData(null, null)]
    public void A_parallel_mock_gets_its_own_ZooKeeper_node(string? url, string? expected)
    {
        var options = new MasterServerOptions { ZooKeeper = url };

        Assert.Equal(expected, options.WithZooKeeperNode(2).ZooKeeper);
    }

    [Theory]
    [InlineData("wait", "", null)]
    [InlineData("need", "", null)]
    [InlineData("expect", "framework.replicas = 3", null)]
    [InlineData("wait", "framework.kind = 'batch'", null)]
    [InlineData("wait", "", "true")]
    public async Task A_framework_that_launches_nothing_gets_the_hint_on_work_if_it_has_none(
        string verb, string design, string? work)
    {
        var text = $"{design}\nstep = [{{ {verb} = 'count(task(*)) > 0', within = '200ms' }}]";
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario;
        Assert.NotNull(scenario);
        var plan = new RunPlan { Framework = new() { Flags = new(work) } };
        await using var runner =
            await ScenarioRunner.StartAsync(scenario.Server, plan, TimeProvider.System);
        var play = runner.PlayAsync(scenario, CancellationToken.None);

        using var client = new HttpClient();
        using var request =
            new HttpRequestMessage(HttpMethod.Post, $"http://{runner.EndPoint}/api/v1/scheduler");
        request.Content = new StringContent(
            """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"idle"}}}""");
        request.Content.Headers.ContentType = new("application/json");
        using var stream =
            await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);

        const string Hint = "it has launched no task; if it needs work, give --work CMD";
        Assert.Equal(work is null ? Hint : null, (await play).LikelyCause);
    }
}
