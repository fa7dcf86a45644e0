namespace MesosMock.Tests.Console;

/// <summary>Which actions ask for confirmation, and that they hit the intended targets.</summary>
public sealed class QuestionTests
{
    [Theory]
    [InlineData("all offers are gone")]
    [InlineData("all")]
    [InlineData("--mode one")]
    [InlineData("say \"no\" \\ more")]
    public void The_text_of_an_error_goes_to_the_chosen_framework_alone(string text)
    {
        using var console = new DrivenConsole();
        var other = console.Cluster.Subscribe("other");
        console.Refresh();

        console.Press("2", "x", "e").Type(text).Press("Enter", "y");

        Assert.Equal(text, console.Framework.Error);
        Assert.Null(other.Error);
    }

    [Fact]
    public void A_task_with_quotes_in_its_id_is_hit()
    {
        using var console = new DrivenConsole();
        console.Framework.Launch(console.Framework.Offers.Last(), "say \"so\"");
        console.Refresh();

        console.Press("4", "Down", "f", "k");

        var (line, reply) = Assert.Single(console.Answers);
        Assert.Equal("tasks force task(\"say \"\"so\"\"\") KILLED", line);
        Assert.True(reply.IsSuccess, reply.Body);
    }

    [Fact]
    public void What_is_not_possible_is_refused_without_a_question()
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
    public void A_typed_line_that_ends_several_tasks_asks(string line)
    {
        using var console = new DrivenConsole().Press(":").Type(line).Press("Enter", "Enter");
        Assert.Empty(console.Answers);

        Assert.Equal(line, Assert.Single(console.Press("y").Answers).Line);
    }

    [Theory]
    [InlineData("tasks kill task:web-1")]
    [InlineData("tasks kill task(id=web-1,framework=demo)")]
    [InlineData("agents restart all")]
    public void A_typed_line_on_one_task_or_on_what_comes_back_does_not_ask(string line) =>
        Assert.Single(new DrivenConsole().Press(":").Type(line).Press("Enter").Answers);

    [Fact]
    public void A_question_names_the_state_and_how_many_tasks()
    {
        using var console = new DrivenConsole();
        console.LaunchMany(1_000);

        var screen = console.Press("4", "*", "f", "f").Screen();

        Assert.Contains("force task state: FAILED", screen);
        Assert.Contains("on 1,001 tasks: ", screen);
    }

    [Fact]
    public void A_question_counts_the_marked_tasks_that_the_filter_hides()
    {
        using var console = new DrivenConsole();
        console.LaunchMany(11);

        console.Press("4", "*", "/").Type("web-1").Press("Enter", "f", "f");

        // web-1, web-10, web-11 and web-12 are seen.
        Assert.Contains("8 of them hidden by the filter", console.Screen());
    }

    [Fact]
    public void The_smallest_terminal_shows_what_letters_do_and_the_whole_question()
    {
        using var console = new DrivenConsole(40, 10).Press("3");
        var tabs = console.Screen().Split('\n')[1];
        Assert.Contains("p  partition", console.Press("x").Screen());
        Assert.Equal(tabs, console.Screen().Split('\n')[1]);

        var screen = console.Press("k").Screen();

        Assert.Contains("on agent S0", screen);
        Assert.Contains("restarts it.", screen);
        Assert.Contains("y confirm", screen);
    }

    [Theory]
    [InlineData("3")]
    [InlineData("Down")]
    public void A_note_goes_when_somebody_looks_at_something_else(string key)
    {
        using var console = new DrivenConsole();
        console.LaunchMany(2);
        console.Press("4");
        console.App.Context.Notify("what was done");

        console.Press(key);

        Assert.Null(console.App.Context.Note);
    }

    [Fact]
    public void A_misspelt_line_proposes_the_nearest_action()
    {
        using var console = new DrivenConsole().Press(":").Type("agnets kil");
        Assert.Contains(" agents kill  ", console.Screen());

        Assert.Contains(": agents kill ", console.Press("Enter").Screen());
        Assert.Empty(console.Answers);
    }

    [Theory]
    [InlineData("q")]
    [InlineData("quit")]
    public void A_typed_end_asks_while_frameworks_are_connected(string line) => Assert.Contains(
        "1 connected framework loses its master",
        new DrivenConsole().Press(":").Type(line).Press("Enter").Screen());

    [Theory]
    [InlineData("u", "FAILED")]
    [InlineData("f", "RUNNING")]
    public void The_menu_of_states_begins_with_the_last_one_that_was_forced(
        string last, string expected)
    {
        // The last action is either the form that forces a state, or an action that forces none.
        using var console = new DrivenConsole().Press("4", "x", last);
        if (last == "f")
        {
            console.Press("R", "Enter");
        }

        console.Press("f", "Enter");

        Assert.Equal($"tasks force task(web-1) {expected}", console.Answers[^1].Line);
    }
}
