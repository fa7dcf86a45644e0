using System.Net.Sockets;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Readers;

/// <summary>Tests for tools that query agents directly, after finding them through the
/// master.</summary>
public sealed class AgentReadersTests : IAsyncLifetime, IDisposable
{
    private const string Metrics =
        """
        registered uptime_secs executors_registering executors_running executors_terminating
        frameworks_active executors_terminated executors_preempted tasks_failed tasks_finished
        tasks_killed tasks_lost tasks_running tasks_staging tasks_starting
        valid_framework_messages invalid_framework_messages valid_status_updates
        invalid_status_updates
        """;

    private readonly HttpClient _http = new();
    private OwnMaster? _master;
    private TaskRunner? _runner;
    private string _agentId = "";

    /// <inheritdoc/>
    public async Task InitializeAsync()
    {
        var moment = DurationDistribution.Constant(TimeSpan.FromMilliseconds(1));
        _master = await OwnMaster.StartInRealTimeAsync(options => options with
        {
            Cluster = options.Cluster with
            {
                AgentPort = 0,
                TaskState = new()
                {
                    DelayTaskStarting = moment,
                    DelayTaskNextState = moment,
                },
                TaskRules =
                [
                    new()
                    {
                        Match = "task(*)",
                        RunFor = DurationDistribution.Constant(TimeSpan.FromHours(1)),
                    },
                ],
            },
        });
        _runner = new(await Subscriber.SubscribeAsync(_master.Port));
        _agentId = await _runner.LaunchAsync(["web.1"]);
        await _runner.ReadToAsync("web.1", "TASK_RUNNING");
    }

    /// <inheritdoc/>
    public async Task DisposeAsync() => await _master!.DisposeAsync();

    /// <inheritdoc/>
    public void Dispose()
    {
        _http.Dispose();
        _runner?.Dispose();
    }

    /// <summary>
    /// As the official command line looks for an agent (src/python/cli_new/lib/cli/mesos.py,
    /// get_agent_address), and the web interface for a sandbox (src/webui/app/controllers.js).
    /// </summary>
    [Fact]
    public async Task Task_output_can_be_located_and_read_starting_from_the_master()
    {
        var address = await AddressOfAsync(_agentId);
        var state = await ReadAsync($"http://{address}/slave(1)/state?jsonp=f");
        var executor = state.GetProperty("frameworks")[0].GetProperty("executors")[0];
        var directory = executor.Text("directory");

        var output = await ReadAsync(
            $"http://{address}/files/read?path={directory}/stdout&offset=0&length=50000&jsonp=f");

        Assert.Equal("web.1", executor.Text("id"));
        Assert.Contains("Starting task web.1\n", output.Text("data"), StringComparison.Ordinal);
    }

    /// <summary>
    /// What mesos_exporter reads of an agent (mesos/mesos_exporter, slave.go and slave_monitor.go).
    /// </summary>
    [Fact]
    public async Task An_agent_serves_the_metrics_and_statistics_that_monitoring_tools_read()
    {
        var address = await AddressOfAsync(_agentId);

        var metrics = await ReadAsync($"http://{address}/metrics/snapshot");
        var statistics = await ReadAsync($"http://{address}/monitor/statistics");

        Assert.All(
            Metrics.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Concat(
                    from kind in (string[])["cpus", "gpus", "mem", "disk"]
                    from end in (string[])["total", "used", "revocable_total", "revocable_used"]
                    select $"{kind}_{end}"),
            name => Assert.True(metrics.TryGetProperty($"slave/{name}", out _), name));
        Assert.Equal("web.1", statistics[0].Text("source"));
        Assert.True(
            statistics[0].GetProperty("statistics").GetProperty("cpus_limit").GetDouble() > 0);
    }

    [Fact]
    public async Task An_agent_that_is_down_refuses_connections_until_it_is_back()
    {
        var address = await AddressOfAsync(_agentId);
        var number = _agentId[(_agentId.LastIndexOf('S') + 1)..];

        await ActAsync($"agents partition agent:S{number}");
        Assert.True(await AnswersAsync(address));
        await ActAsync($"agents kill agent:S{number}");
        Assert.False(await AnswersAsync(address));
        await ActAsync($"agents heal agent:S{number}");
        Assert.True(await AnswersAsync(address));
    }

    [Fact]
    public async Task Adding_an_agent_at_runtime_opens_its_HTTP_port_and_removing_it_closes_that()
    {
        await ActAsync("agents add 1");
        var agents = await AgentsAsync();
        var added = agents[^1];

        Assert.Equal(3, agents.Select(agent => agent.Text("pid")).Distinct().Count());
        Assert.True(await AnswersAsync(added.Text("pid").Split('@')[1]));
        await ActAsync("agents remove agent:S2");
        Assert.False(await AnswersAsync(added.Text("pid").Split('@')[1]));
    }

    [Fact]
    public async Task An_agent_port_in_use_is_reported_at_startup()
    {
        using var other = new TcpListener(System.Net.IPAddress.Loopback, 0);
        other.Start();
        var port = ((System.Net.IPEndPoint)other.LocalEndpoint).Port;

        var error = await Assert.ThrowsAsync<IOException>(() => OwnMaster.StartInRealTimeAsync(
            options => options with { Cluster = options.Cluster with { AgentPort = port } }));

        Assert.Contains(
            $"cannot listen on 127.0.0.1:{port}: ", error.Message, StringComparison.Ordinal);
        Assert.EndsWith("; see agent_port", error.Message, StringComparison.Ordinal);
    }

    private async Task ActAsync(string line) => await _master!.Control.ActAsync(line);

    private async Task<string> AddressOfAsync(string agentId) =>
        (await AgentsAsync()).Single(agent => agent.Text("id") == agentId)
            .Text("pid").Split('@')[1];

    private async Task<JsonElement[]> AgentsAsync()
    {
        var state = await ReadAsync($"http://127.0.0.1:{_master!.Port}/slaves");
        return [.. state.GetProperty("slaves").EnumerateArray()];
    }

    private async Task<bool> AnswersAsync(string address)
    {
        try
        {
            using var response = await _http.GetAsync(new Uri($"http://{address}/health"));
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    /// <summary>Reads JSON or JSONP.</summary>
    private async Task<JsonElement> ReadAsync(string url)
    {
        var body = await _http.GetStringAsync(new Uri(url));
        var json = body.StartsWith("f(", StringComparison.Ordinal) ? body[2..^1] : body;
        using var document = JsonDocument.Parse(json);
        return document.RootElement.Clone();
    }
}
