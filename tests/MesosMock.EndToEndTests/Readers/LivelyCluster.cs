using System.Net;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Readers;

/// <summary>A fixture for tests of tools that read cluster state: a master with two agents, and a
/// framework whose task runs on one of them.</summary>
public sealed class LivelyCluster : IAsyncLifetime
{
    private const string Info =
        """
        {"user":"me","name":"first","roles":["dev"],"hostname":"s1.example","principal":"me",
        "webui_url":"http://s1.example/","failover_timeout":600,
        "capabilities":[{"type":"MULTI_ROLE"},{"type":"PARTITION_AWARE"}]}
        """;

    private const string Details =
        """
        "container":{"type":"MESOS"},"labels":{"labels":[{"key":"env","value":"test"}]},
        "discovery":{"visibility":"CLUSTER","name":"web",
        "ports":{"ports":[{"number":31000,"name":"http","protocol":"tcp"}]}},
        "resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":1}},
        {"name":"mem","type":"SCALAR","scalar":{"value":64}},
        {"name":"ports","type":"RANGES","ranges":{"range":[{"begin":31000,"end":31001}]}}]
        """;

    private static readonly JsonSerializerOptions Strict = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        RespectRequiredConstructorParameters = true,
    };

    private OwnMaster? _master;
    private TaskRunner? _runner;

    public int Port => _master!.Port;

    internal Subscriber Framework => _runner!.Framework;

    /// <summary>The agent that the task runs on.</summary>
    public string AgentId { get; private set; } = "";

    /// <inheritdoc/>
    public async Task InitializeAsync()
    {
        var moment = DurationDistribution.Constant(TimeSpan.FromMilliseconds(1));
        _master = await OwnMaster.StartInRealTimeAsync(options => options with
        {
            Cluster = options.Cluster with
            {
                TaskState = new() { DelayTaskStarting = moment, DelayTaskNextState = moment },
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
        var runner = new TaskRunner(await Subscriber.SubscribeAsync(Port, Info));
        _runner = runner;
        AgentId = await runner.LaunchAsync(["web.1"], Details);
        await runner.ReadToAsync("web.1", "TASK_RUNNING");
    }

    /// <inheritdoc/>
    public async Task DisposeAsync()
    {
        _runner?.Dispose();
        await _master!.DisposeAsync();
    }

    /// <summary>The response body for a path; the status must be 200.</summary>
    public async Task<string> GetAsync(string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        using var response = await SendAsync(request);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Content.ReadAsStringAsync();
    }

    /// <summary>The whole answer to a request.</summary>
    public async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request)
    {
        using var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{Port}") };
        return await http.SendAsync(request);
    }

    /// <summary>The response for a path, parsed as strictly as a typed reader would.</summary>
    /// <exception cref="JsonException">A member is missing or of another type.</exception>
    public async Task<T> ReadAsync<T>(string path) =>
        JsonSerializer.Deserialize<T>(await GetAsync(path), Strict)!;
}
