namespace MesosMock.Tests.Console;

/// <summary>Tests which actions the console's menus, command palette and help offer, and which they
/// show as unavailable.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ChoiceTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_menu_says_why_an_action_is_unavailable()
    {
        var screen = new DrivenConsole().Press("3", "x", "+").Screen();

        Assert.Matches("a  reactivate +.*is active already", screen);
        Assert.DoesNotMatch("p  partition.*already", screen);
    }

    [Fact]
    public void The_force_state_menu_says_which_states_the_selected_task_cannot_enter()
    {
        var console = new DrivenConsole();
        console.Framework.Acknowledges = false;
        console.Press("4", "f", "f");

        Assert.Matches("r  RUNNING .*has ended as FAILED", console.Press("f", "+").Screen());
    }

    [Fact]
    public void The_palette_lists_unavailable_actions_with_the_reason()
    {
        using var console = new DrivenConsole().Press(":").Type("ratio save");

        Assert.Matches("ratio save +saving needs a start with -c FILE", console.Screen());
    }

    [Fact]
    public void The_command_palette_uses_the_selected_row_as_the_target_of_an_action()
    {
        using var console = new DrivenConsole()
            .Press("3", ":").Type("agents restart").Press("Enter", "Enter");

        var line = Assert.Single(console.Answers).Line;
        Assert.Matches("^agents restart agent\\(.+-S0\\)$", line);
    }

    [Fact]
    public void A_read_only_console_says_so_in_its_menus()
    {
        using var console = new DrivenConsole();
        console.App.Context.IsReadOnly = true;

        Assert.Contains("the console is read-only", console.Press("3", "x").Screen());
    }

    [Fact]
    public void The_console_help_runs_the_chosen_action_and_explains_unavailable_ones()
    {
        using var console = new DrivenConsole().Press("3", "?", "Enter");
        Assert.Matches("x a +reactivate +.*is active already", console.Screen());

        console.Type("black hole").Press("Enter");

        Assert.StartsWith("agents black-hole agent(", Assert.Single(console.Answers).Line,
            StringComparison.Ordinal);
    }

    [Fact]
    public void In_a_typed_action_the_unquoted_word_selected_expands_to_the_current_row()
    {
        using var console = new DrivenConsole().Press("4", ":");

        console.Type("tasks force selected FAILED --message \"the selected one\"")
            .Press("Enter");

        Assert.Equal(
            "tasks force task(web-1) FAILED --message \"the selected one\"",
            Assert.Single(console.Answers).Line);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Clicking_a_menu_entry_runs_its_action()
    {
        var console = Headless().Press("3", "x");
        var rows = console.Screen().Split('\n');
        var y = Array.FindIndex(rows, row => row.Contains("partition", StringComparison.Ordinal));

        var act = Assert.IsType<Intent.Act>(
            Assert.Single(console.Click(rows[y].IndexOf("partition", StringComparison.Ordinal), y)
                .Wishes()));
        Assert.StartsWith("agents partition", act.Line, StringComparison.Ordinal);
    }

    [Fact]
    public void Clicking_a_hint_in_the_console_footer_acts_like_pressing_that_key()
    {
        var console = Headless().Press("3");
        var footer = console.Screen().TrimEnd('\n').Split('\n')[^1];

        console.Click(footer.IndexOf("more", StringComparison.Ordinal), 29);

        Assert.Contains("actions on agent", console.Screen());
    }

    [Fact]
    public void Columns_can_be_hidden_and_shown_again()
    {
        var console = Headless().Press("3", "x", "v", "o", "b", "Escape");
        Assert.DoesNotContain("HOST", console.Screen());

        Assert.Contains("HOST", console.Press("x", "v", "o", "b", "Escape").Screen());
    }

    [Fact]
    public void Marking_a_range_of_console_rows_starts_at_the_row_that_was_marked_last()
    {
        using var console = new HeadlessConsole();
        console.App.Update(new DrivenConsole().Cluster.Cluster.View);

        Assert.Contains("2 marked", console.Press("3", "g", " ", "G", "v").Screen());
    }

    [Theory]
    [InlineData("i", "^[0-9a-f-]+-S0$")]
    [InlineData("l", "^S0 .*registered")]
    [InlineData("m", "^\\| ID \\| HOST")]
    [InlineData("k", "^agent\\(.*-S0\\)$")]
    public void A_console_row_can_be_copied_to_the_clipboard_in_several_formats(
        string letter, string expected)
    {
        var copy = Assert.IsType<Intent.Copy>(
            Assert.Single(Headless().Press("3", "y", letter).Wishes()));

        Assert.Matches(expected, copy.Text);
    }

    private static HeadlessConsole Headless()
    {
        var console = new HeadlessConsole();
        console.App.Update(new DrivenConsole().Cluster.Cluster.View);
        console.Screen();
        return console;
    }
}
