using System.Text.Json;
using System.Text.Json.Serialization;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>Tests the test library's MockCluster, with a mock in this process and in
/// another.</summary>
public sealed class MockClusterTests
{
    private static readonly MockClusterOptions Patient = new() { Timeout = Patience.Max };

    private static readonly JsonSerializerOptions Strict = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    [LinuxFact(Linux.Addresses)]
    public async Task With_the_LikeMesos_option_agents_have_loopback_addresses_as_host_names()
    {
        await using var cluster = await MockCluster.StartAsync(new() { LikeMesos = true });

        var state = await cluster.Control.GetStateAsync("agents");

        Assert.Equal(["127.1.0.1", "127.1.0.2"], state.Agents.Select(agent => agent.Hostname));
    }

    [Fact]
    public void The_LikeMesos_option_has_the_same_effect_as_like_mesos_in_a_config_file()
    {
        using var file = new TemporaryFile("like_mesos = true");

        var byOption = ServerOptions.Of(new() { LikeMesos = true }).Cluster;
        var byKey = ServerOptions.Of(new() { ConfigFile = file.Path }).Cluster;

        Assert.Equal(
            (byKey.Capacity, byKey.TaskState, byKey.TaskRules.Single().RunFor),
            (byOption.Capacity, byOption.TaskState, byOption.TaskRules.Single().RunFor));
    }

    [Fact]
    public void The_LikeMesos_option_does_not_override_settings_of_the_config_file()
    {
        const string Keys = """
            emulation.task_state.delay_task_starting = "9s"
            agents = [{ count = 1, hostname = "own" }]
            """;
        using var plain = new TemporaryFile(Keys);
        using var withKey = new TemporaryFile($"like_mesos = true\n{Keys}");

        var byOption = ServerOptions.Of(new() { ConfigFile = plain.Path, LikeMesos = true });
        var byKey = ServerOptions.Of(new() { ConfigFile = withKey.Path });

        Assert.Equal(byKey.Cluster.TaskState, byOption.Cluster.TaskState);
        Assert.Equal("own", byOption.Cluster.Agents[0].Hostname);
        Assert.Single(byOption.Cluster.TaskRules);
    }

    [Fact]
    public async Task Concurrent_clusters_are_isolated_from_each_other()
    {
        await using var one = await MockCluster.StartAsync(Patient with { Seed = 7, Agents = 3 });
        await using var other = await MockCluster.StartAsync(Patient with { Seed = 8 });

        await one.Agents("S1").KillAsync();
        await one.WaitForAsync("count(agent(state=registered)) == 2");

        Assert.Equal(3, (await one.GetStateAsync()).Agents.Count);
        Assert.All((await other.GetStateAsync()).Agents, agent =>
            Assert.Equal("registered", agent.State));
    }

    [Fact]
    public async Task The_client_types_cover_every_field_of_the_control_API_responses()
    {
        await using var cluster = await MockCluster.StartAsync(Patient with { Speed = 20 });
        await cluster.Faults.AddAsync(new("update.duplicate")
        {
            Target = "task(none-*)",
            Parameters = new Dictionary<string, string> { ["copies"] = "3" },
        });
        using var framework = await Subscriber.SubscribeAsync(cluster.Url.Port);
        await cluster.WaitForAsync("event(OFFERS)");
        using var http = new HttpClient();
        var root = new Uri(cluster.Url, "/mesosmock/v1/");

        var state = await http.GetStringAsync(new Uri(root, "state"));
        var journal = await http.GetStringAsync(new Uri(root, "journal"));
        var actions = await http.GetStringAsync(new Uri(root, "actions"));

        Assert.NotEmpty(JsonSerializer.Deserialize<MockState>(state, Strict)!.Offers);
        Assert.All(
            journal.Split('\n', StringSplitOptions.RemoveEmptyEntries),
            line => JsonSerializer.Deserialize<MockJournalEntry>(line, Strict));
        var list = JsonDocument.Parse(actions).RootElement.GetProperty("actions");
        Assert.NotEmpty(list.Deserialize<ActionDescription[]>(Strict)!);
        Assert.Equal("3", (await cluster.Control.GetFaultsAsync())[0].Parameters["copies"]);
    }

    [Fact]
    public async Task By_default_ExpectCall_also_matches_a_scheduler_call_made_before_it()
    {
        await using var cluster = await MockCluster.StartAsync(Patient);
        using var framework = await Subscriber.SubscribeAsync(cluster.Url.Port);

        var seen = await cluster.ExpectCallAsync("SUBSCRIBE");
        await cluster.ExpectNeverAsync(
            "call(SUBSCRIBE)", TimeSpan.FromMilliseconds(1), after: seen);
        var failure = await Assert.ThrowsAsync<ExpectationException>(() =>
            cluster.ExpectNeverAsync("call(SUBSCRIBE)", Patience.Max));

        Assert.Contains("expected:      never call(SUBSCRIBE)", failure.Message);
    }

    [Fact]
    public async Task A_failed_expectation_reports_what_happened_and_keeps_the_journal()
    {
        using var folder = new TemporaryFolder();
        await using var cluster = await MockCluster.StartAsync(
            Patient with { Seed = 7, JournalFolder = folder.Path });
        using var framework = await Subscriber.SubscribeAsync(cluster.Url.Port);

        var failure = await Assert.ThrowsAsync<ExpectationException>(() => cluster.ExpectCallAsync(
            "SUBSCRIBE", framework: "nobody", within: TimeSpan.FromMilliseconds(1)));

        Assert.Contains("Expectation not met within 0.001 s (cluster ", failure.Message);
        Assert.Contains("call(SUBSCRIBE, framework=nobody) came 0 times", failure.Message);
        Assert.Contains("nearest:       SUBSCRIBE", failure.Message);
        Assert.Contains("-> call     SUBSCRIBE", failure.Message);
        Assert.Contains(failure.Journal, entry => entry is { Kind: "call", Type: "SUBSCRIBE" });
        var file = Assert.Single(Directory.GetFiles(folder.Path));
        Assert.Contains(file, failure.Message);
        Assert.Equal(failure.Journal.Count, (await File.ReadAllLinesAsync(file)).Length);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Races)]
    public async Task The_MockCluster_API_can_drive_a_mock_in_another_process()
    {
        await using var mock = await MockProcess.StartAsync("--seed", "7", "-logLevel=error");
        using var framework = await Subscriber.SubscribeAsync(mock.Port);
        await using var cluster = await MockCluster.ConnectAsync(
            new($"http://127.0.0.1:{mock.Port}"), Patient);

        var cut = await cluster.Agents("S1").PartitionAsync();
        await cluster.ExpectNeverAsync("call(SUBSCRIBE)", TimeSpan.FromMilliseconds(1));
        await cluster.UndoAsync(cut.Sequence);
        await cluster.WaitForAsync("count(agent(*)) == 2");

        Assert.Equal(7UL, (await cluster.GetStateAsync()).Seed);
    }

    [Fact]
    public async Task The_test_library_fires_and_heals_a_fault_rule_by_its_number()
    {
        await using var cluster = await MockCluster.StartAsync(Patient);

        var added = await cluster.Faults.AddAsync(
            new("agent.partition-return") { Target = "agent(S0)", IsArmed = false });
        await cluster.Faults.FireAsync(added.FaultNumber!.Value);
        var fired = Assert.Single(await cluster.Control.GetFaultsAsync()).Fired;
        await cluster.Faults.HealAsync(added.FaultNumber.Value);

        Assert.Equal(1, fired);
        Assert.Equal("healed", Assert.Single(await cluster.Control.GetFaultsAsync()).State);
    }

    [Fact]
    public async Task The_findings_and_rules_of_the_linter_can_be_read()
    {
        await using var cluster = await MockCluster.StartAsync(Patient);
        using var framework = await Subscriber.SubscribeAsync(cluster.Url.Port);

        await framework.CallAsync("\"type\":\"KILL\"");
        await cluster.Control.WaitAsync("lint(CALL-MALFORMED)", Patience.Max, after: 0);

        var finding = Assert.Single((await cluster.Control.GetLintAsync("error")).Findings);
        var rules = await cluster.Control.GetLintRulesAsync();
        Assert.Equal(("CALL-MALFORMED", 1), (finding.Rule, finding.Count));
        Assert.Equal(finding.Remedy, rules.Single(one => one.Rule == finding.Rule).Remedy);
        Assert.Empty((await cluster.Control.GetLintAsync(rule: "ACK-*")).Findings);
    }

    [Fact]
    public async Task The_control_API_state_lists_offers_that_a_framework_has_not_answered()
    {
        await using var cluster = await MockCluster.StartAsync(Patient);
        await cluster.Time.PauseAsync();
        using var framework = await Subscriber.SubscribeAsync(cluster.Url.Port);
        await cluster.ExpectEventAsync("OFFERS");
        Assert.Empty((await cluster.GetStateAsync()).Waits);

        await cluster.Time.StepAsync(TimeSpan.FromMinutes(5));

        var wait = Assert.Single((await cluster.GetStateAsync()).Waits);
        Assert.Equal("answer_offers", wait.Kind);
        Assert.EndsWith("without an answer (5 min)", wait.Text);
        Assert.StartsWith("Call ACCEPT or DECLINE", wait.Advice);
        Assert.Null(wait.TaskId);
    }

    [Fact]
    public async Task The_control_API_client_can_stream_the_journal()
    {
        await using var cluster = await MockCluster.StartAsync(Patient);

        await cluster.Time.PauseAsync();
        var entry = await cluster.Control.StreamJournalAsync(after: 0, kind: "action").FirstAsync();

        Assert.Equal("time pause", entry.Detail?.Split(':')[0]);
    }
}
