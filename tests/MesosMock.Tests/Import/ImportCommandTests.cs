namespace MesosMock.Tests.Import;

public sealed class ImportCommandTests
{
    private const string State =
        """
        {"version": "1.9.0", "slaves": [
          {"id": "m-S0", "hostname": "node-0.example.org", "resources": {"cpus": 8}},
          {"id": "m-S1", "hostname": "db.example.org", "pid": "s@10.0.0.8:5051",
            "resources": {"cpus": 32}},
          {"id": "m-S2", "hostname": "node-1.example.org", "resources": {"cpus": 8}},
          {"id": "m-S3", "hostname": "cache.example.org", "pid": "s@10.0.0.9:5051",
            "resources": {"cpus": 32}}],
         "frameworks": [{}]}
        """;

    [Fact]
    public async Task An_imported_master_state_works_together_with_the_example_configuration()
    {
        using var state = new TemporaryFile(State);
        var example = Path.Combine(Checkout.Root, "config.example.toml");

        var answer = await CommandLineHarness.InvokeAsync(
            ["-c", example, "--from-state", state.Path]);

        Assert.True(answer.Started is not null, answer.Error);
        Assert.Equal(4, answer.Started.Cluster.Agents.Sum(group => group.Count));
    }

    [Theory]
    [InlineData(
        """
        {"slaves": [{"hostname": "a", "pid": "s@192.0.2.1:5051"},
                    {"hostname": "b", "pid": "s@192.0.2.2:15051"}]}
        """,
        "(?s)hostname = .a.\n(?:(?!advertise_port).)*hostname = .b.*advertise_port = 15051")]
    [InlineData(
        """{"slaves": [{"hostname": "a"}, {"hostname": "<hidden>"}, {"hostname": "c"}]}""",
        "hostname = .a c.")]
    [InlineData(
        """
        {"slaves": [{"hostname": "a", "unreserved_resources": {"cpus": 4},
          "reserved_resources_full": {"db": [
            {"name": "disk", "type": "SCALAR", "scalar": {"value": 5}, "role": "db",
             "reservation": {}, "disk": {"source": {"type": "MOUNT", "mount": {"root": "/a"}}}},
            {"name": "mem", "type": "SCALAR", "scalar": {"value": 5}, "role": "db",
             "reservation": {}}]}}]}
        """,
        "(?s)MOUNT.* 1 agent: dynamic reservations")]
    [InlineData(
        """
        {"type": "SUBSCRIBED", "subscribed": {"get_state": {"get_agents": {"agents": [
          {"agent_info": {"hostname": "a",
           "domain": {"fault_domain": {"region": {"name": "r"}, "zone": {"name": "z"}}}}}]}}}}
        """,
        "lacks the master's region")]
    public async Task Each_part_of_a_saved_state_is_imported_or_reported_as_left_out(
        string state, string pattern)
    {
        using var file = new TemporaryFile(state);

        var answer = await CommandLineHarness.InvokeAsync(["config", "import", file.Path]);

        Assert.Matches(pattern, answer.Output + answer.Error);
    }

    [Fact]
    public async Task The_state_import_names_the_task_fields_that_it_leaves_out()
    {
        using var state = new TemporaryFile("""
            {"slaves": [{"id": "S0", "hostname": "a"}], "frameworks": [{"id": "f", "tasks": [
              {"id": "t", "framework_id": "f", "slave_id": "S0", "state": "TASK_RUNNING",
               "limits": {"cpus": 2}, "user": "guest", "executor_id": "e",
               "statuses": [{"labels": [{"key": "a"}]}]}]}]}
            """);

        var answer = await CommandLineHarness.InvokeAsync(
            ["--from-state", state.Path, "--with-tasks"]);

        Assert.Matches("(?s)limits left out.*user left out.*its status left out", answer.Error);
    }

    [Fact]
    public async Task An_import_with_tasks_keeps_the_agent_ids_even_if_no_task_runs()
    {
        using var state = new TemporaryFile("""{"slaves": [{"id": "c-S7", "hostname": "a"}]}""");

        var answer = await CommandLineHarness.InvokeAsync(
            ["--from-state", state.Path, "--with-tasks"]);

        Assert.Equal("c-S7", answer.Started?.Cluster.Agents[0].Ids);
    }

    [Fact]
    public async Task The_state_import_merges_identical_agents_into_one_agent_group()
    {
        using var file = new TemporaryFile(State);

        var answer = await CommandLineHarness.InvokeAsync(["config", "import", file.Path]);

        Assert.Equal(
            $"""
            # From {file.Path}.

            [master]
            version = "1.9.0"

            [mesos]
            capacity = "finite"

            [[agents]]
            count = 2
            hostname = "node-{"{n}"}.example.org"
            resources = "cpus:8;mem:0;disk:0;ports:[]"

            [[agents]]
            count = 2
            hostname = "db.example.org cache.example.org"
            advertise_ip = "10.0.0.8 10.0.0.9"
            advertise_with_agent_port = false
            resources = "cpus:32;mem:0;disk:0;ports:[]"

            """,
            answer.Output);
        Assert.Equal(
            (0, $"{file.Path}: 1 framework: left out with its tasks; --from-state FILE "
                + "--with-tasks copies them\n"),
            (answer.Code, answer.Error));
    }

    [Fact]
    public async Task A_saved_state_and_the_configuration_imported_from_it_give_the_same_agents()
    {
        using var file = new TemporaryFile(State);
        using var configuration = new TemporaryFile(content: null);

        var import = await CommandLineHarness.InvokeAsync(
            ["config", "import", file.Path, configuration.Path]);
        var fromFile = await CommandLineHarness.InvokeAsync(["-c", configuration.Path]);
        var fromState = await CommandLineHarness.InvokeAsync(["--from-state", file.Path]);

        Assert.Equal($"{configuration.Path}: written\n", import.Output);
        Assert.Equal((0, ""), (fromFile.Code, fromFile.Error));
        Assert.Equal(4, fromState.Started!.Cluster.Agents.Sum(group => group.Count));
        Assert.Equal(fromFile.Started!.Cluster.Agents, fromState.Started.Cluster.Agents);
        Assert.Equal("1.9.0", fromState.Started.Cluster.Version);
    }

    [Theory]
    [InlineData("off", "10.0.0.8:6001 10.0.0.9:6001 10.0.0.7:6005")]
    [InlineData("17210", "127.0.0.1:17210 127.0.0.1:17211 127.0.0.1:17212")]
    public async Task Imported_agents_report_their_saved_address_unless_they_listen_on_a_port(
        string port, string expected)
    {
        using var file = new TemporaryFile(
            """
            {"slaves": [
              {"id": "S0", "hostname": "a", "pid": "s@10.0.0.8:6001", "resources": {"cpus": 8}},
              {"id": "S1", "hostname": "b", "pid": "s@10.0.0.9:6001", "resources": {"cpus": 8}},
              {"id": "S2", "hostname": "c", "pid": "s@10.0.0.7:6005", "resources": {"cpus": 4}}]}
            """);
        using var configuration = new TemporaryFile(content: null);
        await CommandLineHarness.InvokeAsync(
            ["config", "import", file.Path, configuration.Path]);

        var fromState = await CommandLineHarness.InvokeAsync(
            ["--from-state", file.Path, "--agent-port", port]);
        var fromFile = await CommandLineHarness.InvokeAsync(
            ["-c", configuration.Path, "--agent-port", port]);

        Assert.Equal(expected, AddressesOf(fromState.Started!.Cluster));
        Assert.Equal(expected, AddressesOf(fromFile.Started!.Cluster));

        static string AddressesOf(ClusterOptions options) => string.Join(
            ' ',
            new TestCluster(options).Cluster.View.Agents
                .Select(agent => agent.ProcessId.Split('@')[1]));
    }

    [Theory]
    [InlineData("--from-state", "version", "1.9.0", "1.4.0")]
    [InlineData("--from-state", "region", "own", "copied")]
    [InlineData("--from-state", "zone", "own", "copied")]
    [InlineData("--from-state", "allocation_interval", "7s", "3s")]
    [InlineData("--from-state", "offer_timeout", "7s", "3s")]
    [InlineData("--flags-from", "allocation_interval", "7s", "3s")]
    [InlineData("--flags-from", "offer_timeout", "7s", "3s")]
    public async Task A_stated_value_wins_over_a_copied_one(
        string option, string key, string stated, string copied)
    {
        using var state = new TemporaryFile("""
            {"version": "1.4.0", "slaves": [{"hostname": "a"}],
             "domain": {"fault_domain": {"region": {"name": "copied"}, "zone": {"name": "copied"}}},
             "flags": {"allocation_interval": "3secs", "offer_timeout": "3secs"}}
            """);
        using var configuration = new TemporaryFile($"master.{key} = '{stated}'");

        var withFile = await ReadAsync("-c", configuration.Path, option, state.Path);
        var withoutFile = await ReadAsync(option, state.Path);

        Assert.Equal(($"\"{stated}\"", $"\"{copied}\""), (withFile, withoutFile));

        async Task<string> ReadAsync(params string[] arguments)
        {
            var answer = await CommandLineHarness.InvokeAsync(arguments);
            Assert.True(answer.Started is not null, answer.Error);
            return answer.Started.Rows.Single(row => row.Path == $"master.{key}").Value;
        }
    }

    [Fact]
    public async Task The_agents_of_the_configuration_follow_those_of_a_saved_state()
    {
        using var file = new TemporaryFile(State);
        using var configuration = new TemporaryFile("seed = 7\n[[agents]]\ncount = 9\n");

        var answer = await CommandLineHarness.InvokeAsync(
            ["-c", configuration.Path, "--from-state", file.Path]);

        Assert.Equal(7UL, answer.Started!.Cluster.Seed);
        Assert.Equal(13, answer.Started.Cluster.Agents.Sum(group => group.Count));
        Assert.Equal(9, answer.Started.Cluster.Agents[^1].Count);
        Assert.Distinct(answer.Started.Rows.Select(row => row.Path));
        Assert.DoesNotContain("is ignored", answer.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("<title>Sign in</title>", " is a page of HTML with the title \"Sign in\"")]
    [InlineData(null, " cannot be read: there is no such file")]
    public async Task An_unreadable_state_file_gives_a_one_line_error(
        string? content, string expected)
    {
        using var file = new TemporaryFile(content);

        var run = await CommandLineHarness.InvokeAsync(["--from-state", file.Path]);
        var import = await CommandLineHarness.InvokeAsync(["config", "import", file.Path]);

        Assert.Equal((2, 2), (run.Code, import.Code));
        Assert.StartsWith(file.Path + expected, import.Error, StringComparison.Ordinal);
        Assert.StartsWith(
            $"--from-state: {file.Path}{expected}", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_agent_group_with_fewer_listed_host_names_than_agents_is_invalid()
    {
        using var file = new TemporaryFile("[[agents]]\ncount = 3\nhostname = \"a b\"\n");

        var answer = await CommandLineHarness.InvokeAsync(["config", "validate", file.Path]);

        Assert.Contains(
            "hostname: has 2 for 3 agents", answer.Error, StringComparison.Ordinal);
    }
}
