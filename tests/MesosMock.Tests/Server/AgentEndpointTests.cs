using System.Text.Json;
using MesosMock.Protocol.V1;
using TaskStory = MesosMock.Tests.Simulation.TaskStory;

namespace MesosMock.Tests.Server;

/// <summary>Tests what agents answer themselves (Mesos src/slave/http.cpp).</summary>
public sealed class AgentEndpointTests
{
    private const string Runs =
        "/var/lib/mesos/agent/slaves/M-S0/frameworks/M-0000/executors/web/runs";

    private static readonly JsonSerializerOptions Indented =
        new() { WriteIndented = true, NewLine = "\n" };

    [Theory]
    [Trait("Fact", "P-084 to P-087, P-091 to P-093")]
    [InlineData("state")]
    [InlineData("containers")]
    [InlineData("monitor/statistics")]
    public async Task Endpoints_of_a_fully_populated_agent_match_their_golden_files(string name)
    {
        using var agent = new EndpointHarness(Everything());

        var (status, body) = await agent.AskAgentAsync($"/{name}");

        Assert.Equal(200, status);
        Golden.Verify($"Endpoints/agent-{name.Replace('/', '-')}.json", Lines(body));
    }

    [Theory]
    [InlineData(null, 200)]
    [InlineData("{}", 404)]
    public async Task An_agent_serves_the_log_only_if_no_ACL_restricts_the_master_log(
        string? acls, int expected)
    {
        using var log = new TemporaryFile("a line");
        using var agent = new EndpointHarness(
            new TestCluster(TestCluster.Options() with { Acls = acls }), log.Path);

        var (status, _) = await agent.AskAgentAsync("/files/read?path=/slave/log");

        Assert.Equal(expected, status);
    }

    [Theory]
    [InlineData("1.7.3", "/state.json", 200)]
    [InlineData("1", "/monitor/statistics.json", 200)]
    [InlineData("1.8.0", "/state.json", 404)]
    [InlineData("1.7.3", "/flags.json", 404)]
    public async Task An_agent_of_an_old_Mesos_version_serves_the_old_endpoint_paths(
        string version, string path, int expected)
    {
        using var agent =
            new EndpointHarness(new(TestCluster.Options() with { Version = version }));

        var (status, _) = await agent.AskAgentAsync(path);

        Assert.Equal(expected, status);
    }

    [Theory]
    [Trait("Fact", "P-095, P-096")]
    [InlineData("GET_STATE", "")]
    [InlineData("GET_CONTAINERS", ",\"get_containers\":{\"show_nested\":true}")]
    [InlineData("GET_AGENT", "")]
    public async Task Agent_API_responses_match_their_golden_files(string type, string rest)
    {
        using var agent = new EndpointHarness(Everything());

        var (status, body) = await CallAsync(agent, type, rest);

        Assert.Equal(200, status);
        Golden.Verify($"Endpoints/agent-{type}.json", Lines(body));
    }

    [Theory]
    [Trait("Fact", "P-082, P-083")]
    [InlineData("/slave(1)/health", 200)]
    [InlineData("/slave%281%29/state", 200)]
    [InlineData("/health", 200)]
    [InlineData("/flags", 200)]
    [InlineData("/version", 200)]
    [InlineData("/system/stats.json", 200)]
    [InlineData("/containerizer/debug", 200)]
    [InlineData("/logging/toggle", 200)]
    [InlineData("/api/v1", 405)]
    [InlineData("/slave/state", 404)]
    [InlineData("/slave(2)/state", 404)]
    [InlineData("/state.json", 404)]
    [InlineData("/tasks", 404)]
    [InlineData("/frameworks", 404)]
    [InlineData("/redirect", 404)]
    public async Task An_agent_serves_its_own_set_of_HTTP_endpoints(string path, int expected)
    {
        using var agent = new EndpointHarness(new());

        var (status, _) = await agent.AskAgentAsync(path);

        Assert.Equal(expected, status);
    }

    [Fact]
    [Trait("Fact", "P-088, P-090")]
    public async Task A_sandbox_has_stdout_and_stderr_that_show_what_the_task_did()
    {
        using var agent = new EndpointHarness(Everything());
        var directory = await DirectoryOfAsync(agent, "web");

        var (_, list) = await agent.AskAgentAsync($"/files/browse?path={directory}");
        var (_, output) = await agent.AskAgentAsync(
            $"/files/read?path={directory}/stdout&offset=0");
        var (_, latest) = await agent.AskAgentAsync($"/files/download?path={Runs}/latest/stdout");
        var (_, virtually) = await agent.AskAgentAsync(
            "/files/download?path=/frameworks/M-0000/executors/web/runs/latest/stdout");

        Assert.StartsWith(Runs, directory, StringComparison.Ordinal);
        Assert.Equal(
            ["stderr", "stdout"],
            Parse(list).EnumerateArray().Select(file => Text(file, "path").Split('/')[^1]));
        Assert.Equal(
            """
            2023-11-14 22:13:21.000 Starting task web
            2023-11-14 22:13:26.000 Task web runs

            """,
            Text(Parse(output), "data"));
        Assert.Equal(Text(Parse(output), "data"), latest);
        Assert.Equal(latest, virtually);
    }

    [Theory]
    [Trait("Fact", "P-090")]
    [InlineData("/files/browse?path=/var/lib/mesos/agent", 404)]
    [InlineData("/files/read?path=/etc/passwd", 404)]
    [InlineData("/files/read?path=" + Runs + "/latest/../../../../x", 404)]
    [InlineData("/files/read?path=" + Runs + "/latest/none", 404)]
    [InlineData("/files/read?path=" + Runs + "/latest", 400)]
    [InlineData("/files/download?path=" + Runs + "/latest", 400)]
    [InlineData("/files/download?path=" + Runs + "/latest/none", 404)]
    [InlineData("/files/read", 400)]
    public async Task An_agent_refuses_to_read_a_path_that_is_not_a_file_in_a_sandbox(
        string path, int expected)
    {
        using var agent = new EndpointHarness(Everything());

        var (status, _) = await agent.AskAgentAsync(path);

        Assert.Equal(expected, status);
    }

    [Fact]
    [Trait("Fact", "P-089")]
    public async Task Each_task_of_a_pod_has_its_own_sandbox_files()
    {
        using var agent = new EndpointHarness(Everything());
        var directory = await DirectoryOfAsync(agent, "pod");

        var (_, top) = await agent.AskAgentAsync($"/files/browse?path={directory}");
        var (_, tasks) = await agent.AskAgentAsync($"/files/browse?path={directory}/tasks/");
        var (_, own) = await agent.AskAgentAsync(
            $"/files/download?path={directory}/tasks/b/stdout");

        Assert.Equal(
            "-stderr -stdout dtasks",
            string.Join(' ', Parse(top).EnumerateArray().Select(
                file => Text(file, "mode")[0] + Text(file, "path").Split('/')[^1])));
        Assert.Equal(2, Parse(tasks).GetArrayLength());
        Assert.Contains("Starting task b", own, StringComparison.Ordinal);
        Assert.DoesNotContain("task a", own, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Fact", "P-091")]
    [InlineData("framework_id=M-0000&executor_id=web", 200, 1)]
    [InlineData("framework_id=M-0000", 200, 3)]
    [InlineData("framework_id=M-0001", 200, 0)]
    [InlineData("container_id=none", 200, 0)]
    [InlineData("executor_id=web", 400, 0)]
    [InlineData("container_id=x&framework_id=M-0000", 400, 0)]
    public async Task The_containers_endpoint_filters_by_its_query_parameters(
        string query, int expected, int count)
    {
        using var agent = new EndpointHarness(Everything());

        var (status, body) = await agent.AskAgentAsync($"/containers?{query}");

        Assert.Equal(expected, status);
        if (status == 200)
        {
            Assert.Equal(count, Parse(body).GetArrayLength());
        }
    }

    [Fact]
    [Trait("Fact", "P-093")]
    public async Task The_CPU_time_that_an_agent_reports_only_grows_and_depends_on_the_seed()
    {
        var (first, again) = (Everything(), Everything());
        using var agent = new EndpointHarness(first);
        using var twin = new EndpointHarness(again);
        var before = await SecondsAsync(agent);
        first.Advance(60);
        again.Advance(60);

        var after = await SecondsAsync(agent);

        Assert.NotEmpty(before.Zip(after));
        Assert.All(before.Zip(after), pair => Assert.True(pair.Second > pair.First));
        Assert.Equal(after, await SecondsAsync(twin));
    }

    /// <summary>Mesos src/slave/slave.cpp: an agent keeps running while the master cannot reach
    /// it.</summary>
    [Fact]
    public async Task A_partitioned_agent_still_reports_its_unreachable_tasks_as_running()
    {
        var cluster = Everything();
        using var agent = new EndpointHarness(cluster);
        cluster.Act("agents partition agent:S0 --detect 1s --return-after off");
        cluster.Advance(5);

        var (_, state) = await agent.AskAgentAsync("/state");

        Assert.Contains("TASK_RUNNING", state, StringComparison.Ordinal);
        Assert.DoesNotContain("TASK_UNREACHABLE", state, StringComparison.Ordinal);
        Assert.DoesNotContain("master_hostname", state, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Fact", "P-094")]
    [InlineData("{}", 400, "Failed to validate agent::Call: Expecting 'type' to be present")]
    [InlineData("{\"type\":\"GET_METRICS\"}", 400,
        "Failed to validate agent::Call: Expecting 'get_metrics' to be present")]
    [InlineData("{\"type\":\"GET_STATE\"}", 415,
        "Expecting 'Content-Type' of application/json or application/x-protobuf or "
        + "application/recordio", "Content-Type", "text/plain")]
    [InlineData("{\"type\":\"GET_STATE\"}", 406,
        "Expecting 'Accept' to allow application/json or application/x-protobuf or "
        + "application/recordio", "Accept", "text/plain")]
    [InlineData("{\"type\":\"GET_STATE\"}", 406,
        "Streaming response is not supported for GET_STATE call", "Accept", "application/recordio")]
    [InlineData("{\"type\":\"GET_STATE\"}", 400,
        "Expecting 'Message-Content-Type' to be set for streaming requests",
        "Content-Type", "application/recordio")]
    [InlineData("{\"type\":\"GET_STATE\"}", 415,
        "Expecting 'Message-Content-Type' to be not set for non-streaming requests",
        "Message-Content-Type", "application/json")]
    [InlineData("{\"type\":\"GET_STATE\"}", 406,
        "Expecting 'Message-Accept' to be not set for non-streaming responses",
        "Message-Accept", "application/json")]
    public async Task An_invalid_call_gets_the_error_message_of_a_real_agent(
        string body, int expected, string text, string header = "X", string value = "x")
    {
        using var agent = new EndpointHarness(new());

        var answer = await agent.AskAgentAsync("/api/v1", body, (header, value));

        Assert.Equal((expected, text), answer);
    }

    [Theory]
    [InlineData("GET_HEALTH", "", "{\"healthy\":true}")]
    [InlineData("GET_LOGGING_LEVEL", "", "{\"level\":0}")]
    [InlineData("GET_OPERATIONS", "", "{}")]
    [InlineData("GET_RESOURCE_PROVIDERS", "", "{}")]
    [InlineData("GET_VERSION", "", "\"version\":\"1.11.0\"")]
    [InlineData("GET_FLAGS", "", "{\"name\":\"work_dir\",\"value\":\"/var/lib/mesos/agent\"}")]
    [InlineData("GET_METRICS", ",\"get_metrics\":{}",
        "{\"name\":\"slave/registered\",\"value\":1.0}")]
    public async Task Simple_agent_API_calls_get_200_and_the_expected_body(
        string type, string rest, string expected)
    {
        using var agent = new EndpointHarness(new());

        var (status, body) = await CallAsync(agent, type, rest);

        Assert.Equal(200, status);
        Assert.Contains(expected, body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Agent_metrics_count_running_and_ended_tasks()
    {
        using var agent = new EndpointHarness(Everything());

        var (_, body) = await agent.AskAgentAsync("/metrics/snapshot");

        var metrics = Parse(body);
        Assert.Equal(4, metrics.GetProperty("slave/tasks_running").GetDouble());
        Assert.Equal(3, metrics.GetProperty("slave/executors_running").GetDouble());
        Assert.Equal(1, metrics.GetProperty("slave/tasks_finished").GetDouble());
        Assert.Equal(1, metrics.GetProperty("slave/executors_terminated").GetDouble());
    }

    /// <summary>Mesos src/slave/metrics.cpp: an agent's counters belong to its process.</summary>
    [Fact]
    public async Task A_restarted_agent_resets_its_metrics_counters()
    {
        var cluster = Everything();
        using var agent = new EndpointHarness(cluster);
        cluster.Act("agents restart agent:S0 --down 1s");
        cluster.Advance(11);

        var metrics = Parse((await agent.AskAgentAsync("/metrics/snapshot")).Body);

        Assert.Equal(10, metrics.GetProperty("slave/uptime_secs").GetDouble());
        Assert.Equal(0, metrics.GetProperty("slave/tasks_finished").GetDouble());
        Assert.Equal(4, metrics.GetProperty("slave/tasks_running").GetDouble());
    }

    [Fact]
    public async Task A_Docker_task_status_lists_the_sandbox_that_the_agent_reports_as_a_mount()
    {
        var story = new TaskStory([]).Launch(task => task with
        {
            Container = new() { Type = ContainerInfoType.Docker, Docker = new() { Image = "i" } },
        }).Advance(TaskStory.UntilRunning);
        using var agent = new EndpointHarness(story.Cluster);

        var directory = await DirectoryOfAsync(agent, "t");

        var container = JsonElement.Parse(story.Last.Data!.Value.Span)[0];
        var mounted = container.GetProperty("HostConfig").GetProperty("Binds")[0].GetString()!;
        Assert.StartsWith(
            $"{directory}:",
            mounted.Replace(story.Cluster.Cluster.MasterId, "M", StringComparison.Ordinal),
            StringComparison.Ordinal);
    }

    /// <summary>
    /// Mesos src/slave/slave.cpp, _resources_total and _resources_revocable_total;
    /// src/slave/http.cpp, Http::state.
    /// </summary>
    [Fact]
    public async Task Agent_metrics_and_state_report_revocable_resources_separately()
    {
        using var agent = new EndpointHarness(new(TestCluster.Options() with
        {
            Agents =
            [
                new() { Resources = "cpus:4;mem(*):64", DefaultRole = "web", Revocable = "cpus:2" },
            ],
        }));

        var metrics = Parse((await agent.AskAgentAsync("/metrics/snapshot")).Body);
        var state = Parse((await agent.AskAgentAsync("/state")).Body);

        Assert.Equal(4, metrics.GetProperty("slave/cpus_total").GetDouble());
        Assert.Equal(2, metrics.GetProperty("slave/cpus_revocable_total").GetDouble());
        Assert.False(state.GetProperty("resources").TryGetProperty("cpus_revocable", out _));
        Assert.Equal("cpus(web):4;mem:64", Text(state.GetProperty("flags"), "resources"));
    }

    [SampledTheory(1)]
    [InlineData("slave/cpus_used", 2.3)] // four tasks, and three executors
    [InlineData("slave/mem_used", 352)]
    [InlineData("containerizer/fetcher/task_fetches_succeeded", 6)]
    [InlineData("containerizer/fetcher/task_fetches_failed", 0)]
    [InlineData("gc/path_removals_pending", 4)] // a run and its executor, with checkpoints
    [InlineData("resource_provider_manager/subscribed", 0)]
    public async Task Agent_metrics_count_command_executors_and_their_folders(
        string name, double expected)
    {
        using var agent = new EndpointHarness(Everything());

        var (_, body) = await agent.AskAgentAsync("/metrics/snapshot");

        Assert.Equal(expected, Parse(body).GetProperty(name).GetDouble());
    }

    [Fact]
    public async Task Agent_metrics_count_a_failed_URI_fetch()
    {
        Label[] labels =
        [
            new() { Key = "mesosmock.run_for", Value = "0s" },
            new() { Key = "mesosmock.end", Value = "FAILED" },
            new() { Key = "mesosmock.reason", Value = "REASON_CONTAINER_LAUNCH_FAILED" },
        ];
        var options = TaskStory.Options() with { AgentPort = 5051, AllowTaskDirectives = true };
        var story = new TaskStory([], options: options)
            .Launch(task => task with { Labels = new() { Items = [.. labels] } })
            .Advance(1000);
        using var agent = new EndpointHarness(story.Cluster);

        var (_, body) = await agent.AskAgentAsync("/metrics/snapshot");

        Assert.Equal(
            1, Parse(body).GetProperty("containerizer/fetcher/task_fetches_failed").GetDouble());
    }

    [Fact]
    public void An_agent_reports_the_addresses_of_a_container_in_named_networks_only()
    {
        var status = new ContainerStatus { NetworkInfos = [new(), new() { Name = "overlay" }] };

        var shown = ExecutorUsage.WithNamedNetworks(status);

        Assert.Equal(["overlay"], shown.NetworkInfos.Select(network => network.Name));
    }

    [Fact]
    public async Task An_agent_lists_tasks_as_terminated_in_their_last_state_after_a_TEARDOWN()
    {
        var story = new TaskStory([], options: TaskStory.Options() with { AgentPort = 5051 })
            .Launch().Advance(TaskStory.UntilRunning);
        story.Framework.Send(MesosMock.Protocol.V1.Scheduler.CallType.Teardown);
        using var agent = new EndpointHarness(story.Cluster);

        var (_, body) = await CallAsync(agent, "GET_TASKS", "");

        Assert.Equal(
            ["terminated_tasks TASK_RUNNING"],
            Parse(body).GetProperty("get_tasks").EnumerateObject().SelectMany(list =>
                list.Value.EnumerateArray().Select(task => $"{list.Name} {Text(task, "state")}")));
    }

    [Theory]
    [InlineData(3_000_000_000, 5_000_000_000)]
    [InlineData(long.MaxValue, long.MaxValue)]
    public void The_grace_period_of_a_command_executor_is_that_of_its_task_plus_2_seconds(
        long grace, long expected)
    {
        var story = new TaskStory([])
            .Launch(task => task with { KillPolicy = new() { GracePeriod = new(grace) } });

        var agent = new AgentProcessView(story.Agent, story.Cluster.Simulator);

        Assert.Equal(
            expected, agent.Frameworks[0].Executors[0].Info.ShutdownGracePeriod?.Nanoseconds);
    }

    /// <summary>A cluster with an ended task, a command task, a task of an executor, and a
    /// pod.</summary>
    private static TestCluster Everything()
    {
        var cluster = new TestCluster(TestCluster.Options() with
        {
            AgentPort = 5051,
            TaskRules =
            [
                new() { Match = "task(old)", RunFor = DurationOf(1) },
                new() { Match = "task(*)", RunFor = DurationOf(3600) },
            ],
        });
        var framework = cluster.SubscribeJson(
            """
            {"user":"u","name":"f","roles":["dev"],"checkpoint":true,"failover_timeout":60,
             "capabilities":[{"type":"MULTI_ROLE"},{"type":"PARTITION_AWARE"}]}
            """);
        framework.Acknowledges = true;
        var offer = framework.Offers.First();
        var own = TestFramework.TaskOf(offer, "own") with
        {
            Command = null,
            Executor = new()
            {
                Type = ExecutorInfoType.Custom,
                ExecutorId = new("mine"),
                Name = "My executor",
                Command = new() { Value = "./run" },
                Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
            },
        };
        framework.Accept(
            offer,
            TestFramework.LaunchOf(
                TestFramework.TaskOf(offer, "old"), TestFramework.TaskOf(offer, "web"), own),
            new()
            {
                Type = OfferOperationType.LaunchGroup,
                LaunchGroup = new()
                {
                    Executor = new()
                    {
                        Type = ExecutorInfoType.Default,
                        ExecutorId = new("pod"),
                        FrameworkId = framework.Id,
                        Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:1"),
                    },
                    TaskGroup = new()
                    {
                        Tasks =
                        [
                            TestFramework.TaskOf(offer, "a"), TestFramework.TaskOf(offer, "b"),
                        ],
                    },
                },
            });
        cluster.Advance(30);
        return cluster;
    }

    private static async Task<string> DirectoryOfAsync(EndpointHarness agent, string executor)
    {
        var (_, state) = await agent.AskAgentAsync("/state");
        return Parse(state).GetProperty("frameworks")[0].GetProperty("executors").EnumerateArray()
            .Single(one => Text(one, "id") == executor).GetProperty("directory").GetString()!;
    }

    private static async Task<double[]> SecondsAsync(EndpointHarness agent)
    {
        var (_, body) = await agent.AskAgentAsync("/monitor/statistics");
        return
        [
            .. Parse(body).EnumerateArray().Select(one =>
                one.GetProperty("statistics").GetProperty("cpus_user_time_secs").GetDouble()),
        ];
    }

    private static Task<(int Status, string Body)> CallAsync(
        EndpointHarness agent, string type, string rest) =>
        agent.AskAgentAsync("/api/v1", $$"""{"type":"{{type}}"{{rest}}}""");

    private static string Text(JsonElement element, string name) =>
        element.GetProperty(name).GetString()!;

    private static JsonElement Parse(string body)
    {
        using var document = JsonDocument.Parse(body);
        return document.RootElement.Clone();
    }

    private static string Lines(string body) =>
        JsonSerializer.Serialize(Parse(body), Indented) + "\n";

    private static DurationDistribution DurationOf(int seconds) =>
        DurationDistribution.Constant(TimeSpan.FromSeconds(seconds));
}
