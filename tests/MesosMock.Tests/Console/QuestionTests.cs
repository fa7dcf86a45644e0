namespace MesosMock.Tests.Console;

/// <summary>Which actions ask for confirmation, and that they hit the intended targets.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class QuestionTests
{
    [SampledTheory(1)]
    [InlineData("all offers are gone")]
    [InlineData("all")]
    [InlineData("--mode one")]
    [InlineData("say \"no\" \\ more")]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_ERROR_message_typed_in_the_console_goes_only_to_the_selected_framework(
        string text)
    {
        using var console = new DrivenConsole();
        var other = console.Cluster.Subscribe("other");
        console.Refresh();

        console.Press("2", "x", "e").Type(text).Press("Enter", "y");

        Assert.Equal(text, console.Framework.Error);
        Assert.Null(other.Error);
    }

    [Fact]
    public void A_console_action_works_on_a_task_with_quotes_in_its_id()
    {
        using var console = new DrivenConsole();
        console.Framework.Launch(console.Framework.Offers.Last(), "say \"so\"");
        console.Refresh();

        console.Press("4", "Home", "f", "k");

        var (line, reply) = Assert.Single(console.Answers);
        Assert.Equal("tasks force task(\"say \"\"so\"\"\") KILLED", line);
        Assert.True(reply.IsSuccess, reply.Body);
    }

    [Fact]
    public void An_impossible_action_is_refused_without_a_confirmation()
    {
        using var console = new DrivenConsole();
        console.Cluster.Act("agents gone agent:S0");

        console.Press(":").Type("agents gone agent:S0").Press("Enter");

        Assert.Null(console.App.Context.Dialog);
        Assert.Empty(console.Answers);
        Assert.Contains("✖ agent S0 is", console.Screen());
    }

    [Theory]
    [InlineData("tasks kill all")]
    [InlineData("tasks kill task:web-*")]
    [InlineData("tasks kill task(web-1,web-2)")]
    [InlineData("tasks force agent:S0 agent:S1 LOST")]
    public void A_typed_action_that_ends_several_tasks_asks_for_confirmation(string line)
    {
        using var console = new DrivenConsole().Press(":").Type(line).Press("Enter", "Enter");
        Assert.Empty(console.Answers);

        Assert.Equal(line, Assert.Single(console.Press("y").Answers).Line);
    }

    [Theory]
    [InlineData("tasks kill task:web-1")]
    [InlineData("tasks kill task(id=web-1,framework=demo)")]
    [InlineData("agents restart all")]
    public void A_typed_action_needs_no_confirmation_if_reversible_or_on_one_task(string line) =>
        Assert.Single(new DrivenConsole().Press(":").Type(line).Press("Enter").Answers);

    [Fact]
    public void The_prompt_to_confirm_a_forced_state_names_the_state_and_the_task_count()
    {
        using var console = new DrivenConsole();
        console.LaunchMany(1_000);

        var screen = console.Press("4", "*", "f", "f").Screen();

        Assert.Contains("fail 1,001 tasks", screen);
        Assert.Contains("TASK_FAILED", screen);
    }

    [Fact]
    public void A_confirmation_prompt_counts_the_marked_tasks_that_the_search_text_hides()
    {
        using var console = new DrivenConsole();
        console.LaunchMany(11);

        console.Press("4", "*", "/").Type("web-1").Press("Enter", "f", "f");

        // The list's search text leaves only web-1, web-10, web-11 and web-12 visible.
        Assert.Contains("8 of them hidden by the filter", console.Screen());
    }

    [Fact]
    public void The_smallest_terminal_shows_menu_labels_and_the_whole_confirmation()
    {
        using var console = new DrivenConsole(40, 10).Press("3");
        var tabs = console.Screen().Split('\n')[1];
        Assert.Contains("p  partition", console.Press("x").Screen());
        Assert.Equal(tabs, console.Screen().Split('\n')[1]);

        var screen = console.Press("k").Screen();

        Assert.Contains("kill agent S0", screen);
        Assert.Contains("to undo this.", screen);
        Assert.Contains("y confirm", screen);
    }

    [Theory]
    [InlineData("3")]
    [InlineData("Down")]
    public void A_notice_disappears_when_the_user_navigates_away(string key)
    {
        using var console = new DrivenConsole();
        console.LaunchMany(2);
        console.Press("4");
        console.App.Context.Notify("what was done");

        console.Press(key);

        Assert.Null(console.App.Context.Status.Current);
    }

    [Fact]
    public void The_command_palette_suggests_the_nearest_action_for_a_misspelt_one()
    {
        using var console = new DrivenConsole().Press(":").Type("agnets kil");
        Assert.Contains(" agents kill  ", console.Screen());

        Assert.Contains(": agents kill ", console.Press("Enter").Screen());
        Assert.Empty(console.Answers);
    }

    [Theory]
    [InlineData("q")]
    [InlineData("quit")]
    public void The_quit_command_asks_for_confirmation_while_frameworks_are_connected(
        string line) => Assert.Contains(
        "1 connected framework loses its master",
        new DrivenConsole().Press(":").Type(line).Press("Enter").Screen());

    [Fact]
    public void The_question_whether_to_quit_outlasts_a_fresh_cluster()
    {
        var console = new DrivenConsole().Press("q");

        var successor = console.App.CreateSuccessor(PaneTable.Create);

        Assert.Equal("quit", Assert.IsType<Question>(successor.Context.Dialog).Title);
    }

    [SampledTheory(1)]
    [InlineData("u", "FAILED")]
    [InlineData("f", "RUNNING")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_force_state_menu_preselects_the_task_state_that_was_forced_last(
        string last, string expected)
    {
        // The previous action either forces a task state through its form, or is one that forces no
        // state.
        using var console = new DrivenConsole().Press("4", "x", last);
        if (last == "f")
        {
            console.Press("R", "Enter");
        }

        console.Press("f", "Enter");

        Assert.Equal($"tasks force task(web-1) {expected}", console.Answers[^1].Line);
    }
}
