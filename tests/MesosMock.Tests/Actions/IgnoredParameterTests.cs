using System.Text;

namespace MesosMock.Tests.Actions;

/// <summary>Tests pairs of parameters in which one cancels the other.</summary>
public sealed class IgnoredParameterTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options(capacity: CapacityMode.Finite));

    [Theory]
    [InlineData("framework.amnesia-probe bytes=5", "bytes")]
    [InlineData("conn.silent direction=calls heartbeats=keep", "heartbeats")]
    [InlineData("conn.silent direction=calls events=discard", "events")]
    [InlineData("conn.reset flap_every=1s", "flap_every")]
    [InlineData("conn.slow dribble_gap=1s", "dribble_gap")]
    [InlineData("update.sparse omit=uuid empty_strings=true", "empty_strings")]
    [InlineData("time.skew direction=missing offset=2h", "offset")]
    [InlineData("offer.rescind-race race=on-accept rescind_after=1s", "rescind_after")]
    [InlineData("kill.lost then=never drop_first=3", "drop_first")]
    [InlineData("kill.lost answer=terminal-update-lost then=never", "then")]
    [InlineData("launch.lost reveal=never", "reveal")]
    [InlineData("task.stuck-staging for=never then=failed", "then")]
    [InlineData("task.stuck-staging for=5s parameters.for=uniform(9s,20s)", "parameters.for")]
    [InlineData("agent.partition-return return_after=never kill_non_pa=true", "kill_non_pa")]
    [InlineData("agent.partition-return return_after=5s detect=10s", "detect")]
    [InlineData("agent.restart down=1m for=10s", "down")]
    [InlineData("agents.mass-loss mode=2", "mode")]
    [InlineData("master.no-leader lasts=1m for=10s", "lasts")]
    [InlineData("master.failover election=1s", "election")]
    [InlineData("wire.fragment split=random size=9", "size")]
    [InlineData("wire.fragment split=none gap=1s", "gap")]
    [InlineData("conn.reset skip=1", "the rule")]
    [InlineData("update.lost probability=0", "the rule")]
    [InlineData("conn.reset max=3", "max")]
    [InlineData("conn.reset cooldown=5s", "cooldown")]
    [InlineData("conn.reset every=1m for=30s", "every")]
    [InlineData("update.lost max=1 cooldown=5s", "cooldown")]
    [InlineData("update.duplicate copies=3 copies=4", "copies=3")]
    public void Adding_a_fault_names_the_parameter_that_has_no_effect(string fault, string key) =>
        Assert.Contains($"; {key} has no effect ", _cluster.Act($"fault add {fault}"));

    [Theory]
    [InlineData("--dry-run", "; this is a dry run")]
    [InlineData("--armed=false", "; the fault is not armed yet")]
    public void Adding_a_fault_says_if_it_will_not_act(string option, string remark)
    {
        Assert.DoesNotContain(remark, _cluster.Act("fault add kill.lost"));
        Assert.Contains(remark, _cluster.Act($"fault add kill.lost {option}"));
    }

    [Theory]
    [InlineData("tasks stick all --timeout 20s then=running", "then=failed")]
    [InlineData("tasks stick all --for 20s parameters.for=never then=failed", "then")]
    [InlineData("tasks ignore-kill all then=never drop_first=2", "drop_first")]
    [InlineData("agents partition all --detect 2m", "detection time")]
    [InlineData("agents reconfigure all --new-id --policy additive", "policy")]
    [InlineData("master failover --down 1m", "downtime")]
    [InlineData("resources shortage 0 for 5s", "duration")]
    [InlineData("ratio set delay_task_lost_recovered=3s", "delay_task_lost_recovered")]
    [InlineData("ratio set agent_interval=3s", "agent_interval")]
    [InlineData("ratio set agent_killed=0.1 delay_agent_return=3s", "delay_agent_return")]
    [InlineData("ratio set resources_interval=3s", "resources_interval")]
    [InlineData("ratio set delay_resources_return=3s", "delay_resources_return")]
    [InlineData("ratio set competitor_cpus=2", "competitor_cpus")]
    [InlineData("ratio set competitor_mem=2", "competitor_mem")]
    public void An_action_names_the_parameter_that_has_no_effect(string line, string key)
    {
        _cluster.Act("resources shortage");

        var name = SettingText.FindLabel(key) is { } label ? $"\"{label}\"" : key;
        Assert.Contains($"; {name} has no effect", _cluster.Act(line));
    }

    [Theory]
    [InlineData("fault add conn.reset flap=3 flap_every=1s every=1m max=3 cooldown=5s")]
    [InlineData("fault add conn.silent for=10m")]
    [InlineData("tasks stick all --for 1m parameters.for=3s then=failed")]
    [InlineData("agents partition all --detect 10s")]
    [InlineData("master failover")]
    [InlineData("ratio set agent_restarted=0.1 agent_interval=3s delay_agent_return=3s")]
    [InlineData("ratio set competitors=1 competitor_cpus=2")]
    public void Parameters_that_all_have_an_effect_get_no_note(string line) =>
        Assert.DoesNotContain("no effect", _cluster.Act(line));

    [Theory]
    [InlineData("ratio set agent_partitioned=0.1", true)]
    [InlineData("ratio set agent_partitioned=0.1 delay_agent_return=uniform(1s,70s)", true)]
    [InlineData("ratio set agent_partitioned=0.1 delay_agent_return=uniform(1s,2m)", false)]
    [InlineData("ratio set agent_killed=0.1", false)]
    [InlineData("agents partition all", true)]
    [InlineData("agents partition all --return-after 2m", false)]
    public void An_action_says_if_the_master_will_not_notice_a_partition(string line, bool says)
    {
        _cluster.Act("ratio set delay_agent_detected=75s");

        Assert.Equal(says, _cluster.Act(line).Contains("back before the master notices"));
    }

    [Theory]
    [InlineData("15s", 1)]
    [InlineData("5s", 0)]
    public void A_file_gets_a_warning_if_the_master_will_notice_no_partition(string ping, int count)
    {
        var text = $"master.agent_ping_timeout = '{ping}'\n"
            + "emulation.agent.ratio_agent_partitioned = 0.1";

        var loaded = ConfigurationLoader.Read("file", Encoding.UTF8.GetBytes(text), []);

        Assert.Equal(count, loaded.Warnings.Count(line => line.Contains("the master notices")));
    }

    [Fact]
    public void A_return_to_the_configured_value_gets_no_note() =>
        Assert.DoesNotContain("no effect", _cluster.Act("ratio set delay_agent_return=1m"));

    [Fact]
    public void Firing_a_rule_with_probability_0_says_that_it_has_no_effect()
    {
        _cluster.Act("fault add update.lost probability=0");

        Assert.Contains("is 0, so the fault has no effect", _cluster.Act("fault fire 1"));
    }

    [Fact]
    public void No_fault_has_a_note_with_its_defaults() => Assert.All(
        FaultCatalogue.All,
        fault => Assert.Empty(
            IgnoredParameters.Find(new() { Fault = fault.Id }, TestCluster.Options())));

    [Fact]
    public void A_file_gets_a_warning_for_a_parameter_that_has_no_effect()
    {
        var text = "[[fault]]\nfault = 'conn.reset'\nparameters.flap_every = '1s'";

        var loaded = ConfigurationLoader.Read("file", Encoding.UTF8.GetBytes(text), []);

        Assert.Contains("flap_every has no effect with flap=1", Assert.Single(loaded.Warnings));
    }
}
