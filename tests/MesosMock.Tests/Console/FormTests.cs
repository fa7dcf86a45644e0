namespace MesosMock.Tests.Console;

/// <summary>Tests that the console's menus explain their entries, and that its forms keep what was
/// typed.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class FormTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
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
    public void A_console_form_keeps_its_input_and_shows_why_its_action_was_refused()
    {
        using var console = new DrivenConsole(80, 24).Press("4", "f", "F", "Tab", "x", "Enter");

        Assert.Matches("║ reason +x", console.Screen());
        Assert.Matches("║ ✖ .*\"x\" is not allowed", console.Screen());

        console.Press("Backspace", "Enter");
        Assert.True(console.Answers[^1].Reply.IsSuccess);
        Assert.Null(console.App.Context.Dialog);
    }

    [Fact]
    public void An_action_that_needs_parameters_opens_its_form_first()
    {
        using var console = new DrivenConsole(120, 30).Press("3", "x", "c");

        Assert.Empty(console.Answers);
        Assert.Matches("║ attributes", console.Screen());

        console.Press("Tab", "r", ":", "b", "Enter", "y");
        Assert.Contains("--attributes r:b", Assert.Single(console.Answers).Line);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Shift_and_a_letter_run_the_action_at_once_if_it_has_no_form()
    {
        using var console = new DrivenConsole().Press("2", "x", "D");

        Assert.StartsWith("frameworks disconnect", Assert.Single(console.Answers).Line);
    }
}
