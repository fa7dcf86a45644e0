using System.Text.Json.Nodes;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Server;

/// <summary>What ACLs hide from readers: <c>ops</c> may do all, and <c>dev</c> little.</summary>
public sealed class AclEndpointTests
{
    private const string Forbidden = "403 Forbidden.";

    private static readonly string Acls = "{" + string.Join(
        ',',
        Rules("view_frameworks", "users", """{"values":["user"]}"""),
        Rules("view_tasks", "users", """{"values":["user"]}"""),
        Rules("view_executors", "users", """{"values":["user"]}"""),
        Rules("view_roles", "roles", """{"values":["open"]}"""),
        Rules("view_flags", "flags"),
        Rules("access_mesos_logs", "logs"),
        Rules("set_log_level", "level"),
        Rules("update_weights", "roles"),
        Rules("get_endpoints", "paths", """{"values":["/logging/toggle"]}""")) + "}";

    [Theory]
    [Trait("Fact", "P-040, P-041")]
    [InlineData("/state", "")]
    [InlineData("/frameworks", "")]
    [InlineData("/state-summary", "")]
    [InlineData("/tasks", "")]
    [InlineData("/api/v1", "GET_STATE")]
    [InlineData("/api/v1", "GET_FRAMEWORKS")]
    [InlineData("/api/v1", "GET_TASKS")]
    [InlineData("/api/v1", "GET_EXECUTORS")]
    public async Task ACLs_hide_the_frameworks_tasks_and_executors_of_other_users(
        string path, string type)
    {
        using var endpoints = new EndpointHarness(Busy());

        var (_, all) = await endpoints.AskAsAsync("ops", path, CallOf(type));
        var (status, less) = await endpoints.AskAsAsync("dev", path, CallOf(type));

        Assert.Equal(200, status);
        Assert.Contains("\"secret-", all, StringComparison.Ordinal);
        Assert.Contains("\"shown-", less, StringComparison.Ordinal);
        Assert.DoesNotContain("\"secret-", less, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/state", "")]
    [InlineData("/api/v1", "GET_STATE")]
    public async Task A_long_task_list_shows_each_principal_only_the_tasks_that_ACLs_allow(
        string path, string type)
    {
        var cluster = new TestCluster(TestCluster.Options() with { Acls = Acls });
        var framework = cluster.Subscribe("shown-framework", ["open"]);
        var offer = framework.Offers.First();
        framework.Accept(offer, TestFramework.LaunchOf([.. Enumerable.Range(0, 300).Select(number =>
            TestFramework.TaskOf(offer, $"t-{number}", "cpus:0.001;mem:1") with
            {
                Command = new() { Value = "run", User = number == 200 ? "root" : null },
            })]));
        using var endpoints = new EndpointHarness(cluster);
        var (_, alone) = await endpoints.AskAsAsync("dev", path, CallOf(type));

        var (_, all) = await endpoints.AskAsAsync("ops", path, CallOf(type));
        var (_, less) = await endpoints.AskAsAsync("dev", path, CallOf(type));

        Assert.Contains("\"t-200\"", all, StringComparison.Ordinal);
        Assert.DoesNotContain("\"t-200\"", less, StringComparison.Ordinal);
        Assert.Equal(alone, less);
    }

    [Fact]
    [Trait("Fact", "P-041")]
    public async Task Totals_in_master_endpoints_include_the_items_that_ACLs_hide()
    {
        using var endpoints = new EndpointHarness(Busy());

        var summary = (await ReadAsync(endpoints, "/state-summary"))["frameworks"]![0]!;
        var whole = (await ReadAsync(endpoints, "/frameworks"))["frameworks"]![0]!;

        Assert.Equal(2, (int)summary["TASK_STAGING"]!);
        Assert.Equal(1, (double)whole["used_resources"]!["cpus"]!);
        Assert.Single(whole["tasks"]!.AsArray());
        Assert.Equal("{}", whole["executors"]![1]!.ToJsonString());
    }

    [Theory]
    [Trait("Fact", "P-042")]
    [InlineData("/roles", "")]
    [InlineData("/weights", "")]
    [InlineData("/slaves", "")]
    [InlineData("/state-summary", "")]
    [InlineData("/api/v1", "GET_ROLES")]
    [InlineData("/api/v1", "GET_AGENTS")]
    [InlineData("/api/v1", "GET_OPERATIONS")]
    public async Task Endpoints_omit_the_roles_that_ACLs_hide_from_the_principal(
        string path, string type)
    {
        using var endpoints = new EndpointHarness(Busy());

        var (_, all) = await endpoints.AskAsAsync("ops", path, CallOf(type));
        var (_, less) = await endpoints.AskAsAsync("dev", path, CallOf(type));

        Assert.Contains("\"closed\"", all, StringComparison.Ordinal);
        Assert.Contains("\"open\"", less, StringComparison.Ordinal);
        Assert.DoesNotContain("\"closed\"", less, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Fact", "P-043")]
    public async Task The_state_endpoint_omits_the_flags_if_ACLs_hide_them_from_the_principal()
    {
        using var endpoints = new EndpointHarness(Busy(), "master.log");

        var (_, all) = await endpoints.AskAsAsync("ops", "/state");
        var less = (await ReadAsync(endpoints, "/state")).AsObject().Select(member => member.Key);

        Assert.Equal(
            ["external_log_file", "flags"],
            JsonNode.Parse(all)!.AsObject().Select(member => member.Key).Except(less));
    }

    [Theory]
    [Trait("Fact", "P-030, P-043, P-045")]
    [InlineData("/flags", "", Forbidden)]
    [InlineData("/metrics/snapshot", "", Forbidden)]
    [InlineData("/files/debug", "", Forbidden)]
    [InlineData("/files/download?path=/master/log", "", Forbidden)]
    [InlineData("/files/browse?path=/master/log/", "", "")]
    [InlineData("/files/read?path=/master/log&offset=0", "", "")]
    [InlineData("/api/v1", """{"type":"GET_FLAGS"}""", Forbidden)]
    [InlineData("/api/v1", """{"type":"LIST_FILES","list_files":{"path":"/master/log"}}""", "")]
    [InlineData(
        "/api/v1", """{"type":"READ_FILE","read_file":{"path":"/master/log","offset":0}}""", "")]
    [InlineData(
        "/api/v1",
        """
        {"type":"SET_LOGGING_LEVEL","set_logging_level":{"level":1,"duration":{"nanoseconds":1}}}
        """,
        Forbidden)]
    public async Task A_request_that_ACLs_deny_gets_403(
        string target, string body, string answer)
    {
        using var temporary = new TemporaryFile();
        var log = temporary.Path;
        using var endpoints = new EndpointHarness(Busy(), log);

        var allowed = await endpoints.AskAsAsync("ops", target, body);
        var refused = await endpoints.AskAsAsync("dev", target, body);

        Assert.Equal(200, allowed.Status);
        Assert.Equal((403, answer), refused);
    }

    [Fact]
    [Trait("Fact", "P-045")]
    public async Task An_ACL_rule_covers_only_its_own_endpoint_or_call()
    {
        const string Toggle = "/logging/toggle?level=1&duration=1secs";
        using var endpoints = new EndpointHarness(Busy());
        var metrics = """{"type":"GET_METRICS","get_metrics":{}}""";

        Assert.Equal(200, (await endpoints.AskAsAsync("dev", "/api/v1", metrics)).Status);
        Assert.Equal(200, (await endpoints.AskAsAsync("dev", Toggle)).Status);
        Assert.Equal((403, Forbidden), await endpoints.AskAsync(Toggle));
        Assert.Equal(200, (await endpoints.AskAgentAsync(Toggle)).Status);
    }

    [Fact]
    public async Task The_v0_endpoints_enforce_ACLs_and_the_role_whitelist()
    {
        const string Weights = """[{"role":"a","weight":2}]""";
        using var endpoints = new EndpointHarness(
            new(TestCluster.Options() with { Acls = Acls, Roles = ["a"] }));

        Assert.Equal(
            (403, Forbidden), await endpoints.AskAsAsync("dev", "/weights", Weights, "PUT"));
        Assert.Equal((200, ""), await endpoints.AskAsAsync("ops", "/weights", Weights, "PUT"));
        Assert.Equal(405, (await endpoints.AskAsAsync("ops", "/flags", method: "POST")).Status);
        Assert.Equal(
            (400, "Failed to validate remove quota request for path '/master/quota/b': Unknown "
                + "role 'b'"),
            await endpoints.AskAsync("/quota/b", "DELETE"));
    }

    [Fact]
    [Trait("Fact", "P-044")]
    public void Operator_API_events_are_filtered_by_the_same_ACLs_as_the_endpoints()
    {
        var cluster = Busy();
        cluster.Act("agents add 1");
        cluster.Advance(10);
        var rights = ViewRights.Of(cluster.Simulator.Authorizer, "dev");

        var all = string.Concat(cluster.Published.Select(TestCluster.Json));
        var less = cluster.Published.Select(rights.Filter).Where(one => one is not null).ToArray();

        Assert.Contains("\"secret-task\"", all, StringComparison.Ordinal);
        Assert.Contains(less, one => one!.TaskUpdated is not null);
        Assert.DoesNotContain(less, one => TestCluster.Json(one!).Contains("\"secret-"));
        Assert.Equal(
            ["*", "open"],
            less.Single(one => one!.AgentAdded is not null)!.AgentAdded!.Agent.TotalResources
                .Select(resource => resource.Role).Distinct().Order());
    }

    [Fact]
    public void Simulated_competing_frameworks_are_exempt_from_ACLs()
    {
        const string OnlyAgents = """
            {"permissive":false,
             "register_agents":[{"principals":{"type":"ANY"},"agents":{"type":"ANY"}}]}
            """;
        var cluster = new TestCluster(TestCluster.Options(capacity: CapacityMode.Finite) with
        {
            Acls = OnlyAgents,
            Resources = new() { Competitors = 1 },
        });

        cluster.Advance(10);

        Assert.NotEmpty(Assert.Single(cluster.Cluster.View.Frameworks).Tasks);
        Assert.Empty(cluster.Warnings);
    }

    /// <summary>ACL rules that allow everything for <c>ops</c>, some objects for <c>dev</c>, and
    /// nothing for others.</summary>
    private static string Rules(string action, string key, string ofDev = """{"type":"NONE"}""") =>
        $$$"""
        "{{{action}}}":[
          {"principals":{"values":["ops"]},"{{{key}}}":{"type":"ANY"}},
          {"principals":{"values":["dev"]},"{{{key}}}":{{{ofDev}}} },
          {"principals":{"type":"ANY"},"{{{key}}}":{"type":"NONE"}}]
        """;

    private static string CallOf(string type) => type == "" ? "" : $$"""{"type":"{{type}}"}""";

    private static async Task<JsonNode> ReadAsync(EndpointHarness endpoints, string path) =>
        JsonNode.Parse((await endpoints.AskAsAsync("dev", path)).Body)!;

    /// <summary>A cluster in which everything that <c>dev</c> may not see has a name beginning with
    /// "secret-".</summary>
    private static TestCluster Busy()
    {
        var cluster = new TestCluster(
            TestCluster.Options(resources: "cpus:8;mem:4096;disk(open):1;disk(closed):1") with
            {
                Acls = Acls,
            });
        cluster.Watch();
        var shown = cluster.Subscribe("shown-framework", ["open"]);
        var secret = cluster.Subscribe(
            TestCluster.InfoOf("secret-framework", ["closed"]) with { User = "root" });
        Launch(cluster, shown, "open", ("shown-task", null), ("secret-task", "root"));
        Launch(cluster, secret, "closed", ("secret-by-framework", "user"));
        cluster.Operate(
            """
            {"type":"UPDATE_WEIGHTS","update_weights":{"weight_infos":
              [{"role":"open","weight":2},{"role":"closed","weight":2}]}}
            """,
            "ops");
        return cluster;
    }

    /// <summary>Launches tasks, each with an executor of the same name and user, and reserves
    /// resources.</summary>
    private static void Launch(
        TestCluster cluster,
        TestFramework framework,
        string role,
        params (string Name, string? User)[] tasks)
    {
        var offer = framework.Offers.Single();
        var infos = tasks.Select(task =>
            TestFramework.TaskOf(offer, task.Name, "cpus:0.5;mem:64") with
            {
                Command = null,
                Executor = new ExecutorInfo
                {
                    ExecutorId = new(task.Name),
                    Command = new() { Value = "run", User = task.User },
                },
            });
        framework.Accept(offer, TestFramework.LaunchOf([.. infos]), cluster.Read<OfferOperation>(
            $$$"""
            {"type":"RESERVE","id":{"value":"r"},"reserve":{"resources":[{"name":"mem",
             "type":"SCALAR","scalar":{"value":1},"role":"{{{role}}}","reservation":{}}]}}
            """));
    }
}
