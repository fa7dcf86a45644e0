using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Import;

/// <summary>Tests that tasks imported from a saved cluster state run as soon as the mock
/// starts.</summary>
public sealed class RunningTaskTests
{
    private const string Volume = """
        "disk": {"persistence": {"id": "data"}, "volume": {"container_path": "d", "mode": "RW"}},
        """;

    // src/common/http.cpp, json of Task; src/master/readonly_handler.cpp, FullFrameworkWriter.
    private const string State =
        """
        {"slaves": [{"id": "old-S4", "hostname": "a.example.org",
            "resources": {"cpus": 4.0, "mem": 1024.0, "disk": 0.0, "ports": "[31000-31009]"},
            "reserved_resources": {"web": {"cpus": 1.0, "mem": 0.0}},
            "unreserved_resources": {"cpus": 3.0, "mem": 1024.0, "ports": "[31000-31009]"}}],
         "frameworks": [
          {"id": "old-0001", "name": "marathon", "user": "root", "role": "web", "checkpoint": true,
           "failover_timeout": 604800.0, "capabilities": ["PARTITION_AWARE"],
           "tasks": [
             {"id": "web.1", "name": "web", "framework_id": "old-0001", "executor_id": "",
              "slave_id": "old-S4", "state": "TASK_RUNNING", "role": "web",
              "resources": {"cpus": 3.0, "mem": 128.0, "gpus": 0.0, "disk": 0.0,
                "ports": "[31005-31005]"},
              "statuses": [{"state": "TASK_STARTING", "timestamp": 1.0},
                {"state": "TASK_RUNNING", "timestamp": 5.5, "container_status": {"network_infos": [
                  {"ip_addresses": [{"protocol": "IPv4", "ip_address": "172.17.0.2"}]}]}}],
              "labels": [{"key": "k", "value": "v"}],
              "discovery": {"visibility": "FRAMEWORK", "name": "web"}},
             {"id": "web.2", "name": "web", "framework_id": "old-0001", "executor_id": "e",
              "slave_id": "old-S4", "state": "TASK_KILLING", "role": "web",
              "resources": {"cpus": 1.0}},
             {"id": "web.3", "name": "web", "framework_id": "old-0001", "slave_id": "old-S4",
              "state": "TASK_FINISHED", "resources": {"cpus": 1.0}}],
           "completed_tasks": [{}, {}], "offers": [{}],
           "executors": [{"executor_id": "e", "name": "x", "framework_id": "old-0001",
             "slave_id": "old-S4", "resources": {"mem": 32.0}, "role": "web"}]},
          {"id": "old-0002", "name": "idle", "user": "root", "tasks": []}]}
        """;

    [Fact]
    public void A_scheduler_that_subscribes_with_its_old_id_finds_its_imported_tasks()
    {
        var cluster = Start(out var notes);
        var marathon = new FrameworkId("old-0001");
        var before = cluster.Cluster.View.Frameworks.Single();
        var framework = cluster.Subscribe(TestCluster.InfoOf("marathon") with
        {
            Id = marathon,
            Role = "web",
        });

        framework.Call("""{"type":"RECONCILE","reconcile":{"tasks":[]}}""");
        cluster.Advance(3600);

        Assert.Equal((true, false), (before.IsRecovered, before.IsConnected));
        Assert.Equal(
            [("web.1", TaskState.Running), ("web.2", TaskState.Running)],
            framework.Updates.Select(update => (update.TaskId.Value, update.State)));
        Assert.All(framework.Updates, update => Assert.Equal("old-S4", update.AgentId?.Value));
        Assert.Equal(
            [
                "tasks take unreserved resources, since /state does not tell which reservations "
                    + "they hold; GET_STATE does",
                "2 completed tasks: left out",
                "1 task: staging, starting or being killed there, running here",
                "1 task: ended there, left out",
                "1 framework: left out without tasks, as a new master does not know it",
            ],
            notes.Order(StringComparer.Ordinal).Reverse());
    }

    [Theory]
    [InlineData(
        "\"executors\": [",
        """ "executors": [{"executor_id": "idle", "framework_id": "old-0001"}, """,
        "1 executor: left out without running tasks, so its resources are free")]
    [InlineData(
        "TASK_KILLING",
        "TASK_KILLED",
        "1 executor: left out without running tasks, so its resources are free")]
    [InlineData(
        "\"name\": \"x\"",
        """ "command": {"value": "./run"} """,
        "1 executor: command left out; import GET_STATE to keep it")]
    [InlineData("web.2", "web.1", "1 task: left out, as an earlier task has its id")]
    [InlineData(
        "\"frameworks\":",
        """ "unreachable_slaves": 2.0, "frameworks": """,
        "2 agents: unreachable there, so left out")]
    [InlineData(
        "\"frameworks\":",
        """ "version": "1.9.0-rc1", "frameworks": """,
        "the version \"1.9.0-rc1\" left out, as it is not numbers with dots; set [master] version")]
    public void An_import_names_what_it_leaves_out(string part, string replacement, string note)
    {
        Start(out var before);

        Start(out var notes, State.Replace(part, replacement, StringComparison.Ordinal));

        Assert.DoesNotContain(note, before);
        Assert.Contains(note, notes);
    }

    [Fact]
    public void An_import_of_GET_STATE_without_tasks_counts_the_executors()
    {
        using var file = new MemoryStream("""
            {"get_agents": {"agents": [{"hostname": "a", "resources": {"cpus": 1}}]},
             "get_executors": {"executors": [{}, {}]}}
            """u8.ToArray());

        Assert.Equal(["2 executors: left out"], SavedState.Read(file).Notes.Lines);
    }

    [Fact]
    public void An_added_agent_gets_neither_the_id_nor_the_host_name_of_an_imported_one()
    {
        var cluster = Start(out _);

        cluster.Act("agents add");

        var agents = cluster.Cluster.View.Agents;
        Assert.Equal(2, agents.DistinctBy(agent => agent.Id).Count());
        Assert.Equal(2, agents.DistinctBy(agent => agent.Info.Hostname).Count());
    }

    [Fact]
    public void Imported_tasks_keep_their_resources_statuses_and_labels()
    {
        var cluster = Start(out _);

        var agent = cluster.Cluster.View.Agents.Single();
        var task = cluster.Cluster.View.Frameworks.Single().Tasks[0];

        Assert.Equal((4, 160), (agent.Used.Cpus, agent.Used.Mem));
        Assert.Equal(5.5, task.Statuses.Single().Timestamp);
        Assert.Equal(
            "172.17.0.2",
            task.Statuses.Single().ContainerStatus!.NetworkInfos[0].IpAddresses[0].IpAddress);
        Assert.Equal("v", task.Info.Labels!.Items[0].Value);
    }

    [Fact]
    public void Executors_of_imported_tasks_run_and_can_send_messages()
    {
        var cluster = Start(out _);
        var framework = cluster.Subscribe(TestCluster.InfoOf("marathon") with
        {
            Id = new("old-0001"),
            Role = "web",
        });

        var effect = cluster.Act("tasks message task(web.2) hello");

        Assert.Equal("task web.2 sent a message", effect);
        Assert.Single(framework.Events, one => one.Message is { ExecutorId.Value: "e" });
    }

    [Theory]
    [InlineData("DEFAULT", "web.1 web.2")]
    [InlineData("CUSTOM", "web.1")]
    public void Imported_tasks_of_one_default_executor_end_together(string type, string killed)
    {
        var cluster = Start(out _, State
            .Replace("\"executor_id\": \"\"", "\"executor_id\": \"e\"", StringComparison.Ordinal)
            .Replace("\"name\": \"x\"", $"\"type\": \"{type}\"", StringComparison.Ordinal));
        var framework = cluster.Subscribe(TestCluster.InfoOf("marathon") with
        {
            Id = new("old-0001"),
            Role = "web",
        });

        framework.Call("""{"type":"KILL","kill":{"task_id":{"value":"web.1"}}}""");
        cluster.Advance(60);

        Assert.Equal(killed, string.Join(' ', framework.Updates
            .Where(update => update.State == TaskState.Killed)
            .Select(update => update.TaskId.Value)
            .Distinct()
            .Order(StringComparer.Ordinal)));
    }

    [Fact]
    public async Task Running_tasks_are_imported_only_with_the_with_tasks_flag()
    {
        using var file = new TemporaryFile(State);

        var without = await CommandLineHarness.InvokeAsync(["--from-state", file.Path]);
        var with = await CommandLineHarness.InvokeAsync(
            ["--from-state", file.Path, "--with-tasks"]);
        var wrong = await CommandLineHarness.InvokeAsync(["--with-tasks"]);

        Assert.Empty(without.Started!.Server.Inherited);
        Assert.Equal("", without.Started.Cluster.Agents[0].Ids);
        Assert.Equal(2, with.Started!.Server.Inherited.Count);
        Assert.Equal("old-S4", with.Started.Cluster.Agents[0].Ids);
        Assert.Equal((2, "--with-tasks: needs --from-state\n"), (wrong.Code, wrong.Error));
    }

    [Fact]
    public void Importing_GET_STATE_with_tasks_keeps_dynamic_reservations_and_volumes()
    {
        var cluster = Start(out var notes, $$"""
            {"get_state": {
             "get_agents": {"agents": [{"agent_info": {"id": {"value": "S4"}, "hostname": "a"},
               "total_resources": [{{Reserved("cpus", 1, "a")}}, {{Reserved("cpus", 2, "b")}},
                 {{Reserved("disk", 9, "a", Volume)}}]}]},
             "get_frameworks": {"frameworks": [
               {"framework_info": {"id": {"value": "F"}, "name": "f", "user": "u"} }]},
             "get_tasks": {"tasks": [{"name": "t", "task_id": {"value": "t"},
               "framework_id": {"value": "F"}, "agent_id": {"value": "S4"}, "state": "TASK_RUNNING",
               "resources": [{{Reserved("cpus", 2, "b")}}]}]} } }
            """);

        var framework =
            cluster.Subscribe(TestCluster.InfoOf("f") with { Id = new("F"), Role = "db" });
        cluster.Advance(2);

        Assert.Empty(notes);
        var offered = framework.Events.Last(one => one.Offers is not null).Offers!.Offers[0];
        Assert.Equal(
            [("cpus", 1, "a", null), ("disk", 9, "a", "data")],
            offered.Resources.Select(one => (
                one.Name,
                one.Scalar?.Value,
                one.Reservation?.Labels?.Items[0].Value,
                one.Disk?.Persistence?.Id)).Order());
    }

    [Fact]
    public void The_state_import_reports_and_drops_a_RAW_disk_but_keeps_other_resources()
    {
        var cluster = Start(out var notes, $$"""
            {"get_agents": {"agents": [{"agent_info": {"id": {"value": "S4"}, "hostname": "a"},
              "total_resources": [{{Reserved("cpus", 4, "a")}}, {"name": "disk", "type": "SCALAR",
                "scalar": {"value": 9}, "disk": {"source": {"type": "RAW"} } }]}]} }
            """);

        Assert.StartsWith("1 agent: disks left out that are neither", Assert.Single(notes));
        Assert.Equal(4, cluster.Cluster.View.Agents.Single().Total.Cpus);
    }

    [Fact]
    public void The_resources_of_an_imported_task_may_span_several_reservations()
    {
        var cluster = Start(out _, $$"""
            {"slaves": [{"id": "S4", "hostname": "a", "unreserved_resources_full": [],
              "reserved_resources_full":
                {"db": [{{Reserved("cpus", 1, "a")}}, {{Reserved("cpus", 2, "b")}}]} }],
             "frameworks": [{"id": "F", "name": "f", "user": "u", "role": "db", "tasks": [
               {"id": "t", "name": "t", "framework_id": "F", "slave_id": "S4", "role": "db",
                "state": "TASK_RUNNING", "resources": {"cpus": 2.5} }]}]}
            """);

        Assert.Equal(2.5, cluster.Cluster.View.Agents.Single().Used.Cpus);
    }

    [Theory]
    [InlineData(1, 3.5, 0)]
    [InlineData(0, 2.5, 1)]
    public void An_imported_executor_does_not_take_the_resources_of_its_task(
        int reserved, double used, int warnings)
    {
        var cluster = Start(out _, $$"""
            {"slaves": [{"id": "S4", "hostname": "a", "unreserved_resources": {"cpus": 3},
              "reserved_resources": {"db": {"cpus": {{reserved}} } } }],
             "frameworks": [{"id": "F", "name": "f", "user": "u", "role": "db",
               "executors": [{"executor_id": "e", "framework_id": "F", "slave_id": "S4",
                 "resources": {"cpus": 1} }],
               "tasks": [{"id": "t", "name": "t", "framework_id": "F", "slave_id": "S4",
                 "executor_id": "e", "role": "db", "state": "TASK_RUNNING",
                 "resources": {"cpus": 2.5} }]}]}
            """);

        Assert.Equal(used, cluster.Cluster.View.Agents.Single().Used.Cpus);
        Assert.Equal(warnings, cluster.Warnings.Count(text => text.Contains("of executor e")));
    }

    private static string Reserved(string name, int amount, string label, string more = "") => $$"""
        {"name": "{{name}}", "type": "SCALAR", "scalar": {"value": {{amount}} }, {{more}}
         "reservations": [{"type": "DYNAMIC", "role": "db",
           "labels": {"labels": [{"key": "id", "value": "{{label}}"}]} }]}
        """;

    internal static TestCluster Start(out IReadOnlyList<string> notes, string text = State)
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(text));
        var state = SavedState.Read(file, withTasks: true);
        notes = state.Notes.Lines;
        var cluster = new TestCluster(TestCluster.Options() with
        {
            Agents = AgentGroups.Of(state.Agents, withIds: true),
            Capacity = CapacityMode.Finite,
        });
        foreach (var part in state.Running)
        {
            cluster.Apply(new Command.Inherit(part));
        }

        return cluster;
    }
}
