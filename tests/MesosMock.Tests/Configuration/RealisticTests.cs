using System.Net;

namespace MesosMock.Tests.Configuration;

/// <summary>The switch that makes the defaults those of Mesos.</summary>
public sealed class RealisticTests
{
    [Theory]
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
    [InlineData("run")]
    [InlineData("demo")]
    public async Task Its_host_names_reach_the_demo_and_an_exported_scenario(string command)
    {
        var answer = await CommandLineHarness.InvokeAsync([command, "--realistic"]);

        var view = new TestCluster(answer.Started!.Cluster).Cluster.View;
        Assert.Contains("hostname = \"{loopback}\"", ClusterTables.LinesOf(view));
    }

    [Fact]
    public async Task A_key_of_the_file_ranks_above_it()
    {
        using var file = new TemporaryFile("mesos.capacity = 'infinite'");

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path, "--realistic"]);

        var options = answer.Started!.Cluster;
        Assert.Equal(
            (CapacityMode.Infinite, false), (options.Capacity, options.TaskState.SendTaskStaging));
    }
}
