using Color = Terminal.Gui.Drawing.Color;

namespace MesosMock.Tests.Console;

/// <summary>Tests the themes on terminals with 16 colours.</summary>
public sealed class SixteenColorTests
{
    // No gray, blue or magenta reaches WCAG's 3 on both black and white in all these palettes.
    private const double ContrastMin = 2.5;

    // xterm's green has 2.16 on white, and its yellow 1.7. Green stays without a background, since
    // most of the board is green.
    private const double GreenContrastMin = 2.1;

    private static readonly Dictionary<string, string> Palettes = new()
    {
        ["xterm"] = "000000 cd0000 00cd00 cdcd00 0000ee cd00cd 00cdcd e5e5e5 "
            + "7f7f7f ff0000 00ff00 ffff00 5c5cff ff00ff 00ffff ffffff",
        ["VGA"] = "000000 aa0000 00aa00 aa5500 0000aa aa00aa 00aaaa aaaaaa "
            + "555555 ff5555 55ff55 ffff55 5555ff ff55ff 55ffff ffffff",
        ["Tango"] = "2e3436 cc0000 4e9a06 c4a000 3465a4 75507b 06989a d3d7cf "
            + "555753 ef2929 8ae234 fce94f 729fcf ad7fa8 34e2e2 eeeeec",
        ["Campbell"] = "0c0c0c c50f1f 13a10e c19c00 0037da 881798 3a96dd cccccc "
            + "767676 e74856 16c60c f9f1a5 3b78ff b4009e 61d6d6 f2f2f2",
    };

    [Theory]
    [InlineData("terminal", "000000", "ffffff")]
    [InlineData("terminal", "ffffff", "000000")]
    [InlineData("dark", "ffffff", "000000")]
    [InlineData("deuteranopia", "ffffff", "000000")]
    [InlineData("high-contrast", "000000", "ffffff")]
    [InlineData("light", "ffffff", "000000")]
    [InlineData("paper", "ffffff", "000000")]
    public void Each_tone_is_legible_in_common_palettes(string theme, string text, string ground)
    {
        var look = LookOf(theme);

        var faint = from palette in Palettes
                    from tone in Enum.GetValues<Tone>()
                    from row in Enum.GetValues<RowLook>()
                    let contrast = ThemeTests.Contrast(
                        Shown(look[tone, row].Foreground, palette.Value, text),
                        Shown(look[tone, row].Background, palette.Value, ground))
                    let isGreen = IndexOf(look[tone, row].Foreground) == 2
                    where contrast < (isGreen ? GreenContrastMin : ContrastMin)
                    select $"{palette.Key}, {tone}, {row}: {contrast:0.00}";

        Assert.Empty(faint);
    }

    [Theory]
    [InlineData("terminal")]
    [InlineData("dark")]
    public void The_states_keep_their_hues(string theme)
    {
        var look = LookOf(theme);
        Tone[] states = [Tone.Running, Tone.Changing, Tone.Failed, Tone.Unreachable];

        var hues = states.Select(tone => ThemeColor.AnsiNames[IndexOf(look[tone].Foreground) % 8]);

        Assert.Equal(["green", "yellow", "red", "magenta"], hues);
    }

    [Fact]
    public void Healthy_tasks_have_no_background() =>
        Assert.Equal(Color.None, LookOf("terminal")[Tone.Running].Background);

    private static Look LookOf(string name) => new(
        Assert.IsType<Theme>(new ThemeFiles().Find(name).Theme), ColorDepth.Ansi16, isAscii: false);

    private static ThemeColor Shown(Color color, string palette, string byDefault)
    {
        var digits = color == Color.None ? byDefault : palette.Split(' ')[IndexOf(color)];
        return Assert.NotNull(ThemeColor.Parse($"#{digits}"));
    }

    private static int IndexOf(Color color)
    {
        var code = (int)color.GetAnsiColorCode();
        return code < 90 ? code - 30 : code - 90 + 8;
    }
}
