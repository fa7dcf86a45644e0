namespace MesosMock.Tests.Console;

/// <summary>Forms take clicks, and questions answer Enter.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class DialogInputTests
{
    [SampledTheory(1)]
    [InlineData("R", "duration", 0)]
    [InlineData("R", "duration", 24)]
    [InlineData("R", "duration", 40)]
    [InlineData("4 f F", "message", 3)]
    [InlineData("4 f F", "message", 40)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_click_in_the_row_of_a_field_selects_it(string keys, string name, int offset)
    {
        var console = new BoardConsole(new(2)).Press(keys);
        var form = Assert.IsType<Form>(console.Terminal.App.Context.Dialog);
        var expected = form.Fields.Select(
            field => field.Name.StartsWith(name, StringComparison.Ordinal) ? "5s" : field.Preset);

        Click(console, name, offset).Type("5s");

        Assert.Equal(expected, form.Texts);
    }

    [Fact]
    public void Typing_after_a_click_on_a_label_replaces_the_text_of_its_field()
    {
        var console = new BoardConsole(new(2)).Press("4 f F Tab");

        Click(console, "state", offset: 0).Type("LOST");

        Assert.Equal("LOST", Assert.IsType<Form>(console.Terminal.App.Context.Dialog).Texts[0]);
    }

    [SampledTheory(1)]
    [InlineData(80, 24)]
    [InlineData(40, 10)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_question_that_only_y_confirms_says_so_after_Enter(int width, int height)
    {
        const string Hint = "Press y to confirm, not Enter.";
        var console = new BoardConsole(new(2), width, height).Press("3 K");
        Assert.DoesNotContain(Hint, console.Screen);

        var screen = console.Press("Enter").Screen;

        Assert.Contains(Hint, screen);
        Assert.Contains("kill agent S0", screen);
        Assert.Empty(console.Lines);
        Assert.Single(console.Press("y").Lines);
    }

    private static HeadlessConsole Click(BoardConsole console, string label, int offset)
    {
        var rows = console.Screen.Split('\n');
        var text = $"║ {label} ";
        var y = Array.FindIndex(rows, row => row.Contains(text, StringComparison.Ordinal));
        var x = rows[y].IndexOf(text, StringComparison.Ordinal) + 2;
        return console.Terminal.Click(x + offset, y);
    }
}
