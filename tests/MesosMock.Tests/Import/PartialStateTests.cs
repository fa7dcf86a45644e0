using System.Text.Json.Nodes;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Import;

/// <summary>Saved states lack members, since old versions of Mesos write fewer of them.</summary>
public sealed class PartialStateTests
{
    private const string Labels = """[{"key": "k", "value": "v"}]""";

    private const string ContainerStatus = $$"""
        {"container_id": {"value": "c", "parent": {"value": "p"} }, "executor_pid": 7,
         "cgroup_info": {"net_cls": {"classid": 1} },
         "network_infos": [{"name": "net", "groups": ["g"], "labels": {"labels": {{Labels}} },
           "ip_addresses": [{"protocol": "IPv4", "ip_address": "192.0.2.9"}],
           "port_mappings": [{"host_port": 31000, "container_port": 80, "protocol": "tcp"}]}]}
        """;

    private const string Docker = """
        {"type": "DOCKER", "hostname": "h", "network_infos": [{"name": "net"}],
         "volumes": [{"mode": "RO", "container_path": "/a", "host_path": "/b"}],
         "docker": {"image": "web", "network": "BRIDGE", "privileged": false,
           "parameters": [{"key": "label", "value": "a"}],
           "port_mappings": [{"host_port": 31000, "container_port": 80, "protocol": "tcp"}]}}
        """;

    private const string Mesos = """
        {"type": "MESOS", "network_infos": [{"name": "net"}],
         "mesos": {"image": {"type": "DOCKER", "docker": {"name": "web"}}}}
        """;

    private const string TaskMembers = """
        "name": "web", "state": "TASK_RUNNING", "user": "u",
        "discovery": {"visibility": "FRAMEWORK", "name": "web", "ports": {"ports": [
          {"number": 80, "name": "http"}]}},
        "health_check": {"type": "HTTP", "http": {"port": 80, "path": "/"}, "delay_seconds": 1}
        """;

    private const string Cpus = """
        [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 1},
          "allocation_info": {"role": "web"}}]
        """;

    // Without one of these, the import may refuse the file or leave the task out.
    private static readonly string[] RequiredInState =
        ["slaves", "frameworks", "tasks", "id", "framework_id", "slave_id", "state"];

    private static readonly string[] RequiredInGetState =
    [
        "get_state", "get_agents", "get_frameworks", "get_tasks", "agents", "frameworks", "tasks",
        "agent_info", "framework_info", "executor_info", "id", "task_id", "framework_id",
        "agent_id", "executor_id", "state", "name", "user", "type", "value", "key", "visibility",
        "number", "port", "host_port", "container_port", "container_path", "mode", "image",
        "total_resources", "scalar", "nanoseconds",
    ];

    private static readonly string[] MasterPaths =
    [
        "/state", "/state-summary", "/tasks", "/frameworks", "/slaves", "/roles",
        "/metrics/snapshot", "/mesosmock/v1/state", "/mesosmock/v1/tasks?match=all",
    ];

    private static readonly string[] AgentPaths =
        ["/state", "/containers", "/monitor/statistics", "/metrics/snapshot"];

    public static TheoryData<string, string> Kinds()
    {
        TheoryData<string, string> kinds = [];
        foreach (var kind in (string[])["docker", "command", "CUSTOM", "DEFAULT"])
        {
            kinds.Add("/state", kind);
            kinds.Add("GET_STATE", kind);
        }

        return kinds;
    }

    [SampledTheory(0, VerdictCases = 3)]
    [MemberData(nameof(Kinds))]
    public async Task A_saved_task_runs_and_is_shown_without_any_optional_member(
        string source, string kind)
    {
        var whole = source == "/state" ? StateOf(kind) : GetStateOf(kind);
        var required = source == "/state" ? RequiredInState : RequiredInGetState;
        Assert.True(await TryRunAsync(whole));

        List<string> failures = [];
        foreach (var (path, name, state) in WithoutEachMember(whole))
        {
            try
            {
                var runs = await TryRunAsync(state);
                Assert.True(runs || required.Contains(name), "the task does not run");
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                failures.Add($"{path}: {error.GetType().Name}: {error.Message}");
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    [SampledTheory(1)]
    [InlineData("container_id", "192.0.2.9")]
    [InlineData("ip_addresses", "172.17.0.2")]
    [InlineData("ip_address", "172.17.0.2")]
    public void Only_the_missing_part_of_a_container_status_is_made_up(
        string member, string address)
    {
        var state = WithoutEachMember(StateOf("docker")).Single(one => one.Name == member).State;

        var status = StatusOf(RunningTaskTests.Start(out _, state));

        var network = Assert.Single(status.NetworkInfos);
        Assert.Equal(("net", address), (network.Name, network.IpAddresses.Single().IpAddress));
        Assert.Matches(member == "container_id" ? "^[-0-9a-f]{36}$" : "^c$", IdOf(status));
    }

    [Fact]
    public void A_saved_Docker_task_may_have_only_an_IPv6_address()
    {
        var state = StateOf("docker").Replace("192.0.2.9", "2001:db8::9", StringComparison.Ordinal);

        var status = StatusOf(RunningTaskTests.Start(out _, state));

        Assert.Equal("2001:db8::9", status.NetworkInfos[0].IpAddresses[0].IpAddress);
    }

    [Fact]
    public void A_saved_task_without_a_role_has_the_role_of_its_framework()
    {
        var state = WithoutEachMember(StateOf("command"))
            .Single(one => one.Path == "$.frameworks[0].tasks[0].role").State;

        var cluster = RunningTaskTests.Start(out _, state);

        Assert.Equal("web", cluster.Cluster.View.Frameworks.Single().Tasks.Single().Role);
    }

    [Fact]
    public void The_import_counts_the_tasks_whose_agent_is_not_in_the_file()
    {
        var state = StateOf("command").Replace("\"id\": \"S4\"", "\"id\": \"S5\"");

        RunningTaskTests.Start(out var notes, state);

        Assert.Contains("1 task: left out, as its agent is not in the file", notes);
    }

    private static string IdOf(ContainerStatus status) => status.ContainerId?.Value ?? "";

    private static ContainerStatus StatusOf(TestCluster cluster) =>
        cluster.Cluster.View.Frameworks.Single().Tasks.Single().Statuses.Single().ContainerStatus!;

    /// <summary>Imports a state, and reads its task in every way until it is killed.</summary>
    /// <returns>Whether the task ran.</returns>
    private static async Task<bool> TryRunAsync(string state)
    {
        TestCluster cluster;
        try
        {
            cluster = RunningTaskTests.Start(out _, state);
        }
        catch (FormatException)
        {
            // The command line shows this as a problem of the file.
            return false;
        }

        if (cluster.Cluster.View.Frameworks.SelectMany(one => one.Tasks).ToList() is not [var task])
        {
            return false;
        }

        Assert.NotEmpty(IdOf(StatusOf(cluster)));
        await ReadEndpointsAsync(cluster);
        var framework =
            cluster.Subscribe(TestCluster.InfoOf("shop") with { Id = new("F"), Role = "web" });
        framework.Acknowledges = true;
        framework.Call("""{"type":"RECONCILE","reconcile":{"tasks":[]}}""");
        cluster.Advance(20);
        framework.Call($$"""{"type":"KILL","kill":{"task_id":{"value":"{{task.Id.Value}}"} } }""");
        cluster.Advance(20);
        await ReadEndpointsAsync(cluster);
        return framework.Updates.Any(update => update.State == TaskState.Killed);
    }

    private static async Task ReadEndpointsAsync(TestCluster cluster)
    {
        Assert.Equal(200, cluster.Ask("""{"type":"GET_STATE"}""").Status);
        using var endpoints = new EndpointHarness(cluster) { AgentId = "S4" };
        foreach (var path in MasterPaths)
        {
            Assert.Equal((path, 200), (path, (await endpoints.AskAsync(path)).Status));
        }

        foreach (var path in AgentPaths)
        {
            Assert.Equal((path, 200), (path, (await endpoints.AskAgentAsync(path)).Status));
        }

        string[] calls =
        [
            """{"type":"GET_STATE"}""",
            """{"type":"GET_CONTAINERS","get_containers":{"show_nested":true}}""",
        ];
        foreach (var call in calls)
        {
            Assert.Equal(200, (await endpoints.AskAgentAsync("/api/v1", call)).Status);
        }
    }

    private static List<(string Path, string Name, string State)> WithoutEachMember(string whole)
    {
        var root = JsonNode.Parse(whole)!;
        List<(string, string, string)> states = [];
        foreach (var owner in ObjectsOf(root).ToList())
        {
            for (var i = 0; i < owner.Count; i++)
            {
                var (name, value) = owner.GetAt(i);
                owner.RemoveAt(i);
                states.Add(($"{owner.GetPath()}.{name}", name, root.ToJsonString()));
                owner.Insert(i, name, value);
            }
        }

        return states;
    }

    private static IEnumerable<JsonObject> ObjectsOf(JsonNode? node) => node switch
    {
        JsonObject owner => owner.SelectMany(member => ObjectsOf(member.Value)).Prepend(owner),
        JsonArray items => items.SelectMany(ObjectsOf),
        _ => [],
    };

    private static bool HasExecutor(string kind) => kind is "CUSTOM" or "DEFAULT";

    // src/common/http.cpp, json of Task; src/master/readonly_handler.cpp, FullFrameworkWriter.
    private static string StateOf(string kind) => $$"""
        {"slaves": [{"id": "S4", "hostname": "a", "pid": "slave(1)@192.0.2.7:5051",
           "resources": {"cpus": 4}, "unreserved_resources": {"cpus": 3},
           "reserved_resources": {"web": {"cpus": 1} } }],
         "frameworks": [{"id": "F", "name": "shop", "user": "u", "role": "web", "checkpoint": true,
           "failover_timeout": 600, "capabilities": ["PARTITION_AWARE"], "labels": {{Labels}},
           "executors": [{"executor_id": "e", "name": "x", "framework_id": "F", "slave_id": "S4",
             "type": "{{kind}}", "role": "web", "resources": {"cpus": 1}, "labels": {{Labels}} }],
           "tasks": [{"id": "t", "framework_id": "F", "slave_id": "S4", {{TaskMembers}},
             "executor_id": "{{(HasExecutor(kind) ? "e" : "")}}", "role": "web",
             "resources": {"cpus": 1}, "limits": {"cpus": 2}, "labels": {{Labels}},
             "container": {{(kind == "docker" ? Docker : Mesos)}},
             "statuses": [{"state": "TASK_RUNNING", "timestamp": 5, "healthy": true,
               "labels": {{Labels}}, "container_status": {{ContainerStatus}} }]}]}]}
        """;

    // docs/operator-http-api.md, GET_STATE.
    private static string GetStateOf(string kind) => $$"""
        {"get_state": {
         "get_agents": {"agents": [{"agent_info": {"id": {"value": "S4"}, "hostname": "a"},
           "total_resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 4} }]}]},
         "get_frameworks": {"frameworks": [{"framework_info":
           {"id": {"value": "F"}, "name": "shop", "user": "u", "role": "web"} }]},
         "get_executors": {"executors": [{"agent_id": {"value": "S4"}, "executor_info": {
           "executor_id": {"value": "e"}, "framework_id": {"value": "F"}, "resources": {{Cpus}},
           "type": "{{(HasExecutor(kind) ? kind : "CUSTOM")}}", "command": {"value": "run"} } }]},
         "get_tasks": {"tasks": [{"task_id": {"value": "t"}, "framework_id": {"value": "F"},
           "agent_id": {"value": "S4"}, {{TaskMembers}}, "resources": {{Cpus}},
           "executor_id": {{(HasExecutor(kind) ? """{"value": "e"}""" : "null")}},
           "labels": {"labels": {{Labels}} }, "limits": {"cpus": {"value": 2} },
           "kill_policy": {"grace_period": {"nanoseconds": 1000} },
           "container": {{(kind == "docker" ? Docker : Mesos)}},
           "statuses": [{"task_id": {"value": "t"}, "state": "TASK_RUNNING", "timestamp": 5,
             "healthy": true, "source": "SOURCE_EXECUTOR", "agent_id": {"value": "S4"},
             "message": "m", "uuid": "AAAAAAAAAAAAAAAAAAAAAA==", "labels": {"labels": {{Labels}} },
             "check_status": {"type": "TCP", "tcp": {"succeeded": true} },
             "container_status": {{ContainerStatus}} }]}]} } }
        """;
}
