using MesosMock.Testing;
using TaskState = MesosMock.Testing.TaskState;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>Tests configuration files, scenario files, steady and findings in the test
/// library.</summary>
public sealed class FileAndScenarioTests : IDisposable
{
    private const string Runs = "count(task(state=RUNNING)) == 3";

    private readonly TemporaryFolder _folder = new();

    private MockScenarioOptions Options => new() { JournalFolder = _folder.Path };

    [Fact]
    public async Task MockCluster_takes_its_cluster_but_not_its_address_from_a_config_file()
    {
        var file = Write("""
            seed = 7
            port = 1
            control.token = "secret"
            [[agents]]
            count = 3
            hostname = "big-{n}"
            """);

        await using var cluster = await MockCluster.StartAsync(new() { ConfigFile = file });

        var state = await cluster.GetStateAsync();
        Assert.Equal(7UL, state.Seed);
        Assert.Equal(["big-0", "big-1", "big-2"], state.Agents.Select(agent => agent.Hostname));
    }

    [Theory]
    [InlineData(9, 1)]
    [InlineData(1, 2)]
    public async Task Explicit_MockCluster_options_override_the_file_even_with_their_defaults(
        ulong seed, int agents)
    {
        var file = Write("seed = 7\nspeed = 4\nmesos.agent_count = 5");

        await using var cluster =
            await MockCluster.StartAsync(new() { ConfigFile = file, Seed = seed, Agents = agents });

        var state = await cluster.GetStateAsync();
        Assert.Equal((seed, agents, 4.0), (state.Seed, state.Agents.Count, state.Clock.Speed));
    }

    [Fact]
    public async Task MockCluster_reports_an_error_in_its_config_file_with_the_line_number()
    {
        var file = Write("[lint]\nignor = []");

        var error = await Assert.ThrowsAsync<ArgumentException>(
            () => MockCluster.StartAsync(new() { ConfigFile = file }));

        Assert.StartsWith($"{file}:2:1: lint.ignor: is unknown", error.Message);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("lint.ignore = ['*']", false)]
    public async Task ExpectNoFindings_fails_on_a_lint_finding_unless_the_finding_is_ignored(
        string keys, bool fails)
    {
        await using var cluster = await StartAsync(keys);
        await cluster.ExpectNoFindingsAsync("hint");
        using var framework =
            await Subscriber.SubscribeAsync(cluster.Url.Port, Subscriber.IdleInfo);
        await framework.CallAsync("\"type\":\"REVIVE\"", Subscriber.Json);

        var error = await Record.ExceptionAsync(() => cluster.ExpectNoFindingsAsync());

        Assert.Equal(fails, error is not null);
        Assert.True(error is null
            || error.Message.Contains("error CALL-STREAM-ID"), error?.Message);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Races)]
    public async Task ExpectSteady_learns_which_tasks_run_and_later_reports_the_missing_ones()
    {
        await using var cluster = await StartAsync("speed = 5");
        cluster.StartDemoFramework();
        await cluster.ExpectSteadyAsync();
        await cluster.Agents().DeactivateAsync();
        await cluster.Tasks("web-1*").ForceAsync(TaskState.Failed);

        var error = await Assert.ThrowsAsync<ExpectationException>(
            () => cluster.ExpectSteadyAsync(TimeSpan.Zero));

        Assert.Contains("2 tasks running, not 3", error.Message);
    }

    [Fact]
    public async Task MockScenario_restarts_an_in_process_scheduler_and_calls_its_work_callback()
    {
        var (starts, works) = (0, 0);
        var file = Write($$"""
            cluster.speed = 5
            variables.limit = "0s"
            step = [
              { wait = "{{Runs}}", within = "{limit}" },
              { do = ["work", "restart"] },
              { expect = "event(SUBSCRIBED)", within = "{limit}" },
            ]
            """);

        var report = await MockScenario.RunAsync(
            file,
            (cluster, token) =>
            {
                starts++;
                return new DemoFramework(new()
                {
                    Master = cluster.Url,
                    Services = ["a", "b", "c"],
                    BatchSlots = 0,
                    StateDirectory = _folder.Path,
                }).RunAsync(token);
            },
            Options with
            {
                Variables = new Dictionary<string, string> { ["limit"] = "5m" },
                Work = _ => Task.FromResult(works++),
            });

        Assert.Equal((2, 1), (starts, works));
        Assert.Contains(": pass after ", report);
    }

    [Fact]
    public async Task MockScenario_starts_afresh_if_a_run_has_missed_its_story()
    {
        List<MockCluster> clusters = [];
        var file = Write("""
            cluster.like_mesos = true
            step = [
              { wait = "count(task(a,state=RUNNING)) == 1", within = "5m" },
              { do = "tasks force task(a) FAILED" },
              { wait = "event(UPDATE, state=FAILED)", within = "5m" },
              { do = "tasks force task(b) FAILED" },
            ]
            told.a = ["FAILED"]
            """);

        var report = await MockScenario.RunAsync(file, RunAsync, Options);

        Assert.Equal(2, clusters.Distinct().Count());
        Assert.Contains("attempt 1 of 5 does not count: step 4 found nothing to hit", report);
        Assert.Contains(": pass after ", report);

        Task RunAsync(MockCluster cluster, CancellationToken token)
        {
            clusters.Add(cluster);
            return new DemoFramework(new()
            {
                Master = cluster.Url,
                Services = clusters.Count == 1 ? ["a"] : ["b", "a"],
                BatchSlots = 0,
            }).RunAsync(token);
        }
    }

    [Fact]
    public async Task A_failed_scenario_step_fails_the_test_with_its_line_number_and_the_journal()
    {
        var file = Write("step = [\n{ expect = 'count(agent(*)) == 9', within = '0s' }]");

        var error = await Assert.ThrowsAsync<ExpectationException>(
            () => MockScenario.RunAsync(file, cluster => cluster.StartDemoFramework(), Options));

        Assert.Contains(":2: step 1:", error.Message);
        Assert.Contains($"{nameof(FileAndScenarioTests)}.A_failed_scenario_step", error.Message);
        Assert.Contains(error.Journal, entry => entry.Type == "SUBSCRIBE");
    }

    [Fact]
    public async Task A_scheduler_that_throws_fails_the_test_with_its_exception()
    {
        var file = Write($"step = [{{ wait = '{Runs}' }}]");

        var error = await Assert.ThrowsAsync<ExpectationException>(() => MockScenario.RunAsync(
            file, (_, _) => throw new InvalidOperationException("no master"), Options));

        Assert.Contains("InvalidOperationException: no master", error.Message);
    }

    [Theory]
    [InlineData("step = [{ wiat = 'steady' }]", "did you mean \"wait\"?")]
    [InlineData("step = [{ do = 'work' }]", "needs the option Work")]
    public async Task MockScenario_throws_an_ArgumentException_for_a_scenario_that_cannot_run(
        string text, string expected)
    {
        var error = await Assert.ThrowsAsync<ArgumentException>(
            () => MockScenario.RunAsync(Write(text), cluster => cluster.StartDemoFramework()));

        Assert.Contains(expected, error.Message);
    }

    public void Dispose() => _folder.Dispose();

    private Task<MockCluster> StartAsync(string keys) => MockCluster.StartAsync(new()
    {
        ConfigFile = Write(keys),
        Configure = options => options.KeepingTasksRunning(),
        Timeout = Patience.Max,
        JournalFolder = _folder.Path,
    });

    private string Write(string text)
    {
        var path = _folder.PathOf("a.toml");
        File.WriteAllText(path, text);
        return path;
    }
}
