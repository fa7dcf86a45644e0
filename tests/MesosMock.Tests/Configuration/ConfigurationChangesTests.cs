using System.Text;

namespace MesosMock.Tests.Configuration;

/// <summary>How changes to a configuration file are reported.</summary>
public sealed class ConfigurationChangesTests
{
    private const string Finite = "mesos.capacity = 'finite'\n";

    [Theory]
    [InlineData(
        "[emulation.task_state]\nratio_task_failed = 0.25",
        "emulation.task_state.ratio_task_failed: 0.0 -> 0.25")]
    [InlineData(
        "[emulation.agent]\ninterval = \"5s\"", "emulation.agent.interval: \"1m\" -> \"5s\"")]
    [InlineData(
        "[emulation.resources]\nratio_lost = 0.5", "emulation.resources.ratio_lost: 0.0 -> 0.5")]
    [InlineData("[log]\nlevel = \"debug\"", "log.level: \"info\" -> \"debug\"")]
    public void A_change_to_a_reloadable_setting_applies_without_a_restart(
        string file, string expected)
    {
        var changes = Between(Finite, Finite + file);

        Assert.Equal([expected], changes.Live);
        Assert.Empty(changes.Restart);
    }

    [Theory]
    [InlineData("port = 5051", "port: 5050 -> 5051")]
    [InlineData("[master]\nversion = \"1.9.0\"", "master.version: \"1.11.0\" -> \"1.9.0\"")]
    [InlineData(
        "[emulation.resources]\ncompetitors = 1", "emulation.resources.competitors: 0 -> 1")]
    [InlineData(
        "[emulation.agent]\ndelay_agent_registration = \"5s\"",
        "emulation.agent.delay_agent_registration: \"0s\" -> \"5s\"")]
    public void A_change_to_a_setting_that_cannot_be_reloaded_needs_a_restart(
        string file, string expected)
    {
        var changes = Between(Finite, Finite + file);

        Assert.Equal([expected], changes.Restart);
        Assert.Empty(changes.Live);
    }

    [Theory]
    [InlineData("[[fault]]\nfault = \"kill.lost\"", "fault[0].fault: (not set) -> ")]
    [InlineData("[[task_rule]]\nmatch = \"task(x)\"", "task_rule[0].match: (not set) -> ")]
    public void A_config_reload_can_add_and_remove_rule_tables_without_a_restart(
        string file, string expected)
    {
        Assert.Contains(
            Between("", file).Live,
            line => line.StartsWith(expected, StringComparison.Ordinal));
        Assert.Contains(
            Between(file, "").Live,
            line => line.EndsWith(" -> (not set)", StringComparison.Ordinal));
    }

    [Fact]
    public void A_config_reload_does_not_count_a_newly_drawn_random_seed_as_a_change()
    {
        var changes = Between("# a", "# b");

        Assert.Empty(changes.Live);
        Assert.Empty(changes.Restart);
    }

    [Fact]
    public void A_setting_changed_back_to_its_startup_value_needs_no_restart()
    {
        var changes = ConfigurationChanges.Between(
            RowsOf("speed = 5"), RowsOf("speed = 1"), RowsOf("speed = 1"));

        Assert.Equal("speed: 5.0 -> 1.0", Assert.Single(changes.Live));
        Assert.Empty(changes.Restart);
    }

    private static ConfigurationChanges Between(string before, string after) =>
        ConfigurationChanges.Between(RowsOf(before), RowsOf(after), RowsOf(before));

    private static IReadOnlyList<ConfigurationRow> RowsOf(string text)
    {
        var loaded = ConfigurationLoader.Read("f", Encoding.UTF8.GetBytes(text), []);
        Assert.Empty(loaded.Problems);
        return loaded.Rows;
    }
}
