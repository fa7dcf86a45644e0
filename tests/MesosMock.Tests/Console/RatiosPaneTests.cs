using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>The sliders of the Ratios pane: the actions that they send, and what they
/// show.</summary>
public sealed class RatiosPaneTests
{
    private const int StagingRow = 24;

    [Fact]
    public void A_value_set_just_before_t_goes_back_to_what_was_before_it()
    {
        using var console = new DrivenConsole().Press("6", "Right", "Right", "t", "Enter");

        Assert.Equal("ratio set task_failed=0.02 for 30s then=0", console.Answers[^1].Line);
        Assert.Contains("00:30 → 0.00", console.Screen());
        console.Cluster.Advance(29);
        console.Refresh();
        Assert.Contains("00:01 → 0.00", console.Screen());

        console.Cluster.Advance(2);
        console.Refresh();

        Assert.DoesNotContain("→ 0.00", console.Screen());
        Assert.Equal(0, console.Cluster.Cluster.View.Ratios.RatioTaskFailed);
    }

    [Theory]
    [InlineData("50 for 10s")]
    [InlineData("50 10s")]
    public void The_field_of_t_takes_a_value_too(string text)
    {
        using var console = new DrivenConsole().Press("6", "t");
        for (var i = 0; i < 3; i++)
        {
            console.Press("Backspace");
        }

        console.Type(text).Press("Enter");

        Assert.Equal(
            "ratio set task_failed=0.5 for 10s", Assert.Single(console.Answers).Line);
    }

    [Fact]
    public void A_comma_in_a_number_is_no_other_number()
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
    [InlineData(0, "30x", "ratio set task_failed=0.01 for 30x then=0")]
    [InlineData(StagingRow, "30x", "ratio set delay_task_staging=1s for 30x then=0s")]
    public void A_mistyped_time_costs_nothing_that_was_set(int row, string text, string line)
    {
        using var console = new DrivenConsole().Press(["6", .. Enumerable.Repeat("Down", row)]);
        console.Press("Right", "t", "Backspace", "Backspace", "Backspace");
        var ratios = console.Cluster.Cluster.View.Ratios;

        console.Type(text).Press("Enter");

        Assert.Equal(2, console.Answers.Count);
        Assert.Equal(line, console.Answers[1].Line);
        Assert.Equal(400, console.Answers[1].Reply.Status);
        Assert.Equal(ratios, console.Cluster.Cluster.View.Ratios);
    }

    [Fact]
    public void A_delay_that_is_typed_before_t_goes_back_to_what_was_before_it()
    {
        var console = OnDelay().Press("Enter", "Backspace", "Backspace").Type("3s").Press("Enter");

        console.Press("t", "Enter");

        Assert.Contains("00:30 → 0s", console.Screen());
    }

    [Fact]
    public void What_was_drawn_stands_beside_what_is_set_and_what_was_forced_does_not()
    {
        using var console = new DrivenConsole().Press("6", "x", "o", "4", "f", "l", "6");
        console.Cluster.Advance(0.1);
        console.Refresh();
        Assert.Contains("the 0 outcomes drawn", console.Screen());

        console.Framework.Launch(console.Framework.Offers.Last(), "web-2");
        console.Cluster.Advance(15);
        console.Refresh();

        Assert.Contains("the 1 outcome drawn", console.Screen());
        var row = console.Screen().Split('\n').First(one => one.Contains("▸ FAILED"));
        Assert.Matches("100.00 +100.00", row);
        Assert.Equal(TaskState.Failed, console.Framework.Updates.Last().State);
    }

    [Fact]
    public void A_value_that_does_not_fit_says_why_it_is_less()
    {
        using var console = new DrivenConsole().Press("6", "Right", "Down", "Enter");

        console.Press("Backspace", "Backspace", "Backspace", "Backspace").Type("100")
            .Press("Enter");

        Assert.Equal("ratio set task_dropped=0.99", console.Answers[^1].Line);
        Assert.Contains("✓ limited to what was left; + takes from the others", console.Screen());
        Assert.Contains("✓ all tasks end DROPPED now", console.Press("x", "o").Screen());
    }

    [Fact]
    public void W_saves_and_says_why_it_cannot()
    {
        using var console = new DrivenConsole().Press("6", "w");

        Assert.Equal("ratio save", Assert.Single(console.Answers).Line);
        Assert.Contains("saving needs a start with -c FILE", console.Screen());
    }

    [Fact]
    public void A_paused_clock_stands_in_the_head_line()
    {
        using var console = new DrivenConsole();
        Assert.DoesNotContain("paused", console.Screen());

        console.Press("T", "p");

        Assert.Contains("‖ paused", console.Screen().Split('\n')[0]);
    }

    [Theory]
    [InlineData(10)]
    [InlineData(40)]
    public void An_undo_after_t_gives_the_value_from_before_whenever_it_comes(int seconds)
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
    public void Arrows_change_a_delay_by_seconds_and_t_makes_the_change_last_for_a_time()
    {
        var console = OnDelay();
        Assert.Contains("▸ delay: staging", console.Screen());

        console.Press("Right", ">", "t", "Enter");

        Assert.Equal(
            [
                "ratio set delay_task_staging=1s",
                "ratio set delay_task_staging=1100ms",
                "ratio set delay_task_staging=1100ms for 30s then=0s",
            ],
            console.Answers.Select(answer => answer.Line));
        Assert.All(console.Answers, answer => Assert.True(answer.Reply.IsSuccess));
        Assert.Contains("00:30 → 0s", console.Screen());
    }

    [Fact]
    public void A_distribution_is_typed_and_a_wrong_one_is_refused_in_words()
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
    public void Arrows_turn_a_switch_on_and_off()
    {
        var console = OnDelay().Press("Down", "Down", "Down", "Down", "Right");

        Assert.Equal("ratio set send_task_staging=true", Assert.Single(console.Answers).Line);
        Assert.True(console.Cluster.Cluster.View.Ratios.SendTaskStaging);
        Assert.Contains(
            " on", console.Screen().Split('\n').First(row => row.Contains("▸ send TASK_STAGING")));
    }

    [Fact]
    public void A_preset_sets_all_shares_in_one_action_that_is_undone_exactly()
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
    public void A_locked_share_stays_while_others_are_set()
    {
        using var console = new DrivenConsole().Press("6", "Right", "L", "Down", "x", "o");

        Assert.Equal("ratio set task_dropped=0.99", console.Answers[^1].Line);
        Assert.Contains(" FAILED lock ", console.Screen());

        console.Press("=");

        var ratios = console.Cluster.Cluster.View.Ratios;
        Assert.Equal((0.01, 0.165), (ratios.RatioTaskFailed, ratios.RatioTaskDropped));
    }

    [Fact]
    public void Plus_raises_a_share_at_the_cost_of_the_others()
    {
        using var console = new DrivenConsole().Press("6", "x", "o", "Down", "+");

        Assert.Equal("ratio set task_failed=0.99 task_dropped=0.01", console.Answers[^1].Line);
        Assert.True(console.Answers[^1].Reply.IsSuccess, console.Answers[^1].Reply.Body);
    }

    [Theory]
    [InlineData(80, 14)]
    [InlineData(60, 10)]
    public void A_low_pane_scrolls_to_the_row_with_the_keys(int width, int height)
    {
        using var console = new DrivenConsole(width, height).Press("6", "End");
        Assert.Contains("▸ follow capabilities", console.Screen());

        Assert.Contains("▸ FAILED", console.Press("Home").Screen());
    }

    private static DrivenConsole OnDelay() => new DrivenConsole()
        .Press(["6", .. Enumerable.Repeat("Down", StagingRow)]);
}
