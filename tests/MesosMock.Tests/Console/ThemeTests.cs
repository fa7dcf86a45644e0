namespace MesosMock.Tests.Console;

/// <summary>Tests the console's colour themes.</summary>
public sealed class ThemeTests
{
    private const double ContrastMin = 4.5;

    // WCAG's minimum contrast for frames and signs. No colour has more against both dark grey and
    // white than 4.1, so the theme for all terminals has this limit, too.
    private const double ContrastOfSignsMin = 3;

    private static readonly ThemeColor Black = new(ThemeColorKind.Rgb);
    private static readonly ThemeColor White = new(ThemeColorKind.Rgb, 255, 255, 255);

    // The usual backgrounds of terminals.
    private static readonly ThemeColor[] Dark = [Black, new(ThemeColorKind.Rgb, 30, 30, 30)];
    private static readonly ThemeColor[] Light = [White, new(ThemeColorKind.Rgb, 253, 246, 227)];

    public static TheoryData<string> Names => [.. ThemeNames.All];

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_built_in_theme_is_valid_and_readable(string name)
    {
        var (theme, problem) = new ThemeFiles().Find(name);

        Assert.Equal("", problem);
        Assert.Equal(name, theme!.Name);
        foreach (var tone in Enum.GetValues<Tone>())
        {
            // The row of a failing item swaps foreground and background, so it has the same
            // contrast.
            var style = theme.StyleOf(tone).Over(theme.StyleOf(Tone.Text));
            if (style.Foreground.Kind == ThemeColorKind.Default)
            {
                Assert.Equal(ThemeColorKind.Default, style.Background.Kind);
                continue;
            }

            var isOnOwn = style.Background.Kind != ThemeColorKind.Default;
            var fitsAll = name == "terminal" && !isOnOwn;
            var least = fitsAll || tone == Tone.Border ? ContrastOfSignsMin : ContrastMin;
            var terminals = fitsAll ? [.. Dark, .. Light] : Dark;
            var backgrounds = isOnOwn ? [style.Background] : terminals;
            foreach (var below in backgrounds)
            {
                var contrast = Contrast(style.Foreground, below);
                Assert.True(contrast >= least, $"{name}, {tone} on {below}: {contrast:0.00}");
            }
        }
    }

    [Fact]
    public void The_default_console_theme_uses_the_text_colour_of_the_terminal()
    {
        var theme = new ThemeFiles().Find(new ConsoleSettings().Theme).Theme!; // it is ours

        Assert.Equal(default, theme.StyleOf(Tone.Text));
        Assert.Equal(default, theme.StyleOf(Tone.Title).Foreground);
        Assert.NotEqual(theme.StyleOf(Tone.Failed), theme.StyleOf(Tone.Unreachable));
    }

    [Fact]
    public void The_contrast_between_theme_colours_is_computed_as_the_WCAG_ratio()
    {
        Assert.Equal(21, Contrast(Black, White), 3);
        Assert.Equal(1, Contrast(White, White), 3);
    }

    [Fact]
    public void Theme_errors_are_reported_with_their_position_and_the_rest_applies()
    {
        using var file = new TemporaryFile(
            "base = \"dark\"\n[ui]\nborde = \"red\"\ntext = \"gren\"\n");

        var (theme, problem) = new ThemeFiles().Find(file.Path);

        Assert.Equal(
            [
                $"{file.Path}:3:1: ui.borde: is unknown; did you mean \"ui.border\"?",
                $"{file.Path}:4:1: ui.text: unknown colour \"gren\"; did you mean \"green\"?",
            ],
            problem.Split('\n'));
        Assert.NotNull(theme);
    }

    [Fact]
    public void An_empty_list_in_a_theme_is_an_error_and_keeps_the_previous_value()
    {
        using var file = new TemporaryFile(
            "base = []\n[palette]\nfg = []\n[ui]\ntext = []\n[graph]\ngradient = []\n");

        var (theme, problem) = new ThemeFiles().Find(file.Path);

        Assert.Equal(
            [
                $"{file.Path}:1:1: base: is empty", $"{file.Path}:3:1: palette.fg: is empty",
                $"{file.Path}:5:1: ui.text: is empty", $"{file.Path}:7:1: graph.gradient: is empty",
            ],
            problem.Split('\n'));
        Assert.Equal(Theme.Plain.Gradient, theme!.Gradient); // told with its mistakes, so there
    }

    [Theory]
    [InlineData(GraphSymbols.Braille, false)]
    [InlineData(GraphSymbols.Block, false)]
    [InlineData(GraphSymbols.Ascii, true)]
    public void A_console_theme_chooses_the_characters_that_sparklines_are_drawn_with(
        object symbols, bool isAscii)
    {
        var sign = Graphs.SignOf(1, 1, (GraphSymbols)symbols);

        Assert.Equal(isAscii, sign is > ' ' and <= '~');
    }

    [Fact]
    public void An_unknown_theme_name_gets_the_nearest_suggestion()
    {
        var (theme, problem) = new ThemeFiles().Find("drak");

        Assert.Null(theme);
        Assert.StartsWith("unknown theme drak; did you mean \"dark\"?", problem);
    }

    [Fact]
    public void An_edited_theme_is_reloaded_once()
    {
        using var file = new TemporaryFile("[ui]\ntext = \"red\"\n");
        var themes = new ThemeFiles();
        themes.Find(file.Path);
        Assert.Null(themes.Reload());

        File.WriteAllText(file.Path, "[ui]\ntext = \"blue\"\n");
        File.SetLastWriteTimeUtc(file.Path, DateTime.UnixEpoch);

        Assert.Equal(
            ThemeColor.Parse("blue"), themes.Reload()?.Theme?.StyleOf(Tone.Text).Foreground);
        Assert.Null(themes.Reload());
    }

    [Theory]
    [InlineData("xterm-256color", null, null, ColorDepth.Indexed256)]
    [InlineData("xterm-256color", "truecolor", null, ColorDepth.TrueColor)]
    [InlineData("xterm-direct", null, null, ColorDepth.TrueColor)]
    [InlineData("xterm", null, null, ColorDepth.Indexed256)]
    [InlineData("vt100", null, null, ColorDepth.Mono)]
    [InlineData("xterm-256color", "truecolor", "1", ColorDepth.Mono)]
    [InlineData("xterm-256color", null, "", ColorDepth.Indexed256)]
    public void Environment_variables_determine_the_colour_depth_of_the_terminal(
        string term, string? colorTerm, string? noColor, object expected)
    {
        var depth = TerminalCapabilities.ColorsOf(name => name switch
        {
            "TERM" => term,
            "COLORTERM" => colorTerm,
            "NO_COLOR" => noColor,
            _ => null,
        });

        var ignoresTerm = OperatingSystem.IsWindows() && string.IsNullOrEmpty(noColor);
        Assert.Equal(ignoresTerm ? ColorDepth.TrueColor : expected, depth);
    }

    [Theory]
    [InlineData("#58a6ff", 12)]
    [InlineData("#000000", 0)]
    [InlineData("#808080", 8)]
    [InlineData("red", 1)]
    public void A_theme_colour_maps_to_the_nearest_of_the_16_ANSI_colours(string text, int ansi)
    {
        var color = ThemeColor.Parse(text)!.Value; // one of those above

        Assert.Equal(ansi, ColorSpace.ToAnsi16(color));
    }

    /// <summary>The contrast of two colours after WCAG 2: 1 for none, 21 for black on
    /// white.</summary>
    internal static double Contrast(ThemeColor one, ThemeColor two)
    {
        var first = Luminance(one);
        var second = Luminance(two);
        return (Math.Max(first, second) + 0.05) / (Math.Min(first, second) + 0.05);
    }

    private static double Luminance(ThemeColor color)
    {
        var (red, green, blue) = ColorSpace.ToRgb(color);
        return (0.2126 * Linear(red)) + (0.7152 * Linear(green)) + (0.0722 * Linear(blue));
    }

    private static double Linear(int channel)
    {
        var value = channel / 255.0;
        return value <= 0.03928 ? value / 12.92 : Math.Pow((value + 0.055) / 1.055, 2.4);
    }
}
