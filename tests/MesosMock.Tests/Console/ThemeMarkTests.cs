namespace MesosMock.Tests.Console;

/// <summary>The marks of a theme apply on the whole screen.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ThemeMarkTests
{
    private const string Greek = """
        base = "dark"
        ui.marked.mark = "μ"
        [state]
        running.mark = "ρ"
        changing.mark = "χ"
        failed.mark = "φ"
        lost.mark = "λ"
        unreachable.mark = "υ"
        away.mark = "α"
        """;

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Every_pane_has_the_marks_of_the_theme()
    {
        var console = new PlayedConsole(120, 35, agents: 5, theme: Load(Greek));
        console.Run.Act("tasks force task({task}) LOST", 1);
        console.Run.Act("agents partition agent(S1)", 1);
        console.Run.Act("agents kill agent(S2)", 1);
        console.Run.Act("agents deactivate agent(S3)", 1);
        console.Wait(0);

        string[] steps = ["1", "2", "3 Space", "M", "4 a", "8 z", "9", "W", "Esc F"];
        var screens = string.Concat(steps.Select(keys => console.Press(keys).Screen));

        Assert.DoesNotMatch(@"[●◐✖◌\p{Cn}]|\? (?!help)|! LOST", screens);
        Assert.All("μρχφλυα", mark => Assert.Contains(mark, screens));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(12)]
    [InlineData(24)]
    [InlineData(200)]
    public void Each_size_of_the_board_has_the_marks_of_the_theme(int agents)
    {
        var console = new BoardConsole(new(agents), theme: Load(Greek));

        console.Act("agents kill agent(S1)").Act("agents partition agent(S2)");

        Assert.DoesNotMatch(@"[●◐✖◌\p{Cn}]|\? (?!help)", console.Screen);
        Assert.Contains('φ', console.Screen);
    }

    [Theory]
    [InlineData("+", "+")]
    [InlineData("𝐀", "𝐀")]
    [InlineData("", " ")]
    [InlineData("ok", "o")]
    [InlineData("🟢", "●")]
    public void A_mark_takes_one_column_and_leaves_names_alone(string mark, string shown)
    {
        var theme = Load($"state.running.mark = \"{mark}\"");

        var console = new BoardConsole(new(3, prefix: "●"), theme: theme);

        Assert.Contains($"│ {shown} ●1.1", console.Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Filters_and_copies_have_the_default_marks()
    {
        var console = new BoardConsole(new(3), theme: Load(Greek)).Act("agents kill agent(S1)");

        var terminal = console.Terminal.Press("3", "/").Type("✖").Press("Enter", "y", "l");

        var copy = Assert.Single(terminal.Intents().OfType<Intent.Copy>());
        Assert.Contains("✖ killed", copy.Text);
    }

    private static Theme? Load(string text)
    {
        using var file = new TemporaryFile(text);
        var (theme, problem) = new ThemeFiles().Find(file.Path);
        Assert.Equal("", problem);
        return theme;
    }
}
