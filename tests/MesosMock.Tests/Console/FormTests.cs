namespace MesosMock.Tests.Console;

/// <summary>Menus that explain themselves, and forms that keep what was typed.</summary>
public sealed class FormTests
{
    [Fact]
    public void A_menu_explains_the_selected_entry()
    {
        var infos = ActionCatalogue.Infos.Where(info => info.Targets == TargetKind.Agent);
        using var console = new DrivenConsole(80, 24).Press("3", "x");

        foreach (var info in infos.Take(2))
        {
            Assert.Contains($"║ {info.Help[..40]}", console.Screen());
            console.Press("Down");
        }
    }

    [Fact]
    public void A_form_that_is_refused_keeps_what_was_typed_and_says_why()
    {
        using var console = new DrivenConsole(80, 24).Press("4", "f", "F", "Tab", "x", "Enter");

        Assert.Matches("║ reason +x", console.Screen());
        Assert.Matches("║ ✖ .*\"x\" is not allowed", console.Screen());

        console.Press("Backspace", "Enter");
        Assert.True(console.Answers[^1].Reply.IsSuccess);
        Assert.Null(console.App.Context.Dialog);
    }

    [Fact]
    public void An_action_that_does_little_by_itself_asks_first()
    {
        using var console = new DrivenConsole(120, 30).Press("3", "x", "c");

        Assert.Empty(console.Answers);
        Assert.Matches("║ attributes", console.Screen());

        console.Press("Tab", "r", ":", "b", "Enter", "y");
        Assert.Contains("--attributes r:b", Assert.Single(console.Answers).Line);
    }

    [Fact]
    public void Shift_and_a_letter_act_where_there_is_nothing_to_fill_in()
    {
        using var console = new DrivenConsole().Press("2", "x", "D");

        Assert.StartsWith("frameworks disconnect", Assert.Single(console.Answers).Line);
    }
}
