using System.Text.Json;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Tests.Console;

/// <summary>The console edits all emulation settings, and shows the resources that the emulation
/// takes.</summary>
public sealed class EmulationConsoleTests
{
    private const string Shortage = "resources shortage";

    [Fact]
    public void The_Ratios_pane_has_a_row_for_each_task_agent_and_resource_emulation_key()
    {
        string[] schema =
        [
            .. KeysOf<TaskStateOptions>("task_state"),
            .. KeysOf<AgentEmulationOptions>("agent"),
            .. KeysOf<ResourceEmulationOptions>("resources"),
        ];

        var rows = RatioRow.All.Select(row => EmulationSettings.Find(row.Key)?.FullKey);

        Assert.Equal(schema.Order(), rows.Order());

        static IEnumerable<string> KeysOf<T>(string table) =>
            from key in typeof(T).GetProperties()
            where key.CanWrite
            select $"emulation.{table}.{JsonNamingPolicy.SnakeCaseLower.ConvertName(key.Name)}";
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Each_row_of_the_Ratios_pane_changes_only_its_own_setting_and_can_be_undone()
    {
        using var console = DrivenConsole.ReadyFor(Shortage).Press("6");
        var overrides = console.Cluster.Simulator.SettingOverrides;
        foreach (var row in RatioRow.All)
        {
            if (EmulationSettings.Find(row.Key) is { } setting)
            {
                var isOn = setting.Read(overrides.Active) is RatioValue.Switch { IsOn: true };
                console.Press(isOn ? "Left" : "Right");
                Assert.Equal([setting], overrides.PermanentlyChanged);
                Assert.Single(console.Cluster.Cluster.View.ActiveChanges);
                console.Press("u");
                Assert.Empty(overrides.PermanentlyChanged);
            }

            console.Press("Down");
        }
    }

    [Fact]
    public void Saved_agent_and_resource_emulation_settings_load_back_from_the_config_file()
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: CapacityMode.Finite));
        cluster.Act("ratio set agent_interval=5s agent_return=uniform(1s,9s) resources_lost=0.5 "
            + "resources_interval=2s resources_return=3s competitors=2 competitor_cpus=0.5");
        var overrides = cluster.Simulator.SettingOverrides;
        var path = Path.GetTempFileName();
        File.WriteAllText(path, "mesos.capacity = 'finite'\n");

        new SavedSettings(path).Save([.. overrides.ToSave]);
        var loaded = ConfigurationLoader.Load(path, []);
        File.Delete(path);

        Assert.NotNull(loaded.Settings);
        Assert.Equal(overrides.Lasting, EmulationValues.Of(loaded.Settings.Server.Cluster));
    }

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void The_board_menu_has_the_resource_shortage_action_wherever_the_cursor_is(int downs)
    {
        using var console = DrivenConsole.ReadyFor(Shortage);

        console.Press(["Home", .. Enumerable.Repeat("Down", downs), "x", "%"]).Refresh();

        Assert.Equal(Shortage, Assert.Single(console.Answers).Line);
        Assert.Contains("▒▒ 0 cpu free", console.Screen());
        Assert.Contains("▒▒ 0 free", console.Press("3").Screen());
        console.Press("u").Refresh();
        Assert.DoesNotContain("▒▒", console.Screen());
    }

    [Fact]
    public void The_usage_bars_of_the_console_show_lost_resources_until_they_are_back()
    {
        using var console = DrivenConsole.ReadyFor(Shortage);
        console.Cluster.Act("ratio set resources_lost=0.5 for 70s");

        console.Cluster.Advance(61);
        console.Refresh();
        Assert.Matches("▒+·+ 2 cpu free", console.Screen());
        console.Cluster.Advance(60);
        console.Refresh();

        Assert.DoesNotContain("cpu free", console.Screen());
    }
}
