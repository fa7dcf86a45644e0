using System.Net;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>What a scenario file may contain, and how its errors are reported.</summary>
public sealed class ScenarioReaderTests
{
    private const string AnyStep = """step = [{ wait = "steady" }]""";

    [Fact]
    public void All_scenario_errors_are_reported_at_once_with_line_and_step()
    {
        var loaded = Read("""
            variables = { outage = "45s" }
            step = [
              { nevr = "lint(error)" },
              { do = "agents partiton agent(S0)" },
              { expect = "event(UPDATE)", wait = "event(UPDATE)", within = "30" },
              { after = "{outige}", expect = "cout(task(*)) == 1" },
            ]
            [cluster]
            speeed = 2
            """);

        Assert.Null(loaded.Scenario);
        Assert.Collection(
            loaded.Problems,
            Is("a.toml:3: step 1: \"nevr\" is unknown", "did you mean \"never\"?"),
            Is("a.toml:4: step 2: do: ", "partition\"?"),
            Is("a.toml:5: step 3: expect and wait cannot be combined", "one verb"),
            Is("a.toml:5: step 3: within = \"30\": a duration needs a unit", "\"30s\""),
            Is("a.toml:6: step 4: {outige} is no variable", "did you mean \"outage\"?"),
            Is("a.toml:6: step 4: expect: \"cout\" is unknown", "did you mean \"count\"?"),
            Is("a.toml:9:1: speeed: is unknown", "did you mean \"speed\"?"));

        static Action<string> Is(string start, string end) => line =>
        {
            Assert.StartsWith(start, line);
            Assert.EndsWith(end, line);
        };
    }

    [Theory]
    [InlineData("{ after = '1s' }", "has no verb")]
    [InlineData("{ do = [] }", "do is an array; allowed: a text")]
    [InlineData("{ do = 'record start x' }", "a scenario writes none")]
    [InlineData("{ do = ['heal', 'ratio save'] }", "a scenario writes none")]
    [InlineData("{ do = 'fault add update.duplicat' }", "update.duplicate")]
    [InlineData("{ do = 'ratio set task_faild=0.1' }", "task_failed")]
    [InlineData("{ do = 'undo {cut}', id = 'cut' }", "{cut} is no variable")]
    [InlineData("{ do = 'heal', times = 2 }", "times needs every")]
    [InlineData("{ do = 'heal', every = '0s' }", "every must be above 0s")]
    [InlineData("{ do = 'heal', within = '2s' }", "within needs a when")]
    [InlineData("{ do = 'heal', after = 5 }", "needs a unit")]
    [InlineData("{ do = 'heal', after = '{replicas}s' }", "only known during the run")]
    [InlineData("{ do = 'heal', id = 'agent' }", "is built in")]
    [InlineData("{ do = 'heal' }, { expect = 'steady' }", "before the first do")]
    [InlineData("{ wait = 'steady', late = '60s' }", "late does not go with wait")]
    [InlineData("{ expect = 'steady', late = '10s' }", "late must be longer than within")]
    [InlineData("{ expect = 'steady', otherwise = 'week' }", "weak")]
    [InlineData("{ expect = 'steady', since = 'x' }", "no earlier step")]
    [InlineData("{ never = 'not steady' }", "cannot be used in a never")]
    [InlineData("{ do = 'heal', id = 'x' }, { never = 'call(KILL)', until = 'x' }", "no later")]
    [InlineData("{ expect = 'process(ENDED)' }", "process(EXITED)")]
    [InlineData("{ let = { n = 'task(*)' } }", "must be a count")]
    [InlineData("{ never = 'event(UPDATE, reason=RECONCILATION)' }", "\"RECONCILIATION\"?")]
    [InlineData("{ repeat = 2 }", "steps are missing")]
    [InlineData("{ repeat = 2, step = [{ do = 'panik' }] }", "step 1.1: do:")]
    public void An_invalid_scenario_step_is_reported(string steps, string expected) =>
        Assert.Contains(expected, Assert.Single(Read($"step = [{steps}]").Problems));

    [Fact]
    public void Variable_expansion_in_a_scenario_has_a_size_limit()
    {
        var loaded = Read($$"""
            variables = { a = "{{new string('x', 100_000)}}" }
            step = [{ do = "heal", after = "{{string.Concat(Enumerable.Repeat("{a}", 50_000))}}" }]
            """);

        Assert.Contains("add over 100000 characters", Assert.Single(loaded.Problems));
    }

    [Fact]
    public void A_scenario_cannot_make_the_mock_listen_beyond_loopback_or_write_files()
    {
        var loaded = Read($$"""
            {{AnyStep}}
            [cluster]
            ip = "0.0.0.0"
            port = 5050
            agent_port = 5051
            hostname = "elsewhere"
            log = { file = "log" }
            journal = { file = "journal" }
            control = { ip = "0.0.0.0", port = 5052, hosts = ["elsewhere"] }
            """);

        var server = loaded.Scenario!.Server;
        Assert.Equal(9, loaded.Warnings.Count(line => line.Contains("is ignored")));
        Assert.Equal((IPAddress.Loopback, 0), (server.Address, server.Port));
        Assert.Equal(new ClusterOptions().Hostname, server.Cluster.Hostname);
        Assert.Empty(server.ControlHosts);
        Assert.All(
            (object?[])
            [
                server.ControlAddress, server.ControlPort, server.Cluster.AgentPort,
                server.JournalFile, server.LogFile, server.RecordFile, server.SaveRatios,
            ],
            Assert.Null);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("cluster.emulation.task_state.follow_capabilities = false", false)]
    public void In_a_scenario_task_states_follow_framework_capabilities_by_default(
        string key, bool expected)
        => Assert.Equal(
            expected,
            Read($"{AnyStep}\n{key}").Scenario!.Server.Cluster.TaskState.FollowCapabilities);

    [Theory]
    [InlineData("", null, 1)]
    [InlineData("cluster.seed = 2", null, 2)]
    [InlineData("cluster.seed = 2\nseed = 3", null, 3)]
    [InlineData("cluster.seed = 2\nseed = 3", 4L, 4)]
    public void The_most_specific_seed_setting_of_a_scenario_wins(
        string keys, long? flag, ulong expected) => Assert.Equal(
        expected,
        ScenarioReader.Read("a", $"{AnyStep}\n{keys}", ScenarioOverrides.None with { Seed = flag })
            .Scenario!.Server.Cluster.Seed);

    [Fact]
    public void The_set_option_overrides_scenario_variables_in_durations_and_numbers()
    {
        const string Text = """
            variables = { pause = "1s", n = 2 }
            step = [{ repeat = "{n}", after = "{pause}", step = [{ do = "heal" }] }]
            """;

        var step = ScenarioReader
            .Read("a", Text, new(new Dictionary<string, string> { ["pause"] = "3s" }, null))
            .Scenario!.Steps[0];

        Assert.Equal((2, TimeSpan.FromSeconds(3)), (step.Times, step.After));
    }

    [Fact]
    public void The_config_path_in_a_scenario_is_relative_to_the_scenario_file()
    {
        using var folder = new TemporaryFolder();
        var path = folder.PathOf("a.toml");
        File.WriteAllText(path, $"config = 'fast.toml'\n{AnyStep}");
        File.WriteAllText(folder.PathOf("fast.toml"), "speed = 7\nport = 1");

        var server = ScenarioReader.Load(path, ScenarioOverrides.None).Scenario!.Server;

        Assert.Equal((7, 0), (server.Speed, server.Port));
    }

    private static LoadedScenario Read(string text) =>
        ScenarioReader.Read("a.toml", text, ScenarioOverrides.None);
}
