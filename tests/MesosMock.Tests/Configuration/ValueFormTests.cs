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
    public void A_task_failure_ratio_can_be_given_as_a_fraction_or_as_a_percentage(string line)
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
    public void An_action_line_accepts_the_same_value_syntax_as_a_config_file(string line)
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
    public void A_config_file_accepts_the_same_value_syntax_as_an_action_line(string text) =>
        Assert.Empty(ConfigurationLoader.Read("f", Encoding.UTF8.GetBytes(text), []).Problems);

    [Fact]
    public void A_ratio_above_1_is_refused_with_a_suggestion_to_write_it_as_a_percentage() =>
        Assert.Equal(
            "f:2:21: emulation.task_state.ratio_task_failed: 30 is above 1; did you mean \"30%\"?; "
                + "allowed: a number from 0 to 1, or percent such as \"30%\"",
            Assert.Single(ConfigurationLoader.Read(
                "f", "[emulation.task_state]\nratio_task_failed = 30"u8.ToArray(), []).Problems));

    [Fact]
    public void A_numeric_fault_parameter_is_normalised() => Assert.Equal(
        "1000",
        Assert.Single(ConfigurationLoader.Read(
            "f",
            "[[fault]]\nfault = \"kill.lost\"\nparameters = { drop_first = +1_000 }"u8.ToArray(),
            []).Settings!.Cluster.Faults[0].Parameters).Value);

    [Fact]
    public void Faults_in_a_config_file_and_the_fault_add_action_share_the_common_options()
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
    public void The_fault_add_action_and_faults_in_a_config_file_have_the_same_defaults()
    {
        var defaults = ActionCatalogue.Infos.Single(info => info.Name == "fault add").Parameters
            .Where(parameter => parameter.Default is not null)
            .Select(parameter => KeyValuePair.Create(parameter.Name, parameter.Default!));

        var (options, _) = FaultText.Read("kill.lost", defaults);

        Assert.Equal(new() { Fault = "kill.lost", Parameters = options!.Parameters }, options);
    }

    [Fact]
    public void The_manual_page_on_faults_documents_every_option_common_to_all_faults() =>
        Assert.All(FaultText.CommonKeys, key => Assert.Contains($"`{key}`", FaultPage.Write()));

    [Fact]
    public async Task A_test_cluster_with_invalid_resources_refuses_to_start()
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
    public void Agent_host_names_are_numbered_consecutively_across_all_agent_groups()
    {
        var cluster = new ObservedCluster(
            new ClusterOptions { Agents = [new() { Count = 2 }, new()] }, Instant.Epoch);

        Assert.Equal(
            ["mesos-agent-0", "mesos-agent-1", "mesos-agent-2"],
            cluster.View.AllAgents.Select(agent => agent.Hostname));
    }

    [Fact]
    public void The_start_time_of_a_fault_counts_from_when_it_was_added()
    {
        _cluster.Advance(60);
        _cluster.Act("fault add master.failover --at 30s");

        _cluster.Advance(29);
        Assert.Equal(0, _cluster.Cluster.View.Faults[0].Fired);

        _cluster.Advance(2);
        Assert.Equal(1, _cluster.Cluster.View.Faults[0].Fired);
    }

    [Fact]
    public void A_selector_finds_a_framework_by_the_agent_host_that_runs_its_task()
    {
        var console = new Console.DrivenConsole();
        var view = console.Cluster.Cluster.View;
        Assert.True(Selector.TryParse(
            $"framework(agent={view.AllAgents[0].Hostname})", out var selector, out _));

        Assert.True(selector!.IsFor(view.Frameworks[0], view)); // it was parsed
    }
}
