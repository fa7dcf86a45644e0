using System.Text;
using MesosMock.Testing;

namespace MesosMock.Tests.Configuration;

/// <summary>A value is written the same way in configuration files, in action lines and in task
/// labels.</summary>
public sealed class ValueFormTests
{
    private readonly TestCluster _cluster = new();

    [Theory]
    [InlineData("ratio set failed=30%")]
    [InlineData("ratio set failed=0.3")]
    public void A_share_is_a_fraction_or_a_number_of_percent(string line)
    {
        Assert.True(_cluster.Apply(new Command.Act(line)).IsSuccess);

        Assert.Equal(0.3, _cluster.Cluster.View.Ratios.RatioTaskFailed);
    }

    [Theory]
    [InlineData("fault add update.duplicate probability=30%")]
    [InlineData("ratio set next_state='5s +- 2s'")]
    [InlineData("agents partition agent:S0 --return-after off")]
    [InlineData("agents partition agent:S0 --return-after never")]
    [InlineData("agents partition agent:S0 --return-after 5")]
    [InlineData("fault add update.duplicate --at off --every never --for off --max off")]
    [InlineData("fault add update.duplicate armed=OFF dry-run=on")]
    [InlineData("ratio set follow_capabilities=off")]
    public void A_line_takes_what_a_file_takes(string line)
    {
        var reply = _cluster.Apply(new Command.Act(line));

        Assert.True(reply.IsSuccess, reply.Body);
    }

    [Theory]
    [InlineData("[emulation.task_state]\nratio_task_failed = \"30%\"")]
    [InlineData("[master]\noffer_timeout = \"never\"")]
    [InlineData("[master]\noffer_timeout = \"30\"")]
    [InlineData("[master]\noffer_timeout = \"30secs\"\nallocation_interval = \"1mins\"")]
    [InlineData("[[fault]]\nfault = \"kill.lost\"\nmode = 3\n"
        + "parameters = { drop_first = 1_000 }")]
    [InlineData("[log]\nfile = \"a\uFFFDb\" # a sign for an unknown letter")]
    [InlineData("[[task_rule]]\nmatch = \"task(*)\"\nend = { failed = 0.5, task_lost = \"10%\" }")]
    public void A_file_takes_what_a_line_takes(string text) =>
        Assert.Empty(ConfigurationLoader.Read("f", Encoding.UTF8.GetBytes(text), []).Problems);

    [Fact]
    public void A_share_above_1_is_refused_with_what_it_may_mean() => Assert.Equal(
        "f:2:21: emulation.task_state.ratio_task_failed: 30 is above 1; did you mean \"30%\"?; "
            + "allowed: a number from 0 to 1, or percent such as \"30%\"",
        Assert.Single(ConfigurationLoader.Read(
            "f", "[emulation.task_state]\nratio_task_failed = 30"u8.ToArray(), []).Problems));

    [Fact]
    public void A_parameter_of_a_fault_means_its_value_not_its_spelling() => Assert.Equal(
        "1000",
        Assert.Single(ConfigurationLoader.Read(
            "f",
            "[[fault]]\nfault = \"kill.lost\"\nparameters = { drop_first = +1_000 }"u8.ToArray(),
            []).Settings!.Cluster.Faults[0].Parameters).Value);

    [Fact]
    public void Files_and_lines_know_the_same_of_every_fault()
    {
        var ofFile = ConfigurationLoader
            .Read("f", "[[fault]]\nfault = \"kill.lost\""u8.ToArray(), []).Rows
            .Where(row => row.Section == "fault[0]").Select(row => row.Key);
        var ofLine = ActionCatalogue.Infos.Single(info => info.Name == "fault add")
            .Parameters.Select(parameter => parameter.Name);

        Assert.Equal(
            [
                "fault", "target", "mode", "probability", "at", "every", "skip", "max", "cooldown",
                "for", "dry_run", "armed",
            ],
            ofFile);
        Assert.Equal(
            [
                "id", "target", "mode", "probability", "skip", "max", "cooldown", "at", "every",
                "for", "dry-run", "armed",
            ],
            ofLine);
    }

    [Fact]
    public void The_defaults_that_lines_show_of_a_fault_are_those_of_files()
    {
        var defaults = ActionCatalogue.Infos.Single(info => info.Name == "fault add").Parameters
            .Where(parameter => parameter.Default is not null)
            .Select(parameter => KeyValuePair.Create(parameter.Name, parameter.Default!));

        var (options, _) = FaultText.Read("kill.lost", defaults);

        Assert.Equal(new() { Fault = "kill.lost", Parameters = options!.Parameters }, options);
    }

    [Fact]
    public void The_page_of_faults_explains_what_every_fault_can_be_told() =>
        Assert.All(FaultText.CommonKeys, key => Assert.Contains($"`{key}`", FaultPage.Write()));

    [Fact]
    public async Task No_cluster_of_a_test_starts_without_the_resources_that_were_written()
    {
        var error = await Assert.ThrowsAsync<ArgumentException>(() => MockCluster.StartAsync(new()
        {
            Configure = options => options with { Agents = [new() { Resources = "x:2;x:{a,b}" }] },
        }));

        Assert.Equal(
            "Agents mesos-agent-{n}: Resources with the same name ('x') but different types are not"
                + " allowed",
            error.Message);
    }

    [Fact]
    public void Hosts_are_numbered_through_all_groups()
    {
        var cluster = new Cluster(
            new ClusterOptions { Agents = [new() { Count = 2 }, new()] }, Instant.Epoch);

        Assert.Equal(
            ["mesos-agent-0", "mesos-agent-1", "mesos-agent-2"],
            cluster.View.AllAgents.Select(agent => agent.Hostname));
    }

    [Fact]
    public void A_fault_that_is_added_later_fires_so_long_after_that()
    {
        _cluster.Advance(60);
        _cluster.Act("fault add master.failover --at 30s");

        _cluster.Advance(29);
        Assert.Equal(0, _cluster.Cluster.View.Faults[0].Fired);

        _cluster.Advance(2);
        Assert.Equal(1, _cluster.Cluster.View.Faults[0].Fired);
    }

    [Fact]
    public void A_framework_is_found_by_the_host_of_its_tasks_in_views_as_in_rules()
    {
        var console = new Console.DrivenConsole();
        var view = console.Cluster.Cluster.View;
        Assert.True(Selector.TryParse(
            $"framework(agent={view.AllAgents[0].Hostname})", out var selector, out _));

        Assert.True(selector!.IsFor(view.Frameworks[0], view)); // it was parsed
    }
}
