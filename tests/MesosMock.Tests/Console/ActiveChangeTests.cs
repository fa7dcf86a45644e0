using MesosMock.Simulation.Emulation;

namespace MesosMock.Tests.Console;

/// <summary>One list in the console shows all active failures and changed settings, each with a key
/// press that ends it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ActiveChangeTests
{
    [SampledTheory(1)]
    [InlineData("agents kill agent(S0)", "✖ S0 killed")]
    [InlineData("agents partition agent(S0,S1)", "? S0, S1 partitioned, 0:59 left")]
    [InlineData("agents restart agent(S0)", "S0 restarting, 0:04 left")]
    [InlineData("agents deactivate agent(S0)", "S0 deactivated")]
    [InlineData("offers withhold agent(S0)", "no offers from S0")]
    [InlineData("frameworks no-offers all --for 30s", "no offers to flawed, 0:29 left")]
    [InlineData("fault add update.lost --for 2m", "fault update.lost, 1:59 left")]
    [InlineData("master failover", "master failover, 0:04 left")]
    [InlineData("ratio set task_failed=0.3 for 1m", "failing 30% of tasks every 10s, 0:59 left")]
    [InlineData("ratio set agent_killed=0.01", "killing 1% of agents/min")]
    [InlineData(
        "ratio set task_failed=0.3 for 5s", "failing 30% of tasks (services: once), 0:04 left")]
    [InlineData("ratio set agent_killed=0.01 for 1m", "killing 1% of agents once, 0:59 left")]
    [InlineData("ratio set delay_task_starting=9s", "STAGING lasts 9s")]
    [InlineData("time pause", "‖ paused")]
    [InlineData("time speed 10", "10x")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_status_line_shows_an_injected_change_until_it_is_ended_in_the_F_menu(
        string line, string text)
    {
        var console = new PlayedConsole();
        console.Run.Act(line, 1);

        Assert.Contains(text, console.Press("4").Screen.Split('\n')[0]);
        console.Press("F a");

        Assert.Single(console.Lines);
        Assert.Empty(console.Run.Cluster.View.ActiveChanges);
    }

    [Fact]
    public void The_console_shows_messages_held_back_by_an_action_and_can_release_them()
    {
        var console = new PlayedConsole(120, 35);
        console.Run.Act("messages hold all type=UPDATE", 1);

        Assert.Contains("1 message held", console.Press("f f").Wait(1).Screen);

        Assert.Empty(console.Press("F b").Run.Cluster.View.HeldMessages);
    }

    [Fact]
    public void Each_ratio_reads_as_a_cause_and_has_no_colour_of_a_failure()
    {
        var ratios = EmulationSettings.All.Where(one => one.Kind == EmulationSettingKind.Share);
        Assert.NotEmpty(ratios);
        foreach (var ratio in ratios)
        {
            var cluster = new TestCluster(TestCluster.Options(capacity: CapacityMode.Finite));

            cluster.Act($"ratio set {ratio.Name}=0.2");

            var change = Assert.Single(cluster.Cluster.View.ActiveChanges);
            Assert.Matches("^[a-z]+ing .*20% of ", change.Text);
            Assert.Equal(Tone.Changing, ActiveChangeText.ToneOf(change));
        }
    }

    [Fact]
    public void What_is_active_stands_once_and_a_click_on_it_opens_its_menu()
    {
        var console = new PlayedConsole(200, 50);
        console.Run.Act("ratio set agent_killed=0.01", 0);
        Assert.Equal(1, console.Wait(0).Screen.AsSpan().Count("killing 1%"));

        console.Terminal.Click(40, 0);

        Assert.Contains("Press a letter to undo one", console.Screen);
    }

    [Fact]
    public void A_narrow_console_status_line_shows_how_many_injected_changes_are_active()
    {
        var console = new PlayedConsole(50, 24).Press("c Right K y , R 5 Enter 4");

        Assert.Matches("‖ paused .* press F for 4 active faults", console.Screen.Split('\n')[0]);
    }

    [Fact]
    public void Console_undo_skips_time_pauses_and_steps_and_reverts_the_injected_failure()
    {
        var console = new PlayedConsole().Press("c ; ; , u");

        Assert.Equal(
            ["time stop", "time step 1s", "time step 1s", "time resume"], console.Lines[1..^1]);
        Assert.Empty(console.Run.Cluster.View.ActiveChanges);
    }

    [Theory]
    [InlineData("; u")]
    [InlineData("; ; u")]
    [InlineData("f f ; u")]
    public void Console_undo_resumes_time_after_steps_if_there_is_no_failure_to_undo(string keys)
    {
        var console = new PlayedConsole().Press(keys);

        Assert.Contains("✓ time goes on", console.Screen);
        Assert.Empty(console.Run.Cluster.View.ActiveChanges);
    }

    [Fact]
    public void A_failover_counts_down_to_the_next_leader_everywhere()
    {
        var console = new PlayedConsole(120, 35).Press("m f");
        Assert.Contains("no master for 5s, then", console.Screen);

        var screen = console.Wait(1).Screen;

        Assert.Contains("master failover, 0:04 left", screen);
        Assert.Contains("a master leads in 0:04", screen);
    }

    [Fact]
    public void The_usual_screen_has_no_number_of_a_fault_or_of_an_undone_action()
    {
        var console = new PlayedConsole(120, 35);

        var screens = console.Press("x u").Wait(1).Screen + console.Press(";").Screen
            + console.Press("u u").Wait(1).Screen;

        Assert.Contains("ended: duplicate updates of ", screens);
        Assert.DoesNotMatch(@"fault \d|undo \d|undoes #|repair of", screens);
    }

    [Theory]
    [InlineData(80, "task_failed=0.2 task_lost=0.1", "failing 20%, losing 10% of jobs")]
    [InlineData(80, "task_failed=0.2 agent_partitioned=0.1", "failing 20% of jobs .* \\+1 ratio")]
    [InlineData(120, "task_failed=0.2 agent_partitioned=0.1", "jobs .* partitioning 10% of agents")]
    [InlineData(50, "task_failed=0.2 agent_partitioned=0.1", " 2 ratios")]
    public void Ratios_leave_room_for_the_address_and_the_clock(
        int width, string ratios, string badges)
    {
        var console = new PlayedConsole(width, 24);
        console.Terminal.App.Context.Sources.Url = "http://127.0.0.1:5050";

        console.Run.Act($"ratio set {ratios} --every never", 0);

        Assert.Matches($"127.0.0.1:5050  up .*{badges}", console.Wait(0).Screen.Split('\n')[0]);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Only_a_typed_undo_restores_a_temporary_ratio_that_the_user_ended_early()
    {
        var console = new PlayedConsole();
        console.Run.Act("ratio set task_failed=0.3 for 1m", 20);

        Assert.DoesNotContain("failing 30%", console.Wait(0).Press("F a").Screen);
        Assert.DoesNotContain("failing 30%", console.Press("u").Screen);
        console.Press(":").Terminal.Type("undo");
        console.Press("Enter");
        Assert.Contains("failing 30% of tasks every 10s, 0:40 left", console.Screen);
    }
}
