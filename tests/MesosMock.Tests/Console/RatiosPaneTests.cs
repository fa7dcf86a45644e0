using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>The sliders of the Ratios pane: the actions that they send, and what they
/// show.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class RatiosPaneTests
{
    private static readonly int StagingRow =
        RatioRow.All.IndexOrEnd(row => row.Key == "delay_task_staging");

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_t_key_makes_the_last_ratio_change_temporary()
    {
        using var console = new DrivenConsole().Press("6", "Right", "Right", "t", "Enter");

        Assert.Equal("ratio set task_failed=0.02 for 30s then=0", console.Answers[^1].Line);
        Assert.Contains("0:30 left, then 0%", console.Screen());
        console.Cluster.Advance(29);
        console.Refresh();
        Assert.Contains("0:01 left, then 0%", console.Screen());

        console.Cluster.Advance(2);
        console.Refresh();

        Assert.DoesNotContain("then 0%", console.Screen());
        Assert.Equal(0, console.Cluster.Cluster.View.Ratios.RatioTaskFailed);
    }

    [Theory]
    [InlineData("50 for 10s")]
    [InlineData("50 10s")]
    public void The_prompt_for_a_temporary_ratio_accepts_a_value_as_well_as_a_duration(string text)
    {
        using var console = new DrivenConsole().Press("6", "t");
        for (var i = 0; i < 3; i++)
        {
            console.Press("Backspace");
        }

        console.Type(text).Press("Enter");

        Assert.Equal("ratio set task_failed=0.5 for 10s", Assert.Single(console.Answers).Line);
    }

    [Fact]
    public void The_Ratios_pane_refuses_a_percentage_with_a_decimal_comma()
    {
        using var console = new DrivenConsole().Press("6", "Enter");
        for (var i = 0; i < 4; i++)
        {
            console.Press("Backspace");
        }

        console.Type("0,5").Press("Enter");

        Assert.Contains("0,5 is not a percentage", console.Screen());
        Assert.Equal(0, console.Cluster.Cluster.View.Ratios.RatioTaskFailed);
    }

    [Theory]
    [InlineData(false, "30x", "ratio set task_failed=0.01 for 30x then=0")]
    [InlineData(true, "30x", "ratio set delay_task_staging=1s for 30x then=0s")]
    public void A_mistyped_duration_for_a_temporary_ratio_leaves_the_ratios_unchanged(
        bool isDelay, string text, string line)
    {
        using var console = isDelay ? OnDelay() : new DrivenConsole().Press("6");
        console.Press("Right", "t", "Backspace", "Backspace", "Backspace");
        var ratios = console.Cluster.Cluster.View.Ratios;

        console.Type(text).Press("Enter");

        Assert.Equal(2, console.Answers.Count);
        Assert.Equal(line, console.Answers[1].Line);
        Assert.Equal(400, console.Answers[1].Reply.Status);
        Assert.Equal(ratios, console.Cluster.Cluster.View.Ratios);
    }

    [Fact]
    public void The_t_key_in_the_Ratios_pane_makes_a_typed_delay_temporary()
    {
        var console = OnDelay().Press("Enter", "Backspace", "Backspace").Type("3s").Press("Enter");

        console.Press("t", "Enter");

        Assert.Contains("0:30 left, then 0s", console.Screen());
    }

    [Fact]
    public void Observed_ratios_count_randomly_drawn_task_outcomes_but_not_forced_ones()
    {
        using var console = new DrivenConsole().Press("4", "f", "l", "6", "x", "o");
        console.Cluster.Advance(0.1);
        console.Refresh();
        Assert.DoesNotContain("1 of 1", console.Screen());

        console.Framework.Launch(console.Framework.Offers.Last(), "web-2");
        console.Cluster.Advance(15);
        console.Refresh();

        var row = console.Screen().Split('\n').First(one => one.Contains("▸ tasks"));
        Assert.Matches("100% .* 1 of 1", row);
        Assert.Equal(TaskState.Failed, console.Framework.Updates.Last().State);
    }

    [Fact]
    public void The_Ratios_pane_caps_a_ratio_that_is_too_large_and_says_why()
    {
        using var console = new DrivenConsole().Press("6", "Right", "Down", "Enter");

        console.Press("Backspace", "Backspace", "Backspace", "Backspace").Type("100")
            .Press("Enter");

        Assert.Equal("ratio set task_dropped=0.99", console.Answers[^1].Line);
        Assert.Contains(
            "✓ limited to what was left; press + to take from the others", console.Screen());
        Assert.Contains("✓ all tasks get DROPPED now", console.Press("x", "o").Screen());
    }

    [Fact]
    public void The_W_key_in_the_Ratios_pane_shows_why_saving_fails_without_a_config_file()
    {
        using var console = new DrivenConsole().Press("6", "w");

        Assert.Equal("ratio save", Assert.Single(console.Answers).Line);
        Assert.Contains("saving needs a start with -c FILE", console.Screen());
    }

    [Fact]
    public void The_status_line_shows_a_paused_clock()
    {
        using var console = new DrivenConsole();
        Assert.DoesNotContain("paused", console.Screen());

        console.Press("T", "p");

        Assert.Contains("‖ paused", console.Screen().Split('\n')[0]);
    }

    [SampledTheory(1)]
    [InlineData(10)]
    [InlineData(40)]
    [Trait(Tier.Name, Tier.Fast)]
    public void Undoing_a_temporary_ratio_at_any_time_restores_the_earlier_value(int seconds)
    {
        using var console = new DrivenConsole().Press("6", "Enter").Type("50").Press("Enter");
        Assert.Equal(0.5, console.Cluster.Cluster.View.Ratios.RatioTaskFailed);

        console.Press("t", "Enter");
        console.Cluster.Advance(seconds);
        console.Refresh();
        console.Press("u");

        Assert.Equal(0, console.Cluster.Cluster.View.Ratios.RatioTaskFailed);
        console.Cluster.Advance(60);
        Assert.Equal(0, console.Cluster.Cluster.View.Ratios.RatioTaskFailed);
    }

    [Fact]
    public void In_the_Ratios_pane_arrow_keys_change_a_delay_and_t_makes_that_temporary()
    {
        var console = OnDelay();
        Assert.Matches("▸ tasks are STAGING after", console.Screen());

        console.Press("Right", ">", "t", "Enter");

        Assert.Equal(
            [
                "ratio set delay_task_staging=1s",
                "ratio set delay_task_staging=1100ms",
                "ratio set delay_task_staging=1100ms for 30s then=0s",
            ],
            console.Answers.Select(answer => answer.Line));
        Assert.All(console.Answers, answer => Assert.True(answer.Reply.IsSuccess));
        Assert.Contains("0:30 left, then 0s", console.Screen());
    }

    [Fact]
    public void The_Ratios_pane_accepts_a_delay_distribution_and_reports_an_invalid_one()
    {
        var console = OnDelay().Press("Enter", "Backspace", "Backspace").Type("5s +- 2s");
        console.Press("Enter");

        var (line, reply) = Assert.Single(console.Answers);
        Assert.Equal("ratio set delay_task_staging=\"5s +- 2s\"", line);
        Assert.True(reply.IsSuccess, reply.Body);
        var delay = console.Cluster.Cluster.View.Ratios.DelayTaskStaging;
        Assert.Equal("uniform(3s,7s)", delay.ToString());
        console.Press("Right");
        Assert.Contains("press Enter to type a random delay", console.Screen());

        console.Press("Enter", "End").Type("x").Press("Enter");

        Assert.StartsWith(
            "delay_task_staging: \"uniform(3s,7s)x\" is not allowed; allowed: seconds",
            console.Answers[^1].Reply.Body,
            StringComparison.Ordinal);
        Assert.Contains("✖", console.Screen());
        Assert.Equal(delay, console.Cluster.Cluster.View.Ratios.DelayTaskStaging);
    }

    [Fact]
    public void Arrow_keys_toggle_a_boolean_setting_in_the_Ratios_pane()
    {
        var console = OnDelay().Press("Down", "Down", "Down", "Down", "Right");

        Assert.Equal("ratio set send_task_staging=true", Assert.Single(console.Answers).Line);
        Assert.True(console.Cluster.Cluster.View.Ratios.SendTaskStaging);
        Assert.Contains(
            " on", console.Screen().Split('\n').First(row => row.Contains('▸')));
    }

    [Fact]
    public void A_preset_in_the_Ratios_pane_sets_all_outcome_ratios_in_one_undoable_step()
    {
        using var console = new DrivenConsole().Press("6", "Right", "x", "p", "s");

        Assert.Equal(2, console.Answers.Count);
        Assert.True(console.Answers[1].Reply.IsSuccess, console.Answers[1].Reply.Body);
        var ratios = console.Cluster.Cluster.View.Ratios;
        Assert.Equal((0.2, 0.1, 0.05),
            (ratios.RatioTaskFailed, ratios.RatioTaskLost, ratios.RatioTaskError));

        console.Press("u");

        ratios = console.Cluster.Cluster.View.Ratios;
        Assert.Equal((0.01, 0, 0),
            (ratios.RatioTaskFailed, ratios.RatioTaskLost, ratios.RatioTaskError));
    }

    [Fact]
    public void A_locked_ratio_in_the_Ratios_pane_keeps_its_value_while_others_are_set()
    {
        using var console = new DrivenConsole().Press("6", "Right", "L", "Down", "x", "o");

        Assert.Equal("ratio set task_dropped=0.99", console.Answers[^1].Line);
        Assert.Contains(" FAILED locked ", console.Screen());

        console.Press("=");

        var ratios = console.Cluster.Cluster.View.Ratios;
        Assert.Equal((0.01, 0.165), (ratios.RatioTaskFailed, ratios.RatioTaskDropped));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_plus_key_raises_a_task_outcome_ratio_at_the_cost_of_the_others()
    {
        using var console = new DrivenConsole().Press("6", "x", "o", "Down", "+");

        Assert.Equal("ratio set task_failed=0.99 task_dropped=0.01", console.Answers[^1].Line);
        Assert.True(console.Answers[^1].Reply.IsSuccess, console.Answers[^1].Reply.Body);
    }

    [Theory]
    [InlineData(80, 14)]
    [InlineData(60, 10)]
    public void The_Ratios_pane_scrolls_to_the_selected_row_on_a_short_terminal(
        int width, int height)
    {
        using var console = new DrivenConsole(width, height).Press("6", "End");
        Assert.Matches("▸ MB that each one wants", console.Screen());

        Assert.Matches("▸.* FAILED", console.Press("Home").Screen());
    }

    private static DrivenConsole OnDelay() => new DrivenConsole()
        .Press(["6", .. Enumerable.Repeat("Down", StagingRow)]);
}
