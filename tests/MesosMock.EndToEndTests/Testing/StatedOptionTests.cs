using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>A value that a test or its file states counts, even if it equals the default.</summary>
public sealed class StatedOptionTests
{
    [Theory]
    [InlineData("", CapacityMode.Finite)]
    [InlineData("mesos.capacity = 'infinite'", CapacityMode.Infinite)]
    public void Competitors_make_the_capacity_finite_unless_the_file_states_it(
        string text, CapacityMode expected)
    {
        using var file = new TemporaryFile(text);

        var server = ServerOptions.Of(new() { ConfigFile = file.Path, Configure = AddCompetitor });

        Assert.Equal(expected, server.Cluster.Capacity);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Competitors_leave_the_capacity_that_Configure_states(bool isLikeMesos)
    {
        var server = ServerOptions.Of(new()
        {
            LikeMesos = isLikeMesos,
            Configure = cluster => AddCompetitor(cluster) with { Capacity = CapacityMode.Infinite },
        });

        Assert.Equal(CapacityMode.Infinite, server.Cluster.Capacity);
    }

    [Fact]
    public void An_option_that_is_set_to_false_replaces_the_key_of_the_file()
    {
        using var file = new TemporaryFile("like_mesos = true\ntls.enabled = true\n");
        var options = new MockClusterOptions { ConfigFile = file.Path };

        var ofFile = ServerOptions.Of(options);
        var stated = ServerOptions.Of(options with { LikeMesos = false, Tls = false });

        Assert.Equal((true, CapacityMode.Finite), (ofFile.Tls.IsEnabled, ofFile.Cluster.Capacity));
        Assert.Equal(
            (false, CapacityMode.Infinite), (stated.Tls.IsEnabled, stated.Cluster.Capacity));
    }

    [Fact]
    public void A_rule_of_Configure_comes_before_the_run_time_of_like_mesos_in_the_file()
    {
        using var file = new TemporaryFile("like_mesos = true\n");
        var minute = DurationDistribution.Constant(TimeSpan.FromMinutes(1));
        var rule = new TaskRuleOptions { Match = "task(job-*)", RunFor = minute };

        var server = ServerOptions.Of(new()
        {
            ConfigFile = file.Path,
            Configure = cluster => cluster with { TaskRules = [.. cluster.TaskRules, rule] },
        });

        var times = server.Cluster.TaskRules.Select(one => one.RunFor);
        Assert.Equal([minute, RunTimes.Endless], times);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_timeout_of_10_seconds_replaces_that_of_the_file()
    {
        using var file = new TemporaryFile("framework.timeout = '4s'\n");
        await using var cluster = await MockCluster.StartAsync(
            new() { ConfigFile = file.Path, Timeout = TimeSpan.FromSeconds(10) });

        var failure =
            await Assert.ThrowsAsync<ExpectationException>(() => cluster.ExpectSteadyAsync());

        Assert.Contains("within 10 s", failure.Message);
    }

    private static ClusterOptions AddCompetitor(ClusterOptions cluster) =>
        cluster with { Resources = new() { Competitors = 1 } };
}
