namespace MesosMock.Tests.Console;

/// <summary>A theme inherits the palette of its base, and can override it.</summary>
public sealed class ThemePaletteTests
{
    [Theory]
    [InlineData("dark", "amber", "#d29922")]
    [InlineData("deuteranopia", "amber", "#d29922")]
    [InlineData("paper", "purple", "#6639ba")]
    public void A_theme_uses_the_colours_of_its_bases(string name, string color, string expected)
    {
        var theme = Load($"base = '{name}'\nui.key = '{color} bold'");

        Assert.Equal(ThemeColor.Parse(expected), theme.StyleOf(Tone.Key).Foreground);
    }

    [Fact]
    public void An_overridden_colour_changes_the_styles_and_the_graphs_of_the_base()
    {
        var theme = Load("base = 'dark'\npalette.green = '#ff00ff'\npalette.bg = '17'");

        Assert.Equal(ThemeColor.Parse("#ff00ff"), theme.StyleOf(Tone.Running).Foreground);
        Assert.Equal(ThemeColor.Parse("#ff00ff"), theme.Gradient[0]);
        Assert.Equal(ThemeColor.Parse("17"), theme.StyleOf(Tone.Text).Background);
    }

    [Fact]
    public void The_palette_of_a_base_hides_no_attribute_and_no_colour_of_the_terminal()
    {
        var style = Load("base = 'dark'\nui.key = 'blue dim'").StyleOf(Tone.Key);

        Assert.Equal(ThemeColor.Parse("blue"), style.Foreground);
        Assert.Equal(TextAttributes.Dim, style.Attributes);
    }

    private static Theme Load(string text)
    {
        using var file = new TemporaryFile(text);
        var (theme, problem) = new ThemeFiles().Find(file.Path);
        Assert.Equal("", problem);
        return Assert.IsType<Theme>(theme);
    }
}
