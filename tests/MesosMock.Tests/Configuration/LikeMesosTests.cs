using System.Net;

namespace MesosMock.Tests.Configuration;

/// <summary>Tests the switch that makes the defaults those of Mesos.</summary>
public sealed class LikeMesosTests
{
    [Theory]
    [InlineData("", "--like-mesos")]
    [InlineData("like_mesos = true", "--headless")]
    [InlineData("realistic = true\n[[agents]]\ncount = 2", "--headless")]
    public async Task The_like_mesos_setting_changes_all_defaults_that_differ_from_Mesos(
        string text, string flag)
    {
        using var file = new TemporaryFile(text);

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path, flag]);

        var options = answer.Started!.Cluster;
        Assert.Equal(
            (CapacityMode.Finite, false, true),
            (options.Capacity, options.TaskState.SendTaskStaging,
                options.TaskState.FollowCapabilities));
        var names = new TestCluster(options).Cluster.View.Agents.Select(agent => agent.Hostname);
        Assert.Equal(2, names.Distinct().Select(IPAddress.Parse).Count(IPAddress.IsLoopback));
    }

    [Theory]
    [InlineData("127.1.0.1 mesos-agent-0.localhost", "127.1.0.1 127.1.0.2 own")]
    [InlineData("mesos-agent-0.localhost", "mesos-agent-0.localhost mesos-agent-1.localhost own")]
    [InlineData("", "127.1.0.1 127.1.0.2 own")]
    public void With_like_mesos_agents_get_host_names_that_resolve_to_the_local_host(
        string local, string expected)
    {
        var configured = new ClusterOptions
        {
            Agents =
            [
                new() { Count = 2, Hostname = "{loopback}" },
                new() { Count = 1, Hostname = "own" },
            ],
        };

        var options = MesosMock.Server.LoopbackNames.Complete(configured, local.Contains);

        var names = new TestCluster(options).Cluster.View.Agents.Select(agent => agent.Hostname);
        Assert.Equal(expected, string.Join(' ', names));
    }

    [Theory]
    [InlineData("run")]
    [InlineData("demo")]
    public async Task The_host_names_of_like_mesos_apply_to_the_demo_and_an_exported_scenario(
        string command)
    {
        var answer = await CommandLineHarness.InvokeAsync([command, "--like-mesos"]);

        var view = new TestCluster(answer.Started!.Cluster).Cluster.View;
        Assert.Contains("hostname = \"{loopback}\"", ClusterTables.LinesOf(view));
    }

    [Theory]
    [InlineData("", "--like-mesos")]
    [InlineData("like_mesos = true", "--headless")]
    public async Task The_task_timing_of_like_mesos_survives_a_config_reload_and_scenario_export(
        string text, string flag)
    {
        using var file = new TemporaryFile(text);
        var started = (await CommandLineHarness.InvokeAsync(["-c", file.Path, flag])).Started!;

        var reloaded = started.Read!().Settings!.Cluster;
        var tables = ClusterTables.LinesOf(new TestCluster(started.Cluster).Cluster.View);
        var scenario = string.Join('\n', tables.Prepend("step = [{ wait = 'steady' }]"));
        var exported = ScenarioReader
            .Read("a.toml", scenario, new(new Dictionary<string, string>(), null))
            .Scenario!.Server.Cluster;

        var step = DurationDistribution.Constant(TimeSpan.FromMilliseconds(250));
        var year = DurationDistribution.Constant(TimeSpan.FromDays(365));
        Assert.All([started.Cluster, reloaded, exported], cluster => Assert.Equal(
            (step, step, year, CapacityMode.Finite),
            (cluster.TaskState.DelayTaskStarting, cluster.TaskState.DelayTaskNextState,
                cluster.TaskRules.Single().RunFor, cluster.Capacity)));
    }

    [Theory]
    [InlineData("run", "resources never run out and all tasks finish by themselves")]
    [InlineData("--run-for=never", "resources never run out")]
    [InlineData("--like-mesos", null)]
    [InlineData("demo", null)]
    public async Task The_startup_message_lists_the_differences_from_Mesos(
        string word, string? expected)
    {
        var answer = await CommandLineHarness.InvokeAsync([word]);

        Assert.Equal(
            expected is null ? null : $"unlike in Mesos, {expected}; --like-mesos changes that",
            MesosMock.Hosting.Announcement.DescribeDifferences(answer.Started!).SingleOrDefault());
    }

    [Fact]
    public async Task A_ratio_in_the_file_of_config_init_fails_a_task()
    {
        using var file = new TemporaryFile(content: null);
        await CommandLineHarness.InvokeAsync(["config", "init", file.Path]);
        var example = File.ReadAllText(file.Path);
        File.WriteAllText(file.Path, example.Replace("task_failed = 0.0", "task_failed = 1.0"));

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path]);
        var cluster = new TestCluster(answer.Started!.Cluster);
        var framework = cluster.Subscribe();
        framework.Acknowledges = true;
        framework.Launch(framework.Offers.First(), "web");
        cluster.Advance(11);

        Assert.Equal("", answer.Error);
        Assert.Equal(MesosMock.Protocol.V1.TaskState.Failed, framework.Updates.Last().State);
    }

    [Theory]
    [InlineData("ratio_lost = '10%'", CapacityMode.Finite)]
    [InlineData("competitors = 1", CapacityMode.Finite)]
    [InlineData("ratio_lost = 0", CapacityMode.Infinite)]
    public async Task A_file_that_takes_resources_away_has_finite_capacity(
        string key, CapacityMode expected)
    {
        using var file = new TemporaryFile($"[emulation.resources]\n{key}");

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path]);

        Assert.Equal(("", expected), (answer.Error, answer.Started!.Cluster.Capacity));
    }

    [Fact]
    public async Task An_explicit_setting_in_the_config_file_overrides_the_like_mesos_flag()
    {
        using var file = new TemporaryFile("mesos.capacity = 'infinite'");

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path, "--like-mesos"]);

        var options = answer.Started!.Cluster;
        Assert.Equal(
            (CapacityMode.Infinite, false), (options.Capacity, options.TaskState.SendTaskStaging));
    }
}
