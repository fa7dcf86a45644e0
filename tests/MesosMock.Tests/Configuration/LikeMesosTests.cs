using System.Net;

namespace MesosMock.Tests.Configuration;

/// <summary>The switch that makes the defaults those of Mesos.</summary>
public sealed class LikeMesosTests
{
    [Theory]
    [InlineData("", "--like-mesos")]
    [InlineData("like_mesos = true", "--headless")]
    [InlineData("", "--realistic")]
    [InlineData("realistic = true\n[[agents]]\ncount = 2", "--headless")]
    public async Task It_changes_all_defaults_that_differ_from_Mesos(string text, string flag)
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
    public void Its_host_names_are_those_that_lead_to_the_computer(string local, string expected)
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
    public async Task Its_host_names_reach_the_demo_and_an_exported_scenario(string command)
    {
        var answer = await CommandLineHarness.InvokeAsync([command, "--like-mesos"]);

        var view = new TestCluster(answer.Started!.Cluster).Cluster.View;
        Assert.Contains("hostname = \"{loopback}\"", ClusterTables.LinesOf(view));
    }

    [Theory]
    [InlineData("", "--like-mesos")]
    [InlineData("like_mesos = true", "--headless")]
    public async Task Tasks_start_quickly_and_keep_running_after_a_reload_and_in_an_export(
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
    [InlineData("--keep-tasks-running", "resources never run out")]
    [InlineData("--like-mesos", null)]
    [InlineData("demo", null)]
    public async Task A_start_says_what_differs(string word, string? expected)
    {
        var answer = await CommandLineHarness.InvokeAsync([word]);

        Assert.Equal(
            expected is null ? null : $"unlike in Mesos, {expected}; --like-mesos changes that",
            MesosMock.Hosting.Announcement.DescribeDifferences(answer.Started!).SingleOrDefault());
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("[[task_rule]]\nmatch = 'task(*)'\nrun_for = '5s'", false)]
    public async Task A_ratio_that_no_task_reaches_gets_a_warning(string rule, bool warns)
    {
        using var file = new TemporaryFile($"emulation.task_state.ratio_task_failed = 1\n{rule}");

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path, "--like-mesos"]);

        Assert.Equal(warns, answer.Error.Contains("have no effect", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_key_of_the_file_ranks_above_it()
    {
        using var file = new TemporaryFile("mesos.capacity = 'infinite'");

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path, "--like-mesos"]);

        var options = answer.Started!.Cluster;
        Assert.Equal(
            (CapacityMode.Infinite, false), (options.Capacity, options.TaskState.SendTaskStaging));
    }
}
